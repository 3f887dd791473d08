//! Tests single moves between places, and lessons that are edited between two visits.

use super::course::{HOMEWORK, assignment, enrol};
use super::*;
use crate::action::{History, Navigation};
use crate::study::{CourseAction, CoursePage, Phase, Section};
use quorumscope_course::curriculum::Bundle;
use quorumscope_course::gradebook::{Flag, Gradebook, Marking};
use quorumscope_course::{code, intake, library};

#[test]
fn every_chapter_opens_by_its_file_name_and_an_unknown_one_is_reported() {
    for file in std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../course")).unwrap() {
        let name = file.unwrap().file_name().into_string().unwrap();
        let name = name.trim_end_matches(".md");
        let page = Page::open(&format!("?chapter={name}&step=0"));
        match name {
            "labs" => assert_eq!(page.notice(), ""),
            "tour" => assert!(page.study().is_tour()),
            "index" | "retired" | "route" => assert!(page.notice().contains(name)),
            _ => assert_eq!(
                *page.browser.title.borrow(),
                library::chapter(name).unwrap().title
            ),
        }
    }
}

#[test]
fn a_comparison_is_in_the_link_out_and_returns_with_undo() {
    let mut page = Page::open("?autoplay=0&beside=tendermint,hotstuff");
    let comparison = page.state.ui.comparison.clone().unwrap();
    let out = Page::open(&page.state.view.place_link);
    assert_eq!(out.state.ui.comparison.as_ref(), Some(&comparison));
    page.act(Change::System("raft".into()));
    assert_eq!(page.state.ui.comparison, None);
    page.act(History::Undo);
    assert_eq!(page.state.ui.comparison, Some(comparison));
}

#[test]
fn an_assignment_stays_with_its_own_lessons() {
    for (link, applies_to_labs) in [
        (assignment(HOMEWORK, 1), false),
        ("?course&keyword=ds27".into(), true),
    ] {
        let mut page = Page::open(&link);
        page.learn(CourseAction::GoTo(Section::Explore));
        page = page.reload();
        page.learn(CourseAction::GoTo(Section::Labs));
        assert_eq!(page.study().has_keyword(), applies_to_labs);
        page.learn(CourseAction::GoTo(Section::Course));
        let shared = page.study().shared_link().unwrap();
        assert!(shared.contains("keyword=ds27") && !shared.contains("student_id"));
    }
}

#[test]
fn an_attempt_outlasts_a_reload_but_not_a_restart() {
    let mut page = Page::open(&assignment(HOMEWORK, 4));
    page.finish(crash(1));
    page = page.reload();
    assert_eq!((page.faults(), page.state.view.can_undo), (1, true));
    page.learn(CourseAction::Open(page.study().page));
    assert_eq!((page.faults(), page.reload().faults()), (0, 0));
}

/// Gives the right answer to each unfinished step of a version of the homework.
fn solve(lesson: &str) -> Page {
    let mut page = Page::open(&assignment(lesson, 1));
    for (index, step) in page.study().curriculum.lessons[0]
        .lesson
        .steps
        .clone()
        .iter()
        .enumerate()
    {
        page.learn(CourseAction::Open(CoursePage::Step(0, index)));
        let run = Rc::clone(&page.state.track.scenario);
        match index {
            _ if page.study().progress.is_done(&step.name) => {}
            0 => {
                let traitor = run.byzantine_by(Time::NEVER).next().unwrap();
                page.learn(CourseAction::Accuse(traitor.0.to_string().into()));
            }
            1 => page.learn(CourseAction::Choose(1)),
            2 => page.learn(CourseAction::EnterNumber(run.servers().to_string().into())),
            _ => {
                (1..run.servers()).for_each(|node| page.finish(crash(node)));
                page.finish(Navigation::End);
                assert!(matches!(page.study().phase, Phase::Reached(_)));
            }
        }
    }
    page
}

fn mark(page: &Page, lesson: &str) -> Gradebook {
    let lessons = [Bundle::new("homework.md", lesson).open().unwrap()];
    let mut marking = Marking::new(&lessons, Some("ds27"));
    let code = format!("r={}", code::encode_with_answers(&page.study().progress));
    for submission in intake::read("code.txt", code.as_bytes()) {
        marking.add(submission);
    }
    marking.finish()
}

#[test]
fn an_edit_of_a_question_a_run_or_the_options_is_flagged_and_asked_again() {
    for (before, after, steps) in [
        (
            "cases:",
            "cases:\n  - latency: 7\n  - latency: 8\n  - latency: 9",
            &["logs"][..],
        ),
        ("witnesses: [0]", "witnesses: correct", &["logs"]),
        ("- [ ] No", "- [ ] Never", &["predict"]),
        ("nodes: 5", "nodes: 6", &["count", "predict"]),
        ("nodes: 4", "nodes: 10", &["stop"]),
        ("request answered?", "request lost?", &["predict"]),
        ("Is the request", "Is  *the*\nrequest", &[]),
        ("nodes: 5", "title: Five\nnodes:   5 # five", &[]),
    ] {
        enrol();
        let edited = HOMEWORK.replace(before, after);
        assert_ne!(edited, HOMEWORK);
        let names = Vec::from_iter(steps.iter().map(|step| format!("homework.{step}")));
        solve(HOMEWORK);
        let page = Page::open(&assignment(&edited, 5));
        assert!(
            names.iter().all(|name| page
                .study()
                .is_asked_again(page.study().curriculum.step(name).unwrap())),
            "{after}"
        );
        let lesson = &page.study().curriculum.lessons[0].lesson;
        assert_eq!(page.study().progress.done_in(lesson), 4 - names.len());
        let book = mark(&page, &edited);
        assert_eq!(book.has_other_versions(), !names.is_empty());
        assert_eq!(
            book.students[0].flags,
            Vec::from_iter(names.into_iter().map(Flag::LessonChanged))
        );
        let both = solve(&edited);
        for book in [
            mark(&page, HOMEWORK),
            mark(&both, &edited),
            mark(&both, HOMEWORK),
        ] {
            let student = &book.students[0];
            assert_eq!(
                (book.total(student), &*student.flags),
                (Some(4), &[][..]),
                "{after}"
            );
        }
    }
}

/// Result codes contain fingerprints, so a change of these values would flag every answer.
#[test]
fn fingerprints_keep_their_values() {
    enrol();
    let page = solve(HOMEWORK);
    let runs = page
        .study()
        .progress
        .steps
        .values()
        .map(|record| record.run.as_deref().unwrap());
    assert_eq!(
        Vec::from_iter(runs.take(3)),
        ["q2.35f49699", "q2.8f1153f5", "q2.1f65dec7"]
    );
}

#[test]
fn the_front_page_pauses_the_run_and_continues_after_the_latest_answer() {
    let mut page = Page::open("?autoplay=1");
    assert!(page.state.playback.is_playing());
    page.learn(CourseAction::GoTo(Section::Course));
    assert!(!page.state.playback.is_playing());
    let mut study = page.study().clone();
    let steps = study.listed_steps();
    let at = |position: usize| Some(CoursePage::Step(steps[position].0, steps[position].1));
    assert_eq!(study.next_page(), at(0));

    let mut answer = |position: usize, time: Option<&str>| {
        let (lesson, step) = steps[position];
        let lesson = Rc::clone(&study.curriculum.lessons[lesson].lesson);
        let name = &lesson.steps[step].name;
        Rc::make_mut(&mut study.progress).record_answer(name, 0, true);
        let times = time.map(|time| (name.clone(), time.to_owned()));
        study.change_ownership(|ownership| ownership.journal.times.extend(times));
        study.next_page()
    };
    assert_eq!(answer(2, None), at(3));
    assert_eq!(answer(1, Some("2026-01-01T10:00:00Z")), at(3));
    assert_eq!(answer(steps.len() - 1, Some("2026-01-01T11:00:00Z")), at(0));
    assert_eq!(answer(3, Some("2026-01-01T12:00:00Z")), at(4));
    let last = (0..steps.len()).fold(at(0), |_, position| answer(position, None));
    assert_eq!(last, None);
}

#[test]
fn the_short_route_walks_its_steps_survives_a_reload_and_shares_their_progress() {
    use crate::study::{CourseAction, CoursePage};
    let mut page = Page::open("?route");
    let route = page.study().route().expect("the file is valid").clone();
    assert!((110..=130).contains(&route.minutes(&page.study().curriculum)));
    for pair in route.steps.windows(2) {
        let next = page.study().after_step(pair[0].0, pair[0].1);
        assert_eq!(next, CoursePage::Step(pair[1].0, pair[1].1));
    }
    let (lesson, step) = *route.steps.last().unwrap();
    assert_eq!(
        page.study().after_step(lesson, step),
        CoursePage::Recap(lesson)
    );
    assert_eq!(page.study().after_lesson(lesson), None);

    page.learn(CourseAction::Open(CoursePage::Step(0, 3)));
    assert_eq!(&*page.study().link, "?chapter=one-service&step=4&route");
    let mut page = Page::open(&page.study().link);
    assert_eq!((page.study().route().is_some(), page.notice()), (true, ""));
    page.learn(CourseAction::Open(CoursePage::Step(2, 3)));
    page.learn(CourseAction::Choose(0));
    page.settle();
    page.learn(CourseAction::ShowRoute(false));
    assert_eq!(&*page.study().link, "?course");
    assert!(page.study().progress.is_done("out-or-up.4"));
    assert_eq!(page.study().after_step(0, 0), CoursePage::Step(0, 1));
}
