//! Describes the generals for the stage: what each heard from whom, and what he decides.
//!
//! This module supplies the arrangement of the nodes, the headline and the labels of messages. A
//! general is drawn either as a card (`cards`) or as a round node (`rings`), and both take his
//! received orders from `received`.

mod cards;
pub(crate) mod conclusion;
mod logs;
mod received;
mod rings;
pub(crate) mod schematic;
mod state;

use super::algorithms::phase_king::{self, Step};
use super::order::{Msg, Order};
use super::{Algorithm, General, Setup};
use crate::spec::settings::{ALGORITHM, M, ORDER};
use crate::spec::{faulty, properties};
pub(super) use logs::LOG_FORMAT;
use quorumscope_engine::check::property::Witness;
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::drawing::stage::{
    Arrangement, Flow, Group, Headline, HeadlineMetric, MessageLabel, NodeDecision, Observer,
    Staging, Text, Values,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
use quorumscope_engine::world::World;
pub(super) use rings::{RINGS, main_value};

type Run<'a> = Observer<'a, General>;

pub(super) const STAGING: Staging<General> = Staging {
    arrangement,
    headline,
    card: cards::card,
    label,
    state: state::state,
    ..Staging::DEFAULT
};

/// Tells the stage which value a message carries. A value is the index of an order in
/// [`Order::ALL`].
pub(crate) const VALUES: Values = Values {
    stated: |_, kind, _| {
        let order = Order::ALL.into_iter().find(|order| order.kind() == kind)?;
        Some(order.index() as u64)
    },
    name: |_, index| (index, named(Order::ALL[index as usize])),
    fixed: Some([Order::Attack as u64, Order::Retreat as u64]),
    decision,
};

pub(crate) const OPENING: Opening = Opening {
    preset: Some("four-generals-liar"),
    speed: Some(18.0),
    thumbnail_ms: 145,
    panel: OpeningPanel::Chart(1),
    settings: &[
        "generals",
        "byzantine",
        "latency",
        ALGORITHM.name,
        ORDER.name,
        M.name,
    ],
};

fn settings<'a>(run: &Run<'a>) -> &'a Setup {
    &run.node(NodeId(0)).context.settings
}

fn is_loyal(run: &Run<'_>, node: NodeId) -> bool {
    faulty::is_bound(run.world, node)
}

/// Returns the name of an order, with its initial as the short form.
fn named(order: Order) -> Text {
    let name = t(order.name());
    Text::from(name).or(name.chars().take(1).collect::<String>())
}

/// Describes what one of the two generals in a violation ordered or decided. `index` selects the
/// general in the witness.
fn decision(world: &dyn World, witness: &Witness, index: usize) -> Option<NodeDecision> {
    let value = Order::named(&witness.values[index])?;
    let order = t(value.name());
    // A witness of validity names the commander first.
    let mut validity =
        (world.properties().iter()).filter(|status| status.promise.name == properties::IC2.name);
    let text = if index == 0 && validity.any(|status| status.witnesses.contains(witness)) {
        t!("orders {order}", order)
    } else {
        t!("decides {order}", order)
    };
    Some(NodeDecision {
        value: value as u64,
        text,
        votes: None,
    })
}

fn arrangement(run: &Run<'_>) -> Arrangement {
    let generals = Group::each(0..run.membership().total(), 180);
    Arrangement::new(Flow::Ring, vec![vec![generals]])
}

/// Builds the headline: the algorithm, the round, and the loyal decision or the current commander.
fn headline(run: &Run<'_>) -> Headline {
    let settings = settings(run);
    let (title, short) = match settings.algorithm {
        Algorithm::Om => (t!("Byzantine generals: oral messages"), t!("Oral messages")),
        Algorithm::Sm => (
            t!("Byzantine generals: signed messages"),
            t!("Signed messages"),
        ),
        _ => (t!("Byzantine generals: phase king"), t!("Phase king")),
    };
    let rounds = run.nodes.iter().map(|general| general.round);
    let current_round = rounds.max().unwrap_or(0);
    let total_rounds = run.node(NodeId(0)).rounds();
    let round = HeadlineMetric::new(
        t!("round"),
        t!("{some} of {all}", some = current_round, all = total_rounds),
    );
    let outcome = if settings.interactive_consistency {
        let commanders = run.nodes.iter().map(|general| general.commander);
        let commander = commanders.max().unwrap_or_default();
        HeadlineMetric::new(t!("commander"), run.membership().short(commander))
    } else {
        HeadlineMetric::new(t!("loyal decision"), loyal_decision(run).observed())
    };
    Headline {
        title: Text::from(title).or(short),
        figures: vec![round, outcome],
        // Rounds end by the clock, whatever is lost: the generals never stall.
        alert: None,
    }
}

/// Returns what the loyal generals have decided so far. The text is red if they disagree or disobey
/// a loyal commander.
fn loyal_decision(run: &Run<'_>) -> Text {
    let mut decided = None;
    for (node, general) in (0..).map(NodeId).zip(run.nodes) {
        let Some((_, order, _)) = general.decisions.last().filter(|_| is_loyal(run, node)) else {
            continue;
        };
        if *decided.get_or_insert(*order) != *order {
            return Text::from(t!("disagree")).bad_if(true);
        }
    }
    decided.map_or_else(
        || "–".into(),
        |order| Text::from(t(order.name())).bad_if(disobeys(run, NodeId(0), order)),
    )
}

/// Returns whether deciding on `order` goes against the order of a correct commander.
fn disobeys(run: &Run<'_>, commander: NodeId, order: Order) -> bool {
    let settings = settings(run);
    let has_commander = settings.interactive_consistency || settings.initial_attackers.is_none();
    has_commander
        && !faulty::is_faulty(run.world, commander)
        && order != settings.order_of(commander)
}

/// Labels a message in flight with its order and, where there is room, its path or purpose.
fn label(run: &Run<'_>, _: &Transit, msg: &Msg) -> MessageLabel {
    let settings = settings(run);
    let order = t(msg.order.name());
    let path = msg.path;
    let full = match (settings.algorithm, path.len()) {
        (Algorithm::Om, 2) => {
            let commander = run.membership().short(path.first().unwrap_or_default());
            t!("{commander} said {order}", commander, order)
        }
        (Algorithm::Om, 3..) => format!("{order} {path}"),
        (Algorithm::Om, _) => order.into(),
        (Algorithm::Sm, _) => t!("{order}, signed {path}", order, path),
        _ => match phase_king::step(settings, msg.round).0 {
            Step::Order | Step::Values => order.into(),
            Step::Proposals => t!("propose {order}", order),
            Step::King => t!("king: {order}", order),
        },
    };
    MessageLabel::new(Text::from(full).or(order))
}
