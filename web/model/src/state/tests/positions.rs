//! Tests the parameter `then`, with which a figure moves its own controls after its last step.

use super::figure::open;
use super::{CONTROLLERS, EDITING, Page};
use crate::action::{Action, Change, Edit, StepChoice, UiAction};
use crate::address;
use crate::address::link_view::LinkView;
use crate::address::share::{FigureOptions, figure_link, handover};
use crate::edit::sliders::Move;
use crate::state::features::figure::{Illustrating, positions};
use crate::state::snippet::Snippet;
use crate::view::figure::{FigureView, Position};
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices::finish;
use quorumscope_export::link::query_of;
use quorumscope_session::step::StepDirection::{self, Back, Forward};
use quorumscope_systems as systems;
use serde_json::Value;
use std::rc::Rc;

const PHASES: &str = "?preset=three-phases&figure=n,latency&then=n:5,latency:10";
const CRASH: &str = "?preset=three-phases&figure=n,crash-the-primary&then=n:5,crash-the-primary";
/// The number of steps of the preset under test, including its point.
const STEPS: usize = 6;

fn shown(page: &Page) -> Rc<FigureView> {
    page.state.view.figure.clone().unwrap()
}

const fn key(direction: StepDirection) -> UiAction {
    UiAction::ShowStep(StepChoice::Beside(direction))
}

fn choose(page: &mut Page, action: impl Into<Action>) {
    page.finish(action);
    page.follow_steps();
}

/// Everything that a viewer can see of a figure.
#[derive(Debug, PartialEq)]
struct Seen {
    dot: usize,
    run: Value,
    instant: u64,
    sentence: String,
}

fn seen(page: &Page) -> Seen {
    let figure = shown(page);
    let change = figure.change.as_deref().unwrap_or_default();
    Seen {
        dot: figure.dots().now,
        run: page.state.view.scenario.canonical(),
        instant: page.now().0,
        sentence: format!("{} {change}", figure.sentence()),
    }
}

/// Returns the number of replicas, and the latency in milliseconds.
fn settings(page: &Page) -> (u16, f64) {
    let run = &page.state.view.scenario;
    (run.servers(), run.latency.sampled_mean().ms())
}

#[test]
fn positions_follow_the_steps_and_accumulate() {
    let mut page = open(&format!("{PHASES}&present={STEPS}"));
    assert_eq!(shown(&page).dots().count, STEPS + 2);
    assert_eq!(settings(&page), (4, 40.0));
    for (dot, expected) in [(STEPS, (5, 40.0)), (STEPS + 1, (5, 10.0))] {
        choose(&mut page, key(Forward));
        let figure = shown(&page);
        assert_eq!(settings(&page), expected);
        assert_eq!((figure.dots().now, figure.dots().count), (dot, STEPS + 2));
        assert_eq!(page.now(), figure.current().unwrap().at);
        assert!(figure.sentence().contains("46 messages"));
        assert!(!figure.is_changed_by_reader() && figure.exit.is_none());
    }
    choose(&mut page, key(Forward));
    assert_eq!(shown(&page).exit, Some((Forward, 0)));
}

#[test]
fn a_position_is_the_same_after_page_down_page_up_and_a_reload() {
    for link in [PHASES, CRASH] {
        let mut page = open(&format!("{link}&present={STEPS}"));
        let mut way = vec![seen(&page)];
        for _ in 0..2 {
            choose(&mut page, key(Forward));
            way.push(seen(&page));
        }
        assert!(way[0].run != way[1].run && way[1].run != way[2].run);
        assert_eq!(seen(&open(&format!("{link}&present=999"))), way[2]);
        for earlier in way[..2].iter().rev() {
            choose(&mut page, key(Back));
            assert_eq!(seen(&page), *earlier);
            let reloaded = open(&format!("{link}&present={}", earlier.dot + 1));
            assert_eq!(seen(&reloaded), *earlier);
        }
        assert_eq!(shown(&page).original, None);
    }
}

#[test]
fn a_figure_in_a_text_opens_at_the_authors_point_and_its_dots_lead_on() {
    let mut page = open(PHASES);
    assert_eq!(page.notice(), "");
    let first = seen(&page);
    assert_eq!((first.dot, settings(&page)), (STEPS - 1, (4, 40.0)));
    choose(&mut page, UiAction::ShowStep(StepChoice::At(usize::MAX)));
    assert_eq!(settings(&page), (5, 10.0));
    choose(&mut page, UiAction::ShowStep(StepChoice::At(1)));
    assert_eq!((shown(&page).step, settings(&page)), (1, (4, 40.0)));
    choose(&mut page, UiAction::ShowStep(StepChoice::At(STEPS)));
    let authors = shown(&page).original.clone().unwrap();
    choose(&mut page, Change::Watch(authors));
    assert_eq!(seen(&page), first);
}

#[test]
fn no_quick_press_is_lost_among_the_positions() {
    let mut page = open(&format!("{PHASES}&present={STEPS}"));
    for direction in [Forward, Forward, Forward, Back, Back, Back, Forward] {
        page.act(key(direction));
    }
    assert_eq!(shown(&page).exit, Some((Forward, 0)));
    page.follow_steps();
    assert_eq!((seen(&page).dot, settings(&page)), (STEPS - 1, (4, 40.0)));
}

#[test]
fn a_question_at_a_position_is_undone_by_going_back_and_replaced_by_the_next_position() {
    let mut page = open(&format!("{PHASES}&present={}", STEPS + 1));
    let position = seen(&page);
    let question = Action::Edit(Edit::moving("nodes", Move::Size(7)));
    choose(&mut page, question.clone());
    assert!(shown(&page).is_changed_by_reader());
    choose(&mut page, key(Back));
    assert_eq!(seen(&page), position);
    choose(&mut page, question);
    choose(&mut page, key(Forward));
    assert_eq!((seen(&page).dot, settings(&page)), (STEPS + 1, (5, 10.0)));
}

#[test]
fn reset_leaves_the_position_at_which_a_presentation_opened() {
    let mut page = open(&format!("{PHASES}&present=999"));
    let authors = shown(&page).original.clone().unwrap();
    choose(&mut page, Change::Watch(authors));
    assert_eq!((seen(&page).dot, settings(&page)), (STEPS - 1, (4, 40.0)));
}

#[test]
fn a_result_is_compared_with_the_position_before() {
    let page = open("?preset=scaling&figure=n&then=n:2,n:3&present=999");
    let change = shown(&page).change.clone().unwrap();
    assert!(change.ends_with("was 8"), "{change}");
}

#[test]
fn a_button_waits_for_its_code_without_asking_for_frames() {
    let mut page = Page::bare(&Rc::default(), &format!("{CRASH}&present=999"));
    for rank in (0..CONTROLLERS.len()).filter(|rank| *rank != EDITING) {
        page.load(rank);
    }
    page.state.install(CONTROLLERS.len(), &Illustrating);
    page.settle();
    assert!(positions::needs_editing(&page.state) && !shown(&page).is_current);
    assert_eq!((seen(&page).dot, page.faults()), (STEPS + 1, 0));
    page.load(EDITING);
    page.follow_steps();
    assert_eq!(seen(&page), seen(&open(&format!("{CRASH}&present=999"))));
    let pressed = Position::Button("Crash the primary");
    assert_eq!(shown(&page).further.shown(), Some(&pressed));
}

#[test]
fn a_bad_value_is_named_and_the_figure_has_only_its_steps() {
    for (parameters, words) in [
        ("figure=n&then=latency:10", "Its controls are: n."),
        ("figure=none&then=n:5", "needs a figure that has a control"),
        ("figure=n&then=n", "needs a value after a colon"),
        ("figure=n&then=n:5,n:many", "then=n:many is impossible"),
        ("figure=n&then=n:9999", "a whole number from 1 to"),
        ("figure=n,f&then=n:3,f:4", "a whole number from 0 to 3"),
        (
            "figure=macs&then=macs:perhaps",
            "then=macs:perhaps is impossible",
        ),
        ("figure=n&then=n:5,n:5,n:5,n:5,n:5,n:5,n:5", "at most 6"),
        ("figure=n&then=n:5&editable=0", "read-only"),
    ] {
        let link = format!("?preset=three-phases&{parameters}");
        let page = open(&link);
        assert!(page.notice().contains(words), "{}", page.notice());
        assert_eq!(shown(&page).dots().count, STEPS, "{link}");
        let error = Snippet::of(&page.state.view.scenario, &link).unwrap_err();
        assert!(error.contains(words), "{error}");
    }
    let page = Page::open("?then=n:5");
    assert!(page.notice().contains("only with figure"));
}

#[test]
fn a_snippet_keeps_the_positions_and_has_the_picture_of_the_first() {
    let draw = |link: &str| {
        let run = address::read(link).unwrap().scenario;
        finish(Snippet::of(&run, link).unwrap().draw("../", "en"))
    };
    let with = draw("?preset=three-phases&figure=n&then=N:5, n:7");
    assert!(
        with.link.contains("&figure=n&then=n:5,n:7"),
        "{}",
        with.link
    );
    assert!(with.html.contains(" then=\"n:5,n:7\""));
    let without = draw("?preset=three-phases&figure=n");
    assert!(with.svg == without.svg && with.is_in_gallery == without.is_in_gallery);
}

#[test]
fn share_starts_from_the_positions_of_the_figure_that_opened_the_page() {
    let page = Page::open("?preset=three-phases");
    let view = &page.state.view;
    for (controls, typed) in [
        ("figure=n:4..7&then=n:5,n:7", "5, 7"),
        ("figure=n,latency&then=n:5,latency:10", "n:5, latency:10"),
        (
            "figure=crash-the-primary&then=crash-the-primary",
            "crash-the-primary",
        ),
    ] {
        let handed = handover("pbft", &query_of(&format!("?{controls}"))).unwrap();
        let chosen = FigureOptions::initial(&format!("?{handed}"), &view.scenario, None);
        assert_eq!(chosen.then, typed);
        let link = figure_link("", &view.link, &LinkView::default(), &chosen).unwrap();
        assert!(link.contains(controls), "{link}");
    }
}

#[test]
fn the_line_of_every_demo_in_the_gallery_has_further_positions() {
    for spec in systems::known() {
        for demo in registry::system(spec.name).demos() {
            let link = registry::system(spec.name).point(demo.name).unwrap().link();
            let page = open(&format!("{link}&present=999"));
            assert!(shown(&page).further.shown().is_some(), "{link}");
            assert_eq!(page.notice(), "", "{link}");
        }
    }
}
