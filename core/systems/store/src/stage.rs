//! Describes the store for the stage: the clients' operations on one side, and the replicas' data
//! on the other.
//!
//! This module supplies the arrangement and the headline, which counts stale reads, lost writes and
//! timeouts. It also has the helpers with which the submodules format and colour values, so that a
//! version looks the same on a card and in a message.

mod client;
mod labels;
mod recent;
mod replica;
pub(crate) mod schematic;
mod siblings;
mod stall;
mod state;

use super::replica::Replica;
use super::spec::{Acks, Versioning};
use super::{Setup, Store, Stored};
use crate::spec::properties;
use crate::spec::settings::{ACK, MODE, R, STAMP, W};
use quorumscope_engine::analysis::operations::{Operations, key_name};
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::drawing::stage::{
    Arrangement, Flow, Group, Headline, HeadlineMetric, Hue, MainValue, Observer, Staging, Text,
    Tone,
};
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::fault::names::READ;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Focus;
use quorumscope_engine::model::workload::{READS, REQUESTS};
use quorumscope_engine::primitives::operation::WrittenValue;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::world::World;
use recent::Recent;

type Run<'a> = Observer<'a, Store>;

pub(super) const STAGING: Staging<Store> = Staging {
    arrangement,
    headline,
    card: |run, node| match run.node(node) {
        Store::Replica(replica) => replica::card(run, node, replica),
        Store::Client(client) => client::card(run, node, client),
    },
    shared_card: client::shared_card,
    label: labels::label,
    state: state::state,
};

/// Selects the property to highlight: freshness once a read has been answered, and until then the
/// gravest property.
pub(crate) fn focus(world: &dyn World) -> Focus {
    let has_read =
        |node: &Store| matches!(node, Store::Client(client) if client.quorums[0].is_some());
    if Run::of(world).is_some_and(|run| run.nodes.iter().any(has_read)) {
        Focus::Property(properties::FRESH.name)
    } else {
        Focus::Gravest
    }
}

pub(crate) const OPENING: Opening = Opening {
    preset: Some("write-then-read"),
    speed: Some(35.0),
    thumbnail_ms: 260,
    panel: OpeningPanel::Chart(1),
    settings: &["replicas", R.name, W.name, MODE.name, ACK.name],
};

/// Returns an opening without the setting R, for a run that never asks a read quorum, not even
/// before a write.
pub(crate) fn scenario_opening(scenario: &Scenario) -> Option<Opening> {
    let reads = |action: &FaultInjection| action.fault.name == READ || action.args.flag("read");
    let number = |name| scenario.workload.number(name);
    let has_reads = number(READS.name) > Some(0) && number(REQUESTS.name) != Some(0)
        || scenario.settings.name(STAMP.name) == Some("read-first")
        || scenario.script.iter().any(reads);
    (!has_reads).then_some(Opening {
        settings: &["replicas", W.name],
        ..OPENING
    })
}

/// More clients than this share one card.
const SEPARATE_CLIENTS: u16 = 4;

fn arrangement(run: &Run<'_>) -> Arrangement {
    let membership = run.membership();
    let settings = settings(run);
    let clients = membership.servers()..membership.total();
    let clients = match membership.clients() {
        ..SEPARATE_CLIENTS => Group::each(clients, 180),
        SEPARATE_CLIENTS => Group::each(clients, 144),
        _ => Group::shared(clients, 180),
    };
    // A replica's card is as wide as its contents need, and narrower if there are many replicas.
    let width = match keys(run) {
        _ if settings.vectors() => 210,
        2.. => 190,
        _ if settings.versioning == Versioning::Timestamp => 160,
        _ if settings.primary => 176,
        _ if membership.servers() > 4 => 112,
        _ => 140,
    };
    let homes = Group::each(0..settings.replicas, width);
    let fallbacks = Group::each(settings.replicas..membership.servers(), width);
    let replicas = vec![homes, fallbacks.framed(t!("Fallback replicas").into())];
    Arrangement::new(Flow::Across, vec![vec![clients], replicas])
}

fn headline(run: &Run<'_>) -> Headline {
    let settings = settings(run);
    let recent = Recent::for_headline(run);
    let count = |count: usize| Text::from(count.to_string()).bad_if(count > 0).observed();
    let mut figures = Vec::new();
    if settings.primary {
        figures.push(HeadlineMetric::new(
            t!("primary"),
            primaries(run).observed(),
        ));
        let lost = latest_primary(run).map(|primary| recent.lost_writes(run, primary));
        let label = lost_label(run, lost.unwrap_or(0), recent.complete);
        figures.push(HeadlineMetric::new(
            label,
            lost.map_or_else(|| "–".into(), count),
        ));
    }
    let label = if recent.complete {
        t!("stale reads")
    } else {
        t!("recent stale reads")
    };
    let stale_count = recent.stale_reads().len();
    let place = match figures.get(1) {
        // Until a write is lost, stale reads matter more and come first.
        Some(lost) if stale_count > 0 && lost.value.tone != Tone::Bad => 1,
        _ => figures.len(),
    };
    figures.insert(place, HeadlineMetric::new(label, count(stale_count)));
    let failed = run.nodes.iter().map(|node| match node {
        Store::Client(client) => client.counters.failed as usize,
        Store::Replica(_) => 0,
    });
    figures.push(HeadlineMetric::new(t!("timeouts"), count(failed.sum())));
    Headline {
        title: title(settings),
        figures,
        alert: stall::alert(run),
    }
}

/// Returns the label for acknowledged writes that the latest primary lacks. While an old primary
/// still serves them, they are only at risk.
fn lost_label(run: &Run<'_>, count: usize, complete: bool) -> String {
    let is_split = acting_primaries(run).count() > 1 && !run.world.ended();
    if is_split && count > 0 {
        t!("{count:write|writes} at risk", count)
    } else if complete {
        t!("{count:lost write|lost writes}", count)
    } else {
        t!("{count:recent lost write|recent lost writes}", count)
    }
}

fn title(settings: &Setup) -> Text {
    if settings.primary {
        let full = match settings.acks {
            Acks::One => t!("Primary-backup: asynchronous"),
            Acks::Majority | Acks::All => t!("Primary-backup: synchronous"),
        };
        return Text::from(full).or(t!("Primary-backup"));
    }
    let (full, short) = match settings.fallbacks {
        0 => (t!("Quorum replication"), t!("Quorum")),
        _ => (t!("Sloppy quorum"), t!("Sloppy quorum")),
    };
    let mut full = full.to_owned();
    for (on, variant) in [
        (settings.write_back, "ABD"),
        (settings.repair, t!("read repair")),
        (settings.anti_entropy_interval.is_some(), t!("anti-entropy")),
        (settings.vectors(), t!("vector clocks")),
        (
            settings.versioning == Versioning::Timestamp,
            t!("last write wins"),
        ),
    ] {
        if on {
            full = format!("{full} · {variant}");
        }
    }
    Text::from(full).or(short)
}

/// Returns the replicas that are up and act as the primary.
fn acting_primaries(run: &Run<'_>) -> impl Iterator<Item = NodeId> {
    let acting = replicas(run).filter(|(node, replica)| replica.is_primary() && is_up(run, *node));
    acting.map(|(node, _)| node)
}

fn primaries(run: &Run<'_>) -> Text {
    let names: Vec<String> = acting_primaries(run)
        .map(|node| run.membership().short(node))
        .collect();
    match names.len() {
        0 => Text::from("–").toned(Tone::Bad),
        count => Text::from(names.join(", ")).bad_if(count > 1),
    }
}

/// Returns the primary of the latest epoch, even if it is down.
fn latest_primary<'a>(run: &Run<'a>) -> Option<&'a Replica> {
    let states = replicas(run).map(|(_, replica)| replica);
    states
        .filter(|replica| replica.is_primary())
        .max_by_key(|replica| replica.replication.epoch)
}

fn replicas<'a>(run: &Run<'a>) -> impl Iterator<Item = (NodeId, &'a Replica)> + use<'a> {
    (0..).zip(run.nodes).map_while(|(node, state)| match state {
        Store::Replica(replica) => Some((NodeId(node), &**replica)),
        Store::Client(_) => None,
    })
}

fn settings<'a>(run: &Run<'a>) -> &'a Setup {
    match &run.nodes[0] {
        Store::Replica(replica) => &replica.context.settings,
        Store::Client(client) => &client.context.settings,
    }
}

fn keys(run: &Run<'_>) -> u32 {
    quorumscope_engine::shared::stage::key_count(run.world.scenario())
}

fn is_up(run: &Run<'_>, node: NodeId) -> bool {
    run.world.node_status(node).up
}

/// Returns the value of a key that was never written.
fn empty(run: &Run<'_>) -> &'static str {
    Operations::of(run.world).initial_value()
}

/// Formats a key that was never written.
fn empty_entry(run: &Run<'_>, key: u32) -> String {
    format!("{} = {}", key_name(key), empty(run))
}

/// Returns the value that a write stored.
fn value(run: &Run<'_>, stored: Stored) -> WrittenValue {
    let (client, number) = stored.write;
    Operations::of(run.world).written(client, number)
}

/// Returns a number that is unique to a write.
fn write_number(run: &Run<'_>, stored: Stored) -> u64 {
    let (client, number) = stored.write;
    Operations::of(run.world).value(client, number)
}

/// Formats a key and its value, such as `x = 7`.
fn entry(run: &Run<'_>, key: u32, stored: Stored) -> String {
    format!("{} = {}", key_name(key), value(run, stored))
}

/// Formats a version: a counter as `v2`, a timestamp as `t=300`.
fn version(run: &Run<'_>, stored: Stored) -> String {
    let counter = stored.version.counter;
    match settings(run).versioning {
        Versioning::Timestamp => format!("t={}", counter.cast_signed()),
        Versioning::Counter | Versioning::Vector => format!("v{counter}"),
    }
}

/// Returns the colour of a version. Timestamps are often round numbers, so they are coloured by
/// write instead.
fn hue(run: &Run<'_>, stored: Stored) -> Hue {
    /// Half the number of colours.
    const OPPOSITE: u64 = 3;
    let settings = settings(run);
    let counter = u64::from(stored.version.counter);
    match settings.versioning {
        Versioning::Counter if settings.primary || settings.read_first => Hue::of_request(counter),
        // Clients that count on their own give the same numbers to different values.
        Versioning::Counter => {
            let client = stored.write.0.0.saturating_sub(run.membership().servers());
            Hue::of_request(counter + OPPOSITE * u64::from(client))
        }
        Versioning::Timestamp | Versioning::Vector => Hue::of_request(write_number(run, stored)),
    }
}

pub(crate) fn main_value(run: &Run<'_>, node: NodeId) -> MainValue {
    match run.node(node) {
        Store::Replica(replica) => replica::main_value(run, replica),
        Store::Client(client) => client::main_value(run, client),
    }
}
