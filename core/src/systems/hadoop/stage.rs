//! How the system appears on the stage.

use super::Hadoop;
use crate::stage::{Opening, Staging};

pub(super) const STAGING: Staging<Hadoop> = Staging::DEFAULT;

pub(in crate::systems) const OPENING: Opening = Opening::DEFAULT;
