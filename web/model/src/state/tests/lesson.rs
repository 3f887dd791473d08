//! Grading a step's answer against its run.

use super::*;
use crate::study::{Answer, CoursePage, Phase, Shared, Study};
use quorumscope_core::course::curriculum::Bundle;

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

fn open_step() -> Page {
    let mut page = Page::open("?autoplay=0");
    let curriculum = Bundle::new("test.md", LESSON).open().unwrap();
    let step = curriculum.lessons[0].lesson.steps[0].clone();
    page.state.ui.study = Some(Study {
        page: CoursePage::Step(0, 0),
        phase: Phase::Open,
        title: "".into(),
        address: "".into(),
        predicts: true,
        curriculum: Shared::new(curriculum),
        own: None,
        progress: Rc::default(),
        ownership: Shared::new(Default::default()),
        asks_name: false,
        runs: Default::default(),
    });
    page.state.stage_step(&step, step.scenarios().unwrap());
    page.settle();
    page
}

#[test]
fn the_future_is_hidden_until_the_run_has_shown_the_answer() {
    for (typed, is_right) in [("4", true), ("5", false)] {
        let mut page = open_step();
        assert!(!page.state.view.clock.complete && page.state.view.ticks.is_empty());
        page.state.enter_number(&typed.into());
        assert!(page.state.ui.hides_future());
        page.settle();
        page.state.advance_step();
        let study = page.state.ui.study.as_ref().unwrap();
        assert_eq!(study.phase, Phase::Explained(Answer::Number));
        assert_eq!(
            study.progress.steps.get("test.commits").unwrap().right,
            is_right
        );
    }
}

#[test]
fn a_text_that_is_no_number_is_no_attempt() {
    let mut page = open_step();
    page.state.enter_number(&"four".into());
    let study = page.state.ui.study.as_ref().unwrap();
    assert!(study.runs.rejection.is_some() && study.progress.steps.is_empty());
}
