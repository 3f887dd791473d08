//! Exports the run over time, as a GIF, a video or a strip of still pictures.
//!
//! An animation is recorded from the stage on the page, by seeking to the time of each frame. Its
//! frames either cover a time range at an even speed, or are paced like the page's own playback,
//! with its captions.

use super::save::{ExportOptions, ProgressFn, main_title};
use crate::browser::film::{self, Clip, Frame};
use crate::browser::{js, tasks, window};
use crate::widgets::PageContext;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::t;
use quorumscope_export::{Size, Stretch};
use quorumscope_model::action::{Action, Navigation};
use quorumscope_model::address::link_view::LinkView;
use quorumscope_model::state::animation;
use quorumscope_model::state::strip::Strip;
use quorumscope_model::view::View;
use quorumscope_session::visibility::Fact;
use wasm_bindgen::JsCast;
use web_sys::{Blob, HtmlCanvasElement};

/// The minimum and maximum length of an animation of a time range, in seconds. A longer range is
/// sped up to fit.
const SECONDS: (f64, f64) = (1.0, 30.0);
/// The frames per second of an animation of a time range, as a GIF and as a video.
const RATES: (f64, f64) = (10.0, 30.0);
/// How long the last frame stays, so that its verdict can be read, in milliseconds.
const HOLD_MS: u32 = 1_500;

/// Runs `work` in time slices between the browser's frames. Fails if the export is cancelled.
async fn compute<T>(work: impl Future<Output = T>, progress: &ProgressFn) -> Result<T, String> {
    let result = tasks::in_slices(Box::pin(work), &|| progress(0.0)).await;
    result.ok_or_else(|| t!("export cancelled").into())
}

/// Returns the page's speed and viewpoint, and whether the page hides the faults.
fn view_settings(view: &View) -> (LinkView, bool) {
    let shown = LinkView::of(&view.ui, &view.scenario, &view.clock, Time::ZERO);
    (shown, !view.ui.allows(Fact::Script))
}

/// Draws the strip of still pictures as SVG. Fails while a lesson's question hides the future of
/// the run.
pub(super) async fn strip(
    view: &View,
    size: Option<Size>,
    progress: &ProgressFn,
) -> Result<String, String> {
    if !view.ui.allows(Fact::Future) {
        return Err(t!("answer the question first").into());
    }
    let scenario = view.whole_scenario();
    let (shown, hides_faults) = view_settings(view);
    let draw = async {
        let strip = Strip::of(&scenario, &shown, hides_faults).await;
        strip.svg(&main_title(view), size).await
    };
    compute(draw, progress).await
}

/// Returns evenly spaced frames for a time range, at `rate` frames per second. The frames keep the
/// captions that the page shows.
fn even(Stretch { from, to }: Stretch, speed: f64, rate: f64) -> Result<Vec<Frame>, String> {
    if from >= to {
        return Err(t!("the time range must end after it begins").into());
    }
    let length_us = to.since(from).0 as f64;
    // The film's length in seconds, within its limits, gives the number of frames.
    let last_frame = ((length_us / 1000.0 / speed).clamp(SECONDS.0, SECONDS.1) * rate) as u32;
    let frame = |index: u32| Frame {
        at: Time(from.0 + (length_us * f64::from(index) / f64::from(last_frame)) as u64),
        ms: if index == last_frame {
            HOLD_MS
        } else {
            (1000.0 / rate) as u32
        },
        caption: None,
    };
    Ok((0..=last_frame).map(frame).collect())
}

/// Records the stage, then restores the playback position. Returns the file and its extension.
pub(super) async fn record(
    context: &PageContext,
    is_gif: bool,
    options: ExportOptions,
    progress: &ProgressFn,
) -> Result<(Blob, &'static str), String> {
    let view = &context.view;
    let stages = stages(view).ok_or_else(|| t!("there is no stage to record"))?;
    if !is_gif && !film::can_record_video() {
        return Err(t!("this browser cannot record video; use the GIF").into());
    }
    let frames = if options.is_paced {
        let scenario = view.whole_scenario();
        let (shown, hides_faults) = view_settings(view);
        let speed = Some(view.clock.normal_speed);
        let playback = animation::frames(&scenario, &shown, speed, hides_faults);
        Vec::from_iter(
            compute(playback, progress)
                .await?
                .into_iter()
                .map(|frame| Frame {
                    at: frame.at,
                    ms: frame.ms,
                    caption: Some(frame.caption),
                }),
        )
    } else {
        even(
            options.range,
            view.clock.speed,
            if is_gif { RATES.0 } else { RATES.1 },
        )?
    };
    // Pause playback, because the recording moves the run itself.
    if view.clock.playing {
        context.act.emit(Navigation::Toggle.into());
    }
    let clip = Clip {
        stages,
        notes: view.whole_scenario().notes(),
        frames,
        seek: &|at| context.act.emit(Navigation::Seek(at).into()),
        report: progress,
    };
    let recording = if is_gif {
        film::gif(&clip).await.map(|blob| (blob, "gif"))
    } else {
        film::video(&clip).await
    };
    context.act.emit(restore_position(view));
    recording.map_err(js::message)
}

/// Returns the canvas and title of each displayed run. A single run has only the title of its
/// scenario.
fn stages(view: &View) -> Option<Vec<(HtmlCanvasElement, String)>> {
    let stage = |selector: &str, title: &str| {
        let canvas = window::document()?.query_selector(selector).ok()??;
        Some((canvas.dyn_into().ok()?, title.to_owned()))
    };
    let title = match view.comparison {
        None => view.scenario.title(),
        Some(_) => main_title(view),
    };
    let selectors = [".stage.beside canvas", ".stage.third canvas"];
    let others = view.compared_runs().zip(selectors);
    let others = others.map(|(other, selector)| stage(selector, &other.title));
    std::iter::once(stage(".stage canvas", &title))
        .chain(others)
        .collect()
}

/// Returns the action that goes back to the current position. The position is the last event, if
/// that is at this instant, and otherwise the time.
fn restore_position(view: &View) -> Action {
    let now = view.present.now;
    let last_event = view.position_in_instant();
    last_event.map_or(Action::Navigation(Navigation::Seek(now)), |event| {
        Action::Navigation(Navigation::GoTo(event))
    })
}
