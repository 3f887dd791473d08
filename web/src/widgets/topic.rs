//! Names the topics of the demos, each of which is a reason to distribute a system.

use quorumscope_engine::t;

/// Returns the title of the demo with this name.
pub(crate) fn title(demo: &str) -> Option<&'static str> {
    Some(match demo {
        "scaling" => t!("Scaling"),
        "availability" => t!("Availability"),
        "caching" => t!("Caching"),
        "parallelism" => t!("Data parallelism"),
        "provider" | "delegation" => t!("Delegation"),
        _ => return None,
    })
}
