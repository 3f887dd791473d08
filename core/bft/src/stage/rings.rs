//! Builds the parts of the rings of votes that are the same in every protocol.
//!
//! The stage draws a node as a disc that shows the value on which the node is working. Rings around
//! the disc fill up as votes arrive. Each protocol supplies the rings of its own servers. This
//! module supplies a server's value, a client's ring of replies, and the cells beside a node.

use super::stored;
use super::{batch_hue, batch_name};
use crate::node::{Node, Server};
use crate::session::Session;
use quorumscope_engine::drawing::stage::{Card, Cell, MainValue, Observer, Ring, Rings, Row, Text};
use quorumscope_engine::model::protocol::{Kind, Label, NodeId, Op};
use quorumscope_engine::t;
use quorumscope_engine::text::template::capital;
use quorumscope_engine::world::World;

/// The name of a batch without requests.
const EMPTY: &str = "no-op";

/// Returns the rings of a server that works on a batch at a position of its log, without any votes.
#[must_use]
pub fn working_on(world: &dyn World, slot: u64, batch: &[Op], is_final: bool) -> Rings {
    let name = batch_name(world, batch, EMPTY);
    Rings {
        slot,
        value: MainValue::new(name, batch_hue(world, batch), f32::from(is_final)),
        ..Rings::default()
    }
}

/// Returns the rings of a server that has executed a batch, without any votes.
#[must_use]
pub fn having_executed(world: &dyn World, slot: u64, batch: &[Op]) -> Rings {
    let rings = working_on(world, slot, batch, true);
    let request = &rings.value.text.full;
    let note = Text::from(capital(&t!("executed {request}", request))).or(format!("✓ {request}"));
    Rings { note, ..rings }
}

/// Returns what a server has executed at a position that its own log no longer holds. The result is
/// `None` if a state transfer has carried the server past that position.
#[must_use]
pub fn executed_earlier(world: &dyn World, node: NodeId, slot: u64) -> Option<Rings> {
    let entries = world.event_log().executed.get(node.index())?;
    // The event log also holds the executions that were simulated ahead.
    let past = &entries[..entries.partition_point(|entry| entry.at <= world.now())];
    let entry = past.iter().rfind(|entry| entry.sequence <= slot)?;
    (entry.sequence == slot).then(|| having_executed(world, slot, &entry.ops))
}

/// Returns the ring of replies of a client that needs this many matching ones.
#[must_use]
pub fn of_client(world: &dyn World, session: &Session, reply: &'static Kind, needed: u32) -> Rings {
    let Some(count) = session.reply_count() else {
        return Rings::default();
    };
    let label = Label {
        view: 0,
        sequence: count.op.number.into(),
        digest: count.result,
    };
    // Once the result is accepted, the ring is full, however many replies it took.
    let needed = if count.is_accepted {
        count.matching
    } else {
        needed
    };
    let ring = Ring::new(reply, label, needed).with_votes(count.matching, count.is_accepted);
    Rings {
        rounds: vec![ring],
        ..working_on(world, label.sequence, &[count.op], count.is_accepted)
    }
}

/// Adds the cells beside a node. In a run that stores keys, these are a server's values or a
/// client's tally of replies. Otherwise they are the last entries of the row that `log` returns.
#[must_use]
pub fn with_cells<S: Server>(
    run: &Observer<'_, Node<S>>,
    node: NodeId,
    mut rings: Rings,
    log: &dyn Fn() -> Option<Row>,
) -> Rings {
    rings.has_stored_values = run.world.scenario().stores_keys();
    let is_server = run.node(node).service().is_some();
    if is_server && run.membership().servers() > Rings::MAX_SERVERS_WITH_CELLS {
        return rings;
    }
    if !rings.has_stored_values {
        rings.cells = log().map(cells_of).unwrap_or_default();
        let excess_cells = rings.cells.len().saturating_sub(Rings::LOG_ENTRIES);
        rings.cells.drain(..excess_cells);
        return rings;
    }
    // The stored values, or a client's replies, are the first row of the node's card.
    let card = stored::card(run, node, Card::default());
    if let Some(Row::Cells(row)) = card.rows.into_iter().next() {
        rings.cells = row.cells;
        // A client's ring has the colour of the replies that fill it.
        if let Some(leading) = rings.cells.first()
            && !is_server
        {
            rings.value.hue = Some(leading.hue);
        }
        // A traitor's false answer is the point of its picture, so the note replaces any other.
        if row.note.observed {
            rings.note = row.note;
        }
    }
    rings
}

/// Returns the cells of a log, labelled with the names of their values but not with their
/// positions.
fn cells_of(row: Row) -> Vec<Cell> {
    let Row::Cells(mut row) = row else {
        return Vec::new();
    };
    for cell in &mut row.cells {
        if !cell.text.short.is_empty() {
            cell.text.full = std::mem::take(&mut cell.text.short);
        }
    }
    row.cells
}
