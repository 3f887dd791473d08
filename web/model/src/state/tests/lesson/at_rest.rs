//! Tests what the diagram and the caption show once the run of an answered step rests.

use super::*;
use crate::state::Signal;
use crate::state::features::diagram::Diagram;
use crate::state::lesson::grading::answer;
use crate::state::tests::captions::file;
use crate::ui::BottomPanel;
use quorumscope_course::lesson::{Goal, Task};
use quorumscope_explain::narrator::Tone;

/// Answers a step, or solves its goal, and lets its run come to rest.
fn answered(course: &Shared<Curriculum>, lesson: usize, index: usize) -> Page {
    let mut page = Page::at_step(course, lesson, index);
    page.state.ui.preferences.reduced_motion = true;
    let step = &course.lessons[lesson].lesson.steps[index];
    if let Some(solution) = step.solution().expect("a valid solution") {
        page.finish(Change::Revise(solution.into()));
        if step.goal().is_some_and(Goal::is_tested) {
            test_setup(&mut page.state);
        } else {
            page.act(Navigation::End);
        }
    } else {
        answer(&mut page.state, Answer::Ungraded);
    }
    page.settle();
    Diagram.on(&mut page.state, Signal::Painting);
    page
}

fn is_in_window(page: &Page, at: Time) -> bool {
    let window = page.state.ui.bottom.window;
    let position = page.state.track.marks.scale.position(at.0 as f64);
    (window.from..=window.from + window.span).contains(&position)
}

#[test]
fn an_event_whose_time_the_explanation_gives_is_in_the_window() {
    let course = Shared::new(library::course());
    let page = answered(&course, course.find("mutex").unwrap(), 5);
    // The second holder enters at 200 ms, long before the write that is rejected.
    assert!(is_in_window(&page, Time(200_000)) && is_in_window(&page, page.now()));
}

#[test]
#[ignore = "slow tier"]
fn every_event_that_a_step_names_is_in_its_diagram() {
    let course = Shared::new(library::course());
    let mut count = 0;
    let mut outside = Vec::new();
    for (lesson, entry) in course.lessons.iter().enumerate() {
        for (index, step) in entry.lesson.steps.iter().enumerate() {
            if step
                .view
                .as_ref()
                .is_some_and(|view| view.name != "spacetime")
                || step.runs.is_empty()
            {
                continue;
            }
            let page = answered(&course, lesson, index);
            if !page.state.ui.bottom.panel.has(BottomPanel::SpaceTime) {
                continue;
            }
            let outcome = page.study().explained_outcome().expect(&step.name);
            let marked = page.state.ui.exhibits().concat();
            let marked = marked
                .iter()
                .flat_map(|exhibit| exhibit.events)
                .map(|event| event.at);
            let mut named = marked.chain(outcome.named_times.iter().copied());
            let missed = named.find(|at| !is_in_window(&page, *at));
            outside.extend(
                missed.map(|at| format!("{} at {at}, resting at {}", step.name, page.now())),
            );
            count += 1;
        }
    }
    assert!(
        outside.is_empty() && count >= 60,
        "of {count}: {outside:#?}"
    );
}

#[test]
fn a_prepared_replica_shows_its_three_votes() {
    let course = Shared::new(library::course());
    let page = answered(&course, course.find("pbft").unwrap(), 1);
    let view = &page.state.view;
    let node = quorumscope_engine::model::protocol::NodeId(1);
    let card = view
        .reader
        .with_world(|world| world.visuals().card(node).spoken());
    assert!(card.contains("PREPARE 3 of 3"), "{card}");
    let caption = &view.caption.as_ref().unwrap().text;
    assert!(caption.contains("is prepared"), "{caption}");
}

/// Returns whether the caption tells the step's answer: a measurement, the event or the culprits
/// that the step asks for, or a violation.
fn tells_answer(page: &Page) -> bool {
    let (Some(line), Some(outcome)) = (&page.state.view.caption, page.study().explained_outcome())
    else {
        return false;
    };
    if let Some(ruling) = &outcome.ruling {
        return line.text.contains("proof against") != ruling.culprits.is_empty()
            && line.text.starts_with("The logs");
    }
    let names = page.state.view.present.names();
    let mut exhibits = outcome.exhibits.iter();
    exhibits.any(|exhibit| {
        let told =
            names.sentence_with_exact_times(&format!("{}: {}", exhibit.label, exhibit.text()));
        line.text.contains(&told)
    }) || outcome.evidence.is_some_and(|event| event.event == line.id)
        || line.tone == Tone::Violation
}

#[test]
#[ignore = "slow tier"]
fn every_step_stops_on_a_caption_about_its_answer() {
    let course = Shared::new(library::course());
    let mut lines = Vec::new();
    let mut faults = Vec::new();
    for (lesson, entry) in course.lessons.iter().enumerate() {
        let steps = entry.lesson.steps.iter().enumerate();
        // An essay has no answer in the run, and cards have no caption.
        for (index, step) in steps.filter(|(_, step)| {
            !step.runs.is_empty() && !step.has_cards() && !matches!(step.task, Task::OwnWords)
        }) {
            let page = answered(&course, lesson, index);
            let caption = page.state.view.caption.as_ref();
            let line = format!("{}: {}", step.name, caption.map_or("", |line| &line.text));
            faults.extend((!tells_answer(&page)).then(|| line.clone()));
            lines.push(line + "\n");
        }
    }
    faults.extend(file::difference("captions/course", &lines.concat()));
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
