//! Defines the messages of pBFT (sections 4.1 to 4.4).
//!
//! In the normal case, a request passes through REQUEST, PRE-PREPARE, PREPARE, COMMIT and REPLY.
//! CHECKPOINT lets replicas discard old log entries. VIEW-CHANGE and NEW-VIEW replace a faulty
//! primary. STATE-REQUEST, STATE-REPLY and STATUS help a lagging replica to catch up.
//!
//! The `Message` implementation at the end is not part of the protocol. It tells the simulator how
//! to label, measure, display and corrupt each message.

mod size;

use super::certificate::{CheckpointProof, Committed, Prepared};
use super::kinds::KINDS;
use crate::kinds::index;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message, NodeId, Op, Signed, value_name};
use quorumscope_engine::model::sizes::Sizes;
use serde_json::Value;
use std::rc::Rc;

pub(super) use quorumscope_bft::request::{Batch, NULL, digest, hex, op_digest};

/// A message of pBFT.
#[derive(Clone, Debug)]
#[repr(u8)] // An explicit tag is faster to match than a niche-encoded one.
pub enum Msg {
    /// A client asks to have an operation ordered and executed.
    Request(Op),
    /// A read-only request, which bypasses ordering (section 5.1).
    Read(Op),
    /// The primary proposes a batch at (view, sequence).
    PrePrepare(Label, Batch),
    /// A backup accepted the PRE-PREPARE with this view, sequence number and digest.
    Prepare(Label),
    /// A replica holds a prepared certificate for this view, sequence number and digest.
    Commit(Label),
    /// The result of an operation.
    Reply {
        /// The replica's view.
        view: u32,
        /// The operation that is being answered.
        op: Op,
        /// The result of executing the operation.
        result: u64,
        /// Whether the operation ran before commit, or was a read that bypassed ordering. The
        /// client then needs a quorum of matching replies.
        tentative: bool,
    },
    /// A replica announces the digest of its state after executing a sequence number.
    Checkpoint {
        /// The last sequence number that the state includes.
        sequence: u64,
        /// The digest of the state at that sequence number.
        digest: u64,
    },
    /// A replica leaves its view and votes for a later one.
    ViewChange(Signed<ViewChange>),
    /// The new primary opens a view.
    NewView(Signed<NewView>),
    /// A lagging replica requests a state transfer.
    StateRequest(Progress),
    /// A replica answers a lagging replica with the missing state, and with certificates that prove
    /// it.
    StateReply(Rc<StateReply>),
    /// A backup passes a request on to the primary.
    Relay(Op),
    /// A periodic progress report, which replicas that are ahead answer with state.
    Status(Progress),
}

/// A replica's report of how far it has got, from which other replicas can tell what it lacks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The last sequence number executed.
    pub executed: u64,
    /// The view that the replica is in or moving to.
    pub view: u32,
    /// Whether the replica has entered `view`. False during the view change.
    pub active: bool,
    /// The unexecuted batches whose digests the replica knows.
    pub(crate) batches: Rc<Inventory>,
}

/// The batches that a replica holds and lacks, each identified by its sequence number and digest.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Inventory {
    /// The batches that the replica already has, which a STATE-REPLY can omit.
    pub(crate) held: Vec<(u64, u64)>,
    /// The batches that the replica asks for.
    pub(crate) missing: Vec<(u64, u64)>,
}

/// The body of a VIEW-CHANGE: the next view, the sender's stable checkpoint and its prepared
/// certificates (section 4.4).
#[derive(Clone, Debug)]
pub struct ViewChange {
    /// The view that the sender wants to move to.
    pub view: u32,
    /// h and C: the sender's last stable checkpoint and its proof.
    pub stable: CheckpointProof,
    /// P: the highest-view prepared certificate of each sequence number above the checkpoint.
    pub prepared: Vec<Prepared>,
}

/// The body of a NEW-VIEW: the view, the VIEW-CHANGEs that justify it and the PRE-PREPAREs that
/// carry over (section 4.4).
#[derive(Clone, Debug)]
pub struct NewView {
    /// The view that this message opens.
    pub view: u32,
    /// V: the quorum of VIEW-CHANGEs.
    pub changes: Vec<Signed<ViewChange>>,
    /// O: the PRE-PREPAREs that carry over into the new view.
    pub proposals: Vec<Proposal>,
}

/// A PRE-PREPARE in the set O of a NEW-VIEW.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proposal {
    /// The sequence number at which the batch is proposed.
    pub sequence: u64,
    /// The digest of the batch.
    pub digest: u64,
    /// The requests that the digest stands for, kept for observers. They do not count as
    /// transmitted.
    pub batch: Batch,
}

impl Proposal {
    /// Returns a proposal of the null request (a no-op), which fills a gap at `sequence`.
    pub(super) fn null(sequence: u64) -> Self {
        Self {
            sequence,
            digest: NULL,
            batch: Rc::new([]),
        }
    }
}

/// The contents of a state transfer.
#[derive(Clone, Debug)]
pub struct StateReply {
    /// The sender's last stable checkpoint, with its state if the requester lacks it.
    pub stable: (
        CheckpointProof,
        Option<Rc<super::replica::checkpoint::Snapshot>>,
    ),
    /// The commit certificates above that checkpoint.
    pub committed: Vec<Committed>,
    /// The batches that the requester lacks, with their sequence numbers.
    pub(crate) batches: Vec<(u64, Batch)>,
    /// The NEW-VIEW of the sender's view, if the requester has not entered it.
    pub new_view: Option<Signed<NewView>>,
}

impl Message for Msg {
    #[inline]
    fn kind(&self) -> usize {
        usize::from(match self {
            Self::Request(_) | Self::Read(_) => index::REQUEST,
            Self::PrePrepare(..) => index::PRE_PREPARE,
            Self::Prepare(_) => index::PREPARE,
            Self::Commit(_) => index::COMMIT,
            Self::Reply { .. } => index::REPLY,
            Self::Checkpoint { .. } => index::CHECKPOINT,
            Self::ViewChange(_) => index::VIEW_CHANGE,
            Self::NewView(_) => index::NEW_VIEW,
            Self::StateRequest(_) => index::STATE_REQUEST,
            Self::StateReply(_) => index::STATE_REPLY,
            Self::Relay(_) => index::RELAY,
            Self::Status(_) => index::STATUS,
        })
    }

    #[inline]
    fn label(&self) -> Label {
        match self {
            Self::PrePrepare(label, _) | Self::Prepare(label) | Self::Commit(label) => *label,
            Self::Request(op) | Self::Read(op) | Self::Relay(op) => {
                op_label(*op, 0, op_digest(*op))
            }
            Self::Reply {
                view, op, result, ..
            } => op_label(*op, *view, *result),
            Self::Checkpoint { sequence, digest } => Label {
                view: 0,
                sequence: *sequence,
                digest: *digest,
            },
            Self::ViewChange(change) => view_label(change.body().view),
            Self::NewView(new) => view_label(new.body().view),
            Self::StateRequest(progress) | Self::Status(progress) => Label {
                view: progress.view,
                sequence: progress.executed,
                digest: 0,
            },
            Self::StateReply(reply) => Label {
                view: reply.new_view.as_ref().map_or(0, |new| new.body().view),
                sequence: reply.stable.0.sequence(),
                digest: reply.stable.0.digest(),
            },
        }
    }

    fn size(&self, sizes: &Sizes) -> u64 {
        size::in_bytes(self, sizes)
    }

    fn client(&self) -> Option<NodeId> {
        match self {
            Self::Request(op) | Self::Read(op) | Self::Relay(op) => Some(op.client),
            _ => None,
        }
    }

    fn value(&self) -> Option<&Batch> {
        match self {
            Self::PrePrepare(_, batch) => Some(batch),
            _ => None,
        }
    }

    fn contents(&self) -> Value {
        let label = self.label();
        let mut json = match self {
            Self::Request(op) | Self::Read(op) | Self::Relay(op) => {
                object!({ "operation": op.to_string(), "read": op.read })
            }
            Self::PrePrepare(_, batch) => described(label, Some(value_name(batch))),
            Self::Prepare(_) | Self::Commit(_) => described(label, None),
            Self::Reply {
                view,
                op,
                result,
                tentative,
            } => object!({ "view": view, "operation": op.to_string(), "result": hex(*result),
                "tentative": tentative }),
            Self::Checkpoint { sequence, digest } => {
                object!({ "sequence": sequence, "state": hex(*digest) })
            }
            Self::ViewChange(change) => describe_change(change),
            Self::NewView(new) => object!({ "view": new.body().view,
                "changes": new.body().changes.iter().map(describe_change).collect::<Vec<_>>(),
                "proposals": new.body().proposals.iter().map(|p| object!({
                    "sequence": p.sequence, "value": value_name(&p.batch), "digest": hex(p.digest),
                })).collect::<Vec<_>>() }),
            Self::StateRequest(progress) | Self::Status(progress) => {
                object!({ "executed": progress.executed, "view": progress.view,
                    "active": progress.active })
            }
            Self::StateReply(reply) => object!({ "stable": reply.stable.0.describe(),
                "with_state": reply.stable.1.is_some(),
                "state": reply.stable.1.as_ref().map(|snapshot| hex(snapshot.state)),
                "committed": reply.committed.iter().map(Committed::describe).collect::<Vec<_>>(),
                "new_view": reply.new_view.as_ref().map(|new| new.body().view) }),
        };
        json["kind"] = KINDS[self.kind()].name.into();
        json
    }

    fn garbled(&self, bits: u64) -> Option<Self> {
        let corrupt = |label: &Label| Label {
            digest: label.digest ^ bits,
            ..*label
        };
        match self {
            Self::PrePrepare(label, batch) => Some(Self::PrePrepare(corrupt(label), batch.clone())),
            Self::Prepare(label) => Some(Self::Prepare(corrupt(label))),
            Self::Commit(label) => Some(Self::Commit(corrupt(label))),
            Self::Checkpoint { sequence, digest } => Some(Self::Checkpoint {
                sequence: *sequence,
                digest: digest ^ bits,
            }),
            Self::Reply {
                view,
                op,
                result,
                tentative,
            } => Some(Self::Reply {
                view: *view,
                op: *op,
                result: result ^ bits,
                tentative: *tentative,
            }),
            _ => None,
        }
    }
}

/// Returns the label of a request or reply, which shows the client's request number in place of a
/// sequence number.
const fn op_label(op: Op, view: u32, digest: u64) -> Label {
    Label {
        view,
        sequence: op.number as u64,
        digest,
    }
}

/// Returns the label of a message or event that concerns a whole view, and so has no sequence
/// number or digest.
pub(super) const fn view_label(view: u32) -> Label {
    Label {
        view,
        sequence: 0,
        digest: 0,
    }
}

/// Returns the JSON fields of a proposal or vote. `value` is the name of the batch, if the message
/// carries a batch.
fn described(label: Label, value: Option<String>) -> Value {
    let mut json = object!({ "view": label.view, "sequence": label.sequence,
        "digest": hex(label.digest) });
    if let Some(value) = value {
        json["value"] = value.into();
    }
    json
}

fn describe_change(change: &Signed<ViewChange>) -> Value {
    let body = change.body();
    object!({ "from": change.by(), "view": body.view, "stable": body.stable.describe(),
        "prepared": body.prepared.iter().map(Prepared::describe).collect::<Vec<_>>() })
}

#[cfg(test)]
mod tests;
