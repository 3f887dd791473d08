//! Keeps the main settings of a workspace, and searches for the time limit that they need.
//!
//! The workspace keeps the [`Setup`] from the address or from the last move of a slider, together
//! with the run that it describes. The setup counts only while that run is on the stage, so no
//! other change of the run has to report here. For any other run, a link is guessed.
//!
//! A move shows its run at once, with the previous time limit. The search for the right limit then
//! takes slices of the following frames, and amends the move's undo step. These rules keep the
//! result independent of how long the search takes:
//!
//! - A further move of the same slider replaces the search, because it does not need the result.
//! - Any other change of the run builds on the result, and so completes the search first.
//! - Until the search ends, playback does not stop at the provisional end, and no outcome is
//!   explained.
//!
//! The player calls this module, but reaches moves and searches only through an [`Edit`]'s closure
//! and a boxed future. This keeps their code in the features that have sliders.

use super::{Signal, State};
use crate::action::Edit;
use crate::edit::setup::check;
use crate::edit::sliders::{Setup, Sliders, sufficient, with_limit};
use crate::edit::typed_link::{self, Traitors, TypedLink};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::replay::slices::{Sliced, advance, finish};
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{find_in, query_of};
use std::task::Poll;

/// The key of the bookmark for the traitors' behaviour at f = 0, which a packed address cannot
/// hold.
const TRAITORS_BOOKMARK: &str = "traitors";

/// What the main settings remember between two moves.
#[derive(Default)]
pub(crate) struct Settings {
    setup: Option<ForRun<Setup>>,
    search: Option<ForRun<Sliced<'static, Time>>>,
    /// The last preset that was on the stage. Guessing a link tries this preset first.
    preset: Option<String>,
    /// The kind of traitors that was last chosen at f = 0. A run without traitors does not reveal
    /// it.
    next_traitors: Option<Traitors>,
}

/// A value that is valid for only one run.
struct ForRun<T> {
    run: Scenario,
    value: T,
}

impl<T> ForRun<T> {
    fn new(run: &Scenario, value: T) -> Self {
        Self {
            run: run.clone(),
            value,
        }
    }

    fn is_for(&self, run: &Scenario) -> bool {
        // Compare the documents, because a scenario learns details from its run, such as a
        // program's message kinds.
        self.run.canonical() == run.canonical()
    }
}

/// Returns the setup of the run on the stage, if it is known.
fn setup(state: &State) -> Option<&Setup> {
    let kept = state.edits.settings.setup.as_ref()?;
    kept.is_for(&state.track.scenario).then_some(&kept.value)
}

/// Reads the settings from the address, whose run must be on the stage.
pub(super) fn read_address(state: &mut State) {
    let query = query_of(&state.address.url);
    let run = &*state.track.scenario;
    let is_packed = find_in(&state.address.url).is_some();
    let setup = if is_packed {
        None
    } else {
        Setup::from_query(&query, run)
    };
    let preset = typed_link::get(&query, "preset").or(state.track.preset.map(|preset| preset.name));
    let bookmark = query_of(&state.bookmarks.get(TRAITORS_BOOKMARK).unwrap_or_default());
    state.edits.settings = Settings {
        setup: setup.map(|setup| ForRun::new(run, setup)),
        // Keep the search, because a slider may have moved before the code for links arrived.
        search: state.edits.settings.search.take(),
        preset: preset.map(String::from),
        next_traitors: Traitors::from_query(&query, run).or(Traitors::from_query(&bookmark, run)),
    };
}

/// Returns the query that opens the run on the stage, if parameters can express that run.
pub(super) fn query(state: &State) -> Option<String> {
    // If the setup's own base cannot express the run, as for a preset with another loss, another
    // base may fit.
    setup(state).and_then(Setup::to_query).or_else(|| {
        let preset = state.edits.settings.preset.as_deref();
        Some(TypedLink::guess(&state.track.scenario, preset)?.query())
    })
}

/// Records that the run on the stage is the preset called `name`.
pub(super) fn note_preset(state: &mut State, name: &str) {
    state.edits.settings.preset = Some(name.into());
}

/// Resets the settings for another system, which opens with `preset`.
pub(super) fn reset(state: &mut State, preset: Option<&str>) {
    state.bookmarks.set(TRAITORS_BOOKMARK, "");
    state.edits.settings = Settings {
        preset: preset.map(String::from),
        ..Settings::default()
    };
}

/// Applies an edit to `before`, and returns the new, valid scenario and whether a main setting has
/// moved. The caller puts the scenario on the stage. A refused edit changes no setting.
pub(super) fn edit(
    state: &mut State,
    edit: &Edit,
    before: &Scenario,
) -> Result<(Scenario, bool), Problem> {
    let sliders = Sliders {
        setup: setup(state),
        preset: state.edits.settings.preset.as_deref(),
        next_traitors: state.edits.settings.next_traitors.as_ref(),
        keeps_limit: state.ui.place.study.is_some(),
    };
    let edited = (edit.change)(before, &sliders)?;
    let run = edited.scenario;
    check(&run)?;
    if let Some(setup) = edited.setup {
        if let Some(traitors) = setup.traitors().filter(|traitor| traitor.count == 0) {
            remember_traitors(state, traitors);
        }
        state.edits.settings.setup = Some(ForRun::new(&run, setup));
    }
    state.edits.settings.search = edited.search.map(|search| ForRun::new(&run, search));
    Ok((run, edited.is_main))
}

fn remember_traitors(state: &mut State, traitors: &Traitors) {
    state.edits.settings.next_traitors = Some(traitors.clone());
    // The bookmark belongs to the visitor's own run, so a lesson does not write it.
    if state.ui.place.study.is_none() {
        let query = typed_link::query(&traitors.words(0));
        state.bookmarks.set(TRAITORS_BOOKMARK, &query);
    }
}

/// Starts the search for the time limit of a run that has just been opened with the settings of
/// another system.
pub(super) fn begin_search(state: &mut State, run: &Scenario) {
    state.edits.settings.search = Some(ForRun::new(run, Box::pin(sufficient(run.clone()))));
}

/// Returns whether the time limit is provisional, because the search is still running.
pub(super) const fn is_searching(state: &State) -> bool {
    state.edits.settings.search.is_some()
}

/// Gives the search its share of a frame, and at least one slice. Returns true if the search has
/// just ended.
pub(super) fn continue_search(state: &mut State) -> bool {
    if state.paints_first {
        return false;
    }
    let Some(mut search) = state.edits.settings.search.take() else {
        return false;
    };
    let deadline = state.background_deadline();
    loop {
        if let Poll::Ready(until) = advance(&mut search.value) {
            if search.is_for(&state.track.scenario) {
                set_limit(state, until);
            }
            return true;
        }
        if deadline.passed() {
            state.edits.settings.search = Some(search);
            return false;
        }
    }
}

/// Completes the search at once, before a change that builds on its result.
pub(super) fn finish_search(state: &mut State) {
    if let Some(search) = state.edits.settings.search.take()
        && search.is_for(&state.track.scenario)
        && set_limit(state, finish(search.value))
    {
        // A fault is injected at the current instant, so finish the seek back to that instant.
        state.track.session.continue_move(&mut || true);
    }
}

/// Changes the time limit of the run on the stage, as part of the last undo step. Returns false if
/// the run already has that limit.
fn set_limit(state: &mut State, until: Time) -> bool {
    let before = &*state.track.scenario;
    if until == before.until {
        return false;
    }
    let run = with_limit(before, until);
    if let Some(kept) = &mut state.edits.settings.setup
        && kept.is_for(before)
    {
        kept.run.until = until;
        kept.value.limit.until = until;
    }
    let session = &mut state.track.session;
    let now = session.destination();
    let is_unrelated = session.last_change().is_unrelated;
    session.amend(&run);
    if is_unrelated {
        session.mark_unrelated();
    }
    session.seek(now.min(until));
    state.continue_seek();
    // Do not restart playback. It continues towards the rest that the move asked for, which may now
    // lie elsewhere.
    let deadline = state.background_deadline();
    state.track.on_run_changed(&mut || !deadline.passed());
    state.signal(Signal::RunChanged);
    true
}
