//! Implements `--encoding`, which names the encoding of input files that are not Unicode.
//!
//! The option is added to every command that reads text files. While such a command runs, the
//! chosen encoding is installed for the code that decodes its input.

use clap::{Arg, ArgMatches, Command};
use encoding_rs::Encoding;
use quorumscope_export::source::{self, NamedEncoding};
use std::rc::Rc;

const ID: &str = "encoding";

/// The commands that read no text file.
const WITHOUT_INPUT: [&str; 10] = [
    "new",
    "presets",
    "chapters",
    "describe",
    "schema",
    "compare",
    "soak",
    "fuzz",
    "completions",
    "man",
];

/// Adds the flag to a command, or to each of its subcommands.
pub(super) fn with_flag(command: Command) -> Command {
    if command.has_subcommands() {
        return command.mut_subcommands(with_flag);
    }
    if WITHOUT_INPUT.contains(&command.get_name()) {
        return command;
    }
    let parse_label = |label: &str| {
        Encoding::for_label_no_replacement(label.as_bytes())
            .ok_or("must be a name such as windows-1250, iso-8859-2 or shift_jis")
    };
    let flag = Arg::new(ID)
        .long(ID)
        .value_name("NAME")
        .value_parser(parse_label);
    command
        .arg(flag.help("The encoding of the input files that are not UTF-8, such as windows-1250"))
}

/// Performs a command with the encoding that its arguments name.
pub(super) fn apply<T>(arguments: &ArgMatches, perform: impl FnOnce() -> T) -> T {
    let encoding = arguments
        .try_get_one::<&'static Encoding>(ID)
        .ok()
        .flatten();
    source::with_encoding(Rc::new(Flag(encoding.copied())), perform)
}

/// The value of `--encoding`, or `None` if the option was not given.
struct Flag(Option<&'static Encoding>);

impl NamedEncoding for Flag {
    fn decode(&self, bytes: &[u8]) -> Option<String> {
        let text = self
            .0?
            .decode_without_bom_handling_and_without_replacement(bytes)?;
        Some(text.into())
    }

    fn ask(&self, message: String, _: &[u8]) -> String {
        match self.0 {
            Some(encoding) => format!("{message}; it is not {} either", encoding.name()),
            None => format!("{message}, or name its encoding, as in --encoding windows-1250"),
        }
    }
}
