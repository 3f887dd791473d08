//! How the system appears on the stage.

use super::Pbft;
use crate::stage::{Opening, Staging};

pub(super) const STAGING: Staging<Pbft> = Staging::DEFAULT;

pub(in crate::systems) const OPENING: Opening = Opening::DEFAULT;
