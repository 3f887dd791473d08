//! Builds the cards that show requesters, the lock server and the storage on the stage.
//!
//! A card shows only what matters in the chosen algorithm, such as a queue, the permissions
//! collected so far, or a fencing token.

use super::Run;
use crate::message::Request;
use crate::node::{Node, Status};
use crate::spec::settings::{Algorithm, Role};
use quorumscope_engine::drawing::stage::{Card, Cell, Cells, Fill, Hue, Row, Text, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

/// The storage's card lists this many of the latest writes.
const MAX_WRITES: usize = 12;

/// Builds the card of node `id`, with rows that depend on its role and the algorithm.
pub(super) fn card(run: &Run<'_>, id: NodeId) -> Card {
    let node = run.node(id);
    let mut card = run.card(id);
    card.tag = status(run, node);
    card.central = node.role() == Role::Server;
    let held = node.permissions.count_ones();
    let needed = node.permissions_needed();
    let queue = |label| queue(run, node, label);
    card.rows = match (node.role(), node.algorithm()) {
        (Role::Storage, _) => vec![Row::line(highest_token(node)), writes(node)],
        (Role::Server, Algorithm::Lease) => vec![
            Row::meter(token(node), run.timeout_left(id)),
            queue(t!("queue")),
        ],
        (Role::Server, _) => vec![queue(t!("queue"))],
        (_, Algorithm::Lease) => vec![Row::Line(
            token(node).into(),
            pause(run, node).unwrap_or_default(),
        )],
        (_, Algorithm::Central | Algorithm::TokenRing) => vec![Row::line(possession(node))],
        (_, Algorithm::Lamport) => vec![
            request(node, t!("heard {some} of {all}", some = held, all = needed)),
            queue(t!("queue")),
        ],
        (_, Algorithm::RicartAgrawala) => vec![
            request(
                node,
                t!("replies {some} of {all}", some = held, all = needed),
            ),
            queue(t!("deferred")),
        ],
        (_, Algorithm::Maekawa) => vec![
            request(node, t!("votes {some} of {all}", some = held, all = needed)),
            queue(t!("queue")),
        ],
    };
    card
}

/// Returns a requester's status, or for the server, the holder of the lock.
pub(super) fn status(run: &Run<'_>, node: &Node) -> Text {
    match (node.role(), node.granted) {
        (Role::Storage, _) => Text::default(),
        (Role::Server, None) => t!("lock free").into(),
        (Role::Server, Some(holder)) => {
            let node = run.membership().short(holder.node);
            Text::from(t!("lock: {node}", node)).or(node)
        }
        (Role::Requester, _) => Text::from(t(node.status.name())).toned(match node.status {
            Status::Released => Tone::Plain,
            Status::Wanted => Tone::Active,
            Status::Held => Tone::Good,
        }),
    }
}

/// Returns the mark "paused" if the node is still inside although its lease has expired. The node
/// itself cannot know this.
pub(super) fn pause(run: &Run<'_>, node: &Node) -> Option<Text> {
    let server = run.node(node.server());
    let has_expired = server.granted.is_none() || server.fencing_token != node.held_token();
    (node.status == Status::Held && node.held_token().is_some() && has_expired)
        .then(|| Text::from(t!("paused")).toned(Tone::Bad).observed())
}

fn token(node: &Node) -> String {
    node.fencing_token
        .map_or(t!("no lease").into(), |token| t!("token {token}", token))
}

pub(super) fn highest_token(storage: &Node) -> Text {
    storage
        .fencing_token
        .map_or(t!("no token").into(), |token| {
            Text::from(t!("highest token {token}", token)).or(t!("token {token}", token))
        })
}

/// Says whether a node has or awaits the token or the central lock.
fn possession(node: &Node) -> &'static str {
    match (node.algorithm(), node.status) {
        (Algorithm::TokenRing, _) if node.ring.has_token => t!("has the token"),
        (_, Status::Released) => t!("no request"),
        (Algorithm::TokenRing, _) => t!("awaits token"),
        (_, Status::Wanted) => t!("awaits grant"),
        (_, Status::Held) => t!("has the lock"),
    }
}

/// Builds the row with the node's request and its permissions so far. A node without a request
/// shows its clock instead.
fn request(node: &Node, permissions: String) -> Row {
    if node.status == Status::Released {
        let clock = t!("clock {number}", number = node.clock);
        return Row::Line(t!("no request").into(), clock.into());
    }
    let kind = t!("request");
    let short = format!(
        "{}/{}",
        node.permissions.count_ones(),
        node.permissions_needed()
    );
    Row::Line(
        Text::from(format!("{kind}({})", node.timestamp)).or(format!("({})", node.timestamp)),
        Text::from(permissions).or(short),
    )
}

/// Builds the row of queued requests. In Maekawa's algorithm, the row also names the holder of the
/// node's vote.
fn queue(run: &Run<'_>, node: &Node, label: &str) -> Row {
    let cell = |request: &Request| {
        let short = run.membership().short(request.node);
        let text = match node.algorithm() {
            Algorithm::Lamport => Text::from(format!("{},{short}", request.timestamp)).or(short),
            _ => short.into(),
        };
        let description = t!(
            "{node} with timestamp {number}",
            node = run.membership().name(request.node),
            number = request.timestamp
        );
        Cell::new(text, Hue::SKY, Fill::Solid, description)
    };
    Row::Cells(Cells {
        label: if node.queue.is_empty()
            && node.algorithm() == Algorithm::Maekawa
            && node.granted.is_some()
        {
            ""
        } else {
            label
        }
        .into(),
        cells: node.queue.iter().map(cell).collect(),
        note: match (node.algorithm(), node.granted) {
            (Algorithm::Maekawa, Some(grantee)) => {
                let node = run.membership().short(grantee.node);
                Text::from(t!("voted {node}", node)).or(format!("→{node}"))
            }
            _ if node.queue.is_empty() => "–".into(),
            _ => Text::default(),
        },
        ..Cells::default()
    })
}

/// Builds the row of the storage's latest writes, with rejected ones in red.
fn writes(storage: &Node) -> Row {
    let hidden = storage.writes.len().saturating_sub(MAX_WRITES);
    let cells = storage.writes.since(hidden).map(|write| {
        let token = write.token;
        if write.is_accepted {
            Cell::new(
                token.to_string(),
                Hue::GREEN,
                Fill::Solid,
                t!("token {token} accepted", token),
            )
        } else {
            Cell::new(
                format!("{token}×"),
                Hue::RED,
                Fill::Tentative,
                t!("token {token} rejected", token),
            )
        }
    });
    Row::Cells(Cells {
        label: t!("writes").into(),
        cells: cells.collect(),
        more: hidden,
        keep_last: true,
        ..Cells::default()
    })
}
