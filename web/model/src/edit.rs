//! Scenario editing: forms generated from fault definitions, and the side panel's fields.
//!
//! These modules compute a new scenario or a script entry; the page applies it. Of this crate,
//! they may import only the modules that `lib.rs` lists before `edit`.

pub mod annotations;
pub mod applicable;
pub mod by_hand;
pub mod draft;
pub mod experiments;
pub mod faults;
pub mod forms;
pub mod goal_fields;
pub mod ignored;
pub(crate) mod lasting;
pub(crate) mod later_faults;
pub mod lesson_draft;
pub mod lesson_text;
pub mod message_faults;
pub mod next_step;
pub mod number;
pub mod placement;
pub mod program_drafts;
pub mod rules;
pub mod setup;
pub mod sliders;
pub mod stops;
pub mod twin;
pub(crate) mod typed_link;
pub mod variation;
