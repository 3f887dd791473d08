//! Proves the written account of the whole run, whose steps are then the captions and whose point
//! is where playback rests.
//!
//! An account reads a run that has ended, so a second world runs ahead in slices. A demo has its
//! passages instead, and a violation is told by the narrator and its reason, unless an opening stages it.
//! Beyond its system's bound, the account's point explains it.

use crate::narration::account::{self, MAX_EVENTS};
use crate::run::session::point::Recording;
use crate::state::{State, settings};
use crate::ui::Part;
use crate::visibility::Fact;
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::declarations::account::{Account, Written};
use quorumscope_engine::world::World;
use quorumscope_systems::{Presentation, overview};

/// The proof of one run's account.
#[derive(Default)]
pub(crate) enum Proof {
    #[default]
    NotBegun,
    Running(Recording),
    Done(Option<Account>),
    /// Only the point is told: as the cause of a violation, or at a rest without a story.
    BeyondBound(Account),
}

impl Proof {
    pub(crate) const fn is_working(&self) -> bool {
        matches!(self, Self::Running(_))
    }
}

/// Whether the page may tell an account. A lesson, an author's notes and a figure have their own
/// words, and one account cannot speak for two runs.
fn is_wanted(state: &State) -> bool {
    let ui = &state.ui;
    ui.allows(Fact::Outcome)
        && ui.mode.follows_faults()
        && ui.place.study.is_none()
        && !ui.shows_cards()
        && !ui.mode.hidden.contains(&Part::Caption)
        && !state.has_comparison()
        && state.narration.notes.all.is_empty()
}

/// The account that the page tells, once it is proved.
pub(crate) fn told(state: &State) -> Option<&Account> {
    match &state.track.features.account {
        Proof::Done(account) if is_wanted(state) => account.as_ref(),
        _ => None,
    }
}

/// The account of a run beyond its system's bound, if only its point is told.
pub(crate) fn beyond_bound(state: &State) -> Option<&Account> {
    match &state.track.features.account {
        Proof::BeyondBound(account) if is_wanted(state) => Some(account),
        _ => None,
    }
}

/// Continues the proof, until it is done or the time for background work is up.
pub(super) fn work(state: &mut State) {
    if matches!(
        state.track.features.account,
        Proof::Done(_) | Proof::BeyondBound(_)
    ) {
        return;
    }
    let proof = std::mem::take(&mut state.track.features.account);
    if !is_wanted(state) || settings::is_searching(state) {
        return;
    }
    let mut recording = match proof {
        Proof::Running(recording) => recording,
        _ if state.track.session.reader().with_world(may_fit) => {
            Recording::of(&state.track.scenario)
        }
        _ => {
            state.track.features.account = Proof::Done(None);
            return;
        }
    };
    let deadline = state.background_deadline();
    state.track.features.account = loop {
        let has_ended = recording.advance();
        let world = recording.world();
        if has_ended {
            break of_ended(world);
        } else if world.events() > MAX_EVENTS {
            break Proof::Done(None);
        } else if deadline.passed() {
            break Proof::Running(recording);
        }
    };
}

fn of_ended(world: &dyn World) -> Proof {
    let account = match world.properties().iter().all(PropertyStatus::holds) {
        true => account::concluding(world),
        false => account::of_opening(world),
    };
    let told = account.filter(|account| !account.lead.is_empty());
    let scenario = world.scenario();
    let bound = (overview(scenario.spec.name).bound)(scenario);
    if told.is_none() && bound.is_some_and(|bound| !bound.holds) {
        return account::concluding(world).map_or(Proof::Done(None), Proof::BeyondBound);
    }
    Proof::Done(told)
}

/// Whether the run is worth the second world.
fn may_fit(world: &dyn World) -> bool {
    let is_candidate = |written: &Written| {
        written.concludes && !written.steps.is_empty() && (written.premise)(world)
    };
    Presentation::of(world.scenario()).account.is_none()
        && account::candidates(world.scenario())
            .iter()
            .any(is_candidate)
}
