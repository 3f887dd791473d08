//! Draws the still of a figure, which is its static picture.
//!
//! The still is drawn by a real `State` without a browser, moved to the figure's key instant. It
//! therefore uses the same drawing code as the live figure.

use super::{SIZE, Snippet};
use crate::action::{External, Navigation};
use crate::address::RequestedRun;
use crate::address::link_view::LinkView;
use crate::address::options::Options;
use crate::state::features::charts::{Charts, axes, axes_partner};
use crate::state::features::comparison::comparison_lags;
use crate::state::features::diagram::{self, Diagram};
use crate::state::features::twin::{self, Twinning};
use crate::state::startup::Startup;
use crate::state::still::{Headless, TICK_MS, finish_seek};
use crate::state::{State, update};
use crate::ui::{BottomPanel, Part, TableKind};
use crate::view::figure::{FigureView, KeyInstant};
use crate::view::table_figure::hooks;
use quorumscope_engine::replay::slices::pause;
use quorumscope_engine::t;
use quorumscope_scene::layout::Layout;
use quorumscope_scene::phase_bar::PhaseBar;
use quorumscope_scene::stage::draw_stage;
use quorumscope_scene::stage_view::StageView;
use quorumscope_scene::svg::themed::Drawing;
use quorumscope_scene::{Scene, chart};
use quorumscope_systems::comparison::title_alone;
use std::rc::Rc;

/// The widths for which the still is drawn, in CSS pixels: a column of text, and a phone.
const WIDTHS: [f32; 2] = [SIZE.0 as f32, 360.0];
/// The height of the phase bar, in CSS pixels.
const PHASES: f32 = 36.0;

/// The picture of a figure at one instant.
pub(super) struct Still {
    /// The drawing for each width, the widest first.
    pub(super) drawings: Vec<Drawing>,
    pub(super) sentence: String,
    /// A description of the picture, for a reader who cannot see it.
    pub(super) description: String,
    /// The title of the run.
    pub(super) title: String,
}

impl Still {
    /// Draws the still of a figure at its key instant.
    pub(super) async fn of(snippet: &Snippet) -> Self {
        if let Some(kind) = snippet.table() {
            return Self::of_table(snippet, kind).await;
        }
        let instant = &match &snippet.live_steps {
            Some(live_steps) => live_steps.clone(),
            None => snippet.request().find_steps().await,
        };
        let mut state = page_at(snippet, instant).await;
        let view = Rc::clone(&state.view);
        let preset_title = snippet.preset.and_then(title_alone);
        let title = view
            .given_title()
            .or(preset_title.map(|title| t(title).into()))
            .unwrap_or_else(|| view.title_alone());
        let figure = FigureView::at_point(instant.clone());
        let description = match snippet.twin {
            Some(_) => twin::picture::describe(&view, &figure),
            None => view.describe_picture(
                snippet.panel,
                &view.scenario,
                &view.present,
                view.plot.as_deref(),
            ),
        };
        axes::fix(&mut state, instant.at, &snippet.ranges).await;
        let sizes = WIDTHS.into_iter().zip(snippet.picture_heights());
        let drawings = Vec::from_iter(sizes.map(|(width, height)| Drawing {
            width,
            height,
            scenes: match twin::picture::draw(&mut state, &figure, (width, height)) {
                Some(twin_scene) => vec![(twin_scene, 0.0)],
                None => draw(&state, instant, (width, height)),
            },
        }));
        Self {
            drawings,
            sentence: instant.sentence.to_string(),
            description,
            title,
        }
    }

    /// Draws the still of a figure that shows a table. Waits until the table's code has been
    /// installed.
    async fn of_table(snippet: &Snippet, kind: TableKind) -> Self {
        let table = loop {
            match hooks::installed(kind) {
                Some(table) => break table,
                None => pause().await,
            }
        };
        let instant = match &snippet.live_steps {
            Some(live_steps) => live_steps.clone(),
            None => table.find_steps(snippet.request(), None).await,
        };
        let now = instant.at;
        let figure = FigureView::at_point(instant);
        let sizes = WIDTHS.into_iter().zip(snippet.picture_heights());
        Self {
            drawings: Vec::from_iter(sizes.map(|(width, height)| Drawing {
                width,
                height,
                scenes: vec![(table.draw(&figure, now, (width, height)), 0.0)],
            })),
            sentence: figure.sentence().into(),
            description: table.describe(&figure).unwrap_or_default(),
            title: kind.title().into(),
        }
    }
}

/// Returns a page that has come to rest at the key instant, with the figure's panel open.
async fn page_at(snippet: &Snippet, instant: &KeyInstant) -> State {
    let environment = Rc::new(Headless {
        tick: TICK_MS,
        ..Headless::default()
    });
    let run = RequestedRun {
        scenario: snippet.scenario.clone(),
        view: LinkView::at(instant.at),
        ..RequestedRun::default()
    };
    let startup = Startup::of(Options::default(), Ok(run), &*environment);
    let mut state = State::new(startup, environment);
    state.ui.bottom.panel = snippet.panel;
    state.track.session.set_callouts(instant.callouts);
    state.track.session.set_staging(snippet.staging.clone());
    state.install(0, &Diagram);
    state.install(1, &Charts);
    if let Some((twin, sides)) = snippet.twin.as_ref().zip(instant.sides.as_ref()) {
        let pairing = &mut state.track.features.twin;
        pairing.show(Some(Rc::clone(&twin.run)));
        pairing.callouts = sides[1].callouts;
        if snippet.panel != BottomPanel::Hidden {
            state.ui.mode.hidden = [Part::Stage].into();
        }
        // The twin may end later than the first run.
        state.track.session.set_min_end(instant.at);
        state.navigate(&Navigation::PauseAt(instant.at));
        state.install(2, &Twinning);
    }
    finish_seek(&mut state).await;
    // Wait for two idle frames, because the frame after the last work fits the diagram and the
    // chart to its result.
    let mut idle_frames = 0;
    while idle_frames < 2 {
        drop(update(&mut state, External::Frame(0.0).into()));
        state.refresh();
        pause().await;
        let session = &state.track.session;
        let features = &state.track.features;
        let is_working = session.busy() || session.is_precomputing() || features.has_news();
        let is_working = is_working || comparison_lags(&state);
        idle_frames = if is_working { 0 } else { idle_frames + 1 };
    }
    state
}

/// Returns the scenes of the picture, each with its distance from the top.
fn draw(state: &State, instant: &KeyInstant, (width, height): (f32, f32)) -> Vec<(Scene, f32)> {
    let view = &state.view;
    if state.ui.bottom.panel == BottomPanel::SpaceTime {
        let scene = diagram::scene_resting_at(
            state,
            Some(instant),
            Some(&instant.spotlight),
            (width, height),
        );
        return vec![(scene, 0.0)];
    }
    if let Some(plot) = &view.plot {
        return vec![(
            chart::compared_chart(plot, axes_partner(state).as_deref(), (width, height), None),
            0.0,
        )];
    }
    let phase_bar_height = if view.phases.is_empty() { 0.0 } else { PHASES };
    let phase_bar = PhaseBar {
        present: Rc::clone(&view.present),
        phases: Rc::clone(&view.phases),
        verdict: None,
    };
    let layout = Layout::of((width, height - phase_bar_height), &view.present);
    let as_figure = StageView {
        is_figure: true,
        is_resting: true,
        spotlight: Some(&instant.spotlight),
        ..StageView::still(view.present.now)
    };
    let stage = draw_stage(&view.present, &layout, &as_figure);
    vec![(stage, phase_bar_height), (phase_bar.arrows(width), 0.0)]
}
