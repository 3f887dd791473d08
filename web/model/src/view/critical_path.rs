//! What the panel "Where the time goes" shows.

use crate::edit::placement::Placement;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_export::critical_path::CriticalPath;
use std::rc::Rc;

/// The time of a response, and the client and the number of its request.
pub type Response = (Time, (NodeId, u32));

/// One response, the ways to others, and the trials of regions.
#[derive(Clone, Debug)]
pub struct PathPanel {
    /// The response's critical path, or a sentence on why there is none.
    pub path: Result<Rc<CriticalPath>, &'static str>,
    /// The response before it.
    pub previous: Option<Response>,
    /// The response after it.
    pub next: Option<Response>,
    /// The slowest response, unless it is this one.
    pub slowest: Option<Response>,
    /// How many requests have failed so far, or have no response at the end.
    pub unanswered: usize,
    /// The trials of regions, once there are any.
    pub placement: Option<Rc<Placement>>,
    /// Whether those belong to an earlier scenario, and new ones are running.
    pub is_measuring: bool,
}
