//! Describes the user's program for the stage, the inspector and reports.
//!
//! The simulator does not know what a program's state or messages mean. A server is therefore
//! described by the fields that its program chooses to show, and a message by the type and the
//! first fields of its body.

mod cards;
mod tallies;

pub(crate) mod console;
pub(crate) mod services;
pub(crate) mod story;

use crate::message::{Msg, fields_in_order, parsed};
use crate::node::{Node, Role};
use crate::server::{Fields, Server};
use crate::spec::settings::{self, tolerates_traitors};
use crate::stage::console::RECENT_LINES;
pub(super) use cards::main_value;
use quorumscope_engine::base::json::clipped;
use quorumscope_engine::declarations::opening::Opening;
use quorumscope_engine::drawing::stage::{
    Arrangement, Flow, Group, Headline, HeadlineMetric, Link, MessageLabel, Observer, Staging,
    Text, Tone,
};
use quorumscope_engine::model::protocol::{NodeId, StateFields};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::Transit;
use quorumscope_engine::{t, text};
use quorumscope_sandbox::Address;
use serde_json::{Map, Value, json};

type Run<'a> = Observer<'a, Node>;

/// The longest body that is parsed for its label. Labels are drawn in every frame.
const MAX_LABELLED_BYTES: usize = 200;
/// The most characters of a body's fields in a label.
const MAX_LABEL: usize = 18;
/// The most clients that have a card each.
const MAX_SEPARATE: u16 = 3;
/// The most characters of a fact in the inspector.
const MAX_FACT: usize = 20_000;

pub(crate) const STAGING: Staging<Node> = Staging {
    arrangement,
    headline,
    card: cards::card,
    shared_card: cards::shared_card,
    label,
    state,
};

pub(crate) const OPENING: Opening = Opening {
    preset: Some("own-set"),
    thumbnail_ms: 70,
    settings: &[
        "servers",
        "loss",
        "type",
        "latency",
        settings::TOLERATES.name,
    ],
    ..Opening::DEFAULT
};

/// Returns the opening for a program that claims to tolerate traitors, which puts n, f and the
/// latency on the first screen.
pub(crate) fn byzantine_opening(scenario: &Scenario) -> Option<Opening> {
    tolerates_traitors(&scenario.settings).then_some(Opening {
        settings: &[
            "servers",
            "byzantine",
            "latency",
            "type",
            settings::TOLERATES.name,
        ],
        ..OPENING
    })
}

/// Arranges the servers in a ring. If there are few clients, each has a card, and a line to the
/// server that it uses.
fn arrangement(run: &Run<'_>) -> Arrangement {
    const MAX_LINKED_SERVERS: u16 = 5;
    let servers = run.membership().servers();
    let total = run.membership().total();
    if !run.membership().services().is_empty() {
        return with_services(run);
    }
    if total - servers > MAX_SEPARATE || servers > MAX_LINKED_SERVERS {
        return Arrangement::of_roles(run.membership());
    }
    // The clients are numbered after the servers, and take the servers in turn.
    let server_of = |client: u16| (client - servers) % servers;
    let link = |from, to| Link {
        ends: (NodeId(from), NodeId(to)),
        label: String::new(),
    };
    let mut links = Vec::from_iter((servers..total).map(|client| link(client, server_of(client))));
    links.extend((0..servers).flat_map(|to| (0..to).map(move |from| link(from, to))));
    // The later servers are on the left of the ring, so their clients come first.
    let (left, right): (Vec<u16>, Vec<u16>) =
        (servers..total).partition(|client| 2 * server_of(*client) > servers);
    // The last argument of a group is the width of its cards.
    let clients = Group::each(left.into_iter().chain(right), 130);
    Arrangement {
        links: Some(links),
        ..Arrangement::new(
            Flow::Ring,
            vec![vec![clients], vec![Group::each(0..servers, 150)]],
        )
    }
}

/// Arranges clients, servers and services in three tiers, with a line for each link that requests
/// take.
fn with_services(run: &Run<'_>) -> Arrangement {
    let membership = run.membership();
    let servers = membership.servers();
    let total = membership.total();
    let link = |from, to| Link {
        ends: (NodeId(from), NodeId(to)),
        label: String::new(),
    };
    let clients = servers..total;
    let mut links = Vec::from_iter(
        clients
            .clone()
            .map(|client| link(client, (client - servers) % servers)),
    );
    links.extend(
        (membership.services()).flat_map(|to| (0..servers).map(move |server| link(server, to))),
    );
    let clients = if total - servers > MAX_SEPARATE {
        Group::shared(clients, 130)
    } else {
        Group::each(clients, 130)
    };
    let services = Group::each(membership.services(), 150);
    let tiers = [clients, Group::each(0..servers, 150), services].map(|group| vec![group]);
    Arrangement {
        links: Some(links),
        ..Arrangement::new(Flow::Across, tiers.into())
    }
}

fn headline(run: &Run<'_>) -> Headline {
    let mut headline = run.world.default_headline();
    if run.membership().clients() > 0 {
        let (done, asked) = cards::progress(run.nodes.iter());
        headline.figures[0].value = format!("{done} / {asked}").into();
    }
    let servers = run.nodes.iter().filter_map(Node::server);
    let sent: u64 = servers.map(|server| server.sent_to_servers).sum();
    // The cost of a program says more than its messages in flight.
    let cost = HeadlineMetric::new(t!("between servers"), sent.to_string());
    headline.figures.insert(headline.figures.len() - 1, cost);
    if !run.membership().services().is_empty() {
        let servers = run.nodes.iter().filter_map(Node::server);
        let sent: u64 = servers.map(|server| server.sent_to_services).sum();
        (headline.figures).push(HeadlineMetric::new(t!("to services"), sent.to_string()));
    }
    if let Some(broadcast) = tallies::figure(run) {
        // The votes on the cards make sense only if the headline names their broadcast.
        headline.figures.insert(1, broadcast);
    }
    headline
}

/// Strips the quotes from a JSON text, if it is a string without escapes.
fn unquoted(json: &str) -> &str {
    if json.contains('\\') {
        json
    } else {
        json.trim_matches('"')
    }
}

/// Labels a message, and marks it if it is a forwarded request or a stale reply.
fn label(_: &Run<'_>, _: &Transit, msg: &Msg) -> MessageLabel {
    let label = body_label(msg);
    let full = &label.text.full;
    let kind = clipped(&msg.kind);
    match msg.src {
        Some(client @ Address::Client(_)) => {
            let short = format!("{client}: {kind}");
            MessageLabel::new(Text::from(format!("{client}: {full}")).or(short))
        }
        _ if msg.is_stale => {
            let text = Text::from(format!("{full} · {}", t!("stale"))).or(t!("stale"));
            MessageLabel::new(text.toned(Tone::Warn))
        }
        _ => label,
    }
}

/// Labels a message with its type, and with as many fields of its body as fit.
fn body_label(msg: &Msg) -> MessageLabel {
    let kind = clipped(&msg.kind);
    if msg.body.len() > MAX_LABELLED_BYTES {
        return MessageLabel::new(kind);
    }
    let mut payload = fields_in_order(&msg.body)
        .filter(|(name, _)| !["type", "msg_id", "in_reply_to"].contains(&name.as_str()))
        .peekable();
    if payload.peek().is_none() && kind.ends_with("_ok") {
        return MessageLabel::faint(kind);
    }
    // Add fields while they fit, and then say how many are left out.
    let mut fields = String::new();
    while let Some((name, value)) = payload.next() {
        let with_field = format!("{fields} {}={value}", name.escape_debug());
        if with_field.trim_start().chars().count() > MAX_LABEL {
            if !fields.is_empty() {
                fields += &format!(" (+{})", payload.count() + 1);
            }
            break;
        }
        fields = with_field;
    }
    MessageLabel::new(Text::from(format!("{kind}{fields}")).or(kind))
}

/// Lists all shown fields and the disk, for the inspector.
pub(crate) fn facts(server: &Server) -> StateFields {
    let listed = |fields: &Fields| {
        let parts = fields
            .iter()
            .flat_map(|(name, value)| [", ", name, ": ", value]);
        // Skip the separator before the first field, and add an ellipsis if the text is cut off.
        let mut characters = parts.skip(1).flat_map(str::chars);
        let mut text: String = characters.by_ref().take(MAX_FACT).collect();
        text.extend(characters.next().map(|_| '…'));
        if text.is_empty() { "–".into() } else { text }
    };
    vec![
        (text!("shown"), listed(&server.shown)),
        (text!("disk"), listed(&server.disk)),
    ]
}

/// Returns the state of a node for reports.
fn state(run: &Run<'_>, node: NodeId) -> Value {
    let server = match &run.node(node).role {
        Role::Server(server) => server,
        Role::Client(client) => return json!({ "history": client.history_json() }),
        Role::Service(service) => return services::state(run, node, service),
    };
    let object = |fields: &Fields| {
        let mut object = Map::new();
        object.extend(
            fields
                .iter()
                .map(|(name, value)| (name.to_string(), parsed(value))),
        );
        object
    };
    let log: Vec<&str> = server
        .last_lines(RECENT_LINES)
        .map(|line| &*line.text)
        .collect();
    let error = server.errors.last().map(
        |error| json!({ "kind": error.kind, "file": error.file, "line": error.line, "message": error.message }),
    );
    json!({ "shown": object(&server.shown), "disk": object(&server.disk), "log": log, "error": error })
}
