//! How the system appears on the stage.

use super::Stamper;
use crate::stage::{Opening, Staging};

pub(super) const STAGING: Staging<Stamper> = Staging::DEFAULT;

pub(in crate::systems) const OPENING: Opening = Opening::DEFAULT;
