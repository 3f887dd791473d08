//! The workflows run only on GitHub, so these rules keep them in step with the tasks.

use quorumscope_tidy::{files, has_name, read, sources};
use std::collections::BTreeSet;

/// The rest of each line that starts with `start`.
fn after<'a>(text: &'a str, start: &str) -> BTreeSet<&'a str> {
    let lines = text.lines().map(|line| line.trim_start_matches([' ', '-']));
    let found = BTreeSet::from_iter(lines.filter_map(|line| line.strip_prefix(start)));
    assert!(!found.is_empty(), "no line starts with {start}");
    found
}

/// The strings in the constant array `name`.
fn strings<'a>(code: &'a str, name: &str) -> BTreeSet<&'a str> {
    let (_, rest) = code.split_once(&format!("const {name}:")).expect(name);
    let (list, _) = rest.split_once("];").expect(name);
    list.split('"').skip(1).step_by(2).collect()
}

#[test]
fn workflows_only_install_packages_and_call_tasks_on_pinned_runners() {
    let tasks = read("xtask/src/main.rs").to_lowercase();
    for file in files(&[".github/workflows"]) {
        let text = read(&file);
        assert!(!text.contains("-latest"), "{file}: pin the runner");
        for command in after(&text, "run: ") {
            let allowed = match command.split(' ').collect::<Vec<_>>()[..] {
                ["cargo", "xtask", task, ..] => has_name(&tasks, &format!("task::{task}")),
                ["sudo", "apt-get", ..] | ["shellcheck", ..] => true,
                _ => false,
            };
            assert!(allowed, "{file}: {command}");
        }
    }
}

#[test]
fn every_push_runs_the_quick_tier_and_the_gate() {
    let (code, workflow) = (read("xtask/src/steps.rs"), read(".github/workflows/ci.yml"));
    let called = after(&workflow, "run: cargo xtask test ")
        .into_iter()
        .flat_map(str::split_whitespace);
    let steps = &strings(&code, "QUICK") | &strings(&code, "GATE");
    assert_eq!(BTreeSet::from_iter(called), steps);
    assert_eq!(
        after(&read(".ci/run"), "cargo xtask test"),
        ["", " --gate"].into()
    );
}

#[test]
fn a_release_and_the_weekly_checks_run_all_other_steps_in_full() {
    let code = read("xtask/src/steps.rs");
    let run = &strings(&code, "QUICK") | &strings(&code, "SLOW");
    for name in after(&code, "name: \"") {
        let full = name.trim_end_matches("\",").replace("-gate", "-slow");
        assert!(run.contains(full.as_str()), "{full}");
    }
    let workflow = |name| read(&format!(".github/workflows/{name}.yml"));
    assert!(after(&workflow("slow"), "run: ").contains("cargo xtask test --slow"));
    for name in ["release", "weekly"] {
        assert!(
            after(&workflow(name), "uses: ./.github/workflows/").contains("slow.yml"),
            "{name}"
        );
    }
}

/// Cargo skips by a part of the name, so a short entry would silently leave out many tests.
#[test]
fn the_gate_skips_only_the_tests_that_it_names() {
    let gate = read("tests/gate.json");
    let (section, _) = gate.split_once("\"browser\"").unwrap();
    let entries = after(section, "\"")
        .into_iter()
        .filter(|it| !it.contains("\": "));
    let listed = BTreeSet::from_iter(entries.map(|it| it.trim_end_matches(['"', ','])));
    let all = sources(&["cli", "core", "tests/tests", "web"]);
    let ignored = all.iter().flat_map(|it| it.text.split("#[ignore").skip(1));
    let names = ignored.filter_map(|it| it.split_once("fn ")?.1.split('(').next());
    let skipped = names.filter(|name| listed.iter().any(|it| name.contains(it)));
    assert_eq!(BTreeSet::from_iter(skipped), listed);
}

#[test]
fn the_released_targets_are_those_with_licence_notices() {
    let (code, workflow) = (
        read("xtask/release/src/cli.rs"),
        read(".github/workflows/cli.yml"),
    );
    let mut built = after(&workflow, "target: ");
    built.retain(|target| !target.starts_with('$'));
    assert_eq!(built, strings(&code, "TARGETS"));
}

#[test]
fn the_weekly_modules_exist() {
    let all = sources(&["core", "tests/tests"]);
    for module in strings(&read("xtask/release/src/weekly.rs"), "MODULES") {
        let line = format!("mod {}", module.trim_end_matches(':'));
        assert!(
            all.iter()
                .any(|it| it.is_test() && has_name(&it.text, &line)),
            "no {line}"
        );
    }
}
