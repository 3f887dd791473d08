//! Writes an exam sheet as SVG.

use super::drawing::{Anchor, DOT, ExamDrawing, ExamShape, Face, SIZE, Stroke, TITLE_SIZE};
use crate::{FONT, escape};
use std::fmt::Write;

/// Returns the drawing as an SVG image, scaled by `zoom`.
pub(super) fn write(drawing: &ExamDrawing, zoom: f64) -> String {
    let (width, height) = drawing.size;
    let mut svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{:.0}\" height=\"{:.0}\" \
         viewBox=\"0 0 {width:.0} {height:.0}\" role=\"img\" \
         font-family=\"{FONT}\" font-size=\"{SIZE}\">\n\
         <title>{}</title>\n<desc>{}</desc>\n\
         <defs><marker id=\"head\" viewBox=\"0 0 9 8\" refX=\"9\" refY=\"4\" markerWidth=\"9\" \
         markerHeight=\"8\" orient=\"auto\" markerUnits=\"userSpaceOnUse\">\
         <path d=\"M0 0.8L9 4L0 7.2Z\"/></marker></defs>\n\
         <rect width=\"100%\" height=\"100%\" fill=\"#ffffff\"/>\n",
        width * zoom,
        height * zoom,
        escape(&drawing.title),
        escape(&drawing.description)
    );
    for (name, shapes) in &drawing.parts {
        let _ = writeln!(svg, "<g id=\"{name}\">");
        for shape in shapes {
            let _ = writeln!(svg, "{}", element(shape));
        }
        svg.push_str("</g>\n");
    }
    svg + "</svg>\n"
}

fn element(shape: &ExamShape) -> String {
    match shape {
        ExamShape::Line((x1, y1), (x2, y2), stroke) => {
            let style = match stroke {
                Stroke::Process => "stroke=\"#666666\" stroke-width=\"1.4\"",
                Stroke::Message => "stroke=\"#000000\" marker-end=\"url(#head)\"",
                Stroke::InFlight => "stroke=\"#000000\"",
                Stroke::Lost => "stroke=\"#000000\" stroke-dasharray=\"4 3\"",
                Stroke::Rule => "stroke=\"#999999\" stroke-width=\"0.7\"",
            };
            let mut line = format!(
                "<line x1=\"{x1:.1}\" y1=\"{y1:.1}\" x2=\"{x2:.1}\" y2=\"{y2:.1}\" {style}/>"
            );
            if *stroke == Stroke::Lost {
                let _ = write!(
                    line,
                    "<path d=\"M{x2:.1} {y2:.1}m-4 -4l8 8m-8 0l8 -8\" stroke=\"#000000\" \
                     stroke-width=\"1.6\"/>"
                );
            }
            line
        }
        ExamShape::Dot((x, y)) => format!("<circle cx=\"{x:.1}\" cy=\"{y:.1}\" r=\"{DOT}\"/>"),
        ExamShape::Ground((left, top), (right, bottom)) => format!(
            "<rect x=\"{left:.1}\" y=\"{top:.1}\" width=\"{:.1}\" height=\"{:.1}\" fill=\"#ffffff\"/>",
            right - left,
            bottom - top
        ),
        ExamShape::Text((x, y), text, face, anchor) => {
            let face = match face {
                Face::Title => &format!(" font-size=\"{TITLE_SIZE}\" font-weight=\"bold\""),
                Face::Plain => "",
                Face::Bold => " font-weight=\"bold\"",
                Face::Italic => " font-style=\"italic\"",
            };
            let anchor = match anchor {
                Anchor::Start => "",
                Anchor::Middle => " text-anchor=\"middle\"",
                Anchor::End => " text-anchor=\"end\"",
            };
            let text = escape(text);
            format!("<text x=\"{x:.1}\" y=\"{y:.1}\"{face}{anchor}>{text}</text>")
        }
    }
}
