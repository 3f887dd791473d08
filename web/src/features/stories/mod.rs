//! The stories of failures, which the captions tell and playback follows.

use crate::features::Feature;
use quorumscope_model::state::Controller;
use quorumscope_model::state::features::stories::StoryController;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&StoryController)
    }
}
