//! The messages of lookups and of ring maintenance, and the labels under which traces record keys
//! and nodes.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/chord.md`.

use crate::circle::{Id, Peer, Peers, identifiers};
use crate::kinds::index;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message};
use serde_json::Value;

/// Why a key is looked up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// The application wants the key. The result goes to this index of the origin's records.
    Application(u32),
    Join,
    /// The origin is refreshing the finger with this zero-based index.
    Finger(u8),
}

/// Identifies a lookup in all of its messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    pub(crate) origin: Peer,
    pub(crate) serial: u32,
    pub(crate) key: Id,
    pub(crate) purpose: Purpose,
}

impl Request {
    /// Returns whether this is an application lookup. Only such lookups are reported to the
    /// checkers.
    pub(crate) const fn is_reported(&self) -> bool {
        matches!(self.purpose, Purpose::Application(_))
    }
}

/// The result of one routing step [1].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hop {
    pub(crate) to: Peer,
    pub(crate) is_owner: bool,
}

// How a lookup travels.
#[derive(Clone, Debug)]
pub enum Route {
    /// The origin asks each node in turn. `dead` lists the nodes that did not answer.
    Iterative { dead: Peers },
    /// Each node forwards the request. `path` lists the nodes that have done so.
    Recursive { path: Peers },
}

// A message between Chord nodes.
#[derive(Clone, Debug)]
pub enum Msg {
    Find {
        request: Request,
        is_owner: bool,
        route: Route,
    },
    /// A referral to the next node. `avoided` is the number of dead nodes in the `Find`, which
    /// tells this answer apart from earlier answers.
    Next {
        request: Request,
        hop: Option<Hop>,
        avoided: usize,
    },
    /// The owner's answer. `path` is empty in an iterative lookup, whose origin already knows the
    /// path.
    Found {
        request: Request,
        successors: Peers,
        stored: bool,
        path: Peers,
    },
    Query {
        serial: u32,
    },
    State {
        serial: u32,
        predecessor: Option<Peer>,
        successors: Peers,
    },
    Notify,
    Ping {
        serial: u32,
    },
    Pong {
        serial: u32,
    },
    Keys(Vec<Id>),
    /// A notice of departure. `keys` is empty unless the notice goes to the successor.
    Leave {
        predecessor: Option<Peer>,
        successors: Peers,
        keys: Vec<Id>,
    },
}

/// Packs a key and a node into a `Label`. Sentence templates refer to them as `{slot}` and
/// `{value}`.
pub(crate) fn label(key: Id, peer: Option<Peer>) -> Label {
    Label {
        view: 0,
        sequence: key.into(),
        digest: peer.map_or(0, |peer| u64::from(peer.id) + 1),
    }
}

/// Returns the [`label`] of a lookup that has found the owner of its key after this many hops.
pub(crate) fn answer_label(key: Id, owner: Peer, hops: u32) -> Label {
    Label {
        view: hops,
        ..label(key, Some(owner))
    }
}

/// Returns the number of hops in an [`answer_label`].
pub(crate) const fn hops_in(label: Label) -> u32 {
    label.view
}

/// Returns the key in a [`label`].
pub(crate) const fn key_in(label: Label) -> u64 {
    label.sequence
}

/// Returns the name of the node in the digest of a [`label`], or `None` if the label has no node.
pub(crate) fn node_in(digest: u64) -> Option<String> {
    Some(format!("N{}", digest.checked_sub(1)?))
}

impl Message for Msg {
    fn kind(&self) -> usize {
        usize::from(match self {
            Self::Find { .. } => index::FIND,
            Self::Next { .. } => index::NEXT,
            Self::Found { .. } => index::FOUND,
            Self::Query { .. } => index::QUERY,
            Self::State { .. } => index::STATE,
            Self::Notify => index::NOTIFY,
            Self::Ping { .. } => index::PING,
            Self::Pong { .. } => index::PONG,
            Self::Keys(_) => index::KEYS,
            Self::Leave { .. } => index::LEAVING,
        })
    }

    fn label(&self) -> Label {
        match self {
            Self::Find { request, .. } | Self::Found { request, .. } => label(request.key, None),
            Self::Next { request, hop, .. } => label(request.key, hop.map(|hop| hop.to)),
            Self::State { predecessor, .. } => label(0, *predecessor),
            _ => Label::default(),
        }
    }

    fn contents(&self) -> Value {
        match self {
            Self::Find {
                request,
                is_owner,
                route,
            } => {
                let mut fields = object!({ "key": request.key, "origin": request.origin.id, "to_owner": is_owner });
                match route {
                    Route::Iterative { dead } => fields["dead"] = identifiers(dead).into(),
                    Route::Recursive { path } => fields["path"] = identifiers(path).into(),
                }
                fields
            }
            Self::Next { request, hop, .. } => {
                let (next, is_owner) = hop.map(|hop| (hop.to.id, hop.is_owner)).unzip();
                object!({ "key": request.key, "next": next, "is_owner": is_owner })
            }
            Self::Found {
                request,
                successors,
                stored,
                ..
            } => {
                object!({ "key": request.key, "successors": identifiers(successors), "stored": stored })
            }
            Self::State {
                predecessor,
                successors,
                ..
            } => {
                object!({ "predecessor": predecessor.map(|peer| peer.id), "successors": identifiers(successors) })
            }
            Self::Query { serial } | Self::Ping { serial } | Self::Pong { serial } => {
                object!({ "serial": serial })
            }
            Self::Notify => Value::Object(serde_json::Map::new()),
            Self::Keys(keys) => object!({ "keys": keys }),
            Self::Leave {
                predecessor,
                successors,
                keys,
            } => {
                object!({ "predecessor": predecessor.map(|peer| peer.id), "successors": identifiers(successors), "keys": keys })
            }
        }
    }
}
