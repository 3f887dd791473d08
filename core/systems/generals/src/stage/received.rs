//! Works out the orders that a general has received and his provisional decision, and turns them
//! into cells.
//!
//! Cards and round nodes both use this module. `oral`, `signed` and `king` each build the part of a
//! card for one algorithm.

use super::super::algorithms::oral::Tree;
use super::super::algorithms::phase_king::{self, PhaseKing, Step};
use super::super::algorithms::signed::Orders;
use super::super::order::Order;
use super::super::{AlgorithmState, General};
use super::{Run, named};
use quorumscope_engine::drawing::stage::{Cell, Cells, Fill, Hue, InputSource, Text};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::{t, text};

/// Among more generals than this, a cell has room only for the initial of an order.
const SPELLED_OUT: u16 = 4;

/// A general's received orders and their result, for his card.
pub(super) struct Received {
    pub(super) cells: Cells,
    /// The order that he favours so far.
    pub(super) favours: Text,
    /// The explanation shown until he decides.
    pub(super) interim_note: Text,
    /// The explanation shown after he decides.
    pub(super) final_note: Text,
}

/// An input of a general's decision: the order from one sender.
#[derive(Clone, Copy)]
pub(super) struct Heard {
    pub(super) sender: NodeId,
    /// The order that he counts, or `None` while he waits for it.
    pub(super) order: Option<Order>,
    pub(super) source: InputSource,
}

impl Heard {
    /// Returns the input of a sender from whom nothing has arrived. Once his round is over, the
    /// default takes the place of his order.
    pub(super) fn missing(sender: NodeId, is_over: bool) -> Self {
        Self {
            sender,
            order: is_over.then_some(Order::Retreat),
            source: if is_over {
                InputSource::Default
            } else {
                InputSource::Awaited
            },
        }
    }
}

/// Returns the colour of the messages that carry an order.
pub(super) const fn hue(order: Order) -> Hue {
    [Hue::BLUE, Hue::ORANGE, Hue::SLATE][order.index()]
}

/// Returns how many of the inputs have each order.
pub(super) fn count(heard: &[Heard]) -> [u32; Order::ALL.len()] {
    let mut votes = [0; Order::ALL.len()];
    for order in heard.iter().filter_map(|heard| heard.order) {
        votes[order.index()] += 1;
    }
    votes
}

/// Returns the order that has more than half of the votes.
pub(super) fn majority(votes: [u32; Order::ALL.len()]) -> Option<Order> {
    let total: u32 = votes.iter().sum();
    let mut orders = Order::ALL.into_iter();
    orders.find(|order| 2 * votes[order.index()] > total)
}

/// Returns a cell in the colour of the messages that carry `order`, or an empty cell for `None`.
/// `what` begins the cell's description.
pub(super) fn order_cell(order: Option<Order>, spelled_out: bool, what: &str) -> Cell {
    let Some(order) = order else {
        let description = format!("{what}: {}", t!("nothing"));
        return Cell::new("?", Hue::SLATE, Fill::Empty, description);
    };
    let name = named(order);
    let description = format!("{what}: {}", name.full);
    let word = match (spelled_out, order) {
        (true, Order::Attack) => Text::from(t!("attack")).or(name.short),
        (true, Order::Retreat) => Text::from(t!("retreat")).or(name.short),
        (true, Order::Hold) => Text::from(t!("hold")).or(name.short),
        (false, _) => name.short.into(),
    };
    Cell::new(word, hue(order), Fill::Solid, description)
}

/// Returns the cell for the order from one sender, headed by his name.
fn cell_from(run: &Run<'_>, sender: NodeId, order: Option<Order>, spelled_out: bool) -> Cell {
    let what = t!("from {sender}", sender = run.membership().name(sender));
    let short = run.membership().short(sender);
    Cell {
        key: Some(sender.0.into()),
        heading: if spelled_out {
            Text::from(t!("from {sender}", sender = short)).or(short)
        } else {
            short.into()
        },
        ..order_cell(order, spelled_out, &what)
    }
}

/// Returns the flag "lie" if the sender is a traitor, and his order differs from what a loyal
/// general would send.
fn lie(
    run: &Run<'_>,
    sender: NodeId,
    reported: Option<Order>,
    expected: Option<Order>,
) -> Option<String> {
    let differs = reported
        .zip(expected)
        .is_some_and(|(reported, expected)| reported != expected);
    (differs && !run.world.node_status(sender).honest).then(|| t(text!("noun" | "lie")).into())
}

/// Returns the order that `sender` would send for this commander if he were loyal, if that is
/// known.
fn expected_from(sender: &General, commander: NodeId) -> Option<Order> {
    match &sender.state {
        _ if sender.context.id() == commander => Some(sender.context.settings.order_of(commander)),
        AlgorithmState::Oral(tree) if sender.round > 0 && sender.commander == commander => {
            Some(tree.received[0][0].unwrap_or(Order::Retreat))
        }
        _ => None,
    }
}

fn with_headings(cells: Vec<Cell>) -> Cells {
    Cells {
        cells,
        headings: true,
        ..Cells::default()
    }
}

/// Returns the commander's order and each other lieutenant's relay of it, each after its sender.
pub(super) fn told_orally(
    general: &General,
    tree: &Tree,
) -> impl Iterator<Item = (NodeId, Option<Order>)> {
    let commander = general.commander;
    let generals = (0..general.context.membership.total()).map(NodeId);
    let others =
        generals.filter(move |other| *other != general.context.id() && *other != commander);
    let senders = [commander].into_iter().chain(others);
    senders.zip(tree.received.iter().take(2).flatten().copied())
}

/// Returns the inputs of a lieutenant's majority. With more than two rounds, a relayed order is
/// provisional until the majority of its subtree replaces it.
pub(super) fn heard_orally(general: &General, tree: &Tree) -> Vec<Heard> {
    let mut heard = Vec::new();
    for (index, (sender, received)) in told_orally(general, tree).enumerate() {
        // The first input is the commander's order, on level 0 of the tree. The relays are on level 1.
        let level = index.min(1);
        let is_nested = level == 1 && tree.received.len() > 2;
        let resolved = is_nested.then(|| tree.resolved[1].get(index - 1)).flatten();
        let order = resolved.map(|majority| majority.order).or(received);
        // The orders of a level are due in round `level + 1`.
        let is_round_over = general.round as usize > level + 1 || tree.decision().is_some();
        let source = if is_nested && resolved.is_none() {
            InputSource::Provisional
        } else {
            InputSource::Counted
        };
        heard.push(if order.is_some() {
            Heard {
                sender,
                order,
                source,
            }
        } else {
            Heard::missing(sender, is_round_over)
        });
    }
    heard
}

/// Returns a cell for each input of a lieutenant's majority.
pub(super) fn oral(run: &Run<'_>, general: &General, tree: &Tree) -> Received {
    let spelled_out = run.membership().total() <= SPELLED_OUT;
    let inputs = heard_orally(general, tree);
    let cell = |heard: &Heard| {
        let mut cell = cell_from(run, heard.sender, heard.order, spelled_out);
        let sender = run.membership().name(heard.sender);
        let is_resolved = tree.received.len() > 2
            && heard.sender != general.commander
            && heard.source == InputSource::Counted;
        // Describe a missing order or a resolved majority. Any other order is shown as received,
        // and may be flagged as a lie.
        if heard.source == InputSource::Default {
            cell.description = t!("nothing from {sender}: counts as RETREAT", sender);
            cell.text = if spelled_out {
                Text::from(t!("nothing")).or("–")
            } else {
                "–".into()
            };
        } else if let Some(order) = heard.order
            && is_resolved
        {
            let order = t(order.name());
            cell.description = t!("majority on {sender}: {order}", sender, order);
        } else {
            let expected = expected_from(run.node(heard.sender), general.commander);
            cell.flag = lie(run, heard.sender, heard.order, expected);
        }
        if matches!(
            heard.source,
            InputSource::Default | InputSource::Provisional
        ) {
            cell.fill = Fill::Tentative;
        }
        cell
    };
    counted(inputs.iter().map(cell).collect(), count(&inputs))
}

/// Combines `cells` with their majority order; `votes` holds the count of each order.
fn counted(cells: Vec<Cell>, votes: [u32; Order::ALL.len()]) -> Received {
    let total: u32 = votes.iter().sum();
    let majority = majority(votes);
    let is_tied = majority.is_none();
    // With at most two orders in play, the lack of a majority is a tie.
    let undecided = || {
        if votes.contains(&0) {
            Text::from(t!("tie"))
        } else {
            Text::from(t!("no majority")).or(t!("tie"))
        }
    };
    Received {
        cells: with_headings(cells),
        favours: match (total, majority) {
            (0, _) => "–".into(),
            (_, None) => undecided(),
            (_, Some(order)) => named(order),
        },
        interim_note: match (total, is_tied) {
            (0, _) => t!("no order yet").into(),
            (_, true) => t!("so far").into(),
            _ => Text::from(t!("majority so far")).or(t!("so far")),
        },
        final_note: match majority {
            None => undecided(),
            Some(order) => t!("{some} of {all}", some = votes[order.index()], all = total).into(),
        },
    }
}

/// Returns a cell for each order that bears the commander's signature, headed by all who signed it.
pub(super) fn signed(orders: &Orders) -> Received {
    let mut cells = Vec::new();
    for (order, signatures) in Order::ALL.into_iter().zip(&orders.seen) {
        if let Some(signature) = signatures.as_ref().and_then(|signatures| signatures.last()) {
            let path = signature.body().path;
            let signers = t!("signed {path}", path);
            let cell = order_cell(Some(order), true, &signers);
            cells.push(Cell {
                key: Some(order.index() as u64),
                heading: Text::from(signers).or(path.to_string()),
                ..cell
            });
        }
    }
    let (order, order_count) = orders.choice();
    let conflict = || Text::from(t!("conflict")).bad_if(true);
    let (favours, interim_note, final_note) = match order_count {
        0 => ("–".into(), t!("no order yet").into(), t!("no order").into()),
        1 => (named(order), t!("so far").into(), Text::default()),
        _ => (named(order), conflict(), conflict()),
    };
    if cells.is_empty() {
        cells.push(order_cell(None, true, t!("commander")));
    }
    Received {
        cells: with_headings(cells),
        favours,
        interim_note,
        final_note,
    }
}

/// Returns the values received in the current round of phase king, and the general's own value.
pub(super) fn king(run: &Run<'_>, general: &General, phase_king: &PhaseKing) -> Received {
    let (step, king) = phase_king::step(&general.context.settings, general.round.max(1));
    let senders = match step {
        Step::Order | Step::King => king.0..king.0 + 1,
        Step::Values | Step::Proposals => 0..run.membership().total(),
    };
    let is_only_sender = senders.len() == 1;
    let mut cells = Vec::new();
    for sender in senders.map(NodeId) {
        let reported = phase_king.received_from(sender);
        let sender_state = run.node(sender);
        // A general records his own value before he can falsify it, so his record shows what he
        // should have sent.
        let expected = match &sender_state.state {
            AlgorithmState::King(sender_phase_king) if sender_state.round == general.round => {
                sender_phase_king.received_from(sender)
            }
            _ => None,
        };
        cells.push(Cell {
            flag: lie(run, sender, reported, expected),
            ..cell_from(run, sender, reported, is_only_sender)
        });
    }
    let label = match step {
        Step::Order => t!("commander"),
        Step::Values => t!("values"),
        Step::Proposals => t!("proposals"),
        Step::King => t!("king"),
    };
    let interim_note = match step {
        Step::King if phase_king.strong_majority => {
            Text::from(t!("strong majority")).or(t!("firm"))
        }
        Step::King if king != general.context.id() => t!("follows king").into(),
        _ => t!("so far").into(),
    };
    let value = king_value(general, phase_king);
    Received {
        cells: Cells {
            label: label.into(),
            ..with_headings(cells)
        },
        favours: value.map_or_else(|| "–".into(), named),
        interim_note: value.map_or_else(|| t!("no order yet").into(), |_| interim_note),
        final_note: Text::default(),
    }
}

/// Returns a general's value in phase king, or `None` while he waits for the commander's order.
pub(super) fn king_value(general: &General, phase_king: &PhaseKing) -> Option<Order> {
    let (step, king) = phase_king::step(&general.context.settings, general.round.max(1));
    if step == Step::Order && king != general.context.id() {
        phase_king.received_from(king)
    } else {
        Some(phase_king.value)
    }
}
