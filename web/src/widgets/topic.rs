//! The names of the reasons to distribute a system.

use quorumscope_engine::t;

/// The title of the demo with this name.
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
