//! Checks what must hold in a run, and determines when theory guarantees it.
//!
//! A [`Property`](property::Property) has two halves. Its checker observes the run and reports
//! violations. Its guarantee reads the run's [`FaultAssumptions`](assumptions::FaultAssumptions)
//! and says whether theory promises the property under those faults.

pub mod assumptions;
pub mod common_properties;
pub mod condition;
pub mod consistency;
pub(crate) mod light_load;
pub(crate) mod monitor;
pub mod property;
