//! Writes an exam sheet as a standalone TikZ document.

use super::super::latex::{self, document, escape};
use super::drawing::{DOT, ExamDrawing, ExamShape, Face, SIZE, Stroke};
use quorumscope_engine::base::problem::Problem;
use std::fmt::Write;

/// TeX cannot calculate with numbers above 16383.
const LARGEST: f64 = 16_000.0;

const STYLES: &str = r"  >=latex, inner sep=0pt, font=\sffamily\fontsize{10}{12}\selectfont,
  process/.style={black!60, line width=0.8pt},
  message/.style={->, semithick},
  in flight/.style={semithick},
  lost/.style={semithick, dashed},
  rule/.style={black!40, thin},
  title/.style={node font=\bfseries, scale=1.35},
  bold/.style={node font=\bfseries},
  italic/.style={node font=\slshape}]
";

/// Returns the drawing as a LaTeX document, in which one unit of the drawing is `unit` PostScript
/// points long.
pub(super) fn write(drawing: &ExamDrawing, unit: f64) -> Result<String, Problem> {
    if drawing.size.0.max(drawing.size.1) > LARGEST {
        let message = "makes a sheet that is too large for TeX: export a shorter time range";
        return Err(Problem::new("span", message));
    }
    let (width, height) = drawing.size;
    let mut tex = format!(
        "\\documentclass[tikz]{{standalone}}\n\\begin{{document}}\n\\begin{{tikzpicture}}[\n  \
         x={unit:.4}bp, y=-{unit:.4}bp, every node/.style={{scale={:.3}}},\n{STYLES}  \
         \\useasboundingbox (0,0) rectangle ({width:.1},{height:.1});\n",
        SIZE * unit / 10.0
    );
    for (name, shapes) in &drawing.parts {
        let _ = writeln!(tex, "  % {name}");
        for shape in shapes {
            let _ = writeln!(tex, "  {};", command(shape));
        }
    }
    Ok(document(&tex))
}

fn command(shape: &ExamShape) -> String {
    match shape {
        ExamShape::Line((x1, y1), (x2, y2), stroke) => {
            let (style, end) = match stroke {
                Stroke::Process => ("process", ""),
                Stroke::Message => ("message", ""),
                Stroke::InFlight => ("in flight", ""),
                Stroke::Lost => ("lost", " node[font=\\large] {$\\times$}"),
                Stroke::Rule => ("rule", ""),
            };
            format!("\\draw[{style}] ({x1:.1},{y1:.1}) -- ({x2:.1},{y2:.1}){end}")
        }
        ExamShape::Dot((x, y)) => format!("\\fill ({x:.1},{y:.1}) circle ({DOT})"),
        ExamShape::Ground((left, top), (right, bottom)) => {
            format!("\\fill[white] ({left:.1},{top:.1}) rectangle ({right:.1},{bottom:.1})")
        }
        ExamShape::Text((x, y), text, face, anchor) => {
            let face = match face {
                Face::Title => "title,",
                Face::Plain => "",
                Face::Bold => "bold,",
                Face::Italic => "italic,",
            };
            let anchor = latex::anchor(*anchor);
            let text = escape(text);
            format!("\\node[{face}anchor={anchor}] at ({x:.1},{y:.1}) {{{text}}}")
        }
    }
}
