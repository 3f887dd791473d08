//! Draws a sweep as SVG, with the parts that line charts and heat maps share.
//!
//! A [`Figure`] says what to draw, and a `Canvas` collects the SVG elements and lays out the
//! legend. The same code draws the chart on the page, with the theme's CSS variables, and as a
//! standalone file with fixed colours.

use super::{MAX_LINES, heat_map, lines};
use crate::{FONT, Size, escape};
use quorumscope_engine::declarations::metric::{Metric, Unit};
use quorumscope_engine::t;
use quorumscope_engine::text::language::numeral;
use quorumscope_exploration::sweep::{Point, Sweep, Varied};
use quorumscope_systems::comparison::short_title;

/// A colour: the page's CSS variable, and its value in the light theme.
pub(super) type Ink = (&'static str, &'static str);
pub(super) const INK: Ink = ("ink", "#18222e");
pub(super) const MUTED: Ink = ("muted", "#566170");
pub(super) const LINE: Ink = ("line", "#dcd7ca");
pub(super) const EDGE: Ink = ("edge", "#8a8f96");
pub(super) const SURFACE: Ink = ("surface", "#fffefb");
pub(super) const ACCENT: Ink = ("accent", "#0b5c9e");
pub(super) const BAD: Ink = ("bad", "#b13c00");

/// The height of a line of text.
pub(super) const ROW: f64 = 18.0;

/// The margin around a chart exported as a file, in pixels.
const MARGIN: f64 = 12.0;
/// The dimensions, including margins, at which a chart for a slide or a column is drawn before it
/// is scaled.
const SLIDE: (f64, f64) = (640.0, 360.0);
const COLUMN: (f64, f64) = (500.0, 400.0);

/// The data and the options of a sweep's chart.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Figure<'a> {
    /// The sweep, of one or two fields.
    pub sweep: &'a Sweep,
    /// The metric that is shown.
    pub metric: &'a Metric,
    /// The data: a point for each combination of swept values, with `metric` aggregated over the
    /// seeds.
    pub points: &'a [Point],
    /// Whether a second field gives a heat map even if it has few values.
    pub heat_map: bool,
    /// The width and the height, in pixels.
    pub size: (f64, f64),
    /// Whether to use the page's CSS variables for colours; a standalone file needs fixed ones.
    pub themed: bool,
    pub(super) target: Option<Size>,
}

/// A rendered chart, with the positions of its data points.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Drawing {
    /// The SVG document.
    pub svg: String,
    /// The position of each cell, in pixels.
    pub places: Vec<(f64, f64)>,
}

/// Formats a value of a metric with its unit, in the active language.
#[must_use]
pub fn shown(unit: Unit, value: f64) -> String {
    format!("{} {}", numeral(&unit.shown(value)), unit.sign())
        .trim_end()
        .into()
}

impl<'a> Figure<'a> {
    /// Creates a chart with the default size and fixed colours, for export as a standalone file.
    #[must_use]
    pub const fn new(sweep: &'a Sweep, metric: &'a Metric, points: &'a [Point]) -> Self {
        Self {
            sweep,
            metric,
            points,
            heat_map: false,
            size: (800.0, 480.0),
            themed: false,
            target: None,
        }
    }

    /// Adapts the chart for a target size, on white.
    #[must_use]
    pub const fn for_size(self, target: Size) -> Self {
        let (width, height) = match target {
            Size::Slide => SLIDE,
            Size::Column => COLUMN,
        };
        Self {
            size: (width - 2.0 * MARGIN, height - 2.0 * MARGIN),
            themed: false,
            target: Some(target),
            ..self
        }
    }

    /// Returns whether the chart is drawn as a heat map.
    #[must_use]
    pub fn is_heat_map(&self) -> bool {
        self.second()
            .is_some_and(|second| self.heat_map || second.values.len() > MAX_LINES)
    }

    /// Returns the sweep's title, or else a few words about what the chart shows.
    #[must_use]
    pub fn title(&self) -> String {
        if let Some(title) = self.sweep.title() {
            return title.into();
        }
        let metric = self.metric.title;
        let first_field = &self.sweep.varied()[0].field.title;
        let subject = match self.second() {
            Some(second) => t!(
                "{metric} against {some} and {last}",
                metric,
                some = first_field,
                last = second.field.title
            ),
            None => t!("{metric} against {some}", metric, some = first_field),
        };
        format!("{}: {subject}", self.systems())
    }

    fn systems(&self) -> String {
        match self.sweep.systems() {
            [only] => t(only.title).into(),
            several => Vec::from_iter(several.iter().map(|spec| short_title(spec))).join(", "),
        }
    }

    /// Draws the chart.
    #[must_use]
    pub fn draw(&self) -> Drawing {
        let (width, height) = self.size;
        let mut canvas = Canvas {
            svg: String::new(),
            themed: self.themed,
            width,
            cursor: (0.0, 13.0),
        };
        let places = match self.second().filter(|_| self.is_heat_map()) {
            Some(second) => heat_map::draw(self, second, &mut canvas),
            None => lines::draw(self, &mut canvas),
        };
        let title = escape(&self.title());
        let (background, zoom) = match self.target {
            Some(target) => ("#ffffff", target.pixels().0 / (width + 2.0 * MARGIN)),
            None => (SURFACE.1, 1.0),
        };
        let (head, body) = if self.themed {
            (String::new(), canvas.svg)
        } else {
            // A standalone file needs its own margin, background and title.
            (
                format!(r#" font-family="{FONT}"><title>{title}</title"#),
                format!(
                    r#"<rect x="-{MARGIN}" y="-{MARGIN}" width="{}" height="{}" fill="{background}"/>{}"#,
                    width + 2.0 * MARGIN,
                    height + 2.0 * MARGIN,
                    canvas.svg
                ),
            )
        };
        let margin = if self.themed { 0.0 } else { MARGIN };
        let origin = 0.0 - margin;
        let width = width + 2.0 * margin;
        let height = height + 2.0 * margin;
        let svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"{origin} {origin} {width} {height}\" width=\"{}\" \
             height=\"{}\" role=\"img\" aria-label=\"{title}\" font-size=\"12\"{head}>\n{body}</svg>\n",
            width * zoom,
            height * zoom
        );
        Drawing { svg, places }
    }

    pub(super) fn second(&self) -> Option<&'a Varied> {
        self.sweep.varied().get(1)
    }

    /// Returns the factor that converts a metric's values to the numbers on its axis. Shares are
    /// shown as percentages.
    pub(super) fn factor(&self) -> f64 {
        if self.metric.unit == Unit::Share {
            100.0
        } else {
            1.0
        }
    }

    /// Writes the title, and the metric's name and unit, above the legend.
    pub(super) fn heading(&self, canvas: &mut Canvas) {
        let heading = match self.metric.unit.sign() {
            "" => t(self.metric.title).into(),
            unit => format!("{} ({unit})", t(self.metric.title)),
        };
        if self.themed && self.sweep.title().is_none() {
            canvas.heading(&heading, 14.0);
        } else {
            let system = self.systems();
            canvas.heading(self.sweep.title().unwrap_or(&system), 16.0);
            canvas.heading(&heading, 12.0);
        }
        if let Some(caveat) = self.sweep.caveat(self.metric) {
            canvas.heading(caveat, 12.0);
        }
    }

    /// Adds the legend entries of the marks that occur, and says if runs are missing.
    pub(super) fn mark_keys(&self, canvas: &mut Canvas) {
        for (mark, name) in [
            (ProblemMark::Violation, t!("a property is violated")),
            (ProblemMark::CutShort, t!("cut short")),
            (ProblemMark::Missing, t!("no value")),
            (ProblemMark::Rejected, t!("not a valid scenario")),
        ] {
            if self.points.iter().any(|point| mark.fits(point)) {
                let at = canvas.key(name);
                mark.draw(canvas, at);
            }
        }
        let valid = self.points.iter().filter(|point| point.rejected.is_none());
        let planned = valid.clone().count() as u64 * self.sweep.seeds();
        let done: u64 = valid.map(|point| point.runs as u64).sum();
        // On the page, a progress bar shows that runs are missing.
        if done < planned && !self.themed {
            canvas.caption(&t!("incomplete: {done} of {all} runs", done, all = planned));
        }
    }
}

/// A symbol that flags a problem with a data point.
#[derive(Clone, Copy)]
pub(super) enum ProblemMark {
    Violation,
    CutShort,
    Missing,
    Rejected,
}

impl ProblemMark {
    /// Returns whether this mark applies to a point.
    pub(super) const fn fits(self, point: &Point) -> bool {
        match self {
            Self::Violation => point.violating > 0,
            Self::CutShort => point.cut_short > 0,
            Self::Missing => point.runs > 0 && point.value.is_none(),
            Self::Rejected => point.rejected.is_some(),
        }
    }

    pub(super) fn draw(self, canvas: &mut Canvas, (x, y): (f64, f64)) {
        let (shape, ink) = match self {
            Self::Violation => ("m-3.5-3.5l7 7m0-7l-7 7", BAD),
            Self::CutShort => ("m-2-4v8m4-8v8", MUTED),
            Self::Missing => ("m-3.5 0a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0-7 0", EDGE),
            Self::Rejected => ("m-3.5 3.5l7-7", EDGE),
        };
        canvas.stroke(
            &format!("M{x:.1} {y:.1}{shape}"),
            ink,
            r#"stroke-width="1.8""#,
        );
    }
}

/// Returns the approximate width of a text, in pixels.
pub(super) fn width_of(text: &str) -> f64 {
    text.chars().count() as f64 * 6.8
}

/// Collects the SVG elements of a chart, and lays out its heading and legend.
pub(super) struct Canvas {
    svg: String,
    themed: bool,
    width: f64,
    /// Where the next legend entry goes.
    cursor: (f64, f64),
}

impl Canvas {
    fn colour(&self, ink: Ink) -> String {
        let (name, fixed) = ink;
        if self.themed {
            format!("var(--{name})")
        } else {
            fixed.into()
        }
    }

    pub(super) fn text(&mut self, (x, y): (f64, f64), attributes: &str, ink: Ink, text: &str) {
        let fill = self.colour(ink);
        let text = escape(text);
        self.svg += &format!(
            "<text x=\"{x:.1}\" y=\"{y:.1}\" fill=\"{fill}\" {attributes}>{text}</text>\n"
        );
    }

    pub(super) fn stroke(&mut self, path: &str, ink: Ink, attributes: &str) {
        let ink = self.colour(ink);
        self.svg += &format!(
            "<path d=\"{path}\" fill=\"none\" stroke=\"{ink}\" stroke-linejoin=\"round\" {attributes}/>\n"
        );
    }

    pub(super) fn fill(&mut self, path: &str, ink: Ink, opacity: f64) {
        let ink = self.colour(ink);
        self.svg += &format!("<path d=\"{path}\" fill=\"{ink}\" fill-opacity=\"{opacity:.2}\"/>\n");
    }

    /// Writes a bold text, wrapped at spaces, and moves the legend below it.
    fn heading(&mut self, text: &str, size: f64) {
        let mut lines: Vec<String> = Vec::new();
        // Bold type is about a tenth wider than the 12-pixel type that `width_of` assumes.
        let fits = |line: &str| width_of(line) * size / 11.0 <= self.width;
        for word in text.split_whitespace() {
            match lines.last_mut() {
                Some(line) if fits(&format!("{line} {word}")) => line.extend([" ", word]),
                _ => lines.push(word.into()),
            }
        }
        let font = format!(r#"font-size="{size}" font-weight="600""#);
        for line in lines {
            self.text(self.cursor, &font, INK, &line);
            self.cursor.1 += size + 5.0;
        }
    }

    /// Takes room in the legend, on a new line if necessary, and returns its left end.
    fn reserve(&mut self, width: f64) -> (f64, f64) {
        if self.cursor.0 > 0.0 && self.cursor.0 + width > self.width {
            self.cursor = (0.0, self.cursor.1 + ROW);
        }
        let at = self.cursor;
        self.cursor.0 += width + 10.0;
        at
    }

    /// Adds a text without a symbol to the legend.
    pub(super) fn caption(&mut self, text: &str) {
        let (x, y) = self.reserve(width_of(text));
        self.text((x, y + 4.0), "", MUTED, text);
    }

    /// Adds an entry to the legend, and returns the centre of its symbol.
    pub(super) fn key(&mut self, name: &str) -> (f64, f64) {
        let (x, y) = self.reserve(22.0 + width_of(name));
        self.text((x + 22.0, y + 4.0), "", MUTED, name);
        (x + 9.0, y)
    }

    /// Returns the y coordinate at which the plot can begin, below the legend.
    pub(super) fn top(&self) -> f64 {
        self.cursor.1 + ROW + 8.0
    }

    /// Labels the horizontal axis at `bottom`, with as many of its values as fit.
    pub(super) fn x_axis(&mut self, varied: &Varied, xs: &[f64], bottom: f64) {
        const MIDDLE: &str = r#"text-anchor="middle""#;
        let labels = super::scale::labels(varied);
        let widest = labels
            .iter()
            .map(|label| width_of(label))
            .fold(0.0, f64::max);
        let mut next_free_x = f64::NEG_INFINITY;
        for (label, x) in labels.iter().zip(xs) {
            if *x >= next_free_x {
                self.stroke(&format!("M{x:.1} {bottom:.1}v4"), EDGE, "");
                // In some fonts, digits are wider than the average character.
                let label_x = x.min(self.width - width_of(label) * 0.6);
                self.text((label_x, bottom + 17.0), MIDDLE, MUTED, label);
                next_free_x = x + widest + 10.0;
            }
        }
        let middle = (xs[0] + xs[xs.len() - 1]) / 2.0;
        self.text((middle, bottom + 36.0), MIDDLE, INK, &varied.field.label());
    }
}
