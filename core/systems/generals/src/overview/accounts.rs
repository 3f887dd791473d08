//! The written accounts of a run with one lying lieutenant. An account explains a whole run in a
//! few captioned steps.
//!
//! The steps show the commander's order, the relays and the lie. The conclusion depends on the
//! number of generals: among three, a loyal lieutenant cannot tell who lies, while among four the
//! lie is outvoted.

use crate::General;
use crate::spec::{Algorithm, settings};
use quorumscope_engine::analysis::space_time::MessageArrow;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::drawing::stage::Observer;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::Event;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const COMMANDER: NodeId = NodeId(0);

pub(crate) const ACCOUNTS: &[WrittenAccount] = &[
    WrittenAccount::new(&["three-generals-liar", "four-generals-liar"], &[one_liar])
        .and_experiments(&["Try three generals"])
        .given(|world| only_traitor(world, "flip").is_some())
        .after(RELAYS)
        .concluding(),
    super::twins::WHO_LIES,
];

/// The opening steps: the commander orders, the lieutenants relay, and the traitor lies.
const RELAYS: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Start, |StepContext { world, at, .. }| {
        let orders = arrows(world, |arrow| arrow.transit.from == COMMANDER);
        let sentence = t!(
            "The commander orders {order}. No loyal general knows who the traitor is.",
            order = order_of(world, orders.first()?)
        );
        Some(about(AccountStep::new(at, sentence), &orders))
    }),
    WrittenStep::showing(Trigger::Start, |StepContext { world, .. }| {
        let relays = arrows(world, |arrow| {
            arrow.transit.from != COMMANDER && !arrow.transit.forged
        });
        let sentence = t!(
            "The commander might be lying, so the lieutenants compare: each must relay the order that he got."
        );
        Some(about(
            AccountStep::new(relays.first()?.transit.sent, sentence),
            &relays,
        ))
    }),
    WrittenStep::showing(
        Trigger::Where(delivers_lie),
        |StepContext { world, at, .. }| {
            let lies = arrows(world, |arrow| arrow.transit.forged);
            let lie = lies.first()?;
            let template = text!(
                "{Who} lies, and relays {order}. An oral message has no signature that could expose him."
            );
            let fields = Fields::new(&world.scenario().membership)
                .node("who", lie.transit.from)
                .text("order", order_of(world, lie));
            let sentence = say(template, &fields).text;
            Some(about(AccountStep::new(at, sentence), &lies))
        },
    ),
];

fn delivers_lie(event: &Event, _: &dyn World) -> bool {
    MessageArrow::of(event).is_some_and(|arrow| arrow.transit.forged)
}

/// Returns the messages that pass `test`, in the order of their arrival.
fn arrows(world: &dyn World, test: fn(&MessageArrow) -> bool) -> Vec<MessageArrow> {
    let messages = world.event_log().events.iter().filter_map(MessageArrow::of);
    messages.filter(test).collect()
}

fn order_of(world: &dyn World, arrow: &MessageArrow) -> &'static str {
    world.kinds()[usize::from(arrow.transit.kind)].title
}

/// Adds these messages, and the generals at their ends, to the subjects of a step.
fn about(mut step: AccountStep, arrows: &[MessageArrow]) -> AccountStep {
    for MessageArrow { transit, .. } in arrows {
        step.messages.push(transit.message);
        for node in [transit.from, transit.to] {
            if !step.nodes.contains(&node) {
                step.nodes.push(node);
            }
        }
    }
    step
}

/// Returns the traitor if the run is OM(1), no message can be late, and the script's only action
/// gives one general this behaviour.
pub(super) fn only_traitor(world: &dyn World, behaviour: &str) -> Option<NodeId> {
    let scenario = world.scenario();
    let config = settings(&scenario.settings, &scenario.membership);
    let [action] = &scenario.script[..] else {
        return None;
    };
    let traitor = action.args.node("node")?;
    if action.corrupts(traitor) != Some(behaviour) {
        return None;
    }
    // With more rounds, a lieutenant takes a majority of majorities.
    if config.algorithm != Algorithm::Om || config.m != 1 || config.interactive_consistency {
        return None;
    }
    // A general ignores a late message, and relays RETREAT in its place.
    (scenario.max_delay()? <= config.round).then_some(traitor)
}

/// Returns the messages that reach a general.
pub(super) fn heard_by(world: &dyn World, general: NodeId) -> impl Iterator<Item = MessageArrow> {
    let arrows = world.event_log().events.iter().filter_map(MessageArrow::of);
    arrows.filter(move |arrow| arrow.lost.is_none() && arrow.transit.to == general)
}

/// Builds the concluding step: what a loyal lieutenant hears in OM(1), and whether he obeys.
/// Returns `None` if the run does not fit either sentence.
fn one_liar(world: &dyn World) -> Option<AccountStep> {
    let scenario = world.scenario();
    let traitor = only_traitor(world, "flip").filter(|node| *node != COMMANDER)?;
    let loyal = scenario
        .membership
        .lanes()
        .find(|node| ![COMMANDER, traitor].contains(node))?;
    let heard = heard_by(world, loyal);
    let (lies, truths): (Vec<_>, Vec<_>) = heard.partition(|arrow| arrow.transit.forged);
    let name = |arrow| order_of(world, arrow);
    let ([lie], [order, ..]) = (&lies[..], &truths[..]) else {
        return None;
    };
    let run = Observer::<General>::of(world)?;
    let (_, decision, _) = run.node(loyal).decisions.last()?;
    // A single true order only ties with the lie, while two or more outvote it.
    let template = match (truths.len(), decision.name() == name(order)) {
        (1, false) => text!(
            "{Who} hears {order} from one general and {second} from the other. He cannot tell who lies, and disobeys a loyal commander."
        ),
        (2.., true) => text!(
            "{Who} hears {order} from {count} generals and {second} from one. The lie is outvoted, and he obeys."
        ),
        _ => return None,
    };
    let fields = Fields::new(&scenario.membership)
        .node("who", loyal)
        .text("order", name(order))
        .text("second", name(lie))
        .number("count", truths.len() as u64);
    let mut conclusion = AccountStep::naming(world.now(), say(template, &fields));
    conclusion
        .messages
        .extend([order.transit.message, lie.transit.message]);
    Some(conclusion)
}
