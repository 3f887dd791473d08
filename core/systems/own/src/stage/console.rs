//! Collects the lines that the servers' programs have printed, and the errors that stopped them.

use crate::node::Node;
use crate::server::Server;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use std::rc::Rc;

/// How many of each server's latest lines reports and [`console`] give.
pub(crate) const RECENT_LINES: usize = 200;

/// A line that a program printed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LogLine {
    /// When the line was printed.
    pub at: Time,
    /// The server that printed the line.
    pub node: NodeId,
    /// The line, which is untrusted text.
    pub text: Rc<str>,
}

/// An error that stopped a server.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ProgramError {
    /// When the error occurred.
    pub at: Time,
    /// The server that stopped.
    pub node: NodeId,
    /// `syntax`, `exception`, `steps`, `memory`, `stack`, `message` or `storm`; or `machine` if the
    /// machine is out of memory, which is not an error of the program.
    pub kind: &'static str,
    /// The source file, if known.
    pub file: Option<String>,
    /// The line in that file, from 1.
    pub line: Option<u32>,
    /// What went wrong, which is untrusted text.
    pub message: String,
}

/// Returns the last 200 lines of each server up to the present, in order of time.
#[must_use]
pub fn console(world: &dyn World) -> Vec<LogLine> {
    last_lines(world, RECENT_LINES)
}

/// Returns all lines up to the present, in order of time.
#[must_use]
pub fn full_console(world: &dyn World) -> Vec<LogLine> {
    last_lines(world, usize::MAX)
}

/// Returns the errors up to the present, in order of time.
#[must_use]
pub fn errors(world: &dyn World) -> Vec<ProgramError> {
    let mut all_errors: Vec<_> = servers(world)
        .flat_map(|server| server.errors.iter())
        .cloned()
        .collect();
    all_errors.sort_by_key(|error| error.at);
    all_errors
}

fn last_lines(world: &dyn World, count: usize) -> Vec<LogLine> {
    let mut lines: Vec<_> = servers(world)
        .flat_map(|server| server.last_lines(count))
        .cloned()
        .collect();
    lines.sort_by_key(|line| line.at);
    lines
}

fn servers(world: &dyn World) -> impl Iterator<Item = &Server> {
    world
        .node_states::<Node>()
        .into_iter()
        .flatten()
        .filter_map(Node::server)
}
