//! Keeps the written account of the run on the stage. Its steps are the captions, playback rests on
//! its point, and that point closes the run.
//!
//! A demo has its passages instead of steps. A violation is told by the narrator and its reason,
//! unless an opening stages it; beyond its system's bound, the point explains it.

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

/// The search for one run's written account.
#[derive(Default)]
pub(crate) enum Proof {
    #[default]
    NotBegun,
    Running(Sliced<'static, Option<Account>>),
    Done(Option<Box<FoundAccount>>),
}

/// An account, and how much of it the page tells before the end of the run.
pub(crate) struct FoundAccount {
    account: Account,
    shows_steps: bool,
    /// Whether its point is told as the cause of a violation, or at a rest without a story.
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

/// Whether the page may tell an account during playback. A lesson, an author's notes and a figure
/// have their own words, and one account cannot speak for two runs.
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

/// The account whose steps the page tells, once it is proved.
pub(crate) fn shown_account(state: &State) -> Option<&Account> {
    let found = state.track.features.account.found()?;
    (found.shows_steps && is_wanted(state)).then_some(&found.account)
}

/// The account of a run beyond its system's bound, if only its point is told.
pub(crate) fn beyond_bound(state: &State) -> Option<&Account> {
    let found = state.track.features.account.found()?;
    (found.is_beyond_bound && is_wanted(state)).then_some(&found.account)
}

/// The account whose point closes the run. A point about one instant would give away a lesson's
/// next answer, and notes have their own place.
pub(super) fn closing(state: &State) -> Option<&Account> {
    let account = &state.track.features.account.found()?.account;
    (account.concludes || is_wanted(state)).then_some(account)
}

/// Continues the proof, until it is done or the time for background work is up.
pub(super) fn work(state: &mut State) {
    if matches!(state.track.features.account, Proof::Done(_)) {
        return;
    }
    let proof = std::mem::take(&mut state.track.features.account);
    // Only its steps are needed before the end. One step of a user's program can take a frame.
    let scenario = Rc::clone(&state.track.scenario);
    let is_ours = !scenario.spec.is_programmable() || state.track.preset.is_some();
    let is_early = is_wanted(state) && is_ours;
    let is_due = is_early || state.ui.allows(Fact::Outcome) && follow::is_over(state);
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
            Poll::Ready(account) => break Proof::Done(account.map(|own| found(state, own))),
            Poll::Pending if deadline.passed() => break Proof::Running(work),
            Poll::Pending => {}
        }
    };
}

fn found(state: &State, account: Account) -> Box<FoundAccount> {
    let scenario = &state.track.scenario;
    let opening = registry::system(scenario.spec.name).opening().preset;
    let is_opening = opening.is_some_and(|name| account.presets.contains(&name));
    let has_passages = Presentation::of(scenario).plays_whole();
    let shows_steps = (account.concludes
        || matches!(account.source, PointSource::Preset | PointSource::Count))
        && !account.lead.is_empty()
        && !has_passages
        && (is_opening || !account.has_violation);
    let bound = bound(scenario);
    let is_beyond = bound.is_some_and(|bound| !bound.holds);
    Box::new(FoundAccount {
        is_beyond_bound: is_beyond && account.concludes && !shows_steps && !has_passages,
        shows_steps,
        account,
    })
}
