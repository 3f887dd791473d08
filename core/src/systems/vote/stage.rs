//! How the system appears on the stage.

use super::Voter;
use crate::stage::{Opening, Staging};

pub(super) const STAGING: Staging<Voter> = Staging::DEFAULT;

pub(in crate::systems) const OPENING: Opening = Opening::DEFAULT;
