//! The neighbours that the `topology` message suggests to each server.

use quorumscope_sandbox::Address;
use serde_json::{Map, Value};

/// The names of the shapes; the first is the default.
pub(crate) const NAMES: &[&str] = &["grid", "line", "tree", "total"];

/// Returns the neighbours of each server in this shape, as the text of a JSON object.
pub(crate) fn neighbours(shape: &str, servers: u32) -> String {
    let width = servers.saturating_sub(1).isqrt() + 1;
    let joins = |low: u32, high: u32| match shape {
        "line" => high == low + 1,
        "tree" => (high - 1) / 2 == low,
        "total" => true,
        _ => high == low + width || high == low + 1 && !high.is_multiple_of(width),
    };
    let name = |index| Address::Server(index).to_string();
    let mut all = Map::new();
    for one in 0..servers {
        let others =
            (0..servers).filter(|&other| other != one && joins(one.min(other), one.max(other)));
        all.insert(name(one), others.map(name).collect());
    }
    Value::Object(all).to_string()
}
