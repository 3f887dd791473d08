//! The cases of the game "Find the traitor". Only a commander can be proved a traitor, so in the
//! cases with signatures each general commands in turn.

use quorumscope_engine::declarations::case::{Cases, Dice, Draft, Level, corrupt};
use quorumscope_engine::text;
use serde_json::{Value, json};

pub(super) const CASES: Cases = Cases {
    rules: &[
        text!("A loyal commander gives one order, the same to all."),
        text!("A lieutenant who relays conflicting orders, or only one of them, may be loyal."),
        text!(
            "With signatures, each general is the commander once. A relayed order brings his signature along."
        ),
    ],
    levels: &[
        Level {
            provable: &[|dice| two_orders(dice, 3, 1, 1)],
            unprovable: &[|dice| who_lied(dice, 3), |dice| silent(dice, 3, 1)],
        },
        Level {
            provable: &[|dice| two_orders(dice, 4, 0, 1)],
            unprovable: &[
                |dice| who_lied(dice, 4),
                |dice| silent(dice, 4, 0),
                both_orders,
            ],
        },
        Level {
            provable: &[
                |dice| two_orders(dice, 6, 0, 2),
                |dice| two_orders(dice, 6, 0, 1),
            ],
            unprovable: &[|dice| who_lied(dice, 6), missing_order, both_orders],
        },
    ],
};

/// Returns a setup for signed messages with `m` rounds of relaying, and a random order for each
/// commander.
fn signed(dice: &mut Dice, nodes: u16, m: u16) -> Value {
    let attackers = &dice.shuffled(0, nodes)[..usize::from(nodes / 2)];
    let settings = json!({ "algorithm": "sm", "m": m, "commanders": "each", "starts": attackers });
    json!({ "nodes": nodes, "settings": settings })
}

/// Returns a setup for oral messages with one commander and one round of relaying.
fn oral(nodes: u16) -> Value {
    json!({ "nodes": nodes, "settings": { "m": 1 } })
}

/// Returns how many of the generals hand in a log. At least two do not.
fn log_count(nodes: u16) -> usize {
    usize::from(nodes / 2)
}

/// Drafts a case in which each traitor signs ATTACK for one witness and RETREAT for the others.
/// Without relaying, only the pooled logs show the lie.
fn two_orders(dice: &mut Dice, nodes: u16, m: u16, traitors: usize) -> Draft {
    let generals = dice.shuffled(0, nodes);
    let (traitors, loyal) = generals.split_at(traitors);
    let witnesses = &loyal[..log_count(nodes)];
    let lie = |node: &u16| corrupt(*node, "split", json!({ "attack": [dice.pick(witnesses)] }));
    let script = traitors.iter().map(lie).collect();
    Draft::provable(signed(dice, nodes, m), script, witnesses)
}

/// Drafts a case in which one lieutenant reports RETREAT. Either he lies, or the commander told him
/// so.
fn who_lied(dice: &mut Dice, nodes: u16) -> Draft {
    let lieutenants = dice.shuffled(1, nodes);
    let dissenter = lieutenants[0];
    let others = &lieutenants[1..];
    let scripts = [
        vec![corrupt(dissenter, "flip", json!({}))],
        vec![corrupt(0, "split", json!({ "attack": others }))],
    ];
    Draft::either(dice, oral(nodes), scripts, &others[..log_count(nodes)])
}

/// Drafts a case in which a general is not heard from, and may or may not be a traitor.
fn silent(dice: &mut Dice, nodes: u16, m: u16) -> Draft {
    let generals = dice.shuffled(0, nodes);
    let setup = signed(dice, nodes, m);
    let scripts = [
        vec![corrupt(generals[0], "silent", json!({}))],
        vec![dice.silence(generals[0], 0)],
    ];
    Draft::either(dice, setup, scripts, &generals[1..=log_count(nodes)])
}

/// Drafts a case in which an order is missing. Either its sender withholds it, or the link is cut.
fn missing_order(dice: &mut Dice) -> Draft {
    let generals = dice.shuffled(0, 6);
    let setup = signed(dice, 6, 0);
    let from = generals[0];
    let to = generals[1];
    let scripts = [
        vec![corrupt(from, "withhold", json!({ "to": [to] }))],
        vec![json!({ "do": "cut", "from": from, "to": to })],
    ];
    Draft::either(dice, setup, scripts, &generals[1..4])
}

/// Drafts a case in which a witness hears both orders from a lieutenant, but could have made up the
/// second.
fn both_orders(dice: &mut Dice) -> Draft {
    let lieutenants = dice.shuffled(1, 5);
    let lie = corrupt(lieutenants[0], "both", json!({ "to": [lieutenants[1]] }));
    Draft::provable(oral(5), vec![lie], &lieutenants[1..3]).resembling(Vec::new())
}
