//! Exports a scene as SVG.
//!
//! Marks can be written in two ways. [`draw`] is compact and meant for browsers. Files use a longer
//! form that avoids the attributes that slide programs ignore. The [`themed`] module writes images
//! for web pages, which follow the reader's colour theme.

pub mod themed;

use super::measure::{BASELINE, width};
use super::{Align, Ink, Mark, Scene, Seg};
use crate::geometry::{Point, sin_cos};
use quorumscope_export::escape;
use std::f32::consts::TAU;
use std::fmt::Write;

/// The export's appearance and caption.
pub struct Style<'a> {
    /// Maps an ink to a CSS colour.
    pub colour: &'a dyn Fn(Ink) -> String,
    /// The font of all text.
    pub font: &'a str,
    /// The width and height, without the caption.
    pub size: (f32, f32),
    /// The accessible title.
    pub title: &'a str,
    /// The caption below the picture.
    pub caption: &'a str,
}

/// The font of an exported file. Nothing condenses a file's text as the canvas does, so this names
/// fonts that fit the estimated widths.
pub const FONT: &str = quorumscope_export::FONT;
/// The CSS that scales a substitute font until its digits are as wide as those of [`FONT`]. Without
/// it, a reader who lacks the font may get one that is a fifth wider.
pub(super) const FONT_FIT: &str = "font-size-adjust:ch-width .556";

/// The height reserved for the caption.
pub const CAPTION_HEIGHT: f32 = 40.0;

/// Renders a scene as an SVG document.
#[must_use]
pub fn svg(scene: &Scene, style: &Style) -> String {
    let (w, h) = style.size;
    let colour = style.colour;
    let total_height = match style.caption {
        "" => h,
        _ => h + CAPTION_HEIGHT,
    };
    let mut out = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{w}\" height=\"{total_height}\" viewBox=\"0 0 {w} {total_height}\" role=\"img\" \
         font-family=\"{}\" style=\"{FONT_FIT}\" stroke-linecap=\"round\" stroke-linejoin=\"round\">\n<title>{}</title>\n\
         <rect width=\"100%\" height=\"100%\" fill=\"{}\"/>\n",
        escape(style.font),
        escape(style.title),
        colour(Ink::Paper)
    );
    for mark in &scene.marks {
        draw_portably(&mut out, mark, colour);
    }
    let caption_size = (w / width(style.caption, 1.0, true)).min(15.0).floor();
    let _ = writeln!(
        out,
        "<text x=\"{}\" y=\"{}\" font-size=\"{caption_size}\" text-anchor=\"middle\" fill=\"{}\">{}</text>\n</svg>",
        w / 2.0,
        h + CAPTION_HEIGHT * 0.6,
        colour(Ink::Ink),
        escape(style.caption)
    );
    out
}

/// Joins SVG documents of equal size horizontally.
#[must_use]
pub fn side_by_side(documents: &[String], w: f32, h: f32) -> String {
    let total_width = documents.len() as f32 * w;
    let mut groups = String::new();
    for (index, document) in documents.iter().enumerate() {
        let left = index as f32 * w;
        let _ = writeln!(
            groups,
            "<g transform=\"translate({left})\">\n{document}</g>"
        );
    }
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{total_width}\" height=\"{h}\" viewBox=\"0 0 {total_width} {h}\">\n\
         {groups}</svg>\n"
    )
}

/// Writes one mark for a file that other programs can open. Slide programs ignore
/// `dominant-baseline`, `dy`, `paint-order` and numeric weights, so the baseline is computed here,
/// and a halo is a separate element.
pub(crate) fn draw_portably(out: &mut String, mark: &Mark, colour: &dyn Fn(Ink) -> String) {
    let Mark::Text {
        at,
        text,
        size,
        ink,
        bold,
        align,
        halo,
    } = mark
    else {
        return draw(out, mark, colour);
    };
    let [x, y] = [at.x, at.y + BASELINE * size].map(round_to_hundredths);
    let weight = if *bold { "bold" } else { "normal" };
    let anchor = anchor(*align);
    let start = format!(
        "<text x=\"{x}\" y=\"{y}\" font-size=\"{size}\" font-weight=\"{weight}\" text-anchor=\"{anchor}\""
    );
    let text = escape(text);
    if *halo {
        let paper = colour(Ink::Paper);
        let _ = writeln!(
            out,
            "{start} fill=\"{paper}\" stroke=\"{paper}\" stroke-width=\"4\" aria-hidden=\"true\">{text}</text>"
        );
    }
    let _ = writeln!(out, "{start} fill=\"{}\">{text}</text>", colour(*ink));
}

const fn anchor(align: Align) -> &'static str {
    match align {
        Align::Start => "start",
        Align::Middle => "middle",
        Align::End => "end",
    }
}

/// Writes one mark for a browser, in fewer bytes than the form for files.
pub fn draw(out: &mut String, mark: &Mark, colour: &dyn Fn(Ink) -> String) {
    match mark {
        Mark::Path {
            segs,
            fill,
            stroke,
            dash,
            alpha,
        } => {
            let fill = fill.map_or_else(|| "none".into(), colour);
            let _ = write!(out, "<{} fill=\"{fill}\"", element(segs));
            if let Some((ink, width)) = stroke {
                let _ = write!(out, " stroke=\"{}\" stroke-width=\"{width}\"", colour(*ink));
            }
            out.push_str(if *dash {
                " stroke-dasharray=\"4 4\""
            } else {
                ""
            });
            if *alpha < 1.0 {
                let _ = write!(out, " opacity=\"{}\"", round_to_hundredths(*alpha));
            }
            out.push_str("/>\n");
        }
        Mark::Text {
            at,
            text,
            size,
            ink,
            bold,
            align,
            halo,
        } => {
            let anchor = anchor(*align);
            let _ = write!(
                out,
                "<text x=\"{}\" y=\"{}\" font-size=\"{size}\" font-weight=\"{}\" text-anchor=\"{anchor}\" dominant-baseline=\"central\" fill=\"{}\"",
                round_to_hundredths(at.x),
                round_to_hundredths(at.y),
                if *bold { 650 } else { 450 },
                colour(*ink)
            );
            if *halo {
                let _ = write!(
                    out,
                    " stroke=\"{}\" stroke-width=\"4\" paint-order=\"stroke\"",
                    colour(Ink::Paper)
                );
            }
            let _ = writeln!(out, ">{}</text>", escape(text));
        }
    }
}

fn round_to_hundredths(number: f32) -> f32 {
    (number * 100.0).round() / 100.0
}

fn xy(point: Point) -> String {
    format!(
        "{} {}",
        round_to_hundredths(point.x),
        round_to_hundredths(point.y)
    )
}

/// Returns the SVG tag and the geometry attributes of a path. Four quarter circles become a rounded
/// `rect`.
fn element(segs: &[Seg]) -> String {
    // A rounded rectangle has its arcs clockwise from the bottom right, as `Scene::rounded_rect`
    // adds them.
    let [
        Seg::Arc(bottom_right, r, ..),
        _,
        Seg::Arc(top_left, ..),
        _,
        Seg::Close,
    ] = *segs
    else {
        return format!("path d=\"{}\"", path(segs));
    };
    let w = bottom_right.x - top_left.x + 2.0 * r;
    let h = bottom_right.y - top_left.y + 2.0 * r;
    let [x, y, w, h, r] = [top_left.x - r, top_left.y - r, w, h, r].map(round_to_hundredths);
    format!("rect x=\"{x}\" y=\"{y}\" width=\"{w}\" height=\"{h}\" rx=\"{r}\"")
}

/// Returns the `d` attribute of an SVG path with these segments.
pub fn path(segs: &[Seg]) -> String {
    let mut d = String::new();
    for seg in segs {
        let _ = match seg {
            Seg::Move(to) => write!(d, "M{}", xy(*to)),
            Seg::Line(to) => write!(d, "L{}", xy(*to)),
            Seg::Quad(control, to) => write!(d, "Q{} {}", xy(*control), xy(*to)),
            Seg::Arc(middle, radius, from, to) => {
                arc(&mut d, *middle, radius.max(0.0), *from, *to);
                Ok(())
            }
            Seg::Close => write!(d, "z"),
        };
    }
    d
}

/// Appends an arc as a canvas draws it: a line to its start, then at most one full turn.
fn arc(d: &mut String, middle: Point, radius: f32, from: f32, to: f32) {
    let on = |angle: f32| {
        let (sine, cosine) = sin_cos(angle);
        middle.offset(cosine * radius, sine * radius)
    };
    let start = on(from);
    let command = if d.is_empty() { 'M' } else { 'L' };
    let _ = write!(d, "{command}{}", xy(start));
    let sweep = if to - from >= TAU {
        TAU
    } else {
        (to - from).rem_euclid(TAU)
    };
    // Use two halves: SVG omits an arc whose endpoints coincide.
    for half in [0.5, 1.0] {
        let end = on(from + sweep * half);
        let _ = write!(d, "A{radius} {radius} 0 0 1 {}", xy(end));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::at;

    #[test]
    fn each_mark_has_its_element_and_text_is_escaped() {
        let mut scene = Scene::default();
        scene.disc(
            at(50.0, 50.0),
            10.0,
            Some(Ink::Node),
            Some((Ink::Edge, 2.0)),
        );
        scene
            .line(at(0.0, 0.0), at(9.0, 9.0), Ink::Bad, 1.0)
            .dashed()
            .faded(0.5);
        scene.bold(at(50.0, 50.0), "<0> & \"1\"", 14.0, Ink::Ink);
        let colour = |ink: Ink| format!("{ink:?}");
        let style = Style {
            colour: &colour,
            font: "A, \"B C\"",
            size: (100.0, 80.0),
            title: "T",
            caption: "c < d",
        };
        let text = svg(&scene, &style);
        assert!(text.contains("M60 50A10 10 0 0 1 40 50"), "{text}");
        assert!(text.contains("stroke-dasharray=\"4 4\" opacity=\"0.5\""));
        assert!(text.contains(">&lt;0&gt; &amp; &quot;1&quot;</text>"));
        assert!(text.contains("font-family=\"A, &quot;B C&quot;\"") && text.contains("c &lt; d"));
        assert!(text.ends_with("</svg>\n"));
    }

    #[test]
    fn every_kind_of_file_scales_a_wider_font() {
        let style = Style {
            colour: &|ink| format!("{ink:?}"),
            font: FONT,
            size: (100.0, 80.0),
            title: "",
            caption: "",
        };
        let files = [
            svg(&Scene::default(), &style),
            crate::figure::image_of_width(&[], style.size, 100.0, ""),
            themed::image_url(&[], None),
        ];
        for file in files {
            assert!(file.contains(FONT_FIT), "{file}");
        }
    }

    #[test]
    fn a_file_draws_text_over_its_halo_without_the_attributes_that_slide_programs_ignore() {
        let mut scene = Scene::default();
        let mut out = String::new();
        scene.text(at(5.0, 10.0), "a", 20.0, Ink::Bad, Align::Start);
        draw_portably(&mut out, &scene.marks[0], &|ink| format!("{ink:?}"));
        let [halo, text] = Vec::from_iter(out.lines())[..] else {
            panic!("{out}")
        };
        assert!(
            halo.contains("stroke=\"Paper\"")
                && !text.contains("stroke")
                && text.contains("y=\"17\"")
        );
        assert!(
            ["paint-order", "baseline", "dy="]
                .iter()
                .all(|attribute| !out.contains(attribute))
        );
    }
}
