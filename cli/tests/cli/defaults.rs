//! Tests that the defaults are safe: without any optional flag, no answer key is handed out, no
//! mark is wrong and no file is lost.

use crate::commands::text;
use crate::programs::{errors, folder};
use quorumscope_course::assignment::Learner;
use quorumscope_course::curriculum::Bundle;
use quorumscope_course::lesson::{Lesson, TEMPLATE, Task, fingerprint};
use quorumscope_course::progress::Progress;
use quorumscope_course::{code, library};
use quorumscope_export::{self as export, exercise, link};
use std::fs;
use std::path::Path;
use std::process::{Command, Output};

const OLD: &str = "the old contents";
const EXERCISE: &str = "?preset=two-of-four&reveal=0";

fn run(root: &Path, line: &str) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    command.current_dir(root).args(line.split(' '));
    command.output().expect("it ends by itself")
}

fn printed(root: &Path, line: &str) -> String {
    let output = run(root, line);
    assert!(output.status.success(), "{line}: {}", errors(&output));
    text(&output.stdout)
}

fn student(who: &str, keyword: &str) -> Progress {
    Progress {
        who: who.into(),
        course: keyword.into(),
        ..Progress::default()
    }
}

fn line(progress: &Progress) -> String {
    format!("r={}\n", code::encode_with_answers(progress))
}

/// Returns the first multiple-choice question of a built-in chapter, and its correct option.
fn question(chapter: &str) -> Option<(String, usize)> {
    let steps = library::chapter(chapter)?.steps;
    steps
        .iter()
        .find_map(|step| Some((step.name.clone(), step.correct_option(None)?)))
}

fn answered(who: &str, keyword: &str, chapter: &str) -> String {
    let mut progress = student(who, keyword);
    let (step, right) = question(chapter).expect("it has one");
    progress.record_answer(&step, right, true);
    line(&progress)
}

#[test]
fn a_keyword_withholds_the_key_unless_it_is_practice() {
    let root = folder(
        "defaults-key",
        &[
            ("a.md", TEMPLATE),
            ("class.txt", "ID,Name\ns101,Ada Brook\n"),
        ],
    );
    let has_key = |line: &str| {
        let out = printed(&root, line);
        Bundle::decode(&out[out.find("#l=").unwrap()..])
            .unwrap()
            .text()
            .contains("[x]")
    };
    assert!(has_key("lesson link a.md") && !has_key("lesson link a.md --withhold"));
    for line in [
        "lesson link a.md --page https://q.example/?keyword=ds27",
        "lesson variants a.md class.txt --keyword ds27 --links-only",
    ] {
        assert!(
            !has_key(line) && has_key(&format!("{line} --practice")),
            "{line}"
        );
    }
    for lesson in ["raft", "a.md --hosted a.md"] {
        let output = run(
            &root,
            &format!("lesson variants --keyword k {lesson} class.txt"),
        );
        assert!(errors(&output).contains("public"), "{lesson}");
    }
}

#[test]
fn a_personal_link_names_its_student_only_after_the_hash() {
    let id = "s1234567890123456789012";
    let class = format!("Student ID,Name\n{id},Ada Brook\n");
    let root = folder(
        "defaults-names",
        &[("a.md", TEMPLATE), ("class.txt", &class)],
    );
    for lesson in ["raft", "a.md", "a.md --hosted a.md"] {
        let flags = "--keyword k --links-only --page https://q.example/";
        let out = printed(
            &root,
            &format!("lesson variants {lesson} class.txt {flags}"),
        );
        let link = out.trim().rsplit(',').next().unwrap();
        assert!(
            !link.split('#').next().unwrap().contains("student"),
            "{link}"
        );
        assert!(!link::needs_repair(link), "{link}");
        assert!(lesson == "a.md" || !link::has_stray_code(link), "{link}");
        for mailed in [link.replace('&', "&amp;"), link.replace('#', "%23")] {
            let repaired = link::repair(&mailed).unwrap().unwrap();
            assert_eq!(
                Learner::in_link(&repaired),
                Some(Learner::new("Ada Brook", id)),
                "{mailed}"
            );
        }
    }
}

#[test]
fn no_command_shows_what_an_exercise_hides() {
    let root = folder("defaults-exercise", &[("unused", "")]);
    let whole = export::ALL.iter().map(|format| format.name);
    let whole = whole.filter(|name| exercise::variant_of(name).is_none());
    let formats = whole
        .chain(["reason-svg", "figure-html"])
        .map(|name| format!("export {name}"));
    let others = ["run", "failures", "search --runs 1", "sweep --vary n=4"].map(String::from);
    for command in formats.chain(others) {
        for link in [EXERCISE, "?preset=two-of-four&reveal=none"] {
            let output = run(&root, &format!("{command} {link}"));
            assert!(
                output.stdout.is_empty() && errors(&output).contains("exercise"),
                "{command} {link}"
            );
        }
    }
    assert!(printed(&root, &format!("link {EXERCISE}")).starts_with("?reveal=0#s="));
}

#[test]
fn each_new_lesson_has_its_own_id() {
    let root = folder("defaults-ids", &[("unused", "")]);
    for line in ["lesson new", "lesson new --from raft"] {
        let id = || Lesson::parse(&printed(&root, line)).unwrap().id;
        assert_ne!(id(), id());
    }
}

#[test]
fn each_lesson_is_marked_by_the_answer_to_its_own_question() {
    let second = TEMPLATE
        .replace("Two of them crash at the start", "Two stop")
        .replace("Why is a", "How is a");
    let mut progress = student("Ada [s1]", "k");
    for (text, option, words) in [(TEMPLATE, 1, "First week"), (&second, 0, "Second week")] {
        let steps = Lesson::parse(text).unwrap().steps;
        for step in [&steps[0], &steps[3]] {
            fingerprint::fit(step, &mut progress).unwrap();
            match step.task {
                Task::OwnWords => progress.record_words(&step.name, words),
                _ => progress.record_answer(&step.name, option, false),
            }
            let asked = fingerprint::step_fingerprint(step, &progress).ok();
            progress.steps.get_mut(&step.name).unwrap().run = asked;
        }
    }
    let files = [
        ("1.md", TEMPLATE),
        ("2.md", &second),
        ("a.txt", &line(&progress)),
    ];
    let root = folder("defaults-weeks", &files);
    for (week, right, words) in [(1, "yes", "First week"), (2, "no", "Second week")] {
        let expected = format!(
            "who,step,result,stars,right,tries,id,flags,typed,file\r\n\
             Ada,my-lesson.two-crashes,claimed,,{right},1,s1,,,a.txt\r\n\
             Ada,my-lesson.words,claimed,,,1,s1,,{words},a.txt\r\n"
        );
        assert_eq!(
            printed(&root, &format!("check a.txt --csv --lesson {week}.md")),
            expected
        );
    }
}

#[test]
fn no_built_in_answer_is_believed() {
    let mut wrong = student("Wrong [1]", "");
    let mut bare = student("Bare [2]", "");
    for (step, right) in library::identifiers().filter_map(question) {
        wrong.record_answer(&step, usize::from(right == 0), true);
        bare.record_attempt(&step, true, None);
    }
    let steps = library::chapter("raft").unwrap().steps;
    let number = steps
        .iter()
        .find(|step| matches!(step.task, Task::Number(_)))
        .unwrap();
    wrong.record_number(&number.name, "987654", true);
    bare.record_attempt(&number.name, true, None);
    let root = folder(
        "defaults-believed",
        &[("a.txt", &(line(&wrong) + &line(&bare)))],
    );
    let steps = printed(&root, "check a.txt --csv");
    assert!(
        wrong.steps.len() > 20 && !steps.contains(",yes,"),
        "{steps}"
    );
}

#[test]
fn a_keyword_that_differs_from_that_of_the_class_is_flagged() {
    let codes = [("A [1]", "ds27"), ("B [2]", "DS27"), ("C [3]", "ds26")];
    let codes = codes
        .map(|(who, keyword)| answered(who, keyword, "raft"))
        .concat();
    let book = printed(
        &folder("defaults-keywords", &[("a.txt", &codes)]),
        "check a.txt --gradebook",
    );
    let flags = Vec::from_iter(
        book.lines()
            .skip(1)
            .filter_map(|row| row.rsplit(',').next()),
    );
    assert_eq!(flags, ["", "", "the code has another keyword: ds26"]);
}

#[test]
fn no_gradebook_is_written_whose_totals_would_be_wrong() {
    let copy = Bundle::new("a.md", TEMPLATE).without_key().unwrap();
    let codes = answered("A [1]", "k", "raft") + &answered("B [2]", "k", "paxos");
    let root = folder(
        "defaults-totals",
        &[("a.txt", &codes), ("copy.md", copy.text())],
    );
    for (flags, cause) in [
        ("", "--only"),
        (" --only raft --keyword j", "your keyword"),
        (" --lesson copy.md", "students' copy"),
    ] {
        let output = run(&root, &format!("check a.txt --gradebook{flags}"));
        assert!(
            output.stdout.is_empty() && errors(&output).contains(cause),
            "{flags}"
        );
    }
    let book = printed(&root, "check a.txt --gradebook --only raft");
    assert!(book.ends_with("Flags\r\n1,A,1,1,\r\n"), "{book}");
}

#[test]
fn an_accusation_and_a_selected_event_are_shown_in_words() {
    let lesson = "# W\n\n## Who {#who}\n\n```run\nprotocol: pbft\n```\n\n```task\nwitnesses: [0]\n```\n\n\
        ## Which {#which}\n\nWhich?\n\n```task\npoint: first(response)\n```\n";
    let mut progress = student("Ada", "");
    progress.record_number("w.who", "2", false);
    progress.record_number("w.which", "30", false);
    let root = folder(
        "defaults-words",
        &[("a.md", lesson), ("a.txt", &line(&progress))],
    );
    let table = printed(&root, "check a.txt --lesson a.md").to_lowercase();
    assert!(table.contains("w.who: r2"), "{table}");
    assert!(
        table
            .lines()
            .any(|line| line.contains("w.which: ") && line.contains("ms: ")),
        "{table}"
    );
}

#[test]
fn a_result_that_is_missing_or_partial_replaces_no_file() {
    let codes = answered("A [1]", "", "raft");
    let files = [
        ("old", OLD),
        ("a.txt", &codes),
        ("none.csv", "Name,ID number,Response\nA B,s101,-\n"),
        ("a.md", TEMPLATE),
    ];
    let root = folder("defaults-files", &files);
    for line in [
        "search ?protocol=raft --runs 2",
        "new raft",
        "lesson new",
        "check none.csv --only raft --gradebook",
        "check a.txt mistyped.txt --gradebook",
        "lesson check a.md mistyped.md --seeds 0",
        "run ?n=0",
    ] {
        let output = run(&root, &format!("{line} --output old"));
        assert_eq!(fs::read_to_string(root.join("old")).unwrap(), OLD, "{line}");
        assert!(
            ["old was not written", "old: it exists"]
                .iter()
                .any(|text| errors(&output).contains(text)),
            "{line}"
        );
    }
    let output = run(&root, "check a.txt mistyped.txt --gradebook --output new");
    assert!(errors(&output).contains("new is incomplete"));
    assert!(
        fs::read_to_string(root.join("new"))
            .unwrap()
            .contains("1,A,1,1")
    );
}

#[cfg(unix)]
#[test]
fn a_log_a_dangling_link_and_a_full_disk_lose_nothing() {
    let root = folder(
        "defaults-shell",
        &[("log", OLD), ("old", OLD), ("a.md", TEMPLATE)],
    );
    let script = "\"$0\" chapters --output /dev/stdout >> log; ln -s target link; \"$0\" chapters --output link; \
        trap '' XFSZ; ulimit -f 0; \"$0\" lesson check a.md --seeds 0 --output old; \"$0\" lesson check a.md --seeds 0 --output new";
    let mut shell = Command::new("sh");
    shell
        .current_dir(&root)
        .args(["-c", script, env!("CARGO_BIN_EXE_quorumscope")])
        .output()
        .unwrap();
    let read = |name| fs::read_to_string(root.join(name)).ok();
    let chapters = printed(&root, "chapters");
    assert_eq!(read("log"), Some(format!("{OLD}{chapters}")));
    assert_eq!(
        (read("target"), read("old"), read("new")),
        (Some(chapters), Some(OLD.into()), None)
    );
}

#[test]
fn no_reader_guesses_an_encoding_and_each_takes_the_one_that_is_named() {
    let title = "Majorities in Raft";
    let codes = answered("", "", "raft");
    let program = "// A program\nthrow new Error('Łukasz');".to_owned();
    let root = folder(
        "defaults-encodings",
        &[("utf8.md", &TEMPLATE.replace(title, "Żółć"))],
    );
    for (contents, line) in [
        (
            "ID,Name\ns101,Łukasz Nowak\n".into(),
            "lesson variants utf8.md a.txt --keyword k",
        ),
        (
            format!("ID number,Name,Code\ns101,Łukasz Nowak,{codes}"),
            "check a.txt --gradebook",
        ),
        ("nodes: 4\ntitle: Łukasz\n".into(), "run a.txt"),
        (
            "# W\n## Łukasz {.no-run}\n\nText.\n".into(),
            "lesson show a.txt",
        ),
        (program, "run ?protocol=own --code a.txt"),
    ] {
        let bytes = Vec::from_iter(
            contents
                .chars()
                .map(|letter| u8::try_from(letter).unwrap_or(0xa3)),
        );
        fs::write(root.join("a.txt"), bytes).unwrap();
        let refused = run(&root, line);
        assert_eq!(
            (refused.status.code(), &*text(&refused.stdout)),
            (Some(2), ""),
            "{line}"
        );
        for part in ["a.txt", "line 2 is not UTF-8", "--encoding"] {
            assert!(
                errors(&refused).contains(part),
                "{line}: {}",
                errors(&refused)
            );
        }
        let named = run(&root, &format!("{line} --encoding windows-1250"));
        fs::write(root.join("a.txt"), &contents).unwrap();
        assert!(
            text(&named.stdout).contains("Łukasz"),
            "{line}: {}",
            errors(&named)
        );
        assert_eq!(
            text(&named.stdout),
            text(&run(&root, line).stdout),
            "{line}"
        );
    }
}
