//! Tests the grading of a step's answer against its run.

mod at_rest;
mod pictures;

use super::*;
use crate::action::Navigation;
use crate::state::lesson::grading::{accuse, enter_number, test_setup};
use crate::study::{Answer, CourseAction, CoursePage, OwnLessons, ParsedLessons, Phase, Shared};
use crate::ui::Panel;
use quorumscope_course::curriculum::{Bundle, Curriculum};
use quorumscope_course::library;
use quorumscope_session::visibility::Fact;

const LESSON: &str = "---\nlesson: 1\nid: test\ntitle: Test\n---
## Commits {#commits}
How many COMMIT multicasts are there?
```run
nodes: 4
workload: { requests: 1 }
```
```task
answer: 4
```
";

const GOAL: &str = "# Test
## Goal {#goal}
Make the write fail.
```run
protocol: store
nodes: 3
clients: 1
workload: { requests: 1, reads_per_mille: 0 }
```
```task
goal: not response
allow: crash
score: faults
stars: [2, 3]
counts: crashes
```
";

impl Page {
    fn at_step(curriculum: &Shared<Curriculum>, lesson: usize, index: usize) -> Self {
        course::SAVED.take();
        let mut page = Self::open_in(&Browser::slow(), "?autoplay=0");
        let bundle = Bundle::new("course.md", "");
        page.finish(Change::Study(CourseAction::Load(Shared::new(
            ParsedLessons {
                own: Rc::new(OwnLessons { bundle, path: None }),
                curriculum: Curriculum::clone(curriculum),
                lesson: (lesson + 1).to_string(),
                step: index + 1,
                link: None,
            },
        ))));
        page
    }
}

fn open_step(text: &str) -> Page {
    Page::at_step(
        &Shared::new(Bundle::new("test.md", text).open().unwrap()),
        0,
        0,
    )
}

#[test]
fn the_future_is_hidden_until_the_run_has_shown_the_answer() {
    for (typed, is_right) in [("4", true), ("5", false)] {
        let mut page = open_step(LESSON);
        assert!(!page.state.view.clock.complete && page.state.view.ticks.is_empty());
        super::visibility::assert_hides_outcome(&page.state.view);
        enter_number(&mut page.state, &typed.into());
        assert!(!page.state.ui.allows(Fact::Future));
        page.settle();
        let study = page.state.ui.place.study.as_ref().unwrap();
        assert_eq!(study.phase, Phase::Explained(Answer::Number));
        assert_eq!(
            study.progress.steps.get("test.commits").unwrap().right,
            is_right
        );
    }
}

#[test]
fn a_text_that_is_no_number_is_no_attempt() {
    let mut page = open_step(LESSON);
    enter_number(&mut page.state, &"four".into());
    let study = page.state.ui.place.study.as_ref().unwrap();
    assert!(study.runs.rejection.is_some() && study.progress.steps.is_empty());
}

#[test]
fn a_question_is_about_its_own_run_whatever_the_learner_did_to_it() {
    let mut page = open_step(LESSON);
    page.finish(crash(0));
    page.finish(crash(1));
    assert_eq!(page.faults(), 2);
    enter_number(&mut page.state, &"4".into());
    page.settle();
    assert!(
        page.study()
            .progress
            .steps
            .get("test.commits")
            .unwrap()
            .right
    );
    assert_eq!(page.now(), page.study().shown_outcome().unwrap().stop);
    assert_eq!((page.faults(), page.state.view.can_undo), (0, false));
}

#[test]
fn a_worse_solution_does_not_replace_the_recorded_one() {
    let mut progress = Rc::default();
    let runs = [(2, 3), (3, 2)].map(|(crashes, stars)| {
        let mut page = open_step(GOAL);
        page.state
            .update_study(|study| study.progress = Rc::clone(&progress));
        for node in 0..crashes {
            page.finish(crash(node));
        }
        page.finish(Navigation::End);
        let study = page.study();
        assert_eq!(study.phase, Phase::Reached(Some(stars)));
        progress = Rc::clone(&study.progress);
        progress
            .steps
            .get(&study.step().unwrap().name)
            .unwrap()
            .run
            .clone()
            .unwrap()
    });
    assert_eq!(runs[0], runs[1]);
}

#[test]
fn a_run_that_misses_its_goal_is_told_so_at_its_end() {
    let course = Shared::new(library::course());
    let mut page = Page::at_step(&course, course.find("one-service").unwrap(), 4);
    assert_eq!(page.study().phase, Phase::Open);
    page.finish(Navigation::End);
    assert_eq!(page.study().phase, Phase::Missed);
}

#[test]
fn choosing_a_system_leaves_the_lesson() {
    let mut page = open_step(LESSON);
    assert!(address::is_lesson(&page.browser.address()));
    page.act(Change::System("hadoop".into()));
    assert!(!page.state.view.ui.offers(Panel::Lesson));
    assert!(!address::is_lesson(&page.browser.address()));
}

#[test]
#[ignore = "slow tier"]
fn every_stored_solution_is_accepted_and_never_called_wrong() {
    let course = Shared::new(library::course());
    let mut count = 0;
    for (lesson, entry) in course.lessons.iter().enumerate() {
        for (index, step) in entry.lesson.steps.iter().enumerate() {
            let Some(solution) = step.solution().unwrap() else {
                continue;
            };
            let mut page = Page::at_step(&course, lesson, index);
            page.state.ui.preferences.reduced_motion = true;
            page.act(Change::Revise(
                Scenario::parse(&solution.canonical().to_string())
                    .unwrap()
                    .into(),
            ));
            page.frame();
            if step.goal().unwrap().is_tested() {
                test_setup(&mut page.state);
            } else {
                page.act(Navigation::End);
            }
            let is_reached = (0..5_000).any(|_| {
                let study = page.study();
                assert_ne!(study.phase, Phase::Missed, "{}", step.name);
                assert_eq!(study.runs.rejection, None, "{}", step.name);
                page.frame();
                matches!(page.study().phase, Phase::Reached(_))
            });
            assert!(is_reached, "{}", step.name);
            count += 1;
        }
    }
    assert!(count >= 10, "only {count} solutions");
}

#[test]
fn an_accusation_hides_the_traitor_until_it_is_judged_by_the_logs() {
    const CASE: &str =
        "# Test\n## Who? {#who}\n```run\npreset: two-faced-held\n```\n```task\nwitnesses: [3]\n```";
    for (answer, is_right) in [("cannot tell", true), ("0", false)] {
        let mut page = open_step(CASE);
        page.settle();
        assert!(!page.state.ui.allows(Fact::Faults) && page.state.view.scenario.script.is_empty());
        accuse(&mut page.state, &answer.into());
        page.settle();
        assert_eq!(page.study().phase, Phase::Explained(Answer::Accusation));
        assert_eq!(page.state.view.scenario.script.len(), 1);
        let progress = &page.study().progress;
        assert_eq!(progress.typed("test.who"), Some(answer));
        assert_eq!(progress.steps.get("test.who").unwrap().right, is_right);
    }
}

#[test]
fn an_inherited_run_is_hidden_until_the_step_that_hides_it_reveals_it() {
    const HEIRS: &str = "## Read\n## Pause {.no-run}\n## Words\n```task\nanswer: own words\n```\n\
        ## Choose\n- [x] a\n- [ ] b\n## Goal\n```task\ngoal: response\nallow: crash\n```\n\
        ## Own run\n```run\n```\n";
    for (task, answer) in [
        ("witnesses: [3]", CourseAction::Accuse("0".into())),
        (
            "through: 3\nanswer: 4",
            CourseAction::EnterNumber("4".into()),
        ),
    ] {
        let run = "```run\npreset: two-faced-held\n```";
        let text = format!("# Test\n## Who?\n{run}\n```task\n{task}\n```\n{HEIRS}");
        let copy = Bundle::new("test.md", &text).without_key().unwrap();
        for (text, is_withheld) in [(&*text, false), (copy.text(), true)] {
            let mut page = open_step(text);
            let viewpoint = page.state.ui.selection.viewpoint;
            for is_secret in [true, is_withheld] {
                for index in [1, 3, 4, 5, 6] {
                    page.learn(CourseAction::Open(CoursePage::Step(0, index)));
                    if index == 4 {
                        page.learn(CourseAction::Choose(0));
                    }
                    page.finish(Navigation::End);
                    let ui = &page.state.ui;
                    let is_hidden = is_secret && index < 6;
                    assert_eq!(!ui.allows(Fact::Faults), is_hidden, "{task}: {index}");
                    assert_eq!(ui.selection.viewpoint, viewpoint.filter(|_| is_hidden));
                }
                page.learn(CourseAction::Open(CoursePage::Step(0, 0)));
                page.learn(answer.clone());
                page.settle();
            }
        }
    }
}

#[test]
fn a_selection_is_right_on_the_row_of_the_event_and_on_that_of_its_rule() {
    use quorumscope_engine::model::protocol::Claim;
    use quorumscope_engine::trace::{Event, EventKind};
    let text = "# Test\n## Point {#point}\nSelect an execution.\n```run\nworkload: { requests: 1 }\n```\n```task\npoint: executed\n```\n";
    let is_right = |offset: u64| {
        let mut page = open_step(text);
        page.finish(crate::action::Navigation::End);
        let executes =
            |event: &&Event| matches!(event.kind, EventKind::Claimed(Claim::Applied { .. }));
        let reader = page.state.track.session.reader();
        let rule = reader.event_log(|log| {
            let execution = log.events.iter().find(executes).unwrap().id;
            let rules = log.events[..execution as usize].iter().rev();
            let rules = rules.filter(|rule| matches!(rule.kind, EventKind::RuleApplied(..)));
            rules.map(|rule| rule.id).nth(offset as usize).unwrap()
        });
        page.finish(crate::action::UiAction::Select(Some(
            quorumscope_session::target::Target::Event(rule),
        )));
        page.finish(Change::Study(CourseAction::SubmitEvent));
        let study = page.state.ui.place.study.as_ref().unwrap();
        let is_reached = matches!(study.phase, Phase::Reached(_));
        let recorded = study.progress.typed("test.point").map(String::from);
        assert_eq!(recorded, is_reached.then(|| rule.to_string()));
        is_reached
    };
    assert_eq!([is_right(0), is_right(1)], [true, false]);
}
