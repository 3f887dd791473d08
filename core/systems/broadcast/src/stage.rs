//! Describes how the stage shows broadcast.
//!
//! Each node is a card that lists its deliveries in order. If the algorithm can hold messages back,
//! the card also shows the hold-back queue and what each held message waits for. A message has the
//! colour of its origin, which makes the nodes' delivery orders easy to compare.

pub(crate) mod conclusion;

use super::message::Id;
use super::node::Awaited;
use super::spec::properties::Integrity;
use super::spec::settings::Algorithm;
use super::{Broadcast, Msg, Node, SPEC};
use crate::spec::settings;
use quorumscope_engine::analysis::logical_time;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::drawing::stage::{
    Arrangement, Card, Cell, Cells, Fill, Flow, Group, Headline, HeadlineMetric, Hue, MainValue,
    MessageLabel, Observer, Row, Staging, Text, Tone,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
use serde_json::Value;

type Run<'a> = Observer<'a, Node>;

pub(super) const STAGING: Staging<Node> = Staging {
    arrangement: |run| {
        Arrangement::new(
            Flow::Ring,
            vec![vec![Group::each(0..run.membership().total(), 220)]],
        )
    },
    headline,
    card,
    label,
    state,
    ..Staging::DEFAULT
};

pub(crate) const OPENING: Opening = Opening {
    preset: Some("broadcast-question"),
    speed: Some(8.0),
    thumbnail_ms: 45,
    panel: OpeningPanel::SpaceTime,
    settings: &[
        "nodes",
        settings::ALGORITHM.name,
        "latency",
        settings::MESSAGES.name,
        settings::ALSO_CHECK.name,
    ],
};

/// The maximum number of messages in a row of a node's card, and of vector entries in a label.
const MAX_CELLS: usize = 12;
const SHORT_VECTOR: usize = 6;

/// Formats a vector of message counts like a vector clock.
fn written(vector: &[u32]) -> String {
    logical_time::format_vector(&Vec::from_iter(vector.iter().map(|count| *count as usize)))
}

fn state(run: &Run<'_>, node: NodeId) -> Value {
    let node = run.node(node);
    let delivered: Vec<String> = node.delivered.iter().map(|id| id.plain()).collect();
    let held: Vec<String> = node
        .held
        .in_order(usize::MAX)
        .iter()
        .map(|message| message.id.plain())
        .collect();
    let sent_after: Vec<u32> = node.sent_after.iter().copied().collect();
    object!({ "delivered": delivered, "held": held, "sent_after": sent_after })
}

/// Builds the headline, with an alert if messages are held back while none is in flight.
fn headline(run: &Run<'_>) -> Headline {
    let sum = |count: fn(&Node) -> usize| run.nodes.iter().map(count).sum::<usize>();
    let broadcasts = sum(|node| node.sent_after.len());
    let held = sum(|node| node.held.len());
    let deliveries = sum(|node| node.delivered.len());
    let possible = broadcasts * run.nodes.len();
    let algorithm = run
        .world
        .scenario()
        .settings
        .name(settings::ALGORITHM.name)
        .unwrap_or_default();
    let tone = if held > 0 { Tone::Warn } else { Tone::Plain };
    let is_stalled = held > 0 && run.world.in_flight_count() == 0;
    let stalled = || {
        Text::from(t!(
            "Held-back messages wait for a message that is not on its way"
        ))
        .or(t!("Stalled"))
    };
    Headline {
        title: Text::from(SPEC.choice_label("algorithm", algorithm)).or(t!("Broadcast")),
        figures: vec![
            HeadlineMetric::new(t!("held back"), Text::from(held.to_string()).toned(tone)),
            HeadlineMetric::new(
                t!("deliveries"),
                t!("{some} of {all}", some = deliveries, all = possible),
            ),
            HeadlineMetric::new(t!("broadcasts"), broadcasts.to_string()),
        ],
        alert: is_stalled.then(stalled),
    }
}

/// Builds a node's card. The tag shows the algorithm's ordering state, such as the vector or the
/// Lamport clock.
fn card(run: &Run<'_>, id: NodeId) -> Card {
    let node = run.node(id);
    let mut card = run.card(id);
    card.central = node.is_sequencer();
    card.tag = match node.context.settings.algorithm {
        Algorithm::BestEffort | Algorithm::Reliable | Algorithm::Uniform => Text::default(),
        Algorithm::Fifo | Algorithm::Causal => written(&node.vector).into(),
        Algorithm::Sequencer => {
            let next = t!("next #{number}", number = node.last_number + 1);
            let role = t!("sequencer");
            if card.central {
                Text::from(format!("{role} · {next}"))
            } else {
                next.into()
            }
        }
        Algorithm::Lamport => t!("clock {clock}", clock = node.clock).into(),
    };
    let hidden = node.delivered.len().saturating_sub(MAX_CELLS);
    let delivered = node
        .delivered
        .since(hidden)
        .map(|id| cell(*id, Fill::Solid, id.name()));
    card.rows = vec![Row::Cells(Cells {
        label: t!("delivered").into(),
        cells: delivered.collect(),
        more: hidden,
        keep_last: true,
        ..Cells::default()
    })];
    // Best-effort and reliable broadcast never hold a message back.
    if node.context.settings.algorithm >= Algorithm::Uniform {
        card.rows.extend(hold_back(run, node));
    }
    card
}

/// Returns the colour of a message, on cards and in flight, which is the colour of its origin.
fn hue(id: Id) -> Hue {
    Hue::nth(u64::from(id.origin().0) + 1)
}

fn cell(id: Id, fill: Fill, description: String) -> Cell {
    Cell {
        key: Some(id.0),
        ..Cell::new(id.name(), hue(id), fill, description)
    }
}

/// Returns two rows of a card: the hold-back queue, and a line that says what its first message
/// waits for.
fn hold_back(run: &Run<'_>, node: &Node) -> [Row; 2] {
    let mut held = node.held.in_order(MAX_CELLS);
    held.truncate(MAX_CELLS);
    let waits = |message: &Broadcast| {
        t!(
            "{some} waits for {last}",
            some = message.id.name(),
            last = awaited(run, node, message).full
        )
    };
    let held_cell = |message: &&Broadcast| {
        let needed = awaited(run, node, message).short;
        Cell {
            heading: Text::from(t!("needs {some}", some = needed)).or(format!("← {needed}")),
            ..cell(message.id, Fill::Tentative, waits(message))
        }
    };
    let queue = Cells {
        label: t!("held back").into(),
        cells: held.iter().map(held_cell).collect(),
        more: node.held.len() - held.len(),
        headings: true,
        ..Cells::default()
    };
    let first_wait = held.first().map(|message| {
        let short = format!(
            "{} ← {}",
            message.id.name(),
            awaited(run, node, message).short
        );
        Text::from(waits(message)).or(short).toned(Tone::Warn)
    });
    [Row::Cells(queue), Row::line(first_wait.unwrap_or_default())]
}

/// Describes what a held message waits for, in a long and a short form.
fn awaited(run: &Run<'_>, node: &Node, message: &Broadcast) -> Text {
    // Under Lamport's algorithm, a message first waits for any held message with a lower timestamp.
    let least = node
        .least()
        .filter(|_| node.context.settings.algorithm == Algorithm::Lamport);
    let name = match (
        least.filter(|earliest| earliest.id != message.id),
        node.awaited(message),
    ) {
        (Some(earlier), _) => earlier.id.name(),
        (_, Some(Awaited::Message(origin, number))) => {
            // This node has not delivered the message, so its label comes from the checker's
            // record.
            let known = run
                .world
                .checker::<Integrity>()
                .and_then(|checker| checker.find(origin, number));
            known.unwrap_or(Id::new(origin, number, None)).name()
        }
        (_, Some(Awaited::Number(number))) => format!("#{number}"),
        (_, Some(Awaited::Timestamp(from))) => {
            let from = run.membership().short(from);
            let time = message.order;
            return Text::from(t!("t ≥ {time} from {from}", time, from)).or(from);
        }
        (_, Some(Awaited::Copies(count))) => {
            return Text::from(t!("{count:# more copy|# more copies}", count))
                .or(format!("+{count}"));
        }
        (_, None) => String::new(),
    };
    Text::from(name.as_str()).or(name)
}

/// Labels a message in flight with its name and, where there is room, its ordering metadata.
fn label(_: &Run<'_>, _: &Transit, msg: &Msg) -> MessageLabel {
    let (message, stamp) = match msg {
        Msg::Ack(clock) => {
            return MessageLabel::faint(
                Text::from(format!("{} t={clock}", t!("ack"))).or(format!("t={clock}")),
            );
        }
        Msg::Ordered(broadcast) => (broadcast, format!(" #{}", broadcast.order)),
        Msg::Data(broadcast) if broadcast.order > 0 => {
            (broadcast, format!(" t={}", broadcast.order))
        }
        Msg::Data(broadcast) | Msg::Relay(broadcast)
            if (1..=SHORT_VECTOR).contains(&broadcast.vector.len()) =>
        {
            (broadcast, format!(" {}", written(&broadcast.vector)))
        }
        Msg::Data(broadcast) | Msg::Relay(broadcast) | Msg::Submit(broadcast) => {
            (broadcast, String::new())
        }
    };
    let name = message.id.name();
    MessageLabel {
        hue: Some(hue(message.id)),
        ..MessageLabel::new(Text::from(format!("{name}{stamp}")).or(name))
    }
}

/// Returns a node's main value: a message that it holds back, or else its deliveries in the colour
/// of the latest.
pub(crate) fn main_value(run: &Run<'_>, node: NodeId) -> MainValue {
    const LISTED: usize = 3;
    let node = run.node(node);
    if let Some(held) = node.held.in_order(1).first() {
        let name = held.id.name();
        let text = Text::from(t!("holds {name}", name)).or(format!("({name})"));
        return MainValue::new(text.toned(Tone::Warn), hue(held.id), 0.0);
    }
    let Some(&last) = node.delivered.last() else {
        return MainValue::default();
    };
    let text = match node.delivered.len() {
        ..=LISTED => Vec::from_iter(node.delivered.iter().map(|id| id.name())).join(" "),
        count => t!("{count} delivered, last {name}", count, name = last.name()),
    };
    MainValue::new(Text::from(text).or(last.name()), hue(last), 1.0)
}
