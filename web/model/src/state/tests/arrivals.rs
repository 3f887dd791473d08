//! Tests that what the page shows does not depend on how the visitor got there.

use super::*;
use crate::action::{Navigation, UiAction};
use crate::state::features::charts::Charts;
use crate::study::{CourseAction, CoursePage, Phase, Section};
use crate::ui::BottomPanel;
use quorumscope_course::lesson::Task;
use quorumscope_course::library;
use quorumscope_engine::declarations::chart::ChartSource;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_explain::narrator::Level;
use quorumscope_systems::LISTED;
use quorumscope_testkit::sample;

fn with_charts(mut page: Page) -> Page {
    page.state.install(CONTROLLERS.len(), &Charts);
    page.finish(External::FeaturesChanged);
    page
}

/// Describes what is on the screen, with one line for each part.
fn screen(page: &Page) -> Vec<String> {
    let view = &page.state.view;
    let ui = &view.ui;
    let second = view.comparison.as_ref();
    let study = ui.place.study.as_ref();
    macro_rules! lines {
        ($($part:expr),*) => { vec![$(format!("{}: {:?}", stringify!($part), $part)),*] };
    }
    lines![
        page.browser.address(),
        study.map(|study| (study.page, study.phase)),
        (view.present.now, view.present.hash),
        second.map(|run| (run.present.now, run.present.hash, &run.plot)),
        view.caption.as_ref().map(|line| &line.text),
        view.explanation
            .as_ref()
            .map(|explanation| explanation.outcome.text()),
        (&view.plot, view.path.is_some()),
        (&view.ticks, &view.phases, view.clock),
        (view.can_undo, &view.notice, view.note),
        (&ui.mode, &ui.preferences, &ui.selection, &ui.side),
        (&ui.bottom, &ui.timeline, &ui.tools, &ui.comparison)
    ]
}

#[track_caller]
fn assert_same(walked: &Page, direct: &Page, place: &str) {
    for (walked, direct) in screen(walked).iter().zip(&screen(direct)) {
        assert_eq!(walked, direct, "{place}");
    }
}

/// Answers the open step, rightly or not, and goes to the end of its run.
fn answer(page: &mut Page) {
    let step = Rc::clone(page.study().step().unwrap());
    page.learn(match step.task {
        _ if step.screen().is_some() => CourseAction::Try(0),
        Task::Choice(_) => CourseAction::Choose(0),
        Task::Number(_) => CourseAction::EnterNumber("1".into()),
        Task::Accusation(_) => CourseAction::Accuse("".into()),
        Task::Point(_) => CourseAction::SubmitEvent,
        Task::Goal(_) => CourseAction::SkipToAnswer,
        _ => CourseAction::Reveal,
    });
    page.finish(Navigation::End);
    let is_explained = matches!(page.study().phase, Phase::Explained(_));
    assert!(is_explained || !step.task.is_question(), "{}", step.name);
}

fn take_chapter(id: &str) {
    let open = |step: usize| with_charts(Page::open(&format!("?chapter={id}&step={step}")));
    let explore =
        |page: &mut Page| page.finish(Change::Study(CourseAction::GoTo(Section::Explore)));
    course::SAVED.take();
    let mut explored = with_charts(Page::open("?course"));
    explore(&mut explored);
    let mut walked = open(1);
    while let CoursePage::Step(lesson, index) = walked.study().page {
        let place = format!("{id}, step {}", index + 1);
        let mut direct = open(index + 1);
        assert_same(&walked, &direct, &place);
        answer(&mut walked);
        explore(&mut direct);
        assert_same(&direct, &explored, &format!("Explore after {place}"));
        let next = CourseAction::Open(CoursePage::Step(lesson, index + 1));
        walked.finish(Change::Study(next));
    }
    assert!(matches!(walked.study().page, CoursePage::Recap(_)), "{id}");
    explore(&mut walked);
    assert_same(&walked, &explored, &format!("Explore after {id}"));
}

#[test]
fn a_step_is_the_same_after_the_earlier_ones() {
    take_chapter("it-stops");
}

#[test]
#[ignore = "slow tier"]
fn every_step_of_the_course_is_the_same_after_the_earlier_ones() {
    for entry in sample::part(sample::MIXED, &library::course_with("").lessons) {
        take_chapter(&entry.lesson.id);
    }
}

#[test]
fn a_step_that_asks_for_an_event_has_a_finer_log_until_the_learner_chooses() {
    let mut page = Page::open("?chapter=it-stops&step=2");
    page.finish(Navigation::End);
    let lines = |page: &Page| {
        let view = &page.state.view;
        view.story(
            |_| true,
            |story| story.newest(view.present.events as usize, 1_000).len(),
        )
    };
    let fine = lines(&page);
    page.finish(UiAction::SetLevel(Level::Summary));
    assert!(lines(&page) < fine);
}

#[test]
fn a_viewpoint_hides_the_open_chart() {
    let mut sweeps = 0;
    for system in LISTED {
        // The slow browser leaves a chart's many runs unfinished.
        let path = format!("?protocol={}&autoplay=0", system.name);
        let mut page = Page::open_in(&Browser::slow(), &path);
        page.state.install(CONTROLLERS.len(), &Charts);
        for (index, chart) in (0..).zip(registry::system(system.name).charts()) {
            page.act(UiAction::ShowBottomPanel(BottomPanel::Chart(index)));
            for viewpoint in [Some(NodeId(0)), None] {
                page.act(UiAction::Viewpoint(viewpoint));
                assert_eq!(
                    page.state.view.plot.is_some(),
                    viewpoint.is_none(),
                    "{path} {}",
                    chart.name
                );
            }
            sweeps += usize::from(matches!(chart.plot, ChartSource::Sweep(_)));
        }
    }
    assert!(sweeps > 0);
}

#[test]
fn a_reload_keeps_the_view_beside_a_list() {
    for section in [Section::Course, Section::Labs] {
        let mut page = Page::open("?n=5");
        page.finish(Navigation::PauseAt(Time(50_000)));
        page.learn(CourseAction::GoTo(section));
        page.finish(Navigation::Seek(Time(120_000)));
        page.finish(UiAction::ShowBottomPanel(BottomPanel::Table));
        let mut page = page.reload();
        page.settle();
        assert_eq!(page.study().section(), section);
        assert_eq!(page.now(), Time(120_000));
        assert_eq!(page.state.view.ui.bottom.panel, BottomPanel::Table);
    }
}

#[test]
fn a_run_that_is_paused_at_its_start_stays_so_after_a_reload() {
    let packed = link_to(&json!({ "nodes": 5 }), &LinkExtras::default());
    for path in ["", "?n=5", &packed] {
        let mut page = Page::open(path);
        page.finish(Navigation::PauseAt(Time::ZERO));
        let page = page.reload().reload();
        assert!(!page.state.view.clock.playing, "{path}");
    }
}
