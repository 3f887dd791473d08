//! Leader election's wording for events and inputs that all systems share.

use quorumscope_engine::declarations::wording::{Wording, shared};

pub(crate) const WORDING: &[Wording] = &[shared::NO_DISK];
