//! Tests that the commands, arguments and values of released versions still exist.

use clap::{Arg, Command};
use std::collections::BTreeSet;

const RELEASED: &str = concat!(
    include_str!("../../../tests/compat/31932ce7-cli.txt"),
    include_str!("../../../tests/compat/61c40a94-cli.txt"),
    include_str!("../../../tests/compat/8d90683e-cli.txt"),
    include_str!("../../../tests/compat/134da9d0-cli.txt"),
    include_str!("../../../tests/compat/a55166d2-cli.txt"),
    include_str!("../../../tests/compat/9aa1dd59-cli.txt"),
    include_str!("../../../tests/compat/c1307391-cli.txt"),
    include_str!("../../../tests/compat/f119f348-cli.txt"),
    include_str!("../../../tests/compat/0e90cf55-cli.txt"),
);

/// Returns every spelling of an argument: its position or its flags, with `=` if it takes a value.
fn spellings(arg: &Arg) -> Vec<String> {
    let longs = arg.get_all_aliases().into_iter().flatten();
    let shorts = arg.get_all_short_aliases().into_iter().flatten();
    let takes_value = arg.get_action().takes_values();
    (longs.chain(arg.get_long()).map(|long| format!("--{long}")))
        .chain(
            shorts
                .chain(arg.get_short())
                .map(|letter| format!("-{letter}")),
        )
        .chain(arg.get_index().map(|index| index.to_string()))
        .map(|name| if takes_value { name + "=" } else { name })
        .collect()
}

/// Adds what `command` and its subcommands accept, as pairs of a line's subject and one word.
fn collect(command: &Command, path: &str, accepted: &mut BTreeSet<(String, String)>) {
    for arg in command.get_arguments() {
        for spelling in spellings(arg) {
            for value in arg.get_possible_values() {
                let names = value.get_name_and_aliases();
                accepted.extend(names.map(|name| (format!("{path} {spelling}"), name.into())));
            }
            accepted.insert((path.into(), spelling));
        }
    }
    for subcommand in command.get_subcommands() {
        for name in subcommand.get_all_aliases().chain([subcommand.get_name()]) {
            accepted.insert((path.into(), name.into()));
            collect(subcommand, &format!("{path} {name}"), accepted);
        }
    }
}

#[test]
fn released_commands_flags_and_values_still_exist() {
    let mut command = quorumscope::commands::definition();
    command.build();
    let mut accepted = BTreeSet::new();
    collect(&command, "quorumscope", &mut accepted);
    let mut missing = Vec::new();
    for line in RELEASED.lines().filter(|line| !line.starts_with('#')) {
        let (subject, words) = line.split_once(": ").expect("a colon in every line");
        let pairs = words.split(' ').map(|word| (subject.into(), word.into()));
        missing.extend(pairs.filter(|pair| !accepted.contains(pair)));
    }
    assert!(missing.is_empty(), "no longer accepted: {missing:?}");
}
