//! Records a time range of a run as a video or GIF, by having the page render each frame.

mod captions;
mod gif_encoder;

use super::{download, picture};
use captions::Captions;
use gif_encoder::GifEncoder;
use gloo_events::EventListener;
use js_sys::{Array, Function, Promise, Reflect};
use quorumscope_core::engine::scenario::OwnedNote;
use quorumscope_core::t;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, BlobEvent, BlobPropertyBag, CanvasRenderingContext2d, HtmlCanvasElement, MediaRecorder,
    Window,
};

/// In pixels.
const MAX_STAGE_WIDTH: f64 = 720.0;
const CAPTION_HEIGHT: f64 = 44.0;
const TITLE_HEIGHT: f64 = 26.0;
/// Divides 100, because GIF delays are in hundredths of a second.
const GIF_FPS: f64 = 10.0;
const VIDEO_FPS: f64 = 30.0;

/// Whether the browser can record video. GIFs are encoded in this module, so they always work.
pub(crate) fn can_record_video() -> bool {
    let has = |of: &JsValue, name: &str| Reflect::has(of, &name.into()).unwrap_or(false);
    let canvas = Reflect::get(&js_sys::global(), &"HTMLCanvasElement".into());
    let canvas = canvas.and_then(|class| Reflect::get(&class, &"prototype".into()));
    has(&js_sys::global(), "MediaRecorder")
        && canvas.is_ok_and(|canvas| has(&canvas, "captureStream"))
}

/// What to record.
pub(crate) struct Clip<'a> {
    /// Canvases of one size, shown side by side, each with a title that may be empty.
    pub(crate) stages: Vec<(HtmlCanvasElement, String)>,
    /// The scenario's notes, shown as captions.
    pub(crate) notes: Vec<OwnedNote>,
    /// The start and end, in simulated microseconds.
    pub(crate) range: (f64, f64),
    /// The duration of the film.
    pub(crate) seconds: f64,
    /// Makes the page render an instant, given with the progress; returns false to cancel.
    pub(crate) show: &'a dyn Fn(f64, f64) -> bool,
}

impl Clip<'_> {
    /// The simulated time at a progress from 0 to 1.
    fn at(&self, progress: f64) -> f64 {
        let (from, to) = self.range;
        from + (to - from) * progress
    }

    /// Makes the page render the frame at this progress, and waits until it is painted.
    async fn show(&self, progress: f64) -> Result<(), JsValue> {
        if !(self.show)(self.at(progress), progress) {
            return Err(t!("export cancelled").into());
        }
        next_frame().await?;
        next_frame().await
    }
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

/// The canvas on which each frame is composed: the stages, with captions below.
struct Compositor {
    stages: Vec<(HtmlCanvasElement, String)>,
    /// The y coordinate of the stages, below their titles.
    top: f64,
    notes: Captions,
    canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    background: String,
    foreground: String,
    font: String,
}

impl Compositor {
    fn new(clip: &Clip<'_>) -> Result<Self, JsValue> {
        let count = clip.stages.len() as u32;
        let (stage, title) = clip.stages.first().ok_or("no stage")?;
        let (width, height) = (
            f64::from(stage.client_width()),
            f64::from(stage.client_height()),
        );
        let scale = (MAX_STAGE_WIDTH / width.max(1.0)).min(1.0);
        let top = if count > 1 || !title.is_empty() {
            TITLE_HEIGHT
        } else {
            0.0
        };
        // Video codecs need even dimensions.
        let even = |side: f64| (side / 2.0).round() as u32 * 2;
        let (canvas, context) = picture::canvas(even(width * scale) * count, 2)?;
        let root = window()?
            .document()
            .and_then(|document| document.document_element());
        let style = window()?
            .get_computed_style(&root.ok_or("no root")?)?
            .ok_or("no style")?;
        let named = |name: &str| style.get_property_value(name);
        let font = named("--sans")?;
        context.set_font(&format!("{} {font}", captions::FONT));
        let fits = |line: &str| {
            let room = f64::from(canvas.width()) - 24.0;
            context
                .measure_text(line)
                .is_ok_and(|size| size.width() <= room)
        };
        let notes = Captions::new(&clip.notes, clip.range, &fits);
        canvas.set_height(even(top + height * scale + CAPTION_HEIGHT + notes.height()));
        Ok(Self {
            stages: clip.stages.clone(),
            top,
            notes,
            canvas,
            context,
            background: named("--paper")?,
            foreground: named("--ink")?,
            font,
        })
    }

    fn size(&self) -> (f64, f64) {
        (self.canvas.width().into(), self.canvas.height().into())
    }

    /// Draws the frame of an instant in microseconds.
    fn draw(&self, at: f64) -> Result<(), JsValue> {
        let ((width, height), context) = (self.size(), &self.context);
        let above_notes = height - self.notes.height();
        context.set_fill_style_str(&self.background);
        context.fill_rect(0.0, 0.0, width, height);
        context.set_fill_style_str(&self.foreground);
        context.set_text_align("center");
        context.set_font(&format!("bold 12px {}", self.font));
        let (w, h) = (
            width / self.stages.len() as f64,
            above_notes - self.top - CAPTION_HEIGHT,
        );
        for (index, (stage, title)) in self.stages.iter().enumerate() {
            let x = w * index as f64;
            context.draw_image_with_html_canvas_element_and_dw_and_dh(stage, x, self.top, w, h)?;
            context.fill_text_with_max_width(title, x + w / 2.0, 18.0, w - 24.0)?;
        }
        context.set_font(&format!("{} {}", captions::FONT, self.font));
        for (row, line) in (0..).zip(self.notes.at(at)) {
            let y = above_notes + captions::LINE * (f64::from(row) + 0.4);
            context.fill_text_with_max_width(line, width / 2.0, y, width - 24.0)?;
        }
        context.set_font(&format!("15px {}", self.font));
        let document = window()?.document().ok_or("no document")?;
        let text = |part| document.query_selector(part).ok()??.text_content();
        let caption = [".caption .when", ".caption .says"]
            .map(|part| text(part).unwrap_or_default())
            .join("  ");
        let middle = above_notes - CAPTION_HEIGHT / 2.0;
        context.fill_text_with_max_width(caption.trim(), width / 2.0, middle, width - 24.0)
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

/// Records a GIF.
pub(crate) async fn gif(clip: &Clip<'_>) -> Result<Blob, JsValue> {
    let compositor = Compositor::new(clip)?;
    let to_js = |error: gif::EncodingError| JsValue::from(error.to_string());
    let mut encoder = GifEncoder::new(
        compositor.canvas.width() as u16,
        compositor.canvas.height() as u16,
    )
    .map_err(to_js)?;
    let count = (clip.seconds * GIF_FPS).max(1.0) as u32;
    for frame in 0..=count {
        let part = f64::from(frame) / f64::from(count);
        clip.show(part).await?;
        compositor.draw(clip.at(part))?;
        // Hold the last frame before the GIF loops.
        let hundredths = if frame == count {
            150
        } else {
            (100.0 / GIF_FPS) as u16
        };
        encoder
            .add(compositor.pixels()?, hundredths)
            .map_err(to_js)?;
    }
    download::blob(&encoder.finish().map_err(to_js)?, "image/gif")
}

/// Records a video in real time, as `MediaRecorder` requires. Returns the file and its extension.
pub(crate) async fn video(clip: &Clip<'_>) -> Result<(Blob, &'static str), JsValue> {
    let compositor = Compositor::new(clip)?;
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
    clip.show(0.0).await?;
    compositor.draw(clip.at(0.0))?;
    recorder.start()?;
    let clock = window()?.performance().ok_or("no clock")?;
    let began = clock.now();
    loop {
        let part = ((clock.now() - began) / 1000.0 / clip.seconds).min(1.0);
        let shown = clip.show(part).await;
        if let Err(error) = shown.and_then(|()| compositor.draw(clip.at(part))) {
            recorder.stop()?;
            return Err(error);
        }
        if part >= 1.0 {
            break;
        }
    }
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
