//! Tests that every slide of the primer ends on what its heading claims, when it is presented by
//! Page Down alone.
//!
//! The claims are facts about the run on the slide, so they stay valid if its sentence is reworded.

use super::failures::{arrows, is_everyone_up, passes, suspicions, uses, violates};
use super::ideas::{crashes, failed, nodes};
use super::{RestingFigure, opening, section, sections};
use crate::address;
use crate::bound_map::Mark;
use crate::edit::setup::byzantine_nodes;
use crate::view::table_figure::TableData;
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::DropReason;
use quorumscope_engine::trace::annotation::Annotation;
use quorumscope_engine::world::issued_requests;
use quorumscope_systems::bound_map::Cell;
use quorumscope_testkit::assertions::sent;
use quorumscope_testkit::broken;

/// A test of whether a figure shows what the heading of its section says.
type Claim = fn(&RestingFigure) -> bool;

/// The claim of each heading, by the anchor of its section.
const CLAIMS: [(&str, Claim); 37] = [
    ("", |end| !is_everyone_up(end) && failed(end) == 0),
    ("network", |end| {
        arrows(end).len() == 2 && answered(end) == 1
    }),
    ("clocks", |end| end.metric("apart_ms") > 100.0),
    ("skew", |end| shows_violation(end, "kept")),
    ("scale-out", |end| {
        nodes(end, "servers").len() == 3 && failed(end) == 0
    }),
    ("scale-up", |end| {
        end.scenario().settings.number("cores") == Some(4) && failed(end) > 0
    }),
    ("availability", |end| {
        crashes(end, "servers") > 20 && failed(end) == 0
    }),
    ("caching", |end| {
        let without = RestingFigure::at("caching", 0).metric("latency_mean_ms");
        3.0 * end.metric("latency_mean_ms") < without
    }),
    ("stale", |end| shows_violation(end, "fresh")),
    ("delegation", |end| {
        crashes(end, "servers") == 0 && crashes(end, "providers") == 1 && failed(end) > 0
    }),
    ("hadoop", |end| {
        nodes(end, "workers").len() == 3 && answered(end) == 1
    }),
    ("lost-task", |end| {
        !is_everyone_up(end) && uses(end, "again") == 1
    }),
    ("operating-systems", |end| {
        nodes(end, "balancers").len() == 1 && failed(end) == 0
    }),
    ("one-image", |end| nodes(end, "balancers").len() == 1),
    ("network-failure", |end| {
        is_everyone_up(end) && end.world(|world| Requests::of(world).failed) > 0
    }),
    ("reliability", has_equal_uptime_and_unequal_crashes),
    ("fail-stop", |end| {
        !is_everyone_up(end) && suspicions(end).len() == 1
    }),
    ("timing", |end| passes(end) == [true, false]),
    ("fail-restart", has_caught_up),
    ("omission", |end| {
        let overflow = Some(DropReason::RouterQueueOverflow);
        arrows(end).iter().any(|arrow| arrow.lost == overflow)
    }),
    ("lost-reply", |end| uses(end, "worked") == 2),
    ("two-generals", |end| passes(end) == [true, false]),
    ("partition", has_healed),
    ("split-brain", |end| answered(end) == 1 && failed(end) == 1),
    ("byzantine", |end| {
        end.scenario().servers() == 4 && passes(end) == [true, true]
    }),
    ("pbft-phases", |end| {
        let phases = ["pre-prepare", "prepare", "commit"];
        answered(end) == 1 && end.world(|world| phases.iter().all(|kind| sent(world, kind) > 0))
    }),
    ("pbft-lie", |end| traitors(end) == 1 && is_correct(end)),
    ("pbft-view-change", |end| {
        end.world(|world| sent(world, "new-view") > 0) && is_correct(end)
    }),
    ("pbft-handover", |end| {
        end.world(|world| sent(world, "new-view") > 0) && is_correct(end)
    }),
    ("pbft-commit", |end| {
        end.world(|world| sent(world, "commit") > 0 && sent(world, "new-view") > 0)
            && is_correct(end)
    }),
    ("pbft-replies", |end| traitors(end) == 1 && is_correct(end)),
    ("pbft-too-few", |end| {
        end.scenario().servers() == 3 && traitors(end) == 1 && !is_correct(end)
    }),
    ("pbft-bound", |end| {
        end.scenario().servers() == 4 && passes(end) == [true, true]
    }),
    ("pbft-map", works_exactly_from_3f_plus_1),
    ("pbft-sandbox", |end| {
        let is_slow = end.scenario().latency.sampled_mean() == Span::from_ms(400);
        is_slow && traitors(end) == 1 && is_correct(end)
    }),
    ("pbft-audit", |end| proved_liars(end) == [NodeId(0)]),
    ("failure-models", |end| {
        let rows = end.table().unwrap().shown_rows();
        rows.filter(|row| row.is_like_crash).count() == 5
    }),
];

/// Returns how many requests have their response by the instant of the picture.
fn answered(figure: &RestingFigure) -> usize {
    figure.world(|world| Requests::of(world).answered)
}

fn traitors(figure: &RestingFigure) -> usize {
    byzantine_nodes(figure.scenario()).len()
}

fn shows_violation(figure: &RestingFigure, property: &str) -> bool {
    figure.world(|world| broken(world).contains(&property))
}

/// Returns whether the whole run answers every request, and violates nothing.
fn is_correct(figure: &RestingFigure) -> bool {
    let world = figure.finished();
    broken(&*world).is_empty() && issued_requests(&*world).all(|own| own.response.is_some())
}

fn has_equal_uptime_and_unequal_crashes(figure: &RestingFigure) -> bool {
    let [often, seldom] = [0, 1].map(|node| figure.world(|world| world.node_status(NodeId(node))));
    let difference = (often.down.ms() - seldom.down.ms()).abs();
    difference < 0.01 * figure.now().ms() && often.crashes > 5 * seldom.crashes
}

/// Returns whether the picture gives the restarted replica the value that the other replicas store.
fn has_caught_up(figure: &RestingFigure) -> bool {
    let has_restarted = figure.world(|world| {
        let status = world.node_status(NodeId(0));
        status.up && status.crashes == 1
    });
    let state = |node| figure.world(|world| world.summary(NodeId(node)).state);
    has_restarted && state(0) == state(1)
}

/// Returns whether the two sides have suspected each other, and every suspicion is withdrawn in the
/// picture.
fn has_healed(figure: &RestingFigure) -> bool {
    let withdrawals = figure.world(|world| {
        // Look only after the cut, because a node also records its trust when it first hears from
        // another.
        let cut_at = world.scenario().script[0].at;
        let history = world.history().iter().filter(|past| past.at > cut_at);
        history
            .filter(|past| matches!(past.annotation, Annotation::Suspects(_, false)))
            .count()
    });
    let is_cut = figure.world(|world| world.severed(NodeId(0), NodeId(2)));
    !is_cut && suspicions(figure).len() == 8 && withdrawals == 8
}

fn works_exactly_from_3f_plus_1(figure: &RestingFigure) -> bool {
    let Some(TableData::Bound { survey, .. }) = figure.table_data() else {
        return false;
    };
    let mut cells = (3..=10).flat_map(|n| (0..=3).map(move |f| Cell { n, f }));
    cells.all(|cell| {
        let mark = survey.worst(cell).map(|run| run.mark());
        (mark == Some(Mark::Tolerated)) == (cell.n > 3 * cell.f)
    })
}

/// Returns the nodes against which a figure's audit has a proof.
fn proved_liars(figure: &RestingFigure) -> Vec<NodeId> {
    let Some(TableData::Audit(evidence)) = figure.table_data() else {
        panic!("the figure shows no audit");
    };
    let proofs = evidence.findings.iter().filter(|_| evidence.is_signed);
    let mut liars = Vec::from_iter(proofs.map(|finding| finding.culprit));
    liars.dedup();
    liars
}

fn link(anchor: &str) -> &'static str {
    section(anchor).figures().next().unwrap()
}

#[test]
fn every_heading_has_a_claim() {
    let all = [opening()].into_iter().chain(sections());
    let anchors = Vec::from_iter(all.map(|section| section.anchor));
    assert_eq!(anchors, CLAIMS.map(|(anchor, _)| anchor));
}

#[test]
#[ignore = "slow tier"]
fn page_down_alone_ends_every_slide_on_its_claim() {
    let mut unsupported = Vec::new();
    for (anchor, claim) in CLAIMS {
        let end = RestingFigure::presented_to_its_end(anchor);
        let heading = section(anchor).heading;
        let slide = format!("{heading}: {} {}", end.sentence(), end.change());
        println!("{slide}");
        if !claim(&end) {
            unsupported.push(slide);
        }
    }
    assert!(unsupported.is_empty(), "{}", unsupported.join("\n"));
}

#[test]
#[ignore = "slow tier"]
fn a_reader_who_scrolls_finds_each_figure_at_its_first_position() {
    let with_positions = CLAIMS
        .iter()
        .filter(|(anchor, _)| link(anchor).contains("&then="));
    let mut unsolved = Vec::new();
    for (anchor, claim) in with_positions {
        let figure = RestingFigure::of(anchor);
        let authors = address::read(link(anchor)).unwrap().scenario;
        assert_eq!(figure.scenario().canonical(), authors.canonical());
        unsolved.push((anchor, !claim(&figure)));
    }
    // Otherwise a claim would hold with or without its position.
    assert!(unsolved.iter().all(|(_, is_open)| *is_open), "{unsolved:?}");
    assert!(!unsolved.is_empty());
}

#[test]
fn more_cores_help_before_the_load_exceeds_them() {
    let largest = RestingFigure::before_moving("scale-up", "rate_per_s");
    assert!(failed(&RestingFigure::of("scale-up")) > 0 && failed(&largest) == 0);
}

#[test]
fn the_chance_that_all_servers_are_down_follows_from_the_run() {
    let figure = RestingFigure::of("availability");
    let wear = &figure.scenario().script[0].args;
    let [up, down] = ["mttf_ms", "mttr_ms"].map(|name| wear.span(name).unwrap());
    // The text says "a third of the time", and "all three".
    assert_eq!(up, down.times(2));
    assert_eq!(nodes(&figure, "servers").len(), 3);
    let share_down = 1.0 - figure.metric("availability");
    assert!((share_down - 1.0 / 3.0).abs() < 0.1, "{share_down}");
}

#[test]
fn only_without_commit_does_a_replica_execute_what_the_view_change_drops() {
    let [with, without] = RestingFigure::at_ends("pbft-commit");
    assert!(violates(&without, "agreement") && is_correct(&with));
    let executes_in_first_view = |figure: &RestingFigure| {
        let world = figure.finished();
        let first = world.executed(NodeId(3)).first().map(|entry| entry.at);
        first.is_some_and(|at| at < Time(500_000))
    };
    assert!(executes_in_first_view(&without) && !executes_in_first_view(&with));
}

#[test]
fn signatures_prove_the_lie_and_macs_do_not() {
    let [signed, with_macs] = RestingFigure::at_ends("pbft-audit");
    assert_eq!(proved_liars(&signed), [NodeId(0)]);
    assert_eq!(proved_liars(&with_macs), []);
}

#[test]
fn the_map_ends_on_its_claim_for_a_reader_who_scrolls() {
    assert!(works_exactly_from_3f_plus_1(&RestingFigure::of("pbft-map")));
}
