//! Hadoop's schematic, which traces each word from its input block through the map and reduce tasks
//! to its count.
//!
//! This module reads the nodes' states into a `Job`, which is plain data for drawing. Words are
//! identified by their index in the job's vocabulary. Only a small job with a single client has a
//! schematic.

mod tasks;

use super::datanode::declared_dead;
use super::{Run, block_name, current_namenode, namenodes, settings};
use crate::client::{Client, Step};
use crate::content::{WORDS, word_at};
use crate::namenode::NameNode;
use crate::namenode::datanodes::rack;
use crate::names::{self, operation_id};
use crate::word_counts::{WordCounts, split};
use crate::{DATANODES, Hadoop, Msg, STANDBYS, Settings};
use quorumscope_engine::drawing::schematic::{Cargo, Counts, InputBlock, Job, Replica, Worker};
use quorumscope_engine::drawing::stage::{Text, Tone};
use quorumscope_engine::model::protocol::{NodeId, Op};
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
use quorumscope_engine::world::{InFlight, World};

/// The most DataNodes in a run that has a schematic.
const MAX_DATANODES: u16 = 12;
const MAX_REDUCES: u32 = 6;
/// The most words per generated block, limited because they are counted again in each frame.
const MAX_GENERATED_WORDS: u32 = 200;
/// The most words of a block that are spelled out. A longer block shows only the shares of its
/// words.
const MAX_SPELLED: usize = 8;

/// Builds the schematic, or returns `None` if the job is too large or there is not exactly one
/// client.
pub(crate) fn build(world: &dyn World, flights: &[InFlight]) -> Option<Job> {
    let run = &Run::of(world)?;
    let membership = run.membership();
    let settings = settings(run);
    let is_small = membership.count(DATANODES) <= MAX_DATANODES
        && settings.blocks <= Job::MAX_BLOCKS
        && settings.reduces <= MAX_REDUCES
        && settings.words <= MAX_GENERATED_WORDS;
    let ([Hadoop::Client(client)], true) = (&run.nodes[membership.servers().into()..], is_small)
    else {
        return None;
    };
    let mut job = Job::default();
    job.words = vocabulary(settings)?;
    (job.reduces, job.replication) = (settings.reduces as usize, settings.replication as usize);
    job.masters = namenodes(run)
        .map(|(_, namenode)| master(run, namenode))
        .collect();
    job.blocks = vec![InputBlock::default(); settings.blocks as usize];
    let mut stored = Vec::new();
    if let Some((op, sums)) = read_client(client, &mut job) {
        let input = Vec::from_iter((0..settings.blocks).map(|index| settings.block(op, index)));
        // Colours go by index, so the generated words that do not occur come last.
        let occurs = |word: &&str| {
            input
                .iter()
                .flat_map(WordCounts::non_zero)
                .any(|(other, _)| other == *word)
        };
        let (used, unused): (Vec<_>, Vec<_>) = job.words.iter().copied().partition(occurs);
        job.words = [used, unused].concat();
        job.result = sums.map_or(Vec::new(), |sums| indexed(sums, &job.words));
        stored = stored_blocks(run, op, &input);
        for (index, block) in job.blocks.iter_mut().enumerate() {
            block.name = stored
                .get(index)
                .copied()
                .flatten()
                .map(block_name)
                .unwrap_or_default();
            block.text = text(settings, op, index, &job.words);
            block.counts = indexed(&input[index], &job.words);
        }
        job.tasks = tasks::attempts(run, op, &input, &job.words);
    }
    job.workers = membership
        .nodes_of(DATANODES)
        .map(|node| worker(run, NodeId(node), &stored))
        .collect();
    job.cargo = flights
        .iter()
        .map(|flight| cargo(run, &flight.transit, &job))
        .collect();
    Some(job)
}

/// Returns the distinct words of the input text in the order of their first occurrence, or the
/// generated words if there is no text. Returns `None` if there are too many.
fn vocabulary(settings: &Settings) -> Option<Vec<&'static str>> {
    let mut words = Vec::new();
    for word in settings.lines.iter().flat_map(|line| split(line)) {
        if !words.contains(&word) {
            words.push(word);
        }
        if words.len() > Job::MAX_WORDS {
            return None;
        }
    }
    Some(if words.is_empty() {
        WORDS.into()
    } else {
        words
    })
}

/// Converts counts to pairs of an index into `words` and a non-zero count, in the order of `words`.
fn indexed(counts: &WordCounts, words: &[&str]) -> Counts {
    let mut pairs = Vec::from_iter((0..words.len()).map(|word| (word, 0)));
    for (word, count) in counts.non_zero() {
        if let Some(index) = words.iter().position(|known| *known == word) {
            pairs[index].1 = count;
        }
    }
    pairs.retain(|(_, count)| *count > 0);
    pairs
}

/// Returns the words of a block in order, as indexes into `words`, or nothing if the block is too
/// long to spell out.
fn text(settings: &Settings, op: Op, block: usize, words: &[&str]) -> Vec<usize> {
    let position = |word: &str| words.iter().position(|known| *known == word);
    // Taking one word beyond the limit is enough to tell that a generated block is too long.
    let text: Vec<usize> = match settings.lines.get(block) {
        Some(line) => split(line).filter_map(position).collect(),
        None => (0..settings.words)
            .take(MAX_SPELLED + 1)
            .filter_map(|index| position(WORDS[word_at(op, block as u32, index)]))
            .collect(),
    };
    if text.len() > MAX_SPELLED {
        Vec::new()
    } else {
        text
    }
}

/// Records in `job` whether the client is storing its file. Returns the client's current or last
/// operation, with the sums that it has read.
fn read_client<'a>(client: &'a Client, job: &mut Job) -> Option<(Op, Option<&'a WordCounts>)> {
    let Some(workflow) = client.workflows.first() else {
        let (op, sums) = client.last_result.as_ref()?;
        return Some((*op, Some(sums)));
    };
    job.is_storing = matches!(
        workflow.step,
        Step::Allocating { .. } | Step::Writing { .. }
    );
    match &workflow.step {
        Step::Reading { sums, .. } => Some((workflow.op, Some(sums))),
        _ => Some((workflow.op, None)),
    }
}

/// Returns the ID of each input block. If the NameNode has lost the file, the blocks are found on
/// the disks by their contents.
fn stored_blocks(run: &Run<'_>, op: Op, input: &[WordCounts]) -> Vec<Option<names::Block>> {
    let file =
        current_namenode(run).and_then(|(_, namenode)| namenode.namespace.input(operation_id(op)));
    if let Some(file) = file {
        return file.iter().copied().map(Some).collect();
    }
    let on_disk = |counts: &WordCounts| {
        run.nodes.iter().find_map(|node| match node {
            Hadoop::DataNode(datanode) if op.number == 1 => datanode
                .disk
                .iter()
                .find_map(|(block, content)| (content.tally() == *counts).then_some(*block)),
            _ => None,
        })
    };
    input.iter().map(on_disk).collect()
}

/// Returns a NameNode's note: its role or mode, or else the DataNodes that it has declared dead.
fn master(run: &Run<'_>, namenode: &NameNode) -> Text {
    if !namenode.is_active() {
        t!("standby").into()
    } else if namenode.safe_mode {
        Text::from(t!("safe mode")).toned(Tone::Warn)
    } else if run.membership().count(STANDBYS) > 0 {
        t!("active · epoch {epoch}", epoch = namenode.journal.epoch()).into()
    } else {
        super::namenode::dead(run, namenode)
    }
}

/// Describes a DataNode: the input blocks that it stores, and a note such as "slow" or its rack.
fn worker(run: &Run<'_>, node: NodeId, stored: &[Option<names::Block>]) -> Worker {
    let mut worker = Worker::default();
    let settings = settings(run);
    if let Hadoop::DataNode(datanode) = run.node(node) {
        worker.replicas = Vec::from_iter(stored.iter().enumerate().filter_map(|(index, block)| {
            let mut replica = Replica::default();
            (replica.block, replica.is_corrupted) =
                (index, !datanode.disk.get((*block)?)?.is_intact());
            Some(replica)
        }));
    }
    let datanodes = run.membership().nodes_of(DATANODES);
    let index = node.0 - datanodes.start;
    worker.note = match declared_dead(run, node) {
        dead if !dead.is_empty() => dead,
        _ if run.world.cpu_per_mille(node) < 1000 || settings.speed(index.into()) < 1000 => {
            Text::from(t!("slow")).toned(Tone::Warn)
        }
        // With an input text, the words are the subject, so racks are not mentioned.
        _ if settings.racks > 1 && settings.lines.is_empty() => t!(
            "rack {rack}",
            rack = rack(index, datanodes.len() as u32, settings.racks) + 1
        )
        .into(),
        empty_note => empty_note,
    };
    worker
}

/// Returns the word counts that a message carries and, in the shuffle, the two task attempts
/// between which it travels.
fn cargo(run: &Run<'_>, transit: &Transit, job: &Job) -> Option<Cargo> {
    let message = run.message(transit.message)?;
    let mut cargo = Cargo::default();
    let attempt_at = |node, is_reduce, number: u32| {
        job.tasks.iter().rposition(|task| {
            (task.node, task.is_reduce, task.number) == (node, is_reduce, number as usize)
        })
    };
    let counts = match (message.as_partition(), message) {
        (Some((reduce, map, counts)), _) => {
            cargo.between =
                attempt_at(transit.from, false, map).zip(attempt_at(transit.to, true, reduce.task));
            counts
        }
        (_, Msg::Fetch { attempt, map }) => {
            cargo.between = attempt_at(transit.to, false, *map).zip(attempt_at(
                transit.from,
                true,
                attempt.task,
            ));
            WordCounts::default()
        }
        (_, Msg::Block { content, .. } | Msg::Data { content, .. }) => content.tally(),
        _ => return None,
    };
    cargo.counts = indexed(&counts, &job.words);
    (cargo.between.is_some() || !cargo.counts.is_empty()).then_some(cargo)
}
