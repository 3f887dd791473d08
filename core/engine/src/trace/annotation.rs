//! Annotations: compact records of tasks, downtime and suspicions for whole-run charts.
//!
//! Unlike events, they are never evicted. Nothing in a run depends on them.

use crate::base::time::Time;
use crate::model::protocol::NodeId;

pub use crate::model::annotation::{Annotation, Task};

/// An annotation with its node and time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimedAnnotation {
    /// The time of the annotation.
    pub at: Time,
    /// At which node.
    pub node: NodeId,
    /// The annotation.
    pub annotation: Annotation,
}
