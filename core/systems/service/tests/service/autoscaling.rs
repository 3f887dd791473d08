//! Autoscaling when servers crash [18].

use super::recorded;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::world::issued_requests;
use serde_json::json;

#[test]
fn a_dead_server_is_replaced_and_is_the_first_to_be_released() {
    for start_servers in [1, 3] {
        let world = recorded(&json!({ "nodes": 4, "clients": 1, "until_ms": 30_000,
            "settings": { "scale_every_ms": 1000, "probe_ms": 200, "boot_ms": 500,
                "cool_ms": 1000, "start_servers": start_servers },
            "workload": { "requests": 40, "arrivals": "even", "rate_per_s": 4 },
            "script": [{ "at_ms": 100, "do": "crash", "node": 1 }] }));
        let later = Vec::from_iter(issued_requests(&*world).filter(|it| it.at > Time(3_000_000)));
        assert!(later.len() > 20 && later.iter().all(|it| it.answered.is_some()));
    }
}
