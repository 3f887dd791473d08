//! Checks the chapter files against the lessons from which they are made.

use crate::preview;
use quorumscope_course::curriculum::Curriculum;
use quorumscope_course::lesson::{Evaluation, Lesson, Outcome, Prose, Step, Task};
use quorumscope_course::{library, prebuilt};
use quorumscope_export::link;
use std::rc::Rc;

fn outline(id: &str) -> Curriculum {
    prebuilt::read_outline(&prebuilt::write(id).unwrap()).unwrap()
}

#[test]
fn every_prebuilt_lesson_equals_the_parsed_one() {
    for id in prebuilt::OUTLINES {
        let outline = outline(id);
        let parsed = library::course_with(id);
        assert_eq!(outline.reading_order(), parsed.reading_order());
        for (entry, parsed) in outline.lessons.iter().zip(&parsed.lessons) {
            let id = &parsed.lesson.id;
            assert!(
                prebuilt::is_lesson(id) && prebuilt::is_outline(entry),
                "{id}"
            );
            assert_eq!(listing(&entry.lesson), listing(&parsed.lesson));
            let whole = prebuilt::complete(entry, &prebuilt::write(id).unwrap()).unwrap();
            assert!(format!("{whole:?}") == format!("{parsed:?}"), "{id}");
        }
    }
}

/// Returns what the page reads of a lesson that is not loaded.
fn listing(lesson: &Lesson) -> String {
    let steps: Vec<_> = (lesson.steps.iter())
        .map(|step| {
            (
                &step.name,
                &step.title,
                step.task.name(),
                step.varies,
                step.has_personal_seed(),
            )
        })
        .collect();
    let front = (&lesson.title, &lesson.summary, lesson.minutes);
    format!("{front:?} {} {steps:?}", lesson.opens_with_introduction())
}

#[test]
#[ignore = "slow tier"]
fn each_outline_knows_all_goals_that_progress_can_name() {
    let outlines = prebuilt::OUTLINES.map(outline);
    let mut retired = 0;
    for lesson in library::lessons() {
        let numbered = (1..=lesson.steps.len()).map(|number| format!("{}.{number}", lesson.id));
        let goals = lesson.steps.iter().filter(|step| step.goal().is_some());
        for name in numbered.chain(goals.map(|goal| goal.name.clone())) {
            let expected = library::step(&name).filter(|step| step.has_personal_seed());
            let expected = expected.as_ref().map(|step| &step.name);
            retired +=
                usize::from(expected.is_some_and(|goal_name| goal_name.starts_with("retired.")));
            for outline in &outlines {
                assert_eq!(
                    prebuilt::personal_step(outline, &name).map(|step| &step.name),
                    expected
                );
            }
        }
    }
    assert!(retired > 0);
}

#[test]
fn a_damaged_or_other_file_is_refused() {
    let course = outline("course");
    let file = prebuilt::write("raft").unwrap();
    let raft = &course.lessons[course.find("raft").unwrap()];
    let page = "<!doctype html>".repeat(999);
    let other = prebuilt::write("rpc").unwrap();
    for file in [&[], &file[..file.len() / 2], page.as_bytes(), &other] {
        assert!(prebuilt::complete(raft, file).is_none());
        assert!(prebuilt::read_outline(file).is_none());
    }
}

fn remove_answer(step: &mut Step) {
    (step.explanation, step.view, step.plot) = (Prose::default(), None, None);
    match &mut step.task {
        Task::Choice(options) => {
            for option in options {
                (option.correct, option.reply) = (false, Prose::default());
            }
        }
        task => *task = Task::Read,
    }
}

#[test]
fn no_preview_depends_on_an_answer_or_shows_hidden_faults() {
    for lesson in library::lessons() {
        let mut keyless = Lesson::clone(&lesson);
        (keyless.key_points, keyless.instructor_notes) = Default::default();
        keyless
            .steps
            .iter_mut()
            .map(Rc::make_mut)
            .for_each(remove_answer);
        let [pages, keyless] =
            [&*lesson, &keyless].map(|version| preview::pages(version, 1).unwrap());
        assert_eq!(pages[0], keyless[0]);
        for (number, step) in (1..).zip(&lesson.steps) {
            let page = &pages[number];
            let name = &step.name;
            let has_text = page["html"]
                .as_str()
                .is_some_and(|text| text.contains("<p>"));
            assert_eq!(has_text, !step.varies, "{name}");
            assert_eq!(page["html"], keyless[number]["html"], "{name}");
            let run = page["run"].as_str().map(|text| link::open(text).unwrap().0);
            let shown = step.runs.first().filter(|_| !step.hides_faults());
            assert_eq!(
                run,
                shown.map(|first| first.scenario().unwrap().unannotated()),
                "{name}"
            );
        }
    }
}

#[test]
fn figures_and_personal_variants_wait_for_the_engine() {
    let text = "# A\n\n## B\n\nIs {{ 6 * 7 }} `<b>`?\n\n```run\nnodes: 4\n```\n";
    let mut lesson = Lesson::parse(&format!("---\nlesson: 1\nid: a\n---\n{text}")).unwrap();
    let html = |lesson: &Lesson| preview::pages(lesson, 1).unwrap()[1]["html"].to_string();
    assert!(html(&lesson).contains("Is … <code>&lt;b&gt;</code>?"));
    Rc::make_mut(&mut lesson.steps[0]).varies = true;
    assert_eq!(html(&lesson), "null");
}

#[test]
fn the_introduction_has_a_preview_if_the_lesson_opens_with_it() {
    let first = |lesson: &Lesson| preview::pages(lesson, 1).unwrap()[0].to_string();
    let mut lesson = library::chapter("raft").unwrap();
    assert_eq!(first(&lesson), "null");
    for step in &mut lesson.steps {
        Rc::make_mut(step).terms.clear();
    }
    assert!(first(&lesson).contains("Applying the commands in log order"));
}

#[test]
fn the_prebuilt_tour_has_the_scenarios_and_the_outcome_of_every_choice() {
    let tour = outline(library::TOUR);
    let shown = |outcome: Outcome| {
        (
            outcome.start,
            outcome.stop,
            outcome.result,
            outcome.evidence,
            outcome.figures,
        )
    };
    preview::pages(&tour.lessons[0].lesson, 1).unwrap();
    for step in &tour.lessons[0].lesson.steps {
        let given = step.scenarios().unwrap();
        let choices = 0..step.screen().unwrap().choice_count(&given[0]);
        let chosen =
            choices.map(|choice| (Some(choice), step.scenarios_of_choice(choice).unwrap()));
        for (choice, runs) in chosen.chain([(None, given)]) {
            let outcome = Evaluation::new(step, &runs).finish().unwrap();
            assert_eq!(step.precomputed_scenarios(choice).unwrap(), runs);
            assert_eq!(
                step.precomputed_outcome(choice).map(shown),
                Some(shown(outcome))
            );
        }
    }
}
