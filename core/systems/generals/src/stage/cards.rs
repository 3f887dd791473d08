//! Builds the card of a general, which shows the commander's order, or what a lieutenant received
//! and decides.

use super::super::algorithms::phase_king;
use super::super::{AlgorithmState, General};
use super::received::{self, Received, order_cell};
use super::{Run, disobeys, is_loyal};
use quorumscope_engine::drawing::stage::{Card, Cell, Cells, Row, Text};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

/// Builds the card of `node`. If each general commands in turn, a last row shows his vector.
pub(super) fn card(run: &Run<'_>, node: NodeId) -> Card {
    let general = run.node(node);
    let mut card = run.card(node);
    let all_command = general.context.settings.interactive_consistency;
    let is_phase_king = matches!(general.state, AlgorithmState::King(_));
    let only_commands = general.is_commander() && !is_phase_king;
    card.central = run.world.summary(node).leads;
    card.tag = tag(run, general, card.central);
    if only_commands && !all_command {
        card.rows = vec![order_row(general)];
        return card;
    }
    let received = match &general.state {
        _ if only_commands => None,
        AlgorithmState::Oral(tree) => Some(received::oral(run, general, tree)),
        AlgorithmState::Signed(orders) => Some(received::signed(orders)),
        AlgorithmState::King(phase_king) => Some(received::king(run, general, phase_king)),
    };
    card.rows = match received {
        Some(received) => lieutenant_rows(general, received),
        None => {
            // The general is commanding in his turn, so show his own value in place of received
            // orders.
            let order = general.context.settings.order_of(node);
            let heading = t!("own value");
            let own_cell = Cell {
                heading: heading.into(),
                ..order_cell(Some(order), true, heading)
            };
            let sent = Cells {
                cells: vec![own_cell],
                headings: true,
                ..Cells::default()
            };
            vec![Row::Cells(sent), order_row(general)]
        }
    };
    if all_command {
        card.rows.push(vector_row(run, general));
    }
    card
}

/// Returns the word that marks a general's role or state, such as "commander" or "disobeys".
fn tag(run: &Run<'_>, general: &General, leads: bool) -> Text {
    let settings = &general.context.settings;
    let commander = general.commander;
    let has_disobeyed = general
        .decision_under(commander)
        .is_some_and(|order| disobeys(run, commander, order));
    match &general.state {
        _ if general.round == 0 => Text::from(t!("not participating")).or(t!("out")),
        AlgorithmState::King(_) if leads => match phase_king::step(settings, general.round).0 {
            phase_king::Step::Order => t!("commander").into(),
            _ => t!("king").into(),
        },
        _ if leads => t!("commander").into(),
        _ if has_disobeyed && is_loyal(run, general.context.id()) => {
            Text::from(t!("disobeys")).bad_if(true).observed()
        }
        _ => Text::default(),
    }
}

fn order_row(commander: &General) -> Row {
    let order = commander.context.settings.order_of(commander.context.id());
    let order = t(order.name());
    Row::value(Text::from(t!("orders {order}", order)).or(order))
}

/// Returns a row of the received orders, and a row with the decision or the order favoured so far.
fn lieutenant_rows(general: &General, received: Received) -> Vec<Row> {
    let outcome = match general.decision_under(general.commander) {
        Some(order) => {
            let order = t(order.name());
            let decides = Text::from(t!("decides {order}", order)).or(order);
            Row::Value(decides, received.final_note)
        }
        None if general.round == 0 => Row::value("–"),
        None => Row::Value(received.favours, received.interim_note),
    };
    vec![Row::Cells(received.cells), outcome]
}

/// Returns the row for interactive consistency, with the value that a general holds for each
/// commander.
fn vector_row(run: &Run<'_>, general: &General) -> Row {
    let cell = |commander: NodeId| {
        let what = t!(
            "order of {commander}",
            commander = run.membership().name(commander)
        );
        Cell {
            key: Some(commander.0.into()),
            ..order_cell(general.entry(commander), false, &what)
        }
    };
    Row::Cells(Cells {
        label: t!("vector").into(),
        cells: (0..run.membership().total())
            .map(NodeId)
            .map(cell)
            .collect(),
        ..Cells::default()
    })
}
