//! Paints scenes on a canvas. This is the only place that touches a drawing context.
//!
//! A scene is a list of marks, which are paths and texts. The stage is painted in every frame, so
//! the code avoids work where it can. It repaints only the damaged area, copies unchanged long
//! paths from a cached backdrop, strokes consecutive lines of one style as a single path, and does
//! not set a style that is already set.

use crate::browser::theme::Theme;
use quorumscope_scene::damage::Damage;
use quorumscope_scene::geometry::{Point, sin_cos};
use quorumscope_scene::text::hundredths;
use quorumscope_scene::{Align, Ink, Mark, Seg, measure};
use std::cell::Cell;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

/// The highest device pixel ratio that is used. A higher ratio is slower without looking sharper.
const MAX_PIXEL_RATIO: f64 = 2.0;
/// A filled path with more segments takes longer to paint than a copy of the canvas.
const LONG_PATH: usize = 400;

/// A canvas and its context.
pub struct SceneCanvas {
    canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    /// A cached picture of the scene's first marks, and the number of those marks.
    backdrop: (HtmlCanvasElement, Cell<usize>),
    state: ContextState,
}

/// The styles last set on the context. Setting one again would parse its string again.
#[derive(Default)]
struct ContextState {
    fill: Cell<Option<Ink>>,
    stroke: Cell<Option<Ink>>,
    /// The font's size, and whether it is bold.
    font: Cell<Option<(f32, bool)>>,
    align: Cell<Option<Align>>,
}

impl ContextState {
    fn reset(&self) {
        self.fill.set(None);
        self.stroke.set(None);
        self.font.set(None);
        self.align.set(None);
    }
}

/// Stores a value, and returns whether it changed.
fn update<T: Copy + PartialEq>(current: &Cell<Option<T>>, value: T) -> bool {
    current.replace(Some(value)) != Some(value)
}

/// Returns the number of canvas pixels per CSS pixel.
pub(super) fn pixel_ratio() -> f64 {
    let ratio = web_sys::window().map_or(1.0, |window| window.device_pixel_ratio());
    ratio.clamp(1.0, MAX_PIXEL_RATIO)
}

/// Returns the CSS font for a scene's text.
pub(super) fn font(size: f32, bold: bool, theme: &Theme) -> String {
    let weight = if bold { 650 } else { 450 };
    format!("{weight} {}px {}", hundredths(size), theme.font)
}

/// Returns whether a mark is so slow to paint that it is worth caching in the backdrop.
fn is_long(mark: &Mark) -> bool {
    matches!(mark, Mark::Path { segs, fill: Some(_), .. } if segs.len() > LONG_PATH)
}

fn context_of(canvas: &HtmlCanvasElement) -> Option<CanvasRenderingContext2d> {
    canvas.get_context("2d").ok()??.dyn_into().ok()
}

/// The style of an unfilled path.
#[derive(Clone, Copy, PartialEq)]
struct LineStyle {
    ink: Ink,
    width: f32,
    dash: bool,
    alpha: f32,
}

impl LineStyle {
    fn of(mark: &Mark) -> Option<Self> {
        match *mark {
            Mark::Path {
                fill: None,
                stroke: Some((ink, width)),
                dash,
                alpha,
                ..
            } => Some(Self {
                ink,
                width,
                dash,
                alpha,
            }),
            _ => None,
        }
    }
}

impl SceneCanvas {
    /// Wraps a canvas element. Returns `None` if the element has no 2D context.
    pub fn new(canvas: HtmlCanvasElement) -> Option<Self> {
        let backdrop = (canvas.clone_node().ok()?.dyn_into().ok()?, Cell::new(0));
        Some(Self {
            context: context_of(&canvas)?,
            canvas,
            backdrop,
            state: ContextState::default(),
        })
    }

    /// Returns the canvas element.
    #[must_use]
    pub const fn element(&self) -> &HtmlCanvasElement {
        &self.canvas
    }

    /// Returns the size of the canvas in scene units, each of which covers `scale` CSS pixels.
    #[must_use]
    pub fn size(&self, scale: f32) -> (f32, f32) {
        (
            self.canvas.client_width() as f32 / scale,
            self.canvas.client_height() as f32 / scale,
        )
    }

    /// Paints `marks` in place of the current picture, or only the part within `damage`. `before`
    /// holds the marks that the canvas shows, if they were painted with the same size and theme.
    pub fn paint(
        &self,
        marks: &[Mark],
        before: &[Mark],
        damage: Option<Damage>,
        theme: &Theme,
        scale: f32,
    ) {
        // The backdrop covers the unchanged marks at the start of the scene, up to the last long
        // path among them.
        let backdrop_marks = marks
            .iter()
            .zip(before)
            .take_while(|(new, old)| new == old)
            .enumerate()
            .filter(|(_, (mark, _))| is_long(mark))
            .last()
            .map_or(0, |(last, _)| last + 1);
        let (backdrop, cached_marks) = &self.backdrop;
        let needs_backdrop =
            cached_marks.replace(backdrop_marks) != backdrop_marks && backdrop_marks > 0;
        // The backdrop is copied from the canvas, so all of the canvas must be cleared for it.
        let damage = damage.filter(|_| !needs_backdrop);
        // Clear the area to be painted, and prepare the context for scene coordinates.
        let pixel_ratio = self.resize() * f64::from(scale);
        self.context.save();
        if let Some(damage) = damage {
            self.clip(damage, pixel_ratio);
        }
        let width = f64::from(self.canvas.width());
        let height = f64::from(self.canvas.height());
        self.context.clear_rect(0.0, 0.0, width, height);
        let _: Result<(), JsValue> =
            self.context
                .set_transform(pixel_ratio, 0.0, 0.0, pixel_ratio, 0.0, 0.0);
        self.state.reset();
        self.context.set_line_cap("round");
        self.context.set_line_join("round");
        self.context.set_text_baseline("alphabetic");
        // Without this setting, some browsers round each letter's width to whole pixels.
        let _: Result<bool, JsValue> = js_sys::Reflect::set(
            &self.context,
            &"textRendering".into(),
            &"geometricPrecision".into(),
        );
        // Paint the unchanged marks and cache them, or else copy them from the cache.
        if needs_backdrop {
            self.draw(&marks[..backdrop_marks], None, theme);
            // Setting the size also clears the backdrop.
            backdrop.set_width(self.canvas.width());
            backdrop.set_height(self.canvas.height());
            if let Some(copy) = context_of(backdrop) {
                let _: Result<(), JsValue> =
                    copy.draw_image_with_html_canvas_element(&self.canvas, 0.0, 0.0);
            }
        } else if backdrop_marks > 0 {
            self.draw_layer(backdrop, pixel_ratio);
        }
        self.draw(&marks[backdrop_marks..], damage, theme);
        self.context.restore();
    }

    /// Limits painting to the whole pixels that hold `damage`. A clip through a pixel would leave a seam.
    fn clip(&self, damage: Damage, pixel_ratio: f64) {
        let left = (f64::from(damage.left) * pixel_ratio).floor();
        let top = (f64::from(damage.top) * pixel_ratio).floor();
        let right = (f64::from(damage.right) * pixel_ratio).ceil();
        let bottom = (f64::from(damage.bottom) * pixel_ratio).ceil();
        self.context.begin_path();
        self.context.rect(left, top, right - left, bottom - top);
        self.context.clip();
    }

    /// Paints marks over the current picture. Their coordinates are in the canvas's own pixels.
    pub(super) fn paint_over(&self, marks: &[Mark], theme: &Theme) {
        self.context.save();
        self.state.reset();
        self.context.set_text_baseline("alphabetic");
        self.draw(marks, None, theme);
        self.context.restore();
    }

    /// Draws all marks, or those that touch `damage`.
    fn draw(&self, marks: &[Mark], damage: Option<Damage>, theme: &Theme) {
        // Consecutive lines of one style are stroked as one path, which halves the time.
        let mut open_style: Option<LineStyle> = None;
        for mark in marks {
            let mark_style = LineStyle::of(mark);
            if open_style != mark_style {
                self.flush_lines(open_style.take(), theme);
            }
            // A skipped mark still ends a run of lines, so that translucent lines blend as before.
            if damage.is_some_and(|damage| !damage.touches(mark)) {
                continue;
            }
            if open_style != mark_style {
                self.context.begin_path();
            }
            open_style = mark_style;
            match mark {
                Mark::Path { segs, .. } if open_style.is_some() => self.add_line(segs),
                Mark::Path { .. } => self.draw_shape(mark, theme),
                Mark::Text { .. } => self.draw_text(mark, theme),
            }
        }
        self.flush_lines(open_style, theme);
        self.context.set_global_alpha(1.0);
    }

    /// Resizes the backing store to the element, and returns the pixel ratio.
    fn resize(&self) -> f64 {
        let pixel_ratio = pixel_ratio();
        let to_pixels = |length: i32| (f64::from(length) * pixel_ratio) as u32;
        let pixels_w = to_pixels(self.canvas.client_width());
        let pixels_h = to_pixels(self.canvas.client_height());
        if self.canvas.width() != pixels_w || self.canvas.height() != pixels_h {
            self.canvas.set_width(pixels_w);
            self.canvas.set_height(pixels_h);
        }
        pixel_ratio
    }

    fn fill_with(&self, ink: Ink, theme: &Theme) {
        if update(&self.state.fill, ink) {
            self.context.set_fill_style_str(theme.colour(ink));
        }
    }

    fn stroke_with(&self, ink: Ink, theme: &Theme) {
        if update(&self.state.stroke, ink) {
            self.context.set_stroke_style_str(theme.line_colour(ink));
        }
    }

    /// Strokes the lines that have been collected in the current path, if there are any.
    fn flush_lines(&self, line: Option<LineStyle>, theme: &Theme) {
        if let Some(line) = line {
            self.context.set_global_alpha(f64::from(line.alpha));
            self.stroke(line, theme);
        }
    }

    fn stroke(&self, line: LineStyle, theme: &Theme) {
        self.stroke_with(line.ink, theme);
        self.context.set_line_width(f64::from(line.width));
        if line.dash {
            self.set_dash(true);
        }
        self.context.stroke();
        if line.dash {
            self.set_dash(false);
        }
    }

    /// Draws a filled path, with its outline if it has one.
    fn draw_shape(&self, mark: &Mark, theme: &Theme) {
        let Mark::Path {
            segs,
            fill,
            stroke,
            dash,
            alpha,
        } = mark
        else {
            return;
        };
        self.context.set_global_alpha(f64::from(*alpha));
        self.context.begin_path();
        self.add_segments(segs);
        if let Some(ink) = fill {
            self.fill_with(*ink, theme);
            self.context.fill();
        }
        if let Some((ink, width)) = *stroke {
            let dash = *dash;
            let alpha = *alpha;
            self.stroke(
                LineStyle {
                    ink,
                    width,
                    dash,
                    alpha,
                },
                theme,
            );
        }
    }

    /// Draws another canvas of the same size.
    fn draw_layer(&self, layer: &HtmlCanvasElement, pixel_ratio: f64) {
        let context = &self.context;
        context.set_global_alpha(1.0);
        let _: Result<(), JsValue> = context.reset_transform();
        let _: Result<(), JsValue> = context.draw_image_with_html_canvas_element(layer, 0.0, 0.0);
        let _: Result<(), JsValue> =
            context.set_transform(pixel_ratio, 0.0, 0.0, pixel_ratio, 0.0, 0.0);
    }

    fn set_dash(&self, on: bool) {
        let pattern = js_sys::Array::new();
        if on {
            pattern.push(&JsValue::from(4.0));
            pattern.push(&JsValue::from(4.0));
        }
        let _: Result<(), JsValue> = self.context.set_line_dash(&pattern);
    }

    /// Adds a line to the current path, without joining it to the line before.
    fn add_line(&self, segs: &[Seg]) {
        // The canvas would connect an arc to the previous point, so move to the arc's start first.
        if let Some(&Seg::Arc(centre, radius, from, _)) = segs.first() {
            let (sine, cosine) = sin_cos(from);
            let radius = radius.max(0.0);
            let start = centre.offset(radius * cosine, radius * sine);
            self.context.move_to(start.x.into(), start.y.into());
        }
        self.add_segments(segs);
    }

    /// Adds segments to the current path. A path that is a single arc gets no `moveTo`, which would
    /// keep the browser from painting it as a plain circle.
    fn add_segments(&self, segs: &[Seg]) {
        let context = &self.context;
        let xy = |point: &Point| (f64::from(point.x), f64::from(point.y));
        for seg in segs {
            match seg {
                Seg::Move(point) => {
                    let (x, y) = xy(point);
                    context.move_to(x, y);
                }
                Seg::Line(point) => {
                    let (x, y) = xy(point);
                    context.line_to(x, y);
                }
                Seg::Quad(control, point) => {
                    let (bx, by) = xy(control);
                    let (x, y) = xy(point);
                    context.quadratic_curve_to(bx, by, x, y);
                }
                Seg::Arc(centre, radius, from, to) => {
                    let (x, y) = xy(centre);
                    let radius = f64::from(radius.max(0.0));
                    let _: Result<(), JsValue> =
                        context.arc(x, y, radius, f64::from(*from), f64::from(*to));
                }
                Seg::Close => context.close_path(),
            }
        }
    }

    fn draw_text(&self, mark: &Mark, theme: &Theme) {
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
            return;
        };
        self.context.set_global_alpha(1.0);
        if update(&self.state.font, (*size, *bold)) {
            self.context.set_font(&font(*size, *bold, theme));
        }
        if update(&self.state.align, *align) {
            self.context.set_text_align(match align {
                Align::Start => "left",
                Align::Middle => "center",
                Align::End => "right",
            });
        }
        let x = f64::from(at.x);
        // The baseline "middle" lies at another height in each font.
        let y = f64::from(at.y + measure::BASELINE * size);
        // Without the page's typeface, text that is wider than the layout assumed is condensed.
        let max_width = f64::from(measure::max_width(text, *size, *bold));
        // The halo is an outline in the background colour, which keeps the text legible over lines.
        if *halo {
            self.stroke_with(Ink::Paper, theme);
            self.context.set_line_width(4.0);
            let _: Result<(), JsValue> = self
                .context
                .stroke_text_with_max_width(text, x, y, max_width);
        }
        self.fill_with(*ink, theme);
        let _: Result<(), JsValue> = self.context.fill_text_with_max_width(text, x, y, max_width);
    }
}
