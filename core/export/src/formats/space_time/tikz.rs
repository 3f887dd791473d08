//! Writes a space-time diagram as a standalone TikZ document, which also works with `\input`.

use super::shapes::{Anchor, Colour, Face, Font, Pen, Picture, Point, Shape};
use super::symbols::{Outline, Symbol};
use crate::formats::latex::{self, escape};
use std::collections::BTreeSet;
use std::fmt::Write;

/// Returns the picture as a LaTeX document, in which one unit of the picture is `unit` PostScript
/// points long.
pub(super) fn write(picture: &Picture, unit: f64) -> String {
    let mut writer = TikzWriter {
        unit,
        colours: BTreeSet::new(),
        roles: BTreeSet::new(),
        body: String::new(),
    };
    for shape in &picture.shapes {
        writer.shape(shape);
    }
    let roles = String::from_iter(
        writer
            .roles
            .iter()
            .map(|role| format!(", {role}/.style={{}}")),
    );
    let mut tex = format!(
        "% {}\n\\documentclass[tikz]{{standalone}}\n\\begin{{document}}\n\\begin{{tikzpicture}}[\n  \
         x={unit:.4}bp, y=-{unit:.4}bp, >=latex, inner sep=0pt,\n  \
         font=\\sffamily\\fontsize{{10}}{{12}}\\selectfont{roles}]\n",
        escape(&picture.title)
    );
    for colour in &writer.colours {
        let _ = writeln!(
            tex,
            "  \\definecolor{{c{colour:06x}}}{{HTML}}{{{colour:06X}}}"
        );
    }
    let (width, height) = picture.size;
    let _ = writeln!(
        tex,
        "  \\useasboundingbox (0,0) rectangle ({width:.1},{height:.1});"
    );
    latex::document(&(tex + &writer.body))
}

/// Collects the drawing commands, together with the colours and styles that the document must
/// define for them.
struct TikzWriter {
    unit: f64,
    colours: BTreeSet<Colour>,
    roles: BTreeSet<&'static str>,
    body: String,
}

fn path(points: &[Point], origin: Point) -> String {
    let (left, top) = origin;
    let point = |(x, y): &Point| format!("({:.1},{:.1})", left + x, top + y);
    Vec::from_iter(points.iter().map(point)).join(" -- ")
}

impl TikzWriter {
    fn colour(&mut self, colour: Colour) -> String {
        self.colours.insert(colour);
        format!("c{colour:06x}")
    }

    /// Returns the TikZ options that draw with a pen.
    fn pen(&mut self, pen: Pen) -> String {
        let colour = self.colour(pen.colour);
        let unit = self.unit;
        let mut options = format!("draw={colour},line width={:.2}bp", pen.width * unit);
        if pen.is_dashed {
            let on = 4.0 * unit;
            let off = 3.0 * unit;
            let _ = write!(options, ",dash pattern=on {on:.1}bp off {off:.1}bp");
        }
        if pen.opacity < 1.0 {
            let _ = write!(options, ",opacity={}", pen.opacity);
        }
        options
    }

    fn line(&mut self, points: &[Point], pen: Pen, role: &'static str, head: &str) {
        self.roles.insert(role);
        let pen = self.pen(pen);
        let path = path(points, (0.0, 0.0));
        let _ = writeln!(self.body, "  \\path[{pen}{head},{role}] {path};");
    }

    fn shape(&mut self, shape: &Shape) {
        match shape {
            Shape::Line(points, pen, role) => self.line(points, *pen, role, ""),
            Shape::Arrow(ends, pen, true, _) => self.line(ends, *pen, "message", ",->"),
            Shape::Arrow(ends, pen, ..) => self.line(ends, *pen, "message", ""),
            Shape::Symbol(at, symbol, _) => self.symbol(*at, *symbol),
            Shape::Ground([left, top, right, bottom]) => {
                let _ = writeln!(
                    self.body,
                    "  \\fill[white,opacity=0.8] ({left:.1},{top:.1}) rectangle ({right:.1},{bottom:.1});"
                );
            }
            Shape::Text(at, words, font) => self.text(*at, words, *font),
        }
    }

    fn symbol(&mut self, (x, y): Point, symbol: Symbol) {
        let (outline, fill, pen) = symbol.look();
        let fill = fill.map(|colour| format!("fill={}", self.colour(colour)));
        let options = Vec::from_iter(fill.into_iter().chain(pen.map(|pen| self.pen(pen))));
        let outline = match outline {
            Outline::Circle(radius) => format!("({x:.1},{y:.1}) circle ({radius})"),
            Outline::Polygon(corners) => path(&corners, (x, y)) + " -- cycle",
            Outline::Strokes(strokes) => {
                Vec::from_iter(strokes.iter().map(|stroke| path(stroke, (x, y)))).join(" ")
            }
        };
        let _ = writeln!(self.body, "  \\path[{}] {outline};", options.join(","));
        if let Symbol::Message(_, letter) = symbol {
            let font = Font::PLAIN.anchored(Anchor::Middle);
            self.text((x, y + 3.2), &letter.to_string(), font);
        }
    }

    fn text(&mut self, (x, y): Point, words: &str, font: Font) {
        let face = match font.face {
            Face::Plain => "",
            Face::Title | Face::Bold => ",node font=\\bfseries",
            Face::Italic => ",node font=\\slshape",
        };
        let colour = self.colour(font.colour);
        let anchor = latex::anchor(font.anchor);
        let _ = writeln!(
            self.body,
            "  \\node[{colour},scale={:.3},anchor={anchor}{face}] at ({x:.1},{y:.1}) {{{}}};",
            font.size * self.unit / 10.0,
            escape(words)
        );
    }
}
