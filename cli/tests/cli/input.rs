//! Tests of scenario files on the command line: encodings, text seeds, and the lines of errors.

use serde_json::Value;
use std::process::{Command, Output};

/// Runs a file with these contents.
fn run(name: &str, contents: &[u8], options: &[&str]) -> Output {
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(folder.join(name), contents).expect("the folder is writable");
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    let command = command.current_dir(folder).args(["run", name]);
    command.args(options).output().expect("it ends by itself")
}

#[test]
fn a_yaml_file_in_utf16_runs_with_a_text_seed() {
    let text = "\u{feff}protocol: raft\r\ntitle: Übung\r\nuntil_ms: 1s\r\n";
    let bytes: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let output = run("utf16.yaml", &bytes, &["--seed", "s100231"]);
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(report["scenario"]["title"], "Übung");
    assert_eq!(report["scenario"]["seed"], 1_396_447_026_071_677_u64);
}

#[test]
fn an_error_shows_its_file_line_and_column() {
    let output = run("wrong.yaml", b"seed: 1\rsettings:\r  requests: 3\r", &[]);
    assert_eq!(output.status.code(), Some(2));
    assert_eq!(
        String::from_utf8_lossy(&output.stderr),
        "wrong.yaml:3:3: settings.requests: unknown field \"requests\"; did you mean \
         \"workload.requests\"?\n  |   requests: 3\n  |   ^\n"
    );
}

#[test]
fn a_long_line_is_cut_around_the_error() {
    let padding = " ".repeat(500);
    let document = format!("{{{padding}\"nodes\": 0{padding}}}");
    let output = run("long.json", document.as_bytes(), &[]);
    let error = String::from_utf8_lossy(&output.stderr);
    let lines: Vec<&str> = error.lines().collect();
    let column = |line: &str, sign| line.chars().position(|other| other == sign);
    assert!(lines[0].starts_with("long.json:1:502: nodes: "), "{error}");
    assert_eq!(column(lines[1], '"'), column(lines[2], '^'));
    assert!(lines[1].len() < 140, "{error}");
}

#[test]
fn the_fuzzer_reaches_the_file_reader() {
    use quorumscope::fuzz::{Seeds, fuzz, input};
    let seeds = Seeds::new("");
    let inputs = (0..300).map(|number| input(&seeds, number));
    let files = inputs.filter(|text| quorumscope_export::source::scenario(text).is_ok());
    assert!(files.count() >= 5);
    fuzz(&seeds, 0, 300, 1).unwrap();
}

#[test]
fn what_is_left_out_gets_a_warning_and_the_run_goes_on() {
    for (contents, lost) in [
        ("seed: 1\ntitle: Run #3", "\"#3\""),
        ("?n=4&liars=1", "\"liars\""),
    ] {
        let output = run("left-out.txt", contents.as_bytes(), &[]);
        assert!(output.status.success());
        assert!(String::from_utf8_lossy(&output.stderr).contains(lost));
    }
}

#[test]
fn code_files_log_as_plain_text() {
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("program");
    std::fs::create_dir_all(&folder).unwrap();
    std::fs::write(folder.join("z.js"), "console.log(require('./a'));").unwrap();
    std::fs::write(folder.join("a.js"), r"module.exports = 'hello\x1b[2J';").unwrap();
    let options = ["--log", "--code", "program/z.js", "--code", "program/a.js"];
    let output = run("own.yaml", b"protocol: own\nclients: 0", &options);
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(report["scenario"]["code"]["main"], "z.js");
    let log = String::from_utf8_lossy(&output.stderr);
    assert!(log.contains("n2  hello") && !log.contains('\x1b'), "{log}");
    assert_eq!(
        run("not-own.yaml", b"protocol: raft", &options)
            .status
            .code(),
        Some(2)
    );
}
