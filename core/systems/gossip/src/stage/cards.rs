//! Builds a replica's card on the stage. The card shows the replica's value, and below it the
//! entries, timestamps or tags from which the value is derived.

use super::{MAX_CARDS, Run};
use crate::spec::right_value::{RightCount, RightValue};
use crate::spec::settings::DataType;
use crate::state::{Assignment, Entries, Operation, Payload, Tagged, UpdateId};
use quorumscope_engine::drawing::stage::{Card, Cell, Cells, Fill, Hue, Row, Text, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

const MAX_CELLS: usize = 12;
/// The longest element name that a cell shows in full. All cells of a row are as wide as the
/// widest, so longer names are shortened.
const MAX_CHARACTERS: usize = 6;

/// Builds the card of node `id`. If a checker has found the node's value wrong, the card also shows
/// the correct value.
pub(super) fn card(run: &Run<'_>, id: NodeId) -> Card {
    let node = run.node(id);
    let mut card = run.card(id);
    if node.spreads_rumours() {
        card.tag = t(node.status.name()).into();
    }
    let count = node.state.seen.len();
    let count_errors = run
        .world
        .checker::<RightCount>()
        .map(|checker| &checker.errors);
    let value_errors = run
        .world
        .checker::<RightValue>()
        .map(|checker| &checker.errors);
    let error = [count_errors, value_errors]
        .into_iter()
        .find_map(|errors| errors?[id.index()].as_ref());
    let note = match error {
        Some([_, correct]) => Text::from(t!("should be {sum}", sum = correct.to_string()))
            .or(format!("≠ {}", correct.brief()))
            .toned(Tone::Bad)
            .observed(),
        None => {
            Text::from(t!("{count:# update|# updates} seen", count)).or(t!("seen {count}", count))
        }
    };
    let value = Text::from(node.state.value.to_string()).or(node.state.value.brief());
    card.rows = vec![Row::Value(value, note)];
    let rows = match &node.state.payload {
        Payload::Counter(up, down) if node.context.settings.data_type == DataType::PnCounter => {
            vec![vector(run, up, "+"), vector(run, down, "−")]
        }
        Payload::Counter(up, _) => vec![vector(run, up, "")],
        Payload::Register(held) => vec![row(t!("timestamp"), held.as_slice(), |assignment| {
            timestamp(run, assignment)
        })],
        Payload::MvRegister(versions) => vec![row(t!("tags"), versions, |(id, element)| {
            let has_tombstone = false;
            tag(
                id,
                Tagged {
                    has_tombstone,
                    element,
                },
            )
        })],
        Payload::OrSet(tags) => vec![row(t!("tags"), tags, |(id, tagged)| tag(id, tagged))],
        Payload::NaiveSet(applied) => vec![row(t!("applied"), applied, |(id, update)| {
            operation(id, update)
        })],
    };
    card.rows.extend(rows.into_iter().map(Row::Cells));
    card
}

/// Builds a row of cells from the last `MAX_CELLS` items, and counts the items left out.
fn row<T: Copy>(label: &str, items: &[T], cell: impl Fn(T) -> Cell) -> Cells {
    let hidden = items.len().saturating_sub(MAX_CELLS);
    Cells {
        label: label.into(),
        cells: items[hidden..].iter().copied().map(cell).collect(),
        more: hidden,
        note: if items.is_empty() { "–" } else { "" }.into(),
        keep_last: true,
        ..Cells::default()
    }
}

/// Builds a cell in the colour of the node that wrote it. The key lets the cell light up when it
/// changes.
fn cell(key: u64, writer: NodeId, text: String, description: String) -> Cell {
    Cell {
        key: Some(key),
        ..Cell::new(
            text,
            Hue::nth(u64::from(writer.0) + 1),
            Fill::Solid,
            description,
        )
    }
}

/// Builds the row of a counter's entries. A large cluster shows only the positive entries.
fn vector(run: &Run<'_>, entries: &Entries, sign: &str) -> Cells {
    let entry = |(node, count): (NodeId, i64)| {
        let value = if count == 0 {
            "0".into()
        } else {
            format!("{sign}{count}")
        };
        let description = t!(
            "entry of {node}: {value}",
            node = run.membership().name(node),
            value = value.as_str()
        );
        Cell {
            heading: run.membership().short(node).into(),
            fill: if count == 0 { Fill::Empty } else { Fill::Solid },
            ..cell(node.0.into(), node, value, description)
        }
    };
    let cells = if run.nodes.len() <= MAX_CARDS {
        let mut every_entry: Entries = (0..run.nodes.len() as u16)
            .map(|index| (NodeId(index), 0))
            .collect();
        entries
            .iter()
            .for_each(|entry| every_entry[entry.0.index()] = *entry);
        row(sign, &every_entry, entry)
    } else {
        row(sign, entries, entry)
    };
    Cells {
        headings: true,
        ..cells
    }
}

fn timestamp(run: &Run<'_>, Assignment { counter, node, .. }: Assignment) -> Cell {
    cell(
        0,
        node,
        format!("[{counter}, {node}]"),
        t!(
            "counter {counter}, assigned by {node}",
            counter,
            node = run.membership().name(node)
        ),
    )
}

/// Shortens an element's name to fit a cell. The cell's description still has the full name.
fn shortened(name: &str) -> String {
    if name.chars().count() > MAX_CHARACTERS {
        name.chars().take(MAX_CHARACTERS - 1).chain(['…']).collect()
    } else {
        name.into()
    }
}

/// Builds the cell of a tagged element, which is struck out if the tag has a tombstone.
fn tag(id: UpdateId, tagged: Tagged) -> Cell {
    let value = tagged.element.name();
    let text = format!("{} {id}", shortened(value));
    let cell = |description| cell(id.key(), id.node, text, description);
    if tagged.has_tombstone {
        cell(t!("tombstone of {value} with tag {id}", value, id)).struck_out()
    } else {
        cell(t!("{value} with tag {id}", value, id))
    }
}

/// Builds the cell of an add or remove that a naive set has applied.
fn operation(id: UpdateId, operation: Operation) -> Cell {
    let (sign, element, description) = match operation {
        Operation::Add(element) => (
            '+',
            element,
            t!("update {id} adds {value}", id, value = element.name()),
        ),
        Operation::Remove(element) => (
            '−',
            element,
            t!("update {id} removes {value}", id, value = element.name()),
        ),
        _ => return Cell::default(),
    };
    cell(
        id.key(),
        id.node,
        format!("{sign}{}", shortened(element.name())),
        description,
    )
}
