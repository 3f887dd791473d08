//! How the system appears on the stage.

use super::General;
use crate::stage::{Opening, Staging};

pub(super) const STAGING: Staging<General> = Staging::DEFAULT;

pub(in crate::systems) const OPENING: Opening = Opening::DEFAULT;
