//! The written account of the first example program, a replicated set. In a few captioned steps, it
//! says what the program does, how it is checked, and where it is weak.

use crate::node::Node;
use crate::presets::OWN_SET;
use crate::spec::metrics::operations;
use crate::spec::stages::index::COMPLETED;
use crate::spec::workload::Workload;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::t;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;

pub(crate) const ACCOUNTS: &[WrittenAccount] = &[WrittenAccount::new(&["own-set"], &[converged])
    .given(is_first_program_without_faults)
    .after(REPLICATION)
    .concluding()];

const MERGE: Trigger = Trigger::Send("merge");

const REPLICATION: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Start, |moment| {
        let sentence = t!(
            "Every server runs the program in the editor: a replicated set. Clients add elements to it, and read it."
        );
        Some(AccountStep::new(moment.at, sentence))
    }),
    WrittenStep::showing(MERGE, |moment| {
        let sentence =
            t!("A server that gets a new element sends it to each peer in a merge message.");
        Some(about_merges(moment, sentence))
    }),
    WrittenStep::showing(Trigger::Where(completes_probe), |moment| {
        let sentence = t!(
            "The clients keep adding and reading. A checker tests that every acknowledged element shows up in later reads."
        );
        Some(AccountStep::new(moment.at, sentence))
    }),
];

/// Returns whether the run has the preset's program and no faults. The sentences describe that
/// program, so an edited program gets no account.
fn is_first_program_without_faults(world: &dyn World) -> bool {
    let scenario = world.scenario();
    scenario.script.is_empty()
        && Workload::of(scenario) == Workload::GSet
        && scenario.settings == OWN_SET.scenario().settings
}

const fn completes_probe(event: &Event, _: &dyn World) -> bool {
    matches!(
        event.kind,
        EventKind::Claimed(Claim::Reached {
            stage: COMPLETED,
            ..
        })
    )
}

/// Builds a step that points at the servers and at all their merge messages.
fn about_merges(StepContext { world, at, .. }: StepContext<'_>, sentence: &str) -> AccountStep {
    let mut step = about_servers(world, AccountStep::new(at, sentence));
    for event in &world.event_log().events {
        if let EventKind::Sent { message, .. } = event.kind
            && MERGE.is(event, world)
        {
            step.messages.push(message);
        }
    }
    step
}

fn about_servers(world: &dyn World, mut step: AccountStep) -> AccountStep {
    step.nodes
        .extend((0..world.scenario().servers()).map(NodeId));
    step
}

/// Builds the concluding step, if the run has ended and every server shows as many elements as the
/// clients have added.
fn converged(world: &dyn World) -> Option<AccountStep> {
    let nodes = world.node_states::<Node>()?;
    let additions = operations(nodes).filter(|operation| operation.request_type() == "add");
    let count = additions.count().to_string();
    let mut servers = nodes.iter().filter_map(Node::server);
    let all_have_every_element =
        servers.all(|server| server.shown.get("size").is_some_and(|size| **size == count));
    let sentence = t!(
        "Without faults, every server ends with {count:the one element|all # elements}. But the program never resends, so one lost merge would keep the sets apart forever.",
        count
    );
    (world.ended() && all_have_every_element)
        .then(|| about_servers(world, AccountStep::new(world.now(), sentence)))
}
