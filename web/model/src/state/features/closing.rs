//! Builds the closing caption, which stands below the stage once the run is over.
//!
//! [`Ending::choose`] picks the words, as it does for a figure. The feature `outcome` supplies the
//! outcome, which needs replays. A lesson, a small frame and a user's program do without those
//! replays, and so state only the bare result.

use super::accounts;
use crate::state::{State, follow};
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::analysis::situation::{FirstViolation, trade_off};
use quorumscope_engine::declarations::account::Account;
use quorumscope_engine::world::World;
use quorumscope_explain::account::{self, Ending};
use quorumscope_explain::narrator::{Line, Tone};
use quorumscope_explain::outcome::Outcome;
use quorumscope_session::visibility::Fact;
use quorumscope_systems::Presentation;
use std::task::Poll;

/// The closing caption, as far as it is known without the outcome.
pub(super) struct Closing {
    /// The line that states the bare result.
    bare: Line,
    written: Option<Account>,
    /// The tone of the line if the outcome accepts the run's violations.
    calm: Tone,
}

impl Closing {
    /// Returns the line to show, or `None` while an outcome that the line needs is still being
    /// worked out.
    pub(super) fn line(&self, outcome: Poll<Option<&Outcome>>) -> Option<Line> {
        let outcome = match outcome {
            Poll::Ready(outcome) => outcome,
            Poll::Pending if self.written.is_some() => None,
            Poll::Pending => return None,
        };
        let mut line = self.bare.clone();
        let bare_result = || self.bare.text.clone();
        let ending = Ending::choose(self.written.as_ref(), outcome, bare_result, line.at);
        line.text = ending.text;
        line.why = ending.witness;
        if outcome.is_some_and(|outcome| outcome.property().is_none()) {
            line.tone = self.calm;
        }
        Some(line)
    }
}

/// Returns the closing caption, if the run is over.
///
/// A step or an action that the user has just made keeps its own caption. So does a rest at which a
/// story has a beat (`has_beat`), unless the run plays whole.
pub(super) fn closing_caption(state: &State, has_beat: bool) -> Option<Closing> {
    let State { track, ui, .. } = state;
    let present = &track.present;
    let now = track.session.now();
    let is_resting = follow::is_resting(state);
    let rests_whole = is_resting && Presentation::of(&track.scenario).plays_whole();
    let awaits_choice = present.awaited.iter().any(|held| held.transit.sent == now);
    let has_own_caption = state.edits.injected_at == Some(now) || is_resting && has_beat;
    let keeps_caption = state.playback.has_stepped() || has_own_caption && !rests_whole;
    let is_result_known = ui.allows(Fact::Outcome) && !track.features.account.is_working();
    if !follow::is_over(state)
        || present.events == 0
        || !is_result_known
        || awaits_choice
        || keeps_caption
    {
        return None;
    }
    let written = accounts::closing(state);
    // A run that plays whole rests early on a violation, which has its own caption.
    if rests_whole && written.is_some_and(|account| account.point.at > now) {
        return None;
    }
    Some(track.session.reader().with_world(|world| Closing {
        bare: Line::summary(
            (present.events - 1, now),
            tone(world),
            account::result(world),
        ),
        written: written.cloned(),
        calm: calm_tone(world),
    }))
}

/// Returns the tone of the closing caption. A violation of the property that the scenario
/// deliberately trades away does not count.
pub(super) fn tone(world: &dyn World) -> Tone {
    let scenario = world.scenario();
    let is_unintended =
        |violation: &FirstViolation<'_>| Some(violation.property.name) != trade_off(scenario);
    FirstViolation::gravest(world.properties(), &is_unintended)
        .map_or_else(|| calm_tone(world), |_| Tone::Violation)
}

/// Returns the tone for a run without a violation, which depends on whether any request failed.
fn calm_tone(world: &dyn World) -> Tone {
    if !world.scenario().spec.is_programmable() && Requests::of(world).failed > 0 {
        Tone::Lost
    } else {
        Tone::Good
    }
}
