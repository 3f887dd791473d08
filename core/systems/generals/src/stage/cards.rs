//! The card of a general: the commander's order, or what a lieutenant received and decides.

use super::super::algorithms::phase_king;
use super::super::order::Order;
use super::super::{AlgorithmState, General};
use super::received::{self, Received, order_cell};
use super::{Run, disobeys, is_loyal};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::stage::{Card, Cell, Cells, Principal, Row, Text};
use quorumscope_engine::t;

/// With more generals than this, a card may have room for only one row, so the decision goes first.
const DETAILED: u16 = 5;

pub(super) fn card(run: &Run<'_>, node: NodeId) -> Card {
    let (general, mut card) = (run.node(node), run.card(node));
    let each = general.context.settings.interactive_consistency;
    let kings = matches!(general.state, AlgorithmState::King(_));
    let commands = general.is_commander() && !kings;
    card.central = run.world.summary(node).leads;
    card.tag = tag(run, general, card.central);
    if !each && !kings {
        // Include the short name, because message labels and cells refer to generals by it.
        let node = &card.title.short;
        card.title.full = match commands {
            true => t!("Commander {node}", node),
            false => t!("Lieutenant {node}", node),
        };
    }
    if commands && !each {
        card.rows = vec![
            order_row(general),
            Row::line(equivocation_note(run, general)),
        ];
        return card;
    }
    let received = match &general.state {
        _ if commands => None,
        AlgorithmState::Oral(tree) => Some(received::oral(run, general, tree)),
        AlgorithmState::Signed(orders) => Some(received::signed(orders)),
        AlgorithmState::King(phase_king) => Some(received::king(run, general, phase_king)),
    };
    card.rows = match received {
        Some(received) => lieutenant_rows(general, received),
        None => {
            let (order, what) = (general.context.settings.order_of(node), t!("own value"));
            let own = Cell {
                heading: what.into(),
                ..order_cell(Some(order), true, what)
            };
            let sent = Cells {
                cells: vec![own],
                note: equivocation_note(run, general),
                headings: true,
                ..Cells::default()
            };
            vec![Row::Cells(sent), order_row(general)]
        }
    };
    if run.membership().total() > DETAILED {
        card.rows.reverse();
    }
    if each {
        card.rows.push(vector_row(run, general));
    }
    card
}

/// What a general decided on the order of a commander.
fn decision(general: &General, commander: NodeId) -> Option<Order> {
    let decided = general.decisions.iter().find(|entry| entry.0 == commander);
    decided.map(|entry| entry.1)
}

fn tag(run: &Run<'_>, general: &General, leads: bool) -> Text {
    let (settings, commander) = (&general.context.settings, general.commander);
    let wrong = decision(general, commander).is_some_and(|order| disobeys(run, commander, order));
    match &general.state {
        _ if general.round == 0 => Text::from(t!("not participating")).or(t!("out")),
        AlgorithmState::King(_) if leads => match phase_king::step(settings, general.round).0 {
            phase_king::Step::Order => t!("commander").into(),
            _ => t!("king").into(),
        },
        _ if leads && settings.interactive_consistency => t!("commander").into(),
        _ if wrong && is_loyal(run, general.context.id()) => {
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

fn lieutenant_rows(general: &General, received: Received) -> Vec<Row> {
    let outcome = match decision(general, general.commander) {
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

/// Describes which generals got a false order from a traitorous commander.
fn equivocation_note(run: &Run<'_>, commander: &General) -> Text {
    let me = commander.context.id();
    if run.world.node_status(me).honest {
        return Text::default();
    }
    let own = commander.context.settings.order_of(me);
    let others = Order::ALL.into_iter().filter(|order| *order != own);
    let mut lies: Vec<_> = others
        .map(|order| (t(order.name()), recipients_of(run, commander, order)))
        .collect();
    lies.retain(|(_, misled)| !misled.is_empty());
    let full = match &lies[..] {
        [] => return Text::default(),
        [(order, misled)] => match misled[..] {
            [one] => t!(
                "but tells {who} {order}",
                who = run.membership().short(one),
                order = *order
            ),
            _ => t!(
                "but tells {count} of them {order}",
                count = misled.len(),
                order = *order
            ),
        },
        [(one, _), (other, _), ..] => t!("but sends {one} and {other}", one = *one, other = *other),
    };
    let short = match &lies[..] {
        [(order, misled)] => format!("{} × {order}", misled.len()),
        _ => t!("conflict").into(),
    };
    Text::from(full).or(short).bad_if(true).observed()
}

/// The generals to whom a commander has sent this order.
fn recipients_of(run: &Run<'_>, commander: &General, order: Order) -> Vec<NodeId> {
    let me = commander.context.id();
    let mut recipients: Vec<NodeId> = Vec::new();
    for general in run.nodes.iter().filter(|general| general.commander == me) {
        let told = match &general.state {
            AlgorithmState::Oral(tree) => tree.received[0][0] == Some(order),
            AlgorithmState::Signed(orders) => {
                let signatures = orders.seen[order.index()].as_ref();
                signatures.is_some_and(|signatures| signatures.len() == 1)
            }
            AlgorithmState::King(_) => false,
        };
        recipients.extend(told.then_some(general.context.id()));
    }
    // Later rounds have thousands of messages, and none from the commander.
    if commander.round == 1 {
        run.world.in_flight(&mut |flight| {
            let transit = flight.transit;
            let told = transit.from == me && usize::from(transit.kind) == order.index();
            if told && !recipients.contains(&transit.to) {
                recipients.push(transit.to);
            }
        });
    }
    recipients
}

/// Interactive consistency: the value that a general holds for each commander.
fn vector_row(run: &Run<'_>, general: &General) -> Row {
    let me = general.context.id();
    let cell = |commander: NodeId| {
        let own = (commander == me).then(|| general.context.settings.order_of(me));
        let what = t!(
            "order of {commander}",
            commander = run.membership().name(commander)
        );
        Cell {
            key: Some(commander.0.into()),
            ..order_cell(own.or_else(|| decision(general, commander)), false, &what)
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

/// A general's order: empty once he has one, half full while he compares it with the others', and
/// full once he has decided.
pub(crate) fn principal(run: &Run<'_>, node: NodeId) -> Principal {
    let general = run.node(node);
    let level = if general.round > 1 { 0.5 } else { 0.0 };
    let (order, level) = match (decision(general, general.commander), &general.state) {
        (Some(order), _) => (Some(order), 1.0),
        (_, AlgorithmState::King(state)) => (received::king_value(general, state), level),
        _ if general.is_commander() => (Some(general.context.settings.order_of(node)), 1.0),
        (_, AlgorithmState::Oral(tree)) => (
            tree.received.iter().flatten().next().copied().flatten(),
            level,
        ),
        (_, AlgorithmState::Signed(orders)) => {
            let (order, seen) = orders.choice();
            ((seen > 0).then_some(order), level)
        }
    };
    if order.is_none() {
        return Principal::default();
    }
    let cell = order_cell(order, true, "");
    Principal::new(cell.text, cell.hue, level)
}
