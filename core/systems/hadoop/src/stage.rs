//! How Hadoop appears on the stage: clients and NameNodes above, and the DataNodes in their racks
//! below.
//!
//! This module lays out the nodes, builds the headline and has the helpers that its submodules
//! share. The submodules supply each role's card, the message labels, the alert for a stalled job
//! and the schematic.

mod client;
pub(crate) mod conclusion;
mod datanode;
mod labels;
mod namenode;
pub(crate) mod schematic;
mod stall;
mod state;

use super::namenode::NameNode;
use super::namenode::datanodes::rack;
use super::names::{Attempt, Block};
use super::word_counts::{SHOWN_LENGTH, WordCounts};
use super::{DATANODES, Hadoop, STANDBYS, Settings};
use crate::spec::settings::{BACKUPS, BLOCKS, RACKS, REPLICATION};
use quorumscope_engine::declarations::demo;
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::drawing::stage::{
    Arrangement, Flow, Group, Headline, HeadlineMetric, Link, MainValue, Observer, Staging, Text,
    Tone,
};
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::text::lines::elided;

type Run<'a> = Observer<'a, Hadoop>;

pub(super) const STAGING: Staging<Hadoop> = Staging {
    arrangement,
    headline,
    card: |run, node| match run.node(node) {
        Hadoop::NameNode(namenode) => namenode::card(run, node, namenode),
        Hadoop::DataNode(datanode) => datanode::card(run, node, datanode),
        Hadoop::Client(client) => client::card(run, node, client),
    },
    shared_card: client::shared_card,
    label: labels::label,
    state: state::state,
};

pub(crate) const OPENING: Opening = Opening {
    preset: Some("parallelism"),
    speed: Some(100.0),
    thumbnail_ms: 3010,
    panel: OpeningPanel::Chart(1),
    settings: &[
        "workers",
        REPLICATION.name,
        BLOCKS.name,
        BACKUPS.name,
        RACKS.name,
    ],
};

/// The most cells that a row lists, and the most tasks or clients that a search examines.
const MAX_ITEMS: usize = 64;

/// Lays out the nodes, with a frame around each rack and a link from each NameNode to every other
/// node.
fn arrangement(run: &Run<'_>) -> Arrangement {
    let membership = run.membership();
    let namenodes = 0..membership.nodes_of(STANDBYS).end;
    let datanodes = membership.nodes_of(DATANODES);
    let datanode_count = datanodes.len() as u32;
    let rack_count = settings(run).racks;
    let mut racks = Vec::new();
    let mut rack_start = datanodes.start;
    // The DataNodes of a rack are consecutive, so close a group at the last node of each rack.
    for node in datanodes.clone() {
        let rack_of = |node| rack(node - datanodes.start, datanode_count, rack_count);
        if node + 1 == datanodes.end || rack_of(node + 1) != rack_of(node) {
            let title = t!("rack {rack}", rack = racks.len() + 1);
            racks.push(Group::each(rack_start..=node, 150).framed(title));
            rack_start = node + 1;
        }
    }
    let mut links = Vec::new();
    for namenode in namenodes.clone() {
        links.extend((namenode + 1..membership.total()).map(|node| Link {
            ends: (NodeId(namenode), NodeId(node)),
            label: String::new(),
        }));
    }
    // Beside a single NameNode, a single client has room for more of its word counts.
    let is_single_pair = membership.clients() == 1 && namenodes.len() == 1;
    let width = if is_single_pair { 280 } else { 190 };
    let clients = Group::clients(membership.servers()..membership.total(), width);
    let top = vec![clients, Group::each(namenodes, 190)];
    Arrangement {
        links: Some(links),
        ..Arrangement::new(Flow::Down, vec![top, racks])
    }
}

/// Returns whether the run is mainly about replicas: outside a demo, its script destroys a
/// DataNode's disk or crashes several DataNodes.
fn is_about_replicas(run: &Run<'_>) -> bool {
    let scenario = run.world.scenario();
    let at_datanodes = scenario.script.iter().filter(|action| {
        let node = action.args.fixed_node("node");
        node.is_some_and(|node| matches!(run.node(node), Hadoop::DataNode(_)))
    });
    let crashes = (at_datanodes.clone()).filter(|action| action.fault.name == names::CRASH);
    let mut kept = at_datanodes.map(|action| action.args.name("keeps"));
    scenario.settings.name(demo::SETTING).is_none()
        && (crashes.count() > 1 || kept.any(|keeps| keeps == Some("nothing")))
}

/// Builds the headline: the progress of both phases, the under-replicated blocks and, with a
/// standby, the number of active NameNodes.
fn headline(run: &Run<'_>) -> Headline {
    let Some((node, namenode)) = current_namenode(run) else {
        return run.world.default_headline();
    };
    let phase = |label: &str, reduce| {
        let (done, total) = namenode::progress(run, namenode, reduce);
        let tone = if done == total {
            Tone::Good
        } else {
            Tone::Plain
        };
        HeadlineMetric::new(label, Text::from(format!("{done} / {total}")).toned(tone))
    };
    // A NameNode that is down or in safe mode has no current block locations.
    let under_replicated = if is_up(run, node) && !namenode.safe_mode {
        let count = namenode.replicas.under_replicated_count();
        Text::from(count.to_string()).bad_if(count > 0)
    } else {
        "–".into()
    };
    // With a standby, each NameNode has its own count, so the label says that this is only what one
    // of them knows.
    let has_standby = run.membership().count(STANDBYS) > 0;
    let label = if has_standby {
        t!("known under-replicated")
    } else {
        t!("under-replicated blocks")
    };
    let mut figures = vec![
        phase(t!("map tasks done"), false),
        phase(t!("reduce tasks done"), true),
        HeadlineMetric::new(label, under_replicated),
    ];
    // Where there is room for only one phase, show the current phase.
    let is_about_replicas = is_about_replicas(run);
    if (has_standby || is_about_replicas) && figures[0].value.tone == Tone::Good {
        figures.swap(0, 1);
    }
    if is_about_replicas {
        figures.swap(1, 2);
    }
    let serving =
        |(node, namenode): &(NodeId, &NameNode)| is_up(run, *node) && namenode.is_active();
    let active = namenodes(run).filter(serving).count();
    if has_standby {
        let value = Text::from(active.to_string()).bad_if(active != 1);
        figures.insert(
            0,
            HeadlineMetric::new(t!("active NameNodes"), value.observed()),
        );
    }
    Headline {
        title: Text::from(t!("Hadoop: HDFS and MapReduce")).or("Hadoop"),
        figures,
        alert: stall::alert(run),
    }
}

fn settings<'a>(run: &Run<'a>) -> &'a Settings {
    match &run.nodes[0] {
        Hadoop::NameNode(namenode) => &namenode.context.settings,
        Hadoop::DataNode(datanode) => &datanode.context.settings,
        Hadoop::Client(client) => &client.context.settings,
    }
}

fn is_up(run: &Run<'_>, node: NodeId) -> bool {
    run.world.node_status(node).up
}

/// Returns the NameNode and its standby.
fn namenodes<'a>(run: &Run<'a>) -> impl Iterator<Item = (NodeId, &'a NameNode)> + use<'a> {
    (0..).zip(run.nodes).map_while(|(node, state)| match state {
        Hadoop::NameNode(namenode) => Some((NodeId(node), &**namenode)),
        _ => None,
    })
}

/// Returns the NameNode that supplies the headline statistics, preferring an active NameNode and
/// then the highest epoch.
fn current_namenode<'a>(run: &Run<'a>) -> Option<(NodeId, &'a NameNode)> {
    let rank =
        |(_, namenode): &(NodeId, &NameNode)| (namenode.is_active(), namenode.journal.epoch());
    namenodes(run).max_by_key(rank)
}

fn block_name(block: Block) -> String {
    format!("b{block}")
}

fn task_name(reduce: bool, task: u32) -> String {
    if reduce {
        t!("reduce {task}", task = task + 1)
    } else {
        t!("map {task}", task = task + 1)
    }
}

fn attempt_name(attempt: &Attempt) -> String {
    task_name(attempt.reduce, attempt.task)
}

/// Formats the first words with their counts, and the number of other words, as in
/// `the: 3, of: 2 (+4)`. The short form has one word.
fn counts_text(counts: &WordCounts) -> Text {
    let word_count = counts.non_zero().count();
    // This closure formats the first `limit` words, followed by the number of the others.
    let first = |limit: usize| {
        let pairs = counts.non_zero().take(limit);
        let text = Vec::from_iter(
            pairs.map(|(word, count)| format!("{}: {count}", elided(word, SHOWN_LENGTH))),
        )
        .join(", ");
        match word_count.saturating_sub(limit) {
            0 => text,
            others => format!("{text} (+{others})"),
        }
    };
    match word_count {
        0 => t!("no words").into(),
        _ => Text::from(first(2)).or(first(1)),
    }
}

pub(crate) fn main_value(run: &Run<'_>, node: NodeId) -> MainValue {
    match run.node(node) {
        Hadoop::NameNode(namenode) => namenode::main_value(run, namenode),
        Hadoop::DataNode(datanode) => datanode::main_value(datanode),
        Hadoop::Client(client) => client::main_value(run, client),
    }
}
