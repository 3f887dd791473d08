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
fn the_checks_run_every_step_of_both_tiers() {
    let (code, workflow) = (read("xtask/src/steps.rs"), read(".github/workflows/ci.yml"));
    let steps = after(&code, "name: \"")
        .into_iter()
        .map(|name| name.trim_end_matches("\","));
    let called = after(&workflow, "run: cargo xtask test ")
        .into_iter()
        .flat_map(str::split_whitespace);
    assert_eq!(BTreeSet::from_iter(called), BTreeSet::from_iter(steps));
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
