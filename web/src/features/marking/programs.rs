//! Tests the programs of all submissions on the pool of workers, before any submission is marked.
//!
//! The programs are first collected by key, so that each distinct program is tested only once.

use super::job::{MarkingProgress, TimeSlicer};
use crate::browser::lab_tests::LabTests;
use quorumscope_course::gradebook::Marking;
use quorumscope_course::intake::Submission;
use quorumscope_course::lesson::lab_task::{Program, Report};
use quorumscope_course::lesson::{Evaluation, is_shortage};
use std::collections::BTreeMap;

/// The distinct programs that a marking needs, and their verdicts, by [`Program::key`].
#[derive(Default)]
pub(super) struct Programs {
    untested: BTreeMap<String, Program>,
    reports: BTreeMap<String, Report>,
}

impl Programs {
    /// Adds the programs of a submission to those that will be tested.
    pub(super) async fn collect(&mut self, marking: &mut Marking, submission: &Submission) {
        let note = async |evaluation: &mut Evaluation| {
            self.untested
                .extend(evaluation.program().map(|program| (program.key(), program)));
        };
        marking.test_programs(submission, note).await;
    }

    /// Tests all collected programs. Returns `None` if the job was cancelled.
    pub(super) async fn test(&mut self, slicer: &mut TimeSlicer<'_>) -> Option<()> {
        let (keys, programs): (Vec<_>, Vec<_>) =
            std::mem::take(&mut self.untested).into_iter().unzip();
        // Creating the tests fails if there is no program. The marking itself tests any program
        // that has no report.
        let Ok(mut tests) = LabTests::with_verdicts(&programs) else {
            return Some(());
        };
        let mut keys = keys.into_iter();
        while let Some(reports) = tests.reports().await {
            // The reports arrive in the order of the programs, so each batch takes the next keys.
            self.reports
                .extend(keys.by_ref().take(reports.len()).zip(reports));
            slicer
                .maybe_yield(MarkingProgress::Testing(self.reports.len(), programs.len()))
                .await?;
        }
        Some(())
    }

    /// Returns whether the device ran out of memory in one of the tests.
    pub(super) fn lacked_memory(&self) -> bool {
        let mut results = self
            .reports
            .values()
            .filter_map(|report| report.result.as_ref());
        results.any(|result| result.as_ref().is_err_and(is_shortage))
    }

    /// Gives `marking` the verdicts on a submission's programs.
    pub(super) async fn report(&self, marking: &mut Marking, submission: &Submission) {
        let adopt = async |evaluation: &mut Evaluation| {
            if let Some(report) = evaluation
                .program()
                .and_then(|program| self.reports.get(&program.key()))
            {
                evaluation.adopt(report);
            }
        };
        marking.test_programs(submission, adopt).await;
    }
}
