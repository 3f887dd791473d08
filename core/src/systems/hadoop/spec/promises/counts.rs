//! The counts are right, whatever crashed, and no output of a task is in them twice.

use super::super::super::{content, stages};
use super::super::settings;
use super::believed;
use crate::pages::Pages;
use crate::promise::{Hearing, Hears, Judge, Promise, Witness};
use crate::protocol::Claim;
use crate::say::{Fields, say};
use crate::text;

pub(super) const COUNTS: Promise = Promise {
    name: text!("counts"),
    says: "The word counts that a client reads match its input file, despite any crashes.",
    source: "Dean & Ghemawat, MapReduce, OSDI 2004, section 3.3",
    gravity: 10,
    given: believed,
    hears: &[Hears::Answered],
    judge: |scenario| {
        let settings = settings::read(&scenario.settings, &scenario.cast);
        Box::new(Counts {
            blocks: settings.blocks,
            words: settings.words,
        })
    },
};

pub(super) const COUNTED_ONCE: Promise = Promise {
    name: text!("counted-once"),
    says: "The output of each task is committed only once, however many attempts ran.",
    source: "Dean & Ghemawat, MapReduce, OSDI 2004, section 3.3",
    gravity: 8,
    given: believed,
    hears: &[Hears::Reached],
    judge: |_| Box::new(Once::default()),
};

/// How much a text is.
#[derive(Clone, Debug)]
struct Counts {
    blocks: u32,
    words: u32,
}

impl Judge for Counts {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        let Claim::Answered { op, result, .. } = claim else {
            return;
        };
        let truth = content::truth(*op, self.blocks, self.words);
        if content::digest(&truth) != *result {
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
