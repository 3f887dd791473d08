//! The properties of the load-balanced service, which are checked as a run proceeds.

mod conservation;
mod done_once;
mod no_single_point;
mod once;
mod recovery;

use quorumscope_engine::check::property::Property;
use quorumscope_engine::declare;

declare!(
    /// The properties, in report order.
    pub(crate) const ALL: &[&Property];

    pub(crate) const CONSERVATION: &Property = conservation::CONSERVATION;

    pub(crate) const ONCE: &Property = once::ONCE;

    pub(crate) const DONE_ONCE: &Property = done_once::DONE_ONCE;

    pub(crate) const RECOVERY: &Property = recovery::RECOVERY;

    pub(crate) const NO_SINGLE_POINT: &Property = no_single_point::NO_SINGLE_POINT;
);
