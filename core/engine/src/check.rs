//! Property checking: what must hold in a run, and when theory guarantees it.

pub mod assumptions;
pub mod common_properties;
pub mod condition;
pub mod consistency;
pub(crate) mod light_load;
pub(crate) mod monitor;
pub mod property;
