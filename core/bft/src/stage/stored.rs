//! Shows the values of a run that stores keys: on the cards, on the replies, and in reports.
//!
//! In such a run, the viewer can follow which value each server holds and which value each reply
//! claims, so that a traitor's false answer becomes visible. Each function adds to what the
//! protocol already shows, and changes nothing in a run that stores no keys.

use super::{forged, request_hue};
use crate::node::{Node, Server};
use crate::service::Service;
use crate::session::{Replies, Session, Tally};
use crate::store::Entry;
use quorumscope_engine::analysis::operations::{Operations, key_name};
use quorumscope_engine::base::sorted::insertion_sort_by_key;
use quorumscope_engine::check::common_properties::write_of;
use quorumscope_engine::check::consistency::{value_of, write_id};
use quorumscope_engine::drawing::stage::{
    Card, Cell, Cells, Fill, Hue, MainValue, MessageLabel, Observer, Row, Text, Tone,
};
use quorumscope_engine::model::protocol::{NodeId, Op, Voters};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
use quorumscope_engine::trace::event_log::EventLog;
use quorumscope_engine::world::World;
use serde_json::{Map, Value};
use std::cmp::Reverse;

/// The name of the replies in all three protocols, as a kind of message.
const REPLY: &str = "reply";

/// Adds the stored values to a node's card. A server gets a first row with its values, and a
/// client's rows are replaced by its replies, grouped by value.
#[must_use]
pub fn card<S: Server>(run: &Observer<'_, Node<S>>, node: NodeId, mut card: Card) -> Card {
    if !run.world.scenario().stores_keys() {
        return card;
    }
    if let Some(service) = run.node(node).service() {
        card.rows.insert(0, values_row(run, node, service));
        return card;
    }
    // The node is a client. A warning in its tag, such as "retrying", is kept.
    let tally = run.node(node).session().and_then(Session::tally);
    if let Some(tally) = tally.as_ref()
        && card.tag.tone != Tone::Warn
    {
        card.tag = client_tag(Operations::of(run.world), tally);
    }
    card.rows = match tally {
        Some(tally) => tally_rows(run.world, node, &tally),
        None => vec![Row::Cells(Cells::default()), Row::line("")],
    };
    card
}

/// Returns a server's first value, or the result that leads among a client's replies.
#[must_use]
pub(crate) fn main_value<S: Server>(
    run: &Observer<'_, Node<S>>,
    node: NodeId,
) -> Option<MainValue> {
    if !run.world.scenario().stores_keys() {
        return None;
    }
    let main_value = MainValue::of_card(card(run, node, Card::default()));
    main_value.hue.is_some().then_some(main_value)
}

/// Returns the label of a reply, which shows the value that the reply claims.
#[must_use]
pub fn label(world: &dyn World, transit: &Transit) -> Option<MessageLabel> {
    let op = answered(world.scenario(), world.event_log(), transit)?;
    let names = Operations::of(world);
    let result = transit.label.digest;
    let Cell { text, hue, .. } = result_cell(names, op, result);
    let kind = world.default_label(transit).text.full;
    let full = (names.result(op, result)).unwrap_or_else(|| format!("{kind} {}", text.full));
    Some(MessageLabel {
        hue: Some(hue),
        ..MessageLabel::new(Text::from(full).or(text.full))
    })
}

/// Adds the field `values` to a server's state in reports.
#[must_use]
pub fn state<S: Server>(run: &Observer<'_, Node<S>>, node: NodeId, mut state: Value) -> Value {
    let service = run.node(node).service();
    if let Some(service) = service
        && run.world.scenario().stores_keys()
    {
        let names = Operations::of(run.world);
        let mut values = Map::new();
        for entry in service.store.entries() {
            let value = write_of(entry.write).map(|(client, number)| names.written(client, number));
            values.insert(key_name(entry.key), value.into());
        }
        state["values"] = values.into();
    }
    state
}

/// Returns the request that a message answers, if the message is a reply in a run that stores keys.
pub(super) fn answered(scenario: &Scenario, log: &EventLog, transit: &Transit) -> Option<Op> {
    let kind = scenario.spec.kinds.get(usize::from(transit.kind))?;
    if kind.name != REPLY || !scenario.stores_keys() {
        return None;
    }
    // A reply's label holds the number of the client's request, counted from 1.
    let index = (transit.label.sequence as usize).checked_sub(1)?;
    Some(log.requests.get(transit.to.index())?.get(index)?.op)
}

/// Returns a cell that shows a result, in the colour of the write that the result identifies. The
/// text is the value for a read, and `ok` for a write.
pub(super) fn result_cell(names: Operations<'_>, op: Op, result: u64) -> Cell {
    // A genuine result is unchanged by `value_of`.
    let is_invented = value_of(result) != result;
    let text = if op.read {
        names.stored(result)
    } else if result == write_id(op.client, op.number) {
        t!("ok").into()
    } else {
        forged().into()
    };
    let write = write_of(result).filter(|_| !is_invented);
    let hue = write.map_or(Hue::SLATE, |(client, number)| {
        request_hue(names, Op::plain(client, number, false))
    });
    Cell::new(text.clone(), hue, Fill::Solid, text)
}

/// Returns the row of a server's values. A note shows what the server has falsely claimed, if
/// anything.
fn values_row<S: Server>(run: &Observer<'_, Node<S>>, node: NodeId, service: &Service) -> Row {
    let names = Operations::of(run.world);
    // Each value is drawn like the result of a read of its key.
    let cell = |entry: &Entry| {
        let value = result_cell(names, Op::plain(node, 0, true), entry.write);
        let full = format!("{} = {}", key_name(entry.key), value.text.full);
        Cell {
            text: Text::from(full.clone()).or(value.text.full),
            description: full,
            key: Some(entry.key.into()),
            ..value
        }
    };
    let cells = Vec::from_iter(service.store.entries().map(cell));
    let note = match false_claim(run, node, service) {
        Some(result) => Text::from(t!("says {value}", value = names.stored(result))).observed(),
        None if cells.is_empty() => names.initial_value().into(),
        None => Text::default(),
    };
    Row::Cells(Cells {
        cells,
        note,
        ..Cells::default()
    })
}

/// Returns what a traitor has answered to a client's latest read, if the answer differs from the
/// value that the traitor holds.
fn false_claim<S: Server>(
    run: &Observer<'_, Node<S>>,
    node: NodeId,
    service: &Service,
) -> Option<u64> {
    if run.world.node_status(node).honest {
        return None;
    }
    let tallies = run
        .nodes
        .iter()
        .filter_map(|other| other.session()?.tally());
    tallies.filter(|tally| tally.op.read).find_map(|tally| {
        let traitor_replies = tally
            .replies
            .iter()
            .filter(|replies| replies.all.contains(node));
        traitor_replies
            .map(|replies| replies.result)
            .find(|result| *result != service.read(tally.op))
    })
}

/// Returns the rows of a client's card: the number of replies for each result, and the progress
/// towards accepting one.
///
/// The accepted or leading result comes first. All counts share the first row, because a small card
/// shows no other row.
fn tally_rows(world: &dyn World, node: NodeId, tally: &Tally) -> Vec<Row> {
    let is_accepted = |replies: &Replies| tally.accepted == Some(replies.result);
    let mut ranked = Vec::from_iter(&tally.replies);
    insertion_sort_by_key(&mut ranked, |replies| {
        (!is_accepted(replies), Reverse(replies.all.count()))
    });
    // A replica that has caught up and changed its answer counts once.
    let mut counted = Voters::default();
    let cell = |replies: &&Replies| {
        let counted_before = counted.count();
        counted.merge(&replies.all);
        let result = result_cell(Operations::of(world), tally.op, replies.result);
        let count = counted.count() - counted_before;
        let value = result.text.full;
        let full = format!("{count} × {value}");
        let fill = if is_accepted(replies) {
            Fill::Solid
        } else {
            Fill::Tentative
        };
        let text = Text::from(full.clone()).or(format!("{count}×{value}"));
        (count > 0).then(|| Cell::new(text, result.hue, fill, full))
    };
    let cells = Cells {
        cells: Vec::from_iter(ranked.iter().filter_map(cell)),
        note: if ranked.is_empty() {
            t!("no reply yet")
        } else {
            ""
        }
        .into(),
        ..Cells::default()
    };
    // The second row shows the progress of the leading result.
    let held = ranked.first().map_or(0, |leading| leading.all.count());
    let needed = world.summary(node).votes.map_or(0, |votes| votes.needed);
    let mark = if tally.accepted.is_some() { " ✓" } else { "" };
    let progress = Text::from(t!("{held} of {needed} needed", held, needed) + mark);
    vec![
        Row::Cells(cells),
        Row::line(progress.or(format!("{held}/{needed}{mark}"))),
    ]
}

/// Returns the tag of a client's card: the value that the client has read, or else its request.
fn client_tag(names: Operations<'_>, tally: &Tally) -> Text {
    match tally
        .accepted
        .and_then(|result| names.result(tally.op, result))
    {
        Some(value) => Text::from(t!("read {value}", value)).or(value),
        None => Text::from(names.name(tally.op)).or(names.compact(&tally.op.to_string())),
    }
}
