//! Tests that in projector mode the clicker stops at the same steps as the run's figure, with the
//! same sentences.

use super::experiments::{opening, selected_systems};
use super::*;
use crate::action::{Navigation, UiAction};
use crate::state::features::Replaying;
use crate::view::caption;
use crate::view::telling::{on_stage, paced};
use quorumscope_engine::replay::slices::finish;
use quorumscope_explain::account::Focus;
use quorumscope_session::step::StepDirection::{self, Back, Forward};
use quorumscope_session::step::StepUnit;

/// An instant, and the text below the stage at that instant.
type ObservedStop = (Time, String);

fn projected(browser: &Rc<Browser>, query: &str) -> Page {
    let mut page = Page::open_in(browser, &format!("?projector=1&autoplay=0{query}"));
    page.state.install(CONTROLLERS.len(), &Replaying);
    page.settle();
    page
}

fn click(page: &mut Page, direction: StepDirection) -> ObservedStop {
    page.finish(UiAction::Clicker(direction));
    shown(page)
}

fn shown(page: &Page) -> ObservedStop {
    let view = &page.state.view;
    let note = view.shown_notes().first().map(|note| note.text.clone());
    (page.now(), note.unwrap_or(caption::choose(view).text))
}

/// Returns the steps of a run's figure.
fn steps(run: &Scenario) -> Vec<ObservedStop> {
    let account = finish(on_stage(run, Focus::default()));
    let lead = paced(&account.lead, account.point.at, run.latency.sampled_mean());
    let lead = lead.iter().map(|step| (step.at, step.sentence.to_string()));
    Vec::from_iter(lead.chain([(account.point.at, account.point.sentence)]))
}

/// Clicks to the point and beyond, and back to the start.
fn click_through(page: &mut Page, expected: &[ObservedStop], name: &str) {
    let forward = Vec::from_iter(expected.iter().map(|_| click(page, Forward)));
    assert_eq!(forward, expected, "{name}");
    assert_eq!(Some(&click(page, Forward)), expected.last(), "{name}");
    for stop in expected.iter().rev().skip(1) {
        assert_eq!(click(page, Back), *stop, "{name}");
    }
    assert_eq!(click(page, Back).0, Time::ZERO, "{name}");
    assert_eq!(click(page, Forward), expected[0], "{name}");
}

fn link(run: &Scenario) -> String {
    link_to(&run.to_value(), &LinkExtras::default())
}

#[test]
#[ignore = "slow tier"]
fn it_stops_at_the_steps_of_each_opening_run() {
    for system in selected_systems() {
        let run = opening(system.name);
        let mut page = projected(&Rc::default(), &link(&run));
        click_through(&mut page, &steps(&run), system.name);
    }
}

#[test]
fn it_passes_over_housekeeping() {
    for (preset, word) in [
        ("without-commit", "COMMIT"),
        ("crashed-primary", "NEW-VIEW"),
    ] {
        let mut page = projected(&Rc::default(), &format!("&preset={preset}"));
        let expected = steps(&page.state.view.scenario);
        assert!(expected.len() <= 7 && expected.iter().any(|stop| stop.1.contains(word)));
        click_through(&mut page, &expected, preset);
    }
}

#[test]
fn presses_wait_for_the_replays_and_none_is_lost() {
    let mut page = Page::open_in(&Browser::slow(), "?projector=1&preset=crashed-primary&t=0");
    page.act(UiAction::Clicker(Forward));
    page.state.install(CONTROLLERS.len(), &Replaying);
    page.act(External::FeaturesChanged);
    assert_eq!(
        click(&mut page, Forward),
        steps(&page.state.view.scenario)[1]
    );
}

#[test]
fn it_goes_on_from_any_instant_and_tells_a_fault_by_hand() {
    let mut page = projected(&Rc::default(), "&preset=crashed-primary");
    let expected = steps(&page.state.view.scenario);
    for (direction, index) in [(Back, 1), (Forward, 2)] {
        page.finish(Navigation::PauseAt(Time(expected[2].0.0 - 1)));
        assert_eq!(click(&mut page, direction), expected[index]);
    }
    page.break_node(1, "Crash");
    let (_, text) = click(&mut page, Forward);
    assert!(
        text.contains("eplica 1") && text.contains("crashes"),
        "{text}"
    );
}

#[test]
fn a_remark_is_one_more_stop_and_an_authors_notes_are_the_only_ones() {
    let run = opening("pbft");
    let noted = |notes: &[ObservedStop]| {
        let mut run = run.clone();
        for (at, text) in notes {
            let note = quorumscope_engine::scenario::Note::new(*at, text, false);
            run.commentary.add_note(note);
        }
        projected(&Rc::default(), &link(&run))
    };
    let mut expected = steps(&run);
    let remark = (Time(expected[1].0.0 - 1), "Look".to_owned());
    let notes = [remark.clone(), (Time(900_000), "Then".to_owned())];
    expected.insert(1, remark);
    click_through(&mut noted(&notes[..1]), &expected, "a remark");
    click_through(&mut noted(&notes), &notes, "notes");
}

#[test]
fn it_steps_by_phase_in_an_exercise_and_without_a_projector() {
    for query in ["&reveal=0", "&projector=0"] {
        let open = || projected(&Rc::default(), &format!("&preset=crashed-primary{query}"));
        let mut clicked = open();
        let mut stepped = open();
        for _ in 0..4 {
            stepped.finish(Navigation::Step(StepUnit::Phase, Forward, 1));
            assert_eq!(click(&mut clicked, Forward), shown(&stepped), "{query}");
        }
        assert!(clicked.now() > Time::ZERO);
    }
}
