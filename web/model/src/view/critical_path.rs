//! Defines the data that the panel *Where the time goes* shows.

use crate::edit::placement::Placement;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_export::critical_path::CriticalPath;
use std::rc::Rc;

/// Identifies a response by its time, and by the client and the number of its request.
pub type Response = (Time, (NodeId, u32));

/// The contents of the panel: the critical path of one response, the other responses to move to,
/// and the trials of regions.
#[derive(Clone, Debug)]
pub struct PathPanel {
    /// The response's critical path, or a sentence that says why there is none.
    pub path: Result<Rc<CriticalPath>, &'static str>,
    /// The response before the shown one.
    pub previous: Option<Response>,
    /// The response after the shown one.
    pub next: Option<Response>,
    /// The slowest response, unless that is the shown one.
    pub slowest: Option<Response>,
    /// The number of requests that have failed so far, or have no response at the end.
    pub unanswered: usize,
    /// The trials of regions, once there are any.
    pub placement: Option<Rc<Placement>>,
    /// Whether `placement` belongs to an earlier scenario, and new trials are running.
    pub is_measuring: bool,
}
