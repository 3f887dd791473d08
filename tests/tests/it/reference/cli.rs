//! Generates `docs/reference/cli.md` from the clap definition and the registry of export formats.

use super::markdown::{banner, blocks, code, codes, fill, plain, table};
use super::{assert_current, specs};
use clap::builder::PossibleValue;
use clap::{Arg, Command};
use quorumscope::commands::definition;
use quorumscope_course::code::Finding;
use quorumscope_export::{self as export, Format};
use quorumscope_systems as systems;

const TEMPLATE: &str = include_str!("cli.md.in");

pub(super) fn page() -> String {
    let mut program = definition();
    program.build();
    let commands = program.get_subcommands();
    let commands: Vec<&Command> = commands.filter(|one| one.get_name() != "help").collect();
    // A command with prose of its own has a placeholder in the template; the others follow.
    let (placed, others): (Vec<&Command>, Vec<&Command>) = commands
        .iter()
        .partition(|one| TEMPLATE.contains(&format!("{{{{{}}}}}", one.get_name())));
    let mut parts = vec![
        ("overview", overview(&commands)),
        ("statuses", statuses(&program)),
        ("formats", formats()),
        ("findings", findings()),
        ("other commands", others.into_iter().map(section).collect()),
    ];
    parts.extend(placed.into_iter().map(|one| (one.get_name(), section(one))));
    banner("This page is generated from cli/src/ and tests/tests/it/reference/cli.md.in")
        + &fill(TEMPLATE, &parts)
}

fn help(text: Option<&impl ToString>) -> String {
    plain(&text.map(ToString::to_string).unwrap_or_default())
}

fn overview(commands: &[&Command]) -> String {
    let row = |one: &&Command| {
        let link = format!("[`{0}`](#{0})", one.get_name());
        [link, help(one.get_about())]
    };
    table(["command", "purpose"], commands.iter().map(row))
}

/// Returns a table of the exit statuses that are listed at the end of `--help`.
fn statuses(program: &Command) -> String {
    let text = help(program.get_after_help());
    let rows = text.lines().filter_map(|line| line.trim().split_once("  "));
    let rows = rows.map(|(status, meaning)| [status.into(), meaning.into()]);
    table(["status", "meaning"], rows)
}

fn section(command: &Command) -> String {
    let name = command.get_name();
    let about = help(command.get_about());
    let usage = command.clone().render_usage().to_string();
    let usage = usage.trim_start_matches("Usage: ");
    if command.has_subcommands() {
        let inner = command
            .get_subcommands()
            .filter(|one| one.get_name() != "help");
        let nested = |one| section(one).replacen("## `", &format!("### `{name} "), 1);
        let inner: String = inner.map(nested).collect();
        return format!(
            "## `{name}`\n\n{about}. See [Writing lessons](../guides/lessons.md).\n\n{inner}"
        );
    }
    let arguments = command
        .get_arguments()
        .filter(|arg| arg.get_id() != "help" && !arg.is_hide_set());
    let table = table(["argument", "default", "meaning"], arguments.map(argument));
    format!("## `{name}`\n\n{about}.\n\n```text\n{usage}\n```\n\n{table}")
}

fn argument(arg: &Arg) -> [String; 3] {
    let shown = arg.get_action().takes_values() && !arg.is_hide_default_value_set();
    let defaults = arg.get_default_values().iter().filter(|_| shown);
    let defaults: Vec<_> = defaults.map(|value| value.to_string_lossy()).collect();
    let default = if !defaults.is_empty() {
        code(defaults.join(","))
    } else if arg.is_required_set() {
        "**required**".into()
    } else {
        String::new()
    };
    let meaning = format!("{}.{}", help(arg.get_help()), possible_values(arg));
    [code(arg), default, meaning]
}

fn possible_values(arg: &Arg) -> String {
    let mut values = arg.get_possible_values();
    // Other tests register systems of their own in this process. A lab may have the same name.
    let is_lab = arg.get_id() == "lab";
    values.retain(|value| {
        let name = value.get_name();
        is_lab || systems::find(name).is_none() || specs().any(|spec| spec.name == name)
    });
    if values.is_empty() || arg.is_hide_possible_values_set() {
        return String::new();
    }
    if values.iter().all(|value| value.get_help().is_none()) {
        let names = codes(values.iter().map(PossibleValue::get_name));
        return format!(" One of {names}.");
    }
    let line =
        |value: &PossibleValue| format!("<br>`{}`: {}.", value.get_name(), help(value.get_help()));
    values.iter().map(line).collect()
}

fn formats() -> String {
    let row = |format: &&Format| {
        let extension = code(format!(".{}", format.extension));
        let title = plain(format.title);
        let says = plain(format.description);
        [code(format.name), title, extension, says]
    };
    let head = ["format", "label", "extension", "contents"];
    table(head, export::ALL.iter().map(row))
}

fn findings() -> String {
    let rows = [
        (
            Finding::Reproduced(None),
            "The run reaches the goal, or confirms the answer to a question that varies.",
        ),
        (
            Finding::OtherSeed,
            "The run reaches the goal, but not with this student's seed. Exit status 1.",
        ),
        (
            Finding::NotReproduced,
            "The run misses the goal, or shows that an answer is wrong although the code claims that it is right. Exit status 1.",
        ),
        (
            Finding::OtherVersion,
            "The run misses the goal, but another version of Quorumscope made the run or the code. `--gradebook` leaves this student out, unless you add `--import-other-versions`.",
        ),
        (
            Finding::Claimed,
            "The step is a prediction, or a goal that was submitted without its run, so there is nothing to replay.",
        ),
        (
            Finding::Unknown,
            "Neither the course nor a `--lesson` has such a step.",
        ),
    ];
    let rows = rows.map(|(finding, meaning)| [code(finding.name()), meaning.into()]);
    table(["result", "meaning"], rows)
}

#[test]
fn the_page_is_current() {
    assert_current("docs/reference/cli.md", &page());
}

#[test]
fn every_example_is_a_valid_command_line() {
    let page = page();
    let lines = blocks(&page, "sh").flat_map(str::lines);
    let calls: Vec<&str> = lines
        .filter(|line| line.starts_with("quorumscope "))
        .collect();
    assert!(!calls.is_empty());
    for call in calls {
        let words = call
            .split(' ')
            .take_while(|word| !["<", ">"].contains(word));
        let parsed = definition().try_get_matches_from(words.map(|word| word.trim_matches('"')));
        assert!(parsed.is_ok(), "{call}: {:?}", parsed.err());
    }
}
