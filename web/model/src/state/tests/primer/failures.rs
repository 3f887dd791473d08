//! Checks the claims of the primer's sections on failures and on agreement.

use super::RestingFigure;
use crate::edit::setup::ScriptField;
use crate::failure_table::{Class, Row};
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::analysis::space_time::MessageArrow;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::demo::applies_rule;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::DropReason;
use quorumscope_engine::trace::annotation::Annotation;
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::world::issued_requests;
use quorumscope_explain::outcome::Grade;
use quorumscope_testkit::assertions::sent;
use quorumscope_testkit::broken;

/// Returns each suspicion up to the picture's instant: its time, the suspecting node and the
/// suspect.
pub(super) fn suspicions(figure: &RestingFigure) -> Vec<(Time, u16, u16)> {
    let history = figure.world(|world| world.history().to_vec());
    let all = history.iter().filter_map(|past| match past.annotation {
        Annotation::Suspects(peer, true) => Some((past.at, past.node.0, peer.0)),
        _ => None,
    });
    all.collect()
}

/// Returns the messages that have arrived or were lost by the picture's instant.
pub(super) fn arrows(figure: &RestingFigure) -> Vec<MessageArrow> {
    let world = figure.finished();
    let all = world.event_log().events.iter().filter_map(MessageArrow::of);
    all.filter(|arrow| arrow.ended <= figure.now()).collect()
}

/// Returns when the heartbeats arrived, up to the instant `until`.
fn heard(figure: &RestingFigure, until: Time) -> Vec<Time> {
    let arrivals = arrows(figure).into_iter().map(|arrow| arrow.ended);
    arrivals.filter(|at| *at <= until).collect()
}

pub(super) fn is_everyone_up(figure: &RestingFigure) -> bool {
    let nodes = (0..figure.scenario().total_nodes()).map(NodeId);
    figure.world(|world| nodes.into_iter().all(|node| world.node_status(node).up))
}

pub(super) fn violates(figure: &RestingFigure, property: &str) -> bool {
    broken(&*figure.finished()).contains(&property)
}

/// Returns whether each of the figure's two runs passes its test.
pub(super) fn passes(figure: &RestingFigure) -> Vec<bool> {
    Vec::from_iter(figure.verdicts().iter().map(|(passes, _)| *passes))
}

#[track_caller]
fn assert_says(figure: &RestingFigure, words: &str) {
    assert!(figure.sentence().contains(words), "{}", figure.sentence());
}

/// Returns how often a rule is applied in the whole run.
pub(super) fn uses(figure: &RestingFigure, rule: &str) -> usize {
    let world = figure.finished();
    let events = world.event_log().events.iter();
    events.filter(|event| applies_rule(event, rule)).count()
}

#[test]
fn a_later_write_is_lost_only_if_the_skew_exceeds_its_lead() {
    for (skew, is_lost) in [(50, false), (199, false), (201, true), (500, true)] {
        let figure = RestingFigure::at("skew", skew);
        let world = figure.finished();
        assert!(issued_requests(&*world).all(|request| request.response.is_some()));
        assert_eq!(violates(&figure, "kept"), is_lost, "{skew}");
        assert_says(
            &figure,
            if is_lost {
                "older value, x = 1"
            } else {
                "returns x = 2"
            },
        );
    }
}

#[test]
fn the_slider_of_the_skew_has_its_term_and_a_unit() {
    let fields = ScriptField::all(RestingFigure::of("skew").scenario());
    let skew = fields
        .iter()
        .find(|own| own.name() == "set-clock.offset_ms");
    assert_eq!(skew.unwrap().label(), "Clock skew");
    assert_eq!(skew.unwrap().unit(), "ms");
}

#[test]
fn a_lost_task_runs_again_and_sooner_after_a_shorter_wait() {
    let [min, max] = RestingFigure::of("lost-task").ends("dead_after_ms");
    let [min, max] = [min, max].map(|end| end.parse::<u32>().unwrap());
    // The first tenth of the slider has an effect too.
    let times = [min, min + (max - min) / 10, max].map(|wait| {
        let figure = RestingFigure::at("lost-task", wait);
        assert_eq!(uses(&figure, "again"), 1);
        assert_says(&figure, "runs again on");
        assert!(broken(&*figure.finished()).is_empty());
        figure.metric("finished_ms")
    });
    assert!(
        times.is_sorted_by(|less, more| less + 200.0 < *more),
        "{times:?}"
    );
}

#[test]
fn a_repeated_request_runs_twice_unless_the_server_remembers_it() {
    let with_table = RestingFigure::of("lost-reply").with("duplicate_table", "memory");
    for (figure, executions, words) in [
        (RestingFigure::at("lost-reply", 1), 1, "gives up"),
        (RestingFigure::of("lost-reply"), 2, "twice"),
        (with_table, 1, "only repeats its reply"),
    ] {
        assert_eq!(uses(&figure, "worked"), executions, "{words}");
        assert_says(&figure, words);
    }
}

#[test]
fn a_hidden_request_keeps_its_number() {
    for figure in RestingFigure::at_ends("pbft-handover") {
        let world = figure.finished();
        assert!(sent(&*world, "new-view") > 0 && broken(&*world).is_empty());
        assert_says(&figure, "m1 keeps number 1");
    }
}

#[test]
fn a_client_waits_for_one_reply_more_than_there_may_be_traitors() {
    let [three, four] = RestingFigure::at_ends("pbft-replies");
    assert!(broken(&*three.finished()).contains(&"answer"));
    assert_says(&three, "believes a single reply");
    assert!(broken(&*four.finished()).is_empty());
    assert_says(&four, "f + 1 = 2 equal replies");
}

#[test]
fn one_traitor_fools_the_client_of_three_replicas_and_not_of_four() {
    for (figure, is_fooled) in RestingFigure::at_ends("pbft-too-few")
        .iter()
        .zip([true, false])
    {
        let says = figure.sentence();
        assert_eq!(!broken(&*figure.finished()).is_empty(), is_fooled, "{says}");
        assert_eq!(
            says.contains("accepts the old value A"),
            is_fooled,
            "{says}"
        );
    }
}

#[test]
fn a_shorter_timeout_notices_a_crash_sooner() {
    let [short, long] = RestingFigure::at_ends("fail-stop");
    let figures = [short, RestingFigure::of("fail-stop"), long];
    for figure in &figures {
        let [(at, ..)] = suspicions(figure)[..] else {
            panic!("{:?}", suspicions(figure));
        };
        let silence = at.since(*heard(figure, at).last().unwrap());
        assert_eq!(Some(silence), figure.scenario().settings.span("timeout_ms"));
        assert!(!is_everyone_up(figure) && !violates(figure, "accuracy"));
        let detection = figure.metric("detection_mean_ms");
        assert_says(figure, &format!("rightly, {detection}"));
    }
    let times = figures.map(|figure| figure.metric("detection_mean_ms"));
    assert!(times[0] < times[1] && times[1] < times[2], "{times:?}");
}

#[test]
fn late_heartbeats_look_like_a_crash_at_every_timeout() {
    let late = |timeout: &str| {
        let link = format!("?preset=heartbeats-late&timeout_ms={timeout}&figure=timeout_ms");
        RestingFigure::at_link("late", &link)
    };
    for timeout in RestingFigure::of("timing").ends("timeout_ms") {
        let both = RestingFigure::at("timing", &timeout);
        let late = late(&timeout);
        assert_eq!(suspicions(&late), suspicions(&both));
        let (at, ..) = suspicions(&both)[0];
        assert_eq!(heard(&late, at), heard(&both, at));
        assert!(!is_everyone_up(&both) && !violates(&both, "accuracy"));
        assert!(is_everyone_up(&late) && violates(&late, "accuracy"));
        assert_eq!(passes(&both), [true, false]);
    }
    assert_eq!(late("600").metric("mistakes"), 0.0);
}

#[test]
fn a_restarted_replica_is_stale_and_two_answers_include_the_new_value() {
    let read = |figure: &RestingFigure| {
        figure.world(|world| {
            let read = issued_requests(world).find(|request| request.op.read)?;
            Operations::of(world).result(read.op, read.response?.1)
        })
    };
    let [one, all] = RestingFigure::at_ends("fail-restart");
    for figure in [RestingFigure::of("fail-restart"), one] {
        let lost = arrows(&figure).into_iter().filter_map(|arrow| arrow.lost);
        assert_eq!(Vec::from_iter(lost), [DropReason::Crashed]);
        assert!(is_everyone_up(&figure) && violates(&figure, "fresh"));
        assert_eq!(read(&figure).unwrap(), "x = 1");
        assert_says(&figure, "from replica 0 returns a stale value");
    }
    for figure in [RestingFigure::at("fail-restart", 2), all] {
        assert_eq!(read(&figure).unwrap(), "x = 2");
        assert!(!violates(&figure, "fresh"));
        assert_says(&figure, "the latest value");
    }
}

#[test]
fn a_longer_queue_loses_less_and_delays_more() {
    let [short, long] = RestingFigure::at_ends("omission");
    let measures = [short, RestingFigure::of("omission"), long].map(|figure| {
        let (lost, delivered): (Vec<MessageArrow>, Vec<MessageArrow>) =
            (arrows(&figure).into_iter()).partition(|arrow| arrow.lost.is_some());
        let overflow = Some(DropReason::RouterQueueOverflow);
        assert!(lost.iter().all(|arrow| arrow.lost == overflow) && is_everyone_up(&figure));
        match lost.len() {
            0 => assert_says(&figure, "no message is lost"),
            count => assert_says(&figure, &format!("{count} of {}", count + delivered.len())),
        }
        let trip = |arrow: &MessageArrow| arrow.ended.since(arrow.transit.sent);
        let slowest: Span = delivered.iter().map(trip).max().unwrap();
        (lost.len(), slowest)
    });
    let trades = |less: &(usize, Span), more: &(usize, Span)| less.0 > more.0 && less.1 < more.1;
    assert!(measures.is_sorted_by(trades), "{measures:?}");
    assert_eq!(measures[2].0, 0);
}

#[test]
fn the_last_sender_attacks_alone_however_many_acknowledgements_there_are() {
    for acks in 1..=6 {
        let figure = RestingFigure::at("two-generals", acks);
        assert_eq!(heard(&figure, Time::NEVER).len(), acks + 1);
        assert_eq!(passes(&figure), [true, false]);
        let general = acks % 2;
        assert_eq!(
            figure.verdicts()[1].1,
            format!("General {general} attacks alone")
        );
        assert_says(
            &figure,
            &format!("General {general} cannot tell the runs apart"),
        );
    }
}

#[test]
fn each_side_of_a_partition_suspects_the_other_and_not_its_own() {
    let lasting = |duration: u32| {
        let link = "?preset=each-buries-the-other&figure=partition.duration";
        RestingFigure::at_link("partition", link).with("partition.duration_ms", duration)
    };
    let brief = lasting(50);
    for figure in [RestingFigure::of("partition"), lasting(1500)] {
        let sides = figure.scenario().script[0].args.groups("groups");
        let is_first = |node: u16| sides[0].contains(&NodeId(node));
        let all = suspicions(&figure);
        assert!(all.iter().all(|(_, by, of)| is_first(*by) != is_first(*of)));
        assert_eq!(all.len(), 2 * sides[0].len() * sides[1].len());
        assert!(figure.world(|world| world.severed(sides[0][0], sides[1][0])));
        assert!(is_everyone_up(&figure));
        assert_says(&figure, "the other way round");
    }
    assert_eq!(brief.metric("mistakes"), 0.0);
    assert_says(&brief, "nobody is suspected");
}

#[test]
fn both_sides_confirm_a_write_unless_it_takes_a_majority() {
    let confirmed = RestingFigure::at_ends("split-brain").map(|figure| {
        let world = figure.finished();
        let answers = issued_requests(&*world).map(|write| write.response.is_some());
        assert!(is_everyone_up(&figure));
        Vec::from_iter(answers)
    });
    assert_eq!(confirmed, [[true, true], [true, false]]);
}

#[test]
fn three_generals_cannot_outvote_a_liar_and_four_can() {
    let truths_and_lies = |figure: &RestingFigure| {
        let mut heard = arrows(figure);
        heard.retain(|arrow| arrow.transit.to == NodeId(1));
        let lies = heard.iter().filter(|arrow| arrow.transit.forged).count();
        (heard.len() - lies, lies)
    };
    let [three, many] = RestingFigure::at_ends("byzantine");
    for figure in [RestingFigure::of("byzantine"), three] {
        assert_eq!(truths_and_lies(&figure), (1, 1));
        assert!(violates(&figure, "IC2"));
        assert_says(&figure, "disobeys");
    }
    for figure in [RestingFigure::at("byzantine", 4), many] {
        let others = usize::from(figure.scenario().servers()) - 2;
        assert_eq!(truths_and_lies(&figure), (others, 1));
        assert!(broken(&*figure.finished()).is_empty());
        assert_eq!(passes(&figure), [true, true], "{}", figure.sentence());
    }
}

#[test]
fn pbft_has_two_rounds_of_all_to_all_and_twice_the_replicas_send_four_times_as_much() {
    let [few, many] = RestingFigure::at_ends("pbft-phases");
    let totals = [few, RestingFigure::at("pbft-phases", 8), many].map(|figure| {
        let world = figure.finished();
        let n = u64::from(figure.scenario().servers());
        let counts = ["pre-prepare", "prepare", "commit"].map(|kind| sent(&*world, kind));
        assert_eq!(counts, [n - 1, (n - 1) * (n - 1), n * (n - 1)]);
        let drawn = arrows(&figure).len();
        assert_says(&figure, &format!("{drawn} messages"));
        (n, drawn as f64)
    });
    assert_eq!(totals[1].0, 2 * totals[0].0);
    assert!((3.5..4.5).contains(&(totals[1].1 / totals[0].1)));
}

#[test]
fn one_traitor_of_four_cannot_get_both_requests_through_and_two_can() {
    let splits = RestingFigure::at_ends("pbft-lie").map(|figure| {
        assert_eq!(figure.scenario().votes().quorum, 3);
        violates(&figure, "agreement")
    });
    assert_eq!(splits, [false, true]);
}

#[test]
fn a_crash_of_the_primary_costs_the_timeouts_and_no_request() {
    let waits = RestingFigure::at_ends("pbft-view-change").map(|figure| {
        let world = figure.finished();
        assert!(sent(&*world, "new-view") > 0 && broken(&*world).is_empty());
        let wait = |request: &RequestRecord| request.response.unwrap().0.since(request.at);
        issued_requests(&*world).map(wait).max()
    });
    assert!(waits[0] < waits[1]);
}

#[test]
fn five_failures_look_alike_and_only_the_lie_needs_a_fourth_replica() {
    let [three, four] = RestingFigure::at_ends("failure-models");
    for (figure, fatal) in [(&three, vec![Class::Byzantine]), (&four, vec![])] {
        let table = figure.table().unwrap();
        assert_eq!(
            (table.leader, table.witness),
            (Some(table.node), Some(NodeId(1)))
        );
        let those = |holds: fn(&Row) -> bool| {
            Vec::from_iter(
                table
                    .shown_rows()
                    .filter(|row| holds(row))
                    .map(|row| row.class),
            )
        };
        let alike = [
            Class::FailStop,
            Class::FailSilent,
            Class::FailRestart,
            Class::Partition,
            Class::Timing,
        ];
        assert_eq!(those(|row| row.is_like_crash), alike);
        assert_eq!(those(|row| row.cells[0].grade <= Grade::Failed), fatal);
        assert_says(figure, "5 failures look the same to replica 1");
    }
    assert_says(&three, "every failure but one: Byzantine failure");
    assert_says(&four, "survives 9 of 9 failures");
}

#[test]
fn only_a_quorum_of_three_among_four_passes_both_tests() {
    for (n, quorum) in [(3, 2), (3, 3), (4, 2), (4, 3)] {
        let figure = RestingFigure::of("pbft-bound")
            .with("n", n)
            .with("quorum", quorum);
        assert_eq!(passes(&figure), [quorum > 2, quorum < n], "{quorum} of {n}");
    }
}

#[test]
#[ignore = "slow tier"]
fn pbft_agrees_within_the_bound_at_any_latency_and_not_beyond() {
    let untouched = RestingFigure::of("pbft-sandbox");
    let told = arrows(&untouched).into_iter().map(|arrow| arrow.transit);
    let first = told.filter(|transit| transit.from == NodeId(0) && transit.label.sequence == 1);
    let digests = Vec::from_iter(first.map(|transit| transit.label.digest));
    assert!(digests.iter().any(|digest| *digest != digests[0]));
    assert_says(
        &untouched,
        "4 replicas tolerate one traitor, and there is one",
    );
    let range = |name| untouched.ends(name).map(|end| end.parse::<u16>().unwrap());
    let [min_n, max_n] = range("n");
    let [min_f, max_f] = range("f");
    for latency in range("latency") {
        for (n, f) in (min_n..=max_n).flat_map(|n| (min_f..=max_f).map(move |f| (n, f))) {
            let figure = RestingFigure::of("pbft-sandbox").with("f", f).with("n", n);
            let figure = figure.with("latency", latency);
            let is_within = n > 3 * f;
            let has_split = violates(&figure, "agreement");
            let case = format!("n = {n}, f = {f}, {latency} ms: {}", figure.sentence());
            assert!(!(is_within && has_split), "{case}");
            assert!(has_split || (n, f) != (4, 2), "{case}");
            assert_eq!(case.contains("tolerate only"), !is_within, "{case}");
            assert_eq!(case.contains("are split"), has_split, "{case}");
        }
    }
}
