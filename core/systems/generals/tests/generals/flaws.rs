//! Generals with one mistake: each is caught by a promise, within the bounds.

use super::scenario;
use quorumscope_generals::flaw;
use quorumscope_generals::flaw::REMOVABLE;
use quorumscope_testkit::judge::catch;
use serde_json::{Value, json};

fn breaks(flaw: &'static str, property: &str, fields: &Value) {
    catch(REMOVABLE, flaw, property, &scenario(fields));
}

fn liar(node: u16, behaviour: &str) -> Value {
    json!({ "do": "corrupt", "node": node, "behaviour": behaviour })
}

#[test]
fn the_last_round_alone_is_what_traitors_make_of_it() {
    let script = [liar(5, "flip"), liar(6, "flip")];
    breaks(
        flaw::LAST_ROUND,
        "IC2",
        &json!({ "nodes": 7, "script": script }),
    );
}

#[test]
fn all_words_at_once_are_not_the_words_of_each() {
    let script = [liar(5, "flip"), liar(6, "flip")];
    breaks(
        flaw::ALL_AT_ONCE,
        "IC2",
        &json!({ "nodes": 7, "script": script }),
    );
}

#[test]
fn his_own_word_counts() {
    breaks(
        flaw::WITHOUT_OWN,
        "IC2",
        &json!({ "script": [liar(3, "flip")] }),
    );
}

#[test]
fn what_came_by_different_paths_is_kept_apart() {
    breaks(
        flaw::MIXED_PATHS,
        "IC2",
        &json!({ "nodes": 7, "script": [liar(6, "flip")] }),
    );
}

#[test]
fn a_sealed_order_that_comes_late_surprises_one_alone() {
    // Traitor 3 shows RETREAT:0:3 in the last round, and to 1 alone.
    let split = json!({ "do": "corrupt", "node": 0, "behaviour": "split", "attack": [1, 2] });
    let late = json!({ "do": "corrupt", "node": 3, "behaviour": "delay", "delay_ms": 120 });
    let alone = json!({ "do": "cut", "from": 3, "to": 2 });
    breaks(
        flaw::NO_DEADLINE,
        "IC1",
        &json!({ "settings": { "algorithm": "sm", "m": 2 }, "script": [split, late, alone] }),
    );
}

#[test]
fn a_king_for_each_traitor_is_one_too_few() {
    let script = [liar(0, "split")];
    breaks(
        flaw::KING_TOO_FEW,
        "IC1",
        &json!({ "settings": { "algorithm": "king3" }, "script": script }),
    );
}

#[test]
fn who_is_sure_does_not_listen_to_kings() {
    let sleeper = json!({ "do": "corrupt", "node": 1, "behaviour": "flip" });
    breaks(
        flaw::NEVER_FIRM,
        "IC2",
        &json!({ "settings": { "algorithm": "king3" }, "script": [sleeper] }),
    );
}

#[test]
fn every_mistake_is_tried_here() {
    let text = include_str!("flaws.rs");
    for name in flaw::ALL {
        let constant = name.to_uppercase().replace('-', "_");
        assert!(text.contains(&format!("flaw::{constant}")), "{name}");
    }
}
