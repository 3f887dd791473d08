//! The account of two twin runs, which are shown side by side: in one a lieutenant lies, and in the
//! other the commander.
//!
//! A loyal lieutenant cannot tell from his messages who the liar is. Among three generals he
//! therefore disobeys a loyal commander in one of the runs. Among four, the majority is right in
//! both.

use super::accounts::{COMMANDER, heard_by, only_traitor};
use crate::General;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::{AccountStep, Side, Twins, WrittenAccount};
use quorumscope_engine::drawing::stage::Observer;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const WHO_LIES: WrittenAccount =
    WrittenAccount::of_twins(["three-generals-liar", "three-generals-traitor"], who_lies);

/// Builds the account from the run with the lying lieutenant (`relayed`) and the run with the lying
/// commander (`split`). Returns `None` if the runs do not fit the account.
fn who_lies([relayed, split]: [&dyn World; 2]) -> Option<Twins> {
    let liar = only_traitor(relayed, "flip").filter(|node| *node != COMMANDER)?;
    only_traitor(split, "split").filter(|node| *node == COMMANDER)?;
    let membership = &relayed.scenario().membership;
    let lieutenants = || membership.lanes().filter(|node| *node != COMMANDER);
    let loyal = lieutenants().find(|node| *node != liar)?;
    let heard = orders(relayed, loyal);
    let of = |sender| Some(heard.iter().find(|(from, _)| *from == sender)?.1);
    let order = of(COMMANDER)?;
    let second = of(liar)?;
    // Among four generals, the odd order may reach the loyal lieutenant through another lieutenant.
    let misled = only_other(split, loyal, order).filter(|node| *node != COMMANDER)?;
    only_other(relayed, loyal, order)
        .filter(|_| membership.has_sizes_of(&split.scenario().membership))?;
    let choice = decision(relayed, loyal)?;
    // The account holds only if all loyal lieutenants decide alike in both runs.
    let mut others = lieutenants().filter(|node| *node != liar);
    let all_agree = others.all(|node| decision(relayed, node) == Some(choice))
        && lieutenants().all(|node| decision(split, node) == Some(choice));
    if order == second || !all_agree {
        return None;
    }
    // Word the account. A lieutenant hears two orders among three generals, and more in a larger
    // army.
    let fields = Fields::new(membership)
        .node("who", loyal)
        .node("misled", misled)
        .text("choice", choice)
        .text("order", order)
        .text("second", second);
    let (template, verdict) = match (heard.len(), choice == order) {
        (2, false) => (
            text!(
                "{Who} hears the same in both runs, so he does the same: {choice}. In one of them, that disobeys a loyal commander."
            ),
            t!("A loyal lieutenant disobeys"),
        ),
        (3.., true) => (
            text!(
                "{Who} cannot tell who lies, and need not: {order} has a majority, and is right in both runs."
            ),
            t!("The loyal lieutenants obey"),
        ),
        _ => return None,
    };
    let relay = heard_by(relayed, loyal).find(|arrow| arrow.transit.from == liar)?;
    let opening = text!(
        "In one run, a loyal commander orders {order}. In the other, he lies, and tells {misled} {second}."
    );
    let lead = vec![
        AccountStep::new(Time::ZERO, say(opening, &fields).text),
        AccountStep::new(
            relay.transit.sent,
            t!(
                "The lieutenants relay their orders. One of them says {second}: a lie in one run, and the truth in the other.",
                second
            ),
        ),
    ];
    let sides = [
        Side::new(t!("A lieutenant lies"), choice == order, verdict),
        Side::new(
            t!("The commander lies"),
            true,
            t!("The loyal lieutenants agree"),
        ),
    ];
    let conclusion = AccountStep::new(relayed.now().max(split.now()), say(template, &fields).text);
    Some(Twins::new(lead, conclusion, sides))
}

/// Returns the orders that a general hears, each with its sender.
fn orders(world: &dyn World, general: NodeId) -> Vec<(NodeId, &'static str)> {
    let title = |kind| world.kinds()[usize::from(kind)].title;
    let heard = heard_by(world, general).map(|arrow| arrow.transit);
    Vec::from_iter(heard.map(|message| (message.from, title(message.kind))))
}

/// Returns the sender from whom a general hears something other than `order`, if there is exactly
/// one such message.
fn only_other(world: &dyn World, general: NodeId, order: &str) -> Option<NodeId> {
    let mut heard = orders(world, general);
    heard.retain(|(_, heard_order)| *heard_order != order);
    let [(sender, _)] = heard[..] else {
        return None;
    };
    Some(sender)
}

fn decision(world: &dyn World, general: NodeId) -> Option<&'static str> {
    let run = Observer::<General>::of(world)?;
    let (_, decision, _) = run.node(general).decisions.last()?;
    Some(decision.name())
}
