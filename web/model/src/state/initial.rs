//! Builds the state with which the page opens, from the options in its address and the run that
//! `startup` has already begun.

use super::controller::LoadState;
use super::features::links;
use super::history::AddressState;
use super::panels;
use super::startup::Startup;
use super::track::Track;
use super::workspace::Owner;
use super::{Effect, Environment, State, view_model};
use crate::address;
use crate::address::options::{Options, from_seconds};
use crate::place::Place;
use crate::ui::{BottomPanel, Content, Panel};
use crate::view::interface::{
    BottomState, Dialogs, FaultTools, Preferences, Selection, SideState, Timeline, Ui, Viewport,
};
use crate::view::mode::{Appearance, Mode};
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::narrator::Level;
use quorumscope_scene::spacetime::Window;
use quorumscope_scene::theme::Theme;
use quorumscope_session::exercise::Concealment;
use quorumscope_session::step::StepUnit;
use std::rc::Rc;

impl State {
    /// Creates the state around the run that the page started with. The first update completes the
    /// view.
    #[must_use]
    pub fn new(startup: Startup, environment: Rc<dyn Environment>) -> Self {
        let mut track = Track::of(startup.session);
        let playback = startup.playback;
        let options = startup.options;
        track.baseline.speed = startup.requested.speed.unwrap_or(track.baseline.speed);
        track.annotated = startup
            .requested
            .annotated
            .clone()
            .unwrap_or(track.annotated);
        let ui = ui(
            &options,
            &track.scenario,
            startup.reduced_motion,
            environment.theme(),
        );
        let mut state = Self {
            view: Rc::new(view_model::initial(&track, &playback, &ui)),
            loading: LoadState {
                opening: Some(startup.requested),
                parser_failed: startup.parser_failed,
                ..LoadState::default()
            },
            effects: vec![Effect::Shortcuts(!options.no_shortcuts)],
            notice: startup.notice,
            compared: Default::default(),
            edits: Default::default(),
            pictures: Default::default(),
            lesson: Default::default(),
            narration: Default::default(),
            pointers: Default::default(),
            address: AddressState {
                url: environment.address(),
                ..AddressState::default()
            },
            bookmarks: Default::default(),
            workspaces: Default::default(),
            rendered_at: 0.0,
            background_ends: None.into(),
            paints_first: false,
            track,
            playback,
            ui,
            options,
            environment,
        };
        state.ui.mode.is_bare =
            !state.is_framed() && address::is_plain(&state.environment.address());
        panels::restore_hint(&mut state);
        // Restore the visitor's saved panels only on a bare address, because a link describes its
        // own view.
        if state.ui.mode.is_bare {
            panels::restore_side_panel(&mut state);
            panels::restore_bottom_panel(&mut state);
        }
        state.ui.side.panel = state.ui.shown_panel().unwrap_or(Panel::Overview);
        state.on_run_changed();
        // A read-only page opens no lesson.
        if state.options.lesson.is_some() && !state.options.locked {
            state.workspaces.owner = Owner::Nobody;
            let link = state.environment.address().into();
            links::follow_lesson(&mut state, link);
        }
        state
    }
}

fn appearance(options: &Options) -> Appearance {
    match options.figure {
        Some(_) => Appearance::Figure,
        None if options.embed => Appearance::Player,
        None => Appearance::Page,
    }
}

/// Returns the initial UI state for the URL's options.
fn ui(options: &Options, scenario: &Scenario, reduced_motion: bool, theme: Theme) -> Ui {
    let names_panel = first_panel(options) != Panel::Overview;
    Ui {
        mode: Mode {
            appearance: appearance(options),
            has_sliders: options.shows_sliders() && appearance(options) != Appearance::Page,
            hides_side: options.is_bare_frame() && !names_panel,
            hides_bottom: options.embed && !options.shows_bottom_panel(),
            hidden: options.hidden.as_slice().into(),
            locked: options.locked,
            concealment: Concealment::secret_if(options.hides_faults),
            is_bare: false,
        },
        preferences: Preferences {
            level: Level::Summary,
            language: None,
            theme,
            reduced_motion,
            shortcuts: !options.no_shortcuts,
            has_broken: false,
            projector: options.projector,
        },
        viewport: Viewport::UNMEASURED,
        selection: Selection::default(),
        side: SideState {
            panel: first_panel(options),
            expanded: Vec::new(),
            latencies: Vec::new(),
            original: None,
            scenario_chosen: false,
            term: None,
            returns_to_overview: false,
        },
        bottom: first_bottom(options, scenario),
        timeline: Timeline {
            hovered: None,
            loop_range: options
                .loop_range
                .map(|(from, to)| (from_seconds(from), from_seconds(to)))
                .unzip(),
            step_unit: StepUnit::Event,
        },
        tools: FaultTools::default(),
        dialogs: Dialogs::default(),
        comparison: options.view.comparison.clone(),
        place: Place::EXPLORE,
    }
}

/// Returns the side panel that the address names, or otherwise the overview.
fn first_panel(options: &Options) -> Panel {
    let mut other_panels = Panel::ALL
        .iter()
        .copied()
        .filter(|panel| *panel != Panel::Overview);
    let named = other_panels.find(|panel| options.names_view(panel.name()));
    named.unwrap_or(Panel::Overview)
}

/// Returns the state of the panel below the stage on a newly opened page.
pub(super) fn first_bottom(options: &Options, scenario: &Scenario) -> BottomState {
    let window = Window::initial(scenario, scenario.latency.sampled_mean());
    BottomState {
        cost: options.view.tabs.cost,
        ..BottomState::new(first_bottom_panel(options, scenario), window)
    }
}

/// Returns the bottom panel that the URL selects, or otherwise the system's default.
fn first_bottom_panel(options: &Options, scenario: &Scenario) -> BottomPanel {
    // The scenario decides which chart opens, so the charts are left to the default below.
    let named_panels = BottomPanel::ALL.iter().copied().filter(|panel| {
        options.names_view(panel.name()) && !matches!(panel, BottomPanel::Chart(_))
    });
    // If several views are named, the first in the table of views opens, but any other view is
    // preferred to an analysis.
    let chosen = named_panels.min_by_key(|panel| panel.content() == Content::Analysis);
    let wants = |name| options.views.contains(&name);
    match chosen {
        Some(panel) => panel,
        None if !options.shows_bottom_panel() || wants("stage") && !wants("charts") => {
            BottomPanel::Hidden
        }
        None => BottomPanel::default_visible(scenario, &options.hidden, options.hides_faults),
    }
}
