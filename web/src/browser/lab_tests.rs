//! Tests students' programs against their labs, on the pool of Web Workers.
//!
//! A test either gives feedback on one program, with a report after each run, or gives one final
//! verdict for each of several programs.

use super::pool::{Pool, Staffing};
use quorumscope_course::lesson::lab_task::{self, FEEDBACK, Program, Report, VERDICTS};
use quorumscope_engine::base::problem::Problem;

/// The suffixes of the translation catalogues that hold the sentences of a failed test.
const CATALOGUES: &[&str] = &["", "-course", "-own"];
/// The number of jobs in a feedback task, which is more than the reports that any program's tests
/// produce.
const MAX_REPORTS: u64 = 1 << 40;

/// Tests in progress. Dropping this value ends the workers, even in the middle of a run.
pub(crate) struct LabTests(Pool);

impl LabTests {
    /// Tests one program, with a report after each run, and shrinks a run that fails.
    pub(crate) fn with_feedback(program: Program) -> Result<Self, Problem> {
        let instances = program.engine_instances();
        let document = lab_task::document(&[program]);
        let staffing = Staffing {
            instances,
            max_workers: 1,
            catalogues: CATALOGUES,
            ..Staffing::of(&document)
        };
        let task = lab_task::read(FEEDBACK, &document)?;
        let jobs = 0..MAX_REPORTS;
        Ok(Self(Pool::with_staffing(
            task, FEEDBACK, &document, jobs, staffing,
        )))
    }

    /// Tests one or more programs on all cores. Each program gets one report, in order.
    pub(crate) fn with_verdicts(programs: &[Program]) -> Result<Self, Problem> {
        Self::start_verdicts(programs, &[])
    }

    /// Tests one program without shrinking a failed run, and returns the report in the page's
    /// language.
    pub(crate) async fn verdict(program: Program) -> Option<Report> {
        let mut tests = Self::start_verdicts(&[program], CATALOGUES).ok()?;
        loop {
            if let Some(report) = tests.reports().await?.pop() {
                return Some(report);
            }
        }
    }

    fn start_verdicts(
        programs: &[Program],
        catalogues: &'static [&'static str],
    ) -> Result<Self, Problem> {
        let document = lab_task::document(programs);
        let staffing = Staffing {
            instances: programs
                .iter()
                .map(Program::engine_instances)
                .max()
                .unwrap_or(1),
            max_workers: programs.len(),
            // A job takes seconds, so none should wait behind another while a worker is idle.
            max_queued: 1,
            catalogues,
        };
        let task = lab_task::read(VERDICTS, &document)?;
        let jobs = 0..programs.len() as u64;
        Ok(Self(Pool::with_staffing(
            task, VERDICTS, &document, jobs, staffing,
        )))
    }

    /// Returns the new reports within about a tenth of a second, or `None` after the last program's
    /// report.
    pub(crate) async fn reports(&mut self) -> Option<Vec<Report>> {
        let results = self.0.results().await?;
        Some(results.iter().map(Report::from_value).collect())
    }
}
