//! How the system appears on the stage.

use super::Timepiece;
use crate::stage::{Opening, Staging};

pub(super) const STAGING: Staging<Timepiece> = Staging::DEFAULT;

pub(in crate::systems) const OPENING: Opening = Opening::DEFAULT;
