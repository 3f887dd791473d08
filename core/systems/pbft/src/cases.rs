//! The cases of the game "Find the traitor". Each run ends as soon as its logs tell the story.

use crate::kinds;
use quorumscope_engine::declarations::case::{Cases, Dice, Draft, Level, corrupt};
use quorumscope_engine::text;
use serde_json::{Value, json};

pub(super) const CASES: Cases = Cases {
    rules: &[
        text!(
            "The primary proposes a request (PRE-PREPARE), and the replicas vote on it twice (PREPARE, COMMIT). Under one heading, a correct replica names only one request."
        ),
        text!(
            "When it asks for a new primary (VIEW-CHANGE), it lists each request for which it has sent COMMIT."
        ),
        text!("The new primary proposes all listed requests again (NEW-VIEW), and then new ones."),
        text!(
            "m1 and m2 are requests, a no-op only fills a sequence number, and “unknown” is a request that no proposal in the logs contains."
        ),
    ],
    levels: &[
        Level {
            provable: &[double_vote, double_proposal, double_vote],
            unprovable: &[|dice| rated(MEDIUM, silent_primary(dice)), silent_backup],
        },
        Level {
            provable: &[two_faced_primary, one_deceived, second_primary_lies],
            unprovable: &[
                double_vote_with_macs,
                |dice| rated(EASY, missing_proposal(dice)),
                missing_votes,
            ],
        },
        Level {
            provable: &[
                |dice| rated(MEDIUM, collusion(dice)),
                hidden_certificate,
                invalid_new_view,
            ],
            unprovable: &[
                valid_view_change,
                |dice| rated(MEDIUM, double_vote_with_macs(dice)),
                valid_view_change,
            ],
        },
    ],
};

/// By then the first request is answered, and no timer has expired.
const NORMAL_CASE_MS: u32 = 100;
/// By then the backups have replaced a primary that never answered, and have ordered the request.
const FIRST_VIEW_CHANGE_MS: u32 = 1600;
/// The primary fails at this time, between two requests.
const FAILURE_MS: u32 = 200;
/// By then the NEW-VIEW after that failure has just arrived.
const NEW_VIEW_MS: u32 = 1985;

/// No easy case has a view change, and each hard one turns on what a view change lists.
const EASY: usize = 0;
const MEDIUM: usize = 1;

/// A case with another level than that of its list. Its place in the lists fixes its numbers.
fn rated(level: usize, mut draft: Draft) -> Draft {
    draft.level = Some(level);
    draft
}

/// A run with one request.
fn setup(nodes: u16, until_ms: u32) -> Value {
    json!({
        "nodes": nodes,
        "latency": { "model": "constant", "ms": 10 },
        "workload": { "requests": 1 },
        "until_ms": until_ms,
    })
}

fn double_vote(dice: &mut Dice) -> Draft {
    let nodes = dice.shuffled(0, 4);
    let script = vec![corrupt(nodes[0], "double-vote", json!({}))];
    Draft::provable(setup(4, NORMAL_CASE_MS), script, &nodes[1..3])
}

fn double_proposal(dice: &mut Dice) -> Draft {
    let backups = dice.shuffled(1, 4);
    let script = vec![corrupt(0, "equivocate", json!({}))];
    Draft::provable(setup(4, NORMAL_CASE_MS), script, &backups[..2])
}

fn silent_backup(dice: &mut Dice) -> Draft {
    let backups = dice.shuffled(1, 4);
    let scripts = [
        vec![corrupt(backups[0], "silent", json!({}))],
        vec![dice.silence(backups[0], 0)],
    ];
    Draft::either(dice, setup(4, NORMAL_CASE_MS), scripts, &backups[1..])
}

fn silent_primary(dice: &mut Dice) -> Draft {
    let backups = dice.shuffled(1, 4);
    let scripts = [
        vec![corrupt(0, "silent", json!({}))],
        vec![dice.silence(0, 0)],
    ];
    Draft::either(dice, setup(4, FIRST_VIEW_CHANGE_MS), scripts, &backups[..2])
}

/// The primary and its accomplices show each half of the others another request. No single log
/// holds a proof, and the outvoted backups are correct.
fn two_faced(dice: &mut Dice, nodes: u16, accomplices: usize) -> Draft {
    let backups = dice.shuffled(1, nodes);
    let (traitors, correct) = backups.split_at(accomplices);
    let (few, many) = correct.split_at(correct.len() / 2);
    let arguments = json!({ "camps": [many, few], "split_clients": true });
    let lie = |node: &u16| corrupt(*node, "two-faced", arguments.clone());
    let script = [0].iter().chain(traitors).map(lie).collect();
    let mut setup = setup(nodes, NORMAL_CASE_MS);
    setup["clients"] = 2.into();
    Draft::provable(setup, script, &[many[0], few[0]])
}

fn two_faced_primary(dice: &mut Dice) -> Draft {
    let nodes = 4 + dice.below(2);
    two_faced(dice, nodes, 0)
}

/// Two traitors among seven replicas, or three, which fork the log.
fn collusion(dice: &mut Dice) -> Draft {
    let accomplices = 1 + dice.below(2);
    two_faced(dice, 7, accomplices.into())
}

/// One witness gets a double vote, while a correct backup says nothing.
fn one_deceived(dice: &mut Dice) -> Draft {
    let backups = dice.shuffled(1, 7);
    let script = vec![
        corrupt(backups[0], "double-vote", json!({ "to": [backups[2]] })),
        dice.silence(backups[1], 0),
    ];
    Draft::provable(setup(7, NORMAL_CASE_MS), script, &backups[2..5])
}

/// The suspected primary is correct, and its successor is the traitor.
fn second_primary_lies(dice: &mut Dice) -> Draft {
    let backups = dice.shuffled(2, 5);
    let script = vec![dice.silence(0, 0), corrupt(1, "equivocate", json!({}))];
    Draft::provable(setup(5, FIRST_VIEW_CHANGE_MS), script, &backups[..2])
}

/// The scripts in which `from` withholds messages of one kind from `to`, and in which they are lost.
fn withheld_or_lost(from: u16, to: u16, kind: &str) -> [Vec<Value>; 2] {
    [
        vec![corrupt(
            from,
            "withhold",
            json!({ "to": [to], "kinds": [kind] }),
        )],
        vec![json!({ "do": "cut", "from": from, "to": to, "kinds": [kind] })],
    ]
}

fn missing_proposal(dice: &mut Dice) -> Draft {
    let backups = dice.shuffled(1, 5);
    let scripts = withheld_or_lost(0, backups[0], kinds::PRE_PREPARE.name);
    Draft::either(dice, setup(5, NORMAL_CASE_MS), scripts, &backups[..2])
}

fn missing_votes(dice: &mut Dice) -> Draft {
    let backups = dice.shuffled(1, 7);
    let scripts = withheld_or_lost(backups[0], backups[1], dice.pick(&["prepare", "commit"]));
    Draft::either(dice, setup(7, NORMAL_CASE_MS), scripts, &backups[1..4])
}

/// One witness knows the traitor, but could have made up the second vote.
fn double_vote_with_macs(dice: &mut Dice) -> Draft {
    let nodes = dice.shuffled(0, 5);
    let script = vec![corrupt(
        nodes[0],
        "double-vote",
        json!({ "to": [nodes[1]] }),
    )];
    let mut setup = setup(5, NORMAL_CASE_MS);
    setup["settings"] = json!({ "macs": true });
    Draft::provable(setup, script, &nodes[1..3]).resembling(Vec::new())
}

/// A view change after one request is committed. `excused` misses its PRE-PREPARE, and so rightly
/// lists no request in its VIEW-CHANGE.
fn view_change(excused: u16) -> (Value, Value) {
    let mut setup = setup(5, NEW_VIEW_MS);
    setup["workload"] = json!({ "requests": 2, "gap_ms": 400 });
    let loss = json!({ "do": "cut", "from": 0, "to": excused, "kinds": ["pre-prepare"] });
    (setup, loss)
}

fn hidden_certificate(dice: &mut Dice) -> Draft {
    let backups = dice.shuffled(2, 5);
    let (setup, loss) = view_change(backups[1]);
    let lie = corrupt(backups[0], "hiding-view-change", json!({}));
    let script = vec![lie, loss, dice.silence(0, FAILURE_MS)];
    Draft::provable(setup, script, &[backups[2], dice.pick(&[1, backups[1]])])
}

fn invalid_new_view(dice: &mut Dice) -> Draft {
    let backups = dice.shuffled(2, 5);
    let (setup, loss) = view_change(dice.pick(&backups));
    let lie = corrupt(1, "lying-new-view", json!({}));
    let script = vec![lie, loss, dice.silence(0, FAILURE_MS)];
    Draft::provable(setup, script, &backups[..2])
}

fn valid_view_change(dice: &mut Dice) -> Draft {
    let backups = dice.shuffled(1, 5);
    let (setup, loss) = view_change(2 + dice.below(3));
    let lie = corrupt(0, "silent", json!({ "at_ms": FAILURE_MS }));
    let scripts = [
        vec![loss.clone(), lie],
        vec![loss, dice.silence(0, FAILURE_MS)],
    ];
    Draft::either(dice, setup, scripts, &backups[..2])
}
