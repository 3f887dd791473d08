//! The messages of HotStuff (section 4.2), and how observers read them.

use crate::block::{Block, Phase, Qc};
use crate::kinds::{self, KINDS};
use quorumscope_bft::request::{Batch, hex, request_label};
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{
    Label, Message, NodeId, Op, Voters, op_names, value_name,
};
use quorumscope_engine::model::sizes::{SIGNED, Sizes};
use serde_json::Value;
use std::rc::Rc;

/// A message of HotStuff.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Msg {
    /// A client asks to have an operation ordered and executed.
    Request(Op),
    /// A leader proposes a block, and asks for votes of this type: `proposal` or `prepare`.
    Propose(Phase, Rc<Block>),
    /// A vote for a block. The number is the digest of its requests, unless the vote is false.
    Vote(Phase, Rc<Block>, u64),
    /// A leader sends the QC of one phase, and asks for votes of the next: `pre-commit` or `commit`.
    Advance(Phase, Qc),
    /// A QC that commits a block.
    Decide(Qc),
    /// An operation and its result.
    Reply(Op, u64),
    /// The sender has entered this view, and has this high QC.
    NewView(u32, Qc),
    /// The sender asks for the next leader.
    TimedOut(Rc<Timeout>),
}

/// The body of a `timeout`.
#[derive(Clone, Debug)]
pub struct Timeout {
    /// The view that the sender asks for.
    pub(crate) view: u32,
    /// The length of the sender's log.
    pub(crate) executed: u64,
    pub(crate) high_qc: Qc,
    /// The certificate that opened the current view of the sender's pacemaker.
    pub(crate) certificate: Certificate,
    /// The sender's oldest pending request, if any. One request is enough to make the recipients
    /// busy, and a whole backlog would fill the uplink.
    pub(crate) requests: Batch,
}

/// The proof that a view has begun.
#[derive(Clone, Debug)]
pub(crate) enum Certificate {
    /// A QC.
    Votes(Qc),
    /// A timeout certificate (TC): a view, and the Q replicas that have asked for it.
    Timeouts(u32, Voters),
}

impl Certificate {
    /// Returns the view that the certificate proves to have begun.
    #[inline]
    pub(crate) fn opens(&self) -> u32 {
        match self {
            Self::Votes(qc) => qc.opens(),
            Self::Timeouts(view, _) => *view,
        }
    }
}

impl Msg {
    /// Returns the QC that the message carries, if any.
    pub(crate) fn qc(&self) -> Option<&Qc> {
        match self {
            Self::Propose(_, block) => block.justify.as_ref(),
            Self::Advance(_, qc) | Self::Decide(qc) | Self::NewView(_, qc) => Some(qc),
            Self::TimedOut(timeout) => Some(&timeout.high_qc),
            _ => None,
        }
    }
}

/// Returns the label of a message or a rule that concerns only a view.
pub(crate) const fn view_label(view: u32) -> Label {
    Label {
        view,
        sequence: 0,
        digest: 0,
    }
}

impl Message for Msg {
    #[inline]
    fn kind(&self) -> usize {
        match self {
            Self::Request(_) => kinds::index::REQUEST,
            Self::Propose(phase, _) | Self::Advance(phase, _) => kinds::asking_for(*phase),
            Self::Vote(phase, ..) => kinds::vote(*phase),
            Self::Decide(_) => kinds::index::DECIDE,
            Self::Reply(..) => kinds::index::REPLY,
            Self::NewView(..) => kinds::index::NEW_VIEW,
            Self::TimedOut(_) => kinds::index::TIMEOUT,
        }
    }

    #[inline]
    fn label(&self) -> Label {
        match *self {
            Self::Request(op) => request_label(op),
            Self::Propose(_, ref block) => block.label(),
            Self::Vote(_, ref block, digest) => Label {
                digest,
                ..block.label()
            },
            Self::Advance(_, ref qc) | Self::Decide(ref qc) => qc.block.label(),
            Self::Reply(op, digest) => Label {
                view: 0,
                sequence: op.number.into(),
                digest,
            },
            Self::NewView(view, _) => view_label(view),
            Self::TimedOut(ref timeout) => Label {
                sequence: timeout.executed,
                ..view_label(timeout.view)
            },
        }
    }

    fn size(&self, sizes: &Sizes) -> u64 {
        let payload = match self {
            Self::Request(_) => sizes.requests(1),
            Self::Propose(_, block) => sizes.requests(block.batch.len()),
            Self::TimedOut(timeout) => {
                let (Certificate::Votes(Qc { voters, .. }) | Certificate::Timeouts(_, voters)) =
                    &timeout.certificate;
                sizes.requests(timeout.requests.len()) + sizes.certificate(voters)
            }
            _ => 0,
        };
        SIGNED + payload + self.qc().map_or(0, |qc| sizes.certificate(&qc.voters))
    }

    fn client(&self) -> Option<NodeId> {
        match self {
            Self::Request(op) => Some(op.client),
            _ => None,
        }
    }

    fn value(&self) -> Option<&Batch> {
        match self {
            Self::Propose(_, block) => Some(&block.batch),
            _ => None,
        }
    }

    fn contents(&self) -> Value {
        let mut json = match self {
            Self::Request(op) => object!({ "operation": op.to_string(), "read": op.read }),
            Self::Propose(_, block) => described(block),
            Self::Vote(_, block, digest) => {
                object!({ "view": block.view, "height": block.height, "digest": hex(*digest) })
            }
            Self::Advance(_, qc) | Self::Decide(qc) => object!({ "view": qc.view() }),
            Self::Reply(op, result) => {
                object!({ "operation": op.to_string(), "result": hex(*result) })
            }
            Self::NewView(view, _) => object!({ "view": view }),
            Self::TimedOut(timeout) => {
                object!({ "view": timeout.view, "executed": timeout.executed,
                "pacemaker_view": timeout.certificate.opens(),
                "requests": op_names(&mut timeout.requests.iter().copied()) })
            }
        };
        if let Some(qc) = self.qc() {
            json["qc"] = described(&qc.block);
            json["qc"]["voters"] = qc.voters.iter().map(|voter| voter.0).collect();
        }
        json["kind"] = KINDS[self.kind()].name.into();
        json
    }

    fn garbled(&self, bits: u64) -> Option<Self> {
        match self {
            Self::Vote(phase, block, digest) => {
                Some(Self::Vote(*phase, block.clone(), digest ^ bits))
            }
            _ => None,
        }
    }
}

fn described(block: &Block) -> Value {
    object!({ "view": block.view, "height": block.height, "value": value_name(&block.batch),
        "digest": hex(block.digest) })
}
