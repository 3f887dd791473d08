//! Describes how the page shows elections: the headline, each node's card and reported state, and
//! the labels of messages.
//!
//! The headline names the leader, and says how many live nodes know it. A card shows the leader
//! that its node names, and the time left on its timeout. The module `illustration` draws the
//! picture of the whole ring.

pub(crate) mod conclusion;
pub(crate) mod illustration;

use crate::message::Msg;
use crate::node::{Node, Status};
use crate::spec::metrics::protocol_messages;
use crate::spec::settings::{Algorithm, Identifier};
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::drawing::stage::{
    Arrangement, Card, Flow, Group, Headline, HeadlineMetric, MessageLabel, Observer, Row, Staging,
    Text, Tone,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
use serde_json::Value;

type Run<'a> = Observer<'a, Node>;

pub(super) const STAGING: Staging<Node> = Staging {
    arrangement,
    headline,
    card,
    label,
    state,
    ..Staging::DEFAULT
};

/// The longest list of identifiers that is shown in full.
const MAX_LISTED: usize = 8;

fn state(run: &Run<'_>, node: NodeId) -> Value {
    let node = run.node(node);
    object!({ "identifier": node.identifier, "leader": node.leader_identifier(), "status": node.status.name(), "members": node.members() })
}

fn arrangement(run: &Run<'_>) -> Arrangement {
    let cards = Group::each(0..run.membership().total(), 170);
    let mut arrangement = Arrangement::new(Flow::Ring, vec![vec![cards]]);
    arrangement.links = Some(Vec::new());
    arrangement
}

fn live<'a>(run: &Run<'a>) -> Vec<&'a Node> {
    let is_up = |node: &&Node| NodeCondition::of(run.world, node.context.id()).takes_part();
    run.nodes.iter().filter(is_up).collect()
}

/// Joins identifiers, leaving out the middle of a long list.
fn listed(identifiers: &[Identifier], separator: &str) -> String {
    let mut texts: Vec<String> = identifiers.iter().map(ToString::to_string).collect();
    if texts.len() > MAX_LISTED {
        // Keep the first two and the last three, with an ellipsis between them.
        texts.drain(3..texts.len() - 3);
        texts[2] = "…".into();
    }
    texts.join(separator)
}

/// Builds the headline. Several leaders are marked as an error, and a run that ends without a
/// leader gets an alert.
fn headline(run: &Run<'_>) -> Headline {
    let title = match run.node(NodeId(0)).context.settings.algorithm {
        Algorithm::ChangRoberts => t!("Chang-Roberts ring election"),
        Algorithm::RingList => t!("Ring election with a list"),
        Algorithm::Bully => t!("Bully algorithm"),
    };
    let live = live(run);
    let leaders = live
        .iter()
        .filter(|node| node.leads())
        .map(|node| node.identifier);
    let leaders: Vec<Identifier> = leaders.collect();
    let highest_leader = leaders.iter().copied().max();
    let informed = live
        .iter()
        .filter(|node| highest_leader.is_some() && node.leader_identifier() == highest_leader);
    let informed_count = informed.count();
    let live_count = live.len();
    let leader = match leaders.len() {
        0 => "–".into(),
        count => Text::from(listed(&leaders, ", ")).bad_if(count > 1),
    };
    let messages = protocol_messages(run.world);
    let is_stalled = leaders.is_empty() && messages > 0 && run.world.ended();
    Headline {
        title: Text::from(title).or(t!("Election")),
        figures: vec![
            HeadlineMetric::new(t!("leader"), leader),
            HeadlineMetric {
                counts_messages: true,
                ..HeadlineMetric::new(t!("messages"), messages.to_string())
            },
            HeadlineMetric::new(
                t!("known to"),
                t!("{some} of {all}", some = informed_count, all = live_count),
            ),
        ],
        alert: is_stalled
            .then(|| Text::from(t!("The run has ended without a leader")).or(t!("No leader"))),
    }
}

fn named_leader(node: &Node) -> String {
    node.leader_identifier()
        .map_or_else(|| t!("no leader").into(), |id| t!("leader {id}", id))
}

const fn tone(status: Status) -> Tone {
    match status {
        Status::Idle => Tone::Plain,
        Status::Electing => Tone::Active,
        Status::Waiting => Tone::Warn,
    }
}

/// Builds a node's card, with its leader, its timeout and, in the ring with a list, the members
/// that it knows.
fn card(run: &Run<'_>, id: NodeId) -> Card {
    let node = run.node(id);
    let mut card = run.card(id);
    card.central = node.leads();
    card.tag = match node.status {
        Status::Idle if node.leads() => Text::from(t!("leader")).toned(Tone::Good),
        Status::Idle => Text::default(),
        status => Text::from(t(status.name())).toned(tone(status)),
    };
    card.rows = vec![Row::value(named_leader(node))];
    if node.context.settings.algorithm == Algorithm::RingList {
        let members = node.members();
        let list = format!("[{}]", listed(&members, ","));
        let count = t!("{count:# member|# members}", count = members.len());
        card.rows
            .push(Row::line(Text::from(t!("members {list}", list)).or(count)));
    }
    card.rows
        .push(Row::meter(t!("timeout"), run.timeout_left(id)));
    card
}

/// Labels a message in flight. Ring messages show their identifiers, and acknowledgements and
/// probes are faint.
fn label(run: &Run<'_>, transit: &Transit, msg: &Msg) -> MessageLabel {
    let kind = run.world.default_label(transit).text.full;
    match msg {
        Msg::Candidate(_, id) => {
            MessageLabel::new(Text::from(format!("{kind}({id})")).or(id.to_string()))
        }
        Msg::List(_, list) => {
            let list = format!("[{}]", listed(list, ","));
            MessageLabel::new(Text::from(format!("{kind} {list}")).or(list))
        }
        Msg::Election(_) | Msg::Ok(_) | Msg::Coordinator(_) => MessageLabel::new(kind),
        Msg::Ack(..) | Msg::Ping(_) | Msg::Pong(_) => MessageLabel::faint(kind),
    }
}
