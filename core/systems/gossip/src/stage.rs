//! Describes how gossip appears on the stage: the headline, each node's state and the labels of
//! messages.
//!
//! A small cluster is drawn as a ring of cards, which show the data type at work. A larger cluster
//! is drawn as dots, which show the spread of the epidemic.

mod cards;
pub(crate) mod conclusion;
pub(crate) mod illustration;

use crate::message::Msg;
use crate::node::Node;
use crate::spec::delivery::Delivery;
use crate::spec::metrics::states_sent;
use crate::spec::settings::{DataType, Spread};
use quorumscope_engine::drawing::stage::{
    Arrangement, Flow, Group, Headline, HeadlineMetric, MessageLabel, Observer, Staging, Text,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
use serde_json::Value;

type Run<'a> = Observer<'a, Node>;

pub(super) const STAGING: Staging<Node> = Staging {
    arrangement,
    headline,
    card: cards::card,
    label,
    state,
    ..Staging::DEFAULT
};

/// The largest cluster that is drawn as cards. Larger clusters are drawn as dots.
const MAX_CARDS: usize = 6;

fn state(run: &Run<'_>, node: NodeId) -> Value {
    let node = run.node(node);
    let mut json = node.state.to_json();
    if node.spreads_rumours() {
        json["status"] = node.status.name().into();
    }
    json
}

fn arrangement(run: &Run<'_>) -> Arrangement {
    let cards = Group::each(0..run.membership().total(), 190);
    let mut arrangement = Arrangement::new(Flow::Ring, vec![vec![cards]]);
    arrangement.links = Some(Vec::new());
    arrangement
}

/// Builds the headline, which shows how far the updates have spread. The title names the data type
/// in a small cluster, and the way of spreading in a large one.
fn headline(run: &Run<'_>) -> Headline {
    let Some(delivery) = run.world.checker::<Delivery>() else {
        return Headline::default();
    };
    let settings = delivery.settings;
    let node_count = run.nodes.len();
    let title = if node_count <= MAX_CARDS {
        match settings.data_type {
            DataType::GCounter => t!("Grow-only counter"),
            DataType::PnCounter => t!("Counter with decrements"),
            DataType::LwwRegister => t!("Last-writer-wins register"),
            DataType::MvRegister => t!("Multi-value register"),
            DataType::OrSet => t!("Observed-remove set"),
            DataType::NaiveSet => t!("Naive set"),
        }
    } else {
        match settings.spread {
            Spread::Push => t!("Push gossip"),
            Spread::Pull => t!("Pull gossip"),
            Spread::PushPull => t!("Push-pull gossip"),
            Spread::Rumour => t!("Rumour mongering"),
        }
    };
    let informed = match delivery.updates {
        0 => "–".into(),
        _ => t!(
            "{some} of {all}",
            some = node_count - delivery.lacking(),
            all = node_count
        ),
    };
    let progress = match (delivery.rounds(), delivery.round_at(run.now())) {
        (Some(last_round), _) => HeadlineMetric::new(t!("since round"), last_round.to_string()),
        (_, Some(current)) => HeadlineMetric::new(t!("round"), current.to_string()),
        _ => HeadlineMetric::new(t!("updates"), delivery.updates.to_string()),
    };
    Headline {
        title: Text::from(title).or(t!("Gossip")),
        figures: vec![
            HeadlineMetric::new(t!("up to date"), informed),
            progress,
            HeadlineMetric::new(t!("states sent"), states_sent(run.world).to_string()),
        ],
        alert: is_stalled(run, delivery).then(|| {
            let full = t!("Only failed nodes have the update");
            Text::from(full).or(t!("Stalled"))
        }),
    }
}

/// Returns whether an update cannot spread, because only failed nodes have it and none of their
/// messages is in flight.
fn is_stalled(run: &Run<'_>, delivery: &Delivery) -> bool {
    let world = run.world;
    let mut is_stalled = delivery.has_stranded_update();
    if is_stalled {
        world.in_flight(&mut |message| is_stalled &= world.node_status(message.transit.from).up);
    }
    is_stalled
}

/// Labels a message in flight. The label is faint unless the call brings news to one of the two
/// nodes.
fn label(run: &Run<'_>, transit: &Transit, msg: &Msg) -> MessageLabel {
    let [sender, recipient] = [transit.from, transit.to].map(|node| &run.node(node).state);
    let brings_news = msg
        .state()
        .is_some_and(|state| recipient.missing_from(state).is_some());
    let finds_news =
        matches!(msg, Msg::Pull | Msg::PushPull(_)) && sender.missing_from(recipient).is_some();
    let kind = t(run.world.kinds()[usize::from(transit.kind)].title);
    let text = match msg.state().filter(|_| run.nodes.len() <= MAX_CARDS) {
        Some(state) => Text::from(format!("{kind} {}", state.value)).or(state.value.brief()),
        None => kind.into(),
    };
    MessageLabel {
        faint: !brings_news && !finds_news,
        ..MessageLabel::new(text)
    }
}
