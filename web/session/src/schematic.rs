//! The data of a system's schematic at one instant.

use crate::hooks;
use crate::run::present::Present;
use quorumscope_engine::world::World;
use std::any::Any;
use std::rc::Rc;

/// What the places of a schematic's nodes depend on, besides their arrangement.
pub type Sizes = [usize; 3];

/// A schematic of any kind.
#[derive(Clone, Debug)]
pub struct Subject {
    /// While these stay the same, no node moves.
    pub sizes: Sizes,
    /// Only the code that draws it knows its type.
    pub(crate) data: Rc<dyn Any>,
}

impl Subject {
    /// That of `present`, if its system has one that suits the run.
    pub(super) fn of(world: &dyn World, present: &Present) -> Option<Self> {
        let kind = hooks::schematic(present.spec.schematic?)?;
        (kind.build)(world, present)
    }
}

/// The cards of a board hold the rest of what it shows.
impl PartialEq for Subject {
    fn eq(&self, other: &Self) -> bool {
        self.sizes == other.sizes
    }
}
