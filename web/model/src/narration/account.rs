//! Chooses the written account that fits a run.

use quorumscope_engine::declarations::account::{Account, Step, Written};
use quorumscope_engine::declarations::opening::Opening;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_systems::{Presentation, accounts};

/// The most events of a run whose account can read them.
pub(crate) const MAX_EVENTS: u64 = 50_000;

/// The account that a scenario's own notes make.
pub(crate) fn of_notes(scenario: &Scenario) -> Option<Account> {
    let notes = crate::run::notes::of(scenario).into_iter();
    Account::of(Vec::from_iter(
        notes.map(|note| Step::new(note.at, &*note.text)),
    ))
}

/// The accounts that may fit a run: its demo's, or else its system's.
pub(crate) fn candidates(scenario: &Scenario) -> &'static [Written] {
    match Presentation::of(scenario).account {
        Some(own) => std::slice::from_ref(own),
        None => accounts(scenario.spec.name),
    }
}

/// The first account whose claims hold.
pub(crate) fn fitting(world: &dyn World) -> Option<Account> {
    first(world, |_| true)
}

/// The first of those whose point is about the whole run.
pub(crate) fn concluding(world: &dyn World) -> Option<Account> {
    first(world, |written| written.concludes)
}

/// The account of the system's opening, if it fits and concludes.
pub(crate) fn of_opening(world: &dyn World) -> Option<Account> {
    let opening = Opening::of(world.scenario().spec.name).preset?;
    first(world, |written| {
        written.concludes && written.presets.contains(&opening)
    })
}

fn first(world: &dyn World, is_wanted: impl Fn(&Written) -> bool) -> Option<Account> {
    // A demo rests when its work is done, although health checks go on.
    if !world.ended() && !Presentation::of(world.scenario()).plays_whole() {
        return None;
    }
    let all = candidates(world.scenario()).iter();
    let mut wanted = all.filter(|written| is_wanted(written));
    wanted.find_map(|written| written.prove(world))
}
