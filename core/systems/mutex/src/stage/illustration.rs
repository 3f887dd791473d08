//! Draws mutual exclusion as a textbook would.
//!
//! A panel shows who is in the critical section and who waits in line. Some algorithms add their
//! own structure: the ring with its token, the server's grant, or Maekawa's voting sets and votes.
//! The picture also comes with a description in words.

use super::{Run, algorithm, cards, wait_for};
use crate::message::Request;
use crate::node::{Node, Status};
use crate::spec::metrics::record;
use crate::spec::settings::{Algorithm, Role};
use crate::voting_sets;
use quorumscope_engine::drawing::illustration::{
    Arrow, Disc, Illustration, Panel, Placement, Route, Shape,
};
use quorumscope_engine::drawing::stage::{Hue, Text};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::World;

/// The colour of `grant` messages.
const GRANT: Hue = Hue(1);

/// Builds the picture of the current instant. In Maekawa's algorithm, it shows the voting set of
/// the `selected` node, or else that of the holder or the first in line.
pub(crate) fn illustrate(world: &dyn World, selected: Option<NodeId>) -> Illustration {
    let Some((nodes, record)) = world.node_states::<Node>().zip(record(world)) else {
        return Illustration::new(Placement::Ring(Vec::new()));
    };
    let run = &Run { world, nodes };
    let inside: Vec<NodeId> = record
        .occupancy
        .inside()
        .iter()
        .map(|(request, _)| request.node)
        .collect();
    let waiting = in_line(run, record.occupancy.waiting().map(|(request, _)| request));
    let mut picture = Illustration::new(placement(run));
    picture.discs = nodes.iter().map(|node| disc(run, node)).collect();
    add_critical_section(run, &inside, &waiting, &mut picture);
    match algorithm(run) {
        Algorithm::TokenRing => add_ring(run, &mut picture),
        Algorithm::Maekawa => {
            if let Some(node) = selected.or(inside.first().or(waiting.first()).copied()) {
                add_voting_set(run, node, &mut picture);
            }
            add_grants(run, &mut picture);
        }
        Algorithm::Central | Algorithm::Lease => add_grants(run, &mut picture),
        Algorithm::Lamport | Algorithm::RicartAgrawala => {}
    }
    // Mark the storage if it has rejected its latest write.
    for node in nodes {
        if let Some(write) = node.writes.last().filter(|write| !write.is_accepted) {
            let text = format!("{}({})", t!("write"), write.token);
            picture
                .shapes
                .push(Shape::Discarded(node.context.id(), text, 0.0));
            let sentence = t!(
                "The storage has rejected a write with token {token}.",
                token = write.token
            );
            picture.description.push(sentence.into());
        }
    }
    picture
}

/// Returns whether the run uses Maekawa's default grid of voting sets.
fn has_grid(run: &Run<'_>) -> bool {
    let listed = run.world.scenario().settings.groups(voting_sets::SETTING);
    algorithm(run) == Algorithm::Maekawa && listed.is_empty()
}

/// Arranges the nodes in Maekawa's grid or in a ring, with any server at the top.
fn placement(run: &Run<'_>) -> Placement {
    let count = run.membership().total();
    let mut order: Vec<NodeId> = (0..count).map(NodeId).collect();
    match algorithm(run) {
        _ if has_grid(run) => {
            return Placement::CardGrid(order, voting_sets::columns(count).into());
        }
        Algorithm::TokenRing => return Placement::Ring(order),
        Algorithm::Central => order.rotate_right(1),
        // The server is at the top, and the storage opposite it.
        Algorithm::Lease => {
            order.rotate_right(1);
            order[usize::from(count / 2)..].rotate_right(1);
        }
        _ => {}
    }
    Placement::CardRing(order)
}

fn disc(run: &Run<'_>, node: &Node) -> Disc {
    let mut disc = Disc::new(node.context.id());
    let status = cards::status(run, node);
    disc.shade = status.tone;
    disc.caption = match (node.role(), node.status) {
        (Role::Storage, _) => cards::highest_token(node),
        (Role::Requester, Status::Released) => Text::default(),
        _ if node.algorithm().uses_timestamps() => {
            let timestamp = format!("T = {}", node.timestamp);
            Text::from(format!("{}, {timestamp}", status.full)).or(timestamp)
        }
        _ => cards::pause(run, node).unwrap_or(status),
    };
    disc
}

/// Sorts the waiting nodes into the order in which the algorithm prefers them: by distance from the
/// token, by place in the server's queue, or by timestamp.
fn in_line(run: &Run<'_>, waiting: impl Iterator<Item = Request>) -> Vec<NodeId> {
    let node_count = run.nodes.len();
    let server = &run.nodes[node_count - 1];
    let mut token_position = run.nodes.iter().position(|node| node.ring.has_token);
    // A token in flight counts as being at its recipient.
    if algorithm(run) == Algorithm::TokenRing {
        run.world.in_flight(&mut |message| {
            token_position = token_position.max(Some(message.transit.to.index()));
        });
    }
    let rank = |request: Request| match algorithm(run) {
        Algorithm::TokenRing => {
            (request.node.index() + node_count - token_position.unwrap_or(0)) % node_count
        }
        Algorithm::Central | Algorithm::Lease => {
            // A request that has not reached the server yet goes last.
            let mut server_order = server.granted.iter().chain(&server.queue);
            server_order
                .position(|queued| *queued == request)
                .unwrap_or(usize::MAX)
        }
        _ => request.timestamp as usize,
    };
    let mut line = Vec::new();
    for entry in waiting.map(|request| (rank(request), request.node)) {
        line.insert(line.partition_point(|other| *other < entry), entry);
    }
    line.into_iter().map(|(_, node)| node).collect()
}

/// Adds the panel that lists the nodes inside and the nodes in line.
fn add_critical_section(
    run: &Run<'_>,
    inside: &[NodeId],
    waiting: &[NodeId],
    picture: &mut Illustration,
) {
    let names = |nodes: &[NodeId]| -> Vec<String> {
        nodes
            .iter()
            .map(|node| run.membership().short(*node))
            .collect()
    };
    let fields = Fields::new(run.membership()).nodes("who", inside);
    let occupants = match inside {
        [] => t!("The critical section is free.").into(),
        _ => say("{Who} {who:is|are} in the critical section.", &fields).text,
    };
    let line = (!waiting.is_empty())
        .then(|| t!("Waiting in line: {list}.", list = names(waiting).join(", ")));
    let sentences = [occupants].into_iter().chain(line);
    picture
        .description
        .extend(sentences.map(|sentence| Text::from(sentence).observed()));
    picture.panel = Some(Panel::Resource {
        title: t!("Critical section").into(),
        holders: names(inside),
        waiting: names(waiting),
    });
}

fn add_ring(run: &Run<'_>, picture: &mut Illustration) {
    for node in run.nodes {
        let id = node.context.id();
        picture.arrow(Arrow::new(id, node.successor(), Route::Rim));
        if node.ring.has_token {
            picture
                .shapes
                .push(Shape::Tags(id, vec![t!("token").into()]));
            let sentence = t!("The token is at {node}.", node = run.membership().name(id));
            picture.description.push(sentence.into());
        }
    }
}

/// Describes the voting set of `node`, and highlights its row and column if there is a grid.
fn add_voting_set(run: &Run<'_>, node: NodeId, picture: &mut Illustration) {
    if has_grid(run) {
        let lines = voting_sets::lines(node, run.membership().total());
        picture
            .shapes
            .extend(lines.map(|line| Shape::Band(line, Hue::SKY)));
    }
    let requester = [node];
    let voters = [&[node][..], run.node(node).other_voters()].concat();
    let fields = Fields::new(run.membership())
        .nodes("who", &requester)
        .nodes("voters", &voters);
    picture.description.push(
        say("{Who} needs the votes of {voters}.", &fields)
            .text
            .into(),
    );
}

/// Adds an arrow from each server or voter to its grantee, and the arrows of a deadlock cycle if
/// there is one.
fn add_grants(run: &Run<'_>, picture: &mut Illustration) {
    let cycle = wait_for::deadlock(run);
    for node in run.nodes {
        let from = node.context.id();
        if let Some(to) = node
            .granted
            .map(|request| request.node)
            .filter(|to| *to != from)
        {
            picture.arrow(Arrow::new(from, to, Route::Direct).hue(Some(GRANT)));
        }
    }
    for wait in cycle {
        let arrow = Arrow::new(wait.node, wait.holder, Route::Direct)
            .wrong(true)
            .bold(true);
        picture
            .shapes
            .push(Shape::LabelledArrow(arrow, t!("waits for").into()));
        let [node, holder] = [wait.node, wait.holder].map(|node| run.membership().name(node));
        let sentence = t!(
            "In a deadlock, {node} waits for a vote that {holder} holds.",
            node,
            holder
        );
        picture.description.push(Text::from(sentence).observed());
    }
}
