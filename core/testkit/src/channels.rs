//! Helpers for the tests of FIFO channels and of the systems that use them.

use crate::finish;
use quorumscope_engine::analysis::verdict::{Status, verdicts};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::registry::presets::find;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use serde_json::{Value, json};

/// Returns the scenario of the preset with this name.
pub fn preset(name: &str) -> Scenario {
    find(name).expect("a preset").scenario()
}

/// Runs a scenario to its end, and records every event.
pub fn recorded(scenario: &Scenario) -> Box<dyn World> {
    let mut world = open(scenario);
    world.record(true);
    finish(world.as_mut());
    world
}

/// Runs a preset until `ms`, and records every event.
pub fn at(name: &str, ms: u64) -> Box<dyn World> {
    let mut world = open(&preset(name));
    world.record(true);
    world.run_until(Time(ms * 1000), u64::MAX);
    world
}

/// Merges the fields of `more` into `object`, recursively; `latency` is replaced as a whole.
pub fn with(mut object: Value, more: &Value) -> Value {
    for (name, value) in more.as_object().expect("an object") {
        object[name] = if object[name].is_object() && name != "latency" {
            with(object[name].take(), value)
        } else {
            value.clone()
        };
    }
    object
}

/// Returns the path of the field for which the parser rejects a document. Panics if the document is
/// valid.
pub fn rejected_field(document: &Value) -> String {
    let problem = Scenario::from_value(document).err();
    let problem = problem.unwrap_or_else(|| panic!("accepted: {document}"));
    problem.path.clone()
}

/// Returns a letter for each property: `h` if it holds, `v` if it is violated, and `n` if it is not
/// checked. The letter is a capital if the property is guaranteed.
pub fn verdict_letters(world: &dyn World) -> String {
    let verdict_letters = verdicts(world).into_iter().map(|verdict| {
        let letter = match verdict.status {
            Status::Holds => 'h',
            Status::Violated => 'v',
            Status::NotChecked(_) => 'n',
        };
        if verdict.given.is_guaranteed() {
            letter.to_ascii_uppercase()
        } else {
            letter
        }
    });
    verdict_letters.collect()
}

/// Returns the values shown in the run's `Headline`.
pub fn figures(world: &dyn World) -> Vec<String> {
    let figures = world.visuals().headline().figures.into_iter();
    figures.map(|figure| figure.value.full).collect()
}

/// Returns the distinct labels of the messages in flight, sorted.
pub fn labels(world: &dyn World) -> Vec<String> {
    let mut texts = Vec::new();
    world.in_flight(&mut |flight| texts.push(world.visuals().label(&flight.transit).text.full));
    texts.sort();
    texts.dedup();
    texts
}

/// A small random number generator, whose choices are reproducible from its seed.
pub struct SimpleRng(pub u64);

impl SimpleRng {
    /// Returns a random number below `bound`.
    pub fn below(&mut self, bound: u64) -> u64 {
        self.0 = (self.0 ^ self.0 >> 29).wrapping_add(0x9e37_79b9_7f4a_7c15);
        self.0 = self.0.wrapping_mul(0xbf58_476d_1ce4_e5b9);
        (self.0 >> 33) % bound
    }

    /// Returns a random element of `all`.
    pub fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len() as u64) as usize]
    }

    /// Returns up to `max_count` random faults that begin in the first 300 ms. `fault_types` is a
    /// constant such as [`DELAYS`].
    pub fn faults(
        &mut self,
        nodes: u64,
        kinds: &[&str],
        fault_types: u64,
        max_count: u64,
    ) -> Vec<Value> {
        let count = self.below(max_count + 1);
        (0..count)
            .map(|_| self.fault(nodes, kinds, fault_types))
            .collect()
    }

    /// Returns a random fault among the first `fault_types` types. The constants below depend on
    /// the order of the types.
    fn fault(&mut self, nodes: u64, kinds: &[&str], fault_types: u64) -> Value {
        let at = self.below(300);
        let span = 1 + self.below(150);
        let from = self.below(nodes);
        // The recipient differs from the sender, unless there is only one node.
        let to = (from + 1 + self.below(nodes.max(2) - 1)) % nodes;
        let kind = self.pick(kinds);
        let until = at + 1 + self.below(150);
        let message = 1 + self.below(25);
        let mut fault = match self.below(fault_types) {
            0 => json!({ "do": "slow", "from": from, "kinds": [kind], "extra_ms": span }),
            1 => json!({ "do": "reorder", "from": from, "spread_ms": span }),
            2 => json!({ "do": "cut", "from": from, "to": to, "hold": true }),
            3 => json!({ "do": "cut", "from": from, "to": to, "hold": true, "kinds": [kind] }),
            4 => json!({ "do": "isolate", "node": from, "hold": true }),
            5 => json!({ "do": "cut", "from": from, "to": to }),
            6 => json!({ "do": "omit", "node": from, "per_mille": 400 }),
            7 => json!({ "do": "duplicate", "from": from, "per_mille": 600 }),
            8 => {
                json!({ "do": "tamper", "message": message, "to": to, "how": "delay", "extra_ms": span })
            }
            9 => {
                json!({ "do": "tamper", "message": message, "to": to, "how": self.pick(&["drop", "duplicate"]) })
            }
            10 => json!({ "do": "crash", "node": from }),
            11 => json!({ "do": "restart", "node": from }),
            _ => {
                json!({ "do": "restart", "node": from, "keeps": self.pick(&["stale", "nothing"]) })
            }
        };
        fault["at_ms"] = at.into();
        if !["tamper", "crash", "restart"]
            .iter()
            .any(|name| fault["do"] == *name)
        {
            fault["until_ms"] = until.into();
        }
        fault
    }
}

/// The fault types of [`SimpleRng::faults`] that only delay messages.
pub const DELAYS: u64 = 5;
/// The fault types in [`DELAYS`], and those that drop messages when they are sent.
pub const LOSSES: u64 = 7;
/// All fault types except the loss of disk contents.
pub const DISKS_INTACT: u64 = 12;
/// All fault types.
pub const ANY: u64 = 13;
