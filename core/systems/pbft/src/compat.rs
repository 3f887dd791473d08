//! Associated constants of version 0.1.

use crate::{Pbft, SPEC};
use quorumscope_engine::model::protocol::{Kind, Rule};

impl Pbft {
    /// The protocol's name in scenarios.
    #[deprecated(since = "0.5.0", note = "use `Spec::name`")]
    pub const NAME: &'static str = SPEC.name;
    /// Its message types.
    #[deprecated(since = "0.5.0", note = "use `Spec::kinds`")]
    pub const KINDS: &'static [Kind] = SPEC.kinds;
    /// Its rules.
    #[deprecated(since = "0.5.0", note = "use `Spec::rules`")]
    pub const RULES: &'static [&'static Rule] = SPEC.rules;
}
