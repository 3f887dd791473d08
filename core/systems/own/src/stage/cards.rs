//! Builds the cards of the nodes. A server's card has the fields that its program shows, and a
//! client's card has its last request.

use super::{Run, services, tallies, unquoted};
use crate::client::Client;
use crate::history::{Operation, Outcome, summary};
use crate::message::node_at;
use crate::node::{Node, Role};
use crate::server::{CARD_FIELDS, Server};
use quorumscope_engine::base::json::clipped;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::{Card, Hue, MainValue, Row, Text, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_sandbox::Address;

/// The number of characters that fit beside any small node.
const MAX_SHORT: usize = 7;

pub(super) fn card(run: &Run<'_>, node: NodeId) -> Card {
    let mut card = match &run.node(node).role {
        Role::Server(server) => server_card(run, server),
        Role::Client(client) => client_card(client),
        Role::Service(service) => services::card(run, node, service),
    };
    // Programs address nodes by names that do not tell a newcomer their role.
    let name = run.membership().name(node);
    card.title = match run.node(node).role {
        Role::Server(_) => Text::from(t!("Server {name}", name)).or(name),
        Role::Client(_) => Text::from(t!("Client {name}", name)).or(name),
        Role::Service(_) => name.into(),
    };
    card
}

pub(super) fn shared_card(run: &Run<'_>, nodes: &[NodeId]) -> Card {
    let mut card = run.world.shared_title(nodes);
    if nodes
        .iter()
        .any(|node| run.world.summary(*node).waiting > 0)
    {
        card.tag = Text::from(t!("waiting")).toned(Tone::Active);
    }
    card.rows = vec![answered(progress(nodes.iter().map(|node| run.node(*node))))];
    card
}

/// Returns how many requests of the clients among these nodes were answered, and how many they have
/// sent.
pub(super) fn progress<'a>(nodes: impl Iterator<Item = &'a Node>) -> (usize, usize) {
    let per_client = nodes.filter_map(Node::client).map(Client::progress);
    per_client.fold((0, 0), |sum, counts| (sum.0 + counts.0, sum.1 + counts.1))
}

fn answered(progress: (usize, usize)) -> Row {
    let (done, asked) = progress;
    Row::line(
        Text::from(t!("{done} of {asked} answered", done, asked)).or(format!("{done}/{asked}")),
    )
}

fn client_card(client: &Client) -> Card {
    let request = client.latest().map(|operation| {
        Text::from(summary(&operation.request)).or(clipped(operation.request_type()))
    });
    let request = request.unwrap_or_else(|| Text::from(t!("no request")).or("–"));
    Card {
        tag: client.latest().map(outcome).unwrap_or_default(),
        rows: vec![Row::line(request), answered(client.progress())],
        ..Card::default()
    }
}

fn outcome(operation: &Operation) -> Text {
    let (text, tone) = match (operation.outcome(), &operation.reply) {
        _ if operation.ended == Time::NEVER => (t!("waiting"), Tone::Active),
        (Outcome::Ok, _) => (t!("done"), Tone::Good),
        (_, None) => (t!("no reply"), Tone::Warn),
        (_, Some(_)) => (t!("error"), Tone::Warn),
    };
    Text::from(text).toned(tone)
}

/// Builds the card of a server.
///
/// The shown fields fill the left column, and then the right. Rows without a field have the last
/// messages. Where the twins of a two-faced server differ, the right column has the other twins'
/// values.
fn server_card(run: &Run<'_>, server: &Server) -> Card {
    const ROWS: usize = CARD_FIELDS / 2;
    let field = |index| field(server, index);
    let right = |index| {
        let text = other_twins(server, index).or_else(|| field(index + ROWS));
        text.unwrap_or_default()
    };
    let mut rows = vec![Row::Value(first_field(server), right(0))];
    let mut traffic = last_messages(run, server).into_iter();
    for index in 1..ROWS {
        let left = field(index).or_else(|| traffic.next());
        rows.push(Row::Line(left.unwrap_or_default(), right(index)));
    }
    if let Some(lines) = tallies::lines(run, server) {
        // The votes replace the last messages. They come first, since a small card drops rows.
        if server.card_fields.len() < ROWS {
            rows = vec![Row::Line(first_field(server), field(1).unwrap_or_default())];
        }
        rows.splice(..0, lines.map(Row::line));
    }
    let mut card = Card {
        rows,
        ..Card::default()
    };
    if server.has_failed {
        card.tag = Text::from(t!("error")).toned(Tone::Bad);
    }
    card
}

/// Returns what the other twins show in a field of the card, if that differs from the first twin.
fn other_twins(server: &Server, field: usize) -> Option<Text> {
    let name = server.card_fields.get(field)?;
    let mut full_parts = Vec::new();
    let mut short_parts = Vec::new();
    for (number, shown) in (1u32..).zip(&server.traitor.as_ref()?.shown_by_twins) {
        let Some(shown) = shown else { continue };
        if shown.get(name) != server.shown.get(name) {
            let value =
                (shown.get(name)).map_or_else(|| "–".into(), |value| clipped(unquoted(value)));
            full_parts.push(format!("{}: {value}", t!("twin {number}", number)));
            short_parts.push(value);
        }
    }
    let text = Text::from(full_parts.join(", ")).or(format!("≠ {}", short_parts.join(", ")));
    (!short_parts.is_empty()).then(|| text.observed())
}

/// Describes the last message that a server has received, and the last that it has sent.
fn last_messages(run: &Run<'_>, server: &Server) -> [Text; 2] {
    let membership = run.membership();
    let received = server.last_received.as_ref();
    let received = received.map(|(kind, node)| (clipped(kind), membership.short(*node)));
    let sent = server.last_sent.as_ref().map(|(kind, dest)| match dest {
        Address::Service(service) => (clipped(kind), service.name().into()),
        _ => (clipped(kind), membership.short(node_at(membership, *dest))),
    });
    [
        match received {
            Some((kind_name, node)) => {
                Text::from(t!("got {some} from {node}", some = kind_name, node))
                    .or(format!("← {node}"))
            }
            None => Text::from(t!("nothing received")).or("–"),
        },
        match sent {
            Some((kind_name, node)) => {
                Text::from(t!("sent {some} to {node}", some = kind_name, node))
                    .or(format!("→ {node}"))
            }
            None => Text::from(t!("nothing sent")).or("–"),
        },
    ]
}

fn field(server: &Server, index: usize) -> Option<Text> {
    let name = server.card_fields.get(index)?;
    let value = clipped(unquoted(server.shown.get(name)?));
    Some(Text::from(format!("{}: {value}", clipped(name))).or(value))
}

/// Returns the first field that the program shows, or else how many messages it has received.
fn first_field(server: &Server) -> Text {
    let count = server.received;
    field(server, 0)
        .unwrap_or_else(|| Text::from(t!("{count} received", count)).or(count.to_string()))
}

/// Returns the value that stands for a node when it is drawn small. For a server this is its first
/// field, and equal values have the same colour. For a client it is the number of answered
/// requests.
pub(crate) fn main_value(run: &Run<'_>, node: NodeId) -> MainValue {
    let mut main_value = match &run.node(node).role {
        Role::Server(server) if server.has_failed => MainValue::new(t!("error"), Hue::RED, 1.0),
        Role::Server(server) => match server
            .card_fields
            .first()
            .and_then(|name| server.shown.get(name))
        {
            Some(value) => {
                // A whole number chooses its colour directly, and any other value by a hash of its
                // text.
                let hash = value
                    .bytes()
                    .fold(0, |sum, byte| (sum * 31 + u64::from(byte)) % 65_521);
                MainValue::new(
                    first_field(server),
                    Hue::nth(value.parse().unwrap_or(hash)),
                    1.0,
                )
            }
            None if server.received == 0 => MainValue::default(),
            None => MainValue::plain(first_field(server)),
        },
        Role::Client(client) => MainValue::of_row(answered(client.progress())),
        Role::Service(service) => {
            // The second row of a service's card has its first key, or its next timestamp.
            MainValue::of_row(services::card(run, node, service).rows.swap_remove(1))
        }
    };
    let short = &mut main_value.text.short;
    if short.chars().count() > MAX_SHORT {
        *short = short.chars().take(MAX_SHORT - 1).chain(['…']).collect();
    }
    main_value
}
