//! The commands, one per file. Invalid input prints one line on standard error and exits with
//! status 2.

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
  1  a property was violated (`run`, `search`, `soak` and `fuzz` only), a submitted run misses its goal or has somebody else's seed (`check`), a lesson has an error (`lesson check`), a picture is outdated or cannot be compared (`figures --check`), a student's run has no answer (`lesson variants`), or a program fails a lab (`lesson test`)
  2  the input was rejected; the reason is on standard error. `check` still marks all that it can read, and `figures` draws the other figures
  3  the run exceeds `--max-events` or `--max-memory`: it was refused or stopped. Or the machine has no memory for a user's program, or `search` finished no run in its time
  130  Ctrl-C interrupted `search`, `sweep`, `check` or `lesson test`, which printed its result so far";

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
    /// Run a scenario and print a summary on a terminal, or else its report as JSON
    Run(run::Args),
    /// Print a commented starter scenario for a system
    New(new::Args),
    /// List the presets: the named scenarios
    Presets(presets::Args),
    /// List the chapters of the course
    Chapters(chapters::Args),
    /// Write and check lessons: Markdown files with runs and questions
    #[command(subcommand)]
    Lesson(lesson::Command),
    /// Mark students' result codes by replaying their runs
    Check(check::Args),
    /// Describe a system: what its scenarios can contain, and its properties and rules
    Describe(describe::Args),
    /// Print the JSON Schema of scenario files, for completion and checks in an editor
    Schema(schema::Args),
    /// Compare the consensus systems by cluster size: the cost of a decision, and of a failed leader
    Compare(compare::Args),
    /// Make one node fail in every way, and print a table of what became of each run
    Failures(failures::Args),
    /// Export a run, or a time range of it
    Export(export::Args),
    /// Write or refresh the pictures of the figures in Markdown notes
    Figures(figures::Args),
    /// Print a link that contains a scenario and the first digits of its trace hash
    Link(link::Args),
    /// Search for a run that violates a property, then shrink and print it
    Search(search::Args),
    /// Run a scenario for many values of some fields, and print a table or a chart
    Sweep(sweep::Args),
    /// Run random scenarios and print the first that fails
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

/// The definition of every command and argument, from which `docs/reference/cli.md` is generated.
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
            let mut name = "";
            let mut arguments = &matches;
            while let Some(inner) = arguments.subcommand() {
                (name, arguments) = inner;
            }
            // A starter file is what its author then edits, so it never takes the place of one.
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

/// The argument parser's error on one line, without the usage text.
fn in_one_line(said: &str) -> String {
    let lines = said.lines().map(str::trim);
    let told = lines.take_while(|line| {
        !line.starts_with("Usage:") && !line.starts_with("For more information")
    });
    let words: Vec<&str> = told.filter(|line| !line.is_empty()).collect();
    words.join(" ").trim_start_matches("error: ").to_owned()
}
