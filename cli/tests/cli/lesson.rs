//! Tests of how an instructor starts, checks, links and marks a lesson on the command line.

use quorumscope_course::code;
use quorumscope_course::curriculum::Bundle;
use quorumscope_course::progress::Progress;
use quorumscope_export::link::{self, LinkExtras};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Creates an empty folder for one test.
fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("the folder can be made");
    folder
}

/// Runs a command, and returns its exit status and everything that it prints.
fn run(folder: &Path, args: &[&str]) -> (i32, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    let output = command
        .current_dir(folder)
        .args(args)
        .output()
        .expect("it has just been built");
    let printed = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    (output.status.code().expect("it ends by itself"), printed)
}

#[test]
fn a_new_lesson_passes_and_each_mistake_is_reported_by_file_and_line() {
    let folder = folder("lesson-check");
    let (_, template) = run(&folder, &["lesson", "new"]);
    let line = |part: &str| {
        1 + template
            .lines()
            .position(|line| line.contains(part))
            .unwrap()
    };
    fs::write(folder.join("good.md"), &template).unwrap();
    fs::write(
        folder.join("false.md"),
        template.replace("- all_answered", "- answered == 0"),
    )
    .unwrap();
    fs::write(
        folder.join("invalid.md"),
        template.replace("view: logs", "veiw: logs"),
    )
    .unwrap();
    let passed = "good.md: 4 steps, 0 errors, 0 warnings\n";
    assert_eq!(
        run(&folder, &["lesson", "check", "good.md"]),
        (0, passed.into())
    );
    let (status, printed) = run(&folder, &["lesson", "check", "false.md"]);
    assert!(
        status == 1
            && printed.starts_with(&format!("false.md:{}:5: error: ", line("- all_answered"))),
        "{printed}"
    );
    let (status, printed) = run(
        &folder,
        &["lesson", "check", "invalid.md", "absent.md", "good.md"],
    );
    assert!(
        status == 2 && printed.starts_with(passed) && printed.contains("absent.md: "),
        "{printed}"
    );
    assert!(
        printed.contains(&format!(
            "invalid.md:{}:1: unknown field",
            line("view: logs")
        )),
        "{printed}"
    );
    let (_, shown) = run(&folder, &["lesson", "show", "good.md"]);
    assert!(
        shown.contains("All 5 requests are answered") && shown.contains("Answer: 3 votes"),
        "{shown}"
    );
    assert_eq!(
        run(
            &folder,
            &[
                "lesson", "show", "good.md", "--step", "1", "--query", "faults"
            ]
        ),
        (0, "2\n".into())
    );
}

#[test]
fn a_copy_of_a_chapter_has_an_identifier_of_its_own() {
    let folder = folder("lesson-copy");
    let (_, copy) = run(&folder, &["lesson", "new", "--from", "1"]);
    let id = Bundle::new("a.md", &copy).open().unwrap().id;
    assert!(id.starts_with("my-one-service-"), "{id}");
    assert_eq!(run(&folder, &["lesson", "new", "--from", "nothing"]).0, 2);
}

#[test]
fn a_link_holds_a_course_with_its_images() {
    let folder = folder("lesson-link");
    let (_, template) = run(&folder, &["lesson", "new"]);
    fs::write(folder.join("a.md"), template + "\n![A dot](dot.svg)\n").unwrap();
    fs::write(
        folder.join("course.md"),
        "---\ncourse: 1\ntitle: C\n---\n- [A](a.md)\n",
    )
    .unwrap();
    for (command, status) in [("check", 1), ("link", 2)] {
        let (found, printed) = run(&folder, &["lesson", command, "course.md"]);
        assert!(
            found == status && printed.contains("dot.svg: "),
            "{printed}"
        );
    }
    fs::write(folder.join("dot.svg"), "<svg/>").unwrap();
    let (_, link) = run(
        &folder,
        &[
            "lesson",
            "link",
            "course.md",
            "--page",
            "https://q.example/",
        ],
    );
    let bundle = Bundle::decode(&link).unwrap();
    assert_eq!(
        bundle.files["dot.svg"],
        "data:image/svg+xml;base64,PHN2Zy8+"
    );
}

#[test]
fn codes_are_marked_against_a_lesson_file_or_its_link() {
    let folder = folder("lesson-marks");
    let template = quorumscope_course::lesson::TEMPLATE.to_owned();
    fs::write(folder.join("a.md"), &template).unwrap();
    let (_, link) = run(&folder, &["lesson", "link", "a.md"]);
    let solution = Bundle::new("a.md", &template)
        .open()
        .unwrap()
        .step("my-lesson.stop")
        .unwrap()
        .solution();
    let solution = link::encode(&solution.unwrap().unwrap(), &LinkExtras::default());
    let mut progress = Progress {
        who: "s1".into(),
        ..Progress::default()
    };
    progress.record_attempt("my-lesson.stop", true, Some(solution));
    progress.record_words("my-lesson.words", "Four of six.");
    fs::write(
        folder.join("codes.txt"),
        code::encode_with_answers(&progress),
    )
    .unwrap();
    for lesson in ["a.md", link.trim()] {
        let (_, table) = run(
            &folder,
            &["check", "codes.txt", "--csv", "--lesson", lesson],
        );
        assert!(
            table.ends_with(
                "s1,my-lesson.stop,reproduced,3,yes,1,,,,codes.txt\r\n\
                 s1,my-lesson.words,claimed,,,1,,,Four of six.,codes.txt\r\n"
            ),
            "{table}"
        );
    }
    let harder = template.replace(">= 5000", ">= 50000");
    fs::write(folder.join("b.md"), harder).unwrap();
    let (status, table) = run(
        &folder,
        &["check", "codes.txt", "--csv", "--lesson", "b.md"],
    );
    assert!(
        status == 1 && table.contains("stop,not reproduced,,no,1"),
        "{table}"
    );
    let (_, printed) = run(&folder, &["check", "codes.txt"]);
    assert!(
        printed.contains("s1 on my-lesson.words: Four of six.")
            && printed.contains("--lesson FILE"),
        "{printed}"
    );
}

#[test]
fn links_are_made_from_an_address_as_copied_from_the_browser() {
    let folder = folder("lesson-address");
    fs::write(folder.join("a.md"), run(&folder, &["lesson", "new"]).1).unwrap();
    let page = "https://quorumscope.example/?lang=de";
    for (command, rest) in [
        ("lesson link a.md --page", "#l=1."),
        ("link --preset normal-case --page", "#s=1."),
        (
            "run --preset normal-case --summary --page",
            "&preset=normal-case",
        ),
    ] {
        let line = format!("{command} {page}#s=old");
        let (_, printed) = run(&folder, &line.split(' ').collect::<Vec<_>>());
        assert!(printed.contains(&format!("{page}{rest}")), "{printed}");
    }
}

#[test]
fn only_a_long_link_gets_the_advice_to_host_the_file() {
    let folder = folder("lesson-long-link");
    for (new, is_long) in [("lesson new", false), ("lesson new --from 1", true)] {
        let lesson = run(&folder, &Vec::from_iter(new.split(' '))).1;
        fs::write(folder.join("a.md"), lesson).unwrap();
        let (status, printed) = run(&folder, &["lesson", "link", "a.md"]);
        assert_eq!((status, printed.contains("?lesson=PATH")), (0, is_long));
    }
}

#[test]
fn a_preset_given_as_a_file_gets_a_hint() {
    let (status, printed) = run(&folder("preset-as-file"), &["link", "normal-case"]);
    assert!(
        status == 2 && printed.contains("write --preset normal-case"),
        "{printed}"
    );
}
