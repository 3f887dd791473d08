//! The card of a load balancer: its policy, the servers in rotation, and its central queue.

use super::super::balancer::{Balancer, Policy, Rotation};
use super::super::{BALANCERS, SERVERS, SPEC};
use super::machines::{filled, load};
use super::{MAX_CELLS, Run, queue, request_cell, settings};
use quorumscope_engine::drawing::stage::{
    Card, Cell, Cells, Fill, Hue, MainValue, Row, Text, Tone,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::{t, text};

/// The load balancer's card labels servers by name only if there are at most this many.
const MAX_NAMED: u16 = 4;

/// Builds a load balancer's card, or marks the balancer as bypassed if clients address the servers
/// directly.
pub(super) fn card(run: &Run<'_>, node: NodeId, balancer: &Balancer) -> Card {
    let settings = settings(run);
    let mut card = run.card(node);
    if run.membership().count(BALANCERS) == 1 {
        card.title.full = t!("Load balancer").into();
    }
    if settings.by_name {
        card.rows = vec![Row::line(t!("bypassed"))];
        return card;
    }
    card.central = true;
    let up = run.world.node_status(node).up;
    if settings.policy == Policy::Central {
        let length = if up { balancer.queue.len() } else { 0 };
        let cell = |(op, attempt)| request_cell(run, op, attempt);
        let cells = balancer.queued().take(length.min(MAX_CELLS)).map(cell);
        let cells = queue(cells.collect(), length, settings.queue);
        card.rows.push(Row::Cells(cells));
        if length > 0 {
            card.tag = load(length, 0, settings.queue);
        }
    }

    card.rows.push(Row::Cells(rotation(run, balancer)));
    card.rows.push(Row::line(health(run, balancer)));
    if settings.hedge.is_some() {
        let count = balancer.hedges();
        card.rows.push(Row::line(t!("{count} hedged", count)));
    }
    card.rows.push(Row::line(policy(run)));
    card
}

pub(super) fn policy(run: &Run<'_>) -> Text {
    let name = run
        .world
        .scenario()
        .settings
        .name(crate::spec::settings::POLICY.name);
    let text = Text::from(SPEC.choice_label("policy", name.unwrap_or_default()));
    match settings(run).policy {
        Policy::TwoChoices => text.or(t!("Two choices")),
        Policy::Fastest => text.or(t!("By speed")),
        _ => text,
    }
}

/// Returns a cell for each server, which shows whether the server is in rotation.
fn rotation(run: &Run<'_>, balancer: &Balancer) -> Cells {
    let servers = run.membership().nodes_of(SERVERS);
    let shows_names = servers.len() <= MAX_NAMED.into();
    let mut cells = Vec::new();
    for (index, server) in (0..).zip(servers.clone().take(MAX_CELLS)) {
        let (hue, fill, state) = match balancer.rotation(index) {
            Rotation::In => (Hue::GREEN, Fill::Solid, t!("in rotation")),
            Rotation::Out => (Hue::RED, Fill::Tentative, t!("out of rotation")),
            Rotation::Booting => (Hue::ORANGE, Fill::Tentative, t!("booting")),
            Rotation::Off => (Hue::SLATE, Fill::Empty, t(text!("card" | "off"))),
        };
        let name = run.membership().short(NodeId(server));
        let description = format!("{name} {state}");
        cells.push(Cell {
            key: Some(server.into()),
            ..Cell::new(
                if shows_names { name.as_str() } else { "" },
                hue,
                fill,
                description,
            )
        });
    }
    Cells {
        more: servers.len() - cells.len(),
        cells,
        ..Cells::default()
    }
}

/// Returns a text that counts the running or healthy servers.
fn health(run: &Run<'_>, balancer: &Balancer) -> Text {
    let settings = settings(run);
    let server_count = run.membership().count(SERVERS);
    let count = balancer.in_rotation();
    let text = match (settings.scale_every, settings.probe) {
        (Some(_), _) => Text::from(t!("{count} of {all} running", count, all = server_count)),
        (_, Some(_)) if count < server_count.into() => {
            Text::from(t!("{count} of {all} healthy", count, all = server_count)).toned(Tone::Bad)
        }
        (_, Some(_)) => Text::from(t!("{count} of {all} healthy", count, all = server_count)),
        _ => return Text::from(t!("no health checks")).or(t!("no checks")),
    };
    text.or(format!("{count}/{server_count}"))
}

/// Returns a load balancer's main value: its central queue, or else the number of servers in
/// rotation if that can change.
pub(super) fn main_value(run: &Run<'_>, balancer: &Balancer) -> MainValue {
    let settings = settings(run);
    match balancer.queue.len() {
        length @ 1.. => filled(run, length, 0, settings.queue),
        _ if settings.by_name || settings.scale_every.is_none() && settings.probe.is_none() => {
            MainValue::default()
        }
        _ => MainValue::plain(health(run, balancer)),
    }
}
