//! The labels of Hadoop's messages in flight.

use super::super::Msg;
use super::super::message::Input;
use super::{Run, attempt_name, block_name, counts_text, task_name};
use quorumscope_engine::drawing::stage::{Hue, MessageLabel, Text};
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;

/// Returns the label of a message, which names its block or task, or shows the word counts that it
/// carries. Routine messages are faint.
pub(super) fn label(run: &Run<'_>, transit: &Transit, msg: &Msg) -> MessageLabel {
    let kind = run.world.default_label(transit).text;
    let with_short = |text: String, short: String| MessageLabel::new(Text::from(text).or(short));
    if let Some((.., words)) = msg.as_partition() {
        return MessageLabel::new(counts_text(&words));
    }
    match msg {
        Msg::Block {
            block, needs_ack, ..
        } => {
            let text = if *needs_ack {
                t!("block {block}", block)
            } else {
                t!("copy of {block}", block = block_name(*block))
            };
            MessageLabel {
                hue: Some(Hue::nth((*block).into())),
                ..with_short(text, block_name(*block))
            }
        }
        Msg::AddBlockReply { block, nodes, .. } => {
            let block = block_name(*block);
            let mut names = Vec::new();
            names.extend(nodes.iter().map(|node| run.membership().short(*node)));
            with_short(format!("{block} → {}", names.join(", ")), block)
        }
        Msg::Replicate { block, to } => {
            let block = block_name(*block);
            let to = run.membership().short(*to);
            with_short(
                t!("copy {block} to {to}", block, to),
                format!("{block} → {to}"),
            )
        }
        Msg::Assign { attempt, input, .. } => {
            let task = attempt_name(attempt);
            let text = match input {
                Input::Map { block, .. } => {
                    t!("run {task} on {block}", task, block = block_name(*block))
                }
                Input::Reduce { .. } => t!("run {task}", task),
            };
            with_short(text, task)
        }
        Msg::MapDone { attempt } | Msg::ReduceDone { attempt, .. } => with_short(
            t!("{task} done", task = attempt_name(attempt)),
            t!("done").into(),
        ),
        Msg::MapFailed { attempt } => {
            with_short(t!("{task} failed", task = attempt_name(attempt)), kind.full)
        }
        Msg::Kill { attempt } => {
            with_short(t!("kill {task}", task = attempt_name(attempt)), kind.full)
        }
        Msg::Fetch { map, .. } => {
            MessageLabel::faint(t!("fetch {task}", task = task_name(false, *map)))
        }
        Msg::Data { block, content } if run.membership().is_client(transit.to) => {
            with_short(counts_text(&content.tally()).full, block_name(*block))
        }
        Msg::Data { block, .. } => with_short(t!("block {block}", block), block_name(*block)),
        Msg::Read { block } | Msg::Delete { block, .. } | Msg::ReportBadBlocks { block, .. } => {
            with_short(format!("{} {}", kind.full, block_name(*block)), kind.full)
        }
        Msg::Ack { block } => MessageLabel::faint(format!("{} {}", kind.full, block_name(*block))),
        Msg::BlockReceived { block, .. } => {
            MessageLabel::faint(t!("has {block}", block = block_name(*block)))
        }
        Msg::NewEpoch { epoch } => with_short(format!("{} {epoch}", kind.full), kind.full),
        Msg::Heartbeat { .. } | Msg::Edit { .. } | Msg::EditAck { .. } => MessageLabel::faint(kind),
        _ => MessageLabel::new(kind),
    }
}
