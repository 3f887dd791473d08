//! Records a run as a video or a GIF, by having the page render each frame.
//!
//! The caller describes a [`Clip`], a list of instants with durations and captions. For each frame,
//! this module makes the page seek to the instant and waits until the stage is painted. It then
//! copies the stage onto a canvas of its own, and adds the phase bar and the captions. A GIF is
//! encoded frame by frame, and a video is recorded in real time by the browser's `MediaRecorder`.

mod captions;
mod gif_encoder;

use super::canvas::SceneCanvas;
use super::theme::Theme;
use super::{download, picture};
use captions::Captions;
use gif_encoder::GifEncoder;
use gloo_events::EventListener;
use js_sys::{Array, Function, Promise, Reflect};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Note;
use quorumscope_engine::t;
use quorumscope_engine::text::lines::wrap;
use quorumscope_model::state::State;
use quorumscope_model::state::still;
use quorumscope_model::view::View;
use quorumscope_scene::geometry;
use quorumscope_scene::phase_bar::PhaseBar;
use quorumscope_scene::{Ink, Scene};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, BlobEvent, BlobPropertyBag, CanvasRenderingContext2d, HtmlCanvasElement, MediaRecorder,
    Window,
};

/// The maximum width of a stage in a film, in pixels. The two heights below are in pixels too.
const MAX_STAGE_WIDTH: f64 = 720.0;
const CAPTION_HEIGHT: f64 = 44.0;
const TITLE_HEIGHT: f64 = 26.0;
/// The duration below which the frames of a GIF are merged, in milliseconds.
const GIF_FRAME_MS: u32 = 100;
const VIDEO_FPS: f64 = 30.0;
const CAPTION_FONT: &str = "15px";

/// Returns whether the browser can record video. GIFs are encoded in this module, so they always
/// work.
pub(crate) fn can_record_video() -> bool {
    let has = |of: &JsValue, name: &str| Reflect::has(of, &name.into()).unwrap_or(false);
    let canvas = Reflect::get(&js_sys::global(), &"HTMLCanvasElement".into());
    let canvas = canvas.and_then(|class| Reflect::get(&class, &"prototype".into()));
    has(&js_sys::global(), "MediaRecorder")
        && canvas.is_ok_and(|canvas| has(&canvas, "captureStream"))
}

/// A single picture of a film.
#[derive(Clone)]
pub(crate) struct Frame {
    pub(crate) at: Time,
    /// How long the picture stays, in milliseconds.
    pub(crate) ms: u32,
    /// The frame's caption, or `None` to use the caption that the paused page shows.
    pub(crate) caption: Option<Rc<str>>,
}

/// What to record.
pub(crate) struct Clip<'a> {
    /// Canvases of one size, shown side by side, each with a title that may be empty.
    pub(crate) stages: Vec<(HtmlCanvasElement, String)>,
    /// The scenario's notes, shown as captions.
    pub(crate) notes: Vec<Note>,
    /// The frames in order. There must be at least one.
    pub(crate) frames: Vec<Frame>,
    /// Makes the page render an instant.
    pub(crate) seek: &'a dyn Fn(Time),
    /// Receives the progress; returns false to cancel.
    pub(crate) report: &'a dyn Fn(f64) -> bool,
}

impl Clip<'_> {
    /// Returns the first and the last instant of the clip, in microseconds.
    fn range(&self) -> (f64, f64) {
        let [from, to] = [self.frames.first(), self.frames.last()]
            .map(|frame| frame.map_or(0, |frame| frame.at.0));
        (from as f64, to as f64)
    }

    /// Reports `progress`, makes the page render the instant `at`, and waits until it is painted.
    /// If `is_exact` is true, this also waits for a long seek and for the verdict. Fails if the
    /// user cancels.
    async fn show(&self, at: Time, progress: f64, is_exact: bool) -> Result<(), JsValue> {
        PAINTED.take();
        (self.seek)(at);
        // A slow device takes more than one round to paint.
        while (self.report)(progress) {
            next_frame().await?;
            next_frame().await?;
            if PAINTED.with_borrow(|(view, is_final)| view.is_some() && (*is_final || !is_exact)) {
                return Ok(());
            }
        }
        Err(t!("export cancelled").into())
    }
}

thread_local! {
    /// The view of the last animation frame, and whether it is final.
    static PAINTED: RefCell<(Option<Rc<View>>, bool)> = RefCell::default();
}

/// Records what the page has just painted. The view is kept only while a dialog is open, because
/// films are made only from dialogs.
pub(crate) fn note_paint(state: &State) {
    let view = state.ui.place.dialog.map(|_| Rc::clone(&state.view));
    PAINTED.set((view, still::is_view_final(state)));
}

fn painted_bars() -> Vec<PhaseBar> {
    PAINTED.with_borrow(|(view, _)| view.as_deref().map(View::phase_bars).unwrap_or_default())
}

async fn next_frame() -> Result<(), JsValue> {
    let frame = Promise::new(&mut |done: Function, _| {
        let _ = window().and_then(|window| window.request_animation_frame(&done));
    });
    JsFuture::from(frame).await.map(drop)
}

fn window() -> Result<Window, JsValue> {
    web_sys::window().ok_or_else(|| "no window".into())
}

/// The canvas on which each frame is composed: the stages, with phase bars and captions below.
struct Compositor {
    stages: Vec<(HtmlCanvasElement, String)>,
    /// The y coordinate of the stages, below their titles.
    top: f64,
    notes: Captions,
    canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    painter: SceneCanvas,
    bar_height: f64,
    caption_height: f64,
    theme: Theme,
}

impl Compositor {
    /// Shows the clip's first frame, and measures the page to choose the size of the film.
    async fn start(clip: &Clip<'_>) -> Result<Self, JsValue> {
        clip.show(clip.frames.first().ok_or("no frame")?.at, 0.0, true)
            .await?;
        let stage_count = clip.stages.len() as u32;
        let (stage, title) = clip.stages.first().ok_or("no stage")?;
        let (width, height) = (
            f64::from(stage.client_width()),
            f64::from(stage.client_height()),
        );
        let scale = (MAX_STAGE_WIDTH / width.max(1.0)).min(1.0);
        let top = if stage_count > 1 || !title.is_empty() {
            TITLE_HEIGHT
        } else {
            0.0
        };
        // Video codecs need even dimensions.
        let even = |side: f64| (side / 2.0).round() as u32 * 2;
        // The height is provisional, because it depends on how the captions wrap at this width.
        let (canvas, context) = picture::canvas(even(width * scale) * stage_count, 2)?;
        let theme = Theme::read().ok_or("no theme")?;
        context.set_font(&format!("{} {}", captions::FONT, theme.font));
        let fits = |line: &str| fits(&context, line);
        let notes = Captions::new(&clip.notes, clip.range(), &fits);
        // Reserve room for the caption that needs the most lines.
        context.set_font(&format!("{CAPTION_FONT} {}", theme.font));
        let mut texts = Vec::from_iter(
            clip.frames
                .iter()
                .filter_map(|frame| frame.caption.as_deref()),
        );
        texts.dedup();
        let max_lines = texts.iter().map(|text| wrap(text, &fits).len()).max();
        let caption_height = CAPTION_HEIGHT + captions::LINE * (max_lines.unwrap_or(1) - 1) as f64;
        let stage_width = (canvas.width() / stage_count) as f32;
        let bar_height = f64::from(PhaseBar::height(painted_bars().first(), stage_width));
        let footer_height = bar_height + caption_height + notes.height();
        canvas.set_height(even(top + height * scale + footer_height));
        Ok(Self {
            stages: clip.stages.clone(),
            top,
            notes,
            painter: SceneCanvas::new(canvas.clone()).ok_or("no context")?,
            canvas,
            context,
            bar_height,
            caption_height,
            theme,
        })
    }

    fn size(&self) -> (f64, f64) {
        (self.canvas.width().into(), self.canvas.height().into())
    }

    /// Draws the frame that the page has just painted.
    fn draw(&self, frame: &Frame) -> Result<(), JsValue> {
        let (width, height) = self.size();
        let context = &self.context;
        let above_notes = height - self.notes.height();
        context.set_fill_style_str(self.theme.colour(Ink::Paper));
        context.fill_rect(0.0, 0.0, width, height);
        // Draw the stages side by side, each below its title.
        context.set_fill_style_str(self.theme.colour(Ink::Ink));
        context.set_text_align("center");
        context.set_font(&format!("bold 12px {}", self.theme.font));
        let stage_width = width / self.stages.len() as f64;
        let stage_height = above_notes - self.top - self.bar_height - self.caption_height;
        for (index, (stage, title)) in self.stages.iter().enumerate() {
            let x = stage_width * index as f64;
            context.draw_image_with_html_canvas_element_and_dw_and_dh(
                stage,
                x,
                self.top,
                stage_width,
                stage_height,
            )?;
            context.fill_text_with_max_width(
                title,
                x + stage_width / 2.0,
                18.0,
                stage_width - 24.0,
            )?;
        }
        // Draw a phase bar below each stage.
        let mut bars = Scene::default();
        for (index, bar) in painted_bars().iter().enumerate() {
            let corner = geometry::at(
                stage_width as f32 * index as f32,
                (self.top + stage_height) as f32,
            );
            bar.draw(&mut bars, corner, stage_width as f32);
        }
        self.painter.paint_over(&bars.marks, &self.theme);
        // Draw the scenario's note at the bottom.
        context.set_font(&format!("{} {}", captions::FONT, self.theme.font));
        for (row, line) in (0..).zip(self.notes.at(frame.at.0 as f64)) {
            let y = above_notes + captions::LINE * (f64::from(row) + 0.4);
            context.fill_text_with_max_width(line, width / 2.0, y, width - 24.0)?;
        }
        // Centre the frame's caption between the bars and the note.
        context.set_font(&format!("{CAPTION_FONT} {}", self.theme.font));
        let lines = match &frame.caption {
            Some(text) => wrap(text, &|line| fits(context, line)),
            None => vec![page_caption()?],
        };
        let top =
            above_notes - (self.caption_height + captions::LINE * (lines.len() - 1) as f64) / 2.0;
        for (row, line) in (0..).zip(lines) {
            let y = top + captions::LINE * f64::from(row);
            context.fill_text_with_max_width(&line, width / 2.0, y, width - 24.0)?;
        }
        Ok(())
    }

    fn pixels(&self) -> Result<Vec<u8>, JsValue> {
        let (width, height) = self.size();
        Ok(self
            .context
            .get_image_data(0.0, 0.0, width, height)?
            .data()
            .0)
    }
}

/// Returns whether a line of text in the context's font fits on the canvas with a margin.
fn fits(context: &CanvasRenderingContext2d, line: &str) -> bool {
    let room = context
        .canvas()
        .map_or(0.0, |canvas| f64::from(canvas.width()) - 24.0);
    context
        .measure_text(line)
        .is_ok_and(|size| size.width() <= room)
}

/// Returns the time and the caption that the page shows below its stage.
fn page_caption() -> Result<String, JsValue> {
    let document = window()?.document().ok_or("no document")?;
    let text = |part| document.query_selector(part).ok()??.text_content();
    let parts = [".caption .when", ".caption .says"].map(|part| text(part).unwrap_or_default());
    Ok(parts.join("  ").trim().into())
}

/// Returns the frames for a GIF. A frame that is too short absorbs the next one, if that is short
/// too and has the same caption.
fn thinned(frames: &[Frame]) -> Vec<Frame> {
    let mut merged: Vec<Frame> = Vec::new();
    for frame in frames {
        match merged.last_mut() {
            Some(previous)
                if previous.ms.max(frame.ms) < GIF_FRAME_MS
                    && previous.caption == frame.caption =>
            {
                previous.ms += frame.ms;
            }
            _ => merged.push(frame.clone()),
        }
    }
    merged
}

/// Records a GIF.
pub(crate) async fn gif(clip: &Clip<'_>) -> Result<Blob, JsValue> {
    let compositor = Compositor::start(clip).await?;
    let to_js = |error: gif::EncodingError| JsValue::from(error.to_string());
    let mut encoder = GifEncoder::new(
        compositor.canvas.width() as u16,
        compositor.canvas.height() as u16,
    )
    .map_err(to_js)?;
    let frames = thinned(&clip.frames);
    for (index, frame) in frames.iter().enumerate() {
        clip.show(frame.at, index as f64 / frames.len() as f64, true)
            .await?;
        compositor.draw(frame)?;
        let hundredths = (frame.ms / 10) as u16;
        encoder
            .add(compositor.pixels()?, hundredths)
            .map_err(to_js)?;
    }
    download::blob(&encoder.finish().map_err(to_js)?, "image/gif")
}

/// Draws the frames in real time. A slow device skips some frames, but the last frame always gets
/// its full duration.
async fn perform(clip: &Clip<'_>, compositor: &Compositor) -> Result<(), JsValue> {
    let (last, earlier) = clip.frames.split_last().ok_or("no frame")?;
    let clock = window()?.performance().ok_or("no clock")?;
    let total_ms = f64::from(earlier.iter().map(|frame| frame.ms).sum::<u32>());
    let start_ms = clock.now();
    let mut deadline = 0.0;
    for frame in earlier {
        deadline += f64::from(frame.ms);
        while clock.now() - start_ms < deadline {
            clip.show(frame.at, deadline / total_ms, false).await?;
            compositor.draw(frame)?;
        }
    }
    // The last frame's duration counts from the moment when it is first drawn.
    let mut deadline = f64::INFINITY;
    while clock.now() < deadline {
        clip.show(last.at, 1.0, true).await?;
        compositor.draw(last)?;
        deadline = deadline.min(clock.now() + f64::from(last.ms));
    }
    Ok(())
}

/// Records a video in real time, as `MediaRecorder` requires. Returns the file and its extension.
pub(crate) async fn video(clip: &Clip<'_>) -> Result<(Blob, &'static str), JsValue> {
    let compositor = Compositor::start(clip).await?;
    let stream = compositor
        .canvas
        .capture_stream_with_frame_request_rate(VIDEO_FPS)?;
    let recorder = MediaRecorder::new_with_media_stream(&stream)?;
    let parts = Array::new();
    let _on_data = EventListener::new(&recorder, "dataavailable", {
        let parts = parts.clone();
        move |event| {
            if let Some(part) = event.unchecked_ref::<BlobEvent>().data() {
                parts.push(&part);
            }
        }
    });
    compositor.draw(&clip.frames[0])?;
    recorder.start()?;
    if let Err(error) = perform(clip, &compositor).await {
        recorder.stop()?;
        return Err(error);
    }
    // The recorder delivers its last data before it reports that it has stopped.
    let stopped = Promise::new(&mut |done: Function, _| recorder.set_onstop(Some(&done)));
    recorder.stop()?;
    JsFuture::from(stopped).await?;
    let mime = recorder.mime_type();
    let options = BlobPropertyBag::new();
    options.set_type(&mime);
    let extension = if mime.contains("mp4") { "mp4" } else { "webm" };
    Ok((
        Blob::new_with_blob_sequence_and_options(&parts, &options)?,
        extension,
    ))
}
