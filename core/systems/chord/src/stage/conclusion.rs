//! The outcome of a run, for the caption at rest.

use super::Run;
use crate::spec::connected::Connected;
use crate::spec::lookups::Lookups;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};

/// How many lookups were answered, and whether the ring is intact.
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
    if lookups.asked > lookups.answered {
        fields = fields.number("left", lookups.asked - lookups.answered);
    }
    // Joins and fingers need lookups too, but only those of the application count.
    let template = match lookups.asked {
        0 => text!("{right} of {all} members {right:has|have} the right successor"),
        _ => text!(
            "{count:# lookup was|# lookups were} answered[ within {hops:# hop|# hops}][, {left:# lookup|# lookups} got no answer], and {right} of {all} members {right:has|have} the right successor"
        ),
    };
    Some(say(template, &fields).text)
}
