//! Parses the runtime's output: one effect a line, with tabs between its fields.
//!
//! A program can replace the built-ins that the runtime uses, so nothing here is trusted.

use std::rc::Rc;

use serde_json::Value;

use crate::{Address, Output, Service};

/// The maximum nesting depth of a JSON value. The limit leaves room to nest the value in a report
/// that JSON parsers still accept.
const MAX_DEPTH: usize = 100;

/// The numbers of servers and clients, against which addresses are checked.
#[derive(Clone, Copy, Default)]
pub(crate) struct Cluster {
    pub(crate) servers: u32,
    pub(crate) clients: u32,
}

impl Cluster {
    fn address(self, name: &str) -> Option<Address> {
        if let Some(service) = Service::named(name) {
            return Some(Address::Service(service));
        }
        let (role, index) = name.split_at_checked(1)?;
        match (role, index.parse().ok()?) {
            ("n", index) if index < self.servers => Some(Address::Server(index)),
            ("c", index) if index < self.clients => Some(Address::Client(index)),
            _ => None,
        }
    }
}

/// Parses one line of output. Returns `None` if the line is malformed, or names a node that does
/// not exist.
pub(crate) fn parse(line: &str, cluster: Cluster) -> Option<Output> {
    let (effect, fields) = line.split_once('\t')?;
    Some(match effect {
        "log" => Output::Log(fields.into()),
        "send" => {
            let (dest, body) = fields.split_once('\t')?;
            Output::Send {
                dest: cluster.address(dest)?,
                kind: json(body)?.get("type")?.as_str()?.into(),
                body: body.into(),
            }
        }
        "forward" => {
            let (src, fields) = fields.split_once('\t')?;
            let (dest, body) = fields.split_once('\t')?;
            match (cluster.address(src)?, cluster.address(dest)?) {
                (Address::Client(client), dest @ (Address::Server(_) | Address::Service(_))) => {
                    Output::Forward {
                        client,
                        dest,
                        kind: json(body)?.get("type")?.as_str()?.into(),
                        body: body.into(),
                    }
                }
                _ => return None,
            }
        }
        "timer" => {
            let (id, ms) = fields.split_once('\t')?;
            Output::SetTimer {
                id: id.parse().ok()?,
                ms: ms.parse::<u32>().ok()?.max(1),
            }
        }
        "clear" => Output::ClearTimer(fields.parse().ok()?),
        "write" => pair(fields).map(|(key, value)| Output::Write { key, value })?,
        "show" => pair(fields).map(|(key, value)| Output::Show { key, value })?,
        _ => return None,
    })
}

fn pair(fields: &str) -> Option<(Rc<str>, Rc<str>)> {
    let (key, value) = fields.split_once('\t')?;
    json(value)?;
    Some((json(key)?.as_str()?.into(), value.into()))
}

fn json(text: &str) -> Option<Value> {
    serde_json::from_str(text)
        .ok()
        .filter(|value| depth(value) <= MAX_DEPTH)
}

fn depth(value: &Value) -> usize {
    match value {
        Value::Array(items) => 1 + items.iter().map(depth).max().unwrap_or(0),
        Value::Object(fields) => 1 + fields.values().map(depth).max().unwrap_or(0),
        _ => 0,
    }
}
