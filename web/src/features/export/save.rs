//! Exports the run in each file format.

use super::names;
use crate::browser::film::{self, Clip};
use crate::browser::theme::Theme;
use crate::browser::{download, gzip, js, picture, print, window, worker};
use crate::widgets::PageContext;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::trace::event_log::EventLog;
use quorumscope_core::export::Stretch;
use quorumscope_core::{t, text};
use quorumscope_model::action::{Action, Navigation};
use quorumscope_model::run::focus::Focus;
use quorumscope_model::scene::chart;
use quorumscope_model::scene::stage::draw_stage;
use quorumscope_model::scene::stage_view::StageView;
use quorumscope_model::scene::svg::{self, svg};
use quorumscope_model::view::View;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, HtmlCanvasElement, Url};

/// Longer videos are sped up to fit.
const MAX_VIDEO_SECONDS: f64 = 30.0;
const MIN_VIDEO_SECONDS: f64 = 1.0;
/// Pixels of a picture for each CSS pixel of the page.
const PIXEL_RATIO: f64 = 2.0;

/// Browsers' limits on canvas width and area.
const MAX_IMAGE_WIDTH: f64 = 16_000.0;
const MAX_PIXELS: f64 = 6.0e7;

/// The size of a chart in a file.
const CHART: (f32, f32) = (960.0, 360.0);

/// A wider diagram is printed in rows.
const MAX_ROW_WIDTH: f64 = 1_400.0;
const MAX_ROWS: f64 = 24.0;

/// A kind of file.
#[derive(Debug, PartialEq)]
pub(super) struct ExportFormat {
    pub(super) name: &'static str,
    pub(super) title: &'static str,
    pub(super) description: &'static str,
}

impl ExportFormat {
    /// Whether the format captures the screen, and so includes both runs of a comparison.
    pub(super) fn is_on_screen(&self) -> bool {
        matches!(
            self.name,
            "stage-png" | "stage-svg" | "chart-png" | "chart-svg" | "film" | "gif"
        )
    }
}

const fn export_format(
    name: &'static str,
    title: &'static str,
    description: &'static str,
) -> ExportFormat {
    ExportFormat {
        name,
        title,
        description,
    }
}

/// All export formats, by group.
pub(super) const EXPORT_FORMATS: [(&str, &[ExportFormat]); 5] = [
    (
        text!("Images"),
        &[
            export_format(
                "stage-png",
                text!("Stage (PNG)"),
                text!("As it is now, for slides."),
            ),
            export_format(
                "stage-svg",
                text!("Stage (SVG)"),
                text!("As it is now, sharp at any size."),
            ),
            export_format(
                "diagram-png",
                text!("Space-time diagram (PNG)"),
                text!("For slides and documents."),
            ),
            export_format(
                "svg",
                text!("Space-time diagram (SVG)"),
                text!("For papers and print, sharp at any size."),
            ),
            export_format(
                "svg-stamps",
                text!("With logical clocks (SVG)"),
                text!("The diagram with each event's Lamport timestamp and vector clock."),
            ),
            export_format(
                "chart-svg",
                text!("Chart (SVG)"),
                text!("The one that is open below the stage."),
            ),
            export_format(
                "chart-png",
                text!("Chart (PNG)"),
                text!("The same, for slides."),
            ),
            export_format(
                "print",
                text!("Print or PDF"),
                text!("The diagram with caption, legend and link."),
            ),
        ],
    ),
    (
        text!("Animations"),
        &[
            export_format(
                "film",
                text!("Video"),
                text!("The time range at the current playback speed, in at most 30 s."),
            ),
            export_format(
                "gif",
                "GIF",
                text!("The same, for sites that do not accept video."),
            ),
        ],
    ),
    (
        text!("Sequence diagrams"),
        &[
            export_format(
                "mermaid",
                "Mermaid",
                text!("For notes, wikis and README files."),
            ),
            export_format("tikz", "TikZ", text!("For LaTeX.")),
        ],
    ),
    (
        text!("Exam sheets"),
        &[
            export_format(
                "exam-svg",
                text!("Exam sheet (SVG)"),
                text!("The diagram and a table of its events, without timestamps."),
            ),
            export_format(
                "solution-svg",
                text!("Exam solution (SVG)"),
                text!("The same with all timestamps filled in."),
            ),
            export_format("exam-tikz", text!("Exam sheet (TikZ)"), text!("For LaTeX.")),
            export_format(
                "solution-tikz",
                text!("Exam solution (TikZ)"),
                text!("For LaTeX."),
            ),
            export_format(
                "stamps-csv",
                text!("Timestamps (CSV)"),
                text!("Each event with its Lamport timestamp and vector clock."),
            ),
        ],
    ),
    (
        text!("Data"),
        &[
            export_format(
                "scenario",
                text!("Scenario (JSON)"),
                text!("The whole run, to open again."),
            ),
            export_format(
                "trace",
                text!("Recorded trace"),
                text!("Scenario and events: open it elsewhere to check that the run is the same."),
            ),
            export_format(
                "events-csv",
                text!("Events (CSV)"),
                text!("Everything that happened, for spreadsheets."),
            ),
            export_format(
                "events-jsonl",
                text!("Events (JSON lines)"),
                text!("Everything that happened, for programs."),
            ),
            export_format(
                "metrics-csv",
                text!("Metrics (CSV)"),
                text!("Counts and latencies, for spreadsheets."),
            ),
            export_format(
                "metrics-json",
                text!("Metrics (JSON)"),
                text!("Counts and latencies, for programs."),
            ),
            export_format(
                "charts-csv",
                text!("Charts (CSV)"),
                text!("All charts at the end of the time range, as tables."),
            ),
            export_format(
                "shiviz",
                text!("ShiViz log"),
                text!("Vector clocks, for ShiViz."),
            ),
        ],
    ),
];

/// The result of an export.
#[derive(PartialEq)]
pub(super) struct ExportedFile {
    pub(super) name: String,
    pub(super) mime: String,
    pub(super) bytes: f64,
    /// The contents of a short text file, to show inline if its download may have been blocked.
    pub(super) text: Option<String>,
    /// Its object URL, revoked on drop.
    pub(super) url: String,
    /// Whether the download cannot have been blocked.
    pub(super) downloaded: bool,
    /// Whether it was printed, not saved.
    pub(super) printed: bool,
    /// False if the file is too large to import again.
    pub(super) can_reopen: bool,
}

/// A longer text is not shown in the page.
const MAX_SHOWN: f64 = 1e6;

/// A generated file: its blob, its extension and whether it can be imported again.
struct ExportBlob(Blob, String, bool);

impl ExportBlob {
    fn svg(text: &str) -> Result<Self, String> {
        let blob = download::blob(text.as_bytes(), "image/svg+xml");
        Ok(Self(blob.map_err(js::message)?, "svg".into(), true))
    }

    async fn png(svg: &str, size: (f64, f64), scale: f64) -> Result<Self, String> {
        let blob = picture::png(svg, size, scale).await;
        Ok(Self(blob.map_err(js::message)?, "png".into(), true))
    }
}

impl ExportedFile {
    /// The status message.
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
        let description = match self.downloaded {
            true => t!("Saved {name}, {size}.", name, size),
            false => t!(
                "{name}, {size}. An embedded page may block downloads, so here is the file itself.",
                name,
                size
            ),
        };
        match self.can_reopen {
            true => description,
            false => format!(
                "{description} {}",
                t!(
                    "It is too large for this page to reopen. To reopen it here, save a shorter time range."
                )
            ),
        }
    }
}

impl Drop for ExportedFile {
    fn drop(&mut self) {
        let _: Result<(), JsValue> = Url::revoke_object_url(&self.url);
    }
}

/// Receives the completed fraction; returns false to cancel.
type ProgressFn = dyn Fn(f64) -> bool;
pub(super) type Progress = Rc<ProgressFn>;

/// Generates and downloads a file, optionally gzipping text formats.
pub(super) async fn export_file(
    context: &PageContext,
    export_format: &ExportFormat,
    range: Stretch,
    compress: bool,
    progress: Progress,
) -> Result<ExportedFile, String> {
    let view = &context.view;
    let ExportBlob(blob, extension, can_reopen) = match export_format.name {
        "print" => return print(view, range, &*progress).await,
        "stage-svg" => ExportBlob::svg(&picture(view)?.0)?,
        "stage-png" => {
            let (text, (w, h)) = picture(view)?;
            let scale = PIXEL_RATIO * f64::from(view.ui.viewport.scale);
            ExportBlob::png(&text, (w.into(), h.into()), scale).await?
        }
        "diagram-png" => {
            let text = diagram(view, range, &*progress).await?;
            let (w, h) = size_of(&text);
            ExportBlob::png(&text, (w, h), pixel_ratio(w, h)).await?
        }
        "chart-svg" => ExportBlob::svg(&open_chart(view)?.0)?,
        "chart-png" => {
            let (text, (w, h)) = open_chart(view)?;
            ExportBlob::png(&text, (w.into(), h.into()), PIXEL_RATIO).await?
        }
        "film" | "gif" => {
            record_video(context, export_format.name == "gif", range, progress).await?
        }
        format => {
            let file = worker::export(&view.scenario, format, range, &*progress).await?;
            let (blob, extension) = (file.blob, file.extension);
            match compress {
                true => {
                    let packed = gzip::compress(&blob).await.map_err(js::message)?;
                    ExportBlob(packed, extension + ".gz", file.is_importable)
                }
                false => ExportBlob(blob, extension, file.is_importable),
            }
        }
    };
    let name = format!("{}.{extension}", names::of(view, export_format.name, range));
    let downloaded = download::save(&name, &blob).map_err(js::message)?;
    let shown = !downloaded && blob.size() < MAX_SHOWN && !extension.ends_with("gz");
    let text = match shown && !["png", "gif", "webm", "mp4"].contains(&&*extension) {
        true => JsFuture::from(blob.text()).await.ok(),
        false => None,
    };
    Ok(ExportedFile {
        name,
        mime: blob.type_(),
        bytes: blob.size(),
        text: text.and_then(|text| text.as_string()),
        can_reopen,
        url: Url::create_object_url_with_blob(&blob).unwrap_or_default(),
        downloaded,
        printed: false,
    })
}

/// The width and height attributes of an SVG.
fn size_of(svg: &str) -> (f64, f64) {
    let attribute = |name: &str| {
        let (_, rest) = svg.split_once(name)?;
        quorumscope_model::edit::number::parse_decimal(rest.split('"').next()?)
    };
    let size = (attribute("width=\""), attribute("height=\""));
    (size.0.unwrap_or(1.0), size.1.unwrap_or(1.0))
}

/// The scale factor for an image of this size, within browsers' canvas limits.
fn pixel_ratio(w: f64, h: f64) -> f64 {
    PIXEL_RATIO
        .min(MAX_IMAGE_WIDTH / w)
        .min((MAX_PIXELS / (w * h)).sqrt())
}

/// The current stage as SVG, next to the comparison run's if there is one, and the image size.
fn picture(view: &View) -> Result<(String, (f32, f32)), String> {
    let theme = Theme::read().ok_or_else(|| t!("the page's theme has not loaded yet"))?;
    let (w, h) = (
        view.ui.viewport.stage.0,
        view.ui.viewport.stage.1 + svg::CAPTION_HEIGHT,
    );
    let first = stage(view, &view.title(), view.selection(), &theme);
    let Some((other, beside)) = view.comparison_view().zip(view.comparison.as_ref()) else {
        return Ok((first, (w, h)));
    };
    let second = stage(&other, &beside.title, Focus::default(), &theme);
    Ok((svg::side_by_side([&first, &second], (w, h)), (2.0 * w, h)))
}

/// The stage of one run as SVG.
fn stage(view: &View, title: &str, focus: Focus, theme: &Theme) -> String {
    let (present, size) = (&view.present, view.ui.viewport.stage);
    let layout = view.layout();
    let ring_view = StageView {
        now: present.now,
        reduced_motion: view.ui.preferences.reduced_motion,
        flash_micros: 1.0,
        focus,
        viewpoint: view
            .ui
            .selection
            .viewpoint
            .zip(view.last_received.as_deref()),
        stroke: None,
    };
    let scene = draw_stage(present, &layout, &ring_view);
    let name = view.run_id().map(|name| format!(" · {name}"));
    let caption = t!("{run} at {time}", run = title, time = present.now);
    let caption = caption + &name.unwrap_or_default();
    let colour = |ink| theme.colour(ink).to_owned();
    let style = svg::Style {
        colour: &colour,
        font: &theme.font,
        size,
        title,
        caption: &caption,
    };
    svg(&scene, &style)
}

/// The chart that is open, and its size.
fn open_chart(view: &View) -> Result<(String, (f32, f32)), String> {
    let (chart, plot) = view
        .chart()
        .zip(view.plot.as_ref())
        .ok_or_else(|| t!("open a chart below the stage first"))?;
    let theme = Theme::read().ok_or_else(|| t!("the page's theme has not loaded yet"))?;
    let colour = |ink| theme.colour(ink).to_owned();
    let style = svg::Style {
        colour: &colour,
        font: &theme.font,
        size: CHART,
        title: &format!("{}: {}", view.title(), t(chart.title)),
        caption: &plot.says,
    };
    let scene = chart::chart(plot, CHART, None);
    Ok((
        svg(&scene, &style),
        (CHART.0, CHART.1 + svg::CAPTION_HEIGHT),
    ))
}

async fn print(view: &View, range: Stretch, progress: &ProgressFn) -> Result<ExportedFile, String> {
    let (svg, to) = (rows(view, range, progress).await?, range.to);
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
    })
}

/// The space-time diagram as SVG.
async fn diagram(view: &View, range: Stretch, progress: &ProgressFn) -> Result<String, String> {
    let file = worker::export(&view.scenario, "svg", range, progress).await?;
    Ok(file.text().await?.as_string().unwrap_or_default())
}

/// The space-time diagram as SVG, split into rows that are narrow enough to print legibly.
async fn rows(view: &View, range: Stretch, progress: &ProgressFn) -> Result<String, String> {
    let full = diagram(view, range, progress).await?;
    let (width, _) = size_of(&full);
    let count = (width / MAX_ROW_WIDTH).ceil().clamp(1.0, MAX_ROWS) as u64;
    if count == 1 {
        return Ok(full);
    }
    let (first, span) = (range.from.0, range.to.0.saturating_sub(range.from.0));
    let mut all = String::new();
    for row in 0..count {
        let part = Stretch {
            from: Time(first + span / count * row),
            to: Time(first + span / count * (row + 1)),
        };
        all.push_str(&diagram(view, part, progress).await?);
    }
    Ok(all)
}

/// Records the stage, then restores the playback position.
async fn record_video(
    context: &PageContext,
    gif: bool,
    range: Stretch,
    progress: Progress,
) -> Result<ExportBlob, String> {
    let stages = stages(&context.view).ok_or_else(|| t!("there is no stage to record"))?;
    if !gif && !film::can_record_video() {
        return Err(t!("this browser cannot record video; use the GIF").into());
    }
    let clock = &context.view.clock;
    let (from, to) = (range.from.0 as f64, range.to.0 as f64);
    if from >= to {
        return Err(t!("the time range must end after it begins").into());
    }
    let seconds = ((to - from) / 1000.0 / clock.speed).clamp(MIN_VIDEO_SECONDS, MAX_VIDEO_SECONDS);
    if clock.playing {
        context.act.emit(Action::Navigation(Navigation::Toggle));
    }
    let show = |at: f64, part: f64| {
        context
            .act
            .emit(Action::Navigation(Navigation::Seek(Time(at as u64))));
        progress(part)
    };
    let clip = Clip {
        stages,
        notes: context.view.scenario.notes(),
        range: (from, to),
        seconds,
        show: &show,
    };
    let filmed = match gif {
        true => film::gif(&clip).await.map(|blob| (blob, "gif")),
        false => film::video(&clip).await,
    };
    context.act.emit(restore_position(&context.view));
    let (blob, extension) = filmed.map_err(js::message)?;
    Ok(ExportBlob(blob, extension.into(), true))
}

/// The canvas and title of each displayed run. A single run has only the title of its scenario.
fn stages(view: &View) -> Option<Vec<(HtmlCanvasElement, String)>> {
    let stage = |selector: &str, title: &str| {
        let canvas = window::document()?.query_selector(selector).ok()??;
        Some((canvas.dyn_into().ok()?, title.to_owned()))
    };
    Some(match &view.comparison {
        None => vec![stage(".stage canvas", &view.scenario.title())?],
        Some(other) => vec![
            stage(".stage canvas", &view.title())?,
            stage(".stage.beside canvas", &other.title)?,
        ],
    })
}

/// The action that returns to the current position: to the last event if it is at this instant.
fn restore_position(view: &View) -> Action {
    let now = view.present.now;
    let last = view.present.events.checked_sub(1);
    let last = last.filter(|id| {
        let at = |event_log: &EventLog| event_log.event(*id).map(|event| event.at);
        view.reader.event_log(at) == Some(now)
    });
    last.map_or(Action::Navigation(Navigation::Seek(now)), |event| {
        Action::Navigation(Navigation::GoTo(event))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_core::export;

    #[test]
    fn every_format_is_offered() {
        let named = |name: &str| {
            EXPORT_FORMATS
                .iter()
                .flat_map(|(_, formats)| *formats)
                .any(|export_format| export_format.name == name)
        };
        assert!(export::ALL.iter().all(|format| named(format.name)));
    }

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
