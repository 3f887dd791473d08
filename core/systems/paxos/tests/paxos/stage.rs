//! Tests that the cluster diagram shows Paxos ballots, and the chosen value before any node knows
//! it.

use super::{document, preset};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_testkit::short_runs::{act, alert, assert_card, at, figures, labels, with};
use serde_json::json;

#[test]
fn cards_show_ballots_values_and_replies() {
    let adopt = preset("adopt");
    assert_card(&adopt, 5, 0, &["promised, –", "accepted: –"]);
    assert_card(
        &adopt,
        5,
        3,
        &["phase 1", "wants X", "ballot 1", "promise 0 of 2"],
    );
    assert_card(&adopt, 25, 3, &["phase 2", "proposes X", "accepted 0 of 2"]);
    assert_card(&adopt, 35, 0, &["X for slot 1 in ballot 1", "chosen"]);
    assert_card(&adopt, 45, 3, &["decided X"]);
    assert_card(&adopt, 45, 6, &["undecided"]);
    assert_card(&adopt, 55, 6, &["decided X"]);
    assert_card(
        &adopt,
        115,
        2,
        &["promised ballot 2, to P4", "X for slot 1 in ballot 1"],
    );
    assert_card(&adopt, 125, 4, &["proposes X", "not its own Y"]);
    assert_card(&adopt, 145, 4, &["decided X", "wanted Y"]);
    let multi = preset("multi");
    assert_card(&multi, 150, 3, &["leader", "proposes B", "accepted 1 of 2"]);
    assert_card(&multi, 290, 6, &["A in slot 1; undecided; C in slot 3"]);
    assert_card(&multi, 400, 6, &["no-op in slot 2", "D in slot 4"]);
}

#[test]
fn round_nodes_show_counts_ballots_and_values() {
    let adopt = preset("adopt");
    let multi = preset("multi");
    let all_learn = with(preset("normal"), "settings.learn", "all");
    for (document, ms, node, held, line, cells) in [
        (
            &adopt,
            5,
            3,
            &[0, 0][..],
            "0 of 2 promises",
            "wants X in ballot 1",
        ),
        (
            &adopt,
            25,
            3,
            &[2, 0],
            "0 of 2 acceptances",
            "X in ballot 1",
        ),
        (&adopt, 45, 3, &[2, 2], "Decided X", "X in ballot 1"),
        (&adopt, 145, 4, &[2, 2], "Decided X", "X in ballot 2, not Y"),
        (&adopt, 5, 0, &[], "", ""),
        (&adopt, 115, 2, &[], "Promised ballot 2", "X in ballot 1"),
        (&adopt, 55, 6, &[], "Learned X", ""),
        (&multi, 150, 3, &[2, 1], "1 of 2 acceptances", "A@1; B@2"),
        (&multi, 290, 6, &[], "Learned C", "A@1; ?; C@3"),
        (&all_learn, 45, 6, &[2], "Learned A", ""),
    ] {
        let rings = at(document, ms).visuals().rings(NodeId(node), None);
        let case = format!("node {node} at {ms} ms");
        let counts = Vec::from_iter(rings.rounds.iter().map(|ring| ring.held));
        assert_eq!(counts, held, "{case}");
        assert_eq!(rings.line().full, line, "{case}");
        let texts = Vec::from_iter(rings.cells.iter().map(|cell| &*cell.text.full));
        assert_eq!(texts.join("; "), cells, "{case}");
        let is_known = line.starts_with("Decided") || line.starts_with("Learned");
        assert_eq!(rings.value.level >= 1.0, is_known, "{case}");
    }
}

#[test]
fn labels_carry_ballots_and_values() {
    for (name, ms, expected) in [
        ("adopt", 45, &["decided(X)"][..]),
        ("adopt", 105, &["prepare(2)"]),
        ("adopt", 115, &["promise(2)", "promise(2, X in ballot 1)"]),
        ("adopt", 125, &["accept(2, X)"]),
        ("adopt", 135, &["accepted(2, X)"]),
        ("late-accept", 127, &["accept(2, B)", "nack(2)"]),
        ("multi", 205, &["accept(1, C@3)"]),
        ("multi", 225, &["decided(C@3)"]),
    ] {
        assert_eq!(labels(&preset(name), ms), expected, "{name} at {ms} ms");
    }
}

#[test]
fn the_headline_shows_a_value_as_chosen_before_any_node_knows_it() {
    let normal = preset("normal");
    assert_eq!(figures(&normal, 25), ["nothing", "1", "–", "2 of 3"]);
    for (ms, known) in [(35, "no node"), (45, "1 node"), (55, "2 nodes")] {
        assert_eq!(figures(&normal, ms)[..2], ["A at 30 ms", known]);
    }
    let headline = at(&normal, 35).visuals().headline();
    assert!(headline.figures[0].value.observed);
    assert_eq!(figures(&preset("multi"), 400)[0], "D in slot 4");
    let broken = with(preset("adopt"), "settings.broken", "own-value");
    assert_eq!(figures(&broken, 200)[0], "X and Y");
}

#[test]
fn a_value_that_a_majority_holds_from_different_ballots_is_not_marked() {
    let document = preset("not-chosen");
    assert_eq!(figures(&document, 300)[0], "nothing");
    for node in (0..3).map(NodeId) {
        let card = at(&document, 300).visuals().card(node).spoken();
        assert!(!card.contains("chosen"), "{card}");
    }
}

#[test]
fn the_headline_reports_a_lost_majority() {
    let crashes = document(json!({}), json!([act(0, "crash", 0), act(15, "crash", 1)]));
    assert_eq!(alert(&crashes, 10), None);
    let stalled = "Only 1 of 3 acceptors answers, but a quorum needs 2";
    assert_eq!(alert(&crashes, 20).unwrap(), stalled);
}
