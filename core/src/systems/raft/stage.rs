//! How the system appears on the stage.

use super::Raft;
use crate::stage::{Opening, Staging};

pub(super) const STAGING: Staging<Raft> = Staging::DEFAULT;

pub(in crate::systems) const OPENING: Opening = Opening::DEFAULT;
