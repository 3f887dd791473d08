//! How the system appears on the stage.

use super::Service;
use crate::stage::{Opening, Staging};

pub(super) const STAGING: Staging<Service> = Staging::DEFAULT;

pub(in crate::systems) const OPENING: Opening = Opening::DEFAULT;
