//! How the system appears on the stage.

use super::Cache;
use crate::stage::{Opening, Staging};

pub(super) const STAGING: Staging<Cache> = Staging::DEFAULT;

pub(in crate::systems) const OPENING: Opening = Opening::DEFAULT;
