//! The link-time symbol through which the engine reaches the systems, whose crates depend on it.
//!
//! `Scenario::parse` and `Scenario::default` take no registry argument, and must keep their
//! signatures. So the engine declares a function, and exactly one crate of a program defines it with
//! [`define_registry!`](crate::define_registry). A program without that definition does not link.
//! A constructor that registers the systems at start-up would not do, because the linker for wasm
//! would silently drop it.
//!
//! Rust exports every function with a fixed symbol name from a wasm module, which keeps all that
//! the function can reach. The build removes this export from the page before it splits the page,
//! but the worker keeps it, and so holds the whole [`Registry`]. For that reason, the `front_end`
//! fields of a system are not in the registry.

use super::{Columns, LoadState, System};
use crate::audit::Accountability;
use crate::model::removable::RemovableRule;
use crate::model::spec::Spec;

/// What a program knows of its systems when it starts. Only the module `registry` reads this.
///
/// Each column has one row for each listed system, in the order of `names`.
#[derive(Debug)]
pub struct Registry {
    /// The systems that can run from the start. The first is the default.
    pub built_in: &'static [System],
    /// The state in which the built-in systems start.
    pub built_in_state: LoadState,
    /// The names of the listed systems, in menu order.
    pub names: &'static [&'static str],
    /// The columns that are generated from the table of fields.
    pub columns: Columns,
    /// The column with the names of each system's own script actions.
    pub action_names: &'static [&'static [&'static str]],
    /// The column with the terms of each system's removable rules.
    pub removable_terms: &'static [&'static [&'static str]],
    /// The column for the audit. It is empty in the page, which loads the auditor on demand.
    pub accountability: &'static [Option<&'static Accountability>],
}

/// A program's list of systems, as a type. The constants that build the columns cannot read the
/// argument of a function, but they can read the constant of a type parameter.
pub trait List {
    /// The listed systems, in menu order.
    const SYSTEMS: &'static [System];
}

/// Returns whether a program whose built-in systems start in this state downloads the auditor.
/// Only the page and its worker do so.
#[must_use]
pub const fn loads_auditor(built_in_state: LoadState) -> bool {
    cfg!(target_family = "wasm") && !matches!(built_in_state, LoadState::Complete)
}

/// Extracts the names of a system's own script actions, so that listing them does not link their
/// code. `COUNT` differs between systems, which is why the table of fields cannot have this row.
#[must_use]
pub const fn action_names<const COUNT: usize>(spec: &Spec) -> [&'static str; COUNT] {
    let mut names = [""; COUNT];
    let mut index = 0;
    while index < COUNT {
        names[index] = spec.actions[index].name;
        index += 1;
    }
    names
}

/// Extracts the term of each removable rule, so that the parser does not link the rules' other texts.
#[must_use]
pub const fn terms<const COUNT: usize>(rules: &[RemovableRule]) -> [&'static str; COUNT] {
    let mut terms = [""; COUNT];
    let mut index = 0;
    while index < COUNT {
        terms[index] = rules[index].term;
        index += 1;
    }
    terms
}

// SAFETY: only `define_registry!` defines this symbol, as a safe function with this signature.
#[expect(
    unsafe_code,
    reason = "the compiler cannot check a declaration against another crate"
)]
unsafe extern "Rust" {
    /// Returns the registry, which the crate with the list of systems defines.
    #[link_name = concat!("quorumscope_registry_", env!("CARGO_PKG_VERSION"))]
    pub(super) safe fn registry() -> &'static Registry;
}

/// Defines the program's registry, from its `built_in` systems and the crates of the `listed` ones.
///
/// A program that loads systems later also gives the `state` in which the built-in systems start,
/// and the number of `linked` systems. These are the first of the list, and have their `deferred`
/// fields compiled into the code that reads them.
#[macro_export]
macro_rules! define_registry {
    (built_in: $built_in:expr, listed: [$($system:ident),*]) => {
        $crate::define_registry!(
            built_in: $built_in,
            state: $crate::registry::LoadState::Complete,
            listed: [$($system),*],
            linked: <[&str]>::len(&[$(stringify!($system)),*])
        );
    };
    (built_in: $built_in:expr, state: $state:expr, listed: [$($system:ident),*], linked: $linked:expr) => {
        // SAFETY: the name holds the project and its version, so no other function has it, even in a
        // program that links two versions of the engine.
        #[unsafe(export_name = concat!("quorumscope_registry_", env!("CARGO_PKG_VERSION")))]
        fn linked_registry() -> &'static $crate::registry::linked::Registry {
            use $crate::registry::linked;

            struct ListedSystems;
            impl linked::List for ListedSystems {
                const SYSTEMS: &'static [$crate::registry::System] = &[$($system::SYSTEM),*];
            }

            const NAMES: &[&str] = &[$($system::SPEC.name),*];
            const REGISTRY: &linked::Registry = &linked::Registry {
                built_in: $built_in,
                built_in_state: $state,
                names: NAMES,
                columns: $crate::registry::Columns::new::<ListedSystems, { NAMES.len() }, { $linked }>(),
                action_names: &[$(
                    &linked::action_names::<{ $system::SPEC.actions.len() }>($system::SPEC)
                ),*],
                removable_terms: &[$(
                    &linked::terms::<{ $system::SYSTEM.removable.len() }>($system::SYSTEM.removable)
                ),*],
                accountability: if linked::loads_auditor($state) {
                    &[]
                } else {
                    &[$($system::SYSTEM.accountability),*]
                },
            };
            REGISTRY
        }
    };
}

#[cfg(test)]
#[expect(
    unsafe_code,
    reason = "the unit tests of this crate must define the symbol"
)]
mod tests {
    define_registry!(built_in: &[], listed: []);
}
