//! Promises that many systems give: one file each.
//!
//! A system names those that it gives in its [`Spec`](crate::engine::model::spec::Spec), with
//! the place in its own source that gives them: see [`from`].

mod agreement;
mod answer;
mod exactly_once;
mod fresh;
mod linearizable;
mod order;
mod progress;
mod validity;

use crate::engine::check::assumptions::FaultAssumptions;
use crate::engine::check::property::{Guarantee, Property};

pub use agreement::AGREEMENT;
pub use answer::ANSWER;
pub use exactly_once::EXACTLY_ONCE;
pub use fresh::FRESH;
pub(crate) use fresh::{Fresh, Write, times, told, write_of};
pub use linearizable::ATOMIC;
pub use order::ORDER;
pub use progress::PROGRESS;
pub(crate) use progress::Unbounded;
pub use validity::VALIDITY;

/// A general promise with the paper and section that give it for one system.
#[must_use]
pub const fn from(property: Property, source: &'static str) -> Property {
    Property { source, ..property }
}

/// Theory gives what each node sees to by itself among any number of traitors.
#[must_use]
pub const fn always(_: &FaultAssumptions) -> Guarantee {
    Guarantee::Promised
}

/// The most witnesses of one promise that are kept.
pub(crate) const MOST_WITNESSES: usize = 8;
