//! The neighbours that the `topology` message suggests to each server.

use quorumscope_sandbox::Address;
use serde_json::{Map, Value};

/// The names of the shapes; the first is the default.
pub(crate) const NAMES: &[&str] = &["grid", "line", "tree", "total"];

/// Returns the neighbours of each server in this shape, as the text of a JSON object.
pub(crate) fn neighbours(shape: &str, servers: u32) -> String {
    // The grid's width is the square root of the number of servers, rounded up.
    let width = servers.saturating_sub(1).isqrt() + 1;
    // The tree is numbered like a binary heap. In the grid, a server is joined to the one below it,
    // and to the next one in its row.
    let joins = |low: u32, high: u32| match shape {
        "line" => high == low + 1,
        "tree" => (high - 1) / 2 == low,
        "total" => true,
        _ => high == low + width || high == low + 1 && !high.is_multiple_of(width),
    };
    let name = |index| Address::Server(index).to_string();
    let mut by_server = Map::new();
    for server in 0..servers {
        let others = (0..servers)
            .filter(|&other| other != server && joins(server.min(other), server.max(other)));
        by_server.insert(name(server), others.map(name).collect());
    }
    Value::Object(by_server).to_string()
}
