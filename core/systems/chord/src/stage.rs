//! Describes how the page shows Chord: the headline, the nodes' cards, the labels of messages, and
//! a node's state in reports.
//!
//! The module `illustration` draws the identifier circle itself.

pub(crate) mod conclusion;
pub(crate) mod illustration;

use crate::circle::{Id, identifiers};
use crate::lookup::Record;
use crate::message::{Msg, Purpose};
use crate::node::Node;
use crate::spec::actions::has_lookups;
use crate::spec::connected::Connected;
use crate::spec::lookups::Lookups;
use crate::spec::{names, settings};
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::drawing::stage::{
    Arrangement, Card, Flow, Group, Headline, HeadlineMetric, MessageLabel, Observer, Row, Staging,
    Text,
};
use quorumscope_engine::model::protocol::{NodeId, Protocol};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
use serde_json::Value;

type Run<'a> = Observer<'a, Node>;

pub(crate) const STAGING: Staging<Node> = Staging {
    arrangement,
    headline,
    card,
    label,
    state,
    ..Staging::DEFAULT
};

pub(crate) const OPENING: Opening = Opening {
    preset: Some("chord-lookup"),
    speed: Some(7.0),
    thumbnail_ms: 45,
    panel: OpeningPanel::SpaceTime,
    settings: &[
        "nodes",
        settings::ROUTING.name,
        settings::FINGERS.name,
        settings::SUCCESSORS.name,
        settings::STABILIZE_MS.name,
    ],
};

/// Returns the initial view of a run that only maintains the ring, or `None` if the run has
/// lookups. The view offers no settings for routing.
pub(crate) fn scenario_opening(scenario: &Scenario) -> Option<Opening> {
    (!has_lookups(scenario)).then_some(Opening {
        settings: &["nodes"],
        ..OPENING
    })
}

/// The maximum number of keys that a card or a message label names.
const MAX_KEYS: usize = 3;

fn state(run: &Run<'_>, node: NodeId) -> Value {
    let node = run.node(node);
    let record = |record: &Record| object!({ "key": record.key, "path": identifiers(&record.path), "owner": record.owner.map(|peer| peer.id), "stored": record.stored });
    object!({
        "identifier": node.me.id,
        "member": node.is_member(),
        "successors": identifiers(&node.successors),
        "predecessor": node.predecessor.map(|peer| peer.id),
        "fingers": identifiers(&node.fingers),
        "keys": Vec::from_iter(node.keys.keys().copied()),
        "lookups": Vec::from_iter(node.records.iter().map(record))
    })
}

fn arrangement(run: &Run<'_>) -> Arrangement {
    let nodes = Group::each(0..run.membership().total(), 200);
    let mut arrangement = Arrangement::new(Flow::Ring, vec![vec![nodes]]);
    arrangement.links = Some(Vec::new());
    arrangement
}

fn headline(run: &Run<'_>) -> Headline {
    let mut figures = Vec::new();
    if let Some((lookups, Connected { ring, .. })) = run
        .world
        .checker::<Lookups>()
        .zip(run.world.checker::<Connected>())
    {
        let members = ring.live.members();
        let wrong = members
            .iter()
            .filter(|member| ring.has_wrong_successor(**member))
            .count();
        let hops = lookups.mean_hops().map_or("–".into(), |mean| {
            // Round the mean to one decimal place.
            let tenths = (mean * 10.0 + 0.5) as u32;
            format!("{}.{}", tenths / 10, tenths % 10)
        });
        figures = vec![
            HeadlineMetric::new(t!("mean hops"), hops),
            HeadlineMetric::new(
                t!("wrong successors"),
                Text::from(wrong.to_string()).bad_if(wrong > 0).observed(),
            ),
            HeadlineMetric::new(t!("lookups answered"), lookups.answered.to_string()),
        ];
    }
    Headline {
        title: "Chord".into(),
        figures,
        alert: None,
    }
}

/// Lists the first few of `count` keys, followed by the number of the rest, as in `K1 K5 K9 +2`.
fn key_names<'a>(keys: impl Iterator<Item = &'a Id>, count: usize) -> String {
    let mut names: Vec<String> = keys.take(MAX_KEYS).map(|key| format!("K{key}")).collect();
    names.extend((count > MAX_KEYS).then(|| format!("+{}", count - MAX_KEYS)));
    names.join(" ")
}

/// Builds a node's card, with its successors, its predecessor and its keys. The short form of a
/// list names only its first item.
fn card(run: &Run<'_>, id: NodeId) -> Card {
    let node = run.node(id);
    let mut card = run.card(id);
    let row = |label: &str, value: String| {
        let value = if value.is_empty() {
            "–".into()
        } else {
            value
        };
        let short_form = value.split_once(' ');
        // A list may already end in a count of further items, such as `+3`.
        let item_count = |word: &str| {
            word.strip_prefix('+')
                .and_then(|rest| rest.parse().ok())
                .unwrap_or(1)
        };
        let short_form = short_form.map(|(short_form, rest)| {
            format!(
                "{short_form} (+{})",
                rest.split(' ').map(item_count).sum::<usize>()
            )
        });
        Row::Line(
            label.into(),
            Text::from(value).or(short_form.unwrap_or_default()),
        )
    };
    card.tag = t(node.sketch().phase).into();
    card.rows = vec![
        row(t!("successors"), names(run.membership(), &node.successors)),
        row(
            t!("predecessor"),
            names(run.membership(), node.predecessor.as_slice()),
        ),
        row(t!("keys"), key_names(node.keys.keys(), node.keys.len())),
    ];
    card
}

/// Labels a message in flight. Messages of routine maintenance, including finger refreshes, get a
/// faint label.
fn label(run: &Run<'_>, transit: &Transit, msg: &Msg) -> MessageLabel {
    let kind = run.world.default_label(transit).text.full;
    let (subject, request) = match msg {
        Msg::Keys(keys) => return MessageLabel::new(key_names(keys.iter(), keys.len())),
        Msg::Leave { keys, .. } => {
            let text = format!("{kind} {}", key_names(keys.iter(), keys.len()));
            return MessageLabel::new(Text::from(text.trim_end().to_owned()).or(kind));
        }
        Msg::Find { request, .. } | Msg::Found { request, .. } => {
            (format!("K{}", request.key), request)
        }
        Msg::Next { request, hop, .. } => (
            hop.map_or("–".into(), |hop| run.membership().short(hop.to.node)),
            request,
        ),
        _ => return MessageLabel::faint(kind),
    };
    match request.purpose {
        Purpose::Finger(_) => MessageLabel::faint(kind),
        _ => MessageLabel::new(Text::from(format!("{kind} {subject}")).or(subject)),
    }
}
