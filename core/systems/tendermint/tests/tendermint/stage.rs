//! Tests Tendermint's node cards, message labels and headline.

use super::{document, preset};
use quorumscope_testkit::short_runs::{act, alert, assert_card, figures, labels};
use serde_json::json;

#[test]
fn a_card_has_height_round_step_and_lock() {
    let normal = preset("normal");
    let lock = preset("lock");
    assert_card(
        &normal,
        15,
        1,
        &[
            "height 1, round 0",
            "awaits proposal",
            "no lock",
            "proposer: V0",
        ],
    );
    assert_card(&normal, 25, 1, &["PREVOTE 2 of 3"]);
    assert_card(&normal, 35, 1, &["PRECOMMIT 1 of 3", "locked in round 0"]);
    assert_card(
        &normal,
        45,
        1,
        &["height 2, round 0", "decided m1", "proposer: V1"],
    );
    assert_card(
        &lock,
        735,
        2,
        &[
            "height 1, round 1",
            "nil · locked on m1",
            "locked in round 0",
        ],
    );
    assert_card(&preset("fork"), 45, 2, &["V3 executed no-op here"]);
}

#[test]
fn a_nil_prevote_tells_why() {
    assert_eq!(
        labels(&preset("dead-proposer"), 415),
        ["PREVOTE nil · no proposal"]
    );
    assert_eq!(labels(&preset("dead-proposer"), 425), ["PRECOMMIT nil"]);
    assert!(labels(&preset("lock"), 725).contains(&"PREVOTE nil · locked on m1".into()));
}

#[test]
fn the_headline_follows_most_validators_and_names_a_stall() {
    assert_eq!(figures(&preset("lock"), 800), ["1", "1", "V1", "3 of 4"]);
    let dead = preset("dead-proposer");
    assert_eq!(
        alert(&dead, 200).as_deref(),
        Some("Proposer V0 has crashed")
    );
    assert_eq!([alert(&dead, 5), alert(&dead, 595)], [None, None]);
    let two = document(json!({}), json!([act(0, "crash", 2), act(0, "crash", 3)]));
    assert!(alert(&two, 200).is_some_and(|text| text.contains("Only 2 of 4 validators")));
}
