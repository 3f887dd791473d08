//! Writes a space-time diagram as an SVG image that needs no other file.

use super::escape;
use super::shapes::{Anchor, Colour, Face, Font, INK, Pen, Picture, Point, SMALL, Shape};
use super::symbols::{Outline, Symbol};
use crate::FONT;
use crate::diagram::MarkKind;
use quorumscope_engine::analysis::space_time::MarkerKind;
use std::collections::BTreeSet;
use std::fmt::Write;

/// Returns the picture as an SVG image, scaled by `zoom`.
pub(super) fn write(picture: &Picture, zoom: f64) -> String {
    let (width, height) = picture.size;
    let mut symbols = BTreeSet::new();
    let mut head_colours = BTreeSet::new();
    // Collect the symbols and the colours of arrowheads, each of which is defined once.
    for shape in &picture.shapes {
        match shape {
            Shape::Symbol(_, symbol, _) => symbols.insert(*symbol),
            Shape::Arrow(_, pen, true, _) => head_colours.insert(pen.colour),
            _ => false,
        };
    }
    let mut svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{:.0}\" height=\"{:.0}\" \
         viewBox=\"0 0 {width:.1} {height:.1}\" role=\"img\" \
         font-family=\"{FONT}\" font-size=\"{SMALL}\" fill=\"#{INK:06x}\">\n\
         <title>{}</title>\n<desc>{}</desc>\n<defs>\n",
        width * zoom,
        height * zoom,
        escape(&picture.title),
        escape(&picture.description),
    );
    for colour in head_colours {
        let _ = writeln!(
            svg,
            "<marker id=\"head-{colour:06x}\" viewBox=\"0 0 8 8\" refX=\"8\" refY=\"4\" \
             markerWidth=\"6.5\" markerHeight=\"6.5\" orient=\"auto\" markerUnits=\"userSpaceOnUse\">\
             <path d=\"M0 0.8L8 4L0 7.2Z\" fill=\"#{colour:06x}\"/></marker>"
        );
    }
    for symbol in &symbols {
        let _ = writeln!(svg, "<g id=\"{}\">{}</g>", id(*symbol), definition(*symbol));
    }
    svg.push_str("</defs>\n<rect width=\"100%\" height=\"100%\" fill=\"#ffffff\"/>\n");
    for shape in &picture.shapes {
        let _ = writeln!(svg, "{}", element(shape));
    }
    svg + "</svg>\n"
}

/// Returns the SVG identifier of a symbol. An identifier means the same in every image, because a
/// web page may hold several images.
fn id(symbol: Symbol) -> String {
    let name = match symbol {
        Symbol::Message(kind, letter) => return format!("kind-{kind}-{}", u32::from(letter)),
        Symbol::Lost => "lost",
        Symbol::Mark(MarkKind::Local) => "local",
        Symbol::Mark(MarkKind::Send) => "send",
        Symbol::Mark(MarkKind::Receive) => "receive",
        Symbol::Mark(MarkKind::Stamped) => "stamped",
        Symbol::Mark(MarkKind::Sign(kind)) => match kind {
            MarkerKind::Reached(_) => "sign-reached",
            MarkerKind::Final(_) => "sign-firm",
            MarkerKind::Executed(_) => "sign-executed",
            MarkerKind::Answered => "sign-answered",
            MarkerKind::Entered(_) => "sign-entered",
            MarkerKind::Timeout => "sign-timeout",
            MarkerKind::Action => "sign-order",
            MarkerKind::Violated => "sign-broken",
            MarkerKind::Noted => "sign-noted",
        },
    };
    name.into()
}

fn points(points: &[Point]) -> String {
    Vec::from_iter(points.iter().map(|(x, y)| format!("{x:.1},{y:.1}"))).join(" ")
}

fn paint(fill: Option<Colour>, pen: Option<Pen>) -> String {
    let mut paint = fill.map_or("fill=\"none\"".into(), |colour| {
        format!("fill=\"#{colour:06x}\"")
    });
    if let Some(pen) = pen {
        let colour = pen.colour;
        let width = pen.width;
        let _ = write!(
            paint,
            " stroke=\"#{colour:06x}\" stroke-width=\"{width:.1}\""
        );
        if pen.is_dashed {
            paint.push_str(" stroke-dasharray=\"4 3\"");
        }
        if pen.opacity < 1.0 {
            let _ = write!(paint, " stroke-opacity=\"{}\"", pen.opacity);
        }
    }
    paint
}

/// Returns the SVG elements that draw a symbol around the origin, for the image's `<defs>`.
fn definition(symbol: Symbol) -> String {
    let (outline, fill, pen) = symbol.look();
    let paint = paint(fill, pen);
    let line = |stroke: &Vec<Point>| format!("<polyline points=\"{}\" {paint}/>", points(stroke));
    let outline = match outline {
        Outline::Circle(radius) => format!("<circle r=\"{radius}\" {paint}/>"),
        Outline::Polygon(corners) => format!("<polygon points=\"{}\" {paint}/>", points(&corners)),
        Outline::Strokes(strokes) => strokes.iter().map(line).collect(),
    };
    match symbol {
        Symbol::Message(_, letter) => {
            let font = Font::PLAIN.anchored(Anchor::Middle);
            outline + &text((0.0, 3.2), &letter.to_string(), font)
        }
        _ => outline,
    }
}

/// Returns an SVG element, with `title` as its tooltip unless that is empty.
fn titled(tag: &str, attributes: &str, title: &str) -> String {
    match title {
        "" => format!("<{tag} {attributes}/>"),
        _ => format!(
            "<{tag} {attributes}><title>{}</title></{tag}>",
            escape(title)
        ),
    }
}

fn element(shape: &Shape) -> String {
    match shape {
        Shape::Line(vertices, pen, role) => {
            let vertices = points(vertices);
            let paint = paint(None, Some(*pen));
            format!("<polyline class=\"{role}\" points=\"{vertices}\" {paint}/>")
        }
        Shape::Arrow(ends, pen, has_head, title) => {
            let ends = points(ends);
            let paint = paint(None, Some(*pen));
            let mut attributes = format!("class=\"message\" points=\"{ends}\" {paint}");
            if *has_head {
                let _ = write!(attributes, " marker-end=\"url(#head-{:06x})\"", pen.colour);
            }
            titled("polyline", &attributes, title)
        }
        Shape::Symbol((x, y), symbol, title) => {
            let attributes = format!("href=\"#{}\" x=\"{x:.1}\" y=\"{y:.1}\"", id(*symbol));
            titled("use", &attributes, title)
        }
        Shape::Ground([left, top, right, bottom]) => format!(
            "<rect x=\"{left:.1}\" y=\"{top:.1}\" width=\"{:.1}\" height=\"{:.1}\" fill=\"#ffffff\" \
             fill-opacity=\"0.8\"/>",
            right - left,
            bottom - top
        ),
        Shape::Text(at, words, font) => text(*at, words, *font),
    }
}

fn text((x, y): Point, words: &str, font: Font) -> String {
    let mut style = String::from(match font.anchor {
        Anchor::Start => "",
        Anchor::Middle => " text-anchor=\"middle\"",
        Anchor::End => " text-anchor=\"end\"",
    });
    style.push_str(match font.face {
        Face::Plain => "",
        Face::Title | Face::Bold => " font-weight=\"bold\"",
        Face::Italic => " font-style=\"italic\"",
    });
    if font.size != SMALL {
        let _ = write!(style, " font-size=\"{}\"", font.size);
    }
    if font.colour != INK {
        let _ = write!(style, " fill=\"#{:06x}\"", font.colour);
    }
    format!(
        "<text x=\"{x:.1}\" y=\"{y:.1}\"{style}>{}</text>",
        escape(words)
    )
}
