//! SVG export of the space-time diagram: one line per node, time to the right, fit for print.
//!
//! The image is self-contained: no external font, style sheet or script. Message kinds differ by
//! colour, shape and letter.

use crate::writing::arrows::{self, Arrow};
use crate::writing::signs::{self, Sign};
use crate::{Format, Stretch, Way, at_most};
use quorumscope_engine::analysis::cuts::Cuts;
use quorumscope_engine::analysis::logical_time::timeline::Timeline;
use quorumscope_engine::analysis::space_time::Kind;
use quorumscope_engine::analysis::stays::find as find_stays;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::world::World;
use std::fmt::Write;

mod commentary;
mod cuts;
mod events;
mod glyph;
mod legend;
mod marks;
mod paper;
mod phases;
mod stamps;
mod stays;

use legend::Legend;
use paper::Paper;

pub(crate) const SVG: Format = Format {
    name: "svg",
    title: "Space-time diagram (SVG)",
    says: "An image for papers, slides and print.",
    mime: "image/svg+xml",
    extension: "svg",
    write: Way::Whole(write),
};

pub(crate) const STAMPS: Format = Format {
    name: "svg-stamps",
    title: "Space-time diagram with logical clocks (SVG)",
    says: "The same diagram with each event's Lamport timestamp and vector clock.",
    mime: "image/svg+xml",
    extension: "svg",
    write: Way::Whole(write_with_stamps),
};

/// With more messages than this, the diagram is unreadable.
const MOST: usize = 6_000;

fn write(world: &dyn World, stretch: Stretch) -> Result<String, Problem> {
    match Timeline::of(world)? {
        Some(timeline) => events::draw(world, &timeline, stretch, false),
        None => draw(world, stretch, &[]),
    }
}

fn write_with_stamps(world: &dyn World, stretch: Stretch) -> Result<String, Problem> {
    if let Some(timeline) = Timeline::of(world)? {
        return events::draw(world, &timeline, stretch, true);
    }
    let stamps = stamps::of(world, stretch)?;
    draw(world, stretch, &stamps)
}

fn draw(
    world: &dyn World,
    stretch: Stretch,
    stamps: &[stamps::Written],
) -> Result<String, Problem> {
    let arrows = arrows::seen(world, stretch);
    let instants: Vec<Time> = arrows.iter().map(|arrow| arrow.transit.sent).collect();
    at_most(MOST, "messages", &instants, stretch)?;
    let signs = signs::of(world, stretch);
    let paper = Paper::new(world, stretch, &arrows);
    let events = arrows::events(world, Stretch::ALL);
    let cuts = Cuts::of(events, world.scenario());
    let mut stays = find_stays(events, world.scenario(), world.now());
    stays.retain(|it| paper.x(it.times[1]) >= paper.grid.left && it.times[0] <= paper.grid.end());
    let keys = [cuts::keys(&cuts), stays::keys(&stays)].concat();
    let legend = legend::legend(&paper, &arrows, &signs, keys);
    let mut svg = begin(&paper, &legend, &arrows, &describe(&paper, &arrows, &signs));
    paper.axis(&mut svg);
    phases::draw(&mut svg, &paper);
    commentary::markers(&mut svg, &paper, &|at| paper.x(at));
    stays::draw(&mut svg, &paper, &stays);
    cuts::draw(&mut svg, &paper, &cuts, &arrows);
    draw_arrows(&mut svg, &paper, &arrows);
    for sign in &signs {
        marks::draw(&mut svg, &paper, sign, paper.x(sign.at));
    }
    marks::label_stages(&mut svg, &paper);
    for stamp in stamps {
        stamps::draw(&mut svg, &paper, stamp);
    }
    svg.push_str(&legend.svg);
    svg.push_str("</svg>\n");
    Ok(svg)
}

/// The SVG header, the title and the node lines.
fn begin(paper: &Paper<'_>, legend: &Legend, arrows: &[Arrow], description: &str) -> String {
    let (width, height) = (paper.width(), paper.foot() + legend.height);
    let own = paper.world.scenario();
    let title = match own.title().as_str() {
        "" => paper.title(),
        title => title.into(),
    };
    let description = match own.description().as_str() {
        "" => description.into(),
        own => format!("{own} {description}"),
    };
    let mut svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width:.0}\" height=\"{height:.0}\" \
         viewBox=\"0 0 {width:.0} {height:.0}\" role=\"img\" \
         font-family=\"Helvetica, Arial, sans-serif\" font-size=\"11\" fill=\"#1a1a1a\">\n\
         <title>{}</title>\n<desc>{}</desc>\n",
        escape(&title),
        escape(&description),
    );
    glyph::define(&mut svg, paper, arrows);
    svg.push_str("<rect width=\"100%\" height=\"100%\" fill=\"#ffffff\"/>\n");
    paper.draw(&mut svg);
    svg
}

fn describe(paper: &Paper<'_>, arrows: &[Arrow], signs: &[Sign]) -> String {
    let lost = arrows.iter().filter(|arrow| arrow.lost.is_some()).count();
    let executed = signs
        .iter()
        .filter(|sign| matches!(sign.kind, Kind::Executed(_)));
    format!(
        "{} nodes, {} messages of which {lost} were lost, {} executions.",
        paper.world.nodes(),
        arrows.len(),
        executed.count()
    )
}

fn draw_arrows(svg: &mut String, paper: &Paper<'_>, arrows: &[Arrow]) {
    let _ = writeln!(svg, "<g clip-path=\"url(#field)\" stroke-width=\"1.1\">");
    for arrow in arrows {
        draw_arrow(svg, paper, arrow);
    }
    svg.push_str("</g>\n");
}

fn draw_arrow(svg: &mut String, paper: &Paper<'_>, arrow: &Arrow) {
    let transit = &arrow.transit;
    let (x1, y1) = (paper.x(transit.sent), paper.y(transit.from));
    let (x2, y2) = (paper.x(arrow.ended), paper.y(transit.to));
    let colour = glyph::colour(transit.kind);
    let _ = match arrow.lost {
        None => writeln!(
            svg,
            "<path d=\"M{x1:.1} {y1:.1}L{x2:.1} {y2:.1}\" stroke=\"{colour}\" fill=\"none\" \
             marker-end=\"url(#head{})\"/>",
            transit.kind
        ),
        Some(reason) => {
            // A message that is dropped at once has no duration, so give it a minimum slope.
            let (x, y) = (
                x1 + (x2 - x1).max(paper.grid.gap * 0.4) * 0.7,
                y1 + (y2 - y1) * 0.7,
            );
            writeln!(
                svg,
                "<path d=\"M{x1:.1} {y1:.1}L{x:.1} {y:.1}\" stroke=\"{colour}\" fill=\"none\" \
                 stroke-dasharray=\"4 3\"/><use href=\"#lost\" x=\"{x:.1}\" y=\"{y:.1}\">\
                 <title>{}</title></use>",
                reason.name()
            )
        }
    };
    let (x, y) = (x1 + (x2 - x1) * 0.36, y1 + (y2 - y1) * 0.36);
    let _ = writeln!(
        svg,
        "<use href=\"#kind{}\" x=\"{x:.1}\" y=\"{y:.1}\"/>",
        transit.kind
    );
}

/// Escapes text for element content and double-quoted attributes in SVG and HTML.
#[must_use]
pub fn escape(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '&' => plain.push_str("&amp;"),
            '<' => plain.push_str("&lt;"),
            '>' => plain.push_str("&gt;"),
            '"' => plain.push_str("&quot;"),
            // XML forbids these characters, even when escaped.
            letter if letter.is_control() => plain.push(' '),
            '\u{fffe}' | '\u{ffff}' => plain.push(' '),
            _ => plain.push(letter),
        }
    }
    plain
}
