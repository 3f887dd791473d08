//! Keeps the faults that one step hides from being revealed by a later step with the same run.
//!
//! An accusation, or a step that shows a run through the eyes of one node, hides the run's faults
//! until the learner answers. A later step may reuse that run or its script. Such a step therefore
//! inherits a [`Secret`], and hides the faults too until the earlier step is answered.

use super::{Step, stored};
use crate::progress::Progress;
use quorumscope_engine::model::protocol::NodeId;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// An earlier step that hides the faults of an inherited run.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Secret {
    step: String,
    /// Whether the faults stay hidden even after an answer, because the answer key is withheld.
    withheld: bool,
    /// The node through whose eyes the earlier step shows the run, if any.
    #[serde(with = "stored::node")]
    pub through: Option<NodeId>,
}

impl Secret {
    /// Returns a secret for each of the `earlier` steps that hides its faults, and that shares its
    /// runs or the script of a shown run with `step`.
    pub(super) fn inherited(step: &Step, earlier: &[Rc<Step>]) -> Vec<Self> {
        // Two steps have the same runs if their first runs stand at the same position in the file.
        let block = |step: &Step| step.runs.first().map(|run| run.at);
        let is_model = |other: &Step| {
            let mut shown = step.runs.iter().filter(|run| !run.hidden);
            shown.any(|run| other.runs.iter().any(|model| run.has_script_of(model)))
        };
        let hides = |other: &&Rc<Step>| {
            other.has_own_secret() && (block(other) == block(step) || is_model(other))
        };
        let secret = |earlier_step: &Rc<Step>| Self {
            step: earlier_step.name.clone(),
            withheld: earlier_step.withheld,
            through: earlier_step.through,
        };
        earlier.iter().filter(hides).map(secret).collect()
    }
}

impl Step {
    const fn has_own_secret(&self) -> bool {
        self.through.is_some() || self.accusation().is_some()
    }

    /// Returns whether the run's faults are hidden until the learner answers this step, or an
    /// earlier step with the same run.
    #[must_use]
    pub const fn hides_faults(&self) -> bool {
        self.has_own_secret() || !self.secrets.is_empty()
    }

    /// Returns a secret that an earlier step with the same run still keeps from a learner with
    /// these answers.
    #[must_use]
    pub fn inherited_secret(&self, answers: &Progress) -> Option<&Secret> {
        let mut secrets = self.secrets.iter();
        secrets.find(|secret| secret.withheld || !answers.is_done(&secret.step))
    }
}
