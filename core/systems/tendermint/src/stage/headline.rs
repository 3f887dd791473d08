//! Builds the headline above the stage.
//!
//! The headline shows the height, the round, the proposer and the quorum size. Validators can be in
//! different rounds, so it follows the median validator. If clients are waiting in vain, it adds an
//! alert that names the cause, such as a crashed proposer.

use super::Run;
use crate::Node;
use crate::validator::{Step, Validator};
use quorumscope_engine::analysis::voters::no_quorum;
use quorumscope_engine::drawing::stage::{Headline, HeadlineMetric, Text, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::shared::stage::{Connectivity, followed};
use quorumscope_engine::t;

pub(super) fn headline(run: &Run<'_>) -> Headline {
    let Some(median) = typical(run) else {
        return run.world.default_headline();
    };
    let needed = median.quorum();
    let validator_count = median.context.quorums.n;
    let tone = if median.round > 0 {
        Tone::Warn
    } else {
        Tone::Plain
    };
    Headline {
        title: "Tendermint".into(),
        figures: vec![
            HeadlineMetric::new(t!("height"), median.height.to_string()),
            HeadlineMetric::new(
                t!("round"),
                Text::from(median.round.to_string()).toned(tone),
            ),
            HeadlineMetric::new(t!("proposer"), run.membership().short(median.proposer())),
            HeadlineMetric::new(
                t!("quorum"),
                t!("{needed} of {all}", needed, all = validator_count),
            ),
        ],
        alert: stall(run, median),
    }
}

/// Returns a correct, running validator in the latest round that more than half of them have
/// reached. If none is running, returns the most advanced.
fn typical<'a>(run: &Run<'a>) -> Option<&'a Validator> {
    let validators = run.nodes.iter().filter_map(Node::replica);
    let is_followed = followed(run.world);
    let validators = validators.filter(|validator| is_followed(validator.context.id()));
    let mut running = Vec::from_iter(
        validators
            .clone()
            .filter(|validator| run.world.node_status(validator.context.id()).up),
    );
    if running.is_empty() {
        return validators.max_by_key(|validator| (validator.height, validator.round));
    }
    let middle = (running.len() - 1) / 2;
    Some(
        running
            .select_nth_unstable_by_key(middle, |validator| (validator.height, validator.round))
            .1,
    )
}

/// Returns why requests are stalled in this validator's round, or `None` if they are not or the
/// cause is unknown.
fn stall(run: &Run<'_>, validator: &Validator) -> Option<Text> {
    let world = run.world;
    let membership = run.membership();
    let members = Vec::from_iter((0..membership.servers()).map(NodeId));
    let needed = validator.quorum() as usize;
    if let Some(alert) = no_quorum(world, needed) {
        return Some(alert);
    }
    let mut clients =
        (membership.servers()..membership.total()).map(|id| world.summary(NodeId(id)));
    if validator.step == Step::Idle || !clients.any(|client| client.phase != "idle") {
        return None;
    }
    let proposer = validator.proposer();
    let name = membership.short(proposer);
    let reason = if validator
        .current()
        .is_some_and(|round| !round.proposals.is_empty())
    {
        return None;
    } else if !world.node_status(proposer).up {
        t!("Proposer {name} has crashed", name)
    } else if Connectivity::of(world).reach(proposer, &members) < needed {
        t!("Proposer {name} cannot reach a quorum", name)
    } else {
        return None;
    };
    Some(Text::from(reason).or(t!("Stalled")))
}
