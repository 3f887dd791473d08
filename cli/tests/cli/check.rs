//! Tests of `check`, with which an instructor marks a class on the command line.

mod claims;
mod identity;
mod imports;
mod programs;
mod weeks;
mod worksheets;

use quorumscope_course::code;
use quorumscope_course::lesson::{Lesson, TEMPLATE};
use quorumscope_course::progress::Progress;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{self, LinkExtras};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Three students' result codes from version 0.3.0, with the course keyword `ds27`. The exercise
/// that they solve has since been retired.
const CLASS: &str = include_str!("../../../tests/compat/codes-0.3.0.txt");
const GOAL: &str = "always-breaking.4";

struct Checked {
    status: i32,
    out: String,
    errors: String,
}

fn folder(test: &str) -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("check-{test}"))
}

/// Runs `check` in a new folder with these files.
fn check(test: &str, files: &[(&str, &str)], args: &[&str]) -> Checked {
    let folder = folder(test);
    let _ = fs::remove_dir_all(&folder);
    for (name, text) in files {
        let path = folder.join(name);
        fs::create_dir_all(path.parent().expect("it is in a folder")).expect("it can be made");
        fs::write(path, text).expect("it can be written");
    }
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    command.current_dir(folder).arg("check").args(args);
    let output = command.output().expect("it has just been built");
    Checked {
        status: output.status.code().expect("it ends by itself"),
        out: String::from_utf8_lossy(&output.stdout).into_owned(),
        errors: String::from_utf8_lossy(&output.stderr).into_owned(),
    }
}

/// Runs `check` on one file of codes.
fn check_codes(test: &str, codes: &str, flags: &[&str]) -> Checked {
    check(test, &[("a.txt", codes)], &[&["a.txt"], flags].concat())
}

impl Checked {
    /// Returns the cells below a heading of the printed CSV.
    fn column(&self, heading: &str) -> Vec<String> {
        let mut reader = csv::Reader::from_reader(self.out.as_bytes());
        let head = reader.headers().expect("it is CSV");
        let index = head.iter().position(|cell| cell == heading).expect(heading);
        let rows = reader.records().map(|row| row.expect("it is CSV"));
        rows.map(|row| row[index].to_owned()).collect()
    }
}

fn line(progress: &Progress) -> String {
    format!("#r={}\n", code::encode_with_answers(progress))
}

fn student(who: &str, keyword: &str) -> Progress {
    Progress {
        who: who.into(),
        course: keyword.into(),
        ..Progress::default()
    }
}

/// Returns the result code of a student who crashes two replicas at `at_ms`, with their personal
/// seed if any.
fn solved(who: &str, keyword: &str, at_ms: usize) -> String {
    let crash = |node| format!(r#"{{"at_ms": {at_ms}, "do": "crash", "node": {node}}}"#);
    let document = format!(r#"{{"script": [{}, {}]}}"#, crash(0), crash(1));
    let mut run = Scenario::parse(&document).expect("it is a scenario");
    let mut progress = student(who, keyword);
    run.seed = progress.seed(GOAL).unwrap_or(run.seed);
    progress.record_attempt(GOAL, true, Some(link::encode(&run, &LinkExtras::default())));
    line(&progress)
}

/// Returns the first code of the class, under another name and without the keyword.
fn copied() -> String {
    let (ada, _) = code::decode(CLASS.lines().next().expect("it has codes")).expect("it is one");
    line(&Progress {
        steps: ada.steps,
        ..student("Copy Cat", "")
    })
}

#[test]
fn old_codes_earn_their_points_and_an_honest_class_has_no_flag() {
    let book = check_codes("honest", CLASS, &["--gradebook", "--keyword", "ds27"]);
    assert_eq!((book.status, book.errors.as_str()), (0, ""));
    assert_eq!(
        book.out,
        "id,name,High availability and fault tolerance (out of 6),Total,Flags\r\n\
         ,Ada Brook,3,3,\r\n,Jörg Müßig,2,2,\r\n,Chen Wei,2,2,\r\n"
    );
    let table = check_codes("honest", CLASS, &[]).out;
    assert_eq!(table.matches("2 of 6").count(), 2, "{table}");
    assert!(!table.contains("flag"), "{table}");
}

#[test]
fn the_csv_begins_with_the_columns_of_earlier_versions() {
    let now = check_codes("columns", CLASS, &["--csv"]).out;
    let before = include_str!("../../../tests/compat/codes-0.3.0.csv");
    assert_eq!(now.lines().count(), before.lines().count());
    for (now, before) in now.lines().zip(before.lines()) {
        assert!(now.starts_with(&format!("{before},")), "{now}");
    }
    assert!(now.contains(",tries,id,flags,typed,file\r\n"), "{now}");
}

/// The students are dealt all four cases of the step `votes`. Only Ada's code claims to be right.
#[test]
fn stored_accusations_keep_their_cases_and_marks() {
    let lesson = include_str!("../../../tests/compat/accusations-0.12.0.md");
    let codes = include_str!("../../../tests/compat/accusations-0.12.0.txt");
    let mark = |format| {
        let args = ["a.txt", "--lesson", "a.md", "--keyword", "ds27", format];
        let marks = check("accusations", &[("a.md", lesson), ("a.txt", codes)], &args);
        assert_eq!((marks.status, marks.errors.as_str()), (0, ""));
        marks.out
    };
    assert_eq!(
        mark("--csv"),
        "who,step,result,stars,right,tries,id,flags,typed,file\r\n\
         Ada Brook,audit.alone,claimed,,yes,1,s100,,cannot tell,a.txt\r\n\
         Ada Brook,audit.fork,claimed,,yes,1,s100,,0 1,a.txt\r\n\
         Ada Brook,audit.votes,reproduced,,yes,1,s100,,3,a.txt\r\n\
         Ben Cole,audit.alone,claimed,,no,1,s101,,0,a.txt\r\n\
         Ben Cole,audit.fork,claimed,,no,1,s101,,0,a.txt\r\n\
         Ben Cole,audit.votes,reproduced,,yes,1,s101,,2,a.txt\r\n\
         Chen Wei,audit.votes,reproduced,,yes,1,s103,,1,a.txt\r\n\
         Dana Eze,audit.votes,reproduced,,yes,1,s107,,cannot tell,a.txt\r\n\
         Emil Falk,audit.votes,claimed,,no,1,s108,,3,a.txt\r\n"
    );
    assert_eq!(
        mark("--gradebook"),
        "id,name,Who is the traitor? (out of 3),Total,Flags\r\n\
         s100,Ada Brook,3,3,\r\n\
         s101,Ben Cole,1,1,\r\n\
         s103,Chen Wei,1,1,\r\n\
         s107,Dana Eze,1,1,\r\n\
         s108,Emil Falk,0,0,\r\n"
    );
}

#[test]
fn bad_entries_are_named_and_stop_nobody() {
    let codes: Vec<&str> = CLASS.lines().collect();
    let cut = format!("{}\n{}\n{}\n", codes[0], &codes[1][..255], codes[2]);
    let files = [("a.txt", cut.as_str()), ("empty.txt", "")];
    let args = ["gone.txt", "empty.txt", "a.txt", "--gradebook"];
    let book = check("bad", &files, &args);
    assert_eq!(book.status, 2);
    assert_eq!(book.column("Total"), ["3", "2"]);
    for part in ["gone.txt: ", "empty.txt: no result code", "a.txt, line 2"] {
        assert!(book.errors.contains(part), "{}", book.errors);
    }
    let nothing = check("bad", &files, &["empty.txt"]);
    assert_eq!((nothing.status, nothing.out.as_str()), (2, ""));
}

#[test]
fn a_folder_is_read_in_order_without_its_hidden_files() {
    let codes: Vec<&str> = CLASS.lines().collect();
    let files = [
        ("in/c.txt", codes[0]),
        ("in/a/z/code.txt", codes[2]),
        ("in/b.txt", codes[1]),
        ("in/.hidden", "#r=1.abc"),
        ("in/d.txt", ""),
    ];
    let steps = check("folder", &files, &["in", "--csv"]);
    let mut names = steps.column("who");
    names.dedup();
    assert_eq!(names, ["Chen Wei", "Jörg Müßig", "Ada Brook"]);
    assert!(steps.column("file")[0].ends_with("code.txt"));
    assert!(steps.errors.contains("d.txt"), "{}", steps.errors);
    assert_eq!(steps.status, 0);
}

#[test]
fn a_code_handed_in_twice_counts_once() {
    let twice = format!("{CLASS}{}\n", CLASS.lines().next().unwrap());
    let book = check_codes("twice", &twice, &["--gradebook"]);
    assert_eq!(book.column("Total"), ["3", "2", "2"]);
    let flag = "handed in more than once, counted once: a.txt, line 1 & a.txt, line 4";
    assert_eq!(book.column("Flags"), [flag, "", ""]);
}

#[test]
fn two_codes_with_one_name_are_kept_apart_and_are_no_copy() {
    let (mut later, _) = code::decode(CLASS.lines().next().unwrap()).unwrap();
    later.record_answer("always-breaking.3", 1, true);
    let codes = format!("{CLASS}{}", line(&later));
    let book = check_codes("namesakes", &codes, &["--gradebook"]);
    assert_eq!(book.column("Total"), ["3", "2", "2", "4"]);
    let flag = "another code has the same name";
    assert_eq!(book.column("Flags"), [flag, "", "", flag]);
}

#[test]
fn a_copied_run_is_flagged_in_every_output() {
    let codes = format!("{CLASS}{}", copied());
    for flags in [&[][..], &["--csv"], &["--gradebook"]] {
        let Checked { status, out, .. } = check_codes("copy", &codes, flags);
        for other in ["Ada Brook", "Copy Cat"] {
            let flag = format!("{GOAL}: the same run as {other}");
            assert_eq!(out.matches(&flag).count(), 1, "{out}");
        }
        assert_eq!(status, 0);
    }
}

#[test]
fn seeds_are_held_to_the_instructors_keyword() {
    let codes = copied() + &solved("Bob", "other", 10) + &solved("Eve", "DS27 ", 10);
    let book = check_codes("word", &codes, &["--gradebook", "--keyword", "ds27"]);
    assert_eq!(book.column("Total"), ["2", "0", "1"]);
    let seed = format!("{GOAL}: somebody else's seed");
    let none = format!("the code has no keyword | {seed}");
    let other = format!("the code has another keyword: other | {seed}");
    assert_eq!(book.column("Flags"), [&none, &other, ""]);
    assert_eq!(book.status, 1);
    assert_eq!(check_codes("word", &codes, &[]).status, 0);
    assert_eq!(check_codes("word", &codes, &["--keyword", " "]).status, 2);
}

#[test]
fn a_forced_or_common_solution_is_no_copy() {
    let flagged = |codes: String| {
        let flags = check_codes("forced", &codes, &["--gradebook"]).column("Flags");
        flags
            .iter()
            .filter(|flag| flag.contains("same run"))
            .count()
    };
    let class = |size, at_ms| -> String {
        let code = |index| solved(&format!("s{index}"), "", at_ms);
        (0..size).map(code).collect()
    };
    assert_eq!(flagged(class(4, 10)), 4);
    assert_eq!(flagged(class(5, 10)), 0, "a large part of the class");
    assert_eq!(flagged(class(2, 300)), 0, "the lesson's own solution");
    let played = |who| {
        let mut progress = student(who, "");
        let run = link::encode(&Scenario::default(), &LinkExtras::default());
        progress.record_attempt("one-service.1", true, Some(run));
        line(&progress)
    };
    assert_eq!(flagged(played("Ada") + &played("Bob")), 0, "no action");
    let (ada, _) = code::decode(&solved("Ada", "ds27", 300)).unwrap();
    let renamed = |who: &str| {
        let who = who.into();
        line(&Progress { who, ..ada.clone() })
    };
    let ring = ["Ada", "B", "C", "D", "E"].map(renamed).concat();
    assert_eq!(flagged(ring), 5, "one student's own seed");
}

#[test]
fn words_and_goals_without_a_run_earn_nothing() {
    let lesson = Lesson::parse(TEMPLATE).unwrap();
    let mut progress = student("Ada", "");
    progress.record_answer(&lesson.steps[0].name, 1, true);
    progress.record_attempt("my-lesson.stop", true, None);
    progress.record_words("my-lesson.words", "Four, of six.");
    let codes = line(&progress);
    let files = [("a.txt", codes.as_str()), ("a.md", TEMPLATE)];
    let run = |form| check("own", &files, &["a.txt", "--lesson", "a.md", form]);
    let book = run("--gradebook");
    assert_eq!(book.column("Total"), ["1"]);
    let flag = "my-lesson.stop: claimed without a run";
    assert_eq!(book.column("Flags"), [flag]);
    assert!(
        run("--csv")
            .column("typed")
            .contains(&"Four, of six.".into())
    );
}

#[test]
fn names_stay_text() {
    let names = [
        ("=1+1", "'=1+1"),
        ("  @SUM(A1)", "'  @SUM(A1)"),
        ("Ada\r=1+1", "Ada\n'=1+1"),
        ("Ada;=1+1;", "Ada;'=1+1;"),
        ("Ada\t\"+1", "Ada\t'\"+1"),
        ("\u{1b}[2JAda", "\u{fffd}[2JAda"),
        ("Ann-Marie \"Jo\", Jr.", "Ann-Marie \"Jo\", Jr."),
        ("-3.5", "-3.5"),
    ];
    let codes = names.map(|(who, _)| line(&student(who, ""))).concat();
    let steps = check_codes("text", &codes, &["--csv"]);
    assert_eq!(steps.column("who"), names.map(|(_, cell)| cell));
    assert!(steps.out.contains("\"Ada;'=1+1;\""), "{}", steps.out);
    let book = check_codes("text", &codes, &["--gradebook"]);
    assert_eq!(book.column("name")[2..], steps.column("who")[2..]);
    let table = check_codes("text", &codes, &[]).out;
    assert!(!table.contains(['\u{1b}', '\r']), "{table}");
}
