//! How a Byzantine server falsifies Raft's messages.

use super::log::Sent;
use crate::message::{Append, Appended, Ask, Msg, Vote};
use quorumscope_engine::model::protocol::NodeId;
use std::rc::Rc;

/// By how much a traitor raises the terms that it speaks of.
const HUGE: u32 = 1000;

/// What a traitor sends in place of `msg`; nothing if this lie has nothing to do with it.
pub(crate) fn lie(name: &str, msg: &Msg, to: NodeId, bits: u64) -> Option<Msg> {
    Some(match (name, msg) {
        ("usurp", Msg::Ask(ask)) if !ask.pre => Msg::Append(Append {
            term: ask.term,
            before: 0,
            before_term: 0,
            log: Sent::empty().forged(0, ask.term, Rc::new([])),
            commit: 0,
            number: 0,
        }),
        ("false-log", Msg::Ask(ask)) => Msg::Ask(Ask {
            last: ask.last + u64::from(HUGE),
            last_term: ask.term,
            ..*ask
        }),
        ("two-stories", Msg::Append(append)) => Msg::Append(two_stories(append, to)),
        ("beats-only", Msg::Append(append)) => Msg::Append(Append {
            log: append.log.cut(append.before),
            ..append.clone()
        }),
        ("votes-for-all" | "yes-to-all", Msg::Vote(vote)) => Msg::Vote(Vote {
            granted: true,
            ..*vote
        }),
        ("yes-to-all", Msg::Appended(appended)) => Msg::Appended(Appended {
            upto: Some(u64::MAX),
            ..*appended
        }),
        ("huge-terms", Msg::Vote(vote)) => Msg::Vote(Vote {
            term: vote.term.saturating_add(HUGE),
            granted: false,
            pre: false,
        }),
        ("huge-terms", Msg::Appended(appended)) => Msg::Appended(Appended {
            term: appended.term.saturating_add(HUGE),
            ..*appended
        }),
        ("false-answer", Msg::Reply(op, result)) => Msg::Reply(*op, *result ^ (bits % 255 + 1)),
        _ => return None,
    })
}

/// Every second server gets an empty entry in place of the last one, and all are told that it is
/// committed.
fn two_stories(append: &Append, to: NodeId) -> Append {
    let last = append.log.last();
    let other = to.0 % 2 == 1 && last > append.before;
    let term = append.log.get(last).map_or(0, |entry| entry.term);
    Append {
        log: match other {
            true => append.log.forged(last - 1, term, Rc::new([])),
            false => append.log.clone(),
        },
        commit: last,
        ..append.clone()
    }
}
