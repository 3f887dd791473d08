//! How the service appears on the stage: tiers of nodes along a request's path, from clients to
//! providers.
//!
//! This module lays out the nodes, labels the messages, and has the colours and the helpers for
//! drawing queues. Its submodules supply each role's card, the headline and the schematic.

mod balancer;
mod clients;
mod headline;
mod machines;
mod rpc;
pub(crate) mod schematic;
mod state;
mod uptime;

use super::balancer::Policy;
use super::{BALANCERS, Msg, PROVIDERS, SERVERS, Service, Settings};
use crate::spec::settings::{ATTEMPTS, POLICY, QUEUE, TIMEOUT_MS};
pub(super) use headline::recent_rates;
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::drawing::stage::{
    Arrangement, Card, Cell, Cells, Fill, Flow, Group, Hue, Link, MainValue, MessageLabel,
    Observer, Slot, Staging, Text, Tone,
};
use quorumscope_engine::model::protocol::{NodeId, Op};
use quorumscope_engine::trace::Transit;
use quorumscope_engine::{t, text};
pub(super) use uptime::outages;

type Run<'a> = Observer<'a, Service>;

pub(super) const STAGING: Staging<Service> = Staging {
    arrangement,
    headline: headline::headline,
    card,
    shared_card: clients::card,
    label,
    state: state::state,
};

pub(crate) const OPENING: Opening = Opening {
    preset: Some("scaling"),
    speed: Some(100.0),
    thumbnail_ms: 1290,
    panel: OpeningPanel::Chart(1),
    settings: &[
        "servers",
        "rate_per_s",
        POLICY.name,
        ATTEMPTS.name,
        TIMEOUT_MS.name,
        QUEUE.name,
    ],
};

const CLIENT_WIDTH: u16 = 150;
const BALANCER_WIDTH: u16 = 130;
const CENTRAL_QUEUE_WIDTH: u16 = 170;
const SERVER_WIDTH: u16 = 200;
const PROVIDER_WIDTH: u16 = 140;

/// The colour of first attempts, both in flight and in queues. Retries have the colour `RETRY`.
pub(crate) const FIRST: Hue = Hue::BLUE;
const RETRY: Hue = Hue::ORANGE;
/// The colour of state updates. Anything else that serves no waiting client has the colour
/// `ROUTINE`.
pub(crate) const UPDATE: Hue = Hue::PURPLE;
pub(crate) const ROUTINE: Hue = Hue::SLATE;

/// The maximum number of queue entries drawn on a node's status card.
const MAX_CELLS: usize = 40;

/// Returns the settings, which all nodes share, from node 0.
fn settings<'a>(run: &Run<'a>) -> &'a Settings {
    match run.node(NodeId(0)) {
        Service::Balancer(balancer) => &balancer.context.settings,
        Service::Server(server) => &server.context.settings,
        Service::Provider(provider) => &provider.context.settings,
        Service::Client(client) => &client.context.settings,
    }
}

/// Lays out the tiers. Behind a load balancer, all clients share one card; otherwise they are
/// grouped by their server.
fn arrangement(run: &Run<'_>) -> Arrangement {
    let membership = run.membership();
    let width = match settings(run).policy {
        Policy::Central => CENTRAL_QUEUE_WIDTH,
        _ => BALANCER_WIDTH,
    };
    let balancers = Group::each(membership.nodes_of(BALANCERS), width);
    let servers = Group::each(membership.nodes_of(SERVERS), SERVER_WIDTH);
    let providers = Group::each(membership.nodes_of(PROVIDERS), PROVIDER_WIDTH);
    let clients = membership.servers()..membership.total();
    if !settings(run).by_name {
        let tiers = [
            Group::shared(clients, CLIENT_WIDTH),
            balancers,
            servers,
            providers,
        ];
        return Arrangement::new(Flow::Across, tiers.map(|tier| vec![tier]).into());
    }
    // The clients of one server share a card beside it.
    let mut client_group = Group::default();
    let mut links = Vec::new();
    let mut link = |from, to| {
        let ends = (NodeId(from), NodeId(to));
        let label = String::new();
        links.push(Link { ends, label });
    };
    for (index, server) in membership.nodes_of(SERVERS).enumerate() {
        // Client i uses server i mod n.
        let assigned = clients.clone().skip(index).step_by(servers.slots.len());
        let nodes: Vec<NodeId> = assigned.map(NodeId).collect();
        for client in &nodes {
            link(client.0, server);
        }
        for provider in membership.nodes_of(PROVIDERS) {
            link(server, provider);
        }
        if !nodes.is_empty() {
            let width = CLIENT_WIDTH;
            client_group.slots.push(Slot { nodes, width });
        }
    }
    let tiers = vec![
        vec![client_group, balancers],
        vec![servers],
        vec![providers],
    ];
    Arrangement {
        links: Some(links),
        ..Arrangement::new(Flow::Across, tiers)
    }
}

fn card(run: &Run<'_>, node: NodeId) -> Card {
    match run.node(node) {
        Service::Balancer(state) => balancer::card(run, node, state),
        Service::Server(state) => {
            let mut card = machines::server(run, node, state);
            let mut rows = rpc::rows(run, node, state);
            rows.append(&mut card.rows);
            Card { rows, ..card }
        }
        Service::Provider(state) => machines::provider(run, node, state),
        Service::Client(_) => clients::card(run, &[node]),
    }
}

/// Returns the cell of one queue entry.
fn queue_cell(hue: Hue, description: &str) -> Cell {
    Cell::new("", hue, Fill::Solid, description.into())
}

/// Returns the cell of a queued request, coloured by attempt. The cell is flagged as abandoned once
/// the client has given up, or another attempt has succeeded.
fn request_cell(run: &Run<'_>, op: Op, attempt: u32) -> Cell {
    let mut cell = match attempt {
        ..2 => queue_cell(FIRST, t!("request")),
        _ => queue_cell(RETRY, t(text!("card" | "retry"))),
    };
    if is_abandoned(run, op) {
        cell.flag = Some(t!("abandoned").into());
    }
    cell
}

/// Returns the label of requests for which no client waits.
fn abandoned() -> Text {
    let text = Text::from(t!("abandoned")).or(t(text!("card" | "wasted")));
    text.toned(Tone::Bad).observed()
}

fn is_abandoned(run: &Run<'_>, op: Op) -> bool {
    matches!(run.node(op.client), Service::Client(client) if !client.waits_for(op))
}

/// Draws a queue of `length` entries, of which `cells` are the first. A bounded queue also shows
/// its free slots.
fn queue(mut cells: Vec<Cell>, length: usize, capacity: Option<u32>) -> Cells {
    let hidden = length - cells.len();
    let slots = capacity.map_or(0, |slots| slots as usize);
    if slots <= MAX_CELLS {
        let free = Cell::new("", Hue::SLATE, Fill::Empty, t!("free place").into());
        cells.resize(slots.max(cells.len()), free);
    }
    // The oldest requests are abandoned first, so the label is placed next to them.
    let mut label = Text::default();
    if cells.iter().any(|cell| cell.flag.is_some()) {
        label = abandoned();
    }
    Cells {
        label,
        cells,
        more: hidden,
        ..Cells::default()
    }
}

/// Formats a rate for display, such as `40 /s`.
fn per_second(rate: f64) -> String {
    format!("{} /s", (rate + 0.5) as u64)
}

/// Returns the attempt to which a dispatch belongs, and whether the dispatch is a hedged request.
fn dispatched(run: &Run<'_>, from: NodeId, job: u32) -> (u32, bool) {
    match run.node(from) {
        Service::Balancer(balancer) => balancer.attempt_of(job),
        _ => (1, false),
    }
}

/// Returns the label of a message in flight. Retries, hedged requests and fallbacks have their own
/// colours.
fn label(run: &Run<'_>, transit: &Transit, msg: &Msg) -> MessageLabel {
    let coloured = |text: &str, hue| MessageLabel {
        hue: Some(hue),
        ..MessageLabel::new(text)
    };
    let request = |attempt: u32| match attempt {
        ..2 => coloured(t!("request"), FIRST),
        _ => coloured(&t!("retry {count}", count = attempt - 1), RETRY),
    };
    let default_label = || run.world.default_label(transit);
    match *msg {
        Msg::Request { op, attempt, .. } => match rpc::call(run, op) {
            Some(call) if attempt == 1 => coloured(&call, FIRST),
            _ => request(attempt),
        },
        Msg::Dispatch { job, .. } => match dispatched(run, transit.from, job) {
            (_, true) => coloured(t!("hedge"), RETRY),
            (..2, false) => MessageLabel::new(t!("dispatch")),
            (attempt, false) => request(attempt),
        },
        Msg::Result { degraded, .. } | Msg::Response { degraded, .. } => {
            if degraded {
                coloured(t(text!("card" | "fallback")), Hue::YELLOW)
            } else if matches!(msg, Msg::Result { .. }) {
                MessageLabel::new(t!("result"))
            } else {
                MessageLabel::new(t!("response"))
            }
        }
        Msg::Probe { .. } => MessageLabel::faint(default_label().text),
        Msg::Alive { .. } => MessageLabel::faint(t(text!("card" | "healthy"))),
        Msg::Call { .. } => MessageLabel::new(default_label().text.or(t(text!("card" | "call")))),
        Msg::CallReply { .. } => MessageLabel::new(default_label().text.or(t!("reply"))),
        Msg::Rejection { .. } | Msg::StateUpdate { .. } | Msg::Start | Msg::Ready => {
            default_label()
        }
    }
}

/// Returns the single value that summarises a node: a machine's load, or a client's waiting or
/// served requests.
pub(crate) fn main_value(run: &Run<'_>, node: NodeId) -> MainValue {
    match run.node(node) {
        Service::Balancer(state) => balancer::main_value(run, state),
        Service::Server(state) => machines::main_value(run, node, state),
        Service::Provider(state) => {
            machines::filled(run, state.cores.waiting.len(), state.cores.busy(), None)
        }
        Service::Client(client) => match client.pending_count() {
            0 => MainValue::plain(clients::served(&client.stats)),
            count => MainValue::new(clients::waiting(count), FIRST, 0.0),
        },
    }
}
