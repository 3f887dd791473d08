//! Checks the editor's edits with the lesson parser and checker.

use super::*;
use quorumscope_course::lesson::{Evaluation, Lesson, TEMPLATE, check};
use quorumscope_export::source;
use quorumscope_systems::presets;

const TRICKY: &str = "---\ntitle: Größe 𝄞\n---\n\n<!--\n## Not a step\n-->\n\nFirst\n-----\n\n\
    ````text\n```\n## Not a step\n````\n\n## Second\n\n## Merke {.key-points}\n\n## For instructors:\n";

fn at(text: &str, part: &str) -> usize {
    text.find(part).expect("the text has this part")
}

fn captured(source: &str, now: Time, event: Option<(EventId, Time)>) -> (Scenario, Capture) {
    let scenario = source::scenario(source).expect("a valid scenario");
    let capture = Capture::new(&scenario, None, now, event, "spacetime");
    (scenario, capture)
}

#[test]
fn the_outline_finds_the_steps_that_the_parser_finds() {
    for text in [TEMPLATE, TRICKY] {
        let lesson = Lesson::parse(text).unwrap();
        let outline = Outline::of(text);
        let steps = outline
            .starts()
            .filter_map(|start| match outline.section_at(start) {
                LessonSection::Step(index) => {
                    Some((index, text[..start].matches('\n').count() + 1))
                }
                _ => None,
            });
        let parsed = lesson.steps.iter().map(|step| step.at.line).enumerate();
        assert!(steps.eq(parsed), "{text}");
    }
    let outline = Outline::of(TRICKY);
    assert_eq!(
        outline.section_at(at(TRICKY, "Merke")),
        LessonSection::KeyPoints
    );
    assert_eq!(
        outline.section_at(TRICKY.len()),
        LessonSection::InstructorNotes
    );
}

#[test]
fn every_skeleton_passes_the_check_with_and_without_an_earlier_run() {
    let tasks = [
        "choice",
        "number",
        "point",
        "goal",
        "accusation",
        "own-words",
        "read",
    ];
    for (kind, task) in StepKind::ALL.into_iter().zip(tasks) {
        for text in ["# Empty", TEMPLATE] {
            let edit = add_step(text, text.len(), kind);
            let text = edit.applied(text);
            assert_eq!(&text[edit.selection], kind.title());
            let lesson = Lesson::parse(&text).unwrap();
            let step = lesson.steps.last().unwrap();
            assert_eq!(step.task.name(), task);
            assert_eq!(check::step(step, 3), [], "{text}");
        }
    }
}

#[test]
fn a_new_step_follows_the_caret_but_changes_no_inherited_run() {
    let names = |text: &str| -> Vec<String> {
        let steps = Lesson::parse(text).unwrap().steps;
        steps.iter().map(|step| step.name.clone()).collect()
    };
    let caret = at(TEMPLATE, "Five servers");
    let text = add_step(TEMPLATE, caret, StepKind::Number).applied(TEMPLATE);
    assert_eq!(names(&text)[1], "my-lesson.step-1");
    let text = add_step(&text, caret, StepKind::Goal).applied(&text);
    assert_eq!(names(&text)[2..4], ["my-lesson.votes", "my-lesson.step-2"]);
}

#[test]
fn a_capture_replaces_the_run_and_moment_and_keeps_the_rest() {
    let source = "nodes: 7\ndescription: \"a\\n```\\nb\"";
    let (scenario, capture) = captured(source, Time(12_500), None);
    let text = use_capture(TEMPLATE, at(TEMPLATE, "None is"), &capture).applied(TEMPLATE);
    let step = &Lesson::parse(&text).unwrap().steps[0];
    assert_eq!(step.scenarios().unwrap(), [scenario]);
    assert_eq!(step.runs[0].name, "crashed");
    assert!(text.contains("  - holds\nstop: 12.5\nview: spacetime\n```\n\n### Explanation"));
    assert!(text.ends_with(&TEMPLATE[at(TEMPLATE, "### Explanation")..]));
    let (_, at_start) = captured("nodes: 7", Time::ZERO, None);
    let text = use_capture(&text, at(&text, "None is"), &at_start).applied(&text);
    assert!(text.contains("  - holds\nview: spacetime\n```"));
}

#[test]
fn a_capture_adds_the_blocks_or_the_step_that_are_missing() {
    let (scenario, capture) = captured("nodes: 7", Time(1), Some((9, Time(2_000))));
    for text in [
        "# T",
        "# T\n## S",
        "# T\n\n## S\n\nWhy?\n### Because\nSo.\n",
    ] {
        let text = use_capture(text, text.len(), &capture).applied(text);
        let step = &Lesson::parse(&text).unwrap().steps[0];
        let scenarios = step.scenarios().unwrap();
        assert_eq!(scenarios, std::slice::from_ref(&scenario));
        let outcome = Evaluation::new(step, &scenarios).finish().unwrap();
        assert_eq!(outcome.evidence.unwrap().event, 9);
        assert_eq!(step.view.as_ref().unwrap().name, "spacetime");
    }
}

#[test]
fn only_an_unchanged_preset_is_captured_by_name() {
    let preset = presets::find("crashed-primary").unwrap();
    let run = |scenario| Capture::new(&scenario, Some(preset), Time::ZERO, None, "stage").run;
    assert_eq!(run(preset.scenario()), "preset: crashed-primary\n");
    let mut changed = preset.scenario();
    changed.seed = 99;
    assert!(run(changed).contains("seed: 99\n"));
}

#[test]
fn a_paragraph_never_lands_inside_a_block() {
    let text = "---\ntitle: T\n\nid: t\n---\n\n## S\n\n```run\nnodes: 4\n\nseed: 2\n```";
    let added = |caret| add_paragraph(text, caret, "![x](a.png)", "x").applied(text);
    assert!(added(0).contains("id: t\n---\n\n![x](a.png)\n\n## S"));
    assert!(added(at(text, "nodes")).ends_with("seed: 2\n```\n\n![x](a.png)\n"));
}

#[test]
fn edits_accept_every_prefix_of_a_lesson() {
    let (_, capture) = captured("nodes: 4", Time(1), None);
    let whole = format!("{TRICKY}\n## S\n```run\nlabel: x\n```\n```task\nstop:\n  3\n```\n");
    for (end, _) in whole.char_indices() {
        let text = &whole[..end];
        for edit in [
            use_capture(text, end, &capture),
            add_step(text, end, StepKind::Goal),
        ] {
            assert!(edit.applied(text).get(edit.selection).is_some(), "{text}");
        }
    }
}

#[test]
fn offsets_convert_between_bytes_and_utf16() {
    let text = "ö𝄞x";
    assert_eq!(
        [0, 1, 3, 4, 9].map(|units| byte_offset(text, units)),
        [0, 2, 6, 7, 7]
    );
    assert_eq!(utf16_len(&text[..6]), 3);
}
