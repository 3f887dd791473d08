//! Writes a scene as one small SVG image for a web page, which suits the reader's theme and any
//! width.
//!
//! An image cannot see the style sheet of its page, so it carries its own. That style sheet holds
//! both the light and the dark colours as CSS variables. An image may also hold several drawings of
//! the same picture, and its style sheet then chooses among them by the image's width.
//!
//! To keep the image small, marks with the same style share a class, and coordinates are rounded to
//! tenths of a pixel.

use super::super::{Align, Ink, Mark, Scene, Seg, figure};
use super::{BASELINE, FONT, FONT_FIT, anchor, element, path};
use crate::geometry::{Point, at};
use crate::theme::Theme;
use std::f32::consts::TAU;
use std::fmt::Write;

/// The colours of the kinds of message in the dark theme. Their letters are all dark.
const DARK_KINDS: [&str; 8] = [
    "#56b4e9", "#e69f00", "#3d9be0", "#1fc297", "#de93bd", "#93a0ae", "#f07a28", "#f0e442",
];
/// The opening tag of an image. WebKit ignores `prefers-color-scheme` in images, so `#dark` in the
/// image's address also selects the dark theme.
const ROOT: &str = "<svg xmlns='http://www.w3.org/2000/svg' id='dark'";
/// The attribute that distinguishes our files from an author's other pictures.
pub const FILE_MARK: &str = "class='quorumscope'";
/// A drawing is replaced by a narrower one when it would shrink to less than this fraction of its
/// width.
const LEAST_SCALE: f32 = 0.84;

/// Returns the colour of an ink in a theme of the page.
#[must_use]
pub const fn colour(ink: Ink, theme: Theme) -> &'static str {
    match (ink, theme) {
        (Ink::Paper, Theme::Light) => "#f4f2ec",
        (_, Theme::Light) => figure::colour(ink),
        (Ink::Paper, _) => "#0d131a",
        (Ink::Raised, _) => "#1a242f",
        (Ink::Ink, _) => "#e9eef4",
        (Ink::Muted, _) => "#a3b1bf",
        (Ink::Faint, _) => "#708092",
        (Ink::Line, _) => "#263341",
        (Ink::Edge, _) => "#6d7c8c",
        (Ink::Accent, _) => "#7cc0f8",
        (Ink::Wash, _) => "#17293a",
        (Ink::Good, _) => "#4fd1a5",
        (Ink::Bad, _) => "#ff9a66",
        (Ink::BadWash, _) => "#34190c",
        (Ink::Warn, _) => "#f0c95a",
        (Ink::Observer, _) => "#c4a7ff",
        (Ink::Node, _) => "#1d2834",
        (Ink::Client, _) => "#26323e",
        (Ink::Traitor, _) => "#412a63",
        (Ink::OnTraitor, _) => "#f3ecff",
        (Ink::Kind(kind), _) => DARK_KINDS[kind as usize % DARK_KINDS.len()],
        (Ink::OnKind(_), _) => "#10161d",
    }
}

/// Escapes a text for HTML or SVG so that no later step reads it as markup: neither Markdown, nor a
/// template engine, nor a renderer of formulas. The result has one line.
#[must_use]
pub fn inert(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for letter in quorumscope_export::escape(text).chars() {
        if "*_`[]{}\\$|~".contains(letter) {
            let _ = write!(out, "&#{};", u32::from(letter));
        } else {
            out.push(letter);
        }
    }
    out
}

/// A picture as it is drawn for one width.
#[derive(Clone)]
pub struct Drawing {
    /// The width for which the picture is drawn.
    pub width: f32,
    /// The height that the image has at that width.
    pub height: f32,
    /// The scenes of the picture, each with its distance from the top.
    pub scenes: Vec<(Scene, f32)>,
}

/// Returns the `data:` URL of an image, for an attribute in double quotes. The `drawings` must be
/// ordered from the widest to the narrowest. Without a `theme`, the image follows the reader's.
#[must_use]
pub fn image_url(drawings: &[Drawing], theme: Option<Theme>) -> String {
    let mut sheet = StyleSheet::default();
    let mut body = sheet.background();
    let mut switches = String::new();
    let mut wider = None;
    for (index, drawing) in drawings.iter().enumerate() {
        let (width, height) = (drawing.width, drawing.height);
        let _ = write!(
            body,
            "<svg class='d{index}' viewBox='0 0 {width} {height}'>"
        );
        sheet.draw_all(&mut body, &drawing.scenes);
        body.push_str("</svg>");
        // Each drawing after the first starts hidden, and replaces the previous one below a certain
        // width.
        if let Some(wider) = wider.replace(width) {
            let before = index - 1;
            let limit = (wider * LEAST_SCALE).round();
            let _ = write!(
                switches,
                ".d{index}{{display:none}}@media(max-width:{limit}px){{.d{before}{{display:none}}.d{index}{{display:inline}}}}"
            );
        }
    }
    let style = sheet.css(theme);
    percent_encoded(&format!(
        "{ROOT}><style>{style}{switches}</style>{body}</svg>"
    ))
}

/// Returns an image as a file of its drawing's size. `title` is the image's alternative text, and
/// `language` is the code of that text's language.
///
/// The file has one line and no line ending, which version control might convert.
pub fn file(drawing: &Drawing, theme: Option<Theme>, title: &str, language: &str) -> String {
    let mut sheet = StyleSheet::default();
    let mut body = sheet.background();
    sheet.draw_all(&mut body, &drawing.scenes);
    let width = drawing.width;
    let height = drawing.height;
    let style = sheet.css(theme);
    let title = inert(title);
    let language = inert(language);
    format!(
        "{ROOT} {FILE_MARK} xml:lang='{language}' width='{width}' height='{height}' \
         viewBox='0 0 {width} {height}'><title>{title}</title><style>{style}</style>{body}</svg>"
    )
}

/// Returns an SVG document as a `data:` URL, encoding only the bytes that need it.
fn percent_encoded(svg: &str) -> String {
    let mut url = String::from("data:image/svg+xml,");
    for byte in svg.bytes() {
        if byte.is_ascii() && !b"%#&<>\"?".contains(&byte) {
            url.push(byte.into());
        } else {
            let _ = write!(url, "%{byte:02X}");
        }
    }
    url
}

/// The style sheet of an image, which grows as marks are written.
#[derive(Default)]
struct StyleSheet {
    /// The light and the dark value of each variable.
    colours: Vec<[&'static str; 2]>,
    /// The declarations of each class.
    classes: Vec<String>,
}

/// Returns the index of an item in a list, adding the item if it is new.
fn intern<T: PartialEq>(items: &mut Vec<T>, item: T) -> usize {
    let existing = items.iter().position(|other| *other == item);
    existing.unwrap_or_else(|| {
        items.push(item);
        items.len() - 1
    })
}

impl StyleSheet {
    fn variable(&mut self, colours: [&'static str; 2]) -> String {
        format!("var(--{})", intern(&mut self.colours, colours))
    }

    fn fill(&mut self, ink: Ink) -> String {
        self.variable([Theme::Light, Theme::Dark].map(|theme| colour(ink, theme)))
    }

    /// Returns the CSS colour of a line. As on the stage, a thin orange line is darker than an
    /// orange fill in the light theme.
    fn stroke(&mut self, ink: Ink) -> String {
        match ink {
            Ink::Kind(1) => self.variable(["#c27c00", colour(ink, Theme::Dark)]),
            _ => self.fill(ink),
        }
    }

    fn class(&mut self, declarations: String) -> usize {
        intern(&mut self.classes, declarations)
    }

    /// Returns the number of the class that gives a mark its style.
    fn class_of(&mut self, mark: &Mark) -> usize {
        let mut declarations = Vec::new();
        match *mark {
            Mark::Path {
                fill,
                stroke,
                dash,
                alpha,
                ..
            } => {
                declarations.extend(fill.map(|ink| format!("fill:{}", self.fill(ink))));
                if let Some((ink, width)) = stroke {
                    declarations.push(format!("stroke:{}", self.stroke(ink)));
                    declarations.push(format!("stroke-width:{}", tenths(width)));
                }
                declarations.extend(dash.then(|| "stroke-dasharray:4".into()));
                let opacity = super::round_to_hundredths(alpha);
                declarations.extend((opacity < 1.0).then(|| format!("opacity:{opacity}")));
            }
            Mark::Text {
                size,
                ink,
                bold,
                align,
                halo,
                ..
            } => {
                declarations.push(format!("fill:{}", self.fill(ink)));
                declarations.push(format!("font-size:{}px", tenths(size)));
                declarations.extend(bold.then(|| "font-weight:600".into()));
                let is_anchored = align != Align::Start;
                declarations.extend(is_anchored.then(|| format!("text-anchor:{}", anchor(align))));
                declarations.extend(halo.then(|| format!("stroke:{}", self.fill(Ink::Paper))));
            }
        }
        self.class(declarations.join(";"))
    }

    fn background(&mut self) -> String {
        let paper = self.fill(Ink::Paper);
        let paper = self.class(format!("fill:{paper}"));
        format!("<rect class='c{paper}' width='100%' height='100%'/>")
    }

    fn draw_all(&mut self, out: &mut String, scenes: &[(Scene, f32)]) {
        for (scene, top) in scenes {
            let _ = write!(out, "<g transform='translate(0 {top})'>");
            self.draw(out, &scene.marks);
            out.push_str("</g>");
        }
    }

    fn draw(&mut self, out: &mut String, marks: &[Mark]) {
        let classed = Vec::from_iter(marks.iter().map(|mark| (self.class_of(mark), mark)));
        // As on a canvas, consecutive lines of one style are one path.
        let is_line = |mark: &Mark| matches!(mark, Mark::Path { fill: None, .. });
        for group in classed.chunk_by(|one, other| one.0 == other.0 && is_line(one.1)) {
            let _ = match *group {
                [(class, Mark::Text { at, text, size, .. })] => {
                    let (x, y) = (tenths(at.x), tenths(at.y + BASELINE * size));
                    let text = inert(text);
                    write!(out, "<text class='c{class}' x='{x}' y='{y}'>{text}</text>")
                }
                [(class, Mark::Path { segs, .. })] => {
                    write!(out, "<{} class='c{class}'/>", shape(&rounded(segs)))
                }
                [(class, _), ..] => {
                    let lines = group.iter().map(|(_, mark)| match mark {
                        Mark::Path { segs, .. } => path(&rounded(segs)),
                        Mark::Text { .. } => String::new(),
                    });
                    let lines = String::from_iter(lines);
                    write!(out, "<path d='{lines}' class='c{class}'/>")
                }
                [] => Ok(()),
            };
        }
    }

    /// Returns the style sheet. Without a fixed `theme`, it starts light and has rules that switch
    /// to dark.
    fn css(&self, theme: Option<Theme>) -> String {
        let variables = |theme: Theme| {
            let mut declared = String::new();
            for (index, light_and_dark) in self.colours.iter().enumerate() {
                let value = light_and_dark[usize::from(theme == Theme::Dark)];
                let _ = write!(declared, "--{index}:{value};");
            }
            declared
        };
        let mut css = format!(
            ":root{{{}fill:none;stroke-linecap:round;stroke-linejoin:round;font-family:{FONT};{FONT_FIT}}}\
             text{{white-space:pre;paint-order:stroke;stroke-width:4}}",
            variables(theme.unwrap_or(Theme::Light))
        );
        if theme.is_none() {
            let dark = variables(Theme::Dark);
            let _ = write!(
                css,
                "@media(prefers-color-scheme:dark){{:root{{{dark}}}}}:root:target{{{dark}}}"
            );
        }
        for (index, declarations) in self.classes.iter().enumerate() {
            let _ = write!(css, ".c{index}{{{declarations}}}");
        }
        css
    }
}

fn tenths(number: f32) -> f32 {
    (number * 10.0).round() / 10.0
}

fn rounded(segs: &[Seg]) -> Vec<Seg> {
    let near = |point: Point| at(tenths(point.x), tenths(point.y));
    Vec::from_iter(segs.iter().map(|seg| match *seg {
        Seg::Move(to) => Seg::Move(near(to)),
        Seg::Line(to) => Seg::Line(near(to)),
        Seg::Quad(control, to) => Seg::Quad(near(control), near(to)),
        Seg::Arc(middle, radius, from, to) => Seg::Arc(near(middle), tenths(radius), from, to),
        Seg::Close => Seg::Close,
    }))
}

/// Returns the tag and the geometry attributes of a path. A full circle becomes a `circle`.
fn shape(segs: &[Seg]) -> String {
    match *segs {
        [Seg::Arc(Point { x, y }, radius, from, to)] if to - from >= TAU => {
            format!("circle cx='{x}' cy='{y}' r='{}'", radius.max(0.0))
        }
        _ => element(segs).replace('"', "'"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_themes_have_the_colours_of_the_page() {
        let light = include_str!("../../../../static/page.css");
        let (_, dark) = light.split_once("[data-theme=\"dark\"] {").unwrap();
        let (dark, _) = dark.split_once('}').unwrap();
        let named = [
            ("paper", Ink::Paper),
            ("raised", Ink::Raised),
            ("ink", Ink::Ink),
            ("muted", Ink::Muted),
            ("faint", Ink::Faint),
            ("line", Ink::Line),
            ("edge", Ink::Edge),
            ("accent", Ink::Accent),
            ("wash", Ink::Wash),
            ("good", Ink::Good),
            ("bad", Ink::Bad),
            ("bad-wash", Ink::BadWash),
            ("warn", Ink::Warn),
            ("observer", Ink::Observer),
            ("node", Ink::Node),
            ("client", Ink::Client),
            ("traitor", Ink::Traitor),
            ("on-traitor", Ink::OnTraitor),
        ];
        let named = named.map(|(name, ink)| (format!(" --{name}: "), ink));
        let kinds = (0..8).map(|kind| (format!(" --kind-{kind}: "), Ink::Kind(kind)));
        for (name, ink) in named.into_iter().chain(kinds) {
            for (css, theme) in [(light, Theme::Light), (dark, Theme::Dark)] {
                let (_, value) = css.split_once(&name).or(light.split_once(&name)).unwrap();
                assert!(value.starts_with(colour(ink, theme)), "{name}{theme:?}");
            }
        }
    }
}
