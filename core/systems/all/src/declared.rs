//! What a system declares in its [`Extras`], by its name.
//!
//! Each field has its own function and table, so that a part of the page links only what it reads.
//! The functions defined here answer whether or not the system is loaded; those of
//! [`deferred`](crate::deferred) need the system.

pub use crate::deferred::{after_edit, attacks, facts, timeouts};
use quorumscope_engine::declarations::case::Cases;
use quorumscope_engine::declarations::closed_form::ClosedForm;
use quorumscope_engine::declarations::failover::Failover;
use quorumscope_engine::declarations::log_format::LogFormat;
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::registry::Extras;

macro_rules! accessor {
    ([$($system:ident)*] $field:ident: $type:ty) => {
        #[doc = concat!("The `", stringify!($field), "` of a system, whether or not it is loaded.")]
        #[must_use]
        pub fn $field(system: &str) -> $type {
            const TABLE: &[$type] = &[$(crate::$system::EXTRAS.$field,)* Extras::NONE.$field];
            TABLE[row(system)]
        }
    };
}

macro_rules! accessors {
    ($systems:tt $($field:ident: $type:ty,)*) => { $(accessor!($systems $field: $type);)* };
}

macro_rules! tables {
    ($($system:ident,)*) => {
        /// The names of the listed systems, in menu order.
        pub const NAMES: &[&str] = &[$(crate::$system::SPEC.name),*];

        /// A system's group in the list of systems. Asking links nothing else of its overview.
        #[must_use]
        pub fn topic(system: &str) -> Topic {
            const TABLE: &[Topic] = &[$(crate::$system::EXTRAS.overview.topic,)* Extras::NONE.overview.topic];
            TABLE[row(system)]
        }

        /// Whether a system explains the outcome of its runs. Asking links none of that code.
        #[must_use]
        pub fn explains_outcomes(system: &str) -> bool {
            const TABLE: &[bool] = &[$(crate::$system::EXTRAS.explainer.is_some(),)* false];
            TABLE[row(system)]
        }

        /// Whether a system has cases for "Find the traitor". Asking links none of them.
        #[must_use]
        pub fn has_cases(system: &str) -> bool {
            const TABLE: &[bool] = &[$(!crate::$system::EXTRAS.cases.levels.is_empty(),)* false];
            TABLE[row(system)]
        }

        accessors! {
            [$($system)*]
            closed_forms: &'static [ClosedForm],
            aliases: &'static [(&'static str, &'static str)],
            sizing_lists: &'static [(&'static str, usize)],
            identifier_lists: &'static [&'static str],
            per_node_lists: &'static [&'static str],
            weight_lists: &'static [&'static str],
            quorum_lists: &'static [&'static str],
            cases: Cases,
            log_format: LogFormat,
            problem_parameter: Option<&'static str>,
            cosmetic_choices: &'static [&'static str],
            notable_rules: &'static [&'static str],
            notable_stages: &'static [u8],
            scripted_stages: &'static [u8],
            step_actions: &'static [&'static str],
            starter_fault: Option<&'static str>,
            main_metric: Option<&'static str>,
            failover: Option<Failover>,
            failover_settings: &'static [&'static str],
            bound_settings: &'static [&'static str],
            tolerance_setting: Option<&'static str>,
            decision_property: &'static str,
            agrees_on_decision: bool,
        }
    };
}

crate::for_each_system!(tables);

/// A system's row in each table. The last row holds the default, for a system that is not listed.
fn row(system: &str) -> usize {
    NAMES.iter().take_while(|name| **name != system).count()
}
