//! The types with which a system declares its cases for the game "Find the traitor".
//!
//! In each case, the player sees the logs of some correct nodes, and looks for proof that another
//! node broke a rule. Some cases have no such proof, because a different run would have left the
//! same logs. A system supplies [`Template`]s that generate cases at random.

use crate::base::rng::{below, mix};
use serde_json::{Value, json};

/// The cases of one system. A system without any uses [`Cases::NONE`].
#[derive(Clone, Copy, Debug)]
pub struct Cases {
    /// The rules that a correct node obeys, and whose violation the player looks for.
    pub rules: &'static [&'static str],
    /// The levels, from easy to hard.
    pub levels: &'static [Level],
}

impl Cases {
    /// The declaration of a system that has no cases.
    pub const NONE: Self = Self {
        rules: &[],
        levels: &[],
    };
}

/// The templates for one level of difficulty.
///
/// The two lists decide only how cases are dealt. The auditor alone judges an answer.
#[derive(Clone, Copy, Debug)]
pub struct Level {
    /// The templates of cases whose logs hold a proof.
    pub provable: &'static [Template],
    /// The templates of cases whose logs hold no proof.
    pub unprovable: &'static [Template],
}

/// A function that generates one case of a certain kind at random.
pub type Template = fn(&mut Dice) -> Draft;

/// A case as a template has generated it.
#[derive(Clone, Debug)]
pub struct Draft {
    /// The scenario, without `protocol`, `audit` and `script`.
    pub setup: Value,
    /// The script of what really happens.
    pub script: Vec<Value>,
    /// For a case without a proof, the script of a run that leaves the same logs but has other
    /// traitors, or none.
    pub lookalike: Option<Vec<Value>>,
    /// The nodes that hand in their logs. They are correct in both runs.
    pub witnesses: Vec<u16>,
    /// The index of the case's level in [`Cases::levels`], if that differs from the level that
    /// lists its template.
    pub level: Option<usize>,
}

impl Draft {
    /// Creates a case in which the logs of `witnesses` prove an offence.
    #[must_use]
    pub fn provable(setup: Value, script: Vec<Value>, witnesses: &[u16]) -> Self {
        Self {
            setup,
            script,
            lookalike: None,
            witnesses: witnesses.to_vec(),
            level: None,
        }
    }

    /// Creates a case in which one of two scripts happens, chosen at random, and `witnesses` cannot
    /// tell which.
    #[must_use]
    pub fn either(
        dice: &mut Dice,
        setup: Value,
        mut scripts: [Vec<Value>; 2],
        witnesses: &[u16],
    ) -> Self {
        // Swap the scripts with a probability of one half.
        scripts.rotate_left(dice.below(2).into());
        let [script, lookalike] = scripts;
        Self::provable(setup, script, witnesses).resembling(lookalike)
    }

    /// Adds the script of another run that the logs do not rule out.
    #[must_use]
    pub fn resembling(self, lookalike: Vec<Value>) -> Self {
        Self {
            lookalike: Some(lookalike),
            ..self
        }
    }
}

/// A seeded random generator for the choices of one case.
#[derive(Clone, Debug)]
pub struct Dice(u64);

impl Dice {
    /// Creates a generator from a seed.
    #[must_use]
    pub const fn new(seed: u64) -> Self {
        Self(mix(seed))
    }

    /// Returns a random number from 0 to `bound - 1`.
    pub const fn below(&mut self, bound: u16) -> u16 {
        // Advance the state by the increment of SplitMix64.
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        below(mix(self.0), bound as u64) as u16
    }

    /// Returns one of `options` at random.
    pub fn pick<T: Clone>(&mut self, options: &[T]) -> T {
        options[usize::from(self.below(options.len() as u16))].clone()
    }

    /// Returns the nodes from `first` to `end - 1`, in random order.
    pub fn shuffled(&mut self, first: u16, end: u16) -> Vec<u16> {
        let mut nodes = Vec::from_iter(first..end);
        // The loop is a Fisher-Yates shuffle.
        for last in 1..nodes.len() {
            nodes.swap(last, self.below(last as u16 + 1).into());
        }
        nodes
    }

    /// Returns a random fault after which nothing arrives from the correct `node`: a crash, failed
    /// links or very slow links.
    pub fn silence(&mut self, node: u16, at_ms: u32) -> Value {
        match self.below(3) {
            0 => json!({ "at_ms": at_ms, "do": "crash", "node": node }),
            1 => json!({ "at_ms": at_ms, "do": "cut", "from": node }),
            _ => json!({ "at_ms": at_ms, "do": "slow", "from": node, "extra_ms": 60_000 }),
        }
    }
}

/// Returns the script action that makes a node Byzantine. `arguments` is a JSON object with the
/// action's further fields.
#[must_use]
pub fn corrupt(node: u16, behaviour: &str, mut arguments: Value) -> Value {
    arguments["do"] = "corrupt".into();
    arguments["node"] = node.into();
    arguments["behaviour"] = behaviour.into();
    arguments
}
