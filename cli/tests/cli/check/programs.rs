//! Tests of marking labs: what is marked, copied programs, threads, Ctrl-C, other versions and the
//! folder of programs.

use super::{CLASS, Checked, check, check_codes, folder, line, student};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::code::Code;
use quorumscope_export::link::{self, ENGINE, LinkExtras};
use std::fs;
#[cfg(unix)]
use std::{process::Command, process::Stdio, time::Duration};

/// A lab with a short search.
const LAB: &str = "---\nlesson: 1\nid: quick\ntitle: Quick\n---\n## Echo {#echo}\n```run\n\
    protocol: own\nworkload: { type: echo }\nuntil_ms: 8000\ncode: \"require('quorumscope');\"\n\
    ```\n```task\ngoal: holds\nallow: code\nsearch: 2\n```\n";
const ECHO: &str = "const node = require('quorumscope');\n\
    const seen = { count: 0, last: null, text: 'a b' };\n\
    node.on('echo', (msg) => {\n  seen.count += 1;\n  seen.last = msg.src;\n\
    node.reply(msg, { echo: msg.body.echo });\n});\n";
const SILENT: &str = "require('quorumscope').on('echo', () => {});";

/// Returns a result code with a program, as saved by the engine version `engine`.
fn saved_by(engine: &str, who: &str, step: &str, program: &Code) -> String {
    let run = Scenario::parse(r#"{"protocol": "own"}"#).expect("it is a scenario");
    let run = run.with_code(program).expect("it is a program");
    let extras = LinkExtras {
        engine: Some(engine.into()),
        ..LinkExtras::default()
    };
    let mut progress = student(who, "");
    progress.record_attempt(step, true, Some(link::encode(&run, &extras)));
    line(&progress)
}

fn class(programs: &[&str]) -> String {
    let code = |(index, program): (usize, &&str)| {
        saved_by(
            ENGINE,
            &format!("S{index}"),
            "quick.echo",
            &Code::single(program),
        )
    };
    programs.iter().enumerate().map(code).collect()
}

fn check_lab(test: &str, codes: &str, flags: &[&str]) -> Checked {
    let args = [&["a.txt", "--lesson", "lab.md"], flags].concat();
    check(test, &[("a.txt", codes), ("lab.md", LAB)], &args)
}

#[test]
fn copies_are_flagged_and_threads_change_nothing() {
    let commented = format!("// My own work\n{}", ECHO.replace(" {", " /* too */ {"));
    let starter = "require('quorumscope');";
    let codes = class(&[
        ECHO,
        &commented,
        &ECHO.replace(['\n'], "\t"),
        &ECHO.replace("a b", "a  b"),
        &format!(
            "{}{starter}",
            "// To do: all of it, line by line.\n".repeat(9)
        ),
        starter,
    ]);
    let book = check_lab("copies", &codes, &["--gradebook", "--threads", "1"]);
    assert_eq!(book.column("Total"), ["1", "1", "1", "1", "0", "0"]);
    let flags = book.column("Flags");
    assert_eq!(flags[0], "quick.echo: the same program as S1 & S2");
    assert!(
        flags[3..].iter().all(|flag| !flag.contains("same")),
        "{flags:?}"
    );
    let parallel = check_lab("copies", &codes, &["--gradebook", "--threads", "4"]);
    assert_eq!((parallel.out, parallel.status), (book.out, 1));
}

#[test]
fn only_what_was_set_is_marked_and_counted() {
    let failing = saved_by(ENGINE, "Lab", "lab-echo.program", &Code::single(SILENT));
    let codes = format!("{CLASS}{failing}");
    let flag = "the code has no step of what is marked";
    let last = &format!("{flag} | the code has no keyword");
    for name in ["4", "always-breaking", "4, always-breaking"] {
        let flags = ["--gradebook", "--replace-grades", "--only", name];
        let book = check_codes("only", &codes, &flags);
        assert_eq!(book.column("Total"), ["3", "2", "2", "0"]);
        assert_eq!(book.column("Flags"), ["", "", "", last]);
        assert!(!book.out.contains("Echo") && book.status == 0, "{name}");
        assert!(book.errors.contains("what is marked: Lab."));
    }
    let book = check_lab("only", &codes, &["--gradebook"]);
    assert!(book.out.is_empty() && book.errors.contains("Nobody can be graded"));
    let flags = ["--gradebook", "--replace-grades", "--only", "quick,4,labs"];
    let book = check_lab("only", &codes, &flags);
    assert_eq!(book.column("Total"), ["3", "2", "2", "0"]);
    assert_eq!(book.column("Quick (out of 1)"), [""; 4]);
    assert_eq!(book.status, 1, "the lab is tested");
    let book = check_codes("only", &codes, &["--gradebook"]);
    assert!(book.out.is_empty() && book.errors.contains("Use --only"));
    for name in ["lab-nothing", "99", ","] {
        let refused = check_codes("only", &codes, &["--only", name]);
        assert_eq!((refused.status, refused.out.as_str()), (2, ""));
        assert!(refused.errors.contains("--only"), "{}", refused.errors);
    }
}

#[test]
fn a_program_of_an_earlier_version_that_fails_now_is_no_silent_zero() {
    let old = |who, program| saved_by("0.7.1", who, "quick.echo", &Code::single(program));
    let codes = old("Passes", ECHO) + &old("Fails", SILENT);
    let steps = check_lab("earlier", &codes, &["--csv"]);
    let results = ["reproduced", "made by another version"];
    assert_eq!(
        (steps.column("result"), steps.status),
        (results.map(String::from).into(), 0)
    );
    let book = check_lab("earlier", &codes, &["--gradebook"]);
    assert_eq!(book.column("name"), ["Passes"]);
    assert!(book.errors.contains("may have passed then: Fails."));
    let book = check_lab(
        "earlier",
        &codes,
        &["--gradebook", "--import-other-versions"],
    );
    assert_eq!(book.column("Total"), ["1", "0"]);
    assert!(book.errors.contains("earns no point"), "{}", book.errors);
}

#[test]
#[ignore = "slow tier"]
fn a_program_of_version_0_23_that_sorts_compares_and_hashes_keeps_its_mark() {
    let program = "const node = require('quorumscope'), assert = require('assert');
        const { createHash } = require('crypto');
        const numbers = new Set(Array.from({ length: 2000 }, (_, index) => index));
        const names = [...numbers].slice(0, 300).map((number) => `n${number * 7 % 300}`);
        names.sort((a, b) => a.localeCompare(b));
        const digest = (value) => createHash('sha256').update(JSON.stringify(value)).digest('hex');
        node.on('echo', (msg) => {
          const copy = structuredClone(msg.body);
          assert.deepStrictEqual(copy, msg.body);
          assert.equal(digest(copy), digest(msg.body));
          process.nextTick(node.reply, msg, { echo: copy.echo });
        });";
    let stored = saved_by("0.23.0", "Ann", "quick.echo", &Code::single(program));
    let steps = check_lab("stored-polyfills", &stored, &["--csv"]);
    assert_eq!(steps.column("result"), ["reproduced"]);
}

#[test]
fn a_stored_program_that_passed_by_refusing_everything_is_of_another_version() {
    let stored = include_str!("../../../../tests/compat/lab-code-0.7.1-refusing.txt");
    let steps = check_codes("refusing", stored, &["--csv"]);
    assert_eq!(steps.column("result"), ["made by another version"]);
    assert_eq!((steps.status, &*steps.column("right")[0]), (0, ""));
}

#[test]
fn programs_are_written_under_safe_names_and_replace_nothing() {
    let names = [
        "main.js",
        "Main.js",
        "con.js",
        ".profile",
        "run.bat",
        "main.js/a.mjs",
    ];
    let files = names.map(|name| (name.to_owned(), format!("// {name}")));
    let program = Code::new("main.js", files.into());
    let codes =
        ["../../A [s1]", "nul", "NUL"].map(|who| saved_by(ENGINE, who, "quick.echo", &program));
    check_lab("written", &codes.concat(), &["--programs", "out"]);
    let out = folder("written").join("out/quick.echo");
    for student in ["A_s1", "_nul", "_NUL-2"] {
        let read = |name| fs::read_to_string(out.join(student).join(name)).expect(name);
        let written = [
            "main.js",
            "Main-2.js",
            "_con.js",
            "profile.js",
            "run.bat.js",
            "main_js/a.mjs",
        ];
        assert_eq!(written.map(read), names.map(|name| format!("// {name}")));
    }
    let refused = check_lab("written", &codes[0], &["--programs", "."]);
    assert_eq!((refused.status, refused.out.as_str()), (2, ""));
    assert!(refused.errors.contains("not empty"), "{}", refused.errors);
}

#[cfg(unix)]
#[test]
fn ctrl_c_ends_the_tests_and_leaves_no_zero() {
    let code = |index: usize| {
        let program = Code::single(&format!("{ECHO}let n{index};"));
        saved_by(ENGINE, &format!("S{index}"), "lab-echo.program", &program)
    };
    let folder = folder("interrupted");
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("a.txt"), (0..300).map(code).collect::<String>()).unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    command.args(["check", "a.txt", "--threads", "1", "--programs", "out"]);
    command.stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.current_dir(&folder).spawn().unwrap();
    // Once the folder exists, the signal handler has been installed.
    while !folder.join("out").exists() && child.try_wait().unwrap().is_none() {
        std::thread::sleep(Duration::from_millis(10));
    }
    crate::interrupt::press_ctrl_c(&child);
    let output = child.wait_with_output().unwrap();
    let [table, errors] =
        [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    assert_eq!(output.status.code(), Some(130), "{errors}");
    assert!(errors.contains("students not marked"), "{errors}");
    assert!(table.contains("flag for S299: not marked"), "{table}");
    assert!(!table.contains("0 of 1"), "{table}");
    assert!(folder.join("out/lab-echo.program/S299/main.js").exists());
}

/// The second program's servers need 1.4 GB, and the shell allows the process 1 GB of addresses.
#[test]
#[cfg(target_os = "linux")]
fn without_memory_the_rows_so_far_are_printed_and_the_others_have_no_total() {
    let greedy = format!("{ECHO}globalThis.kept = new Uint8Array(55e6);");
    let lab = LAB.replace(
        "until_ms",
        "nodes: 25\nsettings: { memory_mb: 64 }\nuntil_ms",
    );
    let folder = folder("no-memory");
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("a.txt"), class(&[SILENT, &greedy, ECHO])).unwrap();
    fs::write(folder.join("lab.md"), lab).unwrap();
    let script = r#"ulimit -v 1000000 && "$0" check a.txt --lesson lab.md --threads 1"#;
    let mut command = Command::new("sh");
    command.args(["-c", script, env!("CARGO_BIN_EXE_quorumscope")]);
    let output = command.current_dir(&folder).output().unwrap();
    let [table, errors] =
        [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    assert_eq!(output.status.code(), Some(3), "{errors}");
    assert!(errors.contains("out of memory"), "{errors}");
    assert!(errors.contains("not marked: 2 of 3"), "{errors}");
    assert_eq!(table.matches("0 of 1").count(), 1, "{table}");
    for student in ["S1", "S2"] {
        assert!(table.contains(&format!("{student}: not marked")), "{table}");
    }
}
