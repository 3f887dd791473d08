//! The registry of systems: which systems exist, how much of each is loaded, and what each declares.
//!
//! Generic code reads a system in one way. [`system()`] takes its name and returns its [`Entry`],
//! which has a method for each field of a [`System`]:
//!
//! ```text
//! let charts = registry::system("raft").charts();
//! ```
//!
//! The registry hands out single fields, and never a whole `System`, because of the web page. The
//! page is split into downloads by what each entry point can reach, through data as well as through
//! calls. Code that held a reference to a `System` would reach all of its fields, so visitors would
//! download Raft's charts and game cases in order to see its title.
//!
//! - `system.rs` is the table of fields. It is the only file to edit for a new field.
//! - `generate.rs` turns that table into the struct, its columns and the methods of `Entry`.
//! - `entry.rs` finds a field's value, and answers the questions that need more than one lookup.
//! - `loading.rs` keeps the systems that arrive at run time, each with its [`LoadState`].
//! - `linked.rs` connects the engine to the program's list of systems.

#[forbid(unsafe_code)]
mod entry;
#[forbid(unsafe_code)]
mod generate;
pub mod linked;
#[forbid(unsafe_code)]
mod loading;
#[forbid(unsafe_code)]
pub mod presets;
#[forbid(unsafe_code)]
mod system;

use crate::model::spec::Spec;
pub use entry::Entry;
use linked::registry;
pub(crate) use loading::accountability_of;
pub use loading::{
    AUDITOR, LoadState, Part, absent_auditor, add, add_accountability, load, require_auditor,
};
pub use system::{Columns, System};

/// Returns the entry of the system with this name.
///
/// Any name has an entry. If no system has the name, each field has its default value.
#[must_use]
pub const fn system(name: &str) -> Entry<'_> {
    Entry { name }
}

/// Returns the specification of the system with this name, if that system can run.
#[must_use]
pub fn find(name: &str) -> Option<&'static Spec> {
    known().into_iter().find(|spec| spec.name == name)
}

/// Returns the default system, which a scenario runs if it names none.
pub fn first() -> &'static Spec {
    registry().built_in[0].spec
}

/// Returns the systems that can run, in the order in which they were registered.
#[must_use]
pub fn known() -> Vec<&'static Spec> {
    let mut known: Vec<&'static Spec> = Vec::new();
    loading::for_each_registration(|system| {
        if !known.iter().any(|spec| spec.name == system.spec.name) {
            known.push(system.spec);
        }
    });
    known
}

/// Returns the names in the program's list of systems, loaded or not, in menu order.
#[must_use]
pub fn listed_names() -> &'static [&'static str] {
    registry().names
}

/// Returns the listed names, followed by those of the other systems that the program has added.
#[must_use]
pub fn names() -> Vec<&'static str> {
    let mut names = listed_names().to_vec();
    loading::for_each_registration(|system| {
        if !names.contains(&system.spec.name) {
            names.push(system.spec.name);
        }
    });
    names
}
