//! The visualization of siblings: each concurrent version of a key, with its vector clock.

use super::super::replica::Replica;
use super::super::siblings::{Clock, Sibling};
use super::replica::{warning, with_headings};
use super::{Run, empty, entry, hue, replicas, value};
use quorumscope_engine::analysis::operations::key_name;
use quorumscope_engine::drawing::stage::{Cell, Fill, Row, Text};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

/// The maximum number of version cells.
const MAX_CELLS: usize = 8;
/// The maximum number of keys examined per replica.
const MAX_KEYS: usize = 256;
/// Up to this many values are listed in a line.
const MAX_LISTED: usize = 3;
/// Up to this many clients, a short vector clock has an entry for each.
const MAX_DENSE_CLIENTS: u16 = 4;

/// Formats a key's values: `7` for one, `{7, 8}` for concurrent versions.
pub(super) fn values<'a>(run: &Run<'_>, siblings: impl Iterator<Item = &'a Sibling>) -> String {
    let texts: Vec<String> = siblings
        .map(|sibling| value(run, sibling.stored).to_string())
        .collect();
    match texts.len() {
        0 => empty(run).into(),
        1 => texts.concat(),
        2..=MAX_LISTED => format!("{{{}}}", texts.join(", ")),
        _ => format!("{{{}, …}}", texts[..MAX_LISTED - 1].join(", ")),
    }
}

/// Formats a vector clock: `[C3:2 C4:1]`, or in short `[2,1,0]` with an entry for each client.
pub(super) fn clock(run: &Run<'_>, clock: &Clock) -> Text {
    let membership = run.membership();
    let named = |(client, count)| format!("{}:{count}", membership.short(client));
    let full: Vec<String> = clock.entries().map(named).collect();
    let short = match membership.clients() {
        ..=MAX_DENSE_CLIENTS => {
            let count = |client| clock.get(NodeId(client)).to_string();
            let counts: Vec<String> = (membership.servers()..membership.total())
                .map(count)
                .collect();
            counts.join(",")
        }
        _ => "…".into(),
    };
    Text::from(format!("[{}]", full.join(" "))).or(format!("[{short}]"))
}

/// Returns a replica's rows: a summary, and below it a cell for each version. Keys with siblings
/// come last, so that they stay in view.
pub(super) fn rows(run: &Run<'_>, replica: &Replica, keys: u32) -> Vec<Row> {
    let table = &replica.siblings.table;
    let examined = || table.iter().take(MAX_KEYS);
    let (conflicting, single): (Vec<_>, Vec<_>) =
        examined().partition(|(_, siblings)| siblings.all().len() > 1);
    let versions = single.iter().chain(&conflicting);
    let versions = versions
        .flat_map(|(key, siblings)| siblings.all().iter().map(move |sibling| (**key, sibling)));
    let versions: Vec<(u32, &Sibling)> = versions.collect();
    let hidden = versions.len().saturating_sub(MAX_CELLS);
    let cells = versions[hidden..]
        .iter()
        .map(|(key, sibling)| cell(run, *key, sibling));
    let flag = warning(is_stale(run, replica).then(|| t!("stale")));
    let summary = match keys {
        1 => {
            let values = values(run, versions.iter().map(|(_, sibling)| *sibling));
            let text = format!("{} = {values}", key_name(0));
            let short = text.replace(' ', "");
            Row::Value(Text::from(text).or(short), flag)
        }
        _ => {
            let count = table.len();
            let conflicts = conflicting.len();
            let text = t!(
                "{count:# key|# keys}, {conflicts} with siblings",
                count,
                conflicts
            );
            Row::Line(Text::from(text).or(t!("{count:# key|# keys}", count)), flag)
        }
    };
    let cells = with_headings(cells.collect(), hidden, empty(run));
    vec![summary, cells]
}

fn cell(run: &Run<'_>, key: u32, version: &Sibling) -> Cell {
    let stored = version.stored;
    let entry = entry(run, key, stored);
    let clock = clock(run, &version.clock);
    let description = format!("{entry}, {}", clock.full);
    let text = entry.replace(' ', "");
    Cell {
        heading: clock.short.into(),
        key: Some(super::write_number(run, stored)),
        ..Cell::new(text, hue(run, stored), Fill::Solid, description)
    }
}

/// Returns whether another replica has a version that this one neither has nor has superseded.
fn is_stale(run: &Run<'_>, replica: &Replica) -> bool {
    replicas(run).any(|(_, other)| {
        let mut keys = other.siblings.table.iter().take(MAX_KEYS);
        keys.any(|(key, other_siblings)| {
            let local = replica.siblings.get(*key).unwrap_or_default();
            other_siblings
                .all()
                .iter()
                .any(|version| !local.covers(version))
        })
    })
}
