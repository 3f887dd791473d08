//! The laws of the phrases in the table of failure models.

use super::quorums::is_replaced_while_up;
use super::run::Run;
use super::statement::{Law, Place, Statement, law};
use super::stories::lags;
use quorumscope_engine::analysis::verdict::verdicts;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::trace::{DropReason, EventKind};

pub(super) const LAWS: &[Law] = &[
    law(&["no further request fails"], |said| {
        said.run.failed() <= said.run.baseline().failed()
    }),
    law(&["more requests fail}"], |said| {
        said.number("count") + said.run.baseline().failed() == said.run.failed()
    }),
    law(&["{failed} of {asked:"], |said| {
        said.agrees("failed", said.run.failed())
            && said.agrees("asked", said.run.requests().count() as u64)
    }),
    law(&["requests} timed out"], |said| {
        said.agrees("failed", said.run.failed())
    }),
    law(&["violates “{property}”", "by design"], |said| {
        let mut properties = said
            .run
            .world
            .properties()
            .iter()
            .zip(verdicts(&*said.run.world));
        properties.any(|(status, verdict)| {
            said.run.scenario().spec.property_title(status.promise.name) == said.text("property")
                && !status.witnesses.is_empty()
                && !(said.contains("by design") && verdict.given.is_guaranteed())
        })
    }),
    law(&["blocked", "blocked: no quorum"], |said| {
        !said.run.is_done()
            || said.run.decisions().count() < said.run.baseline().decisions().count()
    }),
    law(&["answers in {time}"], |said| {
        let mut all = Vec::from_iter(said.run.latencies());
        all.sort_unstable();
        said.is_span("time", all[all.len() / 2])
    }),
    law(
        &[
            "never full",
            "affects no message",
            "had nothing to lie about",
        ],
        |said| {
            use DropReason::{Corruption, ReceiveBufferOverflow, RouterQueueOverflow};
            let has_effect = said.run.events().iter().any(|event| match &event.kind {
                EventKind::Dropped(_, reason) => {
                    matches!(
                        reason,
                        RouterQueueOverflow | ReceiveBufferOverflow | Corruption
                    ) || said.contains("no message")
                }
                EventKind::Delivered(transit) => transit.forged,
                _ => false,
            });
            !has_effect
        },
    ),
    law(
        &[
            "running leader replaced",
            "replaced, though alive",
            "is replaced while it is running",
        ],
        |said| {
            is_replaced_while_up(
                said.run,
                said.field("node")
                    .map_or(failing(said), |_| said.node("node")),
            )
        },
    ),
    law(
        &[
            "new primary",
            "new leader",
            "new proposer",
            "new coordinator",
            "new NameNode",
        ],
        |said| {
            said.run.during(said.span()).any(|event| match &event.kind {
                EventKind::Claimed(Claim::Entered {
                    leader: Some(_), ..
                }) => true,
                EventKind::RuleApplied(rule, label) => {
                    rule.name == "take-over" || rule.name == "start-round" && label.view > 0
                }
                _ => false,
            }) || said
                .run
                .reached("elected")
                .any(|(event, _)| said.span().contains(&event.at))
        },
    ),
    law(&["tolerated"], |said| {
        said.run.failed() <= said.run.baseline().failed()
            && delays(said).is_empty()
            && said.run.is_done()
    }),
    law(&["properties hold"], |said| said.run.violated().is_empty()),
    law(&["waits for its restart"], |said| {
        let mut crashed = said.run.scenario().clone();
        crashed
            .script
            .retain(|action| action.fault.name != "restart");
        said.run.is_done() && !Run::of(&crashed).is_done()
    }),
    law(&["{long} late", "up to {long} late"], |said| {
        let delays = delays(said);
        delays
            .iter()
            .max()
            .is_some_and(|late| said.is_span("long", *late))
            && (delays.len() > 1) == said.template.contains("up to")
    }),
    law(&["noticed after"], |said| {
        let from = said.span().start;
        let mut others = said
            .run
            .during(said.span())
            .filter(|event| event.node != failing(said));
        others.any(|event| said.is_span("time", event.at.since(from)))
    }),
    law(&["still stale at the end"], |said| {
        lags(said.run, failing(said), Time::NEVER, restart(said))
    }),
    law(&["stale, catches up"], |said| {
        lags(said.run, failing(said), restart(said), restart(said))
            && !lags(said.run, failing(said), Time::NEVER, restart(said))
    }),
];

fn failing(said: &Statement<'_>) -> NodeId {
    let Place::Cell(node, _) = said.place else {
        panic!("in no cell: {}", said.sentence);
    };
    node
}

fn restart(said: &Statement<'_>) -> Time {
    said.run.scenario().script.last().unwrap().at
}

/// Returns the delays of the responses that are late by more than the time of two messages.
fn delays(said: &Statement<'_>) -> Vec<Span> {
    let jitter = said
        .run
        .scenario()
        .latency
        .sampled_mean()
        .times(2)
        .max(Span(8));
    let answered = said
        .run
        .requests()
        .filter(|request| request.response.is_some());
    Vec::from_iter(
        answered
            .filter_map(|request| said.run.delay(request))
            .filter(|late| *late > jitter),
    )
}
