//! The timer that a slow request waited for.

use crate::outcome::replay::{replay, until};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::World;

/// How long a timer ran, its name and its node.
pub(crate) type Wait = (Span, &'static str, NodeId);

/// The longest timer among the causes of a response, if it took a third of the latency or more.
pub(crate) async fn longest(
    world: &dyn World,
    (latency, issued, client): (Span, Time, NodeId),
) -> Option<Wait> {
    // For each event since the request, its time and the longest wait that led to it.
    let (mut waits, mut found) = (Vec::<(Time, Option<Wait>)>::new(), None);
    replay(world, &mut |past, events| {
        for event in events.iter().filter(|it| it.at >= issued) {
            let first = event.id - waits.len() as u64;
            let cause = event
                .cause
                .checked_sub(first)
                .and_then(|it| waits.get(usize::try_from(it).ok()?));
            let (since, mut wait) = cause.copied().unwrap_or((issued, None));
            match event.what {
                EventKind::TimerFired { timer } => {
                    wait = wait.max(Some((event.at.since(since), timer, event.node)));
                }
                EventKind::Claimed(Claim::Answered { .. })
                    if (event.node, event.at) == (client, issued + latency) =>
                {
                    found = wait;
                }
                _ => {}
            }
            waits.push((event.at, wait));
        }
        until(past.now() > issued + latency)
    })
    .await;
    found.filter(|it| it.0.times(3) >= latency)
}
