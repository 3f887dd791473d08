//! Describes a general as a round node with a ring of slots.
//!
//! Each slot is one input of his decision, and his body has the colour of that decision. A general
//! decides when time is up rather than on a quorum, so his ring never closes.

use super::super::algorithms::phase_king::{self, PhaseKing, Step};
use super::super::algorithms::signed::Orders;
use super::super::order::{Order, SignedOrder};
use super::super::{Algorithm, AlgorithmState, General};
use super::received::{self, Heard, hue, majority};
use super::{Run, named};
use crate::kinds;
use quorumscope_engine::drawing::stage::{
    Cell, Fill, InputSource, MainValue, Ring, RingInput, RingSource, Rings, Text,
};
use quorumscope_engine::model::protocol::{Label, NodeId, Signed};
use quorumscope_engine::text::template::capital;
use quorumscope_engine::{t, text};

/// Among more generals than this, the orders have no room beside their node.
const MAX_GENERALS_WITH_CELLS: u16 = 7;

pub(crate) const RINGS: RingSource<General> = RingSource {
    kinds: &[kinds::ATTACK.name, kinds::RETREAT.name, kinds::HOLD.name],
    of_node,
};

/// Builds a general's round node: his ring, his colour, his note and the orders beside him.
fn of_node(run: &Run<'_>, node: NodeId, _: Option<u64>) -> Rings {
    let general = run.node(node);
    let heard = inputs(general);
    let (order, is_final) = order_of(general, &heard);
    let mut rings = Rings {
        value: main_value_of(order, is_final),
        note: note(general, &heard, order),
        has_stored_values: true,
        is_square: order == Some(Order::Attack),
        ..Rings::default()
    };
    if !heard.is_empty() {
        rings.rounds.push(ring(general, &heard));
    }
    if run.membership().total() <= MAX_GENERALS_WITH_CELLS {
        rings.cells = cells(run, general, &heard);
    }
    rings
}

/// Returns the order that a general gives, favours or has decided on.
pub(crate) fn main_value(run: &Run<'_>, node: NodeId) -> MainValue {
    let general = run.node(node);
    let (order, is_final) = order_of(general, &inputs(general));
    main_value_of(order, is_final)
}

fn main_value_of(order: Option<Order>, is_final: bool) -> MainValue {
    let main_value = |order| MainValue::new(named(order), hue(order), f32::from(is_final));
    order.map(main_value).unwrap_or_default()
}

/// Returns whether a general only gives his order. In phase king, the commander also takes part.
fn only_commands(general: &General) -> bool {
    general.is_commander() && !matches!(general.state, AlgorithmState::King(_))
}

/// Returns the inputs of a general's decision, including those that he is still waiting for.
fn inputs(general: &General) -> Vec<Heard> {
    match &general.state {
        _ if only_commands(general) => Vec::new(),
        AlgorithmState::Oral(tree) => received::heard_orally(general, tree),
        AlgorithmState::Signed(orders) => signed_inputs(general, orders),
        AlgorithmState::King(state) => king_inputs(general, state),
    }
}

/// Returns each distinct signed order, the one with the fewest signatures first.
fn signed_orders(orders: &Orders) -> impl Iterator<Item = &SignedOrder> {
    let mut chains = Vec::from_iter(orders.seen.iter().flatten());
    chains.sort_by_key(|chain| chain.len());
    let last_signatures = chains.into_iter().filter_map(|chain| chain.last());
    last_signatures.map(Signed::body)
}

/// Returns a signed order with all who signed it, in the notation of the messages.
fn signed_cell(signed: &SignedOrder) -> Cell {
    let name = named(signed.order);
    let path = signed.path;
    let written = |order: &str| t!("{order}, signed {path}", order, path);
    let text = Text::from(written(&name.full)).or(written(&name.short));
    Cell::new(text, hue(signed.order), Fill::Solid, written(&name.full))
}

fn signed_inputs(general: &General, orders: &Orders) -> Vec<Heard> {
    let mut heard = Vec::from_iter(signed_orders(orders).map(|signed| Heard {
        sender: signed.path.last().unwrap_or(general.commander),
        order: Some(signed.order),
        source: InputSource::Counted,
    }));
    if heard.is_empty() {
        let is_over = general.decision_under(general.commander).is_some();
        heard.push(Heard::missing(general.commander, is_over));
    }
    heard
}

/// Returns the values of the present round of phase king.
fn king_inputs(general: &General, state: &PhaseKing) -> Vec<Heard> {
    let settings = &general.context.settings;
    let (step, king) = phase_king::step(settings, general.round.max(1));
    let senders = match step {
        Step::Order | Step::King => king.0..king.0 + 1,
        Step::Values | Step::Proposals => 0..general.context.membership.total(),
    };
    let ignores_king = step == Step::King && state.strong_majority && king != general.context.id();
    let is_over = general.decision_under(general.commander).is_some();
    // Only the variant with two rounds in a phase replaces the value of a silent king.
    let takes_default = is_over && !ignores_king && settings.algorithm == Algorithm::King2;
    let source = if ignores_king {
        InputSource::Provisional
    } else {
        InputSource::Counted
    };
    let heard = |sender: NodeId| match state.received_from(sender) {
        Some(order) => Heard {
            sender,
            order: Some(order),
            source,
        },
        None => Heard::missing(sender, takes_default),
    };
    senders.map(NodeId).map(heard).collect()
}

/// Returns the order that gives a general's body its colour, and whether that order is final.
fn order_of(general: &General, heard: &[Heard]) -> (Option<Order>, bool) {
    if only_commands(general) {
        let order = general.context.settings.order_of(general.context.id());
        return (Some(order), true);
    }
    if let Some(order) = general.decision_under(general.commander) {
        return (Some(order), true);
    }
    let favoured = match &general.state {
        _ if general.round == 0 => None,
        AlgorithmState::Oral(_) => majority(received::count(heard)),
        AlgorithmState::Signed(orders) => {
            let (order, order_count) = orders.choice();
            (order_count > 0).then_some(order)
        }
        AlgorithmState::King(state) => received::king_value(general, state),
    };
    (favoured, false)
}

/// Builds the ring, with a slot for each input.
fn ring(general: &General, heard: &[Heard]) -> Ring {
    // A signed order may come from anybody, and a copy of a known one fills no further slot.
    let is_signed = matches!(general.state, AlgorithmState::Signed(_));
    let inputs = heard.iter().map(|heard| {
        let input = heard.order.map_or(RingInput::AWAITED, |order| {
            let letter = named(order).short.chars().next().unwrap_or_default();
            RingInput::new(letter, hue(order), heard.source)
        });
        let from = (!is_signed).then_some(heard.sender);
        RingInput { from, ..input }
    });
    let label = Label {
        view: general.round,
        ..Label::default()
    };
    let ring = Ring {
        other_kinds: RINGS.kinds,
        title: text!("orders"),
        has_quorum: false,
        ..Ring::new(&kinds::ATTACK, label, heard.len() as u32)
    };
    ring.with_inputs(inputs)
}

/// Returns the short text that sums up a general's state, such as how many orders he holds or what
/// he decided.
fn note(general: &General, heard: &[Heard], order: Option<Order>) -> Text {
    let is_decided = general.decision_under(general.commander).is_some();
    if general.round == 0 && !is_decided {
        return Text::from(capital(t!("not participating"))).or(t!("out"));
    }
    let name = order.map_or("", |order| t(order.name()));
    if only_commands(general) {
        return Text::from(capital(&t!("orders {order}", order = name))).or(name);
    }
    if general.context.settings.interactive_consistency {
        return capital(t!("vector")).into();
    }
    let votes = received::count(heard);
    let held: u32 = votes.iter().sum();
    let full = match &general.state {
        AlgorithmState::Oral(_) if is_decided && majority(votes).is_none() => {
            t!("No majority: {order}", order = name)
        }
        _ if is_decided => capital(&t!("decides {order}", order = name)),
        AlgorithmState::Oral(_) => {
            let total = heard.len();
            let text = t!("{held} of {all:# order|# orders}", held, all = total);
            return Text::from(text).or(format!("{held}/{total}"));
        }
        AlgorithmState::Signed(_) => {
            let text = t!("{held:# signed order|# signed orders}", held);
            return Text::from(text).or(t!("{held} signed", held));
        }
        AlgorithmState::King(_) if order.is_none() => t!("No order yet").into(),
        AlgorithmState::King(_) if heard[0].source == InputSource::Provisional => {
            t!("Keeps {order}", order = name)
        }
        AlgorithmState::King(_) => t!("Holds {order}", order = name),
    };
    Text::from(full).or(name)
}

/// Returns the orders beside a general, each after its sender. For interactive consistency they are
/// his vector, which has the order of each commander.
fn cells(run: &Run<'_>, general: &General, heard: &[Heard]) -> Vec<Cell> {
    let cell = |sender: NodeId, order: Order, source: InputSource| {
        let sender = run.membership().short(sender);
        let name = if source == InputSource::Default {
            Text::from(t!("nothing")).or("–")
        } else {
            named(order)
        };
        let fill = if source == InputSource::Counted {
            Fill::Solid
        } else {
            Fill::Tentative
        };
        let description = format!("{sender}: {}", name.full);
        let text = Text::from(&*description).or(format!("{sender}: {}", name.short));
        Cell::new(text, hue(order), fill, description)
    };
    if general.context.settings.interactive_consistency {
        let commanders = (0..run.membership().total()).map(NodeId);
        let entries = commanders.filter_map(|commander| {
            Some(cell(
                commander,
                general.entry(commander)?,
                InputSource::Counted,
            ))
        });
        return entries.collect();
    }
    if let AlgorithmState::Signed(orders) = &general.state
        && orders.seen.iter().any(Option::is_some)
    {
        return signed_orders(orders).map(signed_cell).collect();
    }
    let cells = heard
        .iter()
        .filter_map(|heard| Some(cell(heard.sender, heard.order?, heard.source)));
    cells.collect()
}
