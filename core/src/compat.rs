//! Deprecated paths and names, kept so that programs written for earlier versions compile.
//!
//! Each module here stood at the root of the crate, and is still exported there. Nothing else in
//! this repository may use one; `docs/guides/rust-api.md` explains how to replace them.

#![allow(deprecated)]

mod renamed;
mod restored;
#[cfg(all(test, feature = "every-system"))]
mod tests;
mod typed_run;

/// Moved to [`crate::engine::fault::behaviours`].
#[deprecated(since = "0.5.0", note = "use `engine::fault::behaviours`")]
pub mod behaviours {
    pub use super::restored::behaviours::{ALL, find};
    pub use crate::engine::fault::behaviours::*;
}

/// Moved to [`crate::analysis::budget`].
#[deprecated(since = "0.5.0", note = "use `analysis::budget`")]
pub mod budget {
    pub use crate::analysis::budget::*;
}

/// Moved to [`crate::engine::model::membership`].
#[deprecated(since = "0.5.0", note = "use `engine::model::membership`")]
pub mod cast {
    pub use super::renamed::cast::Cast;
    pub use crate::engine::model::membership::*;
}

/// Moved to [`crate::analysis::causality`].
#[deprecated(since = "0.5.0", note = "use `analysis::causality`")]
pub mod causality {
    pub use crate::analysis::causality::*;
}

/// Moved to [`crate::analysis::chart`].
#[deprecated(since = "0.5.0", note = "use `analysis::chart`")]
pub mod chart {
    pub use crate::analysis::chart::*;
}

/// Moved to [`crate::analysis::common_charts`].
#[deprecated(since = "0.5.0", note = "use `analysis::common_charts`")]
pub mod charts {
    pub use crate::analysis::common_charts::*;
}

/// Moved to [`crate::engine::trace::event_log`].
#[deprecated(since = "0.5.0", note = "use `engine::trace::event_log`")]
pub mod chronicle {
    pub use super::renamed::chronicle::{Chronicle, IdleOrders};
    pub use crate::engine::trace::event_log::NoEffectReason as Idle;
    pub use crate::engine::trace::event_log::*;
}

/// Moved to [`crate::analysis::comparable`].
#[deprecated(since = "0.5.0", note = "use `analysis::comparable`")]
pub mod comparison {
    pub use crate::analysis::comparable::*;
    pub use crate::systems::comparison::{Carried, carry_over, paired_with, short_title};
}

/// Moved to [`crate::engine::network`].
#[deprecated(since = "0.5.0", note = "use `engine::network`")]
pub mod conditions {
    pub use super::renamed::conditions::{Conditions, Likeness, TraitorRule, Treason, Verdict};
    pub use crate::engine::network::LinkFaultKind as Ill;
    pub use crate::engine::network::*;
    pub use crate::engine::network::{ByzantineAct as TraitorAct, NodeAction as Deed};
}

/// Moved to [`crate::engine::check::consistency`].
#[deprecated(since = "0.5.0", note = "use `engine::check::consistency`")]
pub mod consistency {
    pub use crate::engine::check::consistency::Conformance as Verdict;
    pub use crate::engine::check::consistency::*;
}

/// Moved to [`crate::engine::model::decision`].
#[deprecated(since = "0.5.0", note = "use `engine::model::decision`")]
pub mod decision {
    pub use crate::engine::model::decision::*;
}

/// Moved to [`crate::engine::text::display_names`].
#[deprecated(since = "0.5.0", note = "use `engine::text::display_names`")]
pub mod display {
    pub use crate::analysis::operations;
    pub use crate::engine::text::display_names::*;
}

/// Moved to [`crate::engine::fault::classes`].
#[deprecated(since = "0.5.0", note = "use `engine::fault::classes`")]
pub mod failures {
    pub use crate::engine::fault::classes::*;
}

/// Moved to [`crate::engine::fault`].
#[deprecated(since = "0.5.0", note = "use `engine::fault`")]
pub mod fault {
    pub use super::conditions::Conditions;
    pub use super::knob::{Args, Misfit, Parameter as Knob, Takes, Value};
    pub use super::renamed::fault::Order;
    pub use crate::engine::fault::*;
    pub use crate::engine::network::NodeAction as Deed;
}

/// Moved to [`crate::engine::fault::actions`].
#[deprecated(since = "0.5.0", note = "use `engine::fault::actions`")]
pub mod faults {
    pub use super::restored::CHOICES;
    pub use crate::engine::fault::actions::*;
}

/// Moved to [`crate::analysis::forecast`].
#[deprecated(since = "0.5.0", note = "use `analysis::forecast`")]
pub mod forecast {
    pub use crate::analysis::forecast::*;
}

/// Moved to [`crate::export::foreign`].
#[deprecated(since = "0.5.0", note = "use `export::foreign`")]
pub mod foreign {
    pub use crate::export::foreign::*;
}

/// Moved to [`crate::course::glossary`].
#[deprecated(since = "0.5.0", note = "use `course::glossary`")]
pub mod glossary {
    pub use crate::course::glossary::*;
}

/// Moved to [`crate::engine::trace::annotation`].
#[deprecated(since = "0.5.0", note = "use `engine::trace::annotation`")]
pub mod history {
    pub use super::renamed::history::Past;
    pub use crate::engine::trace::annotation::Annotation as Deed;
    pub use crate::engine::trace::annotation::*;
}

/// Moved to [`crate::engine::base::json`].
#[deprecated(since = "0.5.0", note = "use `engine::base::json`")]
pub mod json {
    pub use crate::engine::base::json::*;
}

/// Moved to [`crate::engine::model::knob`].
#[deprecated(since = "0.5.0", note = "use `engine::model::knob`")]
pub mod knob {
    pub use super::renamed::knob::Misfit;
    pub use crate::engine::model::knob::*;
    pub use crate::engine::model::knob::{
        DefaultValue as Usual, NodeFilter as Among, ParameterType as Takes,
    };
}

/// Moved to [`crate::engine::text::language`].
#[deprecated(since = "0.5.0", note = "use `engine::text::language`")]
pub mod language {
    pub use crate::engine::text::language::*;
}

/// Moved to [`crate::engine::network::latency`].
#[deprecated(since = "0.5.0", note = "use `engine::network::latency`")]
pub mod latency {
    pub use crate::engine::network::latency::*;
}

/// Moved to [`crate::analysis::lesson`].
#[deprecated(since = "0.5.0", note = "use `analysis::lesson`")]
pub mod lesson {
    pub use crate::analysis::lesson::*;
}

/// Moved to [`crate::export::link`].
#[deprecated(since = "0.5.0", note = "use `export::link`")]
pub mod link {
    pub use crate::export::link::*;
}

/// Moved to [`crate::analysis::metric`].
#[deprecated(since = "0.5.0", note = "use `analysis::metric`")]
pub mod metric {
    pub use crate::analysis::metric::*;
}

/// Moved to [`crate::engine::check::assumptions`].
#[deprecated(since = "0.5.0", note = "use `engine::check::assumptions`")]
pub mod outlook {
    pub use super::renamed::outlook::Outlook;
    pub use crate::engine::check::assumptions::LivenessExpectation as Hope;
    pub use crate::engine::check::assumptions::*;
}

/// Moved to [`crate::engine::model::node_view`].
#[deprecated(since = "0.5.0", note = "use `engine::model::node_view`")]
pub mod portrait {
    pub use super::renamed::portrait::{Portrait, Rhythm, Sketch};
    pub use crate::engine::model::node_view::*;
}

/// Moved to [`crate::analysis::preset`].
#[deprecated(since = "0.5.0", note = "use `analysis::preset`")]
pub mod presets {
    pub use super::restored::presets::ALL;
    pub use crate::analysis::preset::*;
    pub use crate::systems::presets::{find, known};
}

/// Moved to [`crate::engine::base::problem`].
#[deprecated(since = "0.5.0", note = "use `engine::base::problem`")]
pub mod problem {
    pub use crate::engine::base::problem::*;
}

/// Moved to [`crate::engine::check::property`].
#[deprecated(since = "0.5.0", note = "use `engine::check::property`")]
pub mod promise {
    pub use super::renamed::promise::{Change, Hearing, Promise, Settled, Settling, Standing};
    pub use crate::engine::check::property::*;
    pub use crate::engine::check::property::{
        Checker as Judge, ClaimFilter as Hears, Guarantee as Given,
    };
}

/// Moved to [`crate::engine::check::common_properties`].
#[deprecated(since = "0.5.0", note = "use `engine::check::common_properties`")]
pub mod promises {
    pub use crate::engine::check::common_properties::*;
}

/// Moved to [`crate::engine::check::property`].
#[deprecated(since = "0.5.0", note = "use `engine::check::property`")]
pub mod property {
    pub use super::renamed::property::Promise;
    pub use crate::engine::check::property::Witness;
}

/// Moved to [`crate::engine::model::protocol`].
#[deprecated(since = "0.5.0", note = "use `engine::model::protocol`")]
pub mod protocol {
    pub use super::portrait::{Portrait, Sketch};
    pub use super::renamed::protocol::{Seat, Settings};
    pub use super::restored::Role;
    pub use crate::engine::model::protocol::*;
    pub use crate::engine::model::protocol::{AuthenticatedSender as Stamp, DiskState as Kept};
}

/// Replaced by [`crate::systems`].
#[deprecated(since = "0.5.0", note = "use `systems`")]
pub mod protocols {
    pub use super::restored::protocols::{ALL, ProtocolInfo, find};
    pub use crate::systems::pbft;
}

/// Moved to [`crate::engine::base::quorum`].
#[deprecated(since = "0.5.0", note = "use `engine::base::quorum`")]
pub mod quorum {
    pub use crate::engine::base::quorum::*;
}

/// Moved to [`crate::export::recorded`].
#[deprecated(since = "0.5.0", note = "use `export::recorded`")]
pub mod recorded {
    pub use super::renamed::recorded::Verdict;
    pub use crate::export::recorded::*;
}

/// Moved to [`crate::export::report`].
#[deprecated(since = "0.5.0", note = "use `export::report`")]
pub mod report {
    pub use crate::export::report::*;
}

/// Moved to [`crate::engine::base::rng`].
#[deprecated(since = "0.5.0", note = "use `engine::base::rng`")]
pub mod rng {
    pub use crate::engine::base::rng::*;
}

/// Moved to [`crate::engine::text::template`].
#[deprecated(since = "0.5.0", note = "use `engine::text::template`")]
pub mod say {
    pub use crate::engine::text::template::*;
}

/// Moved to [`crate::engine::scenario`].
#[deprecated(since = "0.5.0", note = "use `engine::scenario`")]
pub mod scenario {
    pub use super::restored::Workload;
    pub use crate::engine::scenario::*;
}

/// Moved to [`crate::course::search`].
#[deprecated(since = "0.5.0", note = "use `course::search`")]
pub mod search {
    pub use crate::course::search::*;
}

/// Moved to [`crate::engine::simulation`].
#[deprecated(since = "0.5.0", note = "use `engine::simulation`")]
pub mod simulation {
    pub use super::typed_run::Simulation;
    pub use crate::engine::simulation::*;
}

/// Moved to [`crate::analysis::space_time`].
#[deprecated(since = "0.5.0", note = "use `analysis::space_time`")]
pub mod space_time {
    pub use crate::analysis::space_time::*;
}

/// Moved to [`crate::engine::model::spec`].
#[deprecated(since = "0.5.0", note = "use `engine::model::spec`")]
pub mod spec {
    pub use crate::engine::model::spec::*;
}

/// Moved to [`crate::engine::model::stage`].
#[deprecated(since = "0.5.0", note = "use `engine::model::stage`")]
pub mod stage {
    pub use crate::analysis::opening::{Opening, Panel};
    pub use crate::engine::model::stage::*;
}

/// Moved to [`crate::analysis::logical_time`].
#[deprecated(since = "0.5.0", note = "use `analysis::logical_time`")]
pub mod stamps {
    pub use super::renamed::stamps::{Stamp, Stamps};
    pub use crate::analysis::logical_time::*;
}

/// Moved to [`crate::engine::trace::stats`].
#[deprecated(since = "0.5.0", note = "use `engine::trace::stats`")]
pub mod stats {
    pub use crate::engine::trace::stats::*;
}

/// Moved to [`crate::analysis::chart::sweep`].
#[deprecated(since = "0.5.0", note = "use `analysis::chart::sweep`")]
pub mod sweep {
    pub use crate::analysis::chart::sweep::*;
}

/// Moved to [`crate::engine::base::time`].
#[deprecated(since = "0.5.0", note = "use `engine::base::time`")]
pub mod time {
    pub use crate::engine::base::time::*;
}

/// Moved to [`crate::engine::trace`].
#[deprecated(since = "0.5.0", note = "use `engine::trace`")]
pub mod trace {
    pub use crate::engine::trace::EventKind as What;
    pub use crate::engine::trace::*;

    pub use super::renamed::trace::Passage;
}

/// Moved to [`crate::export::trace_json`].
#[deprecated(since = "0.5.0", note = "use `export::trace_json`")]
pub mod trace_json {
    pub use crate::export::trace_json::*;
}

/// Moved to [`crate::analysis::adversary`].
#[deprecated(since = "0.5.0", note = "use `analysis::adversary`")]
pub mod trying {
    pub use super::renamed::trying::{Prospect, Trying};
    pub use crate::analysis::adversary::*;
}

/// Moved to [`crate::engine::check::verdict`].
#[deprecated(since = "0.5.0", note = "use `engine::check::verdict`")]
pub mod verdict {
    pub use crate::engine::check::verdict::*;
}

/// Moved to [`crate::engine::model::voters`].
#[deprecated(since = "0.5.0", note = "use `engine::model::voters`")]
pub mod voters {
    pub use crate::engine::model::voters::*;
}

/// Moved to [`crate::engine::model::workload`].
#[deprecated(since = "0.5.0", note = "use `engine::model::workload`")]
pub mod workload {
    pub use super::renamed::workload::Effort;
    pub use crate::engine::model::workload::*;
}

/// Moved to [`crate::engine::world`].
#[deprecated(since = "0.5.0", note = "use `engine::world`")]
pub mod world {
    pub use super::renamed::world::Condition;
    pub use crate::engine::world::*;
}
