//! The workloads, which define the requests that clients send and the replies that the user's
//! program must give.
//!
//! Clients use this module to build requests, and checkers use it to find the argument of a request
//! and the result in a reply.

use quorumscope_engine::base::rng::{below, mix};
use quorumscope_engine::scenario::Scenario;
use serde_json::{Value, json};

/// The number of distinct values of a `lin-kv` key. With few values, a compare-and-set often succeeds.
const REGISTER_VALUES: u64 = 5;

/// The service that the program must provide.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Workload {
    Echo,
    UniqueIds,
    Broadcast,
    GSet,
    GCounter,
    PnCounter,
    LinKv,
    Consensus,
    Mutex,
    ByzantineBroadcast,
}

/// The random choices from which one request is built.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Choices {
    /// Whether to read, if the workload has reads.
    pub(crate) read: bool,
    pub(crate) key: u32,
    pub(crate) bits: u64,
}

impl Workload {
    /// Returns the workload with this `type`. An unknown name gives `Echo`.
    pub(crate) fn named(name: &str) -> Self {
        match name {
            "unique-ids" => Self::UniqueIds,
            "broadcast" => Self::Broadcast,
            "g-set" => Self::GSet,
            "g-counter" => Self::GCounter,
            "pn-counter" => Self::PnCounter,
            "lin-kv" => Self::LinKv,
            "consensus" => Self::Consensus,
            "mutex" => Self::Mutex,
            "byzantine-broadcast" => Self::ByzantineBroadcast,
            _ => Self::Echo,
        }
    }

    pub(crate) fn of(scenario: &Scenario) -> Self {
        Self::named(scenario.workload.name("type").unwrap_or_default())
    }

    /// Returns the types of the workload's requests.
    pub(crate) const fn request_types(self) -> &'static [&'static str] {
        match self {
            Self::Echo => &["echo"],
            Self::UniqueIds => &["generate"],
            Self::Broadcast | Self::ByzantineBroadcast => &["broadcast", "read"],
            Self::GSet | Self::GCounter | Self::PnCounter => &["add", "read"],
            Self::LinKv => &["read", "write", "cas"],
            Self::Consensus => &["propose"],
            Self::Mutex => &["acquire", "release"],
        }
    }

    pub(crate) const fn is_set(self) -> bool {
        matches!(self, Self::Broadcast | Self::GSet)
    }

    pub(crate) const fn is_counter(self) -> bool {
        matches!(self, Self::GCounter | Self::PnCounter)
    }

    /// Returns whether the workload's clients both read and update.
    pub(crate) const fn has_reads(self) -> bool {
        self.is_set() || self.is_counter() || matches!(self, Self::LinKv | Self::ByzantineBroadcast)
    }

    /// Builds the body of a probe that updates.
    ///
    /// In `lin-kv`, the probe stores a value that no other request has, so that no request of
    /// unknown outcome can explain a stale read. It is a compare-and-set if a value is `expected`,
    /// and otherwise a write.
    pub(crate) fn probing_update(
        self,
        choices: Choices,
        unique: u64,
        expected: Option<&Value>,
    ) -> Value {
        let key = choices.key;
        let fresh = REGISTER_VALUES + unique;
        match (self, expected) {
            (Self::LinKv, None) => json!({ "type": "write", "key": key, "value": fresh }),
            (Self::LinKv, Some(from)) => {
                json!({ "type": "cas", "key": key, "from": from, "to": fresh })
            }
            _ => self.request(choices, unique),
        }
    }

    /// Builds the body of a request. `unique` is a number that no other request of the run has.
    pub(crate) fn request(self, Choices { read, key, bits }: Choices, unique: u64) -> Value {
        // Derive several independent random numbers from the same bits, one for each index.
        let draw = |index, bound| below(mix(bits.wrapping_add(index)), bound).cast_signed();
        let value = |index| draw(index, REGISTER_VALUES);
        let heads = draw(0, 2) == 0;
        let delta = 1 + draw(1, 5);
        match self {
            Self::Echo => json!({ "type": "echo", "echo": format!("hello {unique}") }),
            Self::UniqueIds => json!({ "type": "generate" }),
            Self::Consensus => json!({ "type": "propose", "value": unique }),
            Self::Mutex => json!({ "type": "acquire" }),
            Self::LinKv if read => json!({ "type": "read", "key": key }),
            Self::LinKv if heads => json!({ "type": "write", "key": key, "value": value(1) }),
            Self::LinKv => json!({ "type": "cas", "key": key, "from": value(1), "to": value(2) }),
            _ if read => json!({ "type": "read" }),
            Self::Broadcast => json!({ "type": "broadcast", "message": unique }),
            Self::ByzantineBroadcast => {
                json!({ "type": "broadcast", "id": unique, "message": 100 + draw(1, 900) })
            }
            Self::GSet => json!({ "type": "add", "element": unique }),
            Self::PnCounter if heads => json!({ "type": "add", "delta": -delta }),
            Self::GCounter | Self::PnCounter => json!({ "type": "add", "delta": delta }),
        }
    }

    /// Returns the value that a request submits, if any.
    pub(crate) fn argument(self, request: &Value) -> Option<&Value> {
        request.get(match (self, request["type"].as_str()?) {
            (Self::Broadcast | Self::ByzantineBroadcast, "broadcast") => "message",
            (Self::GSet, "add") => "element",
            (Self::GCounter | Self::PnCounter, "add") => "delta",
            (Self::LinKv, "write") | (Self::Consensus, "propose") => "value",
            (Self::LinKv, "cas") => "to",
            _ => return None,
        })
    }

    /// Returns the field that holds the result in a reply to this type of request, if there is one.
    pub(crate) fn result_field(self, request_type: &str) -> Option<&'static str> {
        match request_type {
            _ if !self.request_types().contains(&request_type) => None,
            "echo" => Some("echo"),
            "generate" => Some("id"),
            "read" if matches!(self, Self::Broadcast | Self::ByzantineBroadcast) => {
                Some("messages")
            }
            "read" | "propose" => Some("value"),
            _ => None,
        }
    }
}
