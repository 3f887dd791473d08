//! Invalid settings are rejected with the field's path and a hint.

use quorumscope_engine::replay::ignored;
use quorumscope_engine::scenario::Scenario;
use serde_json::json;

#[test]
fn invalid_settings_are_rejected_with_their_path() {
    for (settings, field, expected) in [
        (
            json!({ "lease_ms": 5 }),
            "settings.lease_ms",
            "coherence to \"lease\"",
        ),
        (
            json!({ "points": 5 }),
            "settings.points",
            "routing to \"ring\"",
        ),
        (json!({ "capacity": 0 }), "settings.capacity", "1"),
        (
            json!({ "coherence": "lease", "stale_if_error_ms": 5 }),
            "settings.stale_if_error_ms",
            "no stale reads",
        ),
        (
            json!({ "coherence": "invalidate", "stale_if_error_ms": 5 }),
            "settings.stale_if_error_ms",
            "ttl_ms",
        ),
        (
            json!({ "coherence": "lease", "stale_while_revalidate_ms": 5 }),
            "settings.stale_while_revalidate_ms",
            "no stale reads",
        ),
        (
            json!({ "coherence": "invalidate", "stale_while_revalidate_ms": 5 }),
            "settings.stale_while_revalidate_ms",
            "ttl_ms",
        ),
    ] {
        let document = json!({ "protocol": "cache", "settings": settings });
        let problem = Scenario::from_value(&document).expect_err("is refused");
        assert_eq!(problem.path, field, "{settings}");
        assert!(
            problem.message.contains(expected),
            "{settings}: {}",
            problem.message
        );
    }
}

#[test]
fn idle_edge_caches_get_a_warning() {
    let warnings = |clients: u16, routing: &str| {
        let scenario = super::scenario(&json!({ "cast": { "edges": 8, "clients": clients },
            "settings": { "routing": routing } }));
        Vec::from_iter(
            ignored::inputs(&scenario)
                .into_iter()
                .map(|input| input.path),
        )
    };
    assert_eq!(warnings(3, "near"), ["cast.edges"]);
    assert!(warnings(8, "near").is_empty());
    assert!(warnings(3, "ring").is_empty());
}
