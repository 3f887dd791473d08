//! Tests that the stage of atomic commit shows who is in doubt, who holds locks, and what each node
//! waits for.

use super::preset;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_testkit::short_runs::{alert, assert_card, at, figures, labels, with};

#[test]
fn cards_show_phase_log_locks_and_replies() {
    let normal = preset("normal");
    assert_card(&normal, 5, 0, &["working", "log: start", "0 of 3"]);
    assert_card(&normal, 5, 1, &["working", "free to abort"]);
    assert_card(&normal, 15, 1, &["in doubt", "locks held", "log: prepared"]);
    assert_card(&normal, 25, 0, &["log: start; committed", "ack 0 of 3"]);
    assert_card(
        &normal,
        35,
        1,
        &["locks released", "log: prepared; committed"],
    );
    assert_card(
        &normal,
        45,
        0,
        &["log: start; committed; end", "ack 3 of 3"],
    );
    assert_card(
        &preset("blocked"),
        510,
        2,
        &["locks held. in doubt, for 500 ms"],
    );
    assert_card(&preset("blocked"), 510, 0, &["undecided"]);
    assert_card(
        &preset("participant-log"),
        55,
        2,
        &["in doubt", "locks held"],
    );
    assert_card(
        &preset("3pc"),
        35,
        1,
        &["in doubt, precommitted", "locks held"],
    );
}

#[test]
fn rings_need_every_vote_and_one_no_breaks_them() {
    for (name, ms, node, closed, is_broken, line) in [
        ("normal", 5, 0, &[false][..], false, "0 of 3 yes votes"),
        ("normal", 25, 0, &[true], false, "Committed · 0 of 3 acks"),
        ("normal", 45, 0, &[true], false, "Committed"),
        ("vote-no", 45, 0, &[false], true, "Aborted"),
        (
            "3pc",
            25,
            0,
            &[true, false],
            false,
            "Precommitted · 0 of 3 acks",
        ),
        ("3pc", 65, 0, &[true, true], false, "Committed"),
        (
            "3pc-takeover",
            265,
            1,
            &[false],
            false,
            "Backup · 0 of 2 reports",
        ),
        ("blocked", 510, 2, &[], false, "In doubt for 500 ms"),
    ] {
        let rings = at(&preset(name), ms).visuals().rings(NodeId(node), None);
        let case = format!("{name} at {ms} ms");
        let states = Vec::from_iter(rings.rounds.iter().map(|ring| ring.is_closed));
        assert_eq!(states, closed, "{case}");
        let has_break = rings.rounds.iter().any(|ring| ring.is_broken);
        assert_eq!(has_break, is_broken, "{case}");
        assert_eq!(rings.line().full, line, "{case}");
        assert_eq!(rings.is_in_doubt, line.starts_with("In doubt"), "{case}");
    }
}

#[test]
fn a_backup_coordinator_counts_reports_and_then_acknowledgements() {
    let takeover = preset("3pc-takeover");
    assert_card(
        &takeover,
        265,
        1,
        &["backup coordinator", "state-report 0 of 2"],
    );
    assert_card(
        &takeover,
        285,
        1,
        &["backup coordinator", "precommit-ack 0 of 2"],
    );
}

#[test]
fn labels_name_the_kind_and_the_reported_phase() {
    for (name, ms, expected) in [
        ("vote-no", 5, &["prepare"][..]),
        ("vote-no", 15, &["vote-no", "vote-yes"]),
        ("vote-no", 25, &["abort"]),
        ("vote-no", 35, &["ack"]),
        ("3pc", 25, &["precommit"]),
        ("3pc-abort", 275, &["state-report(prepared)"]),
    ] {
        assert_eq!(labels(&preset(name), ms), expected, "{name} at {ms} ms");
    }
}

#[test]
fn the_headline_counts_participants_in_doubt_committed_and_aborted() {
    assert_eq!(figures(&preset("vote-no"), 15), ["2", "1", "0"]);
    assert_eq!(figures(&preset("cooperative"), 100), ["2", "1", "0"]);
    assert_eq!(figures(&preset("3pc-partition"), 700), ["1", "2", "0"]);
    for (name, title) in [
        ("normal", "Two-phase commit"),
        ("3pc", "Three-phase commit"),
    ] {
        assert_eq!(at(&preset(name), 0).visuals().headline().title.full, title);
    }
}

#[test]
fn the_headline_says_blocked_only_if_no_reachable_node_can_end_the_doubt() {
    let down = "Participants are blocked, because the coordinator is down";
    let unreachable = "Participants are blocked, because the coordinator is unreachable";
    let alone = with(preset("cooperative"), "settings.cooperative", false);
    let split = with(preset("3pc-partition"), "settings.phases", 2);
    assert_eq!(alert(&preset("blocked"), 100).unwrap(), down);
    assert_eq!(alert(&alone, 100).unwrap(), down);
    assert_eq!(alert(&split, 100).unwrap(), unreachable);
    for (name, ms) in [
        ("normal", 15),
        ("blocked", 605),
        ("cooperative", 100),
        ("3pc-abort", 100),
    ] {
        assert_eq!(alert(&preset(name), ms), None, "{name}");
    }
}
