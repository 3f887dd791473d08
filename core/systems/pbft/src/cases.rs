//! Generates pBFT's cases for the game "Find the traitor".
//!
//! The player reads the message logs of a few replicas, the witnesses, and decides whether the logs
//! prove that a replica lied. Each function here drafts one kind of case, and uses `Dice` to cast
//! the replicas at random. In a *provable* case, the logs contain a proof. In an *unprovable* case,
//! the same logs could come from a traitor or from an innocent cause, such as lost messages.
//!
//! Each run ends as soon as its logs contain the evidence.

use crate::kinds;
use quorumscope_engine::declarations::case::{Cases, Dice, Draft, Level, corrupt};
use quorumscope_engine::text;
use serde_json::{Value, json};

/// The rules shown to the player, and the cases of the easy, medium and hard levels.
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

/// The time by which the first request is answered. No timer has expired yet.
const NORMAL_CASE_MS: u32 = 100;
/// The time by which the backups have replaced a primary that never answered, and have ordered the
/// request.
const FIRST_VIEW_CHANGE_MS: u32 = 1600;
/// The time at which the primary fails, between two requests.
const FAILURE_MS: u32 = 200;
/// The time just after the arrival of the NEW-VIEW that follows the failure at `FAILURE_MS`.
const NEW_VIEW_MS: u32 = 1985;

/// The easiest level. No easy case has a view change, whereas each hard case depends on what a view
/// change lists.
const EASY: usize = 0;
const MEDIUM: usize = 1;

/// Gives a case a different level from that of the list it stands in. The case stays in its list,
/// because its position there determines its case numbers.
fn rated(level: usize, mut draft: Draft) -> Draft {
    draft.level = Some(level);
    draft
}

/// Returns the scenario for a run with one request and constant latency.
fn setup(nodes: u16, until_ms: u32) -> Value {
    json!({
        "nodes": nodes,
        "latency": { "model": "constant", "ms": 10 },
        "workload": { "requests": 1 },
        "until_ms": until_ms,
    })
}

/// Drafts a case in which one replica sends conflicting votes.
fn double_vote(dice: &mut Dice) -> Draft {
    let nodes = dice.shuffled(0, 4);
    let script = vec![corrupt(nodes[0], "double-vote", json!({}))];
    Draft::provable(setup(4, NORMAL_CASE_MS), script, &nodes[1..3])
}

/// Drafts a case in which the primary sends conflicting proposals.
fn double_proposal(dice: &mut Dice) -> Draft {
    let backups = dice.shuffled(1, 4);
    let script = vec![corrupt(0, "equivocate", json!({}))];
    Draft::provable(setup(4, NORMAL_CASE_MS), script, &backups[..2])
}

/// Drafts a case in which nothing is heard from a backup, which may or may not be a traitor.
fn silent_backup(dice: &mut Dice) -> Draft {
    let backups = dice.shuffled(1, 4);
    let scripts = [
        vec![corrupt(backups[0], "silent", json!({}))],
        vec![dice.silence(backups[0], 0)],
    ];
    Draft::either(dice, setup(4, NORMAL_CASE_MS), scripts, &backups[1..])
}

/// Drafts a case in which the backups replace a silent primary, which may or may not be a traitor.
fn silent_primary(dice: &mut Dice) -> Draft {
    let backups = dice.shuffled(1, 4);
    let scripts = [
        vec![corrupt(0, "silent", json!({}))],
        vec![dice.silence(0, 0)],
    ];
    Draft::either(dice, setup(4, FIRST_VIEW_CHANGE_MS), scripts, &backups[..2])
}

/// Drafts a case in which the primary and its accomplices show a different request to each half of
/// the correct replicas. No single log holds a proof, and the outvoted backups are correct.
fn two_faced(dice: &mut Dice, nodes: u16, accomplices: usize) -> Draft {
    let backups = dice.shuffled(1, nodes);
    let (traitors, correct) = backups.split_at(accomplices);
    let (smaller_camp, larger_camp) = correct.split_at(correct.len() / 2);
    let arguments = json!({ "camps": [larger_camp, smaller_camp], "split_clients": true });
    let lie = |node: &u16| corrupt(*node, "two-faced", arguments.clone());
    let script = [0].iter().chain(traitors).map(lie).collect();
    let mut setup = setup(nodes, NORMAL_CASE_MS);
    setup["clients"] = 2.into();
    Draft::provable(setup, script, &[larger_camp[0], smaller_camp[0]])
}

fn two_faced_primary(dice: &mut Dice) -> Draft {
    let nodes = 4 + dice.below(2);
    two_faced(dice, nodes, 0)
}

/// Drafts a case with two or three traitors among seven replicas. Three are enough to fork the log.
fn collusion(dice: &mut Dice) -> Draft {
    let accomplices = 1 + dice.below(2);
    two_faced(dice, 7, accomplices.into())
}

/// Drafts a case in which only one witness receives a double vote, while a correct backup is
/// silent.
fn one_deceived(dice: &mut Dice) -> Draft {
    let backups = dice.shuffled(1, 7);
    let script = vec![
        corrupt(backups[0], "double-vote", json!({ "to": [backups[2]] })),
        dice.silence(backups[1], 0),
    ];
    Draft::provable(setup(7, NORMAL_CASE_MS), script, &backups[2..5])
}

/// Drafts a case in which the suspected primary is correct, and its successor is the traitor.
fn second_primary_lies(dice: &mut Dice) -> Draft {
    let backups = dice.shuffled(2, 5);
    let script = vec![dice.silence(0, 0), corrupt(1, "equivocate", json!({}))];
    Draft::provable(setup(5, FIRST_VIEW_CHANGE_MS), script, &backups[..2])
}

/// Returns two scripts with the same effect. In the first, `from` withholds messages of one kind
/// from `to`. In the second, the network loses those messages.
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

/// Drafts a case in which one backup never receives the PRE-PREPARE.
fn missing_proposal(dice: &mut Dice) -> Draft {
    let backups = dice.shuffled(1, 5);
    let scripts = withheld_or_lost(0, backups[0], kinds::PRE_PREPARE.name);
    Draft::either(dice, setup(5, NORMAL_CASE_MS), scripts, &backups[..2])
}

/// Drafts a case in which one backup never receives another backup's PREPARE or COMMIT.
fn missing_votes(dice: &mut Dice) -> Draft {
    let backups = dice.shuffled(1, 7);
    let scripts = withheld_or_lost(backups[0], backups[1], dice.pick(&["prepare", "commit"]));
    Draft::either(dice, setup(7, NORMAL_CASE_MS), scripts, &backups[1..4])
}

/// Drafts a double vote in a run with MACs instead of signatures. One witness knows the traitor but
/// cannot prove it, because the witness could have made up the second vote.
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

/// Returns the scenario for a view change after one committed request, and a script action that
/// drops the PRE-PREPARE to `excused`. That replica therefore rightly lists no request in its
/// VIEW-CHANGE.
fn view_change(excused: u16) -> (Value, Value) {
    let mut setup = setup(5, NEW_VIEW_MS);
    setup["workload"] = json!({ "requests": 2, "gap_ms": 400 });
    let loss = json!({ "do": "cut", "from": 0, "to": excused, "kinds": ["pre-prepare"] });
    (setup, loss)
}

/// Drafts a case in which a backup leaves a prepared certificate out of its VIEW-CHANGE.
fn hidden_certificate(dice: &mut Dice) -> Draft {
    let backups = dice.shuffled(2, 5);
    let (setup, loss) = view_change(backups[1]);
    let lie = corrupt(backups[0], "hiding-view-change", json!({}));
    let script = vec![lie, loss, dice.silence(0, FAILURE_MS)];
    Draft::provable(setup, script, &[backups[2], dice.pick(&[1, backups[1]])])
}

/// Drafts a case in which the second primary lies in its NEW-VIEW.
fn invalid_new_view(dice: &mut Dice) -> Draft {
    let backups = dice.shuffled(2, 5);
    let (setup, loss) = view_change(dice.pick(&backups));
    let lie = corrupt(1, "lying-new-view", json!({}));
    let script = vec![lie, loss, dice.silence(0, FAILURE_MS)];
    Draft::provable(setup, script, &backups[..2])
}

/// Drafts a case in which the primary falls silent, and the view change follows every rule.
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
