//! `quorumscope lesson test`: the verdict of a lab's tests on a program of the system `own`.

mod attempt;
mod lab;

use crate::commands::progress::Progress;
use crate::commands::{Outcome, interrupt, print, style};
use quorumscope_core::course::lesson::lab_task::{self, FEEDBACK, Program, Report};
use quorumscope_core::course::lesson::{Goal, Step, Verdict};
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::systems::own::folder;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::rc::Rc;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// A built-in lab, named as for `new own --lab`; a lesson file or link; or - for standard input
    lab: String,
    /// The JavaScript file that the lab asks for, with those that it imports, or a folder; repeat it to add more
    #[arg(long, value_name = "FILE", required = true)]
    code: Vec<PathBuf>,
    /// The number or name of the step, if several are labs
    #[arg(long, value_name = "STEP")]
    step: Option<String>,
    /// If the program fails, write the failing scenario to this file, as JSON
    #[arg(long, value_name = "FILE")]
    output: Option<PathBuf>,
}

impl Args {
    pub(super) fn perform(self) -> Outcome {
        self.check_output()?;
        let step = lab::find(&self.lab, self.step.as_deref())?;
        let (attempt, main) = attempt::read(&step, &self.code)?;
        interrupt::watch();
        let report = test(&step, &attempt)?;
        let runs = report.finished_runs;
        let Some(result) = report.result else {
            eprintln!("Interrupted: the program has no verdict.");
            return Ok(interrupt::EXIT.into());
        };
        let outcome = result.map_err(|error| error.to_string())?;
        if let Some(Verdict::Reached(stars)) = outcome.verdict {
            let stars = stars.map_or_else(String::new, |it| format!(" Stars: {it} of 3."));
            print(|out| writeln!(out, "The program passes. Runs: {runs}.{stars}"))?;
            return Ok(ExitCode::SUCCESS);
        }
        let failure = outcome.failure.as_deref();
        let failure = failure.unwrap_or("The program misses the goal.");
        for line in main.with_path(failure).lines() {
            print(|out| writeln!(out, "{}", style::plain(line)))?;
        }
        for (_, clue) in &outcome.clues {
            print(|out| writeln!(out, "- {}", style::plain(&main.with_path(clue))))?;
        }
        match (&outcome.verdict, &self.output) {
            (Some(Verdict::FailedTest(run)), Some(path)) => save(run, path)?,
            (Some(_), None) => eprintln!("To save the failing scenario, add --output FILE."),
            _ => {}
        }
        if !report.is_final {
            eprintln!("Interrupted: a smaller failing run may exist.");
            return Ok(interrupt::EXIT.into());
        }
        Ok(ExitCode::from(1))
    }

    /// Refuses an output that would replace the lesson or a script.
    fn check_output(&self) -> Result<(), String> {
        let Some(output) = self.output.as_ref().and_then(|it| it.canonicalize().ok()) else {
            return Ok(());
        };
        let code = self.code.iter().map(PathBuf::as_path);
        let mut inputs = code
            .chain([Path::new(&self.lab)])
            .flat_map(fs::canonicalize);
        match folder::is_script(&output.to_string_lossy()) || inputs.any(|it| it == output) {
            true => Err("--output would replace a program or the lesson: name another file".into()),
            false => Ok(()),
        }
    }
}

/// The final report of the tests, or the last one before Ctrl-C.
fn test(step: &Rc<Step>, attempt: &Scenario) -> Result<Report, String> {
    let document = lab_task::document(&[Program::new(step, attempt)]);
    let task = lab_task::read(FEEDBACK, &document).map_err(|problem| problem.to_string())?;
    let planned = step.runs.len() + step.goal().map_or(0, Goal::search_runs) as usize;
    let (mut report, mut progress) = (Report::default(), Progress::new(true));
    let (mut number, mut job) = (0, task(0));
    while !report.is_final && !interrupt::requested() {
        if let Some(result) = job() {
            report = Report::from_value(&result);
            number += 1;
            job = task(number);
        }
        let runs = report.finished_runs;
        progress.show(|| match report.result {
            Some(_) if !report.is_final => (1.0, "Shrinking the failing run".into()),
            _ => (
                runs as f64 / planned as f64,
                format!("{runs} of {planned} runs"),
            ),
        });
    }
    Ok(report)
}

fn save(run: &Scenario, path: &Path) -> Result<(), String> {
    let name = style::plain(&path.display().to_string());
    fs::write(path, format!("{:#}\n", run.canonical()))
        .map_err(|error| format!("--output: {name}: {error}"))?;
    let quote = if name.contains(' ') { "\"" } else { "" };
    eprintln!(
        "Replay the failing scenario with `quorumscope run {quote}{name}{quote}`, or drop that file on the page."
    );
    Ok(())
}
