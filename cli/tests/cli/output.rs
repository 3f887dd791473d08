//! Tests of `--output FILE`, and of wildcards in the names of input files.

use crate::commands::text;
use crate::programs::{errors, folder};
use clap::Command as Definition;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

const LESSON: &str = "# José Müller\n\n## Why {.no-run}\n\nWhy?\n\n![A dot](dot.svg)\n\n\
    ```task\nanswer: own words\n```\n";
const OLD: &str = "the old contents";
const FILES: [(&str, &str); 12] = [
    ("run.yaml", "nodes: 4"),
    ("lesson.md", LESSON),
    ("dot.svg", "<svg xmlns=\"http://www.w3.org/2000/svg\"/>"),
    ("class.txt", "José Müller\n"),
    ("links.txt", "?n=4\n"),
    (
        "codes/a.txt",
        include_str!("../../../tests/compat/codes-0.3.0.txt"),
    ),
    ("code/main.js", "require('./data.json');"),
    ("code/data.json", "{}"),
    ("week [3] a/w1.md", LESSON),
    ("week [3] a/w2.md", LESSON),
    ("week [3] a/.w3.md", LESSON),
    ("old.txt", OLD),
];

/// Arguments for each command that prints its result.
const EXAMPLES: [(&str, &str); 25] = [
    ("run", "run.yaml"),
    ("run", "run.yaml --trace"),
    ("run", "?preset=two-of-four --summary"),
    ("new", "raft"),
    ("presets", ""),
    ("chapters", ""),
    ("lesson new", "--from raft"),
    ("lesson check", "lesson.md missing.md"),
    ("lesson show", "lesson.md"),
    ("lesson link", "lesson.md"),
    ("lesson variants", "lesson.md class.txt --keyword a"),
    ("check", "codes missing.txt --gradebook"),
    ("describe", "raft"),
    ("schema", "raft"),
    ("compare", "--nodes 4"),
    ("failures", "run.yaml"),
    ("export", "svg run.yaml --to 50"),
    ("export", "events-jsonl run.yaml --to 50"),
    ("link", "run.yaml"),
    ("search", "?protocol=logical&broken=own-only --runs 50"),
    ("sweep", "run.yaml --vary n=4,5 --seeds 1"),
    ("soak", "--seeds 1"),
    ("fuzz", "--show --inputs 2 --corpus links.txt"),
    ("completions", "bash"),
    ("man", "run"),
];

fn command(root: &Path, line: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    command.current_dir(root).args(line.split_whitespace());
    command
}

fn run(root: &Path, line: &str) -> Output {
    command(root, line).output().expect("it ends by itself")
}

/// Returns every file below a folder, with its contents.
fn contents(root: &Path) -> Vec<(PathBuf, Option<Vec<u8>>)> {
    let entries = walkdir::WalkDir::new(root).sort_by_file_name().into_iter();
    let paths = entries.flatten().map(walkdir::DirEntry::into_path);
    paths
        .map(|path| (path.clone(), fs::read(path).ok()))
        .collect()
}

/// Asserts that a command fails with this status and message, and changes no file.
#[track_caller]
fn assert_fails(root: &Path, line: &str, status: i32, message: &str) {
    let before = contents(root);
    let output = run(root, line);
    let errors = errors(&output);
    assert_eq!(output.status.code(), Some(status), "{line}: {errors}");
    assert!(errors.contains(message), "{line}: {errors}");
    assert!(output.stdout.is_empty(), "{line}");
    assert!(before == contents(root), "{line} has changed a file");
}

/// Returns the full names of the commands that have no subcommands.
fn leaves(parent: &Definition) -> Vec<String> {
    let names = |command: &Definition| {
        let name = command.get_name();
        let inner = leaves(command).into_iter();
        if command.has_subcommands() {
            inner.map(|leaf| format!("{name} {leaf}")).collect()
        } else {
            vec![name.to_owned()]
        }
    };
    parent.get_subcommands().flat_map(names).collect()
}

#[test]
fn every_command_writes_what_it_prints_in_a_pipe_with_the_same_status() {
    let mut untested = leaves(&quorumscope::commands::definition());
    untested.retain(|leaf| EXAMPLES.iter().all(|(name, _)| name != leaf));
    // `lesson test` saves its failing scenario instead, and `figures` changes notes in place.
    assert_eq!(untested, ["lesson test", "figures"]);
    let root = folder("output-all", &FILES);
    let files = contents(&root).len();
    for (name, arguments) in EXAMPLES {
        let line = format!("{name} {arguments}");
        let piped = run(&root, &line);
        assert!(!piped.stdout.is_empty(), "{line}: {}", errors(&piped));
        // A starter file or a partial result never replaces a file.
        if name.ends_with("new") || piped.status.code() == Some(2) {
            fs::remove_file(root.join("old.txt")).unwrap();
        }
        let saved = run(&root, &format!("{line} --output old.txt"));
        assert_eq!(saved.status, piped.status, "{line}: {}", errors(&saved));
        assert!(saved.stdout.is_empty(), "{line}");
        let written = fs::read(root.join("old.txt")).unwrap();
        // Each new lesson gets a random id.
        let is_drawn = name == "lesson new" && written.len() == piped.stdout.len();
        assert!(is_drawn || written == piped.stdout, "{line}");
        assert_eq!(contents(&root).len(), files, "{line}");
    }
    assert_eq!(
        run(&root, "new raft --output -").stdout,
        run(&root, "new raft").stdout
    );
}

#[test]
fn no_input_is_replaced() {
    let root = folder("output-inputs", &FILES);
    fs::hard_link(root.join("run.yaml"), root.join("linked.yaml")).unwrap();
    let refuses = |line: &str, file: &str| {
        let line = format!("{line} --output {file}");
        assert_fails(&root, &line, 2, "would replace an input");
    };
    for (name, arguments) in EXAMPLES {
        for file in arguments
            .split(' ')
            .filter(|word| root.join(word).is_file())
        {
            refuses(&format!("{name} {arguments}"), &format!("code/../{file}"));
        }
    }
    refuses("run run.yaml", "linked.yaml");
    refuses("run r*.yaml", "run.yaml");
    refuses("lesson link lesson.md", "dot.svg");
    refuses("check codes", "codes/a.txt");
    refuses("check codes --lesson lesson.md", "lesson.md");
    refuses("run ?protocol=own --code code/main.js", "code/data.json");
    refuses("lesson test echo --code code", "code/data.json");
    let mut reader = command(&root, "run - --output run.yaml");
    reader.stdin(Stdio::from(File::open(root.join("run.yaml")).unwrap()));
    assert!(errors(&reader.output().unwrap()).contains("would replace an input"));
}

#[test]
fn a_failure_leaves_the_old_file_and_makes_no_new_one() {
    let root = folder("output-failures", &FILES);
    for file in ["old.txt", "new.txt"] {
        for (line, status, message) in [
            ("run ?n=0", 2, "n: must be"),
            ("check class.txt", 2, "was not written"),
            ("run run.yaml --trace --max-events 20", 3, "was not written"),
        ] {
            assert_fails(&root, &format!("{line} --output {file}"), status, message);
        }
    }
}

#[test]
fn a_file_that_cannot_be_written_is_refused_before_the_input_is_read() {
    let root = folder("output-refused", &FILES);
    for (file, message) in [
        ("no/a.csv", "--output: no/a.csv: its folder does not exist"),
        ("codes", "--output: codes: is a folder"),
        ("new/", "--output: new/: is a folder"),
    ] {
        assert_fails(&root, &format!("run ?n=0 --output {file}"), 2, message);
    }
}

#[cfg(unix)]
#[test]
fn a_symbolic_link_stays_and_a_pipe_is_written_directly() {
    let root = folder("output-links", &FILES);
    std::os::unix::fs::symlink("run.yaml", root.join("link")).unwrap();
    assert_fails(&root, "run run.yaml --output link", 2, "would replace");
    assert_fails(&root, "run link --output run.yaml", 2, "would replace");
    let starter = run(&root, "chapters --output /dev/fd/1").stdout;
    assert!(run(&root, "chapters --output link").status.success());
    assert!(root.join("link").is_symlink());
    assert_eq!(fs::read(root.join("run.yaml")).unwrap(), starter);
}

#[test]
fn wildcards_are_expanded_in_a_path_with_spaces_and_brackets() {
    let root = folder("wildcards", &FILES);
    let mut check = command(&root, "lesson check");
    let checked = check.arg("week [3] a/*w?.md").output().unwrap();
    let printed = text(&checked.stdout);
    assert!(printed.contains("w1.md: 1 step"), "{}", errors(&checked));
    assert!(printed.contains("w2.md: 1 step") && !printed.contains("w3.md"));
    assert_fails(&root, "lesson show w*/*.md", 2, "matches 2 files");
    for (line, file) in [
        ("run", "run.yaml"),
        ("run ?protocol=own --code", "code/main.js"),
        ("lesson test echo --code", "code/main.js"),
        ("lesson show", "lesson.md"),
        ("lesson link", "lesson.md"),
        ("lesson variants --keyword a lesson.md", "class.txt"),
        ("check", "codes/a.txt"),
        ("check codes --lesson", "lesson.md"),
        ("figures", "lesson.md"),
        ("fuzz --show --inputs 2 --corpus", "links.txt"),
    ] {
        let named = run(&root, &format!("{line} {file}"));
        let matched = run(&root, &format!("{line} {}", file.replace('.', "*.")));
        assert_eq!(matched.status, named.status, "{line}: {}", errors(&matched));
        // A match is printed with the separator of the platform.
        let printed = text(&matched.stdout).replace('\\', "/");
        assert_eq!(printed, text(&named.stdout).replace('\\', "/"), "{line}");
        assert_fails(&root, &format!("{line} x*.md"), 2, "x*.md: no file matches");
    }
}

/// Windows does not allow wildcards in file names.
#[cfg(unix)]
#[test]
fn a_file_with_a_wildcard_in_its_name_is_not_a_pattern() {
    let root = folder("wildcards-literal", &[("a*.yaml", "{}"), ("ab.yaml", "{")]);
    assert!(run(&root, "run a*.yaml").status.success());
}
