//! The workflows run only on GitHub, so their text is checked here.

use quorumscope_tidy::{files, read, sources};
use std::collections::BTreeSet;

/// Returns the rest of each line that starts with `start`.
fn after<'a>(text: &'a str, start: &str) -> BTreeSet<&'a str> {
    let lines = text.lines().map(|line| line.trim_start_matches([' ', '-']));
    let found = BTreeSet::from_iter(lines.filter_map(|line| line.strip_prefix(start)));
    assert!(!found.is_empty(), "no line starts with {start}");
    found
}

#[test]
fn workflows_only_install_packages_and_call_tasks_on_pinned_runners() {
    for file in files(&[".github/workflows"]) {
        let text = read(&file);
        assert!(!text.contains("-latest"), "{file}: pin the runner");
        for command in after(&text, "run: ") {
            let programs = ["cargo xtask ", "sudo apt-get ", "shellcheck "];
            let allowed = programs.iter().any(|program| command.starts_with(program));
            assert!(allowed, "{file}: {command}");
        }
    }
}

#[test]
fn a_release_and_the_weekly_checks_run_the_slow_tier() {
    let workflow = |name| read(&format!(".github/workflows/{name}.yml"));
    assert!(after(&workflow("slow"), "run: ").contains("cargo xtask test --slow"));
    for name in ["release", "weekly"] {
        assert!(
            after(&workflow(name), "uses: ./.github/workflows/").contains("slow.yml"),
            "{name}"
        );
    }
}

/// Cargo skips tests by a part of their names, so a short entry would silently leave out many
/// tests.
#[test]
fn the_gate_skips_only_the_tests_that_it_names() {
    let gate = read("tests/gate.json");
    let (section, _) = gate.split_once("\"browser\"").unwrap();
    let entries = after(section, "\"")
        .into_iter()
        .filter(|entry| !entry.contains("\": "));
    let listed = BTreeSet::from_iter(entries.map(|entry| entry.trim_end_matches(['"', ','])));
    let all = sources(&["cli", "core", "tests/tests", "web"]);
    let ignored = all
        .iter()
        .flat_map(|source| source.text.split("#[ignore").skip(1));
    let names = ignored.filter_map(|rest| rest.split_once("fn ")?.1.split('(').next());
    let skipped = names.filter(|name| listed.iter().any(|entry| name.contains(entry)));
    assert_eq!(BTreeSet::from_iter(skipped), listed);
}

/// The weekly check reads one list, and the notices of a release come from the other.
#[test]
fn both_lists_of_licences_agree() {
    let deny = read("deny.toml");
    let allowed = deny.lines().filter_map(|line| {
        let (subject, licences) = line.split_once("allow = ")?;
        let name = subject.split('"').nth(1).unwrap_or_default();
        Some((name, licences.trim_end_matches([' ', '}', ','])))
    });
    let about = read("xtask/release/about.toml");
    let mut table = "";
    let accepted = about.lines().filter_map(|line| {
        if line.starts_with('[') {
            table = line.trim_matches(['[', ']']);
        }
        let (subject, licences) = line.split_once("accepted = ")?;
        Some((subject.strip_suffix('.').unwrap_or(table), licences))
    });
    let allowed = BTreeSet::from_iter(allowed);
    assert!(allowed.len() > 1);
    assert_eq!(allowed, BTreeSet::from_iter(accepted));
}
