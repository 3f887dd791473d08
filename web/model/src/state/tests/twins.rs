//! Tests a figure with two runs: its controls move both runs, and its account is true of both.

use super::Page;
use crate::action::{Action, Change, Edit};
use crate::address;
use crate::edit::setup::current_behaviour;
use crate::edit::sliders::Move;
use crate::state::features::figure::Illustrating;
use crate::state::features::twin::{self, Twinning, picture};
use crate::state::snippet::Snippet;
use crate::view::figure::KeyInstant;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::scenario::Scenario;
use quorumscope_scene::Mark;
use quorumscope_systems::LISTED;

const PAYMENTS: &str = "?preset=votes-for-both&twin=stays-silent&figure=quorum,n&view=votes";

fn open(address: &str) -> Page {
    let mut page = Page::open(address);
    page.state.install(super::CONTROLLERS.len(), &Twinning);
    page.state
        .install(super::CONTROLLERS.len() + 1, &Illustrating);
    page.settle();
    page
}

fn shown(page: &Page) -> KeyInstant {
    let figure = page.state.view.figure.as_ref().expect("a figure");
    figure.current().expect("its steps").clone()
}

fn second(page: &Page) -> &Scenario {
    &page
        .state
        .view
        .comparison
        .as_ref()
        .expect("a twin")
        .scenario
}

fn snippet(link: &str) -> Snippet {
    Snippet::of(&address::read(link).expect(link).scenario, link).expect(link)
}

fn told(link: &str) -> KeyInstant {
    finish(snippet(link).request().find_steps())
}

/// Returns whether each run passes its test, or `None` without a written account.
fn holds(instant: &KeyInstant) -> Option<[bool; 2]> {
    let [first, second] = instant.sides.as_deref()?;
    Some([first.verdict.as_ref()?.0, second.verdict.as_ref()?.0])
}

/// Returns the texts of the picture, each with its y coordinate.
fn texts(page: &mut Page, size: (f32, f32)) -> Vec<(String, f32)> {
    let figure = page.state.view.figure.clone().expect("a figure");
    let scene = picture::draw(&mut page.state, &figure, size).expect("a picture");
    let text = |mark| match mark {
        Mark::Text { text, at, .. } => Some((text, at.y)),
        Mark::Path { .. } => None,
    };
    scene.marks.into_iter().filter_map(text).collect()
}

#[test]
fn every_account_of_twins_fits_its_presets_in_either_order() {
    let all = LISTED
        .iter()
        .flat_map(|system| registry::system(system.name).accounts());
    let pairs = Vec::from_iter(all.filter_map(|written| Some(written.twins?.0)));
    assert!(!pairs.is_empty());
    for [first, second] in pairs {
        let link = format!("?figure&preset={first}&twin={second}");
        let page = open(&link);
        let instant = told(&link);
        assert_eq!(shown(&page), instant, "{link}");
        assert!(holds(&instant).is_some(), "{link}");
        assert!((2..=3).contains(&instant.lead.len()), "{link}");
        assert!(instant.lead.is_sorted_by_key(|step| step.from), "{link}");
        assert_eq!(page.now(), instant.at, "{link}");
        assert!(!page.state.has_comparison() && page.state.notice.is_none());
        let swapped = told(&format!("?preset={second}&twin={first}"));
        assert_eq!(swapped.sentence, instant.sentence);
        let mut sides = swapped.sides.unwrap();
        sides.reverse();
        assert_eq!(Some(sides), instant.sides);
    }
}

#[test]
#[ignore = "slow tier"]
fn any_two_presets_of_a_system_have_each_picture_and_steps_in_order() {
    for system in LISTED {
        let [first, second, ..] = system.presets else {
            continue;
        };
        let chart = (!registry::system(system.name).charts().is_empty()).then_some("charts");
        for view in ["stage", "spacetime"].into_iter().chain(chart) {
            let link = format!("?figure&preset={first}&twin={second}&view={view}");
            let mut page = open(&link);
            assert_eq!(page.state.notice, None, "{link}");
            let instant = shown(&page);
            let times = instant.lead.iter().flat_map(|step| [step.from, step.end]);
            assert!(times.chain([instant.at]).is_sorted(), "{link}");
            assert_eq!(page.now(), instant.at, "{link}");
            assert!(!twin::lags(&page.state), "{link}");
            for width in [640.0, 320.0] {
                let all = texts(&mut page, (width, 340.0));
                let is_inside = all.iter().all(|(_, y)| (0.0..=340.0).contains(y));
                assert!(all.len() > 2 && is_inside, "{link}: {all:?}");
            }
        }
    }
}

#[test]
fn a_quorum_passes_both_tests_exactly_where_the_textbook_says() {
    for n in 3..=7 {
        for quorum in 1..=n {
            let link = format!("{PAYMENTS}&n={n}&quorum={quorum}");
            let instant = told(&link);
            let expected = [2 * quorum > n + 1, quorum < n];
            assert_eq!(holds(&instant), Some(expected), "{link}");
            let reason = match expected {
                [false, _] => "share only the traitor",
                [true, false] => "needs the traitor's vote",
                [true, true] => "are left without the traitor",
            };
            assert!(instant.sentence.contains(reason), "{link}");
        }
    }
}

#[test]
fn a_timeout_errs_exactly_if_it_is_shorter_than_the_silence() {
    for timeout in (120..=600).step_by(20).filter(|timeout| *timeout != 420) {
        let link = format!("?preset=heartbeats-stop&twin=heartbeats-late&timeout_ms={timeout}");
        let instant = told(&link);
        // The last heartbeat in time arrives at 240 ms, and the first late one at 660 ms.
        assert_eq!(holds(&instant), Some([true, timeout > 420]), "{link}");
        assert_eq!(instant.sentence.contains("the same"), timeout < 420);
        let verdict = &instant.sides.unwrap()[0].verdict;
        let expected = format!("after {}", timeout - 20);
        assert!(
            verdict.as_ref().unwrap().1.contains(&expected),
            "{verdict:?}"
        );
    }
    assert!(
        holds(&told(
            "?preset=heartbeats-stop&twin=heartbeats-late&timeout_ms=420"
        ))
        .is_some()
    );
}

#[test]
fn a_fourth_general_makes_the_same_orders_harmless() {
    let link = "?preset=three-generals-liar&twin=three-generals-traitor";
    assert_eq!(holds(&told(link)), Some([false, true]));
    assert_eq!(holds(&told(&format!("{link}&n=4"))), Some([true, true]));
    // The slider makes the new general the liar.
    let mut page = open(&format!("{link}&figure=n:3..4"));
    page.finish(Action::Edit(Edit::moving("nodes", Move::Size(4))));
    assert_eq!(holds(&shown(&page)), Some([true, true]));
    // The commander of five lies to two lieutenants, so the runs no longer look the same.
    assert_eq!(holds(&told(&format!("{link}&n=5"))), None);
}

#[test]
fn the_controls_move_both_runs() {
    let mut page = open(PAYMENTS);
    assert_eq!(holds(&shown(&page)), Some([false, true]));
    let mut go = |name, change| {
        page.finish(Action::Edit(Edit::moving(name, change)));
        let first = &page.state.view.scenario;
        let twin = second(&page);
        assert_eq!(
            (first.votes(), &first.latency),
            (twin.votes(), &twin.latency)
        );
        assert_eq!((current_behaviour(twin), twin.clients()), ("silent", 1));
        (Scenario::clone(first), holds(&shown(&page)))
    };
    let (four, verdicts) = go("nodes", Move::Size(4));
    // The quorum stays, so that the reader has to find the right one.
    assert_eq!((four.votes().quorum, verdicts), (2, Some([false, true])));
    for (quorum, expected) in [(3, [true; 2]), (4, [true, false]), (2, [false, true])] {
        let mut document = four.to_value();
        document["quorum"] = quorum.into();
        let changed = Box::new(Scenario::from_value(&document).unwrap());
        assert_eq!(go("quorum", Move::Other(changed)).1, Some(expected));
    }
    go("latency", Move::Latency(Span::from_ms(90)));
    go("nodes", Move::Size(3));
}

#[test]
fn the_halves_stand_beside_each_other_only_if_they_are_wide() {
    let mut page = open(PAYMENTS);
    for (width, is_beside) in [(640.0, true), (360.0, false)] {
        let all = texts(&mut page, (width, 376.0));
        let height = |wanted: &str| all.iter().find(|(text, _)| text == wanted).expect(wanted).1;
        let titles = ["The traitor votes for both", "The traitor stays silent"].map(height);
        assert_eq!((titles[0] - titles[1]).abs() < 1.0, is_beside);
        assert!(height("✕ The coin is spent twice") > titles[0]);
        assert!(height("✓ The payment goes through") > titles[1]);
        assert_eq!(all.iter().filter(|(text, _)| text == "pay A").count(), 2);
    }
    let mut figure = (*page.state.view.figure.clone().unwrap()).clone();
    assert!(picture::describe(&page.state.view, &figure).contains("spent twice"));
    figure.step = 0;
    assert!(!picture::describe(&page.state.view, &figure).contains("spent twice"));
}

#[test]
fn runs_without_a_written_account_are_told_by_their_letters() {
    let link = "?figure&preset=crashed-primary&twin=without:1";
    let page = open(link);
    let instant = shown(&page);
    assert_eq!(instant, told(link));
    assert!(second(&page).script.is_empty());
    let alone = told("?preset=crashed-primary");
    assert!(instant.at >= alone.at && holds(&instant).is_none());
    assert!(instant.lead.is_sorted_by_key(|step| step.from));
    let steps = instant.lead.iter().map(|step| &*step.sentence);
    let all = Vec::from_iter(steps.chain([&*instant.sentence])).join(" ");
    assert!(
        all.contains("A:\u{a0}") && all.contains("B:\u{a0}"),
        "{all}"
    );
    let opened = address::read(&page.state.view.place_link).unwrap();
    assert_eq!(opened.view.comparison, "without:1".parse().ok());
}

#[test]
fn a_preset_has_the_time_limit_of_the_first_run() {
    let page = open("?figure&preset=heartbeats-stop&twin=silence-is-noticed");
    let until = page.state.view.scenario.until;
    assert_eq!(second(&page).until, until);
    assert!(shown(&page).at <= until && page.state.notice.is_none());
}

#[test]
fn a_wrong_twin_is_named_and_the_first_run_stands_alone() {
    for (link, cause) in [
        ("?twin=raft", "only with figure"),
        ("?figure&twin=nothing", "is not a preset"),
        ("?figure&twin=raft,paxos", "two runs"),
        ("?figure&twin=without:9", "has no such action"),
    ] {
        let page = open(link);
        let notice = &page.state.notice.as_ref().expect(link).text;
        assert!(notice.contains(cause), "{link}: {notice}");
        assert!(shown(&page).sides.is_none() && !page.state.has_twin());
    }
}

#[test]
fn a_snippet_keeps_the_parameters_that_its_twin_takes_over() {
    let html = finish(snippet(&format!("{PAYMENTS}&n=4&quorum=3")).html("./", "en"));
    for part in [
        "scenario=\"preset=votes-for-both&amp;n=4&amp;quorum=3\"",
        " twin=\"stays-silent\"",
        " height=\"480\"",
        "Only one payment passes",
    ] {
        assert!(html.contains(part), "{part}");
    }
    let html = finish(snippet("?n=5&twin=nodes:7").html("./", "en"));
    assert!(html.contains("beside=nodes%3A7"));
}

#[test]
fn a_buttons_fault_strikes_both_runs() {
    let mut page = open("?preset=normal-case&twin=stays-silent&figure=crash-the-primary");
    let own = second(&page).script.len();
    let buttons = address::figure::buttons(&page.state.view.scenario);
    page.finish(Change::Experiment(buttons[0]));
    let added = &page.state.view.scenario.script;
    assert!(added.iter().any(|action| action.fault.name == "crash"));
    let instants = |script: &[FaultInjection]| {
        Vec::from_iter(script.iter().map(|action| (action.fault.name, action.at)))
    };
    assert_eq!(instants(&second(&page).script[own..]), instants(added));
}

#[test]
fn no_title_has_a_number_that_a_control_could_make_false() {
    let all = LISTED
        .iter()
        .flat_map(|system| registry::system(system.name).points());
    let movable =
        Vec::from_iter(all.filter(|point| point.twin.is_some() && point.setting != "none"));
    assert!(!movable.is_empty());
    for point in movable {
        for side in told(&point.link()).sides.as_deref().expect("two runs") {
            assert!(!side.title.contains(char::is_numeric), "{}", side.title);
        }
    }
}

#[test]
fn of_two_long_points_the_figure_rests_on_the_violation() {
    let sentence = shown(&open("?preset=two-of-four&figure=f&twin=nodes:7")).sentence;
    assert!(sentence.starts_with("A:"), "{sentence}");
}

#[test]
fn the_printout_of_a_changed_figure_has_its_sentence_and_both_changed_runs() {
    let mut page = open("?preset=three-generals-liar&twin=three-generals-traitor&figure=n:3..4");
    page.finish(Action::Edit(Edit::moving("nodes", Move::Size(4))));
    let view = &page.state.view;
    let link = "?twin=three-generals-traitor&figure=n:3..4";
    let printout = Snippet::of(&view.scenario, link).unwrap().as_shown(view);
    let drawn = finish(printout.draw("", "en"));
    assert_eq!(drawn.sentence, *shown(&page).sentence);
    assert_eq!(printout.request().twin.unwrap().scenario.servers(), 4);
}
