//! The cases of the game "Find the traitor", as a system declares them.

use crate::base::rng::{below, mix};
use serde_json::{Value, json};

/// A system's cases. One without any has [`Cases::NONE`].
#[derive(Clone, Copy, Debug)]
pub struct Cases {
    /// The rules that a correct node keeps, and whose breach the player looks for.
    pub rules: &'static [&'static str],
    /// The levels, from easy to hard.
    pub levels: &'static [Level],
}

impl Cases {
    /// No cases.
    pub const NONE: Self = Self {
        rules: &[],
        levels: &[],
    };
}

/// The kinds of case of one difficulty. The two lists only decide how cases are dealt: the auditor
/// alone judges an answer.
#[derive(Clone, Copy, Debug)]
pub struct Level {
    /// Those whose logs hold a proof.
    pub provable: &'static [Template],
    /// Those whose logs hold none.
    pub unprovable: &'static [Template],
}

/// Draws one case of a kind.
pub type Template = fn(&mut Dice) -> Draft;

/// A case as a template has drawn it.
#[derive(Clone, Debug)]
pub struct Draft {
    /// The scenario, without `protocol`, `audit` and `script`.
    pub setup: Value,
    /// What really happens.
    pub script: Vec<Value>,
    /// If there is no proof: the script of a run with other traitors, or none, and the same logs.
    pub lookalike: Option<Vec<Value>>,
    /// The nodes that hand in their logs. They are correct in both runs.
    pub witnesses: Vec<u16>,
    /// Its index in [`Cases::levels`], if that differs from the level that lists its template.
    pub level: Option<usize>,
}

impl Draft {
    /// A case in which the logs of `witnesses` prove an offence.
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

    /// A case in which one of two scripts happens, and `witnesses` cannot tell which.
    #[must_use]
    pub fn either(
        dice: &mut Dice,
        setup: Value,
        mut scripts: [Vec<Value>; 2],
        witnesses: &[u16],
    ) -> Self {
        scripts.rotate_left(dice.below(2).into());
        let [script, lookalike] = scripts;
        Self::provable(setup, script, witnesses).resembling(lookalike)
    }

    /// The same case, with a run that the logs do not rule out.
    #[must_use]
    pub fn resembling(self, lookalike: Vec<Value>) -> Self {
        Self {
            lookalike: Some(lookalike),
            ..self
        }
    }
}

/// The random choices of one case.
#[derive(Clone, Debug)]
pub struct Dice(u64);

impl Dice {
    /// The choices that follow from a seed.
    #[must_use]
    pub const fn new(seed: u64) -> Self {
        Self(mix(seed))
    }

    /// A number from 0 to `bound` - 1.
    pub const fn below(&mut self, bound: u16) -> u16 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        below(mix(self.0), bound as u64) as u16
    }

    /// One of several options.
    pub fn pick<T: Clone>(&mut self, options: &[T]) -> T {
        options[usize::from(self.below(options.len() as u16))].clone()
    }

    /// The nodes from `first` to `end` - 1, in random order.
    pub fn shuffled(&mut self, first: u16, end: u16) -> Vec<u16> {
        let mut nodes = Vec::from_iter(first..end);
        for last in 1..nodes.len() {
            nodes.swap(last, self.below(last as u16 + 1).into());
        }
        nodes
    }

    /// A fault after which nothing from a correct `node` arrives: a crash, or failed or slow links.
    pub fn silence(&mut self, node: u16, at_ms: u32) -> Value {
        match self.below(3) {
            0 => json!({ "at_ms": at_ms, "do": "crash", "node": node }),
            1 => json!({ "at_ms": at_ms, "do": "cut", "from": node }),
            _ => json!({ "at_ms": at_ms, "do": "slow", "from": node, "extra_ms": 60_000 }),
        }
    }
}

/// The action that makes a node Byzantine. `arguments` is an object with its further fields.
#[must_use]
pub fn corrupt(node: u16, behaviour: &str, mut arguments: Value) -> Value {
    arguments["do"] = "corrupt".into();
    arguments["node"] = node.into();
    arguments["behaviour"] = behaviour.into();
    arguments
}
