//! Stays in the SVG diagram, such as those in a critical section: bars on the nodes' lines.

use super::paper::Paper;
use quorumscope_engine::analysis::stays::Stay;
use quorumscope_engine::t;
use std::fmt::Write;

/// A bar that overlaps another is also broader, for print without colour.
const fn style(overlaps: bool) -> &'static str {
    match overlaps {
        false => "stroke=\"#007a4d\" stroke-width=\"8\" stroke-opacity=\"0.45\"",
        true => "stroke=\"#c00000\" stroke-width=\"13\" stroke-opacity=\"0.45\"",
    }
}

/// The entries of the legend.
pub(super) fn keys(stays: &[Stay]) -> Vec<(String, String)> {
    let names = [
        (false, t!("in the critical section")),
        (true, t!("in the critical section with another node")),
    ];
    let used = names
        .into_iter()
        .filter(|it| stays.iter().any(|stay| stay.overlaps == it.0));
    used.map(|(overlaps, name)| {
        (
            format!("<path d=\"M-8 0H8\" {}/>", style(overlaps)),
            name.into(),
        )
    })
    .collect()
}

/// Draws the bars, which lie below the arrows.
pub(super) fn draw(svg: &mut String, paper: &Paper<'_>, stays: &[Stay]) {
    for stay in stays {
        let ([left, right], y) = (stay.times.map(|at| paper.x(at)), paper.y(stay.node));
        let _ = writeln!(
            svg,
            "<path class=\"stay\" clip-path=\"url(#field)\" d=\"M{left:.1} {y:.1}H{:.1}\" {}/>",
            right.max(left + 2.0),
            style(stay.overlaps)
        );
    }
}
