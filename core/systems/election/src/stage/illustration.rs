//! The textbook's picture of an election: the ring, or who waits for whom in the bully algorithm.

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

/// A dropped identifier fades during this many message delays.
const FADE_DELAYS: u64 = 4;

pub(crate) fn illustrate(world: &dyn World, _selected: Option<NodeId>) -> Illustration {
    let Some(nodes @ [first, ..]) = world.node_states::<Node>() else {
        return Illustration::new(Placement::Ring(Vec::new()));
    };
    let run = &Run { world, nodes };
    let settings = &first.context.settings;
    let is_bully = settings.algorithm == Algorithm::Bully;
    let mut order: Vec<NodeId> = settings.nodes().collect();
    if is_bully {
        order.sort_unstable_by_key(|it| settings.identifier(*it));
    }
    let mut picture = Illustration::new(Placement::Ring(order));
    let live = live(run);
    let is_disputed = live.iter().filter(|it| it.leads()).count() > 1;
    picture.discs = nodes
        .iter()
        .map(|node| disc(run, node, is_disputed))
        .collect();
    if is_bully {
        picture
            .description
            .push(t!("The nodes are in a circle, in the order of their identifiers.").into());
        live.iter().for_each(|it| draw_phase(run, it, &mut picture));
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

/// Grey pointers to those that a node depends on: whose reply it awaits, the highest node that has
/// replied, or its leader. Only messages have colour.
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
        // The announcement is on its way, which ends the phase of replies.
        Status::Waiting if node.recent.replied.iter().any(|it| is_in_office(&it)) => {}
        Status::Waiting => {
            let replied = node.recent.replied.iter();
            if let Some(highest) = replied.max_by_key(|it| node.context.settings.identifier(*it)) {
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

/// A node's link to its successor, its last skip, and the identifier that it has just dropped.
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
    if let Some((dropped, at)) = node.recent.dropped {
        let delay = run.world.scenario().latency.upper_bound();
        let fade = delay
            .unwrap_or(node.context.settings.timeout)
            .times(FADE_DELAYS);
        let monotonic = run.now().0 as i64 + status.ahead - status.set_ahead;
        let age = (monotonic - at) as f32 / fade.0.max(1) as f32;
        if age < 1.0 {
            picture
                .shapes
                .push(Shape::Discarded(id, dropped.to_string(), age));
            let sentence = say(
                "{Who} has dropped the identifier {id}.",
                &fields().number("id", dropped),
            );
            picture.description.push(sentence.text.into());
        }
    }
}

fn describe_roles(run: &Run<'_>, live: &[&Node], picture: &mut Illustration) {
    let mut describe = |template, test: fn(&Node) -> bool| {
        let nodes = live.iter().filter(|it| test(it)).map(|it| it.context.id());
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
    describe(text!("{Who} {who:takes|take} part in an election."), |it| {
        it.status == Status::Electing
    });
    describe(text!("{Who} {who:waits|wait} for the winner."), |it| {
        it.status == Status::Waiting
    });
}
