//! Tests three systems side by side, which share one clock and the same settings and faults.

use super::*;
use crate::action::{History, Navigation, UiAction};
use crate::edit::setup::{byzantine_nodes, with_traitors};
use crate::edit::variation::{Variation, available_variations};
use crate::view::totals::{is_unattacked, totals, without_effect};
use crate::view::{ComparisonRun, View};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::playback::PlaybackCommand;

const FAMILY: [&str; 3] = ["pbft", "tendermint", "hotstuff"];

/// Opens the three systems, paused, with `first` as the main run.
fn open_three(first: &str, query: &str) -> Page {
    let others = Vec::from_iter(FAMILY.into_iter().filter(|system| *system != first)).join(",");
    let mut page = Page::open(&format!(
        "?protocol={first}&beside={others}&autoplay=0&{query}"
    ));
    page.settle();
    assert_eq!((page.notice(), runs(&page.state.view).len()), ("", 3));
    page
}

/// Returns `None` for the main run, followed by the other runs.
fn runs(view: &View) -> Vec<Option<&ComparisonRun>> {
    let others = view.compared_runs().map(Some);
    [None].into_iter().chain(others).collect()
}

/// Returns a view of each run, in the order of `FAMILY`.
fn views(page: &Page) -> Vec<View> {
    let view = &page.state.view;
    let others = (0..).map_while(|index| view.comparison_view(index));
    let mut all = Vec::from_iter(others.chain([View::clone(view)]));
    all.sort_by_key(|view| {
        FAMILY
            .iter()
            .position(|name| *name == view.scenario.spec.name)
    });
    all
}

fn each<T>(page: &Page, read: impl Fn(&View) -> T) -> Vec<T> {
    views(page).iter().map(read).collect()
}

fn first_response_ms(view: &View) -> f64 {
    let answered = view.reader.event_log(|log| {
        let all = log.requests.iter().flatten();
        all.filter_map(|request| Some(request.response?.0)).min()
    });
    answered.expect("a response").ms()
}

#[test]
fn each_offers_the_other_two_first_and_the_link_keeps_them() {
    for first in FAMILY {
        let mut page = Page::open(&format!("?protocol={first}&autoplay=0&speed=5000"));
        let (_, variation, _) = available_variations(&page.state.view.scenario).remove(0);
        page.finish(UiAction::Compare(Some(variation)));
        page.finish(crash(3));
        let mut again = page.reload();
        again.settle();
        assert_eq!(each(&again, |view| view.scenario.spec.name), FAMILY);
        again.finish(UiAction::Compare(Some(Variation::System("raft".into()))));
        assert_eq!(runs(&again.state.view).len(), 2);
    }
    let raft = Page::open("?protocol=raft");
    let offered = available_variations(&raft.state.view.scenario);
    assert!(
        offered
            .iter()
            .all(|variation| variation.1.runs().1.is_none())
    );
}

#[test]
fn playback_shows_one_instant_and_lasts_until_the_slowest_has_answered() {
    let mut page = open_three("pbft", "latency=10&requests=1&speed=100");
    page.state.playback.apply(PlaybackCommand::Play);
    while page.state.playback.is_playing() {
        page.frame();
        let now = page.state.track.session.now();
        let mut others = page.state.compared.iter();
        assert!(others.all(|run| run.session.now() == now || run.present.ended));
    }
    page.settle();
    assert!(page.now() >= Time(90_000) && page.state.view.is_over());
    let view = &page.state.view;
    let lines = Vec::from_iter(
        runs(view)
            .into_iter()
            .map(|run| totals(view, run).join("; ")),
    );
    assert_eq!(
        lines,
        [
            "1 of 1 answered · 29 messages; mean latency 50.0 ms",
            "1 of 1 answered · 35 messages; mean latency 50.0 ms",
            "1 of 1 answered · 32 messages; mean latency 90.0 ms",
        ]
    );
    page.finish(UiAction::Compare(None));
    assert_eq!(page.state.track.session.min_end(), Time::ZERO);
}

#[test]
fn no_time_is_skipped_while_another_run_has_messages_in_flight() {
    let mut page = open_three("pbft", "latency=10&requests=2&speed=100&t=0.06");
    assert!(!page.state.track.session.has_moving_messages());
    page.state.playback.apply(PlaybackCommand::Play);
    while page.state.track.session.now() < Time(80_000) {
        page.frame();
        assert!(!page.state.playback.is_fast_forwarding());
    }
}

#[test]
fn size_latency_and_shared_settings_apply_to_all() {
    for first in FAMILY {
        let page = open_three(first, "n=7&latency=20&quorum=6&batch=3");
        let read = |view: &View| {
            let scenario = &view.scenario;
            let settings = (scenario.votes().quorum, scenario.settings.number("batch"));
            (scenario.servers(), scenario.latency.clone(), settings)
        };
        let expected = (7, page.state.view.scenario.latency.clone(), (6, Some(3)));
        assert_eq!(each(&page, read), vec![expected; 3], "{first}");
    }
}

#[test]
fn a_dead_first_leader_delays_each_by_its_own_timeouts() {
    for first in FAMILY {
        let mut page = open_three(first, "latency=10&requests=1");
        page.finish(Change::Inject(json!({ "do": "crash", "node": "leader" })));
        page.finish(Navigation::End);
        let times = each(&page, first_response_ms);
        assert!(times[0] > 1000.0, "{first}");
        assert_eq!(times[1..], [620.0, 1110.0], "{first}");
        let counts = each(&page, |view| view.present.request_and_response_counts());
        assert_eq!(counts, [(1, 1); 3], "{first}");
        page.finish(History::Undo);
        assert_eq!(each(&page, |view| view.scenario.script.len()), [0; 3]);
    }
}

#[test]
fn a_later_crash_of_the_leader_hits_the_leader_of_each() {
    let mut page = open_three("pbft", "latency=10&requests=3&t=0.2");
    let leaders = each(&page, |view| {
        let leads = |node: &u16| {
            view.reader
                .with_world(|run| run.summary(NodeId(*node)).leads)
        };
        (0..4).find(leads)
    });
    assert_ne!(leaders[0], leaders[1]);
    page.finish(crash(0));
    page.finish(Navigation::End);
    let down = each(&page, |view| {
        (0..4).find(|node| {
            !view
                .reader
                .with_world(|run| run.node_status(NodeId(*node)).up)
        })
    });
    assert_eq!(down, leaders);
}

#[test]
fn a_fault_keeps_its_time_in_a_run_that_has_ended() {
    let mut page = open_three("hotstuff", "latency=10&requests=1&t=0.075");
    page.finish(crash(3));
    assert_eq!(
        each(&page, |view| view.scenario.script[0].at),
        [Time(75_001); 3]
    );
    let in_run = |view: &View| view.reader.with_world(|run| run.scenario().script[0].at);
    assert_eq!(each(&page, in_run), [Time(75_001); 3]);
}

#[test]
fn the_same_traitors_act_in_each_and_fork_all_beyond_the_bound() {
    for first in FAMILY {
        for (behaviour, count) in [
            ("two-faced", 1),
            ("two-faced", 2),
            ("equivocate", 1),
            ("double-vote", 1),
            ("withhold", 1),
            ("silent", 1),
        ] {
            let mut page = open_three(first, &format!("traitors={count}&behaviour={behaviour}"));
            page.finish(Navigation::End);
            let view = &page.state.view;
            let case = format!("{first}: {count} {behaviour}");
            for run in runs(view) {
                let name = run.map(|run| &run.title);
                assert!(!is_unattacked(view, run), "{case} in {name:?}");
                assert!(run.is_none_or(|run| run.omitted.is_empty()), "{case}");
            }
            let forks = each(&page, |view| {
                let mut all = view.present.properties.iter();
                all.any(|property| property.promise.name == "agreement" && !property.holds())
            });
            assert_eq!(forks, [count > 1; 3], "{case}");
        }
    }
}

#[test]
fn a_comparable_behaviour_gets_its_own_occasion_in_each() {
    let behaviours = ["hiding-view-change", "amnesia", "fork"];
    for (first, behaviour) in FAMILY.into_iter().zip(behaviours) {
        let mut page = open_three(first, "speed=5000");
        page.finish(Change::Watch(Rc::new(with_traitors(
            &page.state.view.scenario,
            1,
            behaviour,
        ))));
        page.finish(Change::Inject(
            json!({ "do": "slow", "from": 2, "extra_ms": 1 }),
        ));
        page.finish(Navigation::End);
        let traitors = each(&page, |view| byzantine_nodes(&view.scenario)[0].1);
        assert_eq!(traitors, behaviours, "{first}");
        let last = each(&page, |view| {
            view.scenario.script.last().map(|action| action.fault.name)
        });
        assert_eq!(last, [Some("slow"); 3], "{first}");
        let view = &page.state.view;
        let idle = runs(view).into_iter().map(|run| is_unattacked(view, run));
        assert_eq!(Vec::from_iter(idle), [false; 3], "{first}");
    }
}

#[test]
fn a_traitor_that_cannot_act_in_a_system_is_reported() {
    let mut page = open_three("pbft", "traitors=1&behaviour=ignored-client");
    page.finish(Navigation::End);
    let view = &page.state.view;
    for run in view.compared_runs() {
        assert!(is_unattacked(view, Some(run)));
        assert!(totals(view, Some(run))[1].contains("left out"));
    }

    // Node 1 leads the second height in Tendermint, but no view in pBFT.
    let script = [json!({ "do": "corrupt", "node": 1, "behaviour": "equivocate" })];
    let document = json!({ "protocol": "tendermint", "script": script });
    let link = link_to(&document, &LinkExtras::default());
    let mut page = Page::open(&format!("?autoplay=0{link}"));
    page.finish(UiAction::Compare("pbft,hotstuff".parse().ok()));
    let pbft = |view: &View| view.comparison.clone().expect("a second run");
    assert!(!is_unattacked(
        &page.state.view,
        Some(&pbft(&page.state.view))
    ));
    page.finish(Navigation::End);
    let view = &page.state.view;
    assert!(!is_unattacked(view, None) && is_unattacked(view, Some(&pbft(view))));
    let why = without_effect(view, &pbft(view), 0).expect("a reason");
    assert!(
        why.contains("This attack is possible only for the primary."),
        "{why}"
    );
}
