//! Draws an election as textbooks do, with the nodes as discs in a circle and a crown on the
//! leader.
//!
//! For the ring algorithms, arrows show each node's successor and any skip past a silent node. The
//! bully algorithm has no ring, so its nodes are sorted by identifier, and arrows show who is
//! waiting for whom. The picture also carries a text description.

use super::{Run, live, named_leader, tone};
use crate::node::{Node, Status};
use crate::spec::settings::Algorithm;
use quorumscope_engine::drawing::illustration::{
    Arrow, Disc, Illustration, Placement, Route, Shape,
};
use quorumscope_engine::drawing::stage::{Text, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

/// How many message delays a dropped identifier takes to fade out.
const FADE_DELAYS: u64 = 4;

/// Builds the picture of the election at the present instant.
pub(crate) fn illustrate(world: &dyn World, _selected: Option<NodeId>) -> Illustration {
    let Some(nodes @ [first, ..]) = world.node_states::<Node>() else {
        return Illustration::new(Placement::Ring(Vec::new()));
    };
    let run = &Run { world, nodes };
    let settings = &first.context.settings;
    let is_bully = settings.algorithm == Algorithm::Bully;
    let mut order: Vec<NodeId> = settings.nodes().collect();
    if is_bully {
        order.sort_unstable_by_key(|node| settings.identifier(*node));
    }
    let mut picture = Illustration::new(Placement::Ring(order));
    let live = live(run);
    let is_disputed = live.iter().filter(|node| node.leads()).count() > 1;
    picture.discs = nodes
        .iter()
        .map(|node| disc(run, node, is_disputed))
        .collect();
    if is_bully {
        picture
            .description
            .push(t!("The nodes are in a circle, in the order of their identifiers.").into());
        live.iter()
            .for_each(|node| draw_phase(run, node, &mut picture));
    } else {
        picture
            .description
            .push(t!("The nodes form a ring, on which messages travel clockwise.").into());
        nodes
            .iter()
            .for_each(|node| draw_hop(run, node, &mut picture));
    }
    describe_roles(run, &live, &mut picture);
    picture
}

/// Builds a node's disc. `is_disputed` says that several live nodes lead, which marks their crowns
/// as an error.
fn disc(run: &Run<'_>, node: &Node, is_disputed: bool) -> Disc {
    let id = node.context.id();
    let mut disc = Disc::new(id);
    disc.name = node.identifier.to_string();
    if run.world.node_status(id).up {
        disc.caption = match (node.status, node.leader) {
            (Status::Idle, _) | (_, Some(_)) => named_leader(node).into(),
            (status, None) => t(status.name()).into(),
        };
        disc.shade = tone(node.status);
        disc.crown = node
            .leads()
            .then_some(if is_disputed { Tone::Bad } else { Tone::Good });
    }
    disc
}

/// Draws arrows from a node to the nodes that it depends on: those whose reply it awaits, the
/// highest node that has replied, or its leader. The arrows are grey, since only messages have
/// colour.
fn draw_phase(run: &Run<'_>, node: &Node, picture: &mut Illustration) {
    let id = node.context.id();
    let mut draw = |to| picture.arrow(Arrow::new(id, to, Route::Direct));
    let is_in_office = |leader: &NodeId| {
        let other = run.node(*leader);
        *leader != id
            && other.leads()
            && other.status == Status::Idle
            && run.world.node_status(*leader).up
    };
    match node.status {
        Status::Electing => node.context.settings.above(id).for_each(draw),
        // A node that replied has already won and its announcement is on its way, so draw no arrow.
        Status::Waiting
            if node
                .recent
                .replied
                .iter()
                .any(|replier| is_in_office(&replier)) => {}
        Status::Waiting => {
            let replied = node.recent.replied.iter();
            if let Some(highest) =
                replied.max_by_key(|replier| node.context.settings.identifier(*replier))
            {
                draw(highest);
            }
        }
        Status::Idle => {
            if let Some(leader) = node.leader.filter(is_in_office) {
                draw(leader);
            }
        }
    }
}

/// Draws a node's link to its successor, its last skip, and any identifier that it has just
/// dropped.
fn draw_hop(run: &Run<'_>, node: &Node, picture: &mut Illustration) {
    let id = node.context.id();
    picture.arrow(Arrow::new(id, node.successor(), Route::Rim));
    let status = run.world.node_status(id);
    if !status.up {
        return;
    }
    let fields = || Fields::new(run.membership()).nodes("who", &[id]);
    if let Some(to) = node.recent.skipped_to {
        picture.arrow(Arrow::new(id, to, Route::Rim).bold(true));
        let sentence = say("{Who} skips ahead to {to}.", &fields().nodes("to", &[to]));
        picture.description.push(sentence.text.into());
    }
    if let Some((dropped, dropped_at)) = node.recent.dropped {
        let delay = run.world.scenario().latency.upper_bound();
        let fade_time = delay
            .unwrap_or(node.context.settings.timeout)
            .times(FADE_DELAYS);
        // The drop was timed by the node's monotonic clock, which includes its drift but not its
        // jumps.
        let monotonic_now = run.now().0 as i64 + status.ahead - status.set_ahead;
        let faded_share = (monotonic_now - dropped_at) as f32 / fade_time.0.max(1) as f32;
        if faded_share < 1.0 {
            picture
                .shapes
                .push(Shape::Discarded(id, dropped.to_string(), faded_share));
            let sentence = say(
                "{Who} has dropped the identifier {id}.",
                &fields().number("id", dropped),
            );
            picture.description.push(sentence.text.into());
        }
    }
}

/// Adds sentences to the description that say which live nodes are leading, electing or waiting.
fn describe_roles(run: &Run<'_>, live: &[&Node], picture: &mut Illustration) {
    let mut describe = |template, test: fn(&Node) -> bool| {
        let nodes = live
            .iter()
            .filter(|node| test(node))
            .map(|node| node.context.id());
        let nodes: Vec<NodeId> = nodes.collect();
        if !nodes.is_empty() {
            let fields = Fields::new(run.membership()).nodes("who", &nodes);
            picture
                .description
                .push(Text::from(say(template, &fields).text));
        }
    };
    describe(
        text!("{Who} {who:considers itself|consider themselves} the leader."),
        Node::leads,
    );
    describe(
        text!("{Who} {who:takes|take} part in an election."),
        |node| node.status == Status::Electing,
    );
    describe(text!("{Who} {who:waits|wait} for the winner."), |node| {
        node.status == Status::Waiting
    });
}
