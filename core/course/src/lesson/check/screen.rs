//! Checks a step in the plain layout, where the learner picks one of a few choices and then sees a
//! result.
//!
//! The check plays every choice. Each choice must lead to a result, and each result should be
//! reachable by some choice.

use super::Checker;
use crate::lesson::{Evaluation, Screen};
use quorumscope_engine::base::json::quoted;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_export::source::SourceError;

impl<R: AsyncFnMut(&mut Evaluation)> Checker<'_, R> {
    /// Evaluates each choice of the screen, and reports failed claims, unreachable results and
    /// options that the step's layout cannot show.
    pub(super) async fn check_screen(
        &mut self,
        screen: &Screen,
        given: &Scenario,
    ) -> Result<(), SourceError> {
        let step = self.step;
        let mut reached_results = Vec::new();
        for choice in 0..screen.choice_count(given) {
            let scenarios = step.scenarios_of_choice(choice)?.into_iter();
            let scenarios: Vec<_> = scenarios.map(|scenario| self.reseeded(scenario)).collect();
            let mut evaluation = Evaluation::new(step, &scenarios);
            (self.run)(&mut evaluation).await;
            let outcome = evaluation.finish()?;
            let mut errors = [outcome.refuted, outcome.missing].concat();
            if outcome.result.is_none() && !screen.results.is_empty() {
                errors.push(step.at.refuse(t!("none of the results applies")));
            }
            if outcome.stop <= outcome.start && errors.is_empty() {
                let message = t!("the step starts at or after the moment where it stops");
                errors.push(step.at.refuse(message));
            }
            for mut error in errors {
                let choice = screen.described(given, choice);
                let problem = &error.problem.message;
                error.problem.message = if choice.is_empty() {
                    problem.clone()
                } else {
                    t!(
                        "with the choice {choice}: {problem}",
                        choice = quoted(&choice),
                        problem
                    )
                };
                self.fail(error);
            }
            reached_results.extend(outcome.result);
        }
        // Report the options that need the cards, if this step cannot use them.
        if !step.has_cards() {
            if step.beside().is_some() || !screen.addressed(given).is_empty() {
                let message = t!(
                    "a second run and \"choices: camps\" need the cards, which cannot show this step's system, faults or number of servers"
                );
                // Without cards, only the first choice of `camps` can be played.
                if step.beside().is_some() || screen.is_required {
                    self.fail(step.at.refuse(message));
                } else {
                    self.warn(step.at, message);
                }
            } else if !screen.details.is_empty() {
                self.warn(step.at, t!(
                    "remove \"cards\": this step has the ordinary stage, because the cards cannot show its system, faults or number of servers"
                ));
            }
        }
        // Report the results that no choice has led to.
        for (index, result) in screen.results.iter().enumerate() {
            let at = result.when.at();
            let message = t!("no choice leads to this result");
            if !reached_results.contains(&index) {
                if index == 0 && screen.is_required {
                    self.fail(at.refuse(message));
                } else {
                    self.warn(at, message);
                }
            }
        }
        Ok(())
    }
}
