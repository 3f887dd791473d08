//! Keeps the steps of one request or ballot together. Each phase is told once, so "proposes A" could
//! be followed by the "accept B" of a later ballot, as if that were its answer.

use super::Shot;
use crate::narration::narrator::steps::Topic;
use crate::state::State;

/// The fields by which a caption names a round or a value.
const NAMING: [&str; 3] = ["{round", "{value", "{first"];

/// One phase of one request or round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Pass {
    phase: usize,
    round: u32,
    /// It is 0 in a phase that serves all slots.
    slot: u64,
}

impl Pass {
    /// That of the present caption, which has this topic.
    pub(super) fn of(state: &State, (class, template, _): Topic) -> Option<Self> {
        let present = &state.view.present;
        let stretch = state.track.marks.phases.current(present)?;
        let is_naming = NAMING.iter().any(|field| template.contains(field));
        (class == present.spec.name && is_naming).then_some(Self {
            phase: stretch.phase,
            round: stretch.label.view,
            slot: stretch.label.sequence,
        })
    }
}

impl Shot {
    /// Whether it tells a later round's proposal for the slot of the first that the `others` tell.
    pub(super) fn rivals<'a>(&self, mut others: impl Iterator<Item = &'a Self>) -> bool {
        let first = others.find_map(|shot| Some((shot, shot.pass.filter(|pass| pass.slot > 0)?)));
        let (Some(own), Some((proposal, other))) = (self.pass, first) else {
            return false;
        };
        own.slot == other.slot
            && own.round > other.round
            && self.topic == proposal.topic
            && self.caption != proposal.caption
    }

    /// Whether a `later` shot seems to continue this one, but is about another round or slot.
    pub(super) fn jumps_to(&self, later: &Self) -> bool {
        let (Some(own), Some(other)) = (self.pass, later.pass) else {
            return false;
        };
        let is_other_slot = own.slot != other.slot && own.slot.min(other.slot) > 0;
        self.at < later.at && own.phase < other.phase && (own.round != other.round || is_other_slot)
    }
}
