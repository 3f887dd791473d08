//! Promises hold where theory gives them, in any scenario, and theory says why it does not.

use super::run;
use quorumscope_cache as cache;
use quorumscope_engine::check::property::Guarantee;
use quorumscope_testkit::judge::{given, hold_to_promises};
use serde_json::{Value, json};

#[test]
fn no_promise_breaks_that_theory_gives() {
    hold_to_promises(cache::SPEC, 600);
}

#[test]
fn theory_says_why_it_promises_less() {
    let cases: [(&str, Value, &str); 5] = [
        ("fresh", json!({}), "still serve older versions"),
        (
            "bounded-stale",
            json!({ "settings": { "coherence": "invalidate" } }),
            "forever",
        ),
        (
            "converges",
            json!({ "settings": { "coherence": "invalidate" } }),
            "each invalidation only once",
        ),
        (
            "one-fetch",
            json!({ "settings": { "coalesce": false } }),
            "its own origin fetch",
        ),
        (
            "bounded-stale",
            json!({ "script": [{ "do": "drift", "node": 1, "ppm": -1000 }] }),
            "clock is wrong",
        ),
    ];
    for (promise, fields, says) in cases {
        match given(&*run(&fields), promise) {
            Guarantee::Never(why) | Guarantee::NotNow(why) => {
                assert!(why.contains(says), "{promise}: {why}");
            }
            Guarantee::Promised => panic!("{promise} is promised with {fields}"),
        }
    }
    let leased = run(&json!({ "settings": { "coherence": "lease" } }));
    for promise in ["bounded-stale", "fresh", "converges", "one-fetch"] {
        assert!(given(&*leased, promise).promised(), "{promise}");
    }
}
