//! Correct and exactly-once output: the word counts are right, and no task is counted twice.

use super::super::super::{Settings, stages};
use super::super::settings;
use super::base_guarantee;
use crate::names::{block_in, task_in};
use quorumscope_engine::base::persistent_map::PersistentMap;
use quorumscope_engine::check::property::{CheckContext, Checker, ClaimFilter, Property, Witness};
use quorumscope_engine::declarations::wording::Declared;
use quorumscope_engine::model::protocol::Claim;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};
use std::rc::Rc;

pub(super) const COUNTS: Declared<Property> = Property::builder(text!("counts"))
    .title(text!("Correct output"))
    .description("The word counts that a client reads match its input file, despite any crashes.")
    .source("Dean & Ghemawat, MapReduce, OSDI 2004, section 3.3")
    .severity(10)
    .guarantee(base_guarantee)
    .claims(&[ClaimFilter::Answered])
    .checker(|scenario| {
        let settings = settings::read(&scenario.settings, &scenario.membership);
        Box::new(OutputChecker(Rc::new(settings)))
    })
    .violation(text!("Wrong output"));

pub(super) const COUNTED_ONCE: Property = Property::builder(text!("counted-once"))
    .title(text!("Exactly-once output"))
    .description(
        "The output of each reduce task of a job is committed at most once, however many attempts \
         ran.",
    )
    .source("Dean & Ghemawat, MapReduce, OSDI 2004, section 3.3")
    .severity(8)
    .guarantee(base_guarantee)
    .claims(&[ClaimFilter::Reached])
    .checker(|_| Box::new(CommitOnceChecker::default()));

/// Compares each result with the true counts of its input file.
#[derive(Clone, Debug)]
struct OutputChecker(Rc<Settings>);

impl Checker for OutputChecker {
    fn why_unchecked(&self) -> Option<String> {
        Some(t!("No client has read its job's output yet.").into())
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::Answered { op, result, .. } = claim else {
            return;
        };
        if self.0.input(*op).digest() != *result {
            let fields = Fields::new(&context.membership).node("who", context.node);
            context.breaks.push(Witness {
                at: context.now,
                nodes: vec![context.node],
                sequence: 0,
                values: vec![op.to_string()],
                says: say(
                    "{who} reads word counts that do not match its input file",
                    &fields,
                )
                .text,
            });
        }
    }
}

/// Checks that each reduce is committed only once, by recording the job and task of every commit.
#[derive(Clone, Debug, Default)]
struct CommitOnceChecker {
    committed: PersistentMap<(u64, u32), ()>,
}

impl Checker for CommitOnceChecker {
    fn why_unchecked(&self) -> Option<String> {
        Some(t!("No reduce task has finished yet.").into())
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::Reached {
            stage: stages::COMMITTED,
            label,
            ..
        } = claim
        else {
            return;
        };
        let (job, task) = task_in(label);
        let commits_before = self.committed.len();
        self.committed.get_or_insert_with((job, task), || ());
        // The map has not grown, so this task was already committed.
        if self.committed.len() == commits_before {
            let fields = Fields::new(&context.membership)
                .node("who", context.node)
                .number("round", task);
            context.breaks.push(Witness {
                at: context.now,
                nodes: vec![context.node],
                sequence: block_in(label),
                values: Vec::new(),
                says: say(
                    "{who} commits the output of reduce task {round} twice",
                    &fields,
                )
                .text,
            });
        }
    }
}
