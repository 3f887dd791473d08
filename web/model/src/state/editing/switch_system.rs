//! Switches the page to another system, which gets its own run, speed and chart.

use crate::action::Change;
use crate::edit::setup::transfer::transferred;
use crate::edit::setup::{byzantine_nodes, opening_run};
use crate::state::editing;
use crate::state::follow::{Cue, follow};
use crate::state::narration::notes;
use crate::state::panels;
use crate::state::speed;
use crate::state::workspace;
use crate::state::{State, settings};
use crate::ui::{Notice, Panel};
use crate::view::interface::{BottomState, Selection};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::comparable::family;
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_session::playback::{Pace, PlaybackCommand};
use quorumscope_session::visibility::Fact;
use quorumscope_systems as systems;
use std::rc::Rc;

/// Switches to the system called `name` and plays its opening run, loading the system first if
/// necessary.
///
/// Within a family of related systems, the settings that the user has chosen are carried over. Undo
/// brings the earlier run back.
pub(crate) fn change_system(state: &mut State, name: &Rc<str>) {
    let preset = registry::system(name).opening().preset;
    let absent = match preset {
        Some(_) => registry::system(name).missing_to_show(),
        None => registry::system(name).missing_to_run(),
    };
    if let Some(absent) = absent {
        return state.load_then(absent, Change::System(Rc::clone(name)).into());
    }
    let Some(spec) = systems::find(name) else {
        return;
    };
    let from = &state.track.scenario;
    // Only the user's own settings are carried over. Those of a lesson, or of a preset without an
    // attack, were chosen by an author.
    let has_user_settings = state.ui.place.study.is_none()
        && state.ui.allows(Fact::Script)
        && (state.track.preset.is_none() || !byzantine_nodes(from).is_empty());
    let is_related = from.spec != spec && family(name).contains(&from.spec.name);
    let (scenario, left_behind) = if has_user_settings && is_related {
        transferred(from, spec)
    } else {
        (opening_run(spec), Vec::new())
    };
    leave_system(state);
    settings::reset(state, preset);
    state.ui.side.scenario_chosen = false;
    editing::open_scenario(state, &scenario);
    if has_user_settings && is_related {
        settings::begin_search(state, &scenario);
    }
    if !left_behind.is_empty() {
        state.notice = Some(Notice::info(t!(
            "Not carried over to this system: {names}. Undo restores the earlier run.",
            names = left_behind.join("; ")
        )));
    }
    // An opening run has no outcome to skip to. With reduced motion, the page therefore shows its
    // start, as the run's link does.
    follow(
        state,
        if scenario == opening_run(spec) {
            Cue::Passage(Time::ZERO, Time::ZERO)
        } else {
            Cue::Story
        },
    );
    panels::restore_bottom_panel(state);
}

/// Closes what belongs to the current system: the course, a comparison, a loop and the speed.
pub(crate) fn leave_system(state: &mut State) {
    workspace::explore(state);
    if matches!(
        state.ui.side.panel,
        Panel::Lesson | Panel::Comparison | Panel::Inspect | Panel::Audit
    ) {
        state.ui.side.panel = Panel::Overview;
    }
    state.ui.comparison = None;
    state.compared.clear();
    notes::update_min_end(state);
    (state.ui.timeline.loop_range, state.ui.tools.partitioning) = ((None, None), false);
    state.playback.apply(PlaybackCommand::RestorePace(
        Pace::Steady,
        state.playback.rate(),
    ));
    state.playback.apply(PlaybackCommand::ForgetSpeed);
}

/// Clears the state that referred to the nodes and charts of the previous system.
pub(crate) fn on_system_changed(state: &mut State) {
    state.track.session.show_ghost(false);
    let ui = &mut state.ui;
    ui.selection = Selection::default();
    ui.bottom = BottomState::new(ui.bottom.panel, ui.bottom.window);
    (ui.tools.fault, ui.tools.draft, state.edits.action_error) = (None, None, None);
    speed::fit_speed(state);
}
