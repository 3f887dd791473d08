//! The cards of the origin and the edge caches: their entries, with versions and time to live.

use super::super::edge::Edge;
use super::super::lru::Entry;
use super::super::origin::Origin;
use super::super::spec::Coherence;
use super::super::{Cache, ORIGIN, Object};
use super::{Run, hue, settings, versioned};
use quorumscope_engine::analysis::operations::key_name;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::{
    Card, Cell, Cells, Fill, Hue, MainValue, Row, Text, Tone, duration,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::text::template::capital;
use quorumscope_engine::{t, text};

/// Up to this many keys, each has a fixed place in every cache.
pub(super) const FIXED_KEYS: u32 = 3;
/// The most entries for which a card has room.
const MAX_CELLS: usize = 10;
/// The time over which the origin's load is counted.
const SECOND: Span = Span::from_ms(1000);

pub(super) fn keys(run: &Run<'_>) -> u32 {
    quorumscope_engine::shared::stage::key_count(run.world.scenario())
}

/// Returns the cell for one entry. With more than `FIXED_KEYS` keys, a key that was never written
/// shows only its name.
fn entry(run: &Run<'_>, key: u32, object: Object) -> Cell {
    let version = object.version;
    let text = if version == 0 && keys(run) > FIXED_KEYS {
        key_name(key).into()
    } else {
        Text::from(versioned(run, key, object)).or(key_name(key))
    };
    let description = t!("key {key}, version {version}", key = key_name(key), version);
    Cell {
        key: Some(key.into()),
        ..Cell::new(text, hue(version), Fill::Solid, description)
    }
}

/// Builds the origin's card: its first keys, its load, and the PUTs that wait for leases.
pub(super) fn origin(run: &Run<'_>, origin: &Origin) -> Card {
    let keys = keys(run);
    let shown = 0..keys.min(MAX_CELLS as u32);
    let cells: Vec<Cell> = shown
        .map(|key| entry(run, key, origin.newest(key)))
        .collect();
    let waiting = match origin.waiting_puts() {
        count @ 1.. if run.world.node_status(ORIGIN).up => {
            Text::from(t!("{count:# put waits|# puts wait}", count)).toned(Tone::Warn)
        }
        _ => Text::default(),
    };
    let entries = Cells {
        more: keys as usize - cells.len(),
        cells,
        ..Cells::default()
    };
    Card {
        central: true,
        rows: vec![Row::Cells(entries), Row::Line(load(run), waiting)],
        ..Card::titled(Text::from(capital(t!("origin server"))).or(t(text!("card" | "Origin"))))
    }
}

/// Builds an edge cache's card: its entries, their lifetime, and a status line.
pub(super) fn edge(run: &Run<'_>, node: NodeId, edge: &Edge) -> Card {
    let settings = settings(run);
    let node_status = run.world.node_status(node);
    let now = run.now().0 as i64 + node_status.ahead;
    let mut entries = Cells {
        levels: settings.lifetime().is_some(),
        ..Cells::default()
    };
    // A crash loses the entries, which are in memory.
    if node_status.up {
        let fetched = |key| edge.fetches.values().any(|fetch| fetch.key == key);
        for key in shown_keys(run, edge) {
            let cached = edge.entries.get(key);
            entries.more += usize::from(cached.is_some());
            entries
                .cells
                .push(cell(run, key, cached, fetched(key), now));
        }
        // So far, `more` has counted the entries that are shown. Turn that into the number left
        // out.
        entries.more = edge.entries.len() - entries.more;
    }
    let lifetime = match settings.lifetime() {
        Some(span) if settings.coherence == Coherence::Lease && span == settings.lease => {
            t!("lease {time}", time = duration(span))
        }
        Some(span) => t!("TTL {time}", time = duration(span)),
        None => t!("no TTL").into(),
    };
    let status = if node_status.up {
        status(run, edge)
    } else {
        Text::default()
    };
    let mut card = run.card(node);
    card.rows = vec![Row::Cells(entries), Row::Line(lifetime.into(), status)];
    card
}

/// Returns the keys to show on an edge cache's card. With at most `FIXED_KEYS` keys, all are shown.
/// Otherwise the card shows the lowest-numbered (most popular) keys that are cached or being
/// fetched.
fn shown_keys(run: &Run<'_>, edge: &Edge) -> Vec<u32> {
    let fixed_key_count = Some(keys(run)).filter(|keys| *keys <= FIXED_KEYS);
    let mut shown: Vec<u32> = (0..fixed_key_count.unwrap_or(0)).collect();
    let cached = edge.entries.iter().map(|(key, _)| key).take(MAX_CELLS);
    let fetched = edge.fetches.values().map(|fetch| fetch.key).take(MAX_CELLS);
    for key in cached.chain(fetched) {
        if let Err(place) = shown.binary_search(&key) {
            shown.insert(place, key);
        }
    }
    shown.truncate(MAX_CELLS);
    shown
}

/// Returns the cell for a key at an edge cache. `fetched` says whether a fetch of the key is in
/// progress, and `now` is the cache's local time.
fn cell(run: &Run<'_>, key: u32, cached: Option<&Entry>, fetched: bool, now: i64) -> Cell {
    let name = key_name(key);
    let vacant = |text: Text, hue, fill, state: &str| Cell {
        key: Some(key.into()),
        ..Cell::new(
            text,
            hue,
            fill,
            format!("{}, {state}", t!("key {key}", key = &name)),
        )
    };
    let is_valid = cached.is_some_and(|cached| now < cached.expires_at);
    let is_usable =
        cached.is_some_and(|cached| now < settings(run).usable_until(cached.expires_at));
    if fetched && !is_usable {
        return vacant(
            Text::from(format!("{name}?")).or(&name),
            Hue::SLATE,
            Fill::Tentative,
            t!("fetching"),
        );
    }
    let Some(cached) = cached else {
        return vacant(
            name.as_str().into(),
            Hue::SLATE,
            Fill::Empty,
            t!("not cached"),
        );
    };
    let mut cell = entry(run, key, cached.object);
    if fetched && !is_valid {
        cell.fill = Fill::Tentative;
        cell.description = format!("{}, {}", cell.description, t!("revalidating"));
    } else if !is_valid {
        cell.fill = Fill::Tentative;
        cell.description = format!("{}, {}", cell.description, t(text!("card" | "expired")));
    } else if cached.expires_at < i64::MAX {
        let share_left =
            (cached.expires_at - now) as f32 / (cached.expires_at - cached.fetched_at) as f32;
        cell.level = Some(share_left.min(1.0));
    }
    // An outdated entry is flagged as stale only while the cache may still serve it.
    let grace = settings(run).grace().0;
    let may_be_served = now < cached.expires_at.saturating_add_unsigned(grace);
    let is_outdated =
        matches!(run.node(ORIGIN), Cache::Origin(origin) if origin.newest(key) != cached.object);
    cell.flag = (may_be_served && is_outdated).then(|| t!("stale").into());
    cell
}

/// Returns a cache's status line, which gives its occupancy or, with few keys, its coalesced GETs
/// or its fetches.
fn status(run: &Run<'_>, edge: &Edge) -> Text {
    let fetches = edge.fetches.len();
    let count = edge.entries.len();
    let waiting: usize = edge.fetches.values().map(|fetch| fetch.waiters.len()).sum();
    // Each fetch has one GET that is not coalesced. A background fetch has already answered that
    // GET, so add it back before subtracting the fetches.
    let background = edge.fetches.values().filter(|fetch| fetch.background);
    let waiting = waiting + background.count();
    match settings(run).capacity {
        Some(capacity) => Text::from(t!("{count} of {all} keys", count, all = capacity))
            .or(format!("{count}/{capacity}")),
        None if keys(run) > FIXED_KEYS => t!("{count:# key|# keys}", count).into(),
        None if waiting > fetches => {
            let count = waiting - fetches;
            Text::from(t!("{count} coalesced", count)).toned(Tone::Active)
        }
        None if fetches > 0 => {
            let text = Text::from(t!("{fetches:# fetch|# fetches}", fetches));
            text.bad_if(fetches > keys(run) as usize)
        }
        None => Text::default(),
    }
}

/// Returns the origin's load in requests per second: over the last second, or the mean once the run
/// has ended.
fn load(run: &Run<'_>) -> Text {
    let now = run.now();
    let worked = run.world.worked();
    let count = worked.len() - worked.partition_point(|at| *at + SECOND <= now);
    if run.world.ended() && now.0 > 0 {
        let mean = worked.len() as f64 * 1000.0 / now.ms();
        // A rate below 10 gets one decimal place.
        let rate = decimal(mean, usize::from(mean < 10.0));
        Text::from(t!("mean load {rate} /s", rate)).or(format!("{rate} /s"))
    } else {
        Text::from(t!("load {count} /s", count)).or(format!("{count} /s"))
    }
}

/// Returns the origin's main value: its first entry or, with many keys, its load.
pub(super) fn origin_main_value(run: &Run<'_>, origin: &Origin) -> MainValue {
    match keys(run) {
        ..=FIXED_KEYS => shrunk(entry(run, 0, origin.newest(0))),
        _ => MainValue::plain(load(run)),
    }
}

/// Returns an edge cache's main value: its first entry or, with many keys, its occupancy.
pub(super) fn edge_main_value(run: &Run<'_>, node: NodeId, edge: &Edge) -> MainValue {
    let keys = keys(run);
    let count = edge.entries.len();
    if count == 0 && edge.fetches.is_empty() {
        return MainValue::default();
    } else if keys > FIXED_KEYS {
        let capacity_in_keys = settings(run)
            .capacity
            .map_or(keys as f32, |capacity| capacity as f32);
        return MainValue::new(
            status(run, edge).or(count.to_string()),
            Hue::GREEN,
            count as f32 / capacity_in_keys.max(1.0),
        );
    }
    let now = run.now().0 as i64 + run.world.node_status(node).ahead;
    let first_entry = (0..keys).find_map(|key| {
        let cached = edge.entries.get(key);
        let fetched = edge.fetches.values().any(|fetch| fetch.key == key);
        let cell = cell(run, key, cached, fetched, now);
        match cell.fill {
            Fill::Empty => None,
            Fill::Solid => Some(shrunk(cell)),
            _ if fetched => Some(MainValue::new(cell.text, cell.hue, 0.0)),
            _ => Some(MainValue::new(t(text!("card" | "expired")), cell.hue, 0.0)),
        }
    });
    first_entry.unwrap_or_default()
}

/// Turns the cell of a valid entry into a main value, filled in proportion to its remaining time to
/// live. Versions differ in colour, so a stale copy stands out.
fn shrunk(cell: Cell) -> MainValue {
    let compact = cell.text.full.replace(' ', "");
    MainValue::new(cell.text.or(compact), cell.hue, cell.level.unwrap_or(1.0))
}
