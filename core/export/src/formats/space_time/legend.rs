//! The legend of the SVG diagram: only the symbols that occur, wrapped to the image width.

use super::paper::Paper;
use super::{commentary, escape, glyph, marks};
use crate::writing::arrows::Arrow;
use crate::writing::signs::Sign;
use quorumscope_engine::analysis::space_time::Kind;
use quorumscope_engine::text::language::t;
use std::collections::BTreeSet;
use std::fmt::Write;

const ROW: f64 = 20.0;
/// The width of a letter, and how much wider a capital is.
const LETTER: f64 = 6.2;
const CAPITAL: f64 = 1.8;

/// The finished legend.
pub(super) struct Legend {
    pub(super) svg: String,
    pub(super) height: f64,
}

/// Draws the legend below the axis; `more` has further shapes with their names.
pub(super) fn legend(
    paper: &Paper<'_>,
    arrows: &[Arrow],
    signs: &[Sign],
    more: Vec<(String, String)>,
) -> Legend {
    let mut entries: Vec<(String, String)> = Vec::new();
    for kind in glyph::kinds(arrows) {
        let name = t(paper.world.kinds()[usize::from(kind)].title);
        entries.push((format!("<use href=\"#kind{kind}\"/>"), name.into()));
    }
    if arrows.iter().any(|arrow| arrow.lost.is_some()) {
        entries.push(("<use href=\"#lost\"/>".into(), "lost".into()));
    }
    let kinds: BTreeSet<Kind> = signs.iter().map(|sign| sign.kind).collect();
    for kind in kinds {
        entries.push((marks::shape(kind).into(), kind.name()));
    }
    entries.extend(more);
    of(paper, entries)
}

/// The legend of these shapes and their names, followed by the notes.
pub(super) fn of(paper: &Paper<'_>, entries: Vec<(String, String)>) -> Legend {
    let mut svg = String::from("<g>\n");
    let (mut x, mut y) = (24.0, paper.foot());
    for (sign, name) in entries {
        let capitals = name.chars().filter(char::is_ascii_uppercase).count();
        let width = 26.0 + LETTER * name.len() as f64 + CAPITAL * capitals as f64;
        if x + width > paper.width() {
            (x, y) = (24.0, y + ROW);
        }
        let _ = writeln!(
            svg,
            "<g transform=\"translate({x:.1} {y:.1})\">{sign}<text x=\"12\" y=\"4\">{}</text></g>",
            escape(&name)
        );
        x += width;
    }
    svg.push_str("</g>\n");
    let height = y - paper.foot() + ROW;
    let mut legend = Legend { svg, height };
    commentary::list(paper, &mut legend);
    legend
}
