//! The meanings of Maelstrom's error codes.

use quorumscope_engine::t;

/// Returns the meaning of an error code, if Maelstrom defines it.
pub(crate) fn meaning(code: u64) -> Option<&'static str> {
    Some(match code {
        0 => t!("timed out"),
        1 => t!("node not found"),
        10 => t!("not supported"),
        11 => t!("temporarily unavailable"),
        12 => t!("malformed request"),
        13 => t!("internal error"),
        14 => t!("request aborted"),
        20 => t!("key does not exist"),
        21 => t!("key already exists"),
        22 => t!("precondition failed"),
        30 => t!("transaction conflict"),
        _ => return None,
    })
}
