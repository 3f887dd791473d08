//! Sums up a run of Chord for the caption that is shown when playback pauses at the outcome.

use super::Run;
use crate::spec::connected::Connected;
use crate::spec::lookups::Lookups;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};

/// Returns sentences that say how many lookups were answered, and how many members have the right
/// successor.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    let lookups = run.world.checker::<Lookups>()?;
    let ring = &run.world.checker::<Connected>()?.ring;
    let members = ring.live.members();
    let wrong = members
        .iter()
        .filter(|member| ring.has_wrong_successor(**member));
    let mut fields = Fields::new(run.membership())
        .number("count", lookups.answered)
        .number("all", members.len() as u64)
        .number("right", (members.len() - wrong.count()) as u64);
    if let Some(hops) = lookups.max_hops {
        fields = fields.number("hops", hops);
    }
    let unanswered = lookups.asked.saturating_sub(lookups.answered);
    fields = fields
        .number("left", unanswered)
        .number("asked", lookups.asked);
    let ring = text!("{right} of {all} live members {right:has|have} the right successor");
    let ring = say(ring, &fields).text;
    // Joins and fingers need lookups too, but only the application's lookups count here.
    let template = if lookups.asked == 0 {
        return Some(ring);
    } else if unanswered > 0 {
        text!("{left} of {asked:# lookup|# lookups} got no answer")
    } else {
        text!(
            "{count:The lookup was|Each of the # lookups was} answered[ within {hops:# hop|# hops}]"
        )
    };
    Some(format!("{}. {ring}", say(template, &fields).text))
}
