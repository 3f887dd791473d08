//! Adapts the engine's general narration to snapshots. The script actions `transfer` and `snapshot`
//! get no caption, because the steps that they cause already tell what happens.

use crate::spec::actions::{SNAPSHOT, TRANSFER};
use quorumscope_engine::declarations::wording::{Wording, shared};

pub(crate) const WORDING: &[Wording] = &[
    shared::action(TRANSFER.name).untold(),
    shared::action(SNAPSHOT.name).untold(),
];
