//! Gathers the data for the visible part of the table of replica logs.
//!
//! A log can be long and a cluster large, so only a window of slots is built, and in a large
//! cluster only the rows near the viewport. Each row combines the entries that the node has
//! executed with those that are still in its log.

use quorumscope_engine::model::protocol::{LogSlot, NodeId, value_name};
use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::t;
use quorumscope_model::narration::narrator::cells::{self, CellTerms};
use quorumscope_model::view::View;
use quorumscope_session::present::Actor;
use quorumscope_session::visibility::Fact;

/// How many slots are shown at once.
pub(super) const COLUMNS: u64 = 12;
/// Up to this many nodes, every row is rendered.
const MAX_UNWINDOWED_ROWS: usize = 16;
/// The number of rows rendered around the viewport in a larger cluster.
const WINDOW_ROWS: usize = 18;

/// Who voted, and for which digest.
pub(super) type Votes = Vec<(NodeId, u64)>;

/// The visible part of the table.
pub(super) struct TablePage<'a> {
    pub(super) columns: Vec<SlotColumn>,
    pub(super) rows: Vec<NodeRow<'a>>,
    /// The number of rows omitted above and below the rendered ones.
    pub(super) omitted_rows: (usize, usize),
    /// Descriptions of the violations in visible slots.
    pub(super) violations: Vec<String>,
}

/// The column of a slot.
pub(super) struct SlotColumn {
    pub(super) slot: u64,
    /// The slot's name, if it has one.
    pub(super) name: Option<String>,
    /// All digests that any node accepted or voted for in this slot, in the order of the nodes.
    pub(super) digests: Vec<u64>,
    pub(super) disagreement: Disagreement,
}

/// Whether honest nodes differ about a slot.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Disagreement {
    /// The honest nodes agree.
    None,
    /// The honest nodes have accepted different proposals, but have not decided differently.
    Proposals,
    /// The honest nodes have decided different values.
    Conflict,
}

/// The row of a node, with what the node holds in each slot.
pub(super) struct NodeRow<'a> {
    pub(super) actor: &'a Actor,
    /// The node's status label; may be empty.
    pub(super) state: String,
    cells: Vec<(u64, TableCell)>,
}

/// What a node holds in one slot.
pub(super) struct TableCell {
    /// How far the slot has progressed at this node, such as prepared or committed; `None` until
    /// the node accepts a value.
    pub(super) stage: Option<&'static Stage>,
    pub(super) name: Option<String>,
    pub(super) value: String,
    pub(super) digest: Option<u64>,
    pub(super) votes: Vec<(&'static str, Votes)>,
}

impl TableCell {
    /// Returns whether the node has decided the value.
    pub(super) fn is_decided(&self) -> bool {
        self.stage.is_some_and(|stage| stage.is_final)
    }
}

impl NodeRow<'_> {
    pub(super) fn get(&self, slot: u64) -> Option<&TableCell> {
        let found = self.cells.iter().find(|(at, _)| *at == slot);
        found.map(|(_, cell)| cell)
    }

    fn set(&mut self, slot: u64, cell: TableCell) {
        self.cells.retain(|(at, _)| *at != slot);
        self.cells.push((slot, cell));
    }
}

impl<'a> TablePage<'a> {
    pub(super) fn of(view: &'a View) -> Self {
        let servers = &sorted_servers(view);
        let last = last_column(view);
        let first = last.saturating_sub(COLUMNS - 1).max(1);
        let (top, visible) = visible_rows(servers, view.ui.bottom.first_row);
        let rows = visible
            .iter()
            .map(|&(lag, actor)| row(view, actor, lag, first, last));
        let rows: Vec<NodeRow<'a>> = rows.collect();
        let slot_violations = violations(view, first, last);
        let conflict = |slot| slot_violations.iter().any(|(at, _)| *at == slot);
        // A violation marks its column even if the nodes involved are outside the rendered rows.
        let columns = (first..=last).map(|slot| {
            let mut column = column(&rows, slot, CellTerms::of(view.present.spec));
            if conflict(slot) {
                column.disagreement = Disagreement::Conflict;
            }
            column
        });
        Self {
            columns: columns.collect(),
            omitted_rows: (top, servers.len() - top - rows.len()),
            violations: slot_violations.into_iter().map(|(_, text)| text).collect(),
            rows,
        }
    }
}

/// Returns the servers with their lag, in the order of the rows.
fn sorted_servers(view: &View) -> Vec<(u64, &Actor)> {
    let servers = &view.present.actors[..view.present.servers()];
    let mut lags = view.present.lags();
    lags.resize(servers.len(), 0);
    let mut rows: Vec<(u64, &Actor)> = lags.into_iter().zip(servers).collect();
    if view.ui.bottom.sort_by_lag && view.ui.allows(Fact::OtherNodes) {
        rows.sort_by_key(|(lag, _)| std::cmp::Reverse(*lag));
    }
    rows
}

/// Returns the index of the first rendered row, and the rendered rows, when the table is scrolled
/// to `row`.
fn visible_rows<T>(servers: &[T], row: usize) -> (usize, &[T]) {
    if servers.len() <= MAX_UNWINDOWED_ROWS {
        return (0, servers);
    }
    // The window begins two rows above the first visible row.
    let top = row
        .saturating_sub(2)
        .min(servers.len().saturating_sub(WINDOW_ROWS));
    let end = (top + WINDOW_ROWS).min(servers.len());
    (top, &servers[top..end])
}

/// Returns the slot and description of each violation between nodes in the slots `first..=last`,
/// including nodes whose rows are not rendered.
fn violations(view: &View, first: u64, last: u64) -> Vec<(u64, String)> {
    if !view.ui.allows(Fact::OtherNodes) {
        return Vec::new();
    }
    let properties = view.present.properties.iter();
    let witnesses = properties.flat_map(|property| &property.witnesses);
    let between_nodes = witnesses.filter(|witness| witness.nodes.len() > 1);
    let mut found: Vec<(u64, String)> = between_nodes
        .filter(|witness| (first..=last).contains(&witness.sequence))
        .map(|witness| {
            (
                witness.sequence,
                view.operations(|names| names.witness(witness)),
            )
        })
        .collect();
    found.sort();
    found
}

/// Returns the highest slot that any server has reached, but at least 4.
pub(super) fn newest(view: &View) -> u64 {
    let servers = view.present.actors.iter().filter(|actor| !actor.client);
    let summaries = servers.map(|actor| actor.summary);
    let newest = summaries
        .map(|summary| summary.slot.max(summary.done + 1))
        .max();
    newest.unwrap_or(1).max(4)
}

/// Returns the last visible slot: the one that the user paged to, or else one that keeps the
/// selection visible, or else the newest.
pub(super) fn last_column(view: &View) -> u64 {
    let newest = newest(view);
    let first = newest.saturating_sub(COLUMNS - 1);
    // A selected slot that lies before the newest window is centred.
    let selected = view.focus.sequence.filter(|slot| *slot < first);
    let wanted = view
        .ui
        .bottom
        .last_column
        .or(selected.map(|slot| slot + COLUMNS / 2));
    wanted.unwrap_or(newest).clamp(COLUMNS.min(newest), newest)
}

/// Builds a node's row for the slots `first..=last`. An entry of the node's log replaces an
/// executed entry for the same slot.
fn row<'a>(view: &View, actor: &'a Actor, lag: u64, first: u64, last: u64) -> NodeRow<'a> {
    let mut row = NodeRow {
        actor,
        state: String::new(),
        cells: Vec::new(),
    };
    let Some(details) = view.node_details(actor.id) else {
        row.state = t!("not seen").into();
        return row;
    };
    row.state = state(view, actor, lag);
    let spec = view.present.spec;
    view.executed(actor.id, |executed| {
        let newest_first = executed.iter().rev();
        for entry in newest_first.take_while(|entry| entry.sequence >= first) {
            // A slot re-executed after state loss appears twice; the newest entry wins.
            if entry.sequence <= last && row.get(entry.sequence).is_none() {
                let executed_cell = TableCell {
                    stage: spec.stages.last(),
                    name: None,
                    value: view.operations(|names| cells::value(names, &value_name(&entry.ops))),
                    digest: Some(entry.digest),
                    votes: Vec::new(),
                };
                row.set(entry.sequence, executed_cell);
            }
        }
    });
    for cell in details.log {
        if (first..=last).contains(&cell.slot) {
            row.set(cell.slot, table_cell(view, cell));
        }
    }
    row
}

/// Returns a node's status label, with its round, fault and lag.
fn state(view: &View, actor: &Actor, lag: u64) -> String {
    let condition = actor.status;
    let byzantine = !condition.honest && view.ui.allows(Fact::OtherNodes);
    let fault = match () {
        () if !condition.up => t!("crashed"),
        () if byzantine => t!("Byzantine"),
        () if actor.is_stale() => t!("stale"),
        () if actor.summary.behind && lag == 0 => t!("behind"),
        () if actor.has_caught_up => t!("caught up"),
        () => "",
    };
    let round = CellTerms::of(view.present.spec).round();
    let round_label = round.map(|round| format!("{} {}", t(round), actor.summary.round));
    let round_label = round_label.unwrap_or_default();
    let lag = match lag {
        0 => String::new(),
        lag => t!("{lag} behind", lag),
    };
    let parts = [round_label.as_str(), fault, lag.as_str()];
    let parts: Vec<&str> = parts.into_iter().filter(|word| !word.is_empty()).collect();
    parts.join(" · ")
}

fn table_cell(view: &View, cell: LogSlot) -> TableCell {
    let spec = view.present.spec;
    let stage = spec.stage(&cell);
    let name = cells::name(spec, &cell);
    let digest = CellTerms::of(spec).identity(&cell);
    let value = cell.value.as_deref();
    let value = value.map(|value| view.operations(|names| cells::value(names, value)));
    let votes = cell.votes.into_iter();
    TableCell {
        stage,
        name,
        value: value.unwrap_or_else(|| "…".into()),
        digest,
        votes: votes.filter(|(_, votes)| !votes.is_empty()).collect(),
    }
}

/// Builds a slot's column, by collecting its digests and checking whether the honest nodes in
/// `rows` agree.
fn column(rows: &[NodeRow<'_>], slot: u64, terms: CellTerms) -> SlotColumn {
    let mut digests: Vec<u64> = Vec::new();
    let mut note = |digest: u64| {
        if !digests.contains(&digest) {
            digests.push(digest);
        }
    };
    // Accepted digests are listed first, since a digest's position decides its mark.
    let mut decided = Vec::new();
    let mut accepted = Vec::new();
    for (row, cell) in rows.iter().filter_map(|row| Some((row, row.get(slot)?))) {
        let Some(digest) = cell.digest else { continue };
        note(digest);
        if row.actor.status.honest {
            accepted.push(digest);
            if cell.is_decided() {
                decided.push(digest);
            }
        }
    }
    // Add the digests that have only votes.
    for cell in rows.iter().filter_map(|row| row.get(slot)) {
        let votes = cell.votes.iter().flat_map(|(_, votes)| votes);
        votes.for_each(|(_, digest)| note(*digest));
    }
    let differ = |digests: &[u64]| digests.iter().any(|digest| *digest != digests[0]);
    let disagreement = match () {
        () if terms.has_log() && differ(&decided) => Disagreement::Conflict,
        () if differ(&accepted) => Disagreement::Proposals,
        () => Disagreement::None,
    };
    let mut cells = rows.iter().filter_map(|row| row.get(slot));
    SlotColumn {
        slot,
        name: cells.find_map(|cell| cell.name.clone()),
        digests,
        disagreement,
    }
}
