//! How the system appears on the stage.

use super::Store;
use crate::stage::{Opening, Staging};

pub(super) const STAGING: Staging<Store> = Staging::DEFAULT;

pub(in crate::systems) const OPENING: Opening = Opening::DEFAULT;
