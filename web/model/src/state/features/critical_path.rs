//! Keeps the state of the panel *Where the time goes*, which shows the critical path of one
//! response.
//!
//! The panel shows the response that the visitor has chosen, or otherwise the next response in the
//! run. In the background, it also runs *trials* for each region, which measure the latency with
//! the leader in that region, and with that region's servers down.

use crate::edit::placement::{Placement, placement};
use crate::state::{Controller, Signal, State};
use crate::ui::BottomPanel;
use crate::view::critical_path::{PathPanel, Response};
use quorumscope_engine::replay::slices::{Sliced, advance};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::world::{World, issued_requests};
use quorumscope_export::critical_path::{CriticalPath, Paths};
use quorumscope_scene::overlay::Overlay;
use quorumscope_session::target::Target;
use quorumscope_session::visibility::Fact;
use std::rc::Rc;
use std::task::Poll;

/// The minimum time for which a path stays during playback, so that it can be read, in
/// milliseconds.
const READING_MS: f64 = 1500.0;

/// The state that is kept for a run while the panel is open.
#[derive(Default)]
pub(crate) struct PathState {
    /// The scenario to which the other fields belong.
    scenario: Option<Rc<Scenario>>,
    /// The path that is shown, and the wall time at which it appeared.
    shown: Option<(Rc<CriticalPath>, f64)>,
    /// The shown path, as an overlay for the pictures.
    overlay: Option<Rc<dyn Overlay>>,
    trials: Option<Sliced<'static, Option<Placement>>>,
    placement: Option<Rc<Placement>>,
    /// Whether the view still lacks the results of the trials.
    is_measuring: bool,
    panel: Option<Rc<PathPanel>>,
}

impl PathState {
    pub(crate) fn panel(&self) -> Option<Rc<PathPanel>> {
        self.panel.clone()
    }

    pub(crate) fn overlay(&self) -> Option<&(dyn Overlay + 'static)> {
        self.overlay.as_deref()
    }

    pub(super) const fn is_measuring(&self) -> bool {
        self.is_measuring
    }
}

/// The controller that keeps the panel *Where the time goes* up to date.
pub struct CriticalPaths;

impl Controller for CriticalPaths {
    fn on(&self, state: &mut State, signal: Signal<'_>) {
        match signal {
            Signal::Refreshing => state.track.features.path.panel = refresh(state).map(Rc::new),
            Signal::Advanced => run_trials(state),
            _ => {}
        }
    }
}

/// Continues the trials of regions until they finish or the time for background work is up.
fn run_trials(state: &mut State) {
    let deadline = state.background_deadline();
    let path_state = &mut state.track.features.path;
    while let Some(trials) = &mut path_state.trials {
        if let Poll::Ready(result) = advance(trials) {
            (path_state.trials, path_state.placement) = (None, result.map(Rc::new));
        } else if deadline.passed() {
            break;
        }
    }
}

/// Rebuilds the panel. Returns `None` if the panel is closed, or would reveal something hidden.
fn refresh(state: &mut State) -> Option<PathPanel> {
    let ui = &state.ui;
    let track = &mut state.track;
    if ui.bottom.panel != BottomPanel::Path || !ui.allows(Fact::Chart) {
        track.features.path = PathState::default();
        return None;
    }
    let path_state = &mut track.features.path;
    // A new scenario discards the shown path, and restarts the trials.
    if !(path_state.scenario.as_ref()).is_some_and(|scenario| Rc::ptr_eq(scenario, &track.scenario))
    {
        (path_state.scenario, path_state.shown) = (Some(Rc::clone(&track.scenario)), None);
        path_state.trials = Some(Box::pin(placement(Rc::clone(&track.scenario))));
    }
    path_state.is_measuring = path_state.trials.is_some();
    let panel = (track.session.reader()).with_world(|world| panel(state, world));
    let path_state = &mut state.track.features.path;
    let path = panel.path.clone().ok();
    if path_state.shown.as_ref().map(|shown| shown.0.op) != path.as_ref().map(|path| path.op) {
        path_state.shown = path.clone().map(|path| (path, state.environment.now_ms()));
    }
    path_state.overlay = path.map(|path| path as Rc<dyn Overlay>);
    Some(panel)
}

/// Returns the responses to choose from: those of the selected client, or otherwise all. Later
/// responses are left out while the future is hidden.
fn responses<'a>(
    state: &State,
    world: &'a dyn World,
) -> impl Iterator<Item = (Response, &'a RequestRecord)> + Clone {
    let by_client = &world.event_log().requests[..];
    let chosen_clients = match state.ui.selection.current {
        Some(Target::Node(node))
            if by_client
                .get(node.index())
                .is_some_and(|request| !request.is_empty()) =>
        {
            &by_client[node.index()..=node.index()]
        }
        _ => by_client,
    };
    let until = (!state.ui.allows(Fact::Future)).then(|| state.track.session.now());
    chosen_clients.iter().flatten().filter_map(move |request| {
        let (at, _) = request
            .response
            .filter(|response| until.is_none_or(|now| response.0 <= now))?;
        Some(((at, (request.op.client, request.op.number)), request))
    })
}

/// Chooses a response, and builds the panel for its critical path.
fn panel(state: &State, world: &dyn World) -> PathPanel {
    let path_state = &state.track.features.path;
    let now = state.track.session.now();
    let candidates = responses(state, world);
    // During playback, the shown path stays until there has been time to read it.
    let wanted = match &path_state.shown {
        Some((path, since))
            if state.playback.is_playing() && state.environment.now_ms() - since < READING_MS =>
        {
            Some((path.to, (path.op.client, path.op.number)))
        }
        _ => state.ui.bottom.request.map(|request| (now, request)),
    };
    // Prefer the wanted response, then the next response, and then the last one.
    let chosen = (candidates
        .clone()
        .find(|response| Some(response.0) == wanted))
    .or_else(|| {
        candidates
            .clone()
            .filter(|response| response.0.0 >= now)
            .min_by_key(|response| response.0)
    })
    .or_else(|| candidates.clone().max_by_key(|response| response.0));
    let path = match (chosen, &path_state.shown) {
        (Some((_, record)), Some((path, _))) if path.op == record.op => Ok(Rc::clone(path)),
        (Some(((at, _), record)), _) => (Paths::between(world, record.at, at).of(record))
            .map(Rc::new)
            .ok_or(t!("The events of this request are not in memory. The export of critical paths has them.")),
        _ if world.scenario().membership.clients() == 0 => Err(t!("This run has no clients, so it has no responses.")),
        _ => Err(t!("No request has a response so far.")),
    };
    let chosen = chosen.map(|response| response.0);
    let keys = candidates.clone().map(|response| response.0);
    let slowest = candidates.max_by_key(|(response, record)| response.0.since(record.at));
    let is_over = world.ended() || state.track.steady_since().is_some_and(|since| since <= now);
    let is_lost = |request: &&RequestRecord| {
        request.response.is_none() && (is_over || request.failed.is_some_and(|(at, _)| at <= now))
    };
    // In a lesson, the trials would answer the questions of later steps.
    let may_compare = state.ui.allows(Fact::Future) && state.ui.place.study.is_none();
    PathPanel {
        path,
        previous: keys.clone().filter(|key| Some(*key) < chosen).max(),
        next: keys.filter(|key| Some(*key) > chosen).min(),
        slowest: slowest
            .map(|response| response.0)
            .filter(|key| Some(*key) != chosen),
        unanswered: issued_requests(world).filter(is_lost).count(),
        placement: if may_compare {
            path_state.placement.clone()
        } else {
            None
        },
        is_measuring: path_state.is_measuring,
    }
}
