//! How the system appears on the stage.

use super::Monitor;
use crate::stage::{Opening, Staging};

pub(super) const STAGING: Staging<Monitor> = Staging::DEFAULT;

pub(in crate::systems) const OPENING: Opening = Opening::DEFAULT;
