//! Checks that a lab rejects programs that do no work.
//!
//! The check submits three trivial programs: one stays silent, one refuses every request, and one
//! acknowledges every request and forgets it. If any of them passes, the lab's tests are too weak.

use super::Checker;
use crate::lesson::{Evaluation, Goal, Verdict};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::code::Code;
use quorumscope_engine::{t, text};
use quorumscope_export::source::{Position, SourceError};

/// The idle programs. Each entry has the program's reply to `body` as a JavaScript expression, and
/// the error to report if that program passes. `EMPTY` stands for what a read returns before any
/// update.
const IDLE: [(&str, &str); 3] = [
    (
        "undefined",
        text!("a program that stays silent passes this lab"),
    ),
    (
        "{ type: 'error', code: body.type === 'read' ? 20 : 22 }",
        text!("a program that refuses every request passes this lab"),
    ),
    (
        "{ type: body.type + '_ok', echo: null, id: dest, messages: [], value: body.value ?? EMPTY }",
        text!("a program that acknowledges every request and forgets it passes this lab"),
    ),
];

/// Returns the source of a program that answers every request with the expression `reply`.
fn program(reply: &str, given: &Scenario) -> String {
    let initial_value = match given.workload.name("type") {
        Some("g-set") => "[]",
        Some("g-counter" | "pn-counter") => "0",
        _ => "null",
    };
    let reply = reply.replace("EMPTY", initial_value);
    format!(
        "require('readline').createInterface({{ input: process.stdin }}).on('line', (line) => {{
  const {{ src, dest, body }} = JSON.parse(line);
  const reply = {reply};
  if (reply) console.log(JSON.stringify({{ dest: src, body: {{ ...reply, in_reply_to: body.msg_id }} }}));
}});"
    )
}

impl<R: AsyncFnMut(&mut Evaluation)> Checker<'_, R> {
    /// Submits each idle program in place of the learner's file, and reports an error if one
    /// passes.
    pub(super) async fn check_idle_programs(
        &mut self,
        at: Position,
        goal: &Goal,
        given: &Scenario,
    ) -> Result<(), SourceError> {
        let Some(starter) = given.code() else {
            return Ok(());
        };
        let file = goal
            .learners_file(&starter)
            .map_err(|message| at.refuse(message))?;
        for (index, (reply, error)) in IDLE.into_iter().enumerate() {
            let idle = Code::new(file, vec![(file.into(), program(reply, given))]);
            let attempt = given.with_code(&goal.program(&starter, &idle));
            let outcome = self
                .attempt(&attempt.map_err(|problem| at.with(problem))?)
                .await?;
            if matches!(outcome.verdict, Some(Verdict::Reached(_))) {
                self.fail(at.refuse(t(error)));
            }
            // The silent program violates liveness in every run that can check it. If liveness
            // stays unchecked, all runs are too short.
            if index == 0
                && outcome
                    .unchecked
                    .iter()
                    .any(|property| property == "progress")
            {
                self.fail(at.refuse(t!(
                    "no program can pass this lab, because no run lasts long enough after its faults to check liveness: raise until_ms"
                )));
            }
        }
        Ok(())
    }
}
