//! Keeps a run that one step hides hidden in the steps that inherit it.

use super::{Step, stored};
use crate::progress::Progress;
use quorumscope_engine::model::protocol::NodeId;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// An earlier step that hides the faults of an inherited run.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Secret {
    step: String,
    /// Whether not even an answer reveals them.
    withheld: bool,
    /// The node through which that step shows the run.
    #[serde(with = "stored::node")]
    pub through: Option<NodeId>,
}

impl Secret {
    /// Those of the `earlier` steps that have the runs of `step`, or the script of one of them.
    pub(super) fn inherited(step: &Step, earlier: &[Rc<Step>]) -> Vec<Self> {
        let block = |step: &Step| step.runs.first().map(|run| run.at);
        let is_model = |other: &Step| {
            let mut shown = step.runs.iter().filter(|run| !run.hidden);
            shown.any(|run| other.runs.iter().any(|model| run.has_script_of(model)))
        };
        let hides = |other: &&Rc<Step>| {
            other.has_own_secret() && (block(other) == block(step) || is_model(other))
        };
        let secret = |it: &Rc<Step>| Self {
            step: it.name.clone(),
            withheld: it.withheld,
            through: it.through,
        };
        earlier.iter().filter(hides).map(secret).collect()
    }
}

impl Step {
    const fn has_own_secret(&self) -> bool {
        self.through.is_some() || self.accusation().is_some()
    }

    /// Whether its run's faults are hidden until the learner answers it, or an earlier step with
    /// the same run.
    #[must_use]
    pub const fn hides_faults(&self) -> bool {
        self.has_own_secret() || !self.secrets.is_empty()
    }

    /// What an earlier step with the same run still hides from a learner with these answers.
    #[must_use]
    pub fn inherited_secret(&self, answers: &Progress) -> Option<&Secret> {
        let mut secrets = self.secrets.iter();
        secrets.find(|secret| secret.withheld || !answers.is_done(&secret.step))
    }
}
