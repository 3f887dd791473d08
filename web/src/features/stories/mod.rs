//! Provides the stories of failures, which the captions tell and playback follows. A story follows
//! a failure from the fault, through the wait and the detection, to the recovery.
//!
//! The feature has no components. It only registers `StoryController`.

use crate::features::Feature;
use quorumscope_model::state::Controller;
use quorumscope_model::state::features::stories::StoryController;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&StoryController)
    }
}
