//! Writes an exam sheet as a standalone TikZ document.

use super::super::tikz::{document, escape};
use super::drawing::{Anchor, DOT, Drawing, Face, Shape, Stroke};
use quorumscope_engine::base::problem::Problem;
use std::fmt::Write;

/// TeX cannot calculate with numbers above 16383.
const LARGEST: f64 = 16_000.0;

/// A CSS pixel is three quarters of a point.
const HEAD: &str = r"\documentclass[tikz]{standalone}
\begin{document}
\begin{tikzpicture}[
  x=0.75pt, y=-0.75pt, >=latex, font=\sffamily\small, inner sep=0pt,
  process/.style={black!60, line width=1pt},
  message/.style={->, semithick},
  in flight/.style={semithick},
  lost/.style={semithick, dashed},
  rule/.style={black!40, thin},
  title/.style={font=\sffamily\bfseries\large},
  bold/.style={font=\sffamily\bfseries\small},
  italic/.style={font=\sffamily\slshape\small}]
";

pub(super) fn write(drawing: &Drawing) -> Result<String, Problem> {
    if drawing.size.0.max(drawing.size.1) > LARGEST {
        let message = "makes a sheet that is too large for TeX: export a shorter time range";
        return Err(Problem::new("span", message));
    }
    let mut tex = String::from(HEAD);
    for (name, shapes) in &drawing.parts {
        let _ = writeln!(tex, "  % {name}");
        for shape in shapes {
            let _ = writeln!(tex, "  {};", command(shape));
        }
    }
    tex.push_str("  \\path (current bounding box.south west) +(-8,8) ");
    tex.push_str("(current bounding box.north east) +(8,-8);\n");
    Ok(document(&tex))
}

fn command(shape: &Shape) -> String {
    match shape {
        Shape::Line((x1, y1), (x2, y2), stroke) => {
            let (style, end) = match stroke {
                Stroke::Process => ("process", ""),
                Stroke::Message => ("message", ""),
                Stroke::InFlight => ("in flight", ""),
                Stroke::Lost => ("lost", " node[font=\\large] {$\\times$}"),
                Stroke::Rule => ("rule", ""),
            };
            format!("\\draw[{style}] ({x1:.1},{y1:.1}) -- ({x2:.1},{y2:.1}){end}")
        }
        Shape::Dot((x, y)) => format!("\\fill ({x:.1},{y:.1}) circle ({DOT})"),
        Shape::Ground((left, top), (right, bottom)) => {
            format!("\\fill[white] ({left:.1},{top:.1}) rectangle ({right:.1},{bottom:.1})")
        }
        Shape::Text((x, y), text, face, anchor) => {
            let face = match face {
                Face::Title => "title,",
                Face::Plain => "",
                Face::Bold => "bold,",
                Face::Italic => "italic,",
            };
            let anchor = match anchor {
                Anchor::Start => "base west",
                Anchor::Middle => "base",
                Anchor::End => "base east",
            };
            let text = escape(text);
            format!("\\node[{face}anchor={anchor}] at ({x:.1},{y:.1}) {{{text}}}")
        }
    }
}
