//! Builds a replica's card, which shows the value and version of each key, and whether the copies
//! are stale.
//!
//! The layout depends on the number of keys: one key is shown large, a few have a cell each, and of
//! many only the latest writes appear. Staleness is an observer's judgement, made by comparing with
//! the other replicas.

use super::super::Stored;
use super::super::replica::Replica;
use super::{
    Run, empty, empty_entry, entry, hue, is_up, keys, latest_primary, replicas, siblings, value,
    version,
};
use quorumscope_engine::analysis::operations::key_name;
use quorumscope_engine::drawing::stage::{
    Card, Cell, Cells, Fill, Hue, MainValue, Row, Text, Tone, duration,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

/// Up to this many keys have a fixed cell each; with more keys, only the latest writes are shown.
pub(super) const FIXED_KEYS: u32 = 3;
/// The maximum number of writes or hints shown.
const MAX_SHOWN: usize = 8;
/// The maximum number of keys compared per replica to detect staleness.
const MAX_COMPARED_KEYS: usize = 256;

pub(super) fn card(run: &Run<'_>, node: NodeId, replica: &Replica) -> Card {
    let mut card = run.card(node);
    if !replica.is_home() {
        card.rows = vec![hints(run, replica)];
        return card;
    }
    card.rows = match keys(run) {
        keys if replica.context.settings.vectors() => siblings::rows(run, replica, keys),
        1 => one_key(run, replica),
        keys @ ..=FIXED_KEYS => {
            let cells = (0..keys).map(|key| key_cell(run, replica, key));
            vec![with_headings(cells.collect(), 0, "")]
        }
        _ => many_keys(run, replica),
    };
    if replica.context.settings.primary {
        let role = if replica.is_primary() {
            t!("primary")
        } else if replica.replication.primary == node {
            t!("candidate")
        } else {
            t!("backup")
        };
        card.tag = match replica.replication.epoch {
            0 => role.into(),
            epoch => t!("{role} · epoch {epoch}", role, epoch).into(),
        };
        card.central = replica.is_primary();
        let text = is_up(run, node).then(|| replication_status(run, node, replica));
        card.rows.push(Row::line(text.unwrap_or_default()));
    }
    card
}

/// Returns the replicas that define the current version: the latest primary, or all replicas if
/// there is none.
fn references<'a>(run: &Run<'a>) -> Vec<&'a Replica> {
    match latest_primary(run) {
        Some(primary) => vec![primary],
        None => replicas(run).map(|(_, replica)| replica).collect(),
    }
}

/// Returns the warning for a replica's copy of a key: `stale` if a newer version exists, or
/// `diverged` if the primary lacks this replica's version.
fn flag(run: &Run<'_>, replica: &Replica, key: u32) -> Option<&'static str> {
    let settings = &replica.context.settings;
    let copies = references(run)
        .into_iter()
        .filter_map(|other| other.get(key));
    let current = copies.max_by_key(|stored| settings.rank(*stored));
    let local_copy = replica.get(key);
    if is_older(replica, local_copy, current) {
        Some(t!("stale"))
    } else {
        is_older(replica, current, local_copy).then(|| t!("diverged"))
    }
}

/// Returns whether the copy `one` is older than `other`.
///
/// Without a primary, the writes of two clients with the same version number are concurrent. The
/// rank only breaks their tie, and either write may have failed.
fn is_older(replica: &Replica, one: Option<Stored>, other: Option<Stored>) -> bool {
    let settings = &replica.context.settings;
    let (Some(one), Some(other)) = (one, other) else {
        return other.is_some();
    };
    let is_tie =
        one.version.counter == other.version.counter && one.version.writer != other.version.writer;
    settings.rank(one) < settings.rank(other) && (settings.primary || !is_tie)
}

pub(super) fn warning(flag: Option<&str>) -> Text {
    let text = flag.map(|flag| Text::from(flag).toned(Tone::Bad).observed());
    text.unwrap_or_default()
}

/// Returns a key's cell in the colour of its version, so that replicas which disagree look
/// different.
pub(super) fn cell(run: &Run<'_>, replica: &Replica, key: u32, text: Text) -> Cell {
    let cell = match replica.get(key) {
        Some(stored) => {
            let description = format!("{}, {}", entry(run, key, stored), version(run, stored));
            let hue = hue(run, stored);
            Cell::new(text, hue, Fill::Solid, description)
        }
        None => {
            let description = empty_entry(run, key);
            Cell::new(text, Hue::SLATE, Fill::Empty, description)
        }
    };
    Cell {
        key: Some(key.into()),
        flag: flag(run, replica, key).map(String::from),
        ..cell
    }
}

/// Returns the rows for a store with one key: the value in large type, then its version and the
/// client that wrote it.
fn one_key(run: &Run<'_>, replica: &Replica) -> Vec<Row> {
    let (text, name, note) = match replica.get(0) {
        Some(stored) => {
            let client = run.membership().short(stored.write.0);
            let note = Text::from(t!("written by {client}", client)).or(t!("by {client}", client));
            (entry(run, 0, stored), version(run, stored), note)
        }
        None => (empty_entry(run, 0), " ".into(), Text::default()),
    };
    let cells = Cells {
        cells: vec![cell(run, replica, 0, name.into())],
        note,
        ..Cells::default()
    };
    let short = text.replace(' ', "");
    let value = Row::Value(Text::from(text).or(short), warning(flag(run, replica, 0)));
    vec![value, Row::Cells(cells)]
}

/// Returns the cell of one key, such as `x=7`, with the version as its heading.
pub(super) fn key_cell(run: &Run<'_>, replica: &Replica, key: u32) -> Cell {
    let stored = replica.get(key);
    let name = key_name(key);
    let text = match stored {
        Some(stored) => format!("{name}={}", value(run, stored)),
        None => format!("{name}={}", empty(run)),
    };
    Cell {
        heading: stored
            .map(|stored| version(run, stored))
            .unwrap_or_default()
            .into(),
        ..cell(run, replica, key, text.into())
    }
}

pub(super) fn with_headings(cells: Vec<Cell>, more: usize, if_empty: &str) -> Row {
    Row::Cells(Cells {
        note: if cells.is_empty() { if_empty } else { "" }.into(),
        cells,
        more,
        headings: true,
        keep_last: true,
        ..Cells::default()
    })
}

/// Returns the rows for a store with many keys: the keys with the highest versions, and the number
/// of keys.
fn many_keys(run: &Run<'_>, replica: &Replica) -> Vec<Row> {
    let table = &replica.disk.table;
    let rank = |stored| replica.context.settings.rank(stored);
    // Keep the `MAX_SHOWN` highest versions, in ascending order.
    let mut latest: Vec<(u32, Stored)> = Vec::new();
    for (key, stored) in table.iter() {
        let index = latest.partition_point(|(_, other)| rank(*other) <= rank(*stored));
        latest.insert(index, (*key, *stored));
        if latest.len() > MAX_SHOWN {
            latest.remove(0);
        }
    }
    let cells: Vec<Cell> = latest
        .iter()
        .map(|(key, _)| key_cell(run, replica, *key))
        .collect();
    let lacks = |other: &Replica| {
        let mut entries = other.disk.table.iter().take(MAX_COMPARED_KEYS);
        entries.any(|(key, stored)| is_older(replica, replica.get(*key), Some(*stored)))
    };
    let stale = references(run).into_iter().any(lacks).then(|| t!("stale"));
    let flag = stale.or_else(|| flag(run, replica, latest.last()?.0));
    let count = table.len();
    let summary = Row::Line(t!("{count:# key|# keys}", count).into(), warning(flag));
    vec![
        with_headings(cells, count - latest.len(), empty(run)),
        summary,
    ]
}

/// Returns a row of the writes that a fallback replica holds, each below the replica that it is
/// for.
fn hints(run: &Run<'_>, replica: &Replica) -> Row {
    let hidden = replica.hints.len().saturating_sub(MAX_SHOWN);
    let cells = replica.hints[hidden..].iter().map(|hint| {
        let home = run.membership().short(hint.home);
        let entry = entry(run, hint.op.key, hint.stored);
        let hue = hue(run, hint.stored);
        let description = t!("{entry} for {home}", entry, home);
        Cell {
            heading: t!("for {home}", home).into(),
            key: Some(
                u64::from(hint.op.number) << 32
                    | u64::from(hint.op.client.0) << 16
                    | u64::from(hint.home.0),
            ),
            ..Cell::new(entry.replace(' ', ""), hue, Fill::Tentative, description)
        }
    });
    with_headings(cells.collect(), hidden, t!("no hinted writes"))
}

/// Describes the state of replication: a primary's pending writes, or a backup's primary and
/// failover countdown.
fn replication_status(run: &Run<'_>, node: NodeId, replica: &Replica) -> Text {
    if !replica.is_primary() {
        let primary = run.membership().short(replica.replication.primary);
        return match run.world.node_status(node).pending_timeout {
            _ if replica.replication.primary == node => {
                Text::from(t!("collecting state")).toned(Tone::Active)
            }
            Some((_, due)) => {
                let left = duration(due.since(run.now()));
                t!("follows {primary} · {left} left", primary, left).into()
            }
            None => t!("follows {primary}", primary).into(),
        };
    }
    if let Some((version, copies)) = replica.unacknowledged() {
        let needed = replica.context.settings.required_replicas();
        let text = t!(
            "v{version} on {held} of {needed} needed",
            version,
            held = copies,
            needed
        );
        return Text::from(text)
            .or(format!("v{version}: {copies}/{needed}"))
            .toned(Tone::Active);
    }
    match replica.unreplicated() {
        0 => Text::default(),
        count => Text::from(t!("{count:# write|# writes} not replicated", count))
            .or(t!("{count} unreplicated", count))
            .toned(Tone::Warn),
    }
}

/// Returns the replica's newest write as its main value, in the colour of that version. The node is
/// half full while the key has siblings.
pub(super) fn main_value(run: &Run<'_>, replica: &Replica) -> MainValue {
    let settings = &replica.context.settings;
    let of = |key, values: String, stored, level| {
        let text = Text::from(format!("{} = {values}", key_name(key))).or(values.replace(' ', ""));
        MainValue::new(text, hue(run, stored), level)
    };
    let newest = if !replica.is_home() {
        Some(MainValue::of_row(hints(run, replica)))
    } else if settings.vectors() {
        let keys = replica.siblings.table.iter().take(MAX_COMPARED_KEYS);
        let versions = keys.flat_map(|(key, concurrent)| {
            concurrent
                .all()
                .iter()
                .map(move |one| (*key, concurrent.all(), one.stored))
        });
        // Prefer the key with the most siblings.
        versions
            .max_by_key(|version| (version.1.len(), super::write_number(run, version.2)))
            .map(|(key, concurrent_versions, stored)| {
                of(
                    key,
                    siblings::values(run, concurrent_versions.iter()),
                    stored,
                    if concurrent_versions.len() > 1 {
                        0.5
                    } else {
                        1.0
                    },
                )
            })
    } else {
        let newest = replica
            .disk
            .table
            .iter()
            .max_by_key(|(_, stored)| settings.rank(**stored));
        newest.map(|(key, stored)| of(*key, value(run, *stored).to_string(), *stored, 1.0))
    };
    newest.unwrap_or_default()
}
