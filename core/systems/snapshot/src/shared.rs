//! What this system says of the events and inputs that all systems share.

use crate::spec::actions::{SNAPSHOT, TRANSFER};
use quorumscope_engine::declarations::wording::{Wording, shared};

pub(crate) const WORDING: &[Wording] = &[
    shared::action(TRANSFER.name).untold(),
    shared::action(SNAPSHOT.name).untold(),
];
