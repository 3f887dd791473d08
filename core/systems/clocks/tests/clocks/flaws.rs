//! Clocks with one mistake: each is caught by a promise.

use super::scenario;
use quorumscope_clocks::flaw;
use quorumscope_clocks::flaw::REMOVABLE;
use quorumscope_testkit::judge::catch;
use serde_json::{Value, json};

fn breaks(flaw: &'static str, property: &str, fields: &Value) {
    catch(REMOVABLE, flaw, property, &scenario(fields));
}

#[test]
fn a_clock_that_is_set_back_is_noticed() {
    let ahead = json!({ "at_ms": 1500, "do": "set-clock", "node": 1, "offset_ms": 300 });
    breaks(flaw::STEPS_BACK, "monotonic", &json!({ "script": [ahead] }));
}

#[test]
fn a_delay_is_no_offset() {
    let ntp = json!({ "settings": { "mode": "ntp", "spread_ms": 500 } });
    breaks(flaw::TAKES_DELAY, "bound", &ntp);
}

#[test]
fn each_clock_is_off_by_something_else() {
    // One is far behind, and does not count in the average: nobody has to go back.
    let behind = json!({ "do": "set-clock", "node": 3, "offset_ms": -500 });
    let settings = json!({ "mode": "berkeley", "slew": false, "gamma_ms": 100, "spread_ms": 0 });
    let fields = json!({ "settings": settings, "script": [behind] });
    breaks(flaw::SAME_FOR_ALL, "close", &fields);
}

#[test]
fn every_mistake_is_tried_here() {
    let text = include_str!("flaws.rs");
    for name in flaw::ALL {
        let constant = name.to_uppercase().replace('-', "_");
        assert!(text.contains(&format!("flaw::{constant}")), "{name}");
    }
}
