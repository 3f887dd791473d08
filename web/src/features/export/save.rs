//! Makes the file for each export format, and downloads it.
//!
//! `export_file` is the entry point. Pictures of what is on the screen, such as the stage or the
//! open chart, are drawn here as SVG, and converted to PNG if necessary. Animations come from
//! `animation`. All other formats, including the space-time diagram, are made by a worker from the
//! scenario.

use super::formats::ExportFormat;
use super::{animation, names};
use crate::browser::theme::Theme;
use crate::browser::{download, gzip, js, picture, print, window, worker};
use crate::widgets::PageContext;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::t;
use quorumscope_export::{Size, Stretch};
use quorumscope_model::narration::reason_figure;
use quorumscope_model::view::View;
use quorumscope_scene::chart;
use quorumscope_scene::figure::{self, Stage};
use quorumscope_scene::geometry::at;
use quorumscope_scene::phase_bar::PhaseBar;
use quorumscope_scene::stage::draw_stage;
use quorumscope_scene::stage_view::StageView;
use quorumscope_scene::svg::{self, svg};
use quorumscope_session::focus::Focus;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, Url};

/// The number of pixels in an exported picture for each CSS pixel of the page.
const PIXEL_RATIO: f64 = 2.0;

/// Browsers' limits on canvas width and area. The area is that of WebKit on older iOS.
const MAX_IMAGE_WIDTH: f64 = 16_000.0;
const MAX_PIXELS: f64 = 4096.0 * 4096.0;

/// The width and height of an exported chart.
const CHART: (f32, f32) = (960.0, 360.0);

/// A printed diagram that is wider than this is split into rows, up to `MAX_ROWS` of them.
const MAX_ROW_WIDTH: f64 = 1_400.0;
const MAX_ROWS: f64 = 24.0;

/// The result of an export.
#[derive(PartialEq)]
pub(super) struct ExportedFile {
    pub(super) name: String,
    pub(super) mime: String,
    pub(super) bytes: f64,
    /// The contents of a short text file, to show inline if its download may have been blocked.
    pub(super) text: Option<String>,
    /// The file's object URL, which is revoked when this struct is dropped.
    pub(super) url: String,
    /// Whether the file was certainly downloaded. An embedded page cannot tell whether its download
    /// was blocked.
    pub(super) downloaded: bool,
    /// Whether the export was printed instead of saved.
    pub(super) printed: bool,
    /// False if the file is too large to import again.
    pub(super) can_reopen: bool,
    /// Warnings about the file for its author, as sentences. Often empty.
    warnings: String,
}

/// The size, in bytes, from which a text file is too long to show in the page.
const MAX_SHOWN: f64 = 1e6;

/// A generated file: its blob, its extension and whether it can be imported again.
struct ExportBlob(Blob, String, bool);

impl ExportBlob {
    fn svg(text: &str) -> Result<Self, String> {
        let blob = download::blob(text.as_bytes(), "image/svg+xml");
        Ok(Self(blob.map_err(js::message)?, "svg".into(), true))
    }

    async fn png(svg: &str, zoom: f64) -> Result<Self, String> {
        let (w, h) = size_of(svg);
        let blob = picture::png(svg, (w, h), zoom * pixel_ratio(w, h)).await;
        Ok(Self(blob.map_err(js::message)?, "png".into(), true))
    }
}

impl ExportedFile {
    /// Returns the status message that tells the user what was saved.
    pub(super) fn description(&self) -> String {
        if self.printed {
            return t!(
                "The diagram was sent to the print dialog. An embedded page may block that dialog; if so, \
                    save the SVG."
            )
            .into();
        }
        let size = match self.bytes {
            few if few < 10_000.0 => t!("{few} bytes", few),
            many if many < 10_000_000.0 => format!("{:.0} kB", many / 1000.0),
            many => format!("{:.0} MB", many / 1e6),
        };
        let name = &self.name;
        let description = if self.downloaded {
            t!("Saved {name}, {size}.", name, size)
        } else {
            t!(
                "{name}, {size}. An embedded page may block downloads, so here is the file itself.",
                name,
                size
            )
        };
        let description = format!("{description} {}", self.warnings)
            .trim_end()
            .to_owned();
        if self.can_reopen {
            description
        } else {
            format!(
                "{description} {}",
                t!(
                    "It is too large for this page to reopen. To reopen it here, save a shorter time range."
                )
            )
        }
    }
}

impl Drop for ExportedFile {
    fn drop(&mut self) {
        let _: Result<(), JsValue> = Url::revoke_object_url(&self.url);
    }
}

/// A callback that receives the fraction of the export that is done. It returns `false` to cancel
/// the export.
pub(super) type ProgressFn = dyn Fn(f64) -> bool;
pub(super) type Progress = Rc<ProgressFn>;

/// The options that the user has chosen, which apply to all formats.
#[derive(Clone, Copy)]
pub(super) struct ExportOptions {
    pub(super) range: Stretch,
    /// The target size of figures, if any.
    pub(super) size: Option<Size>,
    /// Whether text files are gzipped.
    pub(super) compress: bool,
    /// Whether an animation is paced like the page's playback. Otherwise it covers the time range
    /// at an even speed.
    pub(super) is_paced: bool,
}

/// Has a worker export a time range of the run, without the run's faults if those are hidden.
async fn export_run(
    view: &View,
    format: &'static str,
    range: Stretch,
    size: Option<Size>,
    progress: &ProgressFn,
) -> Result<worker::File, String> {
    let (scenario, format) = view
        .export(format)
        .ok_or(t!("it would reveal the hidden faults"))?;
    worker::export(&scenario, format, range, size, progress).await
}

/// Generates and downloads a file.
pub(super) async fn export_file(
    context: &PageContext,
    export_format: &ExportFormat,
    options: ExportOptions,
    progress: Progress,
) -> Result<ExportedFile, String> {
    let view = &context.view;
    let range = options.range;
    let size = options.size;
    let mut warnings = String::new();
    let ExportBlob(blob, extension, can_reopen) = match export_format.name {
        "print" => return print(view, range, &*progress).await,
        "stage-svg" => ExportBlob::svg(&picture(view, size)?)?,
        "stage-png" => {
            let scale = size.map_or(view.ui.viewport.scale.into(), png_zoom);
            ExportBlob::png(&picture(view, size)?, scale).await?
        }
        "reason-svg" => ExportBlob::svg(&reason(view, size)?)?,
        "diagram-png" => {
            let text = diagram(view, range, size, &*progress).await?;
            ExportBlob::png(&text, size.map_or(1.0, png_zoom)).await?
        }
        "chart-svg" => ExportBlob::svg(&open_chart(view)?)?,
        "chart-png" => ExportBlob::png(&open_chart(view)?, 1.0).await?,
        "story-svg" => ExportBlob::svg(&animation::strip(view, size, &*progress).await?)?,
        "story-png" => {
            let text = animation::strip(view, size, &*progress).await?;
            ExportBlob::png(&text, size.map_or(1.0, png_zoom)).await?
        }
        name @ ("film" | "gif") => {
            let (blob, extension) =
                animation::record(context, name == "gif", options, &*progress).await?;
            ExportBlob(blob, extension.into(), true)
        }
        // The worker module writes all other formats.
        format => {
            let file = export_run(view, format, range, size, &*progress).await?;
            warnings = file.warnings;
            let extension = file.extension;
            let blob = match &*extension {
                "csv" => download::csv(&file.blob).map_err(js::message)?,
                _ => file.blob,
            };
            if options.compress {
                let packed = gzip::compress(&blob).await.map_err(js::message)?;
                ExportBlob(packed, extension + ".gz", file.is_importable)
            } else {
                ExportBlob(blob, extension, file.is_importable)
            }
        }
    };
    let name = format!(
        "{}.{extension}",
        names::file_name(view, export_format.name, range)
    );
    let downloaded = download::save(&name, &blob).map_err(js::message)?;
    // If the download may have been blocked, a short text file is also kept for display in the
    // page.
    let may_show_inline = !downloaded && blob.size() < MAX_SHOWN && !extension.ends_with("gz");
    let text = if may_show_inline && !["png", "gif", "webm", "mp4"].contains(&&*extension) {
        JsFuture::from(blob.text()).await.ok()
    } else {
        None
    };
    Ok(ExportedFile {
        name,
        mime: blob.type_(),
        bytes: blob.size(),
        text: text.and_then(|text| text.as_string()),
        can_reopen,
        warnings,
        url: Url::create_object_url_with_blob(&blob).unwrap_or_default(),
        downloaded,
        printed: false,
    })
}

/// Reads the width and height attributes of an SVG.
fn size_of(svg: &str) -> (f64, f64) {
    let attribute = |name: &str| {
        let (_, rest) = svg.split_once(name)?;
        quorumscope_model::edit::number::parse_decimal(rest.split('"').next()?)
    };
    let size = (attribute("width=\""), attribute("height=\""));
    (size.0.unwrap_or(1.0), size.1.unwrap_or(1.0))
}

/// Returns the scale factor for an image of this size, reduced if necessary to fit the browsers'
/// canvas limits.
fn pixel_ratio(w: f64, h: f64) -> f64 {
    PIXEL_RATIO
        .min(MAX_IMAGE_WIDTH / w)
        .min((MAX_PIXELS / (w * h)).sqrt())
}

/// Returns the extra zoom for a PNG of a target size. A column is meant for print, so it gets twice
/// the resolution.
fn png_zoom(size: Size) -> f64 {
    if size == Size::Column { 2.0 } else { 1.0 }
}

/// Draws the reason for the run's outcome as SVG, sized for a slide unless another size is chosen.
fn reason(view: &View, size: Option<Size>) -> Result<String, String> {
    let explanation = view.explanation.as_ref();
    let explanation = explanation.ok_or_else(|| t!("the run has no outcome yet"))?;
    let size = size.unwrap_or(Size::Slide);
    reason_figure::named_svg(&explanation.outcome, view.present.names(), size)
}

/// Returns the title of the main run. When other runs are shown too, the title is the run's label
/// in the lesson, or names its system.
pub(super) fn main_title(view: &View) -> String {
    if let Some(study) = view
        .ui
        .place
        .study
        .as_ref()
        .filter(|_| view.comparison.is_some())
    {
        return study.runs.labels[0].to_string();
    }
    let title = view.title_alone();
    match view.compared_system().filter(|name| !title.contains(name)) {
        Some(system) => format!("{system}: {title}"),
        None => title,
    }
}

/// Draws the current stage as SVG, beside the stages of any comparison runs.
fn picture(view: &View, size: Option<Size>) -> Result<String, String> {
    let others = (0..).map_while(|index| view.comparison_view(index));
    let others: Vec<_> = others.zip(view.compared_runs()).collect();
    let mut runs = vec![(view, main_title(view), view.selection())];
    runs.extend(
        others
            .iter()
            .map(|(other, run)| (other, run.title.clone(), Focus::default())),
    );
    let bars = view.phase_bars();
    let stages = Vec::from_iter(runs.iter().map(|(view, title, focus)| Stage {
        present: &view.present,
        view: stage_view(view, *focus),
        title: title.clone(),
    }));
    if let Some(size) = size {
        return Ok(figure::stages_with_bars(&stages, &bars, size));
    }
    // Without a target size, each stage is drawn at its size on the screen, in the page's theme.
    let theme = Theme::read().ok_or_else(|| t!("the page's theme has not loaded yet"))?;
    let (w, h) = view.ui.viewport.stage;
    let h = h + PhaseBar::height(bars.first(), w);
    let rendered = runs
        .iter()
        .zip(&stages)
        .enumerate()
        .map(|(index, ((view, ..), run_stage))| {
            stage(view, run_stage, bars.get(index), (w, h), &theme)
        });
    Ok(match &Vec::from_iter(rendered)[..] {
        [only] => only.clone(),
        pictures => svg::side_by_side(pictures, w, h + svg::CAPTION_HEIGHT),
    })
}

/// Returns the settings that draw the stage as the user sees it, but without animation.
fn stage_view(view: &View, focus: Focus) -> StageView<'_> {
    let viewpoint = view.ui.visibility().viewpoint();
    StageView {
        reduced_motion: view.ui.preferences.reduced_motion,
        focus,
        viewpoint: viewpoint.zip(view.last_received.as_deref()),
        ..StageView::still(view.present.now)
    }
}

/// Draws the stage of one run as SVG, at its size on the screen.
fn stage(
    view: &View,
    stage: &Stage<'_>,
    bar: Option<&PhaseBar>,
    size: (f32, f32),
    theme: &Theme,
) -> String {
    let present = stage.present;
    let title = stage.title.as_str();
    let mut scene = draw_stage(present, &view.layout(), &stage.view);
    if let Some(bar) = bar {
        bar.draw(&mut scene, at(0.0, view.ui.viewport.stage.1), size.0);
    }
    let run_id_suffix = view.run_id().map(|run_id| format!(" · {run_id}"));
    let caption = figure::caption(title, present.now);
    let caption = caption + &run_id_suffix.unwrap_or_default();
    let colour = |ink| theme.colour(ink).to_owned();
    let style = svg::Style {
        colour: &colour,
        font: svg::FONT,
        size,
        title,
        caption: &caption,
    };
    svg(&scene, &style)
}

/// Draws the open chart as SVG.
fn open_chart(view: &View) -> Result<String, String> {
    let (chart, plot) = view
        .chart()
        .zip(view.plot.as_ref())
        .ok_or_else(|| t!("open a chart below the stage first"))?;
    let theme = Theme::read().ok_or_else(|| t!("the page's theme has not loaded yet"))?;
    let colour = |ink| theme.colour(ink).to_owned();
    let style = svg::Style {
        colour: &colour,
        font: svg::FONT,
        size: CHART,
        title: &format!("{}: {}", view.title_alone(), t(chart.title)),
        caption: &plot.caption,
    };
    let scene = chart::chart(plot, CHART, None);
    Ok(svg(&scene, &style))
}

/// Sends the space-time diagram to the print dialog, with a caption and a link to the run.
async fn print(view: &View, range: Stretch, progress: &ProgressFn) -> Result<ExportedFile, String> {
    let svg = rows(view, range, progress).await?;
    let to = range.to;
    let description = t!(
        "From {from} to {to}. Time runs to the right; every message is an arrow.",
        from = range.from,
        to
    );
    let caption = format!("{}\n{description}", view.description());
    let link = window::home().map_or_else(String::new, |home| format!("{home}{}", view.link));
    print::figure(&svg, &caption, &link).map_err(js::message)?;
    Ok(ExportedFile {
        name: String::new(),
        mime: String::new(),
        bytes: 0.0,
        text: None,
        url: String::new(),
        downloaded: true,
        printed: true,
        can_reopen: true,
        warnings: String::new(),
    })
}

/// Exports the space-time diagram as SVG.
async fn diagram(
    view: &View,
    range: Stretch,
    size: Option<Size>,
    progress: &ProgressFn,
) -> Result<String, String> {
    let file = export_run(view, "svg", range, size, progress).await?;
    Ok(file.text().await?.as_string().unwrap_or_default())
}

/// Exports the space-time diagram as SVG, split into rows that are narrow enough to print legibly.
async fn rows(view: &View, range: Stretch, progress: &ProgressFn) -> Result<String, String> {
    let full = diagram(view, range, None, progress).await?;
    let (width, _) = size_of(&full);
    let row_count = (width / MAX_ROW_WIDTH).ceil().clamp(1.0, MAX_ROWS) as u64;
    if row_count == 1 {
        return Ok(full);
    }
    let start_us = range.from.0;
    let length_us = range.to.0.saturating_sub(range.from.0);
    let mut joined = String::new();
    for row in 0..row_count {
        let part = Stretch {
            from: Time(start_us + length_us / row_count * row),
            to: Time(start_us + length_us / row_count * (row + 1)),
        };
        joined.push_str(&diagram(view, part, None, progress).await?);
    }
    Ok(joined)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pixel_ratio_respects_canvas_limits() {
        assert_eq!(
            size_of("<svg width=\"640\" height=\"400\">"),
            (640.0, 400.0)
        );
        assert_eq!(pixel_ratio(640.0, 400.0), PIXEL_RATIO);
        let wide = pixel_ratio(9_100.0, 500.0);
        assert!(wide < PIXEL_RATIO && wide * 9_100.0 <= MAX_IMAGE_WIDTH);
        let large = pixel_ratio(9_100.0, 17_000.0);
        assert!(large * large * 9_100.0 * 17_000.0 <= MAX_PIXELS * 1.001);
    }
}
