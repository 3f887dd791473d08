//! Tests that marks reach the right student, in the form that each learning management system
//! imports.

use super::{CLASS, Checked, check, check_codes, line, student};
use quorumscope_course::intake::{Ambiguity, Content, read};

/// Replaces `$A`, `$B` and `$C` by codes without their `#`, which earn 3, 2 and 2 of 6 points.
pub(super) fn filled(table: &str) -> String {
    let codes = ["$A", "$B", "$C"].into_iter().zip(CLASS.lines());
    codes.fold(table.into(), |text, (name, code)| {
        text.replace(name, &code[1..])
    })
}

pub(super) fn gradebook(test: &str, table: &str, flags: &[&str]) -> Checked {
    check_codes(test, &filled(table), &[&["--gradebook"], flags].concat())
}

#[track_caller]
pub(super) fn assert_says(book: &Checked, status: i32, text: &str) {
    assert!(book.errors.contains(text), "{}", book.errors);
    assert_eq!(book.status, status, "{}", book.errors);
}

#[test]
fn dates_serial_numbers_and_course_numbers_are_no_ids() {
    for [one, two] in [
        ["2027-03-01", "2027-03-01 08:05"],
        ["20270301", "20270302T0805"],
        ["01Mar2027", "02Mar2027"],
        ["002", "001"],
        ["CS451", "CS451"],
    ] {
        let table = filled(&format!("{one},7001,$A\n{two},7002,$B\n"));
        let all = read("a", table.as_bytes());
        let ids: Vec<_> = all
            .iter()
            .map(|submission| submission.id.as_deref())
            .collect();
        assert_eq!(ids, [Some("7001"), Some("7002")], "{one}");
        assert_eq!(Ambiguity::find(&all, None), []);
    }
    let book = gradebook("dates", "20270301,$A\n20270301,$B\n", &[]);
    assert_eq!(book.column("id"), ["", ""]);
    assert_says(&book, 0, "Possible: column 1 (20270301)");
}

#[test]
fn the_number_of_a_forms_response_is_no_id() {
    let head = "ID,Start time,Completion time,Email,Your number,Code";
    let table = format!("{head}\n41,,,a@x.example,,$A\n42,,,a@x.example,,$A\n");
    let book = gradebook("forms", &table, &["--lms", "canvas"]);
    assert_eq!(book.column("ID"), ["", ""]);
    let [a, b] = ["A [7001]", "B [7002]"].map(|who| line(&student(who, "")));
    let table = format!("{head}\n1,,,anonymous,7001,{a}2,,,anonymous,7002,{b}");
    let book = gradebook("forms", &table, &[]);
    assert_eq!(book.column("Your number"), ["7001", "7002"]);
    assert_eq!(book.errors, "");
}

#[test]
fn an_ambiguous_column_is_reported_until_it_is_chosen() {
    for (head, column, heading) in [
        ("", "2", "id"),
        ("Tunnus,Numero,Koodi\n", "numero", "id"),
        ("ID number,Student ID,Code\n", "student id", "Student ID"),
        ("ID,ID,Code\n", "2", "ID"),
    ] {
        let table = format!("{head}5310,7001,$A\n5877,7002,$B\n");
        assert_says(&gradebook("choice", &table, &[]), 2, "several columns");
        let book = gradebook("choice", &table, &["--id-column", column]);
        assert_eq!(book.column(heading), ["7001", "7002"]);
        assert_eq!((book.status, book.errors.as_str()), (0, ""));
        assert_says(
            &gradebook("choice", &table, &["--id-column", "4"]),
            2,
            "no table has",
        );
    }
    let book = gradebook(
        "choice",
        "ID,Email,Code\n1,a@x.example,$A\n2,a@x.example,$A\n",
        &[],
    );
    assert_eq!(book.column("Total"), ["3"]);
    assert_says(&book, 2, "Column Email is used");
}

#[test]
fn canvas_gets_its_own_ids_and_sections() {
    let [a, b] = ["$A", "$B"].map(filled);
    let files = [
        ("in/student2_71_text.html", &*a),
        ("in/学生_LATE_72_555123_code.txt", &*b),
    ];
    let book = check("canvas", &files, &["in", "--gradebook"]);
    assert_eq!(book.column("ID"), ["", "71", "72"]);
    assert_eq!(book.column("SIS User ID"), [""; 3]);
    let book = gradebook(
        "canvas",
        "name,id,sis_id,section,code\nA,71,s1,Monday,$A\n",
        &[],
    );
    assert_eq!(book.column("Section"), ["", "Monday"]);
    let book = gradebook("canvas", "ID,Code\n71,$A\n", &["--lms", "canvas"]);
    assert_says(&book, 0, "Canvas takes the column ID");
}

#[test]
fn both_kinds_of_canvas_quiz_are_recognized() {
    for (table, sis_id) in [
        (
            "Name,ID,SISID,SectionIDs,SectionNames,Code\nA,71,s1,7,DS,$A\n",
            "s1",
        ),
        ("Name,ID,SectionIDs,SectionNames,Code\nA,71,7,DS,$A\n", ""),
        ("name,id,section,section_id,4711: Code\nA,71,DS,7,$A\n", ""),
    ] {
        let book = gradebook("quizzes", table, &[]);
        let row = format!("\nA,71,{sis_id},,DS,3,\r\n");
        assert!(book.out.starts_with("Student,ID,"), "{}", book.out);
        assert!(book.out.ends_with(&row), "{}", book.out);
        assert_eq!(book.errors, "");
    }
}

#[test]
fn brightspace_gets_student_numbers_and_never_those_of_its_folders() {
    let book = gradebook(
        "d2l",
        "Org Defined ID,Username,Answer\n#007,#sa,$A\n#008,#sb,\n",
        &[],
    );
    assert!(book.out.starts_with("OrgDefinedId,Username,"));
    let end = " Points Grade <Numeric MaxPoints:6>,End-of-Line Indicator\r\n007,sa,3,#\r\n";
    assert!(book.out.ends_with(end), "{}", book.out);
    let code = filled("$A");
    let files = [("in/511-9004 - Student A - Mar 1, 2027 915 AM/a.txt", &*code)];
    let book = check("d2l", &files, &["in", "--gradebook"]);
    assert_eq!(book.column("name"), ["Student A"]);
    let book = check(
        "d2l",
        &files,
        &["in", "--gradebook", "--lms", "brightspace"],
    );
    assert_eq!(book.out.lines().count(), 1);
    assert_says(&book, 0, "another kind of id: Student A (511)");
}

#[test]
fn no_form_erases_a_mark() {
    let table = "Identifier,Grade,Maximum Grade,Online text,Last modified (grade)\n\
        Participant 5,,10.00,$A,-\nParticipant 7,4.00,10.00,,1 March 2027\n";
    for lms in ["moodle", "canvas", "brightspace", "moodle-worksheet"] {
        let book = gradebook("erases", table, &["--lms", lms]);
        assert!(book.out.contains("Participant 5") && !book.out.contains("Participant 7"));
        assert_says(&book, 0, "erase an earlier mark: Participant 7.");
    }
}

#[test]
fn ids_that_a_spreadsheet_has_changed_give_no_gradebook() {
    for id in ["100.231", "1.00231E+11"] {
        let book = gradebook("mangled", &format!("ID number;Code\n{id};$A\n"), &[]);
        assert_says(
            &book,
            2,
            &format!("row 2: a spreadsheet has changed the id into {id}"),
        );
        assert_eq!(book.out, "");
    }
    let table = format!(
        "ID number;Code\n12.345.678;{}",
        line(&student("A [12.345.678]", ""))
    );
    assert_eq!(
        gradebook("mangled", &table, &[]).column("ID number"),
        ["12.345.678"]
    );
}

#[test]
fn every_form_reports_a_copy() {
    let table = "Identifier,Grade,Maximum Grade,Online text,Last modified (grade)\n\
        Participant 5,,3.00,$A,-\nParticipant 6,,3.00,$A,-\n";
    for lms in ["moodle", "canvas", "brightspace", "moodle-worksheet"] {
        let book = gradebook("copies", table, &["--lms", lms]);
        let said = book.out + &book.errors;
        assert_eq!(said.matches("the same code as").count(), 2, "{said}");
    }
}

#[test]
fn french_headings_are_known() {
    let table = "Nom de famille;Prénom;Numéro d’identification;Réponse 1\n\
        de Test;Élève Un;e1;$A\nMoyenne générale;;;3\n";
    let book = gradebook("french", table, &["--lms", "canvas"]);
    assert!(book.out.contains("\nÉlève Un de Test,,e1,"), "{}", book.out);
    assert_eq!(book.errors, "");
}

#[test]
fn a_damaged_code_without_its_hash_is_reported_with_row_and_cause() {
    let code = filled("$B");
    for (damaged, cause) in [
        (code.to_uppercase(), "one case"),
        (code[2..].to_uppercase(), "one case"),
        (code[..30].into(), "cut short after 30"),
        (format!("Mine: r=1.____{}", &code[8..]), "changed or lost"),
    ] {
        for table in [
            "Username,Response\nsb,$X\nsa,$A\n",
            "<table><tr><th>Username<th>Response<tr><td>sb<td>$X<tr><td>sa<td>$A</table>",
            r#"[[{"username":"sa","response":"$A"},{"username":"sb","response":"$X"}]]"#,
        ] {
            let all = read("a", filled(&table.replace("$X", &damaged)).as_bytes());
            let bad = all
                .iter()
                .find(|submission| submission.row == Some(2))
                .unwrap();
            assert_eq!((all.len(), bad.id.as_deref()), (2, Some("sb")));
            let is_named =
                matches!(&bad.content, Content::Unreadable(reason) if reason.contains(cause));
            assert!(is_named, "{bad:?}");
        }
    }
    assert_eq!(read("a", b"With r=1.5ms and ver=1.beta it works"), []);
}
