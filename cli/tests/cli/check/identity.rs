//! Tests that a code loses points only if it belongs to another listed student. Any other mismatch
//! of identity is only flagged.

use super::{Checked, GOAL, check, check_codes, solved};

const FLAGS: [&str; 3] = ["--gradebook", "--keyword", "ds27"];

/// Marks a download in which each path holds a solved goal under a typed name and id.
fn download(test: &str, entries: &[(&str, &str)]) -> Checked {
    let file = |(path, who): &(&str, &str)| (format!("in/{path}"), solved(who, "ds27", 10));
    let files: Vec<_> = entries.iter().map(file).collect();
    let files: Vec<_> = files.iter().map(|(a, b)| (&**a, &**b)).collect();
    // A path from Canvas would select its format, which has no total.
    check(
        test,
        &files,
        &[&["in", "--lms", "moodle"], &FLAGS[..]].concat(),
    )
}

/// Marks a table in which each name and id has a solved goal under a typed name and id.
fn table(test: &str, rows: &[(&str, &str)]) -> Checked {
    let row = |(listed, who): &(&str, &str)| format!("{listed},{}", solved(who, "ds27", 10));
    let rows: String = rows.iter().map(row).collect();
    check_codes(test, &format!("Name,ID number,Code\n{rows}"), &FLAGS)
}

#[test]
fn a_name_that_an_lms_has_rewritten_is_the_students_own() {
    let book = download(
        "rewritten",
        &[
            (
                "Test OStudent_51_assignsubmission_file/a.txt",
                "Test O'Student [s1]",
            ),
            (
                "Eleve DEssai_52_assignsubmission_file/a.txt",
                "Élève d’Essai [s2]",
            ),
            (
                "namedaschultestkokua_53_text.html",
                "Test Kōkua Name-Daschul [s3]",
            ),
            (
                "54-9004 - Schueler, Test - Mar 1, 2027 915 AM/a.txt",
                "Test Schüler [s4]",
            ),
        ],
    );
    assert_eq!(book.column("Total"), ["1"; 4]);
    assert_eq!(book.column("Flags"), [""; 4]);
}

#[test]
fn a_name_that_does_not_match_is_flagged_and_keeps_its_points() {
    let entry = ("学生_51_assignsubmission_file/a.txt", "Student A [s1]");
    let book = download("unmatched", &[entry]);
    assert_eq!((book.status, book.column("Total")), (0, vec!["1".into()]));
    let flag = "the code has another name or id: Student A [s1]";
    assert_eq!(book.column("Flags"), [flag]);
}

#[test]
fn the_code_of_another_listed_student_earns_no_personal_point() {
    let author = "Student A [s1]";
    let folders = [
        ("Student A_51_assignsubmission_file/a.txt", author),
        ("Student B_52_assignsubmission_file/a.txt", author),
    ];
    let rows = [("Student A,s1", author), ("Student B,s2", author)];
    for book in [download("foreign", &folders), table("foreign", &rows)] {
        assert_eq!(book.column("Total"), ["1", "0"]);
        let flag = format!("{GOAL}: somebody else's seed | the code has the id of Student A");
        assert!(book.column("Flags")[1].contains(&flag), "{}", book.out);
        assert_eq!(book.status, 1);
    }
    let own = ("Student B,s2", "Student B [s2]");
    let book = table("foreign", &[rows[0], own, rows[1]]);
    assert_eq!(book.column("Total"), ["1", "1"], "the own code counts");
    let book = table("foreign", &[rows[0], ("Student B,s2", "Nickname [s1]")]);
    assert_eq!(book.column("Total"), ["1", "1"], "the id may be mistyped");
    assert!(book.column("Flags")[1].contains("the id of Student A (s1)"));
}

#[test]
fn an_agreed_or_unlisted_id_is_flagged() {
    let honest = [
        ("Student A,s1", "Student A [s1]"),
        ("Student B,s2", "Student B [s2]"),
    ];
    let agreed = [
        ("Student C,s3", "Student C [s9]"),
        ("Student D,s4", "Student D [S9]"),
    ];
    let book = table("agreed", &[honest, agreed].concat());
    assert_eq!(book.column("Total"), ["1"; 4]);
    let flags = book.column("Flags");
    assert_eq!(flags[..2], ["", ""]);
    assert!(flags[2].contains("the same id in the code as Student D (s4)"));
    assert!(flags[3].contains("the same id in the code as Student C (s3)"));
    let book = table("agreed", &[&honest[..], &agreed[..1]].concat());
    assert_eq!(
        book.column("Flags"),
        ["", "", "the code has another id: s9"]
    );
}
