//! Declares the behaviours that a traitor can have: which false orders he sends, and to whom.
//!
//! Each behaviour turns its arguments into a plan, a list of rules that name a lie for some
//! recipients. The module `lies` then falsifies the messages.

use crate::path::Path;
use quorumscope_engine::fault::behaviours::{DELAY, KINDS, PUPPET, SILENT, TO, WITHHOLD, rule};
use quorumscope_engine::fault::{Behaviour, Scope};
use quorumscope_engine::model::parameter::{DefaultValue, Parameter, ParameterType};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::{ByzantineAct, ByzantinePlan, ByzantineRule};
use quorumscope_engine::primitives::membership::NodeFilter;

/// All traitor behaviours, in menu order.
pub(super) const ALL: &[&Behaviour] = &[
    &SPLIT, &FLIP, &ATTACK, &RETREAT, &SLEEPER, &BOTH, &RANDOM, &TABLE, &SILENT, &WITHHOLD, &DELAY,
    &PUPPET,
];

const FLIP: Behaviour = Behaviour::new("flip", |scope| rule(scope, ByzantineAct::Lie("flip")))
    .title("Opposite order")
    .misdeed("{Who} {who:was a traitor|were traitors} and sent the opposite order.")
    .description("Sends the opposite of what a loyal general would send.")
    .nodes(NodeFilter::Corruptible)
    .parameters(&[TO]);
const ATTACK: Behaviour = Behaviour::new("always-attack", |scope| {
    rule(scope, ByzantineAct::Lie("attack"))
})
.title("Always ATTACK")
.misdeed("{Who} {who:was a traitor|were traitors} and always sent ATTACK.")
.description("Sends ATTACK, whatever he received.")
.nodes(NodeFilter::Corruptible)
.parameters(&[TO]);
const RETREAT: Behaviour = Behaviour::new("always-retreat", |scope| {
    rule(scope, ByzantineAct::Lie("retreat"))
})
.title("Always RETREAT")
.misdeed("{Who} {who:was a traitor|were traitors} and always sent RETREAT.")
.description("Sends RETREAT, whatever he received.")
.nodes(NodeFilter::Corruptible)
.parameters(&[TO]);
const BOTH: Behaviour = Behaviour::new("both", |scope| rule(scope, ByzantineAct::Lie("both")))
    .title("Both orders")
    .misdeed("{Who} {who:was a traitor|were traitors} and sent both ATTACK and RETREAT.")
    .description("Sends both ATTACK and RETREAT to each recipient.")
    .nodes(NodeFilter::Corruptible)
    .parameters(&[TO]);
const RANDOM: Behaviour =
    Behaviour::new("random", |scope| rule(scope, ByzantineAct::Lie("random")))
        .title("Random orders")
        .misdeed("{Who} {who:was a traitor|were traitors} and sent random orders.")
        .description("Sends each recipient a random order.")
        .nodes(NodeFilter::Corruptible)
        .parameters(&[TO]);

const SPLIT: Behaviour = Behaviour::new("split", |scope| {
    // An empty list of recipients means everyone. The rules for particular recipients come first.
    let to = scope.args.nodes("attack");
    let mut rules = vec![
        lie_rule(to.to_vec(), None, "attack"),
        lie_rule(Vec::new(), None, "retreat"),
    ];
    if to.is_empty() {
        rules = vec![lie_rule(Vec::new(), None, "split")];
    }
    let hold = scope.args.nodes("hold");
    if !hold.is_empty() {
        rules.insert(0, lie_rule(hold.to_vec(), None, "hold"));
    }
    plan_of(rules)
})
.title("Conflicting orders")
.misdeed("{Who} {who:was a traitor|were traitors} and chose a separate order for each recipient.")
.description("Equivocates: sends ATTACK to some generals and RETREAT to the others.")
.nodes(NodeFilter::Corruptible)
.parameters(&[
    Parameter::new("attack", ParameterType::Nodes)
        .description("The generals who receive ATTACK. Default: those with odd numbers.")
        .default_value(DefaultValue::Nothing),
    Parameter::new("hold", ParameterType::Nodes)
        .description("The generals who receive a third order, HOLD, instead. Default: none.")
        .default_value(DefaultValue::Nothing),
]);

const SLEEPER: Behaviour = Behaviour::new("sleeper", |scope| {
    let round = scope.args.number("from_round").unwrap_or(3).unsigned_abs();
    rule(scope, ByzantineAct::LieWith("late-flip", round))
})
.title("Loyal at first")
.misdeed("{Who} {who:was a traitor|were traitors} and began to lie in a later round.")
.description("Acts loyally at first, then sends the opposite order.")
.nodes(NodeFilter::Corruptible)
.parameters(&[
    Parameter::new("from_round", ParameterType::Number { min: 1, max: 100 })
        .description("The first round in which he lies. Default: 3.")
        .default_value(DefaultValue::Nothing),
    KINDS,
    TO,
]);

const TABLE: Behaviour = Behaviour::new("table", table)
    .title("Strategy table")
    .misdeed("{Who} {who:was a traitor|were traitors} and sent the orders that a table listed.")
    .description(
        "Sends the order that a table lists for each path and recipient, and nothing otherwise.",
    )
    .nodes(NodeFilter::Corruptible)
    .parameters(&[
        Parameter::new("attack", ParameterType::Paths)
            .description(
                "The paths on which he sends ATTACK. Each starts with the commander and ends with \
                 the traitor and the recipient; for phase king it is only those two. With signed \
                 messages, a path applies only if he relays an order on it.",
            )
            .default_value(DefaultValue::Nothing),
        Parameter::new("retreat", ParameterType::Paths)
            .description(
                "The paths on which he sends RETREAT. A path in several lists gets each of their \
                 orders.",
            )
            .default_value(DefaultValue::Nothing),
        Parameter::new("hold", ParameterType::Paths)
            .description("The paths on which he sends a third order, HOLD.")
            .default_value(DefaultValue::Nothing),
    ]);

/// Builds the plan of a traitor who sends the listed order on each listed relay path, and nothing
/// on other paths.
fn table(scope: &Scope<'_>) -> ByzantinePlan {
    let lists = ["attack", "retreat", "hold"].map(|name| (name, scope.args.groups(name)));
    let mut rules = Vec::new();
    for (name, paths) in lists {
        for listed_path in paths {
            let Some((to, senders)) = listed_path.split_last() else {
                continue;
            };
            let senders = senders.iter();
            let path = senders.fold(Path::default(), |path, sender| path.then(*sender));
            let mut rule = lie_rule(vec![*to], Some(path.number()), name);
            // A path that is in several lists gets all of their orders. The mask has a bit for each
            // order.
            let order_mask = lists.iter().rev().fold(0u64, |mask, (_, paths)| {
                mask << 1 | u64::from(paths.contains(listed_path))
            });
            if order_mask.count_ones() > 1 {
                rule.act = ByzantineAct::LieWith("several", order_mask);
            }
            rules.push(rule);
        }
    }
    // The last rule withholds every message that the table does not list.
    rules.push(ByzantineRule {
        act: ByzantineAct::Withhold,
        ..lie_rule(Vec::new(), None, "")
    });
    plan_of(rules)
}

fn plan_of(rules: Vec<ByzantineRule>) -> ByzantinePlan {
    ByzantinePlan {
        rules,
        ..ByzantinePlan::default()
    }
}

/// Returns a rule that applies `lie` to the recipients `to`. `sequence` is the number of one path,
/// or `None` for all paths.
const fn lie_rule(to: Vec<NodeId>, sequence: Option<u64>, lie: &'static str) -> ByzantineRule {
    ByzantineRule {
        to,
        kinds: u64::MAX,
        sequence,
        per_mille: 1000,
        act: ByzantineAct::Lie(lie),
    }
}
