//! `quorumscope lesson test`: runs a lab's tests on a program for the system `own`, as the page
//! does.
//!
//! If a test fails, the failing run is shrunk, and `--output` saves its scenario for replay. Ctrl-C
//! stops the tests and prints the result so far.

mod attempt;
mod lab;

use crate::commands::output::{Destination, Extent};
use crate::commands::progress::Progress;
use crate::commands::{Outcome, interrupt, print, style, wildcards};
use quorumscope_course::lesson::lab_task::{self, FEEDBACK, Program, Report};
use quorumscope_course::lesson::{Goal, Step, Verdict};
use quorumscope_engine::scenario::Scenario;
use quorumscope_systems::own::folder;
use std::path::PathBuf;
use std::process::ExitCode;
use std::rc::Rc;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// The name of a built-in lab (as for `new own --lab`), a lesson file, a lesson's link, or - for standard input
    #[arg(value_parser = wildcards::one)]
    lab: String,
    /// The JavaScript file that the lab asks for, or a folder with the program. Imported files are included. Repeat the option to add more files
    #[arg(long, value_name = "FILE", required = true)]
    code: Vec<PathBuf>,
    /// The number or name of the step to test, if the lesson has several labs
    #[arg(long, value_name = "STEP")]
    step: Option<String>,
    /// If the program fails, write the failing scenario to this file, as JSON
    #[arg(long, value_name = "FILE")]
    output: Option<PathBuf>,
}

impl Args {
    pub(super) fn perform(self) -> Outcome {
        let output = self.reserve_output()?;
        let outcome = self.judge(output.as_ref());
        if let Some(output) = output {
            save(&output, outcome.is_ok())?;
        }
        outcome
    }

    /// Tests the program, prints the verdict, and writes the failing scenario to `output`, if there
    /// is one.
    fn judge(&self, output: Option<&Destination>) -> Outcome {
        let step = lab::find(&self.lab, self.step.as_deref())?;
        let (attempt, main) = attempt::read(&step, &wildcards::all(&self.code))?;
        interrupt::watch();
        let report = test(&step, &attempt)?;
        let runs = report.finished_runs;
        let Some(result) = report.result else {
            eprintln!("Interrupted: the program has no verdict.");
            return Ok(interrupt::EXIT.into());
        };
        let outcome = result.map_err(|error| error.to_string())?;
        if let Some(Verdict::Reached(stars)) = outcome.verdict {
            let stars = stars.map_or_else(String::new, |stars| format!(" Stars: {stars} of 3."));
            print(|out| writeln!(out, "The program passes. Runs: {runs}.{stars}"))?;
            return Ok(ExitCode::SUCCESS);
        }
        // The program has failed. Print the reason and the clues, and save the failing scenario.
        let failure = outcome.failure.as_deref();
        let failure = failure.unwrap_or("The program misses the goal.");
        for line in main.with_path(failure).lines() {
            print(|out| writeln!(out, "{}", style::plain(line)))?;
        }
        for (_, clue) in &outcome.clues {
            print(|out| writeln!(out, "- {}", style::plain(&main.with_path(clue))))?;
        }
        match (&outcome.verdict, output) {
            (Some(Verdict::FailedTest(run)), Some(output)) => {
                output.write(&format!("{:#}\n", run.canonical()))?;
            }
            (Some(_), None) => eprintln!("To save the failing scenario, add --output FILE."),
            _ => {}
        }
        if !report.is_final {
            eprintln!("Interrupted: a smaller failing run may exist.");
            return Ok(interrupt::EXIT.into());
        }
        Ok(ExitCode::from(1))
    }

    /// Reserves the file for the failing scenario. Refuses to replace any script, even one that is
    /// not part of the program.
    fn reserve_output(&self) -> Result<Option<Destination>, String> {
        let existing = self
            .output
            .as_ref()
            .and_then(|path| path.canonicalize().ok());
        if existing.is_some_and(|path| folder::is_script(&path.to_string_lossy())) {
            return Err("--output would replace a program: name another file".into());
        }
        self.output.as_deref().map(Destination::reserve).transpose()
    }
}

/// Runs the tests, and returns their final report, or the last report before Ctrl-C.
fn test(step: &Rc<Step>, attempt: &Scenario) -> Result<Report, String> {
    let document = lab_task::document(&[Program::new(step, attempt)]);
    let task = lab_task::read(FEEDBACK, &document).map_err(|problem| problem.to_string())?;
    let planned_runs = step.runs.len() + step.goal().map_or(0, Goal::search_runs) as usize;
    let mut report = Report::default();
    let mut progress = Progress::new(true);
    let mut job_number = 0;
    let mut job = task(0);
    while !report.is_final && !interrupt::requested() {
        // Each call advances the job. A finished job yields the report so far, and the next job
        // continues the tests.
        if let Some(result) = job() {
            report = Report::from_value(&result);
            job_number += 1;
            job = task(job_number);
        }
        let finished_runs = report.finished_runs;
        progress.show(|| match report.result {
            Some(_) if !report.is_final => (1.0, "Shrinking the failing run".into()),
            _ => (
                finished_runs as f64 / planned_runs as f64,
                format!("{finished_runs} of {planned_runs} runs"),
            ),
        });
    }
    Ok(report)
}

/// Finishes the output file, and says how to replay the scenario if the file was saved.
fn save(output: &Destination, has_verdict: bool) -> Result<(), String> {
    let extent = if !has_verdict {
        Extent::Missing
    } else if interrupt::requested() {
        Extent::Partial
    } else {
        Extent::Whole
    };
    if !output.finish(extent)? {
        return Ok(());
    }
    let name = style::plain(&output.path().display().to_string());
    let quote = if name.contains(' ') { "\"" } else { "" };
    eprintln!(
        "Replay the failing scenario with `quorumscope run {quote}{name}{quote}`, or drop that file on the page."
    );
    Ok(())
}
