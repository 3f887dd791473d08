//! Tests of how an instructor gives each student a variant of a lesson, and marks the answers.

use quorumscope_course::assignment::Learner;
use quorumscope_course::code;
use quorumscope_course::curriculum::Bundle;
use quorumscope_course::lesson::{Accusation, Evaluation, Lesson};
use quorumscope_course::progress::Progress;
use quorumscope_export::link::{pack, query_of};
use std::fs;
use std::path::Path;
use std::process::Command;

const LESSON: &str = include_str!("../variants.md");
const CLASS: &str = "First name,Last name,ID number,Email address\n\
    Ada,Brook,s101,a@uni.example\nJörg,Müßig & Co.,s102,j@uni.example\n=Chen,Wei,s103,\n";
const VARIANTS: &str = "lesson variants week5.md list.csv --keyword ds27 --page https://q.example/";
const CHECK: &str = "check list.csv --lesson week5.md --keyword ds27";

struct Printed {
    status: i32,
    out: String,
    errors: String,
}

/// Runs a command in the test's own folder, which has `week5.md` and `list.csv`.
fn run(test: &str, lesson: &str, list: &str, command: &str) -> Printed {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("variants-{test}"));
    fs::create_dir_all(&folder).expect("it can be made");
    for (name, text) in [("week5.md", lesson), ("list.csv", list)] {
        fs::write(folder.join(name), text).expect("it can be written");
    }
    let mut program = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    program.current_dir(folder).args(command.split(' '));
    let output = program.output().expect("it has just been built");
    Printed {
        status: output.status.code().expect("it ends by itself"),
        out: String::from_utf8_lossy(&output.stdout).into_owned(),
        errors: String::from_utf8_lossy(&output.stderr).into_owned(),
    }
}

impl Printed {
    /// Returns the cells below a heading of the printed CSV.
    fn column(&self, heading: &str) -> Vec<String> {
        let mut reader = csv::Reader::from_reader(self.out.as_bytes());
        let head = reader.headers().expect("it is CSV");
        let index = head.iter().position(|cell| cell == heading);
        let index = index.unwrap_or_else(|| panic!("no {heading}: {}", self.errors));
        let rows = reader.records().map(|row| row.expect("it is CSV"));
        rows.map(|row| row[index].to_owned()).collect()
    }
}

/// Returns the progress of a student who has opened a personal link.
fn opened(link: &str) -> Progress {
    let query = query_of(link);
    let value = |name: &str| {
        let pair = query.iter().find(|(key, _)| key == name);
        pair.map_or("", |(_, value)| value.as_str())
    };
    Progress {
        who: Learner::in_link(link).unwrap_or_default().who(),
        course: value("keyword").into(),
        ..Progress::default()
    }
}

/// Returns the progress of the student in row `student` of the answer key, who submits the answers
/// of row `from`. `right` is the self-reported correctness.
fn answered(key: &Printed, student: usize, from: usize, right: bool) -> Progress {
    let mut progress = opened(&key.column("link")[student]);
    let option: usize = key.column("week5.who")[from][1..2]
        .parse()
        .expect("a digit");
    progress.record_number("week5.when", &key.column("week5.when")[from], right);
    progress.record_answer("week5.who", option - 1, right);
    progress
}

fn line(progress: &Progress) -> String {
    format!("#r={}\n", code::encode_with_answers(progress))
}

fn named(who: &str) -> String {
    line(&Progress {
        who: who.into(),
        course: "ds27".into(),
        ..Progress::default()
    })
}

#[test]
fn the_marking_accepts_the_key_whatever_the_code_claims() {
    let key = run("key", LESSON, CLASS, VARIANTS);
    assert_eq!((key.status, key.errors.as_str()), (0, ""));
    assert_eq!(key.column("name")[2], "'=Chen Wei");
    assert_eq!(key.column("email")[1], "j@uni.example");
    assert_eq!(key.column("week5.when tolerance"), ["0.5"; 3]);
    assert_eq!(key.column("week5.when unit"), ["ms"; 3]);
    assert_eq!(key.column("week5.size"), ["3"; 3]);
    assert!(key.column("week5.where")[0].contains("time_ms = "));
    let codes: String = (0..3)
        .map(|row| line(&answered(&key, row, row, row > 0)))
        .collect();
    let book = run("key", LESSON, &codes, &format!("{CHECK} --gradebook"));
    assert_eq!(book.column("Total"), ["2"; 3]);
    assert_eq!(book.column("Flags"), [""; 3]);
    assert_eq!(book.column("id"), ["s101", "s102", "s103"]);
    assert_eq!(book.column("name")[1], "Jörg Müßig & Co.");
}

#[test]
fn a_friends_answers_are_wrong() {
    let class: String = (101..111).map(|id| id.to_string() + "\n").collect();
    let key = run("friend", LESSON, &class, VARIANTS);
    let leaders = key.column("week5.who");
    let friend = leaders
        .iter()
        .position(|leader| *leader != leaders[0])
        .unwrap();
    for (claims, result, status) in [(false, "claimed", 0), (true, "not reproduced", 1)] {
        let code = line(&answered(&key, 0, friend, claims));
        let steps = run("friend", LESSON, &code, &format!("{CHECK} --csv"));
        assert_eq!(steps.column("right"), ["no"; 2]);
        assert_eq!(steps.column("result"), [result; 2]);
        assert_eq!(steps.status, status);
    }
    let code = format!("#r={}", code::encode(&answered(&key, 0, friend, true)));
    let book = run("friend", LESSON, &code, &format!("{CHECK} --gradebook"));
    assert_eq!(book.column("Total"), ["0"]);
    assert!(book.column("Flags")[0].contains("week5.when: claimed without the typed number"));
}

#[test]
fn another_students_id_is_flagged_but_another_kind_of_id_is_not() {
    let flags = |ada: &str, bob: &str| {
        let ada = named(ada);
        let bob = named(bob);
        let list = format!("Name,ID,Code\nAda Brook,901,{ada}Bob Stone,902,{bob}");
        run("ids", LESSON, &list, &format!("{CHECK} --gradebook")).column("Flags")
    };
    let flagged = ["", "the code has the id of Ada Brook (901)"];
    assert_eq!(flags("Ada Brook [901]", "B. [901]"), flagged);
    assert_eq!(flags("Ada", "Brook, Ada [901]"), flagged);
    assert_eq!(flags("Ada Brook [901]", "Bob Stone [902]"), ["", ""]);
    assert_eq!(flags("Ada Brook [902]", "Bob Stone [901]"), ["", ""]);
    let bare = ["Ada Brook [901]", "Bob Stone [901]", "ada brook [901]"].map(named);
    let book = run(
        "ids",
        LESSON,
        &bare.concat(),
        &format!("{CHECK} --gradebook"),
    );
    assert_eq!(book.column("name"), ["ada brook", "Bob Stone"]);
    assert_eq!(book.column("Flags")[1], flagged[1]);
}

#[test]
fn links_lead_to_a_hosted_file_or_a_chapter_and_can_come_without_the_key() {
    let hosted = format!("{VARIANTS}?lang=de --hosted a/week5.md --links-only");
    assert_eq!(
        run("links", LESSON, "Ada Brook s101", &hosted).out,
        "id,name,link\r\ns101,Ada Brook,https://q.example/?lang=de&lesson=a%2Fweek5%2Emd\
         &keyword=ds27#student=Ada%20Brook&student_id=s101\r\n"
    );
    let chapter = run("links", "", "s101", &VARIANTS.replace("week5.md", "raft"));
    let link = "https://q.example/?chapter=raft&keyword=ds27#student_id=s101";
    assert_eq!(chapter.column("link"), [link]);
    assert!(chapter.column("raft.repair")[0].contains("time_ms = "));
}

#[test]
fn a_class_list_may_be_plain() {
    let command = format!("{VARIANTS} --links-only");
    for (list, students) in [
        (
            "Ada Brook\n\nde la Cruz, Ana\n",
            ":Ada Brook|:de la Cruz, Ana",
        ),
        ("Name\n\"Brook, Ada\"\nChen Wei\n", ":Brook, Ada|:Chen Wei"),
        ("Matrikelnummer\n00101\n00102\n", "00101:|00102:"),
        ("Quiz,ID,Student\n10,,Points Possible\n3,7,Ada\n", "7:Ada"),
        ("abrook\ns2\n", "abrook:|s2:"),
        (
            "Course 2027\ns101;Ada;Brook\ns102;Chen;Wei\n",
            "s101:Ada Brook|s102:Chen Wei",
        ),
        (
            "Ada Brook,s101,Student\nChen Wei,s102,Student",
            "s101:Ada Brook|s102:Chen Wei",
        ),
        ("1. Ada Brook <a@uni.example>\n", "a@uni.example:Ada Brook"),
        ("ID,Name\n7,Ada\n8,Ada\nPrinted on Monday\n", "7:Ada|8:Ada"),
    ] {
        let links = run("plain", LESSON, list, &command);
        let read = links.column("id").into_iter().zip(links.column("name"));
        let read: Vec<_> = read.map(|(id, name)| format!("{id}:{name}")).collect();
        assert_eq!(read.join("|"), students);
    }
}

#[test]
fn a_bad_class_list_is_refused_with_its_cause() {
    for (list, cause) in [
        ("\n", "list.csv lists no student"),
        (
            "Name,ID\nAda,1.00231E+05\n",
            "row 2: a spreadsheet has changed the id",
        ),
        ("Name;ID\nAda;100.231\n", "changed the id into 100.231"),
        ("Name;ID\nAda;1 002 311\n", "changed the id into 1 002 311"),
        ("Name;ID\nAda;100’231\n", "changed the id into 100’231"),
        ("Name,ID\n", "list.csv lists no student"),
        (
            "Ada\nBob\nAda\n",
            "twice (list.csv, line 1 and list.csv, line 3)",
        ),
        ("Name,ID\nAda,s1\nBob,S1\n", "Bob [S1] is listed twice"),
        ("s101 s102 s103\n", "line 1: no name or id is recognized"),
    ] {
        let refused = run("bad", LESSON, list, VARIANTS);
        assert_eq!((refused.status, refused.out.as_str()), (2, ""));
        assert!(refused.errors.contains(cause), "{}", refused.errors);
    }
}

#[test]
fn the_check_of_a_lesson_demands_one_answer_that_varies() {
    let check = |from: &str, to: &str| {
        let checked = run(
            "check",
            &LESSON.replace(from, to),
            "",
            "lesson check week5.md",
        );
        checked.out + &checked.errors
    };
    assert_eq!(check("", ""), "week5.md: 4 steps, 0 errors, 0 warnings\n");
    for (from, to, found) in [
        (
            "tolerance: 0.5",
            "tolerance: 500",
            "warning: the answer hardly varies",
        ),
        ("node == 2", "node == 7", "must hold, but 0 do"),
        ("node == 2", "node >= 0", "must hold, but 2 do"),
        (
            "  - first(elected).node == 2\n",
            "",
            "one condition for each of the 3 options",
        ),
        (
            ".node ==",
            ".node + 1 - 3 * floor(first(elected).node / 2) ==",
            "another is marked",
        ),
    ] {
        let printed = check(from, to);
        assert!(printed.contains(found), "{printed}");
    }
}

#[test]
fn a_student_whose_run_has_no_answer_is_named() {
    let lesson = LESSON.replace("first(elected).time_ms", "first(fault).time_ms");
    let key = run("none", &lesson, "s101", VARIANTS);
    assert_eq!(
        (key.status, key.column("week5.when")),
        (1, vec![String::new()])
    );
    assert!(key.errors.contains("week5.when has no answer for [s101]"));
}

#[test]
fn a_variant_depends_on_the_id_and_not_on_the_name() {
    let when =
        |row| run("spelling", LESSON, &format!("Name,ID\n{row}"), VARIANTS).column("week5.when");
    assert_eq!(when("Zoë Müller,0101"), when("mueller zoe,101"));
    assert_ne!(when("Zoë Müller,0101"), when("Zoë Müller,0102"));
}

#[test]
fn an_answer_to_the_variant_of_version_0_6_0_still_counts() {
    let mut progress = opened("?keyword=DS27&student=Ada+Brook&student_id=s101");
    progress.record_number("week5.when", "641.91", true);
    let mut old = progress.to_value();
    old["engine"] = "0.6.0".into();
    for code in [format!("#r={}", pack(&old)), line(&progress)] {
        assert_eq!(
            run("old", LESSON, &code, &format!("{CHECK} --csv")).column("result"),
            ["reproduced"]
        );
    }
}

#[test]
fn a_code_of_somebody_outside_the_file_is_flagged_and_keeps_its_points() {
    let key = run("foreign", LESSON, "Name,ID\nZoë Müller,s101", VARIANTS);
    let code = line(&answered(&key, 0, 0, true));
    for (row, is_own) in [
        ("Zoë Stone,s102", false),
        (",s102", false),
        ("Bob,S101", true),
        ("Mueller Zoe,900", true),
        ("mullerzoe,900", true),
        (",900", true),
    ] {
        let book = run(
            "foreign",
            LESSON,
            &format!("Name,ID,Code\n{row},{code}"),
            &format!("{CHECK} --gradebook"),
        );
        assert_eq!(book.column("Total"), ["2"], "{row}");
        assert_eq!(
            book.column("Flags")[0].contains("another name or id: Zoë Müller [s101]"),
            !is_own
        );
        assert_eq!(book.status, 0);
    }
}

#[test]
fn a_corrected_key_regrades() {
    let mut progress = opened("?keyword=ds27&student_id=s101");
    progress.record_number("quiz.1", "4", true);
    progress.record_answer("quiz.2", 1, false);
    let lesson = "# Quiz\n## A\n```task\nanswer: 3\n```\n## B\n- [ ] a\n- [x] b\n";
    let steps = run(
        "regrade",
        lesson,
        &line(&progress),
        &format!("{CHECK} --csv"),
    );
    assert_eq!(steps.column("right"), ["no", "yes"]);
    assert!(steps.column("flags")[0].contains("wrong by the key"));
}

#[test]
fn a_withheld_selection_is_graded_by_the_students_own_run() {
    let key = run("point", LESSON, "s101", &format!("{VARIANTS} --withhold"));
    let link = &key.column("link")[0];
    assert!(
        !Bundle::decode(link)
            .unwrap()
            .text()
            .contains("first(elected)")
    );
    let step = &Lesson::parse(LESSON).unwrap().steps[2];
    let mut runs = Evaluation::of_learner(step, opened(link).seed(&step.name)).unwrap();
    let elected = runs.finish().unwrap().accepted[0];
    for (event, right) in [(elected, "yes"), (elected + 1, "no")] {
        let mut progress = opened(link);
        progress.record_number(&step.name, &event.to_string(), false);
        assert_eq!(
            run("point", LESSON, &line(&progress), &format!("{CHECK} --csv")).column("right"),
            [right]
        );
    }
}

#[test]
fn accusations_are_marked_by_a_new_audit_of_each_students_case() {
    const AUDIT: &str = include_str!("../accusations.md");
    let class: String = (0..9).map(|id| format!("Ada Brook s10{id}\n")).collect();
    let key = run("accusations", AUDIT, &class, VARIANTS);
    assert_eq!(key.column("audit.alone"), ["cannot tell"; 9]);
    let links = key.column("link");
    let answers = key.column("audit.votes");
    let other = answers
        .iter()
        .find(|answer| **answer != answers[0])
        .unwrap();
    for (votes, alone, claimed, right, status) in [
        (&answers[0], "cannot tell", false, "yes", 0),
        // A friend's answer, and the real traitor without a proof.
        (other, "0", true, "no", 1),
    ] {
        let mut progress = opened(&links[0]);
        for (step, answer) in [("audit.alone", alone), ("audit.votes", votes)] {
            progress.record_accusation(step, &Accusation::read(answer).unwrap(), claimed);
        }
        let command = format!("{CHECK} --csv");
        let marks = run("accusations", AUDIT, &line(&progress), &command);
        assert_eq!(marks.column("right"), [right; 2]);
        assert_eq!(marks.column("typed"), [alone, votes]);
        assert_eq!(marks.status, status);
    }
}

#[test]
fn an_accusation_of_the_course_is_not_taken_on_trust() {
    let mut progress = Progress::default();
    progress.record_accusation("accountability.signed", &[], true);
    progress.record_accusation("accountability.timeout", &[], true);
    progress.record_answer("accountability.oral", 0, true);
    let marks = run("trust", "", &line(&progress), "check list.csv --csv");
    assert_eq!(marks.column("right"), ["no", "no", "yes"]);
}

#[test]
fn a_mistyped_keyword_and_the_students_copy_are_named_as_the_cause() {
    let key = run("setup", LESSON, CLASS, VARIANTS);
    let codes = [0, 1].map(|row| line(&answered(&key, row, row, true)));
    let errors =
        |lesson: &str, command: &str| run("setup", lesson, &codes.concat(), command).errors;
    assert_eq!(errors(LESSON, CHECK), "");
    assert!(errors(LESSON, &CHECK.replace("ds27", "ds72")).contains("No code has your keyword"));
    let copy = Bundle::new("week5.md", LESSON).without_key().unwrap();
    let told = errors(copy.text(), CHECK);
    assert!(told.contains("is the students' copy"), "{told}");
    assert!(!told.contains("--lesson"), "{told}");
}

#[test]
fn withholding_warns_of_an_accusation_whose_script_names_the_traitor() {
    let lesson = "# Audit\n## Votes\n```run\nworkload: { requests: 1 }\n\
        script: [{ do: corrupt, node: 2, behaviour: double-vote }]\n```\n```task\nwitnesses: [1]\n";
    let cases = "seeds: personal\ncases: [{ script: [] }]\n";
    for (fields, flag, warns) in [
        ("", " --withhold", true),
        ("", "", false),
        (cases, " --withhold", false),
    ] {
        let command = format!("lesson link week5.md{flag}");
        let linked = run("script", &format!("{lesson}{fields}```\n"), "", &command);
        let is_told = linked.errors.contains("traitors of \"Votes\"");
        assert_eq!((linked.status, is_told), (0, warns), "{}", linked.errors);
    }
}
