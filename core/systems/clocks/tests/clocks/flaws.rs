//! Tests that each planted bug of clock synchronization violates a property.

use super::scenario;
use quorumscope_clocks::flaw;
use quorumscope_clocks::flaw::REMOVABLE;
use quorumscope_testkit::assertions::{assert_flaw_detected, run_flaw_cases};
use serde_json::{Value, json};

fn assert_violates(flaw: &'static str, property: &str, fields: &Value) {
    assert_flaw_detected(REMOVABLE, flaw, property, &scenario(fields));
}

fn stepping_back_violates_monotonicity(flaw: &'static str) {
    let ahead = json!({ "at_ms": 1500, "do": "set-clock", "node": 1, "offset_ms": 300 });
    assert_violates(flaw, "monotonic", &json!({ "script": [ahead] }));
}

fn using_the_delay_as_offset_violates_the_error_bound(flaw: &'static str) {
    let ntp = json!({ "settings": { "mode": "ntp", "spread_ms": 500 } });
    assert_violates(flaw, "bound", &ntp);
}

fn one_adjustment_for_all_violates_bounded_skew(flaw: &'static str) {
    // The clock that is far behind is excluded from the average, so no clock is stepped back.
    let behind = json!({ "do": "set-clock", "node": 3, "offset_ms": -500 });
    let settings = json!({ "mode": "berkeley", "slew": false, "gamma_ms": 100, "spread_ms": 0 });
    let fields = json!({ "settings": settings, "script": [behind] });
    assert_violates(flaw, "close", &fields);
}

#[test]
fn every_planted_bug_is_caught() {
    run_flaw_cases(
        flaw::ALL,
        &[
            (flaw::STEPS_BACK, stepping_back_violates_monotonicity),
            (
                flaw::TAKES_DELAY,
                using_the_delay_as_offset_violates_the_error_bound,
            ),
            (
                flaw::SAME_FOR_ALL,
                one_adjustment_for_all_violates_bounded_skew,
            ),
        ],
    );
}
