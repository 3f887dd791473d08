//! Tests of the option `--code`: imports, folders, other languages, and the command that bundles a
//! program.

use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

const ECHO: &str = "import { on, reply } from 'quorumscope';
    on('echo', (msg) => reply(msg, { echo: msg.body.echo }));";

/// Creates a new folder with these files.
pub(crate) fn folder(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let root = Path::new(env!("CARGO_TARGET_TMPDIR"))
        .join("code")
        .join(name);
    fs::remove_dir_all(&root).ok();
    for (name, text) in files {
        let path = root.join(name);
        fs::create_dir_all(path.parent().expect("it has a folder")).expect("it is writable");
        fs::write(path, text).expect("it is writable");
    }
    root
}

fn run(folder: &Path, code: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    command.current_dir(folder).args(["run", "?protocol=own"]);
    command.args(code.iter().flat_map(|path| ["--code", path]));
    command.output().expect("it ends by itself")
}

pub(crate) fn errors(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into()
}

fn report(output: &Output) -> Value {
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{}", errors(output)))
}

/// Runs a program that answers all requests, and returns its main file and its sorted file names.
fn names(folder: &Path, code: &[&str]) -> String {
    let output = run(folder, code);
    let report = report(&output);
    assert!(output.status.success(), "{}", report["servers"][0]);
    let code = &report["scenario"]["code"];
    let files = code["files"].as_object().expect("it has several files");
    let mut names: Vec<&str> = files.keys().map(String::as_str).collect();
    names.sort_unstable();
    format!(
        "{}: {}",
        code["main"].as_str().expect("it is a name"),
        names.join(" ")
    )
}

fn program_error(output: &Output) -> String {
    let error = &report(output)["servers"][0]["state"]["error"]["message"];
    error.as_str().expect("it has stopped").into()
}

#[test]
fn a_file_brings_what_it_imports_and_a_folder_all_its_scripts() {
    let root = folder(
        "imports",
        &[
            (
                "app/main.js",
                "\u{feff}// import './old.js';\r\nimport {} from\r\n '../lib/main.js';\r\n",
            ),
            ("app/old.js", ""),
            ("app/README.md", "# Echo"),
            ("app/node_modules/a/index.js", "("),
            ("app/.hidden/a.js", "("),
            ("lib/main.js", r"require('.\\echo'); require('./data');"),
            ("lib/echo/index.js", ECHO),
            ("lib/data.json", "1"),
        ],
    );
    let imported = "lib/data.json lib/echo/index.js lib/main.js";
    assert_eq!(
        names(&root, &["app/main.js"]),
        format!("app/main.js: app/main.js {imported}")
    );
    for code in [&["app"][..], &["./app/../app/main.js", "app/"]] {
        assert_eq!(
            names(&root, code),
            format!("app/main.js: app/main.js app/old.js {imported}")
        );
    }
}

#[test]
fn a_given_file_stands_in_for_an_import_with_its_base_name() {
    let files = [
        ("a/main.js", "require('./echo.js');"),
        ("a/echo.js", "("),
        ("b/echo.js", ECHO),
    ];
    let root = folder("base-names", &files);
    assert_eq!(
        names(&root, &["a/main.js", "b/echo.js"]),
        "main.js: echo.js main.js"
    );
}

#[test]
fn an_import_reads_no_hidden_file_and_none_outside_the_current_folder() {
    let main = "try { require('./.keys/a.json'); } catch {} require('../echo.js');";
    let files = [
        ("app/main.js", main),
        ("app/.keys/a.json", "\"private\""),
        ("echo.js", ECHO),
    ];
    let app = folder("bounds", &files).join("app");
    let output = run(&app, &["main.js"]);
    assert_eq!(report(&output)["scenario"]["code"], main);
    assert_eq!(
        errors(&output).matches("is imported, but not read").count(),
        2
    );
    assert_eq!(
        names(&app, &["main.js", "../echo.js"]),
        "app/main.js: app/main.js echo.js"
    );
}

#[test]
fn a_traitor_runs_beside_an_es_module_in_a_folder() {
    let main = "await new Promise((resolve) => setTimeout(resolve, 1));
        await import('../lib/echo.js');
        (await import('quorumscope')).on('init', () => console.log('started'));";
    let scenario = "{ protocol: own, script: [{ do: corrupt, node: 1, behaviour: program }] }";
    let root = folder(
        "traitor",
        &[
            ("app/main.js", main),
            ("app/traitor.js", "console.log('lying');"),
            ("lib/echo.js", ECHO),
            ("run.yaml", scenario),
        ],
    );
    for (code, line) in [("app/main.js", "n1  started"), ("app", "n1  lying")] {
        let mut command = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
        let command = command.current_dir(&root).args(["run", "run.yaml"]);
        let log = errors(&command.args(["--log", "--code", code]).output().unwrap());
        assert!(log.contains(line), "{log}");
    }
}

#[test]
fn what_cannot_run_is_named() {
    let root = folder(
        "foreign",
        &[
            ("go/main.go", "package main"),
            ("go/run.sh", ""),
            ("typed/src/index.ts", ""),
            ("typed/eslint.config.js", ""),
            ("broken/package.json", "{,}"),
            ("two/a.js", ""),
            ("two/b.js", ""),
            ("binary", &"\x7fELF\0\0\0\0".repeat(100_000)),
        ],
    );
    for (path, cause) in [
        ("go", "go/main.go is Go"),
        ("typed", "npx esbuild typed/src/index.ts"),
        ("two", "--code FILE --code two"),
        ("broken", "line 1 column 2"),
        ("binary", "Compiled programs"),
    ] {
        let output = run(&root, &[path]);
        assert_eq!(output.status.code(), Some(2));
        assert!(errors(&output).contains(cause), "{}", errors(&output));
    }
    assert!(program_error(&run(&root, &["go/main.go"])).contains("main.go is Go"));
}

#[test]
fn the_bundling_command_has_the_path_as_it_was_typed() {
    let files = [
        ("src/index.ts", "let a: number;"),
        ("app/main.js", "require('copier');"),
    ];
    let root = folder("typed-path", &files);
    for (line, path) in [
        (
            "run ?protocol=own --summary --log --code src/index.ts",
            "src/index.ts",
        ),
        ("run ?protocol=own --summary --code app", "app/main.js"),
        (
            "search ?protocol=own --runs 1 --code app/main.js",
            "app/main.js",
        ),
        ("lesson test echo --code app", "app/main.js"),
    ] {
        let mut command = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
        let output = command
            .current_dir(&root)
            .args(line.split(' '))
            .output()
            .unwrap();
        let text = errors(&output) + &String::from_utf8_lossy(&output.stdout);
        // The scenario that a search prints does not depend on paths.
        let prose = text.split("\n{").next().unwrap();
        let commands = prose.split("esbuild").skip(1);
        let mut paths =
            Vec::from_iter(commands.filter_map(|command| command.split_whitespace().next()));
        paths.dedup();
        assert_eq!(paths, [path], "{line}: {text}");
    }
    assert!(errors(&run(&root, &["src/index.ts"])).contains("npx esbuild src/index.ts"));
}

#[test]
#[ignore = "slow tier"]
fn the_command_in_the_error_bundles_typescript_and_packages() {
    let typed = "import node from 'quorumscope';
        import { copy } from 'copier';
        import { Kind } from './kinds.js';
        await new Promise<void>((resolve) => setTimeout(resolve, 5));
        node.on(Kind.Echo, (msg: any): void => node.reply(msg, { echo: copy(msg.body.echo) }));";
    let root = folder(
        "bundle",
        &[
            ("main.ts", typed),
            ("pasted.js", typed),
            ("plain.js", &format!("import 'copier'; {ECHO}")),
            ("kinds.ts", "export enum Kind { Echo = 'echo' }"),
            (
                "node_modules/copier/package.json",
                r#"{ "main": "copy.js" }"#,
            ),
            (
                "node_modules/copier/copy.js",
                "require('node:readline'); exports.copy = (it) => it;",
            ),
        ],
    );
    let manual = include_str!("../../../docs/guides/programs.md");
    for main in ["main.ts", "pasted.js", "plain.js"] {
        let error = program_error(&run(&root, &[main]));
        let command = error.split('`').nth(1).expect(&error);
        assert!(main != "main.ts" || manual.contains(command), "{command}");
        // The project's own copy of esbuild stands in for the one that npx would download.
        let tools = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
        let mut npx = Command::new(if cfg!(windows) { "npx.cmd" } else { "npx" });
        npx.current_dir(&root)
            .args(["--offline", "--prefix"])
            .arg(tools);
        let bundled = npx.args(command.split(' ').skip(1)).output().unwrap();
        assert!(bundled.status.success(), "{}", errors(&bundled));
        let output = run(&root, &["bundle.mjs"]);
        assert!(output.status.success(), "{}", report(&output)["servers"][0]);
        fs::remove_file(root.join("bundle.mjs")).unwrap();
    }
}
