//! Draws a figure's two runs in one picture, for both its canvas and its still image.
//!
//! Each run gets one half, with a title and a verdict. Both halves show the same kind of picture:
//! the stage, a chart or the space-time diagram.

use crate::state::State;
use crate::ui::{BottomPanel, Part};
use crate::view::figure::{FigureView, TwinSide};
use crate::view::{Ui, View};
use quorumscope_engine::declarations::chart::Plot;
use quorumscope_engine::t;
use quorumscope_scene::spacetime::{Sources, Window, plain, spacetime};
use quorumscope_scene::stage::draw_stage;
use quorumscope_scene::stage_view::StageView;
use quorumscope_scene::twins::{Halves, Heading, TwinContent, absent};
use quorumscope_scene::{Scene, chart};

/// Returns the panel that replaces the two stages, or `Hidden` if the stages are shown.
fn panel(ui: &Ui) -> BottomPanel {
    if ui.mode.hidden.contains(&Part::Stage) {
        ui.bottom.panel
    } else {
        BottomPanel::Hidden
    }
}

/// Returns the title and the verdict of one run. The verdict appears only at the last step.
fn heading<'a>(side: &'a TwinSide, figure: &FigureView) -> Heading<'a> {
    let is_at_point = figure.is_current && figure.lead_step().is_none();
    let verdict = side.verdict.as_ref().filter(|_| is_at_point);
    Heading {
        title: &side.title,
        verdict: verdict.map(|(holds, text)| (*holds, &text[..])),
    }
}

/// Draws both runs. Returns `None` until their steps are known.
pub fn draw(state: &mut State, figure: &FigureView, size: (f32, f32)) -> Option<Scene> {
    let instant = figure.instant.as_ref()?;
    let sides = instant.sides.as_deref()?;
    let panel = panel(&state.ui);
    let has_verdicts = sides.iter().any(|side| side.verdict.is_some());
    let content = match panel {
        BottomPanel::Hidden if state.track.present.board.is_vote_table() => TwinContent::Table,
        BottomPanel::Hidden => TwinContent::Stage,
        _ => TwinContent::Plot,
    };
    let halves = Halves::of(size, content, has_verdicts);
    let size = halves.picture_size();
    let pictures = match panel {
        BottomPanel::Hidden => stages(state, figure, sides, size)?,
        BottomPanel::Chart(_) => {
            let plots = plots(&state.view);
            let draw = |side: usize| {
                Some(chart::compared_chart(
                    plots[side]?,
                    state.track.features.chart.fixed_axes().or(plots[1 - side]),
                    size,
                    None,
                ))
            };
            let lacking = || absent(t!("This chart cannot show this run."), size);
            [0, 1].map(|side| draw(side).unwrap_or_else(lacking))
        }
        _ => diagrams(state, figure, size)?,
    };
    Some(halves.draw(
        pictures,
        &sides.each_ref().map(|side| heading(side, figure)),
    ))
}

fn plots(view: &View) -> [Option<&Plot>; 2] {
    let second = view.comparison.as_ref().and_then(|run| run.plot.as_deref());
    [view.plot.as_deref(), second]
}

/// Draws the stage of each run, with the spotlight of the current step.
fn stages(
    state: &State,
    figure: &FigureView,
    sides: &[TwinSide; 2],
    size: (f32, f32),
) -> Option<[Scene; 2]> {
    let presents = [&state.track.present, &state.compared.second()?.present];
    let caches = &state.track.features.twin.layouts;
    let layouts = [0, 1].map(|side| caches[side].get(size, presents[side]));
    let is_resting = !figure.is_moving && !state.playback.is_playing();
    Some([0, 1].map(|side| {
        let spotlight = sides[side].spotlights.get(figure.step);
        let view = StageView {
            is_figure: true,
            is_resting,
            spotlight: spotlight.filter(|_| figure.is_current),
            fact_micros: f64::INFINITY,
            ..state.stage_view()
        };
        draw_stage(presents[side], &layouts[side], &view)
    }))
}

/// Draws the space-time diagram of each run, on the same time axis.
fn diagrams(state: &mut State, figure: &FigureView, size: (f32, f32)) -> Option<[Scene; 2]> {
    let instant = figure.instant.as_ref()?;
    let sides = instant.sides.as_deref()?;
    let track = &state.track;
    let second = state.compared.second_mut()?;
    let now = track.session.now();
    let reader = second.session.reader();
    second.marks.update(&reader);
    let window = Window::over(instant.start, instant.at, &track.marks.scale);
    let second = &*second;
    Some(track.session.reader().event_log(|first_log| {
        reader.event_log(|second_log| {
            let sources = [
                Sources::plain(
                    &track.scenario,
                    &track.present,
                    first_log,
                    &track.marks,
                    now,
                ),
                Sources::plain(
                    &second.scenario,
                    &second.present,
                    second_log,
                    &second.marks,
                    now,
                ),
            ];
            let sources = [0, 1].map(|side| Sources {
                visibility: sources[side].visibility.in_figure(now < instant.at),
                spotlight: sides[side].spotlights.get(figure.step),
                ..sources[side]
            });
            let plain = plain::draw_twins(&sources, &(instant.start..instant.at), size);
            plain.unwrap_or_else(|| {
                sources
                    .each_ref()
                    .map(|side_sources| spacetime(side_sources, window, size))
            })
        })
    }))
}

/// Describes the picture for a reader who cannot see it.
#[must_use]
pub fn describe(view: &View, figure: &FigureView) -> String {
    let sides = (figure.instant.as_ref()).and_then(|instant| instant.sides.as_deref());
    let Some((sides, second)) = sides.zip(view.comparison.as_ref()) else {
        return view.title();
    };
    let runs = [
        (&*view.scenario, &*view.present),
        (&*second.scenario, &*second.present),
    ];
    let halves = [0, 1].map(|side| {
        let Heading { title, verdict } = heading(&sides[side], figure);
        let (scenario, present) = runs[side];
        let picture_text =
            view.describe_picture(panel(&view.ui), scenario, present, plots(view)[side]);
        let verdict = verdict.map_or_else(String::new, |(_, text)| format!(" {text}."));
        format!("{title}.{verdict} {picture_text}")
    });
    halves.join(" ")
}
