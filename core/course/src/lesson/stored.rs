//! How the values that Serde cannot derive are stored in a [prebuilt](crate::prebuilt) lesson.

use super::Query;
use crate::glossary;
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// The identifier of a glossary term. Serde would borrow a field that is spelled as `&str`.
pub(super) type TermId = &'static str;

fn known_term<E: Error>(id: &str) -> Result<TermId, E> {
    let term = glossary::find(id).ok_or_else(|| E::custom(id))?;
    Ok(term.id)
}

pub(super) fn term<'de, D: Deserializer<'de>>(from: D) -> Result<TermId, D::Error> {
    known_term(&String::deserialize(from)?)
}

pub(super) fn terms<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<TermId>, D::Error> {
    let ids = Vec::<String>::deserialize(from)?;
    ids.iter().map(|id| known_term(id)).collect()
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

/// A node as its number.
pub(super) mod node {
    use super::{Deserialize, Deserializer, Serialize, Serializer};
    use quorumscope_engine::model::protocol::NodeId;

    pub(crate) fn serialize<S: Serializer>(
        node: &Option<NodeId>,
        to: S,
    ) -> Result<S::Ok, S::Error> {
        node.map(|it| it.0).serialize(to)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(
        from: D,
    ) -> Result<Option<NodeId>, D::Error> {
        Ok(Option::deserialize(from)?.map(NodeId))
    }
}

/// A JSON value as its text, because the format does not describe itself.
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
