//! The properties that several systems share, each in its own file.
//!
//! A system lists its properties in its [`Spec`](crate::model::spec::Spec), and uses [`from`] to
//! give each one a citation from the system's own literature.

mod agreement;
mod answer;
mod exactly_once;
mod fresh;
mod linearizable;
mod order;
mod progress;
mod validity;

use crate::check::assumptions::FaultAssumptions;
use crate::check::property::{Guarantee, Property};

pub use agreement::AGREEMENT;
pub use answer::ANSWER;
pub use answer::reply_checker;
pub use exactly_once::EXACTLY_ONCE;
pub use fresh::FRESH;
pub use fresh::{Fresh, Write, describe_write, times, write_of};
pub use linearizable::ATOMIC;
pub use order::ORDER;
pub use progress::PROGRESS;
pub(crate) use progress::Unbounded;
pub use validity::VALIDITY;

/// Returns a common property with `source` as its citation: the paper and section that state it for
/// one system.
#[must_use]
pub const fn from(property: Property, source: &'static str) -> Property {
    Property { source, ..property }
}

/// Guarantees a property unconditionally. This suits a property that each node ensures locally,
/// however many others are Byzantine.
#[must_use]
pub const fn always(_: &FaultAssumptions) -> Guarantee {
    Guarantee::Promised
}

/// The maximum number of witnesses stored per property.
pub const MAX_WITNESSES: usize = 8;
