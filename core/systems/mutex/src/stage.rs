//! Describes how mutual exclusion appears on the stage and in reports: the headline, message labels
//! and node states.
//!
//! The submodules build the nodes' cards, the picture of the critical section, and the alert for
//! nodes that wait for ever.

mod cards;
pub(crate) mod conclusion;
pub(crate) mod illustration;
mod wait_for;

use crate::kinds::KINDS;
use crate::message::{Body, Msg};
use crate::node::Node;
use crate::spec::metrics::{messages_per_entry, record};
use crate::spec::settings::{self, Algorithm, Role};
use quorumscope_engine::base::json::ms;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::metric::Unit;
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::drawing::stage::{
    Arrangement, Flow, Group, Headline, HeadlineMetric, MessageLabel, Observer, Staging, Text,
};
use quorumscope_engine::model::protocol::{Message, NodeId};
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
use serde_json::{Value, json};

type Run<'a> = Observer<'a, Node>;

pub(crate) const STAGING: Staging<Node> = Staging {
    arrangement,
    headline,
    card: cards::card,
    label,
    state,
    ..Staging::DEFAULT
};

pub(crate) const OPENING: Opening = Opening {
    preset: Some("mutex-contention"),
    speed: Some(20.0),
    thumbnail_ms: 75,
    panel: OpeningPanel::SpaceTime,
    settings: &[
        settings::ALGORITHM.name,
        "nodes",
        settings::HOLD_MS.name,
        settings::ENTRIES.name,
        settings::GAP_MS.name,
        "latency",
    ],
};

fn algorithm(run: &Run<'_>) -> Algorithm {
    run.node(NodeId(0)).algorithm()
}

/// Returns a node's state as JSON for reports: its status, entry times and queue, and the storage's
/// writes.
fn state(run: &Run<'_>, id: NodeId) -> Value {
    let node = run.node(id);
    let entries = record(run.world)
        .into_iter()
        .flat_map(|record| record.entries.iter());
    let entered: Vec<Value> = entries
        .filter(|(entrant, _)| *entrant == id)
        .map(|(_, at)| ms(at.since(Time::ZERO)))
        .collect();
    let queue: Vec<NodeId> = node.queue.iter().map(|request| request.node).collect();
    let mut state = object!({ "status": node.status.name(), "entered_ms": entered, "queue": queue, "granted_to": node.granted.map(|request| request.node) });
    if node.role() == Role::Storage {
        for (field, is_accepted) in [("accepted", true), ("rejected", false)] {
            let writes = node
                .writes
                .iter()
                .filter(|write| write.is_accepted == is_accepted);
            state[field] = writes.map(|write| json!(write.token)).collect();
        }
    }
    state
}

fn arrangement(run: &Run<'_>) -> Arrangement {
    let card_width = match algorithm(run) {
        Algorithm::TokenRing => 120,
        Algorithm::Maekawa => 176,
        _ => 160,
    };
    let nodes = Group::each(0..run.membership().total(), card_width);
    Arrangement {
        links: Some(Vec::new()),
        ..Arrangement::new(Flow::Ring, vec![vec![nodes]])
    }
}

/// Builds the headline: the most nodes inside at once, the messages per entry and the number of
/// entries.
fn headline(run: &Run<'_>) -> Headline {
    let (entries, most_inside) =
        record(run.world).map_or((0, 0), |record| (record.entries.len(), record.most_inside));
    let cost =
        messages_per_entry(run.world).map_or("–".into(), |messages| Unit::Count.shown(messages));
    // Until the run ends, the cost includes the messages of requests that are still waiting.
    let cost_label = if run.world.ended() {
        t!("messages per entry")
    } else {
        t!("messages per entry so far")
    };
    let name = t(algorithm(run).title());
    Headline {
        title: Text::from(t!("Mutual exclusion: {name}", name)).or(name),
        figures: vec![
            HeadlineMetric::new(
                t!("most inside"),
                Text::from(most_inside.to_string())
                    .bad_if(most_inside > 1)
                    .observed(),
            ),
            HeadlineMetric::new(cost_label, cost),
            HeadlineMetric::new(t!("entered"), entries.to_string()),
        ],
        alert: wait_for::alert(run),
    }
}

/// Labels a message with its kind, and with its timestamp or fencing token where that matters.
fn label(run: &Run<'_>, _: &Transit, msg: &Msg) -> MessageLabel {
    let kind = t(KINDS[msg.kind()].title);
    let number = match msg.body {
        Body::Request | Body::Ack if algorithm(run).uses_timestamps() => Some(msg.clock),
        body => body.fencing_token(),
    };
    MessageLabel::new(number.map_or(kind.into(), |number| {
        Text::from(format!("{kind}({number})")).or(number.to_string())
    }))
}
