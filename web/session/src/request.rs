//! Finds the request in focus: that of the selection, or else the latest.

use crate::focus::Focus;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::Op;
use quorumscope_engine::trace::event_log::{EventLog, RequestRecord};

/// Returns the request in focus at `now`, or `None` before the first request.
///
/// This is the request decided at the selected sequence number, or else the selected client's
/// latest request, or else the latest request of any client.
#[must_use]
pub fn focused_request(event_log: &EventLog, focus: &Focus, now: Time) -> Option<RequestRecord> {
    let records = event_log.requests.iter().flatten();
    let so_far = records.filter(|records| records.at <= now);
    let selected = decided(event_log, focus);
    let is_selected = |record: &&RequestRecord| {
        selected.is_some_and(|op| request_id(op) == request_id(record.op))
    };
    let is_from_node = |record: &&RequestRecord| focus.node == Some(record.op.client);
    let found = so_far.clone().find(is_selected);
    let found = found.or_else(|| {
        so_far
            .clone()
            .filter(is_from_node)
            .max_by_key(|record| record.at)
    });
    found
        .or_else(|| so_far.max_by_key(|record| record.at))
        .copied()
}

/// Returns an operation's client and request number.
const fn request_id(op: Op) -> (u16, u32) {
    (op.client.0, op.number)
}

/// Returns the first operation of the value decided at the selected sequence number.
fn decided(event_log: &EventLog, focus: &Focus) -> Option<Op> {
    let decided = event_log.decided.get(&focus.sequence?)?;
    decided.ops.first().copied()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::Session;
    use quorumscope_engine::model::protocol::NodeId;
    use quorumscope_engine::scenario::Scenario;

    #[test]
    fn focused_request_is_the_selected_or_latest() {
        let mut session = Session::open(&Scenario::default());
        session.precompute(&mut || true);
        session.reader().event_log(|run| {
            let number =
                |focus: Focus, at: u64| focused_request(run, &focus, Time(at)).map(|a| a.op.number);
            let third = run.requests.iter().flatten().nth(2).expect("a third").at.0;
            assert_eq!(number(Focus::default(), third), Some(3));
            assert_eq!(number(Focus::default(), third - 1), Some(2));
            let slot = Focus {
                node: Some(NodeId(1)),
                sequence: Some(1),
                ..Focus::default()
            };
            assert_eq!(number(slot, third), Some(1));
        });
    }
}
