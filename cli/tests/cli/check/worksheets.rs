//! Tests that Moodle's grading worksheet is filled in, and that its existing grades change only on
//! request.

use super::check;
use super::imports::{assert_says, filled, gradebook};

const HEAD: &str = "Identifier,Email address,Status,Grade,Maximum Grade,Online text,Last modified (grade),Feedback comments";
const REPLACE: [&str; 1] = ["--replace-grades"];

#[test]
fn a_worksheet_selects_its_own_format() {
    let table = format!("{HEAD}\nParticipant 5,a@x.example,Submitted,,10.00,$B,-,- late\n");
    let book = gradebook("own-format", &table, &[]);
    assert_eq!(
        book.out,
        "Identifier,Email address,Status,Grade,Maximum Grade,Last modified (grade)\r\n\
         Participant 5,a@x.example,Submitted,3.33,10.00,\r\n"
    );
    let reordered = "Feedback comments,Maximum Grade,Grade,Last modified (grade),Identifier,Text\n\
        late,10.00,,-,Participant 5,$A\n";
    assert_eq!(
        gradebook("own-format", reordered, &[]).out,
        "Maximum Grade,Grade,Last modified (grade),Identifier\r\n10.00,5,,Participant 5\r\n"
    );
    let book = gradebook("own-format", "$A", &["--lms", "moodle-worksheet"]);
    assert_says(&book, 2, "no input is");
}

#[test]
fn every_existing_grade_stays_and_is_listed_until_it_is_replaced() {
    let grades = ["80.00", "10.00", "0.00", "80%", "A", "50.00", ""];
    let row = |(number, grade)| format!("Participant {number},,,{grade},100.00,$A,-,\n");
    let rows = String::from_iter(grades.iter().enumerate().map(row));
    let table = format!("{HEAD}\n{rows}");
    let kept = gradebook("existing", &table, &[]);
    assert_eq!(kept.column("Identifier"), ["Participant 6"]);
    assert_says(&kept, 0, "for these students: Ada Brook (Participant 5).");
    assert_says(&kept, 0, "--replace-grades");
    let replaced = gradebook("existing", &table, &REPLACE);
    assert_eq!(replaced.column("Grade"), ["50"; 7]);
    for (number, grade) in grades[..5].iter().enumerate() {
        assert_says(
            &kept,
            0,
            &format!("(Participant {number}) keeps the grade {grade} "),
        );
        assert_says(
            &replaced,
            0,
            &format!("(Participant {number}) from {grade} to 50."),
        );
    }
}

#[test]
fn a_grade_in_one_of_two_downloads_stays_in_either_order() {
    let early = filled(&format!(
        "{HEAD}\nParticipant 5,a@x.example,,,100.00,$A,-,\n"
    ));
    for later_code in ["$A", "$B", ""] {
        let row = format!("Participant 5,a@x.example,,80.00,100.00,{later_code},2027-03-04,");
        let late = filled(&format!("{HEAD}\n{row}\n"));
        let files = [("early.csv", &*early), ("late.csv", &*late)];
        for [first, second] in [["early.csv", "late.csv"], ["late.csv", "early.csv"]] {
            let kept = check("downloads", &files, &[first, second, "--gradebook"]);
            assert_eq!(kept.out.lines().count(), 1, "{}", kept.out);
            assert!(
                kept.errors.contains("keeps the grade 80.00"),
                "{}",
                kept.errors
            );
            let replaced = check(
                "downloads",
                &files,
                &[first, second, "--gradebook", REPLACE[0]],
            );
            assert!(
                replaced.out.ends_with(",50,100.00,2027-03-04\r\n"),
                "{}",
                replaced.out
            );
        }
    }
}

#[test]
fn a_maximum_is_read_in_any_notation_unless_it_is_ambiguous() {
    let marked = |maximum: &str| {
        let table = format!("{HEAD}\nParticipant 5,,,,\"{maximum}\",$B,-,\n");
        gradebook("maximum", &table, &[])
    };
    for (maximum, grade) in [
        ("1,000.00", "333.33"),
        ("1.000,00", "333,33"),
        ("1\u{a0}000,00", "333,33"),
        ("1000.000", "333.33"),
        ("100,00", "33,33"),
        ("4.5", "1.50"),
        ("30", "10"),
    ] {
        assert_eq!(marked(maximum).column("Grade"), [grade], "{maximum}");
    }
    for (maximum, cause) in [
        ("1,000", "thousands separator"),
        ("1.000", "thousands separator"),
        ("1,0.0", "no maximum grade"),
        ("Pass", "no maximum grade"),
    ] {
        let book = marked(maximum);
        assert_says(&book, 2, cause);
        assert_eq!(book.out, "");
    }
}

#[test]
fn in_each_language_a_draft_is_left_out_and_a_regrade_has_a_date_that_moodle_reads() {
    for (head, draft, date) in [
        (
            "Identifier,Status,Grade,Maximum Grade,Text,Last modified (grade)",
            "Draft (not submitted) - Graded",
            "Monday, March 1, 2027, 2:05\u{202f}PM",
        ),
        (
            "ID,Status,Bewertung,Bestwertung,Text,Zuletzt geändert (Bewertung)",
            "Entwurf (nicht abgegeben)",
            "Montag, 1. März 2027, 14:05",
        ),
        (
            "Identificador,Estado,Calificación,Calificación máxima,Texto,Última modificación (calificación)",
            "Borrador (no enviado)",
            "lunes, 1 de marzo de 2027, 14:05",
        ),
        (
            "Identifiant,Statut,Note,Note maximale,Texte,Dernière modification (note)",
            "Brouillon (non remis)",
            "lundi 1 mars 2027, 14:05",
        ),
    ] {
        let table = format!("{head}\nP 5,,1,10,$A,\"{date}\"\nP 6,{draft},,10,$B,-\n");
        let book = gradebook("languages", &table, &REPLACE);
        assert_eq!(
            Vec::from_iter(book.out.lines().skip(1)),
            ["P 5,,5,10,2027-03-01 14:05"]
        );
        assert_says(&book, 0, "still a draft: P 6.");
    }
}
