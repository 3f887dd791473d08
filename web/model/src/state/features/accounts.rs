//! Finds the written account of the run on the stage, and decides how much of it the page tells.
//!
//! An *account* explains a run in a few captioned steps, which lead to its *point*. The steps
//! become the captions, playback rests on the point, and the point closes the run. A written
//! account applies only if its claims hold in this run, so it is proved in the background, one time
//! slice at a time.
//!
//! The steps are not always told. A demo has its own passages instead. A violation is told by the
//! narrator and its reason, unless the run is the system's opening preset. If the run has more
//! faults than the system's bound allows, the point explains the violation.

use crate::state::{State, follow, settings};
use crate::ui::Part;
use quorumscope_engine::declarations::account::{Account, PointSource};
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices::{Sliced, advance};
use quorumscope_explain::account;
use quorumscope_session::visibility::Fact;
use quorumscope_systems::{Presentation, bound};
use std::rc::Rc;
use std::task::Poll;

/// The progress of the search for one run's written account.
#[derive(Default)]
pub(crate) enum Proof {
    #[default]
    NotBegun,
    Running(Sliced<'static, Option<Account>>),
    Done(Option<Box<FoundAccount>>),
}

/// An account, and how much of it the page tells before the run ends.
pub(crate) struct FoundAccount {
    account: Account,
    shows_steps: bool,
    /// Whether the run exceeds its system's bound and only the point is told: as the cause of a
    /// violation, or at a rest without a story.
    is_beyond_bound: bool,
}

impl Proof {
    pub(crate) const fn is_working(&self) -> bool {
        matches!(self, Self::Running(_))
    }

    fn found(&self) -> Option<&FoundAccount> {
        match self {
            Self::Done(found) => found.as_deref(),
            _ => None,
        }
    }
}

/// Returns whether the page may tell an account during playback.
///
/// A lesson, an author's notes and a figure have their own words. A comparison has no account,
/// because one account cannot describe two runs.
fn is_wanted(state: &State) -> bool {
    let ui = &state.ui;
    ui.allows(Fact::Outcome)
        && ui.mode.abilities().has_timeline
        && ui.place.study.is_none()
        && !ui.shows_cards()
        && !ui.mode.hidden.contains(&Part::Caption)
        && !state.has_comparison()
        && !state.narration.notes.narrate()
}

/// Returns the account whose steps the page tells, once the account has been proved.
pub(crate) fn shown_account(state: &State) -> Option<&Account> {
    let found = state.track.features.account.found()?;
    (found.shows_steps && is_wanted(state)).then_some(&found.account)
}

/// Returns the account of a run beyond its system's bound, if only its point is told.
pub(crate) fn beyond_bound(state: &State) -> Option<&Account> {
    let found = state.track.features.account.found()?;
    (found.is_beyond_bound && is_wanted(state)).then_some(&found.account)
}

/// Returns the account whose point closes the run.
///
/// A point that is about one instant is used only where accounts are told during playback. It would
/// give away a lesson's next answer, and notes have their own place.
pub(super) fn closing(state: &State) -> Option<&Account> {
    let account = &state.track.features.account.found()?.account;
    (account.concludes || is_wanted(state)).then_some(account)
}

/// Continues proving the account, until the proof is done or the time for background work is up.
pub(super) fn work(state: &mut State) {
    if matches!(state.track.features.account, Proof::Done(_)) {
        return;
    }
    let proof = std::mem::take(&mut state.track.features.account);
    // Only the account's steps are needed before the run ends. The proof for a user's program waits
    // until then, because one step of such a program can take a whole frame.
    let scenario = Rc::clone(&state.track.scenario);
    let is_quick_to_prove = !scenario.spec.is_programmable() || state.track.preset.is_some();
    let is_needed_early = is_wanted(state) && is_quick_to_prove;
    let is_due = is_needed_early || state.ui.allows(Fact::Outcome) && follow::is_over(state);
    if !is_due || settings::is_searching(state) {
        return;
    }
    let mut work = match proof {
        Proof::Running(work) => work,
        _ => Box::pin(async move { account::written(&scenario.without_commentary()).await }),
    };
    let deadline = state.background_deadline();
    state.track.features.account = loop {
        match advance(&mut work) {
            Poll::Ready(account) => break Proof::Done(account.map(|proved| found(state, proved))),
            Poll::Pending if deadline.passed() => break Proof::Running(work),
            Poll::Pending => {}
        }
    };
}

/// Decides which parts of a proved account the page tells.
fn found(state: &State, account: Account) -> Box<FoundAccount> {
    let scenario = &state.track.scenario;
    let opening_preset = registry::system(scenario.spec.name).opening().preset;
    let is_opening = opening_preset.is_some_and(|name| account.presets.contains(&name));
    let has_passages = Presentation::of(scenario).plays_whole();
    let shows_steps = (account.concludes
        || matches!(account.source, PointSource::Preset | PointSource::Count))
        && !account.lead.is_empty()
        && !has_passages
        && (is_opening || !account.has_violation);
    let bound = bound(scenario);
    let exceeds_bound = bound.is_some_and(|bound| !bound.holds);
    Box::new(FoundAccount {
        is_beyond_bound: exceeds_bound && account.concludes && !shows_steps && !has_passages,
        shows_steps,
        account,
    })
}
