//! Describes how snapshots appear on the stage.
//!
//! Each node's card shows its current balance, its recorded balance and its incoming channels. The
//! headline compares the recorded total with the money that really exists. If there are several
//! snapshots, the stage shows the one that began last.

pub(crate) mod conclusion;

use super::message::amount_in;
use super::node::Recording;
use super::spec::money;
use super::spec::properties::Conservation;
use super::{Msg, Node};
use crate::spec::settings;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::drawing::stage::{
    Arrangement, Card, Cell, Cells, Fill, Flow, Group, Headline, HeadlineMetric, Hue, Link,
    MainValue, MessageLabel, Observer, Row, Staging, Text, Tone,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::outcome::work::termination;
use quorumscope_engine::trace::Transit;
use quorumscope_engine::{t, text};
use serde_json::Value;
use std::rc::Rc;

type Run<'a> = Observer<'a, Node>;

pub(super) const STAGING: Staging<Node> = Staging {
    arrangement,
    headline,
    card,
    label,
    state,
    ..Staging::DEFAULT
};

pub(crate) const OPENING: Opening = Opening {
    preset: Some("snapshot-in-flight"),
    speed: Some(4.0),
    thumbnail_ms: 19,
    panel: OpeningPanel::SpaceTime,
    settings: &[
        "nodes",
        settings::ALGORITHM.name,
        settings::TRANSFERS.name,
        settings::TOPOLOGY.name,
    ],
};

/// A node's card lists up to this many recorded transfers per channel; beyond that, it shows their
/// sum.
const MAX_AMOUNTS: usize = 3;

fn state(run: &Run<'_>, node: NodeId) -> Value {
    let recording = |(id, recording): (&u32, &Rc<Recording>)| object!({ "id": id, "balance": recording.balance, "channels": recording.channels, "complete": recording.is_complete() });
    let node = run.node(node);
    let snapshots: Vec<Value> = node.recordings.iter().map(recording).collect();
    object!({ "balance": node.balance(), "snapshots": snapshots })
}

fn arrangement(run: &Run<'_>) -> Arrangement {
    let nodes = 0..run.membership().total();
    let settings = &run.node(NodeId(0)).context.settings;
    let mut arrangement = Arrangement::new(Flow::Ring, vec![vec![Group::each(nodes.clone(), 200)]]);
    let link = |ends| Link {
        ends,
        label: String::new(),
    };
    let links: Vec<Link> = settings.topology.pairs().map(link).collect();
    let is_complete = 2 * links.len() == nodes.len() * (nodes.len() - 1);
    arrangement.links = (!is_complete).then_some(links);
    arrangement
}

/// Returns the ID of the snapshot to display, which is the one that began last.
fn shown(run: &Run<'_>) -> Option<u32> {
    run.world.checker::<Conservation>()?.latest
}

/// Builds the headline: the recorded total, the true total including money in flight, the recorded
/// channel states, and how many nodes have finished.
fn headline(run: &Run<'_>) -> Headline {
    let title = if run.node(NodeId(0)).context.settings.is_naive {
        t!("Naive snapshot")
    } else {
        t!("Chandy-Lamport snapshot")
    };
    let mut true_total: u64 = run.nodes.iter().map(Node::balance).sum();
    run.world
        .in_flight(&mut |message| true_total += amount_in(message.transit.label));
    let observer = run.world.checker::<Conservation>();
    let snapshot = observer
        .and_then(|observer| Some((observer.snapshots.get(&observer.latest?)?, observer.total)));
    let [mut recorded, mut in_channels] = ["–", "–"].map(Text::from);
    let mut finished = 0;
    let node_count = run.nodes.len();
    if let Some((snapshot, total)) = snapshot {
        let sum = snapshot.in_balances + snapshot.in_channels;
        recorded = Text::from(money(sum)).toned(match snapshot.ended {
            None => Tone::Active,
            Some(_) if sum == total => Tone::Good,
            Some(_) => Tone::Bad,
        });
        (in_channels, finished) = (
            money(snapshot.in_channels).into(),
            snapshot.complete.count() as usize,
        );
    }
    let is_stalled = termination(run.world).is_some_and(|status| !status.holds());
    Headline {
        title: Text::from(title).or(t!("Snapshot")),
        figures: vec![
            HeadlineMetric::new(t!("recorded"), recorded),
            HeadlineMetric::new(t!("true total"), Text::from(money(true_total)).observed()),
            HeadlineMetric::new(t!("recorded in channels"), in_channels),
            HeadlineMetric::new(
                t(text!("snapshot" | "complete")),
                t!("{some} of {all}", some = finished, all = node_count),
            ),
        ],
        alert: is_stalled.then(|| {
            Text::from(t!("The snapshot cannot finish, because a message was lost"))
                .or(t!("Stalled"))
        }),
    }
}

fn card(run: &Run<'_>, id: NodeId) -> Card {
    let node = run.node(id);
    let mut card = run.card(id);
    let recording = shown(run)
        .and_then(|snapshot| node.recordings.get(&snapshot))
        .map(Rc::as_ref);
    card.tag = match recording.map(Recording::is_complete) {
        None => Text::default(),
        Some(false) => Text::from(t!("recording")).toned(Tone::Active),
        Some(true) => Text::from(t(text!("snapshot" | "complete"))).toned(Tone::Good),
    };
    let recorded = recording.map_or(t!("not recorded").into(), |recording| {
        let amount = money(recording.balance);
        Text::from(t!("recorded {some}", some = amount))
            .or(amount)
            .toned(Tone::Active)
    });
    card.rows = vec![Row::Value(money(node.balance()).into(), recorded)];
    if !node.context.settings.is_naive {
        card.rows.push(Row::Cells(Cells {
            label: t!("channels").into(),
            cells: node
                .senders()
                .map(|from| channel(run, recording, from))
                .collect(),
            headings: true,
            ..Cells::default()
        }));
    }
    card
}

/// Builds the cell of the incoming channel from `from`, which is not yet recorded, being recorded,
/// or closed by its marker.
fn channel(run: &Run<'_>, recording: Option<&Recording>, from: NodeId) -> Cell {
    let amounts = recording.map_or(&[][..], |recording| &recording.channels[from.index()]);
    let sum = money(amounts.iter().sum());
    let listed: Vec<String> = amounts
        .iter()
        .take(MAX_AMOUNTS)
        .map(|amount| money(*amount))
        .collect();
    let amounts_text = if amounts.len() > MAX_AMOUNTS {
        sum.clone()
    } else {
        listed.join(" ")
    };
    let sender = run.membership().name(from);
    let content = Text::from(amounts_text.as_str()).or(sum);
    let (text, fill, description) = match (
        recording.map(|recording| recording.is_open(from)),
        amounts.is_empty(),
    ) {
        (None, _) => (
            " ".into(),
            Fill::Empty,
            t!("from {sender}: not recorded", sender),
        ),
        (Some(true), true) => (
            Text::from(t!("open")).or("?"),
            Fill::Tentative,
            t!("from {sender}: recording", sender),
        ),
        (Some(true), false) => (
            content,
            Fill::Tentative,
            t!(
                "from {sender}: recording, {some} so far",
                sender,
                some = amounts_text
            ),
        ),
        (Some(false), true) => (
            money(0).into(),
            Fill::Solid,
            t!("from {sender}: closed, empty", sender),
        ),
        (Some(false), false) => (
            content,
            Fill::Solid,
            t!("from {sender}: closed, {some}", sender, some = amounts_text),
        ),
    };
    let from_short = run.membership().short(from);
    Cell {
        key: Some(from.0.into()),
        heading: Text::from(t!("from {from}", from = from_short)).or(from_short),
        ..Cell::new(
            text,
            if amounts.is_empty() {
                Hue::ORANGE
            } else {
                Hue::SKY
            },
            fill,
            description,
        )
    }
}

fn label(run: &Run<'_>, transit: &Transit, msg: &Msg) -> MessageLabel {
    let kind = run.world.default_label(transit).text.full;
    MessageLabel::new(match msg {
        Msg::Transfer { amount, .. } => money(*amount).into(),
        Msg::Marker(id) | Msg::Record(id) => Text::from(format!("{kind} {id}")).or(kind),
    })
}

/// Returns a node's balance as its main value. Once the node has recorded, this is the recorded
/// balance, in a colour that fills as the channels close.
pub(crate) fn main_value(run: &Run<'_>, node: NodeId) -> MainValue {
    let node = run.node(node);
    let Some(recording) = shown(run).and_then(|snapshot| node.recordings.get(&snapshot)) else {
        return MainValue::plain(money(node.balance()));
    };
    let open_channels = node
        .senders()
        .filter(|sender| recording.is_open(*sender))
        .count();
    let amount = money(recording.balance);
    MainValue::new(
        Text::from(t!("recorded {some}", some = amount)).or(amount),
        Hue::ORANGE,
        1.0 - open_channels as f32 / node.senders().count().max(1) as f32,
    )
}
