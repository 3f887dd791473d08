//! The accounts (a few captioned steps that explain a run) of the vote: one for a split vote that
//! decides, and one for a vote that never does.

mod endless;

use crate::spec::settings;
use quorumscope_engine::declarations::account::{AccountStep, WrittenAccount};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

pub(crate) const ACCOUNTS: &[WrittenAccount] = &[
    WrittenAccount::new(&["a-vote"], &[split_start]).concluding(),
    endless::ACCOUNT,
];

/// Returns the closing step of a run without faults that starts split and ends in agreement. The
/// sentence gives the initial values, which the final picture no longer shows.
fn split_start(world: &dyn World) -> Option<AccountStep> {
    let scenario = world.scenario();
    let settings = settings::read(&scenario.settings, &scenario.membership);
    let nodes = (0..scenario.membership.total()).map(NodeId);
    let total = nodes.len();
    let ones = nodes.clone().filter(|node| settings.initial_value(*node));
    let ones = ones.count();
    // A process's state is 0 until it decides, and then one more than its decision.
    let mut decisions = nodes.map(|node| world.summary(node).state.checked_sub(1));
    let value = decisions.next()??;
    let is_agreed = decisions.all(|other| other == Some(value));
    let is_split = (1..total).contains(&ones);
    if !scenario.script.is_empty() || !is_agreed || !is_split {
        return None;
    }
    let sentence = t!(
        "{ones} of {all} processes {ones:starts|start} with 1, and the rest with 0. All decide {value}.",
        ones,
        all = total,
        value
    );
    Some(AccountStep::new(world.now(), sentence))
}
