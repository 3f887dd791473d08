//! The messages between the store's clients and replicas.

use super::siblings::{Clock, Sibling};
use super::{News, Stored, Table, label, of_epoch};
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message, NodeId, Op};
use serde_json::Value;
use std::rc::Rc;

/// A message, with the vector clocks of the versions that it carries, if versions have them.
#[derive(Clone, Debug)]
pub struct Packet {
    pub(super) msg: Msg,
    versions: Option<Rc<[(u32, Sibling)]>>,
}

impl Packet {
    /// A message with these versions, each after its key.
    pub(super) fn with(msg: Msg, versions: impl Iterator<Item = (u32, Sibling)>) -> Self {
        let versions: Vec<_> = versions.collect();
        let versions = (!versions.is_empty()).then(|| versions.into());
        Self { msg, versions }
    }

    /// A message that carries one version, which may have a vector clock.
    pub(super) fn of(msg: Msg, key: u32, stored: Stored, clock: Option<&Clock>) -> Self {
        let version = clock.cloned().map(|clock| (key, Sibling { stored, clock }));
        Self::with(msg, version.into_iter())
    }

    /// A repair with these versions.
    pub(super) fn repair(versions: Vec<(u32, Sibling)>) -> Self {
        let news = versions.iter().map(|(key, one)| (*key, one.stored));
        let news = news.collect();
        Self::with(Msg::Repair { news }, versions.into_iter())
    }

    pub(super) fn versions(&self) -> &[(u32, Sibling)] {
        self.versions.as_deref().unwrap_or_default()
    }
}

impl From<Msg> for Packet {
    fn from(msg: Msg) -> Self {
        let versions = None;
        Self { msg, versions }
    }
}

impl Message for Packet {
    fn kind(&self) -> usize {
        self.msg.kind()
    }

    fn label(&self) -> Label {
        self.msg.label()
    }

    fn contents(&self) -> Value {
        let mut contents = self.msg.contents();
        if let Some(versions) = &self.versions {
            let all = versions.iter().map(|(key, one)| one.to_json(*key));
            contents["versions"] = all.collect();
        }
        contents
    }
}

/// A message.
#[derive(Clone, Debug)]
pub enum Msg {
    /// A client asks what a replica keeps of a key [20].
    Read {
        /// The operation that it is for.
        op: Op,
    },
    /// What a replica keeps of it.
    Value {
        /// The operation.
        op: Op,
        /// What it keeps, if anything.
        stored: Option<Stored>,
    },
    /// A version to keep [20].
    Write {
        /// The operation that it is for: a write, or a read that hands on what it saw [22].
        op: Op,
        /// The version.
        stored: Stored,
        /// Its number on the way to a primary, which would order a copy twice.
        line: u32,
    },
    /// It is kept, or something newer.
    Ack {
        /// The operation.
        op: Op,
        /// The replica for which it is kept: another one, if a stand-in says so [23].
        home: NodeId,
    },
    /// A stand-in is to keep a version for a replica that is silent [23].
    Hint {
        /// The operation.
        op: Op,
        /// The version.
        stored: Stored,
        /// The silent one.
        home: NodeId,
    },
    /// What the other lacks [22].
    Repair {
        /// By key.
        news: News,
    },
    /// All that a replica keeps [22].
    Compare {
        /// By key.
        table: Table,
    },
    /// It is not the primary [24].
    Elsewhere {
        /// The operation.
        op: Op,
        /// Whom it takes for the primary.
        primary: NodeId,
    },
    /// What is new since a place in the order [24].
    Append {
        /// The time of the primary.
        epoch: u32,
        /// What its recipient must have, to take this; 0 with all that there is.
        from: u32,
        /// What it has then.
        upto: u32,
        /// By key.
        news: News,
    },
    /// How much it has.
    Appended {
        /// The newest time that it has heard of.
        epoch: u32,
        /// How far; none where it needs all that there is.
        upto: Option<u32>,
    },
    /// The primary is there [24].
    Beat {
        /// Its time.
        epoch: u32,
    },
    /// A replica wants to lead, and has to know what enough others have [24].
    TakeOver {
        /// Its time.
        epoch: u32,
    },
    /// What it has.
    State {
        /// The time that is to begin.
        epoch: u32,
        /// The time of what it has, and how far that goes.
        has: (u32, u32),
        /// By key.
        table: Table,
    },
}

impl Message for Msg {
    fn kind(&self) -> usize {
        match self {
            Self::Read { .. } => 0,
            Self::Value { .. } => 1,
            Self::Write { .. } => 2,
            Self::Ack { .. } => 3,
            Self::Hint { .. } => 4,
            Self::Repair { .. } => 5,
            Self::Compare { .. } => 6,
            Self::Elsewhere { .. } => 7,
            Self::Append { .. } => 8,
            Self::Appended { .. } => 9,
            Self::Beat { .. } => 10,
            Self::TakeOver { .. } => 11,
            Self::State { .. } => 12,
        }
    }

    fn label(&self) -> Label {
        match *self {
            Self::Read { op }
            | Self::Value { op, .. }
            | Self::Write { op, .. }
            | Self::Ack { op, .. }
            | Self::Hint { op, .. }
            | Self::Elsewhere { op, .. } => label(op),
            Self::Repair { .. } | Self::Compare { .. } => of_epoch(0),
            Self::Append { epoch, .. }
            | Self::Appended { epoch, .. }
            | Self::Beat { epoch }
            | Self::TakeOver { epoch }
            | Self::State { epoch, .. } => of_epoch(epoch),
        }
    }

    fn contents(&self) -> Value {
        let kept = |stored: &Option<Stored>| stored.as_ref().map_or(Value::Null, said);
        match self {
            Self::Read { op } => object!({ "op": op.to_string(), "key": op.key }),
            Self::Value { op, stored } => {
                object!({ "op": op.to_string(), "key": op.key, "value": kept(stored) })
            }
            Self::Write { op, stored, .. } => {
                object!({ "op": op.to_string(), "key": op.key, "value": said(stored) })
            }
            Self::Ack { op, home } => object!({ "op": op.to_string(), "kept_for": home }),
            Self::Hint { op, stored, home } => {
                object!({ "op": op.to_string(), "key": op.key, "value": said(stored), "keep_for": home })
            }
            Self::Repair { news } => object!({ "keys": by_key(news) }),
            Self::Compare { table } => object!({ "keys": table.len() }),
            Self::Elsewhere { op, primary } => {
                object!({ "op": op.to_string(), "primary": primary })
            }
            Self::Append {
                epoch,
                from,
                upto,
                news,
            } => object!({ "epoch": epoch, "from": from, "upto": upto, "keys": by_key(news) }),
            Self::Appended { epoch, upto } => object!({ "epoch": epoch, "upto": upto }),
            Self::Beat { epoch } | Self::TakeOver { epoch } => object!({ "epoch": epoch }),
            Self::State { epoch, has, .. } => object!({ "epoch": epoch, "upto": has.1 }),
        }
    }
}

/// A version in words: the write that it is, and its number.
fn said(stored: &Stored) -> Value {
    let (client, number) = stored.write;
    object!({ "wrote": format!("c{client}#{number}"), "version": stored.version.counter.cast_signed() })
}

fn by_key(news: &News) -> Value {
    let entry = |(key, stored): &(u32, Stored)| object!({ "key": key, "value": said(stored) });
    news.iter().map(entry).collect()
}
