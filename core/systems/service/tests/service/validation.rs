//! Invalid scenarios are rejected with the field and a remedy.

use quorumscope_engine::scenario::Scenario;
use serde_json::{Value, json};

/// Returns the path of the rejected field, and the error message.
fn validation_error(fields: &Value) -> (String, String) {
    let mut document = json!({ "protocol": "service" });
    for (name, value) in fields.as_object().into_iter().flatten() {
        document[name] = value.clone();
    }
    match Scenario::from_value(&document) {
        Ok(_) => panic!("{document} is taken"),
        Err(error) => (error.path.clone(), error.message.clone()),
    }
}

#[test]
fn invalid_node_counts_are_rejected() {
    for (fields, path, expected) in [
        (
            json!({ "cast": { "servers": 0 } }),
            "cast.servers",
            "from 1 to 900",
        ),
        (
            json!({ "cast": { "balancers": 3 } }),
            "cast.balancers",
            "from 0 to 2",
        ),
        (
            json!({ "cast": { "providers": 3 } }),
            "cast.providers",
            "from 0 to 2",
        ),
        (
            json!({ "cast": { "balancers": 0 }, "settings": { "policy": "central" } }),
            "cast.balancers",
            "must be 1 or 2 for the policy \"central\"",
        ),
    ] {
        let (field, message) = validation_error(&fields);
        assert_eq!(field, path, "{fields}");
        assert!(message.contains(expected), "{fields}: {message}");
    }
}

#[test]
fn ineffective_settings_are_rejected() {
    for (fields, path, expected) in [
        (
            json!({ "settings": { "wait_for": 2 } }),
            "settings.wait_for",
            "fan-out",
        ),
        (
            json!({ "cast": { "servers": 3 }, "settings": { "policy": "fan-out", "wait_for": 4 } }),
            "settings.wait_for",
            "at most 3",
        ),
        (
            json!({ "settings": { "policy": "by-name", "probe_ms": 100 } }),
            "settings.probe_ms",
            "balancer",
        ),
        (
            json!({ "cast": { "balancers": 0 }, "settings": { "hedge_ms": 100 } }),
            "settings.hedge_ms",
            "cast.balancers",
        ),
        (
            json!({ "settings": { "share_ms": 5 } }),
            "settings.share_ms",
            "tell-all",
        ),
        (
            json!({ "settings": { "fallback": true } }),
            "settings.fallback",
            "cast.providers",
        ),
        (
            json!({ "settings": { "boot_ms": 5 } }),
            "settings.boot_ms",
            "scale_every_ms",
        ),
        (
            json!({ "settings": { "fall": 5 } }),
            "settings.fall",
            "probe_ms",
        ),
        (
            json!({ "settings": { "probe_ms": 0.5 } }),
            "settings.probe_ms",
            "at least 1 ms",
        ),
        (
            json!({ "cast": { "balancers": 2 }, "settings": { "scale_every_ms": 1000 } }),
            "settings.scale_every_ms",
            "one load balancer",
        ),
        (
            json!({ "settings": { "speeds_per_mille": [] } }),
            "settings.speeds_per_mille",
            "at least one number",
        ),
        (
            json!({ "settings": { "speeds_per_mille": [1000, 0] } }),
            "settings.speeds_per_mille[1]",
            "from 1 to",
        ),
    ] {
        let (field, message) = validation_error(&fields);
        assert_eq!(field, path, "{fields}");
        assert!(message.contains(expected), "{fields}: {message}");
    }
}
