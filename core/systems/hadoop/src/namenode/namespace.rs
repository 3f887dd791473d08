//! The namespace: files and their block lists, as the edit log defines them [7].
//!
//! The active NameNode applies each edit as it logs it, and a restarted or newly active NameNode
//! replays the whole log. The namespace also tracks the state of each block, which decides whether
//! its replicas are repaired, kept or deleted.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::super::client::ATTEMPTS_PER_REWRITE;
use super::super::ledger::{Change, Entry};
use super::super::names::{Block, File, OperationId};
use litemap::LiteMap;
use quorumscope_engine::base::persistent_list::PersistentList;
use std::rc::Rc;

/// The state of a block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in super::super) enum BlockState {
    /// Allocated, and still being written.
    UnderConstruction,
    /// Fully written; missing replicas are re-replicated [5].
    Complete,
    /// No longer part of any file.
    Deleted,
    /// Not in the edit log, which may be incomplete, so its replicas are kept.
    Unknown,
}

/// All input and output files.
#[derive(Clone, Debug, Default)]
pub(in super::super) struct Namespace {
    /// The input files: each block, with the attempt that allocated it.
    inputs: LiteMap<OperationId, Rc<Vec<(Block, u32)>>>,
    /// The output blocks of each job.
    results: LiteMap<OperationId, Rc<[Block]>>,
    /// The state of each block, indexed by block ID minus 1.
    states: Vec<BlockState>,
    /// The output blocks of unfinished jobs, discarded when the log was replayed.
    pub(super) orphans: Vec<Block>,
    /// The blocks of output files, in ascending order; for display only.
    outputs: Vec<Block>,
}

impl Namespace {
    /// Replays the edit log, and discards the outputs of unfinished jobs.
    pub(in super::super) fn replay(log: &PersistentList<Entry>) -> Self {
        let mut namespace = Self::default();
        let mut outputs = Vec::new();
        for Entry { change, .. } in log.iter() {
            namespace.apply(change);
            if let Change::AddBlock {
                file: File::Output(_),
                block,
                ..
            } = change
            {
                outputs.push(*block);
            }
        }
        for block in outputs {
            if namespace.state(block) == BlockState::UnderConstruction {
                namespace.set_state(block, BlockState::Deleted);
                namespace.orphans.push(block);
            }
        }
        namespace
    }

    /// Applies an edit, and returns the blocks whose state changed.
    pub(in super::super) fn apply(&mut self, edit: &Change) -> Vec<Block> {
        match edit {
            Change::AddBlock {
                file,
                block_index: index,
                attempt,
                block,
            } => self.add_block(*file, *index as usize, *block, *attempt),
            Change::Close(op_id) => {
                let last_block = self.inputs.get(op_id).and_then(|blocks| blocks.last());
                let last_block: Vec<Block> = last_block.iter().map(|(block, _)| *block).collect();
                self.set_all(&last_block, BlockState::Complete);
                last_block
            }
            Change::Finish(op_id, blocks) => {
                self.results.insert(*op_id, Rc::clone(blocks));
                self.set_all(blocks, BlockState::Complete);
                blocks.to_vec()
            }
        }
    }

    /// Adds a block to a file at `index`, and returns the existing blocks of an input file whose
    /// state has changed, or the new block of an output file.
    fn add_block(&mut self, file: File, index: usize, block: Block, attempt: u32) -> Vec<Block> {
        self.set_state(block, BlockState::UnderConstruction);
        let File::Input(op_id) = file else {
            if let Err(place) = self.outputs.binary_search(&block) {
                self.outputs.insert(place, block);
            }
            return vec![block];
        };
        if !self.inputs.contains_key(&op_id) {
            self.inputs.insert(op_id, Rc::default());
        }
        let Some(blocks) = self.inputs.get_mut(&op_id).map(Rc::make_mut) else {
            return Vec::new();
        };
        // A writer requests a block only after the previous block is stored, so the previous block
        // is complete.
        let previous = index
            .checked_sub(1)
            .and_then(|previous| blocks.get(previous));
        let previous = previous.map(|(block, _)| *block);
        // A retry discards the block that failed; a rewrite leaves the old blocks in place [31].
        let replaced = blocks.get(index).filter(|(_, earlier_attempt)| {
            earlier_attempt / ATTEMPTS_PER_REWRITE == attempt / ATTEMPTS_PER_REWRITE
        });
        let replaced = replaced.map(|(block, _)| *block);
        blocks.truncate(index);
        blocks.push((block, attempt));
        let transitions = [
            (previous, BlockState::Complete),
            (replaced, BlockState::Deleted),
        ];
        let transitions = transitions
            .into_iter()
            .filter_map(|(block, state)| Some((block?, state)));
        transitions
            .map(|(block, state)| {
                self.set_state(block, state);
                block
            })
            .collect()
    }

    /// Returns whether a block may be allocated: the file must be open, and the request must be for
    /// its next block or a retry, not a stale request.
    pub(in super::super) fn may_allocate(
        &self,
        op_id: OperationId,
        index: u32,
        attempt: u32,
    ) -> bool {
        let blocks = self.inputs.get(&op_id).map_or(&[][..], |blocks| blocks);
        // A complete last block means that the file is closed. The last block may be requested
        // again, but an earlier block only by a later attempt.
        match blocks.last() {
            Some((last, _)) if self.state(*last) == BlockState::Complete => false,
            Some((_, latest_attempt)) if index as usize + 1 == blocks.len() => {
                attempt >= *latest_attempt
            }
            _ => match blocks.get(index as usize) {
                Some((_, latest_attempt)) => attempt > *latest_attempt,
                None => index as usize == blocks.len(),
            },
        }
    }

    /// Returns whether a client's file is closed, with all of its `blocks` blocks.
    pub(super) fn is_closed(&self, op_id: OperationId, blocks: u32) -> bool {
        self.inputs.get(&op_id).is_some_and(|file| {
            file.len() == blocks as usize
                && file.last().is_some_and(|(last, _)| self.is_complete(*last))
        })
    }

    /// Returns the block that an earlier NameNode allocated for this attempt. The earlier reply may
    /// still arrive, so both replies must name the same block, as with a retried `addBlock` in
    /// HDFS.
    pub(in super::super) fn allocated(
        &self,
        file: &File,
        index: u32,
        attempt: u32,
    ) -> Option<Block> {
        let File::Input(op_id) = file else {
            return None;
        };
        let blocks = self.inputs.get(op_id)?;
        let (block, latest_attempt) = *blocks.get(index as usize)?;
        (latest_attempt == attempt && self.state(block) == BlockState::UnderConstruction)
            .then_some(block)
    }

    pub(in super::super) fn next_block_id(&self) -> Block {
        self.states.len() as u32 + 1
    }

    pub(in super::super) fn state(&self, block: Block) -> BlockState {
        let index = (block as usize).checked_sub(1);
        let state = index.and_then(|index| self.states.get(index));
        state.copied().unwrap_or(BlockState::Unknown)
    }

    pub(in super::super) fn is_complete(&self, block: Block) -> bool {
        self.state(block) == BlockState::Complete
    }

    pub(in super::super) fn set_state(&mut self, block: Block, state: BlockState) {
        let Some(index) = (block as usize).checked_sub(1) else {
            return;
        };
        if index >= self.states.len() {
            self.states.resize(index + 1, BlockState::Unknown);
        }
        self.states[index] = state;
    }

    /// Marks a block ID as taken, even if the edit log lacks it.
    pub(in super::super) fn reserve_id(&mut self, block: Block) {
        if block as usize > self.states.len() {
            self.states.resize(block as usize, BlockState::Unknown);
        }
    }

    fn set_all(&mut self, blocks: &[Block], state: BlockState) {
        for block in blocks {
            self.set_state(*block, state);
        }
    }

    /// Returns the blocks of an input file, in order.
    pub(in super::super) fn input(&self, op_id: OperationId) -> Option<Rc<[Block]>> {
        let blocks = self.inputs.get(&op_id)?;
        Some(blocks.iter().map(|(block, _)| *block).collect())
    }

    /// Returns the number of blocks allocated in an input file.
    pub(in super::super) fn input_len(&self, op_id: OperationId) -> usize {
        self.inputs.get(&op_id).map_or(0, |blocks| blocks.len())
    }

    /// Returns the number of blocks that belong to any file.
    pub(in super::super) fn in_use(&self) -> usize {
        let used = |state: &&BlockState| {
            matches!(state, BlockState::UnderConstruction | BlockState::Complete)
        };
        self.states.iter().filter(used).count()
    }

    /// Returns whether a reduce task wrote this block.
    pub(in super::super) fn is_output(&self, block: Block) -> bool {
        self.outputs.binary_search(&block).is_ok()
    }

    /// Returns how many of the blocks in use belong to output files.
    pub(in super::super) fn outputs_in_use(&self) -> usize {
        let used = |block: &&Block| self.state(**block) != BlockState::Deleted;
        self.outputs.iter().filter(used).count()
    }

    /// Returns a job's output blocks, or `None` if the job has not finished.
    pub(in super::super) fn result(&self, op_id: OperationId) -> Option<&Rc<[Block]>> {
        self.results.get(&op_id)
    }

    /// Returns the fully written blocks, which must stay replicated.
    pub(in super::super) fn complete_blocks(&self) -> impl Iterator<Item = Block> + '_ {
        let states = (1..).zip(&self.states);
        states
            .filter(|(_, state)| **state == BlockState::Complete)
            .map(|(block, _)| block)
    }
}
