//! The project's task runner: `cargo xtask serve | build | test | setup | …`.
//!
//! This file parses the command line and dispatches each task to its module. Tasks that need the
//! shipped page are forwarded to the release tools in `xtask/release/`, which are compiled only
//! when they are needed.

mod browser_tests;
mod changed;
mod draft;
mod gate;
mod new_system;
mod packaging;
mod regenerate;
mod serve;
mod snapshot;
mod steps;
mod subjects;
mod trunk;
mod unit_tests;
mod watch;

use anyhow::{Result, ensure};
use clap::builder::PossibleValuesParser;
use clap::{Parser, Subcommand};
use std::process::ExitCode;
use xshell::cmd;
use xtask::project::{self, release_tools};
use xtask::{browser, costs, incremental, tools, words};

/// Share links of earlier versions, which seed the fuzzer.
const CORPUS: &str = "tests/corpus/links.txt";

/// Builds, serves and checks the project
#[derive(Parser)]
#[command(
    name = "cargo xtask",
    bin_name = "cargo xtask",
    disable_help_subcommand = true
)]
struct Cli {
    #[command(subcommand)]
    task: Task,
}

#[derive(Subcommand)]
enum Task {
    /// Serve a development build of the page on localhost
    Serve {
        /// The port; the first free one from 8080 on if left out
        #[arg(long)]
        port: Option<u16>,
        /// Rebuild the page and reload the browser when a source changes
        #[arg(long)]
        watch: bool,
        /// Serve the shipped page, which is small and fast but takes longer to build
        #[arg(long, conflicts_with = "watch")]
        release: bool,
    },
    /// Build the page into dist/, ready for any static host
    Build {
        /// Only the one file target/echo.html, a draft with the second system of the tests, and its SCORM packages
        #[arg(long)]
        echo: bool,
        /// Make a development build: one large module, mostly unoptimized
        #[arg(long, conflicts_with = "echo")]
        draft: bool,
        /// Where the site will be: adds the manual, a page for each preset, and pictures for previews of links
        #[arg(long, value_parser = url, conflicts_with_all = ["echo", "draft"])]
        url: Option<String>,
    },
    /// Add the manual, with its search, to the page in dist/
    Manual,
    /// Put what people download into release/: a site, one file, sums
    Release {
        /// Where the site will be, for pictures in previews of links
        #[arg(long, value_parser = url)]
        url: Option<String>,
    },
    /// Run the quick tier of checks, another tier, or the named ones
    Test {
        /// `changed`, for what differs from a commit; or steps, systems, or features of the page
        #[arg(value_parser = PossibleValuesParser::new(steps::names()))]
        names: Vec<String>,
        /// The commit with which `changed` compares; by default HEAD
        #[arg(long, value_name = "COMMIT")]
        since: Option<String>,
        /// Run what `.ci/run` adds to the quick tier: a part of the slow one
        #[arg(long, conflicts_with_all = ["names", "slow"])]
        gate: bool,
        /// Run the slow tier instead of the quick one
        #[arg(long, conflicts_with = "names")]
        slow: bool,
        /// Run the remaining steps after one has failed
        #[arg(long)]
        keep_going: bool,
    },
    /// Write a small system into core/systems/, and register it
    NewSystem {
        /// The system's name in scenarios and links: lower-case letters and digits
        name: String,
    },
    /// Rewrite what is generated from a system: goldens, the reference, stills and stored links
    Regenerate {
        /// The system that has changed
        #[arg(value_parser = PossibleValuesParser::new(subjects::systems()))]
        system: String,
    },
    /// Save every preset's report, exports and still; `diff -r` compares two such folders
    Snapshot { folder: std::path::PathBuf },
    /// Print what each check's last run took to compile and to run, and its long parts
    Costs,
    /// Run a command and record its cost; the steps of `test` run this
    #[command(hide = true)]
    Measure {
        step: String,
        name: Option<String>,
        #[arg(last = true)]
        command: Vec<String>,
    },
    /// Make the development build; `serve` runs this
    #[command(hide = true)]
    Draft {
        /// Keep the incremental cache for the next edit
        #[arg(long)]
        watch: bool,
        /// Build even if the page is current
        #[arg(long)]
        always: bool,
    },
    /// Complete a page that Trunk has built; Trunk.toml runs this
    #[command(hide = true)]
    TrunkHook,
    /// Get the tools that the others need, into this folder only
    Setup,
    /// Update the translation files from the page's texts
    Words,
    /// Take screenshots of the page's sizes, themes and states, for review
    Gallery,
    /// Make the manual's pictures in docs/pictures/ from the built page
    Pictures {
        /// File names without the extension; by default all
        names: Vec<String>,
    },
    /// Pack the command line into release/, and test the archive
    Archive(Rest),
    /// Regenerate the licence notices, after a change of dependencies
    Licences,
    /// Run one of the weekly checks
    Weekly(Rest),
    /// Publish on GitHub; the workflows run this
    Github(Rest),
    /// Measure the core
    Bench(Rest),
    /// Search random scenarios for violated properties
    Soak(Rest),
    /// Fuzz the reader of links and scenarios
    Fuzz(Rest),
}

/// Words for the program that is run
#[derive(clap::Args)]
#[command(disable_help_flag = true)]
struct Rest {
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    rest: Vec<String>,
}

impl Rest {
    /// Runs a task of the release tools with these arguments.
    fn forward(&self, task: &str) -> Result<()> {
        release_tools(
            [task]
                .into_iter()
                .chain(self.rest.iter().map(String::as_str)),
        )
    }
}

fn main() -> ExitCode {
    match costs::wrap_compiler().and_then(|()| run_task(Cli::parse().task)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("xtask: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// Returns whether a task is typically repeated after each edit, and so benefits from the
/// incremental cache.
fn is_for_editing(task: &Task) -> bool {
    match task {
        Task::Serve { watch, .. } | Task::Draft { watch, .. } => *watch,
        Task::Test { names, .. } => names.iter().any(|name| !steps::is_step(name)),
        Task::NewSystem { .. } | Task::Regenerate { .. } | Task::TrunkHook => true,
        _ => false,
    }
}

fn run_task(task: Task) -> Result<()> {
    if !is_for_editing(&task) {
        incremental::skip_unless_editing();
    }
    match task {
        Task::Serve {
            port,
            watch,
            release,
        } => serve::serve(port, watch, release),
        Task::Build { echo: true, .. } => release_tools(["echo"]),
        Task::Build { draft: true, .. } => {
            draft::build(&project::dist()).map(|()| println!("{}", draft::NOTICE))
        }
        Task::Build { url: Some(url), .. } => release_tools(["previews", &url]),
        Task::Build { .. } => release_tools(["build"]),
        Task::Manual => xtask::manual::add(&project::dist()),
        Task::Release { url } => release_tools(["downloads"].into_iter().chain(url.as_deref())),
        Task::Test {
            names,
            gate,
            slow,
            since,
            keep_going,
        } => {
            let chosen = chosen_steps(&names, gate, slow);
            ensure!(
                since.is_none() || chosen.contains(&changed::NAME),
                "--since applies only to `cargo xtask test changed`"
            );
            steps::test(&chosen, since.as_deref().unwrap_or("HEAD"), keep_going)
        }
        Task::NewSystem { name } => new_system::create(&name),
        Task::Regenerate { system } => regenerate::run(&system),
        Task::Snapshot { folder } => snapshot::save(&folder),
        Task::Costs => costs::print(&[]),
        Task::Measure {
            step,
            name,
            command,
        } => costs::measure(&step, name, &command),
        Task::Draft { always: true, .. } => draft::build(&draft::folder()),
        Task::Draft { .. } => draft::build_if_stale(),
        Task::TrunkHook => trunk::post_build(),
        Task::Setup => {
            tools::install_for_quick_tier()?;
            browser::install_for_slow_tier()?;
            trunk::install()
        }
        Task::Words => words::update(),
        Task::Gallery => browser_tests::gallery(),
        Task::Pictures { names } => browser_tests::pictures(&names),
        Task::Archive(rest) => rest.forward("archive"),
        Task::Licences => release_tools(["licences"]),
        Task::Weekly(rest) => rest.forward("weekly"),
        Task::Github(rest) => rest.forward("github"),
        Task::Bench(Rest { rest }) => browser_tests::bench(&rest),
        Task::Soak(Rest { rest }) => quorumscope(&["soak"], &rest),
        Task::Fuzz(Rest { rest }) => quorumscope(&["fuzz", "--corpus", CORPUS], &rest),
    }
}

/// Returns the named steps, or else the steps of the chosen tier.
fn chosen_steps(names: &[String], gate: bool, slow: bool) -> Vec<&str> {
    match names {
        [] if gate => steps::GATE.into(),
        [] if slow => steps::SLOW.into(),
        [] => steps::QUICK.into(),
        _ => names.iter().map(String::as_str).collect(),
    }
}

/// Runs a release build of the `quorumscope` CLI.
fn quorumscope(words: &[&str], rest: &[String]) -> Result<()> {
    let shell = project::shell()?;
    cmd!(
        shell,
        "cargo run --release --package quorumscope -- {words...} {rest...}"
    )
    .run()?;
    Ok(())
}

/// Validates a URL and gives it a trailing slash.
fn url(text: &str) -> Result<String> {
    let valid = text.starts_with("http") && !text.contains(['"', '<']);
    ensure!(valid, "must be like https://example.org/quorumscope/");
    Ok(format!("{}/", text.trim_end_matches('/')))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Option<Task> {
        let args = ["cargo xtask"].into_iter().chain(line.split_whitespace());
        Cli::try_parse_from(args).ok().map(|cli| cli.task)
    }

    #[test]
    fn the_release_url_is_validated_and_normalized() {
        let task = parse("release --url https://a.example/q");
        assert!(
            matches!(task, Some(Task::Release { url: Some(url) }) if url == "https://a.example/q/")
        );
        assert!(parse("release --url nowhere").is_none());
    }

    #[test]
    fn test_accepts_steps_systems_and_features() {
        let all = steps::names();
        let task = parse(&format!("test {}", all.join(" ")));
        assert!(matches!(task, Some(Task::Test { names, .. }) if names == all));
        let distinct: std::collections::BTreeSet<_> = all.iter().collect();
        assert_eq!(distinct.len(), all.len(), "a name has two meanings");
        assert!(parse("test").is_some() && parse("test fmt share").is_some());
        assert!(matches!(
            parse("test --slow"),
            Some(Task::Test { slow: true, .. })
        ));
        assert!(parse("test nonsense").is_none() && parse("test --gate --slow").is_none());
    }

    #[test]
    fn every_push_runs_the_quick_tier_and_the_gate() {
        for file in [".ci/run", ".github/workflows/ci.yml"] {
            let text = project::shell().unwrap().read_file(file).unwrap();
            let mut missing = [&steps::QUICK[..], &steps::GATE].concat();
            for (_, call) in text
                .lines()
                .filter_map(|line| line.split_once("cargo xtask "))
            {
                if let Task::Test {
                    names, gate, slow, ..
                } = parse(call).expect(call)
                {
                    missing.retain(|step| !chosen_steps(&names, gate, slow).contains(step));
                }
            }
            assert_eq!(missing, [""; 0], "{file}");
        }
    }

    #[test]
    fn soak_forwards_its_arguments() {
        let task = parse("soak --seeds 5 --help");
        assert!(
            matches!(task, Some(Task::Soak(Rest { rest })) if rest == ["--seeds", "5", "--help"])
        );
    }
}
