//! Serialises the values of a [prebuilt](crate::prebuilt) lesson for which Serde cannot derive the
//! code.

use super::Query;
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::cell::RefCell;

/// The identifier of a glossary term. The alias is needed because Serde would borrow a field whose
/// type is spelled as `&str`.
pub(super) type TermId = &'static str;

/// Turns an identifier into a static string, and leaks each distinct identifier only once. Looking
/// the identifier up instead would link the glossary into the tour's download.
fn interned(id: String) -> TermId {
    thread_local! {
        static KNOWN: RefCell<Vec<TermId>> = const { RefCell::new(Vec::new()) };
    }
    KNOWN.with_borrow_mut(|known| {
        let found = known.iter().copied().find(|other| *other == id);
        found.unwrap_or_else(|| {
            let id: TermId = id.leak();
            known.push(id);
            id
        })
    })
}

pub(super) fn term<'de, D: Deserializer<'de>>(from: D) -> Result<TermId, D::Error> {
    String::deserialize(from).map(interned)
}

pub(super) fn terms<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<TermId>, D::Error> {
    let ids = Vec::<String>::deserialize(from)?;
    Ok(ids.into_iter().map(interned).collect())
}

impl Serialize for Query {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        (self.text(), self.at()).serialize(to)
    }
}

impl<'de> Deserialize<'de> for Query {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let (text, at): (String, _) = Deserialize::deserialize(from)?;
        Self::parse(&text, at).map_err(Error::custom)
    }
}

/// Stores an optional node as its number.
pub(super) mod node {
    use super::{Deserialize, Deserializer, Serialize, Serializer};
    use quorumscope_engine::model::protocol::NodeId;

    pub(crate) fn serialize<S: Serializer>(
        node: &Option<NodeId>,
        to: S,
    ) -> Result<S::Ok, S::Error> {
        node.map(|node| node.0).serialize(to)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(
        from: D,
    ) -> Result<Option<NodeId>, D::Error> {
        Ok(Option::deserialize(from)?.map(NodeId))
    }
}

/// Stores a JSON value as its text, because the storage format is not self-describing.
pub(super) mod json {
    use super::{Deserialize, Deserializer, Error, Serializer};
    use quorumscope_engine::base::json::parse;
    use serde_json::Value;

    pub(crate) fn serialize<S: Serializer>(value: &Value, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_str(&value.to_string())
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Value, D::Error> {
        parse(&String::deserialize(from)?).map_err(Error::custom)
    }
}
