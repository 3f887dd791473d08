//! A message, which is a JSON body, and the names by which messages address nodes.

use quorumscope_engine::base::rng::mix;
use quorumscope_engine::model::protocol::{Label, Message, NodeId};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_sandbox::{Address, Service};
use serde_json::{Deserializer, Value};
use std::rc::Rc;

/// A message between any two nodes.
#[derive(Clone, Debug)]
pub(crate) struct Msg {
    /// The `type` field of the body.
    pub(crate) kind: Rc<str>,
    /// The body, as JSON text.
    pub(crate) body: Rc<str>,
    /// The message's `src`, if that is not the sending node: a service, or the client of a
    /// forwarded request.
    pub(crate) src: Option<Address>,
    /// The service to which the message goes, if any.
    pub(crate) service: Option<Service>,
    /// Whether a service has answered from an outdated state. Programs are not told.
    pub(crate) is_stale: bool,
}

impl Msg {
    pub(crate) const fn new(kind: Rc<str>, body: Rc<str>) -> Self {
        Self {
            kind,
            body,
            src: None,
            service: None,
            is_stale: false,
        }
    }

    pub(crate) fn of(body: &Value) -> Self {
        let kind = body["type"].as_str().unwrap_or_default();
        Self::new(kind.into(), body.to_string().into())
    }

    /// Returns the sender that the recipient sees, if the message comes from the node `from`.
    pub(crate) fn src(&self, membership: &Membership, from: NodeId) -> Address {
        self.src.unwrap_or_else(|| address(membership, from))
    }
}

impl Message for Msg {
    /// Returns a placeholder. The run numbers the kinds by their names instead.
    fn kind(&self) -> usize {
        usize::from(crate::kinds::index::ECHO)
    }

    fn kind_name(&self) -> Option<&str> {
        Some(&self.kind)
    }

    fn service(&self) -> Option<&str> {
        self.service.map(Service::name)
    }

    /// Returns a label whose digest covers the body, the `src` and the service, so that the trace
    /// hash depends on all three.
    fn label(&self) -> Label {
        let src = self
            .src
            .map(|address| address.to_string())
            .unwrap_or_default();
        let parts = [&*self.body, &src, self.service().unwrap_or_default()];
        let bytes = parts.into_iter().flat_map(str::bytes);
        let digest = bytes.fold(0, |hash, byte| mix(hash ^ u64::from(byte)));
        Label {
            digest,
            ..Label::default()
        }
    }

    fn contents(&self) -> Value {
        parsed(&self.body)
    }
}

/// Parses a JSON text that the sandbox or the scenario parser has already accepted.
pub(crate) fn parsed(text: &str) -> Value {
    text.parse().unwrap_or_default()
}

/// Returns the fields of a JSON object in the order of its text, each with the text of its value.
/// The object must have no white space.
pub(crate) fn fields_in_order(mut text: &str) -> impl Iterator<Item = (String, &str)> {
    // Each name and each value follows one character: a brace, a colon or a comma.
    let mut next = move || {
        let rest = text.get(1..)?;
        let mut values = Deserializer::from_str(rest).into_iter::<Value>();
        let value = values.next()?.ok()?;
        let (read, unread) = rest.split_at(values.byte_offset());
        text = unread;
        Some((value, read))
    };
    // Read two JSON values for each field: its name, and then its value.
    std::iter::from_fn(move || Some((next()?.0.as_str()?.to_owned(), next()?.1)))
}

/// Returns the name by which messages address a server or a client, such as `n0` or `c0`.
pub(crate) fn address(membership: &Membership, node: NodeId) -> Address {
    match node.0.checked_sub(membership.servers()) {
        Some(client) => Address::Client(client.into()),
        None => Address::Server(node.0.into()),
    }
}

/// Returns the node at an address, as the inverse of [`address`]. A service has no fixed number:
/// see [`Message::service`].
pub(crate) const fn node_at(membership: &Membership, address: Address) -> NodeId {
    match address {
        Address::Server(index) => NodeId(index as u16),
        Address::Client(index) => NodeId(membership.servers() + index as u16),
        Address::Service(_) => NodeId(u16::MAX),
    }
}
