//! Labels Raft's messages in flight, for example "AppendEntries 3–5" or "vote denied".
//!
//! Routine traffic, such as heartbeats and acknowledgements, is faint, and rejections are red. A
//! message with entries takes the colour of its last entry's term.

use super::Run;
use crate::message::{AppendEntries, Msg, RequestVoteReply};
use quorumscope_engine::analysis::operations::{Operations, key_name};
use quorumscope_engine::check::consistency::value_of;
use quorumscope_engine::drawing::stage::{Hue, MessageLabel, Text};
use quorumscope_engine::model::protocol::{NodeId, Op};
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;

/// Returns the label of a message.
pub(super) fn label(run: &Run<'_>, _: &Transit, msg: &Msg) -> MessageLabel {
    match msg {
        Msg::Request(op) => MessageLabel::new(Operations::of(run.world).name(*op)),
        Msg::Reply(op, result) if op.read => MessageLabel::new(outcome(run, *op, *result)),
        Msg::Reply(..) => MessageLabel::new("OK"),
        Msg::Redirect(_, Some(leader)) => {
            let name = run.membership().short(*leader);
            MessageLabel::new(Text::from(t!("leader is {name}", name)).or(format!("→ {name}")))
        }
        Msg::Redirect(_, None) => MessageLabel::new(t!("no leader")),
        Msg::RequestVote(request) => {
            let name = if request.pre_vote {
                "PreVote"
            } else {
                "RequestVote"
            };
            let term = t!("term {term}", term = request.term);
            MessageLabel::new(Text::from(format!("{name}, {term}")).or(name))
        }
        Msg::RequestVoteReply(vote) => vote_label(*vote),
        Msg::AppendEntries(append) => append_label(append),
        Msg::AppendEntriesReply(reply) => match reply.match_index {
            // `u64::MAX` is the false match index of a Byzantine follower.
            Some(0 | u64::MAX) => MessageLabel::faint("ack"),
            Some(index) => MessageLabel::faint(format!("ack {index}")),
            None if reply.conflict == (0, 0) => rejection(t!("stale term").into()),
            None => rejection(t!("log mismatch").into()),
        },
        Msg::InstallSnapshot { snapshot, .. } => {
            let full = Text::from(format!("InstallSnapshot ≤{}", snapshot.last_index));
            MessageLabel::new(full.or(format!("≤{}", snapshot.last_index)))
        }
        Msg::TimeoutNow { .. } => MessageLabel::new("TimeoutNow"),
    }
}

fn vote_label(vote: RequestVoteReply) -> MessageLabel {
    let granted = match (vote.granted, vote.pre_vote) {
        (true, false) => t!("vote granted"),
        (true, true) => t!("would vote"),
        (false, _) => return rejection(Text::from(t!("vote denied")).or(t!("no"))),
    };
    MessageLabel::new(Text::from(granted).or(t!("yes")))
}

/// Returns the label of an AppendEntries: the range of its entries, or "heartbeat" if it has none.
fn append_label(append: &AppendEntries) -> MessageLabel {
    let first = append.prev_log_index + 1;
    let last = append.log.last_index();
    let Some(entry) = append.log.get(last).filter(|_| last >= first) else {
        return MessageLabel::faint(t!("heartbeat"));
    };
    let range = if first == last {
        last.to_string()
    } else {
        format!("{first}–{last}")
    };
    let text = Text::from(format!("AppendEntries {range}")).or(format!("Append {range}"));
    MessageLabel {
        hue: Some(Hue::nth(entry.term.into())),
        ..MessageLabel::new(text)
    }
}

fn rejection(text: Text) -> MessageLabel {
    MessageLabel {
        hue: Some(Hue::RED),
        ..MessageLabel::new(text)
    }
}

/// Returns the text for the result of an operation: the value written or read. `x = empty` is the
/// initial value, and `x = ?` is a value that was never written.
pub(super) fn outcome(run: &Run<'_>, op: Op, result: u64) -> String {
    let names = Operations::of(run.world);
    if !op.read {
        return names.name(op);
    }
    // The result is the ID of a write, with the client in the high 32 bits and the request number
    // in the low 32 bits.
    let write = value_of(result);
    let client = write >> 32;
    let number = write as u32;
    let exists = client < run.membership().total().into()
        && number as usize <= run.world.request_count(NodeId(client as u16));
    let value = match number {
        0 => names.initial_value().into(),
        _ if exists => names.written(NodeId(client as u16), number).to_string(),
        _ => "?".into(),
    };
    format!("{} = {value}", key_name(op.key))
}
