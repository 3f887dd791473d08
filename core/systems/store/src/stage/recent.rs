//! Counts stale reads and lost writes among the latest operations of all clients.
//!
//! The stage needs these counts while a run is playing, so it examines only a window of recent
//! operations. The headline uses the whole history once the run has ended.

use super::super::replica::Replica;
use super::Run;
use quorumscope_engine::check::consistency::{Operation, has_siblings, stale};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::event_log::RequestRecord;

/// About this many operations are examined during a run, however long it is.
const WINDOW: usize = 400;

/// The most recent operations of a run.
pub(super) struct Recent {
    history: Vec<Operation>,
    /// Whether `history` is the whole history of the run.
    pub(super) complete: bool,
}

impl Recent {
    /// Collects each client's latest writes and completed reads, and the earlier writes that those
    /// reads returned.
    pub(super) fn of(run: &Run<'_>) -> Self {
        Self::within(run, WINDOW)
    }

    /// Like [`Self::of`], but with the whole history once the run has ended.
    pub(super) fn for_headline(run: &Run<'_>) -> Self {
        Self::within(
            run,
            if run.world.ended() {
                usize::MAX
            } else {
                WINDOW
            },
        )
    }

    fn within(run: &Run<'_>, window: usize) -> Self {
        let membership = run.membership();
        let per_client = (window / usize::from(membership.clients().max(1))).max(2);
        let mut history = Vec::new();
        let mut complete = true;
        for client in (membership.servers()..membership.total()).map(NodeId) {
            let requests = issued(run, client);
            let window_start = requests.len().saturating_sub(per_client);
            complete &= window_start == 0;
            let has_single_value = |record: &&RequestRecord| {
                record.response.is_none_or(|(_, read)| !has_siblings(read))
            };
            let latest = requests[window_start..].iter().filter(has_single_value);
            let latest = latest.map(|record| Operation::of(record, run.now()));
            history.extend(latest.filter(|op| op.writes || op.returned.is_some()));
        }
        // A read may have returned a write from before the window. Add such writes, whose client
        // and number are packed into the value.
        let mut earlier_writes: Vec<Operation> = Vec::new();
        for read in history.iter().filter(|op| !op.writes && !complete) {
            let client = NodeId((read.value >> 32) as u16);
            let number = read.value as u32;
            let in_window = number as usize + per_client > issued(run, client).len();
            if !in_window && !earlier_writes.iter().any(|write| write.value == read.value) {
                earlier_writes.extend(write(run, (client, number)));
            }
        }
        history.append(&mut earlier_writes);
        Self { history, complete }
    }

    /// Returns the reads whose value was overwritten before they began, each as its client and
    /// number.
    pub(super) fn stale_reads(&self) -> Vec<(NodeId, u32)> {
        let name = |read: usize| (self.history[read].client, self.history[read].number);
        stale(&self.history).into_iter().map(name).collect()
    }

    /// Counts the acknowledged writes that a primary lacks, without having a later write of their
    /// key.
    pub(super) fn lost_writes(&self, run: &Run<'_>, primary: &Replica) -> usize {
        let is_lost = |op: &&Operation| {
            let stored = primary
                .get(op.key)
                .and_then(|stored| write(run, stored.write));
            stored.is_none_or(|stored| stored.returned.is_some_and(|at| at < op.called))
        };
        let is_acknowledged_write = |op: &&Operation| op.writes && op.returned.is_some();
        self.history
            .iter()
            .filter(is_acknowledged_write)
            .filter(is_lost)
            .count()
    }
}

/// Returns the operations that a client has issued so far.
fn issued<'a>(run: &Run<'a>, client: NodeId) -> &'a [RequestRecord] {
    &run.world.event_log().requests[client.index()][..run.world.request_count(client)]
}

fn write(run: &Run<'_>, id: (NodeId, u32)) -> Option<Operation> {
    let (client, number) = id;
    let record = issued(run, client).get((number as usize).checked_sub(1)?)?;
    Some(Operation::of(record, run.now()))
}
