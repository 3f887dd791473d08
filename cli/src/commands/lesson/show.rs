//! `quorumscope lesson show`: prints a lesson as its learners will read it, or evaluates queries on
//! a step's runs.

use super::files;
use crate::commands::{Outcome, print, style, wildcards};
use quorumscope_course::lesson::{self, Evaluation, Figures, Step, Task};
use quorumscope_export::source::SourceError;
use std::process::ExitCode;
use std::rc::Rc;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// A lesson file, or - for standard input
    #[arg(value_parser = wildcards::one)]
    file: String,
    /// Print only the step with this number
    #[arg(long, value_name = "N")]
    step: Option<usize>,
    /// Print the value of this query instead of the text. Repeat the option for several queries
    #[arg(
        long,
        value_name = "QUERY",
        requires = "step",
        allow_hyphen_values = true
    )]
    query: Vec<String>,
}

impl Args {
    pub(super) fn perform(self) -> Outcome {
        let course = files::open(&self.file)?;
        let steps = course
            .lessons
            .iter()
            .flat_map(|entry| (1..).zip(&entry.lesson.steps));
        let steps = steps.filter(|(number, _)| self.step.is_none_or(|step| step == *number));
        let steps: Vec<_> = steps.collect();
        if steps.is_empty() {
            return Err(format!(
                "--step: the lesson has no step {}",
                self.step.unwrap_or(0)
            ));
        }
        for (number, step) in steps {
            let lines = self
                .lines(number, step)
                .map_err(|error| error.to_string())?;
            print(|out| {
                lines
                    .iter()
                    .try_for_each(|line| writeln!(out, "{}", style::plain(line)))
            })?;
        }
        Ok(ExitCode::SUCCESS)
    }

    /// Evaluates one step, and returns its text, answer and explanation, or the values of the
    /// queries.
    fn lines(&self, number: usize, step: &Rc<Step>) -> Result<Vec<String>, SourceError> {
        let mut evaluation = Evaluation::new(step, &step.scenarios()?);
        let given_outcome = evaluation.finish()?;
        if !self.query.is_empty() {
            let value = |query: &String| {
                evaluation
                    .query(query)
                    .map_err(|error| error.problem.into())
            };
            let values: Result<Vec<_>, SourceError> = self.query.iter().map(value).collect();
            return Ok(values?.concat());
        }
        // The question describes the runs as given, whereas the answer and the explanation describe
        // the solution.
        let solved_outcome = match step.solution()? {
            Some(solution) => Evaluation::of_attempt(step, &solution)?.finish()?,
            None => given_outcome.clone(),
        };
        let mut lines = vec![format!("{number}. {} ({})", step.title, step.task.name())];
        lines.push(format!(
            "   {}",
            step.question.plain(&given_outcome.figures)
        ));
        lines.extend(
            answer(step, &solved_outcome)
                .iter()
                .map(|line| format!("   {line}")),
        );
        if let Some(screen) = step.screen() {
            return Ok([lines, choices(step, screen)?, vec![String::new()]].concat());
        }
        lines.push(format!(
            "   {}",
            step.explanation.plain(&solved_outcome.figures)
        ));
        for exhibit in &solved_outcome.exhibits {
            let run = exhibit
                .run
                .map(|run| &step.runs[run].label)
                .filter(|label| !label.is_empty());
            let run = run.map(|label| format!(" ({label})")).unwrap_or_default();
            lines.push(format!(
                "   Shows {}{run}: {}",
                exhibit.label,
                exhibit.text()
            ));
        }
        if !step.runs.is_empty() {
            lines.push(format!(
                "   Starts at {} ms, stops at {} ms.",
                given_outcome.start.ms(),
                solved_outcome.stop.ms()
            ));
        }
        lines.retain(|line| !line.trim().is_empty());
        lines.push(String::new());
        Ok(lines)
    }
}

/// Returns one line for each choice of a step in the plain layout, with the result of that choice.
fn choices(step: &Rc<Step>, screen: &lesson::Screen) -> Result<Vec<String>, SourceError> {
    let given_scenario = &step.scenarios()?[0];
    let line = |choice| {
        let outcome = Evaluation::new(step, &step.scenarios_of_choice(choice)?).finish()?;
        let text = step.result_text(outcome.result).plain(&outcome.figures);
        let choice = screen.described(given_scenario, choice);
        let stop = outcome.stop.ms();
        Ok(format!("   [{choice}] Stops at {stop} ms. {text}"))
    };
    (0..screen.choice_count(given_scenario)).map(line).collect()
}

/// Returns the lines that list a step's options or give its computed answer.
fn answer(step: &Step, outcome: &lesson::Outcome) -> Vec<String> {
    match &step.task {
        Task::Choice(options) => {
            let line = |option: &lesson::Choice| {
                let [text, reply] =
                    [&option.text, &option.reply].map(|text| text.plain(&outcome.figures));
                let mark = if option.correct { 'x' } else { ' ' };
                let gap = if reply.is_empty() { "" } else { " > " };
                format!("[{mark}] {text}{gap}{reply}")
            };
            options.iter().map(line).collect()
        }
        Task::Number(number) => {
            let answer = outcome
                .number
                .map_or_else(|| "none".into(), Figures::number);
            vec![format!("Answer: {answer} {}", number.unit)]
        }
        Task::Point(_) => vec![format!("Events accepted: {}", outcome.accepted.len())],
        Task::Accusation(_) => outcome.ruling.as_ref().map_or_else(Vec::new, |ruling| {
            let [witnesses, culprits] = [&ruling.witnesses, &ruling.culprits]
                .map(|nodes| lesson::Accusation::written(nodes));
            vec![
                format!("Witnesses: {witnesses}"),
                format!("Answer: {culprits}"),
            ]
        }),
        _ => Vec::new(),
    }
}
