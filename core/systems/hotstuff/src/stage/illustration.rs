//! Draws the block tree of one replica, with its QCs, its lock, and the rule that commits.
//!
//! The diagram shows the newest blocks that the replica knows, each marked as committed, open,
//! refused or orphaned. One annotation explains the latest decision: an arrow from a refused block
//! to the lock, or a bracket over the blocks that the commit rule compares.

use super::inscription;
use crate::Node;
use crate::block::{Block, Phase, Qc};
use crate::replica::Replica;
use crate::replica::history::is_in;
use quorumscope_bft::stage::batch_hue;
use quorumscope_engine::drawing::illustration::{
    BlockRemark, BlockState, Certificate, ChainBlock, ChainDiagram, NamedValue,
};
use quorumscope_engine::drawing::stage::{Text, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

/// Draws the tree of the first candidate that has recently refused a block, or else of the first
/// candidate.
pub(crate) fn chain(world: &dyn World, candidates: &[NodeId]) -> Option<ChainDiagram> {
    let nodes = world.node_states::<Node>()?;
    let mut replicas = candidates
        .iter()
        .filter_map(|candidate| nodes.get(candidate.index())?.replica());
    let has_refused = |replica: &&Replica| {
        let refused = replica.history.refused.as_ref();
        refused.is_some_and(|(block, _)| {
            replica.view.saturating_sub(block.view) < ChainDiagram::BLOCKS as u32
        })
    };
    let replica = replicas
        .clone()
        .find(has_refused)
        .or_else(|| replicas.next())?;
    let tree = Tree {
        world,
        nodes,
        replica,
        known: known_blocks(replica),
    };
    let mut chain = ChainDiagram::default();
    let membership = &world.scenario().membership;
    let id = replica.id();
    chain.title = Text::from(t!("Blocks known to {node}", node = membership.name(id)))
        .or(t!("Blocks of {node}", node = membership.short(id)));
    (chain.node, chain.hub, chain.view) = (id, Some(replica.leader()), replica.view.into());
    (chain.blocks, chain.gap) = (tree.blocks(), t!("no block").into());
    chain.is_pipelined = replica.is_chained();
    chain.annotation = tree.refusal().or_else(|| tree.bracket());
    chain.note = tree.note(&chain.blocks);
    chain.description = describe(&chain, &membership.name(id));
    chain.fork = super::fork::among(world, candidates);
    Some(chain)
}

/// A block, and the highest type of QC that the replica has seen for it.
type Known<'a> = (&'a Block, Option<Phase>);

/// Returns the newest blocks that a replica holds, sorted by view.
fn known_blocks(replica: &Replica) -> Vec<Known<'_>> {
    let recent = replica.history.recent.iter();
    let seen = recent.clone().map(|seen| (&*seen.block, seen.certified));
    let justifications = recent.filter_map(|seen| seen.block.justify.as_ref());
    let certificates = replica
        .high_qc
        .chain()
        .take(ChainDiagram::BLOCKS)
        .chain(justifications);
    let certified = certificates.map(|qc| (&*qc.block, Some(qc.phase)));
    // Merge the duplicates, keeping the highest QC of each block.
    let mut blocks: Vec<Known<'_>> = Vec::new();
    for (block, phase) in seen.chain(certified).chain([(&*replica.lock, None)]) {
        match blocks.iter_mut().find(|entry| entry.0.id == block.id) {
            Some(entry) => entry.1 = entry.1.max(phase),
            None => blocks.insert(
                blocks.partition_point(|entry| entry.0.view <= block.view),
                (block, phase),
            ),
        }
    }
    blocks.drain(..blocks.len().saturating_sub(ChainDiagram::BLOCKS));
    blocks
}

/// What a replica knows of the tree.
struct Tree<'a> {
    world: &'a dyn World,
    nodes: &'a [Node],
    replica: &'a Replica,
    known: Vec<Known<'a>>,
}

impl Tree<'_> {
    fn index(&self, block: &Block) -> Option<usize> {
        self.known.iter().position(|known| known.0.id == block.id)
    }

    /// Describes each known block for the diagram. Blocks off the main branch are set aside.
    fn blocks(&self) -> Vec<ChainBlock> {
        let mut blocks: Vec<ChainBlock> = Vec::new();
        for &(block, certified) in &self.known {
            let mut shown = ChainBlock::default();
            let name = inscription(self.world, block);
            shown.value = NamedValue::new(name, batch_hue(self.world, &block.batch));
            (shown.view, shown.is_locked) = (block.view.into(), block.id == self.replica.lock.id);
            shown.parent_view = block.parent().map(|parent| parent.view.into());
            shown.parent = block.parent().and_then(|parent| self.index(parent));
            shown.state = self.state(block, certified, &blocks);
            shown.certificates = self.certificates(block, certified, shown.state);
            shown.caption = caption(&shown, certified.is_some()).into();
            shown.is_aside = shown.state != BlockState::Committed;
            blocks.push(shown);
        }
        // The main branch ends in the newest open block. Of two blocks in one view, it prefers a
        // certified one.
        let open_indices = (0..blocks.len())
            .rev()
            .filter(|index| blocks[*index].state == BlockState::Open);
        let mut next = open_indices.max_by_key(|index| (blocks[*index].view, self.known[*index].1));
        while let Some(index) = next {
            (blocks[index].is_aside, next) = (false, blocks[index].parent);
        }
        blocks
    }

    /// Returns what has become of a block. `older` holds the earlier blocks of the diagram, whose
    /// states are known.
    fn state(&self, block: &Block, certified: Option<Phase>, older: &[ChainBlock]) -> BlockState {
        let replica = self.replica;
        // A block is abandoned if it is already marked as orphaned, or if the log has another block
        // at its height.
        let is_lost = |candidate: &Block| {
            let listed = self.index(candidate).and_then(|index| older.get(index));
            listed.is_some_and(|shown| shown.state == BlockState::Orphaned)
                || candidate.height <= replica.executed() && !is_in(&replica.log, candidate)
        };
        let refused = replica.history.refused.as_ref();
        if is_in(&replica.log, block) {
            BlockState::Committed
        } else if certified.is_none() && refused.is_some_and(|refusal| refusal.0.id == block.id) {
            BlockState::Refused
        } else if is_lost(block) || block.parent().is_some_and(|parent| is_lost(parent)) {
            BlockState::Orphaned
        } else {
            BlockState::Open
        }
    }

    /// Returns a certificate for each phase of a block, with the collector's progress on those
    /// still missing. Genesis needs none, and a block that is no longer open gets no more.
    fn certificates(
        &self,
        block: &Block,
        certified: Option<Phase>,
        state: BlockState,
    ) -> Vec<Certificate> {
        let replica = self.replica;
        let phases: &[Phase] = match (replica.is_chained(), block.phases) {
            _ if block.view == 0 => &[],
            (true, _) => &[Phase::Generic],
            (false, 2) => &[Phase::Prepare, Phase::Commit],
            (false, _) => &[Phase::Prepare, Phase::PreCommit, Phase::Commit],
        };
        // The progress comes from the collector's tallies, while the collector is up and its view
        // has not passed.
        let collecting_view = block.view + u32::from(replica.is_chained());
        let collector = replica.leader_of(collecting_view);
        let is_collecting = collecting_view >= replica.view && self.world.node_status(collector).up;
        let active_collector = self.nodes[collector.index()]
            .replica()
            .filter(|_| is_collecting);
        let certificate = |phase: &Phase| {
            let mut shown = Certificate::default();
            let needed = replica.context.quorums.quorum;
            let mut tallies = active_collector
                .iter()
                .flat_map(|collector| &collector.tallies);
            let tally = tallies.find(|tally| tally.block.id == block.id && tally.phase == *phase);
            shown.title = match phase {
                Phase::Prepare => "prepare".into(),
                Phase::PreCommit => "pre-commit".into(),
                Phase::Commit => "commit".into(),
                Phase::Generic => Text::default(),
            };
            (shown.hue, shown.is_known) = (
                batch_hue(self.world, &block.batch),
                Some(*phase) <= certified,
            );
            let tally = tally.filter(|_| !shown.is_known);
            shown.progress =
                tally.map(|tally| (collector, tally.voters.count().min(needed), needed));
            shown
        };
        let is_settled = state != BlockState::Open;
        let per_phase = phases.iter().map(certificate);
        per_phase
            .filter(|certificate| certificate.is_known || !is_settled)
            .collect()
    }

    /// Returns an arrow from a refused block to the lock, until a later block arrives.
    fn refusal(&self) -> Option<BlockRemark> {
        let (block, lock) = self.replica.history.refused.as_ref()?;
        let is_latest = self.known.last()?.0.view == block.view && lock.id == self.replica.lock.id;
        let text = Text::from(t!("no vote: it does not extend the lock"))
            .or(t!("conflicts with the lock"));
        let ends = [self.index(lock)?, self.index(block)?];
        is_latest.then(|| BlockRemark::Arrow(ends, text.toned(Tone::Bad)))
    }

    /// Returns, in chained HotStuff, a bracket over the blocks that the commit rule compares for
    /// the high QC.
    fn bracket(&self) -> Option<BlockRemark> {
        let replica = Some(self.replica).filter(|replica| replica.is_chained())?;
        let newest = &replica.high_qc.block;
        let needed = usize::from(replica.lock.phases);
        let chain = replica
            .high_qc
            .chain()
            .take(needed)
            .filter(|qc| qc.view() > 0);
        let count = chain.clone().count();
        let Qc { block: oldest, .. } = chain.last()?;
        let is_committed = is_in(&replica.log, oldest);
        // The views are consecutive if they span exactly as many numbers as there are blocks.
        let text = match (
            (newest.view - oldest.view) as usize + 1 == count,
            is_committed,
        ) {
            (false, false) => Text::from(t!("gap: no commit"))
                .or(t!("gap"))
                .toned(Tone::Warn),
            (false, true) => Text::from(t!("gap")).toned(Tone::Warn),
            (true, true) if count == needed => {
                Text::from(t!("{count} consecutive views: commit", count))
                    .or(t!("{count} views: commit", count))
                    .toned(Tone::Good)
            }
            (true, _) => Text::from(t!("{count} of {needed} consecutive views", count, needed))
                .or(t!("{count} of {needed} views", count, needed)),
        };
        Some(BlockRemark::Bracket(
            [self.index(oldest)?, self.index(newest)?],
            text,
        ))
    }

    /// Says who is collecting which votes, or else who leads.
    fn note(&self, blocks: &[ChainBlock]) -> Text {
        let replica = self.replica;
        let membership = &self.world.scenario().membership;
        let mut in_progress = blocks.iter().rev().flat_map(|block| {
            let certificates = block.certificates.iter().rev();
            certificates.filter_map(|certificate| Some((block.view, certificate.progress?)))
        });
        let Some((view, (collector, held, needed))) = in_progress.next() else {
            let node = membership.short(replica.leader());
            let view = replica.view;
            let own_name = membership.short(replica.id());
            return t!(
                "{own} is in view {view}; {node} leads",
                own = own_name,
                view,
                node
            )
            .into();
        };
        let node = membership.short(collector);
        let mut note = if held < needed {
            Text::from(t!(
                "{node} collects the votes of view {view}: {held} of {needed}",
                node,
                view,
                held,
                needed
            ))
            .or(t!(
                "{node} has {held} of {needed} votes",
                node,
                held,
                needed
            ))
        } else {
            Text::from(t!(
                "{node} has formed the certificate of view {view}",
                node,
                view
            ))
            .or(t!("{node} has a certificate", node))
        };
        note.observed = collector != replica.id();
        note
    }
}

/// Returns the state of a block in one word.
fn caption(block: &ChainBlock, is_certified: bool) -> &'static str {
    match block.state {
        _ if block.view == 0 => "",
        BlockState::Committed => t!("committed"),
        BlockState::Orphaned => t!("orphaned"),
        BlockState::Refused => t!("refused"),
        _ if block.is_locked => t!("locked"),
        _ if is_certified => t!("certified"),
        _ => t!("proposed"),
    }
}

/// Describes the newest blocks and the annotation in sentences.
fn describe(chain: &ChainDiagram, node: &str) -> Vec<String> {
    /// Only this many of the newest blocks get a sentence.
    const SPOKEN: usize = 5;
    let view = chain.view;
    let mut sentences = vec![t!(
        "The tree shows the blocks known to {node}, which is in view {view}.",
        node,
        view
    )];
    for block in &chain.blocks[chain.blocks.len().saturating_sub(SPOKEN)..] {
        let view = block.view;
        let value = &block.value.name;
        let status = &block.caption.full;
        let count = block
            .certificates
            .iter()
            .filter(|certificate| certificate.is_known)
            .count();
        if let Some(parent) = block.parent_view {
            sentences.push(t!(
                "The block of view {view} ({value}) extends view {parent}, has {count:one certificate|# certificates}, and is {status}.",
                view, value, parent, count, status
            ));
        }
    }
    if let Some(view) = chain
        .blocks
        .iter()
        .find(|block| block.is_locked && block.view > 0)
        .map(|block| block.view)
    {
        sentences.push(t!(
            "The replica is locked on the block of view {view}.",
            view
        ));
    }
    let views = |ends: &[usize; 2]| ends.map(|end| chain.blocks[end].view);
    sentences.extend(match &chain.annotation {
        Some(BlockRemark::Bracket(ends, text)) => {
            let [first, last] = views(ends);
            let verdict = &text.full;
            Some(t!(
                "The certificates of views {first} to {last}: {verdict}.",
                first,
                last,
                verdict
            ))
        }
        Some(BlockRemark::Arrow(ends, _)) => {
            let view = views(ends)[1];
            Some(t!(
                "The replica refused the block of view {view}, which does not extend its lock.",
                view
            ))
        }
        _ => None,
    });
    sentences
}
