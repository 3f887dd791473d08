//! Tests the parts of the gradebook that depend on the identifiers and columns of an LMS.

use super::*;

/// Returns a result code with this many right answers in a chapter of the course.
fn code(who: &str, right: usize) -> Content {
    let mut progress = Progress {
        who: who.into(),
        ..Progress::default()
    };
    for step in 1..=3 {
        let name = format!("always-breaking.{step}");
        let key = library::step(&name)
            .and_then(|step| step.correct_option(None))
            .unwrap_or(0);
        let option = if step <= right {
            key
        } else {
            usize::from(key == 0)
        };
        progress.record_answer(&name, option, step <= right);
    }
    Content::Code(progress, String::new())
}

/// Marks a table whose first two columns are the name and the identifier.
fn marked(head: &[&str], rows: Vec<(&[&str], Content)>) -> Gradebook {
    let mut marking = Marking::default();
    for (row, (cells, content)) in (2..).zip(rows) {
        let columns = head.iter().zip(cells);
        marking.add(Submission {
            file: "a.csv".into(),
            row: Some(row),
            id: Some(cells[1].into()),
            name: Some(cells[0].into()),
            columns: columns.map(|(a, b)| ((*a).into(), (*b).into())).collect(),
            content,
            record: None,
        });
    }
    marking.finish()
}

const MOODLE: [&str; 2] = ["Full name", "ID number"];
const POINTS: &str = "High availability and fault tolerance (out of 6),Total,Flags";

#[test]
fn of_one_students_codes_the_best_counts_and_a_student_without_one_is_listed() {
    let book = marked(
        &MOODLE,
        vec![
            (&["Ada", "s1"], code("Ada", 1)),
            (&["Bob", "s2"], Content::Missing),
            (&["Ada", "s1"], code("Ada", 3)),
            (&["Ada", "s1"], code("Ada", 2)),
            (&["Ada", "s1"], Content::Missing),
            (&["Eve", "s3"], Content::Unreadable("cut short".into())),
            (&["Eve", "s3"], code("Eve", 0)),
        ],
    );
    let sheet = book.students_csv(book.lms());
    assert_eq!(
        sheet.lines().collect::<Vec<_>>(),
        [
            &format!("Full name,ID number,{POINTS}"),
            "Ada,s1,3,3,\"3 codes were handed in, and the best counts: a.csv, row 4\"",
            "Eve,s3,0,0,\"a.csv, row 7 cannot be read: cut short\"",
        ]
    );
    let missing = "\nBob,,no code,,,,s2,no code was handed in,,a.csv\r\n";
    assert!(book.steps_csv().contains(missing));
}

#[test]
fn one_code_under_two_identifiers_is_flagged_unless_it_has_no_name() {
    let flags = |who| {
        let rows: Vec<(&[&str], _)> = vec![
            (&["Ada", "s1"], code(who, 3)),
            (&["Bob", "s2"], code(who, 3)),
        ];
        marked(&MOODLE, rows).students.remove(1).flags
    };
    assert_eq!(flags("Ada"), [Flag::SameCode("Ada (s1)".into())]);
    assert_eq!(flags(""), []);
}

#[test]
fn a_canvas_report_gives_the_columns_of_its_import() {
    let head = "Student,ID,SIS User ID,SIS Login ID,Section,\
        High availability and fault tolerance (out of 6),Flags\r\n\
        Points Possible,,,,,6,(read only)\r\n";
    let book = marked(
        &["name", "sis_id", "id", "section"],
        vec![(&["Ada", "s1", "900", "DS 1"], code("A.", 2))],
    );
    let sheet = book.students_csv(book.lms());
    assert_eq!(sheet, format!("{head}Ada,900,s1,,DS 1,2,\r\n"));
    let book = marked(&MOODLE, vec![(&["Ada", "900"], code("A.", 2))]);
    let sheet = book.students_csv(Lms::Canvas);
    assert_eq!(sheet, format!("{head}Ada,,900,,,2,\r\n"));
}

#[test]
fn a_student_with_a_skipped_code_has_no_total_and_no_row_to_import() {
    let submission = |who, right| Submission {
        file: "a.txt".into(),
        row: None,
        id: None,
        name: None,
        columns: Vec::new(),
        content: code(who, right),
        record: None,
    };
    let mut marking = Marking::default();
    marking.add(submission("A [s1]", 2));
    marking.add(submission("B [s2]", 1));
    marking.skip(submission("B [s2]", 3));
    let book = marking.finish();
    let totals: Vec<_> = book
        .students
        .iter()
        .map(|student| book.total(student))
        .collect();
    assert_eq!(totals, [Some(2), None]);
    assert!(book.students_csv(Lms::Moodle).ends_with("\ns1,A,2,2,\r\n"));
    assert!(book.steps_csv().contains("\nB,,not marked,,,,s2,"));
    assert!(book.import_notes(Lms::Moodle)[0].ends_with("B (s2)."));
}

#[test]
fn equal_programs_are_handed_out_once_and_their_result_is_used() {
    use quorumscope_engine::scenario::{Scenario, code::Code};
    use quorumscope_export::link::{self, ENGINE, LinkExtras};
    let submission = |program: &str, seed| {
        let run = Scenario::parse(r#"{"protocol": "own"}"#).unwrap();
        let mut run = run.with_code(&Code::single(program)).unwrap();
        run.seed = seed;
        let mut progress = Progress::default();
        let run = link::encode(&run, &LinkExtras::default());
        progress.record_attempt("lab-echo.program", true, Some(run));
        let code = format!("r={}", crate::code::encode(&progress));
        let found = crate::intake::read("a.txt", code.as_bytes()).remove(0);
        assert_eq!(found.content, Content::Code(progress, ENGINE.into()));
        found
    };
    let mut marking = Marking::default();
    let replays = marking.new_replays(&submission("a", 1));
    assert!(marking.new_replays(&submission("a", 2)).is_empty());
    assert_eq!(marking.new_replays(&submission("b", 1)).len(), 1);
    marking.record(&replays[0], Finding::Reproduced(None));
    marking.add(submission("a", 2));
    marking.select("lab-ids").unwrap();
    assert!(marking.new_replays(&submission("c", 1)).is_empty());
    assert_eq!(marking.finish().students[0].marks[0].right, Some(true));
}
