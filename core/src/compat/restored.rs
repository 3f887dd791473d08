//! Constants, functions and types of version 0.1 that have no direct counterpart.
//!
//! Version 0.1 simulated pBFT alone, so its lists are those of pBFT.

use crate::engine::base::time::Span;
use crate::engine::model::knob::{Args, Value, defaults};
use crate::engine::model::workload::{GAP, READS, REQUESTS};
use crate::systems::pbft;
use serde::Serialize;

pub(super) mod behaviours {
    use crate::engine::fault::Behaviour;

    /// The Byzantine behaviours of pBFT, in menu order.
    #[deprecated(since = "0.5.0", note = "use `Spec::behaviours`")]
    pub const ALL: &[&Behaviour] = super::pbft::SPEC.behaviours;

    /// The Byzantine behaviour of pBFT with this name.
    #[deprecated(since = "0.5.0", note = "search `Spec::behaviours`")]
    #[must_use]
    pub fn find(name: &str) -> Option<&'static Behaviour> {
        ALL.iter().copied().find(|behaviour| behaviour.name == name)
    }
}

pub(super) mod presets {
    use crate::analysis::preset::Preset;

    /// The presets of pBFT, in gallery order.
    #[deprecated(since = "0.5.0", note = "use `systems::presets::known`")]
    pub const ALL: &[&Preset] = super::pbft::SYSTEM.presets;
}

pub(super) mod protocols {
    use crate::engine::model::protocol::Kind;
    use crate::engine::scenario::Scenario;
    use crate::engine::world::{World, open};
    use crate::systems;

    /// A protocol's name, message types and constructor.
    #[deprecated(since = "0.5.0", note = "use `engine::model::spec::Spec`")]
    #[derive(Clone, Copy, Debug)]
    pub struct ProtocolInfo {
        /// Its name in scenarios.
        pub name: &'static str,
        /// Its message types.
        pub kinds: &'static [Kind],
        /// Starts a run of a scenario of this protocol.
        pub start: fn(&Scenario) -> Box<dyn World>,
    }

    macro_rules! list {
        ($($system:ident,)*) => {
            &[$(ProtocolInfo {
                name: systems::$system::SYSTEM.spec.name,
                kinds: systems::$system::SYSTEM.spec.kinds,
                start: open,
            }),*]
        };
    }

    /// Every protocol of the core.
    #[deprecated(since = "0.5.0", note = "use `systems::known`")]
    pub const ALL: &[ProtocolInfo] = crate::for_each_system!(list);

    /// The protocol with this name.
    #[deprecated(since = "0.5.0", note = "use `systems::find`")]
    #[must_use]
    pub fn find(name: &str) -> Option<&'static ProtocolInfo> {
        ALL.iter().find(|protocol| protocol.name == name)
    }
}

/// What a manually controlled Byzantine replica of pBFT can send.
#[deprecated(since = "0.5.0", note = "use `Spec::choices`")]
pub const CHOICES: &[&str] = &{
    let mut names = [""; pbft::SPEC.choices.len()];
    let mut index = 0;
    while index < names.len() {
        names[index] = pbft::SPEC.choices[index].name;
        index += 1;
    }
    names
};

/// The role of a pBFT node.
#[deprecated(since = "0.5.0", note = "use `NodeSummary::leads` and `Membership`")]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    /// Leads the current view.
    Primary,
    /// Follows the primary.
    #[default]
    Backup,
    /// Submits requests.
    Client,
}

/// A closed-loop workload. `into` converts it for `Scenario::workload`.
#[deprecated(since = "0.5.0", note = "use the knobs of `engine::model::workload`")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Workload {
    /// The number of requests of each client.
    pub requests: u32,
    /// The pause between a reply and the next request.
    pub gap: Span,
    /// The fraction of requests that are reads.
    pub reads_per_mille: u32,
}

impl Default for Workload {
    fn default() -> Self {
        Self {
            requests: 5,
            gap: Span::from_ms(400),
            reads_per_mille: 0,
        }
    }
}

impl From<Workload> for Args {
    fn from(workload: Workload) -> Self {
        let mut args = defaults(pbft::SPEC.workload);
        let (requests, reads) = (workload.requests.into(), workload.reads_per_mille.into());
        args.0.insert(REQUESTS.name, Value::Number(requests));
        args.0.insert(GAP.name, Value::Span(workload.gap));
        args.0.insert(READS.name, Value::Number(reads));
        args
    }
}
