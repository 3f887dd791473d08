//! The counts are right, whatever crashed, and no output of a task is in them twice.

use super::super::super::{Settings, stages};
use super::super::settings;
use super::believed;
use crate::pages::Pages;
use crate::promise::{Hearing, Hears, Judge, Promise, Witness};
use crate::protocol::Claim;
use crate::say::{Fields, say};
use crate::{t, text};
use std::rc::Rc;

pub(super) const COUNTS: Promise = Promise {
    name: text!("counts"),
    says: "The word counts that a client reads match its input file, despite any crashes.",
    source: "Dean & Ghemawat, MapReduce, OSDI 2004, section 3.3",
    gravity: 10,
    given: believed,
    hears: &[Hears::Answered],
    judge: |scenario| {
        let settings = settings::read(&scenario.settings, &scenario.cast);
        Box::new(Counts(Rc::new(settings)))
    },
};

pub(super) const COUNTED_ONCE: Promise = Promise {
    name: text!("counted-once"),
    says: "The output of each reduce task of a job is committed at most once, however many attempts ran.",
    source: "Dean & Ghemawat, MapReduce, OSDI 2004, section 3.3",
    gravity: 8,
    given: believed,
    hears: &[Hears::Reached],
    judge: |_| Box::new(Once::default()),
};

/// What the input files are made from.
#[derive(Clone, Debug)]
struct Counts(Rc<Settings>);

impl Judge for Counts {
    fn why_unchecked(&self) -> Option<String> {
        Some(t!("No client has read its job's output yet.").into())
    }

    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        let Claim::Answered { op, result, .. } = claim else {
            return;
        };
        if self.0.input(*op).digest() != *result {
            let fields = Fields::new(&hearing.cast).node("who", hearing.node);
            hearing.breaks.push(Witness {
                at: hearing.now,
                nodes: vec![hearing.node],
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

/// The reduces that counted, by job and task.
#[derive(Clone, Debug, Default)]
struct Once {
    counted: Pages<(u64, u32), ()>,
}

impl Judge for Once {
    fn why_unchecked(&self) -> Option<String> {
        Some(t!("No reduce task has finished yet.").into())
    }

    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        let Claim::Reached {
            stage: stages::COUNTED,
            label,
            ..
        } = claim
        else {
            return;
        };
        let before = self.counted.len();
        self.counted.get_or((label.digest, label.view), || ());
        if self.counted.len() == before {
            let fields = Fields::new(&hearing.cast)
                .node("who", hearing.node)
                .number("round", label.view);
            hearing.breaks.push(Witness {
                at: hearing.now,
                nodes: vec![hearing.node],
                sequence: label.sequence,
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
