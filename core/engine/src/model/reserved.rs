//! Typed access to the reserved entries of [`Args`], whose keys begin with `$`.
//!
//! `Scenario`, `FaultAssumptions` and `FaultInjection` have only public fields, so a new field would
//! break struct literals in other programs. These entries take the place of such fields. No
//! parameter's name begins with `$`, and no document contains them. Do not add keys: new state
//! belongs in a type that can grow.

use crate::model::knob::{Args, Value, interned};
use crate::model::protocol::NodeId;
use std::marker::PhantomData;

// In the settings of a `Scenario`.
pub(crate) const FIFO: Key<bool> = Key::new("$fifo");
pub(crate) const TITLE: Key<String> = Key::new("$title");
pub(crate) const DESCRIPTION: Key<String> = Key::new("$description");
/// The texts of all notes, concatenated.
pub(crate) const NOTE_TEXTS: Key<String> = Key::new("$note_texts");
/// Three numbers for each note: its time in microseconds, 1 if it pauses, and its length in bytes.
pub(crate) const NOTE_INDEX: Key<Vec<i64>> = Key::new("$note_index");

// In the workload of `FaultAssumptions`.
/// A bit for each `FaultEffect`.
pub(crate) const EFFECTS: Key<i64> = Key::new("$effects");
pub(crate) const CRASHED: Key<Vec<NodeId>> = Key::new("$crashed");
pub(crate) const DOWN: Key<Vec<NodeId>> = Key::new("$down");
pub(crate) const ACTORS: Key<Vec<NodeId>> = Key::new("$actors");

/// The key of a reserved entry that holds a `T`.
pub(crate) struct Key<T>(&'static str, PhantomData<T>);

impl<T> Key<T> {
    const fn new(name: &'static str) -> Self {
        Self(name, PhantomData)
    }

    pub(crate) fn is_set(&self, args: &Args) -> bool {
        args.0.contains_key(self.0)
    }

    pub(crate) fn remove(self, args: &mut Args) {
        args.0.remove(self.0);
    }
}

impl Key<bool> {
    pub(crate) fn get(self, args: &Args) -> Option<bool> {
        match args.0.get(self.0) {
            Some(Value::Flag(flag)) => Some(*flag),
            _ => None,
        }
    }

    pub(crate) fn set(self, args: &mut Args, flag: bool) {
        args.0.insert(self.0, Value::Flag(flag));
    }
}

impl Key<i64> {
    pub(crate) fn get(self, args: &Args) -> Option<i64> {
        args.number(self.0)
    }

    pub(crate) fn set(self, args: &mut Args, number: i64) {
        args.0.insert(self.0, Value::Number(number));
    }
}

impl Key<Vec<NodeId>> {
    pub(crate) fn get(self, args: &Args) -> Option<&[NodeId]> {
        match args.0.get(self.0) {
            Some(Value::Nodes(nodes)) => Some(nodes),
            _ => None,
        }
    }

    pub(crate) fn set(self, args: &mut Args, nodes: Vec<NodeId>) {
        args.0.insert(self.0, Value::Nodes(nodes));
    }
}

/// An empty list has no entry.
impl Key<Vec<i64>> {
    pub(crate) fn get(self, args: &Args) -> &[i64] {
        args.numbers(self.0)
    }

    pub(crate) fn set(self, args: &mut Args, numbers: Vec<i64>) {
        match numbers.is_empty() {
            true => args.0.remove(self.0),
            false => args.0.insert(self.0, Value::Numbers(numbers)),
        };
    }
}

/// Text is stored as code points, because the strings in a [`Value`] are never freed.
impl Key<String> {
    pub(crate) fn get(self, args: &Args) -> String {
        let mut text = String::new();
        for code in args.numbers(self.0) {
            text.push(char::from_u32(*code as u32).unwrap_or_default());
        }
        text
    }

    pub(crate) fn set(self, args: &mut Args, text: &str) {
        let mut codes = Vec::new();
        for character in text.chars() {
            codes.push(character as i64);
        }
        Key::<Vec<i64>>::new(self.0).set(args, codes);
    }
}

/// The original arguments of a `FaultInjection`, saved when a run resolves names such as `"leader"`
/// to actual nodes.
pub(crate) mod unbound {
    use super::{Args, Value, interned};

    pub(crate) fn get<'a>(args: &'a Args, parameter: &str) -> Option<&'a Value> {
        args.0.get(key(parameter))
    }

    pub(crate) fn set(args: &mut Args, parameter: &str, value: Value) {
        args.0.insert(key(parameter), value);
    }

    /// Whether any parameter has a saved original value.
    pub(crate) fn any(args: &Args) -> bool {
        first(args).is_some()
    }

    /// Moves all saved original values back to their parameters.
    pub(crate) fn restore(args: &mut Args) {
        while let Some((key, parameter)) = first(args)
            && let Some(value) = args.0.remove(key)
        {
            args.0.insert(parameter, value);
        }
    }

    fn key(parameter: &str) -> &'static str {
        interned(&format!("${parameter}"))
    }

    /// The first reserved key, and its parameter.
    fn first(args: &Args) -> Option<(&'static str, &'static str)> {
        let mut keys = args.0.keys();
        keys.find_map(|key| Some((*key, key.strip_prefix('$')?)))
    }
}
