//! What a traitor can do in a service: what needs no lie, for nobody here checks what another says.

use crate::engine::fault::Behaviour;
use crate::engine::fault::behaviours::{DELAY, REPLAY, SILENT, WITHHOLD};

/// In the order of menus.
pub(super) const ALL: &[&Behaviour] = &[&SILENT, &WITHHOLD, &DELAY, &REPLAY];
