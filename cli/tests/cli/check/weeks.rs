//! Tests of marking the lessons of several weeks with one command.

use super::imports::assert_says;
use super::{Checked, check, line, student};

fn lesson(id: &str, title: &str) -> String {
    let options = "- [ ] Wrong\n- [x] Right\n";
    format!(
        "---\nlesson: 1\nid: {id}\ntitle: {title}\n---\n## A {{#a}}\n{options}## B {{#b}}\n{options}"
    )
}

/// Returns a result code with `right` correct answers in a lesson.
fn answers(id: &str, keyword: &str, lesson: &str, right: usize) -> String {
    let mut progress = student(&format!("[{id}]"), keyword);
    for (index, step) in ["a", "b"].iter().enumerate() {
        progress.record_answer(
            &format!("{lesson}.{step}"),
            usize::from(index < right),
            false,
        );
    }
    line(&progress)
}

/// Returns a quiz export in which each student has the given number of correct answers.
fn export(lesson: &str, keyword: &str, rows: &[(&str, usize)]) -> String {
    let row =
        |(id, right): &(&str, usize)| format!("{id},{}", answers(id, keyword, lesson, *right));
    format!(
        "ID number,Code\n{}",
        String::from_iter(rows.iter().map(row))
    )
}

/// Marks two exports with the lessons `one`, `two` and `next`, of which the first two share a title.
fn mark(test: &str, exports: [&str; 2], flags: &[&str]) -> Checked {
    let files = [
        ("1.csv", exports[0]),
        ("2.csv", exports[1]),
        ("1.md", &lesson("one", "Quorums, again")),
        ("2.md", &lesson("two", "Quorums, again")),
        ("3.md", &lesson("next", "Next")),
    ];
    check(
        test,
        &files,
        &[&["1.csv", "2.csv", "--lesson", "*.md"], flags].concat(),
    )
}

#[test]
fn each_week_has_its_own_best_code_and_its_own_column() {
    let first = export("one", "", &[("s101", 2), ("s102", 0), ("s103", 1)]);
    let second = export("two", "", &[("s102", 2), ("s101", 1)]);
    let marked = |flags: &[&str]| mark("weeks", [&first, &second], flags);
    assert_eq!(
        marked(&["--gradebook", "--replace-grades"]).out,
        "ID number,name,\"Quorums, again [one] (out of 2)\",\"Quorums, again [two] (out of 2)\",Total,Flags\r\n\
         s101,s101,2,1,3,\r\ns102,s102,0,2,2,\r\n\
         s103,s103,1,,1,\"no work was handed in for Quorums, again\"\r\n"
    );
    assert_eq!(
        marked(&["--csv"]).column("file")[..4],
        ["1.csv", "1.csv", "2.csv", "2.csv"]
    );
    assert!(
        marked(&[])
            .out
            .contains("3 of 4  1.csv, row 2 & 2.csv, row 3")
    );
}

#[test]
fn a_week_without_work_overwrites_no_earlier_mark() {
    let first = export("one", "", &[("s101", 2), ("s103", 1)]);
    let second = export("two", "", &[("s101", 1)]);
    let marked = |flags: &[&str]| mark("missing-week", [&first, &second], flags);
    for lms in ["moodle", "canvas", "brightspace"] {
        for lessons in ["one,two", "two"] {
            let book = marked(&["--gradebook", "--lms", lms, "--only", lessons]);
            assert!(book.out.contains("s101"), "{lms} {lessons}");
            assert!(!book.out.contains("s103"), "{lms} {lessons}");
            assert_says(&book, 0, "an earlier mark for that lesson: s103");
        }
    }
    let first_week = marked(&["--gradebook", "--only", "one"]);
    assert_eq!(first_week.column("Total"), ["2", "1"]);
}

#[test]
fn no_column_for_canvas_or_brightspace_has_the_name_of_another_weeks() {
    let first = export("one", "", &[("s101", 2)]);
    let second = export("two", "", &[("s101", 1)]);
    for (week, points) in [("one", 2), ("two", 1)] {
        let marked = |lms| {
            let flags = ["--gradebook", "--only", week, "--lms", lms];
            mark("columns-of-weeks", [&first, &second], &flags).out
        };
        assert_eq!(
            marked("canvas"),
            format!(
                "Student,ID,SIS User ID,SIS Login ID,Section,\"Quorums, again [{week}] (out of 2)\",Flags\r\n\
                 Points Possible,,,,,2,(read only)\r\ns101,,s101,,,{points},\r\n"
            )
        );
        assert_eq!(
            marked("brightspace"),
            format!(
                "OrgDefinedId,Quorums again [{week}] Points Grade <Numeric MaxPoints:2>,End-of-Line Indicator\r\n\
                 s101,{points},#\r\n"
            )
        );
    }
}

#[test]
fn each_week_may_have_its_own_keyword_but_none_is_marked_with_anothers() {
    let rows = [("s101", 2), ("s102", 1)];
    let first = export("one", "march", &rows);
    let second = export("two", "april", &rows);
    let book = mark("week-keywords", [&first, &second], &["--gradebook"]);
    assert_eq!(book.column("Flags"), ["", ""]);
    let book = mark(
        "week-keywords",
        [&first, &second],
        &["--gradebook", "--keyword", "march"],
    );
    assert_says(&book, 2, "No code has your keyword");
}

#[test]
fn the_worksheets_of_two_assignments_are_not_filled_in_as_one() {
    let sheet = |participant: usize, mail: &str, lesson: &str| {
        let head = "Identifier,Email address,Grade,Maximum Grade,Last modified (grade),Online text";
        format!(
            "{head}\nParticipant {participant},{mail},,10.00,-,{}",
            answers("s101", "", lesson, 2)
        )
    };
    for (mail, lesson) in [("a@x.example", "one"), ("", "two")] {
        let book = mark(
            "assignments",
            [&sheet(5, mail, "one"), &sheet(95, mail, lesson)],
            &["--gradebook"],
        );
        assert_says(&book, 2, "different assignments");
        assert_eq!(book.out, "");
    }
    let sheets = [
        sheet(5, "a@x.example", "one"),
        sheet(95, "a@x.example", "two"),
    ];
    let book = mark(
        "assignments",
        [&sheets[0], &sheets[1]],
        &["--gradebook", "--lms", "moodle"],
    );
    assert_eq!(book.column("Total"), ["4"]);
}

#[test]
fn two_lessons_with_one_id_are_refused_but_a_repeated_file_is_not() {
    let code = answers("s101", "", "one", 2);
    let first = lesson("one", "First");
    let marked = |second: &str| {
        let files = [("a.txt", &*code), ("1.md", &first), ("2.md", second)];
        check(
            "equal-ids",
            &files,
            &["a.txt", "--lesson", "*.md", "--gradebook"],
        )
    };
    let refused = marked(&lesson("one", "Second"));
    assert_says(
        &refused,
        2,
        "1.md and 2.md are different lessons with the same id",
    );
    assert_eq!(refused.out, "");
    assert_eq!(marked(&first).column("Total"), ["2"]);
}
