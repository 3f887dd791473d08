//! Tests of the client: reply quorums, retransmission and its summary.

use super::super::tests::{Effects, context, op, sender, step_client};
use super::*;
use crate::Settings;
use quorumscope_engine::model::protocol::{Op, Votes};

fn client() -> Client {
    Client::new(context(4, Settings::default()))
}

fn reply(client: &mut Client, from: u16, op: Op, result: u64) -> Effects {
    let msg = Msg::Reply {
        view: 0,
        op,
        result,
        tentative: false,
    };
    let from = sender(from);
    step_client(client, Input::Message { from, msg: &msg })
}

fn submit(client: &mut Client, op: Op) -> Effects {
    step_client(client, Input::Request(op))
}

#[test]
fn f_plus_1_matching_replies_are_accepted() {
    let mut client = client();
    submit(&mut client, op(1));
    assert!(reply(&mut client, 1, op(1), 7).is_empty());
    assert!(reply(&mut client, 1, op(1), 7).is_empty(), "twice one");
    assert!(reply(&mut client, 2, op(1), 8).is_empty(), "another");
    assert!(reply(&mut client, 4, op(1), 7).is_empty(), "no replica");
    let second = reply(&mut client, 3, op(1), 7);
    assert_eq!(second.rules(), ["accept-reply"]);
}

/// The result does not identify the request, because two reads of the same state return the same
/// result.
#[test]
fn replies_count_only_for_their_request() {
    let mut client = client();
    submit(&mut client, op(1));
    submit(&mut client, op(2));
    reply(&mut client, 0, op(1), 7);
    let next = reply(&mut client, 1, op(1), 7);
    assert_eq!(next.rules(), ["accept-reply", "ask"]);
    assert!(reply(&mut client, 2, op(2), 7).is_empty());
    assert!(reply(&mut client, 3, op(1), 7).is_empty(), "too late");
    assert!(!reply(&mut client, 3, op(2), 7).is_empty());
}

#[test]
fn a_restarted_client_resends_its_persisted_request() {
    let mut client = client();
    assert!(step_client(&mut client, Input::Start).is_empty());
    submit(&mut client, op(1));
    let start = |kept| {
        let mut again = client.rebooted(kept);
        step_client(&mut again, Input::Start).rules()
    };
    assert_eq!(start(DiskState::Everything), ["ask-all"]);
    assert_eq!(start(DiskState::Nothing), [""; 0]);
}

#[test]
fn the_summary_shows_idle_waiting_and_retrying() {
    let mut client = client();
    let seen = |client: &Client| {
        let NodeSummary {
            leads,
            phase,
            slot,
            votes,
            done,
            ..
        } = client.summary();
        let Votes { held, needed, .. } = votes.expect("a client counts answers");
        assert_eq!((leads, needed), (false, 2));
        (phase, slot, held, done)
    };
    assert_eq!(seen(&client), ("idle", 0, 0, 0));
    submit(&mut client, op(1));
    assert_eq!(seen(&client), ("waiting", 1, 0, 0));
    step_client(&mut client, Input::Timer(Timer::Retry));
    assert_eq!(seen(&client), ("retrying", 1, 0, 0));
    reply(&mut client, 0, op(1), 7);
    assert_eq!(seen(&client), ("retrying", 1, 1, 0));
    reply(&mut client, 1, op(1), 7);
    assert_eq!(seen(&client), ("idle", 0, 0, 1));
    submit(&mut client, op(2));
    assert_eq!(seen(&client), ("waiting", 2, 0, 1));
}

#[test]
fn details_list_requests_and_replies() {
    let mut client = client();
    submit(&mut client, op(1));
    submit(&mut client, op(2));
    reply(&mut client, 2, op(1), 7);
    let details = client.details();
    assert_eq!(details.waiting, ["c4#1", "c4#2"]);
    let facts = [
        ("assumed primary", "0".to_owned()),
        ("result", "0000000000000007 from 2".to_owned()),
    ];
    assert_eq!(details.facts, facts);
}

/// The primary of view 1 is replica 1.
#[test]
fn a_client_sends_to_the_primary_of_the_view_that_f_plus_1_have_reached() {
    let mut client = client();
    submit(&mut client, op(1));
    for (from, view) in [(1, 1), (2, 9)] {
        let msg = Msg::Reply {
            view,
            op: op(1),
            result: 7,
            tentative: false,
        };
        let from = sender(from);
        step_client(&mut client, Input::Message { from, msg: &msg });
    }
    assert_eq!(client.summary().round, 1);
    let after = submit(&mut client, op(2));
    let sent = after.effects().iter().find_map(|effect| match effect {
        quorumscope_engine::model::protocol::Effect::Send(
            quorumscope_engine::model::protocol::To::One(to),
            _,
        ) => Some(to.0),
        _ => None,
    });
    assert_eq!(sent, Some(1));
}

/// With `reply_quorum`, a read's quorum shares an honest replica with the reply quorum of every
/// completed write.
#[test]
fn the_read_only_optimization_needs_a_quorum_for_every_result() {
    for (read_only, reply_quorum, enough) in [
        (false, false, 2),
        (true, false, 2),
        (true, true, 3),
        (false, true, 3),
    ] {
        let settings = Settings {
            read_only,
            reply_quorum,
            ..Settings::default()
        };
        let mut client = Client::new(context(4, settings));
        submit(&mut client, op(1));
        let received = (0..4).take_while(|from| {
            reply(&mut client, *from, op(1), 7);
            client.session.current().is_some()
        });
        assert_eq!(received.count() + 1, enough, "{read_only} {reply_quorum}");
    }
}

/// Delivers a REPLY from a replica in `view`.
fn reply_in_view(
    client: &mut Client,
    from: u16,
    view: u32,
    number: u32,
    result: u64,
    tentative: bool,
) {
    let msg = Msg::Reply {
        view,
        op: op(number),
        result,
        tentative,
    };
    let from = sender(from);
    step_client(client, Input::Message { from, msg: &msg });
}

/// A view change may still abort a request with f + 1 tentative replies.
#[test]
fn tentative_replies_need_a_quorum() {
    let mut client = client();
    submit(&mut client, op(1));
    reply_in_view(&mut client, 0, 0, 1, 7, true);
    reply_in_view(&mut client, 1, 0, 1, 7, true);
    assert!(client.session.current().is_some());
    reply_in_view(&mut client, 2, 0, 1, 7, true);
    assert!(client.session.current().is_none());
}

#[test]
fn one_replica_cannot_advance_a_clients_view() {
    let mut client = client();
    submit(&mut client, op(1));
    for result in [8, 8, 7] {
        reply_in_view(&mut client, 3, 9, 1, result, false);
    }
    reply_in_view(&mut client, 1, 0, 1, 7, false);
    assert_eq!((client.session.current(), client.view), (None, 0));
}

#[test]
fn a_client_goes_back_to_no_earlier_view() {
    let mut client = client();
    for (number, view) in [(1, 1), (2, 0)] {
        submit(&mut client, op(number));
        for from in [1, 2] {
            reply_in_view(&mut client, from, view, number, 7, false);
        }
        assert_eq!(client.view, 1);
    }
}
