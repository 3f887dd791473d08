//! A mark belongs to a student and a lesson, whatever else is marked with it.

use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use quorumscope_course::curriculum::{Bundle, Curriculum};
use quorumscope_course::gradebook::{Gradebook, Marking};
use quorumscope_course::progress::Progress;
use quorumscope_course::{code, intake};
use std::collections::BTreeMap;

/// The identifiers of the lessons. The names of the second lesson's steps also begin with the first
/// lesson's identifier.
const WEEKS: [&str; 3] = ["week", "week.2", "last"];
const QUESTIONS: usize = 3;
const STUDENTS: usize = 4;

/// A row of an LMS export.
#[derive(Clone, Debug)]
struct HandIn {
    student: usize,
    /// For each week in which the code has work, whether each of its answers is right.
    work: Vec<Option<Vec<bool>>>,
    is_damaged: bool,
}

/// The points, by the identifiers of a student and a lesson.
type Points = BTreeMap<(String, String), usize>;

fn lesson(id: &str) -> Curriculum {
    let question = |number| format!("## Question {{#q{number}}}\n- [ ] Wrong\n- [x] Right\n");
    let questions: String = (0..QUESTIONS).map(question).collect();
    let text = format!("---\nlesson: 1\nid: {id}\ntitle: Homework\n---\n{questions}");
    Bundle::new("my-lesson.md", &text).open().unwrap()
}

fn export(rows: &[HandIn]) -> String {
    let row = |hand_in: &HandIn| {
        let id = format!("s10{}", hand_in.student);
        let mut progress = Progress {
            who: format!("[{id}]"),
            ..Progress::default()
        };
        for (week, answers) in WEEKS.iter().zip(&hand_in.work) {
            for (number, is_right) in answers.iter().flatten().enumerate() {
                progress.record_answer(&format!("{week}.q{number}"), usize::from(*is_right), false);
            }
        }
        let mut code = code::encode_with_answers(&progress);
        if hand_in.is_damaged {
            code.truncate(code.len() / 2);
        }
        format!("{id},#r={code}\n")
    };
    format!(
        "ID number,Response\n{}",
        String::from_iter(rows.iter().map(row))
    )
}

fn mark(files: &[Vec<HandIn>], weeks: &[&str]) -> Gradebook {
    let lessons = Vec::from_iter(weeks.iter().copied().map(lesson));
    let mut marking = Marking::new(&lessons, None);
    for rows in files {
        for submission in intake::read("responses.csv", export(rows).as_bytes()) {
            marking.add(submission);
        }
    }
    marking.finish()
}

/// Returns the points of each student in each lesson in which they have a step.
fn points(book: &Gradebook) -> Points {
    let mut points = Points::new();
    for student in &book.students {
        for chapter in &book.chapters {
            let prefix = format!("{}.q", chapter.id);
            if student
                .marks
                .iter()
                .any(|mark| mark.step.starts_with(&prefix))
            {
                let key = (student.id().to_owned(), chapter.id.clone());
                assert_eq!(points.insert(key, student.points(chapter).unwrap()), None);
            }
        }
    }
    points
}

/// Returns the highest number of right answers that an intact code of each student has in each
/// lesson.
fn best_answers(files: &[Vec<HandIn>]) -> Points {
    let mut best = Points::new();
    for hand_in in files.iter().flatten().filter(|row| !row.is_damaged) {
        for (week, answers) in WEEKS.iter().zip(&hand_in.work) {
            if let Some(answers) = answers {
                let key = (format!("s10{}", hand_in.student), (*week).to_owned());
                let most = best.entry(key).or_default();
                *most = answers.iter().filter(|right| **right).count().max(*most);
            }
        }
    }
    best
}

/// Generates some exports, and the same exports in another order.
fn exports() -> impl Strategy<Value = (Vec<Vec<HandIn>>, Vec<Vec<HandIn>>)> {
    let work = vec(option::of(vec(any::<bool>(), 1..=QUESTIONS)), WEEKS.len());
    let parts = (0..STUDENTS, work, proptest::bool::weighted(0.1));
    let hand_in = parts.prop_map(|(student, work, is_damaged)| HandIn {
        student,
        work,
        is_damaged,
    });
    let files = vec(vec(hand_in, 1..5), 1..4);
    files.prop_flat_map(|files| (Just(files.clone()), Just(files).prop_shuffle()))
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 64,
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn weeks_that_are_marked_together_get_the_points_of_each_alone(
        exported in exports(),
        weeks in Just(WEEKS.to_vec()).prop_shuffle(),
    ) {
        let (files, shuffled) = exported;
        let together = mark(&shuffled, &weeks);
        let alone: Points = WEEKS.iter().flat_map(|week| points(&mark(&files, &[*week]))).collect();
        prop_assert_eq!(&points(&together), &alone);
        prop_assert_eq!(&alone, &best_answers(&files));
        for student in together.students.iter().filter(|student| !student.marks.is_empty()) {
            let own = alone.iter().filter(|((id, _), _)| id == student.id());
            prop_assert_eq!(together.total(student), Some(own.map(|(_, points)| points).sum::<usize>()));
            for chapter in &together.chapters {
                let key = (student.id().to_owned(), chapter.id.clone());
                prop_assert_eq!(student.points(chapter), alone.get(&key).copied());
                prop_assert!(alone.keys().any(|(_, week)| *week == chapter.id), "nobody was set it");
            }
        }
    }
}
