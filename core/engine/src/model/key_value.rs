//! The names of keys, and the values that a script writes to them.

use crate::fault::{FaultInjection, names};
use crate::model::parameter::{Args, Parameter, Value};
use crate::model::spec::Spec;
use crate::model::workload;
use crate::primitives::operation::WrittenValue;
use crate::scenario::Scenario;

/// The names of the first keys; the others are numbered.
const KEYS: [&str; 3] = ["x", "y", "z"];

/// Returns the display name of a key: `x`, `y`, `z`, and then `k3`, `k4` and so on.
#[must_use]
pub fn key_name(key: u32) -> String {
    let letter = KEYS.get(key as usize);
    letter.map_or_else(|| format!("k{key}"), |letter| (*letter).into())
}

/// Returns the key with this display name or number, in any letter case.
pub(crate) fn key_named(name: &str) -> Option<u32> {
    let letter_index = KEYS.iter().position(|key| key.eq_ignore_ascii_case(name));
    let number = name.strip_prefix(['k', 'K']).unwrap_or(name);
    letter_index.map(|key| key as u32).or(number.parse().ok())
}

impl Spec {
    /// Returns whether the system's operations are reads and writes of keys, rather than pieces of
    /// work.
    #[must_use]
    pub fn stores_keys(&self) -> bool {
        self.workload_has(&workload::KEYS)
            && !self.workload_has(&workload::WORK)
            && !self.is_programmable()
    }

    /// Returns whether a script may write values to the system's keys.
    #[must_use]
    pub fn takes_values(&self) -> bool {
        self.optional_values || self.stores_keys()
    }

    /// Returns whether the system's workload has this setting.
    #[must_use]
    pub(crate) fn workload_has(&self, parameter: &Parameter) -> bool {
        self.workload
            .iter()
            .any(|declared| declared.name == parameter.name)
    }
}

impl Scenario {
    /// Returns whether the operations of this run are reads and writes of keys. In a system where
    /// values are optional, this is so only if the script names a key or a value.
    #[must_use]
    pub fn stores_keys(&self) -> bool {
        let names_entry = |action: &FaultInjection| {
            matches!(action.fault.name, names::READ | names::WRITE)
                && (action.args.0.contains_key("key") || action.args.0.contains_key("value"))
        };
        if self.spec.optional_values {
            self.script.iter().any(names_entry)
        } else {
            self.spec.stores_keys()
        }
    }
}

impl WrittenValue {
    /// The maximum length of a text, in characters.
    pub const MAX_CHARACTERS: usize = 16;

    /// Returns the value among the arguments of a script action, if there is one.
    #[must_use]
    pub fn of(args: &Args) -> Option<Self> {
        match args.0.get("value")? {
            Value::Number(number) => Some(Self::Number(*number)),
            Value::Name(text) => Some(Self::Text(text)),
            _ => None,
        }
    }
}
