//! The caption of a run that is over: the point of its account.
//!
//! An inferred point is the ending of the outcome, which the feature `outcome` works out. A
//! lesson, a small frame and a user's program go without its replays, and state the bare result.

use super::accounts;
use crate::state::{State, follow};
use crate::visibility::Fact;
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::analysis::situation::{Violation, trade_off};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::t;
use quorumscope_engine::text::times::rounded;
use quorumscope_engine::world::World;
use quorumscope_explain::account;
use quorumscope_explain::narrator::{Line, Tone};
use quorumscope_explain::outcome::Outcome;
use quorumscope_systems::Presentation;
use std::task::Poll;

/// The closing caption, as far as it is known without the outcome.
pub(super) struct Closing {
    line: Line,
    is_written: bool,
    /// Its tone if the outcome accepts the run's violations.
    calm: Tone,
}

impl Closing {
    /// Its line. There is none while the outcome that it needs is being worked out.
    pub(super) fn line(&self, outcome: Poll<Option<&Outcome>>) -> Option<Line> {
        let mut line = self.line.clone();
        if matches!(outcome, Poll::Ready(Some(outcome)) if outcome.property().is_none()) {
            line.tone = self.calm;
        }
        match outcome {
            _ if self.is_written => {}
            Poll::Pending => return None,
            Poll::Ready(Some(outcome)) => {
                let fact = outcome.sentences()[0];
                line.text = outcome.ending(line.at);
                // A violation in the past tense keeps its details.
                if !line.text.starts_with(fact) {
                    line.why = Some(t!("At that time: {some}", some = fact));
                }
            }
            Poll::Ready(None) => {}
        }
        Some(line)
    }
}

/// That of the present instant. A step or an action that the user has just made keeps its own
/// caption, and so does a rest that `has_beat`, unless the run plays whole.
pub(super) fn of(state: &State, has_beat: bool) -> Option<Closing> {
    let State { track, ui, .. } = state;
    let (present, now) = (&track.present, track.session.now());
    let is_resting = follow::is_resting(state);
    let rests_whole = is_resting && Presentation::of(&track.scenario).plays_whole();
    let is_asking = present.awaited.iter().any(|held| held.transit.sent == now);
    let has_own_caption = state.edits.injected_at == Some(now) || is_resting && has_beat;
    let is_users = state.playback.has_stepped() || has_own_caption && !rests_whole;
    let is_known = ui.allows(Fact::Outcome) && !track.features.account.is_working();
    if !follow::is_over(state) || present.events == 0 || !is_known || is_asking || is_users {
        return None;
    }
    // Such a run rests early on a violation, which has its own caption.
    if rests_whole && accounts::closing(state).is_some_and(|account| account.point.at > now) {
        return None;
    }
    let written = accounts::closing(state).map(|account| {
        let (time, some) = (rounded(Span(account.point.at.0)), &account.point.sentence);
        // A point about one instant may no longer be true.
        match account.concludes || account.point.at >= now {
            true => some.clone(),
            false => t!("At {time}: {some}", time, some),
        }
    });
    Some(track.session.reader().with_world(|world| Closing {
        is_written: written.is_some(),
        calm: calm_tone(world),
        line: Line::summary(
            (present.events - 1, now),
            tone(world),
            written.unwrap_or_else(|| account::result(world)),
        ),
    }))
}

pub(super) fn tone(world: &dyn World) -> Tone {
    let scenario = world.scenario();
    let is_unmeant =
        |violation: &Violation<'_>| Some(violation.property.name) != trade_off(scenario);
    Violation::gravest(world.properties(), &is_unmeant)
        .map_or_else(|| calm_tone(world), |_| Tone::Violation)
}

fn calm_tone(world: &dyn World) -> Tone {
    if !world.scenario().spec.is_programmable() && Requests::of(world).failed > 0 {
        Tone::Lost
    } else {
        Tone::Good
    }
}
