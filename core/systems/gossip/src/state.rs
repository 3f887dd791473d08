//! The state of a replica, and the update and merge rules of the six data types.
//!
//! A `State` has two parts: the payload of its data type, and the sorted list of the updates that
//! it reflects. The value that a read returns is derived from the payload. The list tells nodes
//! whether a message brought news, and tells the checkers which replicas ought to agree.
//!
//! States are immutable. An update or a merge creates a new state, so nodes, messages and checkers
//! can share one copy.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/gossip.md`.

use crate::flaw;
use crate::node::Context;
use crate::spec::settings::DataType;
use crate::value::{Element, Value};
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::model::protocol::{Label, NodeId};
use quorumscope_engine::skips;
use serde_json::Value as Json;
use std::fmt;

/// The cap on a counter's entries. Entries keep growing under the bug `sum-merge`, and the cap
/// keeps their sum exact in JSON.
const MAX_ENTRY: i64 = 999_999_999_999;

/// Identifies an update. `i.j` is the j-th update that node i made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct UpdateId {
    pub(crate) node: NodeId,
    pub(crate) serial: u32,
}

impl UpdateId {
    /// Returns a number that is unique to this update.
    pub(crate) fn key(self) -> u64 {
        u64::from(self.node.0) << 32 | u64::from(self.serial)
    }
}

impl fmt::Display for UpdateId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.node, self.serial)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Operation {
    Increment(u32),
    Decrement(u32),
    /// Assigns an element to a register. The number is the timestamp's counter, if the script gives
    /// one.
    Assign(Element, Option<u32>),
    Add(Element),
    Remove(Element),
}

/// The positive entries of a counter, in the order of their nodes.
pub(crate) type Entries = Vec<(NodeId, i64)>;

/// The value of a last-writer-wins register, with its timestamp `(counter, node)`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Assignment {
    pub(crate) counter: u32,
    pub(crate) node: NodeId,
    element: Element,
}

/// What an observed-remove set stores for a tag.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Tagged {
    pub(crate) has_tombstone: bool,
    pub(crate) element: Element,
}

/// The part of a replica's state that is specific to its data type.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Payload {
    /// A counter's increments and decrements, each by node.
    Counter(Entries, Entries),
    Register(Option<Assignment>),
    /// The assignments that no other has replaced, in the order of their identifiers.
    MvRegister(Vec<(UpdateId, Element)>),
    /// The tags of an observed-remove set, sorted by ID.
    OrSet(Vec<(UpdateId, Tagged)>),
    /// The operations of a naive set, in the order in which this replica applied them.
    NaiveSet(Vec<(UpdateId, Operation)>),
}

/// Everything that a replica stores and sends. An update or a merge creates a new state.
#[derive(Debug, PartialEq, Eq)]
pub struct State {
    /// A hash of `seen`.
    pub(crate) fingerprint: u64,
    pub(crate) value: Value,
    /// The digest of `value`.
    pub(crate) digest: u64,
    /// The IDs of the updates that this state reflects, sorted [3].
    pub(crate) seen: Vec<UpdateId>,
    pub(crate) payload: Payload,
}

impl State {
    pub(crate) fn initial(data_type: DataType) -> Self {
        let payload = match data_type {
            DataType::GCounter | DataType::PnCounter => Payload::Counter(Vec::new(), Vec::new()),
            DataType::LwwRegister => Payload::Register(None),
            DataType::MvRegister => Payload::MvRegister(Vec::new()),
            DataType::OrSet => Payload::OrSet(Vec::new()),
            DataType::NaiveSet => Payload::NaiveSet(Vec::new()),
        };
        Self::new(Vec::new(), payload)
    }

    fn new(seen: Vec<UpdateId>, payload: Payload) -> Self {
        debug_assert!(seen.is_sorted_by(|a, b| a < b), "an update is seen once");
        let hash = |id: &UpdateId| mix(id.key());
        let value = payload.value();
        // The fingerprint is a sum of hashes, one for each update.
        Self {
            fingerprint: seen.iter().map(hash).fold(0, u64::wrapping_add),
            digest: value.digest(),
            value,
            seen,
            payload,
        }
    }

    /// Returns the label that messages and claims about this state carry in the trace.
    pub(crate) fn label(&self) -> Label {
        Label {
            digest: self.digest,
            ..Label::default()
        }
    }

    pub(crate) fn has_seen(&self, id: UpdateId) -> bool {
        self.seen.binary_search(&id).is_ok()
    }

    /// Returns an update that `other` has seen and this state has not, if there is one.
    pub(crate) fn missing_from(&self, other: &Self) -> Option<UpdateId> {
        if self.fingerprint == other.fingerprint {
            return None;
        }
        other.seen.iter().copied().find(|id| !self.has_seen(*id))
    }

    /// Returns the state that results from a local update [3].
    pub(crate) fn updated(&self, id: UpdateId, operation: Operation, context: &Context) -> Self {
        debug_assert!(!self.has_seen(id), "update identifiers are unique");
        let mut payload = self.payload.clone();
        match (&mut payload, operation) {
            (Payload::Counter(entries, _), Operation::Increment(amount))
            | (Payload::Counter(_, entries), Operation::Decrement(amount)) => {
                let is_shared = skips!(context, flaw::ONE_ENTRY, id.node.0 > 0, [amount]);
                let entry = if is_shared { NodeId(0) } else { id.node };
                *entries = merge_maps(entries, &[(entry, amount.into())], add);
            }
            (Payload::Register(held), Operation::Assign(element, counter)) => {
                let written = Assignment {
                    counter: counter.unwrap_or(1 + held.map_or(0, |assignment| assignment.counter)),
                    node: id.node,
                    element,
                };
                *held = Some(held.map_or(written, |held| later(held, written, context)));
            }
            (Payload::MvRegister(versions), Operation::Assign(element, _)) => {
                *versions = vec![(id, element)];
            }
            (Payload::OrSet(tags), Operation::Add(element)) => {
                let has_tombstone = false;
                *tags = merge_maps(
                    tags,
                    &[(
                        id,
                        Tagged {
                            has_tombstone,
                            element,
                        },
                    )],
                    Ord::max,
                );
            }
            (Payload::OrSet(tags), Operation::Remove(element)) => {
                remove_observed(tags, element, context);
            }
            (Payload::NaiveSet(applied), _) => applied.push((id, operation)),
            _ => debug_assert!(false, "the parser accepts only the type's operations"),
        }
        Self::new(union(&self.seen, &[id]), payload)
    }

    /// Merges a received state with this one [5 to 9]. Returns `None` if the merge changes nothing.
    pub(crate) fn merged(&self, other: &Self, context: &Context) -> Option<Self> {
        // Merging equal states changes nothing, except with the bug `sum-merge`, which adds them
        // up.
        if self == other && !context.flawed(flaw::SUM_MERGE) {
            return None;
        }
        let payload = match (&self.payload, &other.payload) {
            (Payload::Counter(up, down), Payload::Counter(other_up, other_down)) => {
                let combine = |own: i64, received: i64| {
                    if skips!(
                        context,
                        flaw::SUM_MERGE,
                        [own = own as u64, received = received as u64]
                    ) {
                        add(own, received)
                    } else {
                        own.max(received)
                    }
                };
                Payload::Counter(
                    merge_maps(up, other_up, combine),
                    merge_maps(down, other_down, combine),
                )
            }
            (&Payload::Register(Some(own)), &Payload::Register(Some(received))) => {
                Payload::Register(Some(later(own, received, context)))
            }
            (Payload::Register(own), Payload::Register(received)) => {
                Payload::Register(own.or(*received))
            }
            (Payload::MvRegister(own), Payload::MvRegister(received)) => {
                let mut versions = merge_maps(own, received, |own, _| own);
                versions.retain(|(id, _)| !self.has_replaced(*id) && !other.has_replaced(*id));
                Payload::MvRegister(versions)
            }
            (Payload::OrSet(own), Payload::OrSet(received)) => {
                // `Tagged` is ordered by `has_tombstone` first, so the maximum keeps a tombstone.
                Payload::OrSet(merge_maps(own, received, Ord::max))
            }
            (Payload::NaiveSet(own), Payload::NaiveSet(received)) => {
                let unseen = received.iter().filter(|(id, _)| !self.has_seen(*id));
                Payload::NaiveSet(own.iter().chain(unseen).copied().collect())
            }
            _ => return None,
        };
        Some(Self::new(union(&self.seen, &other.seen), payload)).filter(|merged| merged != self)
    }

    /// Returns whether a multi-value register has seen the assignment `id` but no longer holds it
    /// [9].
    fn has_replaced(&self, id: UpdateId) -> bool {
        matches!(&self.payload, Payload::MvRegister(versions)
            if self.has_seen(id) && versions.binary_search_by_key(&id, |version| version.0).is_err())
    }

    /// Returns the state as reports and the inspector show it.
    pub(crate) fn to_json(&self) -> Json {
        let mut json = object!({ "value": self.value.to_json(), "seen": self.seen.len() });
        match &self.payload {
            Payload::Counter(up, down) => {
                for (name, entries) in [("increments", up), ("decrements", down)] {
                    json[name] = entries
                        .iter()
                        .map(|(node, count)| (node.to_string(), *count))
                        .collect();
                }
            }
            Payload::Register(held) => {
                json["timestamp"] = held
                    .map(|assignment| vec![assignment.counter, assignment.node.0.into()])
                    .into();
            }
            Payload::MvRegister(versions) => {
                json["tags"] = versions.iter().map(|(id, _)| id.to_string()).collect();
            }
            Payload::OrSet(tags) => {
                for (name, has_tombstone) in [("tags", false), ("tombstones", true)] {
                    let chosen = tags
                        .iter()
                        .filter(|(_, tagged)| tagged.has_tombstone == has_tombstone);
                    json[name] = chosen.map(|(id, _)| id.to_string()).collect();
                }
            }
            Payload::NaiveSet(_) => {}
        }
        json
    }
}

impl Payload {
    /// Computes the value that a read of this payload returns.
    fn value(&self) -> Value {
        let sum = |entries: &Entries| entries.iter().map(|entry| entry.1).sum::<i64>();
        match self {
            Self::Counter(up, down) => Value::Count(sum(up) - sum(down)),
            Self::Register(held) => Value::Register(held.map(|assignment| assignment.element)),
            Self::MvRegister(versions) => Value::set(versions.iter().map(|version| version.1)),
            Self::OrSet(tags) => {
                let present = tags.iter().filter(|(_, tagged)| !tagged.has_tombstone);
                Value::set(present.map(|(_, tagged)| tagged.element))
            }
            Self::NaiveSet(applied) => {
                let mut present = Vec::new();
                for (_, operation) in applied {
                    match *operation {
                        Operation::Add(element) => present.push(element),
                        Operation::Remove(element) => present.retain(|member| *member != element),
                        _ => {}
                    }
                }
                Value::set(present.into_iter())
            }
        }
    }
}

fn add(entry: i64, amount: i64) -> i64 {
    (entry + amount).min(MAX_ENTRY)
}

/// Returns the assignment with the higher timestamp. If the counters are equal, the higher node
/// wins [6].
fn later(own: Assignment, received: Assignment, context: &Context) -> Assignment {
    let wins_tie = received.counter == own.counter
        && received.node > own.node
        && !skips!(
            context,
            flaw::NO_TIE_BREAK,
            [
                own = own.element.name(),
                received = received.element.name(),
                counter = own.counter
            ]
        );
    if received.counter > own.counter || wins_tie {
        received
    } else {
        own
    }
}

/// Removes an element from an observed-remove set, by giving a tombstone to each of its tags that
/// this replica holds [7].
fn remove_observed(tags: &mut Vec<(UpdateId, Tagged)>, element: Element, context: &Context) {
    let is_present = tags.iter().any(|(_, tagged)| tagged.element == element);
    if skips!(
        context,
        flaw::NO_TOMBSTONES,
        is_present,
        [element = element.name()]
    ) {
        tags.retain(|(_, tagged)| tagged.element != element);
    }
    for (_, tagged) in tags {
        tagged.has_tombstone |= tagged.element == element;
    }
}

fn union(left: &[UpdateId], right: &[UpdateId]) -> Vec<UpdateId> {
    merge_sorted(left, right, |id| id, |id, _| id)
}

/// Merges two sorted lists of key-value pairs, and combines the values of equal keys.
fn merge_maps<K: Copy + Ord, V: Copy>(
    left: &[(K, V)],
    right: &[(K, V)],
    combine: impl Fn(V, V) -> V,
) -> Vec<(K, V)> {
    merge_sorted(
        left,
        right,
        |entry| entry.0,
        |a, b| (a.0, combine(a.1, b.1)),
    )
}

/// Merges two lists that are sorted by `key`, and combines items with equal keys.
fn merge_sorted<T: Copy, K: Ord>(
    left: &[T],
    right: &[T],
    key: impl Fn(T) -> K,
    combine: impl Fn(T, T) -> T,
) -> Vec<T> {
    let mut merged = Vec::with_capacity(left.len().max(right.len()));
    let mut right = right.iter().copied().peekable();
    for &item in left {
        while let Some(lower) = right.next_if(|next| key(*next) < key(item)) {
            merged.push(lower);
        }
        let equal = right.next_if(|next| key(*next) == key(item));
        merged.push(equal.map_or(item, |matching| combine(item, matching)));
    }
    merged.extend(right);
    merged
}
