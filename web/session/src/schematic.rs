//! Builds the data of a system's schematic, the picture of its mechanism, at one instant.
//!
//! The type of the data is erased, and each kind of schematic is built through a hook, so that the
//! code of a kind is downloaded only with the systems that use it.

use crate::hooks;
use crate::present::Present;
use quorumscope_engine::drawing::schematic::Schematic;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::world::World;
use std::any::Any;
use std::rc::Rc;

/// The sizes on which the positions of a schematic's nodes depend, besides the nodes' arrangement.
pub type Sizes = [usize; 3];

/// Reads the data of one kind of schematic from a run, if that kind suits the run.
pub type Builder = fn(&dyn World, &Present) -> Option<Rc<dyn Any>>;

macro_rules! builder {
    ($name:ident) => {
        |world, present| match suitable(world)? {
            Schematic::$name(build) => Some(Rc::new(build(world, &present.flights)?)),
            _ => None,
        }
    };
}

/// The number of kinds of schematic.
pub const KINDS: usize = 5;

/// The builder of each kind, in the order of [`index`]. Read it only in a constant, since any other
/// use links all kinds into the caller's part.
pub const BUILDERS: [Builder; KINDS] = [
    builder!(Queues),
    builder!(Caches),
    builder!(Job),
    builder!(Quorums),
    builder!(Arrows),
];

/// Returns the position of a kind of schematic in the tables that have an entry for each kind.
#[must_use]
pub const fn index(declared: Schematic) -> usize {
    match declared {
        Schematic::Queues(_) => 0,
        Schematic::Caches(_) => 1,
        Schematic::Job(_) => 2,
        Schematic::Quorums(_) => 3,
        _ => 4,
    }
}

/// Returns the system's schematic, if it suits the run. Only the schematic of caches shows regions,
/// so in a run with regions the others give way to the world map.
fn suitable(world: &dyn World) -> Option<Schematic> {
    let scenario = world.scenario();
    let has_regions = matches!(scenario.latency, Latency::Regions(_));
    (scenario.spec.schematic)
        .filter(|declared| !has_regions || matches!(declared, Schematic::Caches(_)))
}

/// A schematic of any kind.
#[derive(Clone, Debug)]
pub struct Subject {
    /// The [`index`] of the schematic's kind.
    pub kind: usize,
    /// The data, whose type only the code that draws it knows.
    pub data: Rc<dyn Any>,
}

impl Subject {
    /// Builds the schematic for `present`, if the system has one that suits the run and its builder
    /// has loaded.
    pub(super) fn of(world: &dyn World, present: &Present) -> Option<Self> {
        let kind = index(present.spec.schematic?);
        let data = hooks::schematic_builder(kind)?(world, present)?;
        Some(Self { kind, data })
    }
}

/// Only the kinds are compared, since the cards of a board hold the rest of what it shows.
impl PartialEq for Subject {
    fn eq(&self, other: &Self) -> bool {
        self.kind == other.kind
    }
}
