//! What a system declares in its [`System`](crate::System), by its name.
//!
//! Each field has its own function and table, so that a part of the page links only what it reads.
//! The functions defined here answer whether or not the system is loaded; those of
//! [`deferred`](crate::deferred) need the system.

pub use crate::deferred::{after_edit, attacks, facts, timeouts};
use crate::list::BARE;
use quorumscope_engine::declarations::case::Cases;
use quorumscope_engine::declarations::closed_form::ClosedForm;
use quorumscope_engine::declarations::failover::Failover;
use quorumscope_engine::declarations::log_format::LogFormat;
pub use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::timeline::Timeline;

macro_rules! accessor {
    ([$($system:ident)*] $field:ident: $type:ty) => {
        #[doc = concat!("The `", stringify!($field), "` of a system, whether or not it is loaded.")]
        #[must_use]
        pub fn $field(system: &str) -> $type {
            const TABLE: &[$type] = &[$(crate::$system::SYSTEM.$field,)* BARE.$field];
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

        /// Whether a system has reasons and pictures of its own for its outcomes.
        /// Asking links none of that code.
        #[must_use]
        pub fn explains_outcomes(system: &str) -> bool {
            const TABLE: &[bool] = &[$(crate::$system::SYSTEM.explainer.is_some(),)* false];
            TABLE[row(system)]
        }

        /// Whether a system has cases for "Find the traitor". Asking links none of them.
        #[must_use]
        pub fn has_cases(system: &str) -> bool {
            const TABLE: &[bool] = &[$(!crate::$system::SYSTEM.cases.levels.is_empty(),)* false];
            TABLE[row(system)]
        }

        /// What a system's parameters, properties and metrics mean, by their names.
        #[must_use]
        pub fn meanings(system: &str) -> &'static [(&'static str, Meaning)] {
            const TABLE: &[&[(&str, Meaning)]] = &[$(crate::$system::SYSTEM.vocabulary.meanings,)* &[]];
            TABLE[row(system)]
        }

        accessors! {
            [$($system)*]
            closed_forms: &'static [ClosedForm],
            aliases: &'static [(&'static str, &'static str)],
            timeline: Timeline,
            cases: Cases,
            log_format: LogFormat,
            starter_fault: Option<&'static str>,
            failover: Option<Failover>,
        }
    };
}

crate::for_each_system!(tables);

/// Whether a system gives this name this meaning.
#[must_use]
pub fn means(system: &str, name: &str, meaning: Meaning) -> bool {
    meanings(system).contains(&(name, meaning))
}

/// The names to which a system gives this meaning.
pub fn named(system: &str, meaning: Meaning) -> impl Iterator<Item = &'static str> + use<> {
    let rows = meanings(system).iter().filter(move |it| it.1 == meaning);
    rows.map(|row| row.0)
}

/// The settings that are [`Meaning::PerNode`], each with the length from which it sets the number
/// of nodes.
pub fn per_node(system: &str) -> impl Iterator<Item = (&'static str, usize)> + use<> {
    meanings(system).iter().filter_map(|row| match *row {
        (name, Meaning::PerNode(least)) => Some((name, least.into())),
        _ => None,
    })
}

/// The property that stays unchecked until the nodes have decided, if the system has one of this name.
#[must_use]
pub fn decision_property(system: &str) -> &'static str {
    named(system, Meaning::Termination)
        .next()
        .unwrap_or("termination")
}

/// A system's row in each table. The last row holds the default, for a system that is not listed.
fn row(system: &str) -> usize {
    NAMES.iter().take_while(|name| **name != system).count()
}
