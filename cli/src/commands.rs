//! Parses the command line and dispatches to the commands.
//!
//! Each command has its own module, with a struct for its options and a `perform` method that
//! returns the exit status or an error. The options `--output` and `--encoding` are shared, so they
//! are added to the commands here and applied around `perform`. Invalid input prints one line on
//! standard error and exits with status 2.

/// Shadows the standard macro in every command, because that one panics on a closed pipe.
macro_rules! eprintln {
    ($($argument:tt)*) => { anstream::eprintln!($($argument)*) };
}

mod chapters;
mod check;
mod compare;
mod describe;
mod encoding;
mod export;
mod failures;
mod figures;
mod file;
mod fuzz;
mod input;
mod interrupt;
mod lesson;
mod limits;
mod link;
mod manual;
mod new;
mod output;
mod presets;
mod progress;
mod run;
mod runner;
mod schema;
mod search;
mod soak;
mod style;
mod sweep;
mod system;
mod wildcards;
mod workers;

use clap::error::ErrorKind;
use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use output::print;
use std::process::ExitCode;

/// A command's exit status, or the error message for invalid input.
pub(crate) type Outcome = Result<ExitCode, String>;

const STATUS: &str = "Exit status:
  0  the run ended, and no property was violated
  1  the command found a failure. `run`, `search`, `soak`, `fuzz`: a property was violated. `check`: a submitted run misses its goal or has somebody else's seed. `lesson check`: a lesson has an error. `figures --check`: a picture is outdated or cannot be compared. `lesson variants`: a question has no answer in some student's run. `lesson test`: the program fails the lab
  2  the input was rejected, and standard error says why. `check` still marks the codes that it can read, and `figures` still draws the valid figures
  3  a limit was reached: the run was refused or stopped because it exceeds `--max-events` or `--max-memory`, the machine has too little memory for a user's program, or `search` could not finish a single run in the time allowed
  130  Ctrl-C interrupted `search`, `sweep`, `check` or `lesson test`, and the command printed its partial result";

/// The default layout of the help, with the first steps after the summary.
const HELP: &str = "{about}

To start, write a scenario and run it:
  quorumscope new raft --output raft.yaml
  quorumscope run raft.yaml

{usage-heading} {usage}

{all-args}{after-help}";

/// Simulates distributed systems and checks their properties.
#[derive(Parser)]
#[command(name = "quorumscope", bin_name = "quorumscope", version, after_help = STATUS)]
#[command(help_template = HELP)]
#[command(arg_required_else_help = true, subcommand_required = true)]
pub(crate) struct Cli {
    #[command(subcommand)]
    pub(crate) command: Command,
}

#[derive(Subcommand)]
pub(crate) enum Command {
    /// Run a scenario. Prints a summary on a terminal, and a JSON report into a pipe or a file
    Run(run::Args),
    /// Print a commented starter scenario for a system
    New(new::Args),
    /// List the presets, which are the ready-made scenarios
    Presets(presets::Args),
    /// List the chapters of the course
    Chapters(chapters::Args),
    /// Write and check lessons, which are Markdown files with runs and questions
    #[command(subcommand)]
    Lesson(lesson::LessonCommand),
    /// Mark students' result codes by replaying their runs
    Check(check::Args),
    /// Describe a system: the fields that its scenarios accept, its properties and its rules
    Describe(describe::Args),
    /// Print the JSON Schema of scenario files, for completion and checks in an editor
    Schema(schema::Args),
    /// Compare what a decision and a failed leader cost in each consensus system, by cluster size
    Compare(compare::Args),
    /// Make one node fail in each possible way, and print a table of the results
    Failures(failures::Args),
    /// Export a whole run or a time range as a diagram, a picture or data
    Export(export::Args),
    /// Create or update the preview images of the figures in Markdown notes
    Figures(figures::Args),
    /// Print a link that contains a scenario and the first digits of its trace hash
    Link(link::Args),
    /// Search for a run that violates a property, and print a simplified scenario that reproduces it
    Search(search::Args),
    /// Run a scenario for many values of some fields, and print a table or a chart
    Sweep(sweep::Args),
    /// Run random scenarios, and print the first scenario that fails
    Soak(soak::Args),
    /// Fuzz the link and scenario parsers, and print the first input that fails
    Fuzz(fuzz::Args),
    /// Print a shell completion script
    Completions(manual::Completions),
    /// Print the manual page of this program, or of one of its commands
    Man(manual::Man),
}

impl Command {
    fn perform(self, allocated: fn() -> usize) -> Outcome {
        match self {
            Self::Run(args) => args.perform(allocated),
            Self::New(args) => args.perform(),
            Self::Presets(args) => args.perform(),
            Self::Chapters(args) => args.perform(),
            Self::Lesson(command) => command.perform(),
            Self::Check(args) => args.perform(),
            Self::Schema(args) => args.perform(),
            Self::Compare(args) => args.perform(allocated),
            Self::Failures(args) => args.perform(),
            Self::Describe(args) => args.perform(),
            Self::Export(args) => args.perform(allocated),
            Self::Figures(args) => args.perform(allocated),
            Self::Link(args) => args.perform(allocated),
            Self::Search(args) => args.perform(),
            Self::Sweep(args) => args.perform(),
            Self::Soak(args) => args.perform(),
            Self::Fuzz(args) => args.perform(allocated),
            Self::Completions(args) => args.perform(),
            Self::Man(args) => args.perform(),
        }
    }
}

/// Returns the definition of every command and argument. `docs/reference/cli.md` is generated from
/// this definition.
#[must_use]
pub fn definition() -> clap::Command {
    output::with_flag(encoding::with_flag(Cli::command()))
}

/// Parses the process's arguments and runs the command that they name.
///
/// `allocated` returns the bytes in use on the heap, which only the binary's allocator can count.
pub fn run(allocated: fn() -> usize) -> ExitCode {
    quorumscope_sandbox::on_shortage(limits::exit_without_memory);
    let outcome = match definition().try_get_matches() {
        Ok(matches) => {
            // The shared options belong to the innermost subcommand, such as `check` in
            // `lesson check`.
            let mut name = "";
            let mut arguments = &matches;
            while let Some(subcommand) = arguments.subcommand() {
                (name, arguments) = subcommand;
            }
            // The author edits a starter file afterwards, so `new` never overwrites an existing
            // file.
            output::redirect(arguments, name != "new", || {
                let cli = Cli::from_arg_matches(&matches);
                let cli = cli.map_err(|error| in_one_line(&error.to_string()))?;
                encoding::apply(arguments, || cli.command.perform(allocated))
            })
        }
        Err(error) => match error.kind() {
            ErrorKind::DisplayHelp
            | ErrorKind::DisplayVersion
            | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => error.exit(),
            _ => Err(in_one_line(&error.to_string())),
        },
    };
    outcome.unwrap_or_else(|refusal| {
        eprintln!("{}", style::refusal(&refusal));
        ExitCode::from(2)
    })
}

/// Condenses the argument parser's error message to one line, without the usage text.
fn in_one_line(message: &str) -> String {
    let lines = message.lines().map(str::trim);
    let before_usage = lines.take_while(|line| {
        !line.starts_with("Usage:") && !line.starts_with("For more information")
    });
    let message_lines: Vec<&str> = before_usage.filter(|line| !line.is_empty()).collect();
    message_lines
        .join(" ")
        .trim_start_matches("error: ")
        .to_owned()
}
