//! Marking: from the files that students hand in to a gradebook. The crate's root exports these modules.

pub mod code;
pub mod gradebook;
pub mod intake;
pub mod xapi;
