//! Runs a marking job, which turns the instructor's files into a gradebook.
//!
//! A job has three stages. It reads the sources and finds the result codes in them, tests the
//! programs that were submitted for labs, and then marks each submission, replaying its runs where
//! necessary. The work is divided into time slices, so that the page stays responsive and the job
//! can be cancelled.

use super::ids::Ids;
use super::lessons;
use super::programs::Programs;
use super::report::MarkingReport;
use super::sources::{Source, SourceContents};
use crate::browser::window::{Deadline, deadline, document};
use crate::browser::{parts, tasks};
use quorumscope_course::code::Marker;
use quorumscope_course::curriculum::Curriculum;
use quorumscope_course::gradebook::{Gradebook, Marking};
use quorumscope_course::intake::{Content, Submission};
use quorumscope_course::lesson::{Step, Task, fingerprint};
use quorumscope_engine::text::language::Translator;
use quorumscope_export::link::missing_systems;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The length of a slice, in milliseconds.
pub(super) const SLICE_MS: f64 = 40.0;
/// The slice length in a hidden tab, where browsers throttle each pause to a second.
const HIDDEN_SLICE_MS: f64 = 2000.0;

/// The inputs of a marking job.
pub(super) struct MarkingJob {
    pub(super) sources: Vec<Rc<Source>>,
    pub(super) pasted: String,
    pub(super) id_column: Option<String>,
    pub(super) keyword: Option<String>,
    /// The names of the lessons to mark; may be empty.
    pub(super) only: String,
    pub(super) own: lessons::OnScreen,
}

/// Why a job marks nobody.
pub(super) enum Refusal {
    /// The lessons to mark are unknown, or cannot be told apart. The text says which.
    Lessons(String),
    /// The device ran out of memory while testing a program, which must not cost the program's
    /// author a point.
    Memory,
}

/// A job's progress, as (done, total).
#[derive(Clone, Copy)]
pub(super) enum MarkingProgress {
    Reading(usize, usize),
    /// Counts the distinct programs that were submitted for labs.
    Testing(usize, usize),
    Marking(usize, usize),
}

/// Divides a job into slices.
pub(super) struct TimeSlicer<'a> {
    slice: Deadline,
    on_progress: &'a dyn Fn(MarkingProgress) -> bool,
}

impl TimeSlicer<'_> {
    /// Reports the progress and pauses, if the current slice is over. Returns `None` if the job was
    /// cancelled.
    pub(super) async fn maybe_yield(&mut self, stage: MarkingProgress) -> Option<()> {
        if self.slice.passed() {
            (self.on_progress)(stage).then_some(())?;
            tasks::pause().await;
            self.slice = deadline(if document().is_some_and(|document| document.hidden()) {
                HIDDEN_SLICE_MS
            } else {
                SLICE_MS
            });
        }
        Some(())
    }
}

/// Runs `work` in English, because downloads must not depend on the page's language.
pub(super) fn in_english<T>(work: impl FnOnce() -> T) -> T {
    let mut english = Translator::ENGLISH;
    english.with(work)
}

impl MarkingJob {
    /// Grades all submissions. Returns `None` if `on_progress` cancels by returning false, or a
    /// system fails to load.
    pub(super) async fn run(
        self,
        on_progress: &dyn Fn(MarkingProgress) -> bool,
    ) -> Option<Result<MarkingReport, Refusal>> {
        let slice = deadline(0.0);
        let mut slicer = TimeSlicer { slice, on_progress };
        // Read the files and the pasted text.
        let mut inputs = Vec::new();
        for (index, source) in self.sources.iter().enumerate() {
            inputs.push(source.read(&mut slicer, index, self.sources.len()).await?);
        }
        let pasted = SourceContents::pasted(&self.pasted);
        inputs.push(&pasted);

        let lesson_files: Vec<_> = inputs
            .iter()
            .filter_map(|contents| contents.lesson.as_ref())
            .collect();
        let mut submissions: Vec<_> = inputs
            .iter()
            .flat_map(|found| found.submissions.clone())
            .collect();
        let added = lessons::assemble(&lesson_files);
        if let Some(duplicate) = lessons::find_duplicate(&added) {
            return Some(Err(Refusal::Lessons(duplicate.to_string())));
        }
        // An added file replaces a lesson on the screen that has its identifier.
        let mut bundles = self.own.bundles(&submissions);
        bundles.extend(added);
        let (courses, _) = in_english(|| lessons::open(&bundles));
        if let Err(unknown) = Marking::new(&courses, None).select(&self.only) {
            return Some(Err(Refusal::Lessons(unknown.to_string())));
        }
        let ids = Ids::apply(&mut submissions, self.id_column.as_deref());
        let book = match self.mark(&courses, submissions, &mut slicer).await? {
            Ok(book) => book,
            Err(refusal) => return Some(Err(refusal)),
        };

        // Parse the lessons again, this time in the page's language, for display.
        let (courses, mut problems) = lessons::open(&bundles);
        problems.extend(
            inputs
                .iter()
                .flat_map(|contents| &contents.problems)
                .cloned(),
        );
        Some(Ok(MarkingReport::new(book, &courses, problems, ids)))
    }

    /// Loads the systems that the submissions need, tests their programs, and marks them. Returns
    /// `None` if the job is cancelled or a system fails to load.
    async fn mark(
        &self,
        courses: &[Curriculum],
        submissions: Vec<Submission>,
        slicer: &mut TimeSlicer<'_>,
    ) -> Option<Result<Gradebook, Refusal>> {
        let mut marking = Marking::new(courses, self.keyword.as_deref());
        in_english(|| marking.select(&self.only)).ok()?;
        let mut systems = Systems::default();
        for course in courses {
            systems.steps.add(course);
        }
        let total = submissions.len();
        // Report the new stage at once: the first submission may wait for a download.
        slicer.slice = deadline(0.0);
        // Load each submission's systems, and test all programs in one batch.
        let mut programs = Programs::default();
        for submission in &submissions {
            slicer
                .maybe_yield(MarkingProgress::Marking(0, total))
                .await?;
            systems.load(submission).await.then_some(())?;
            programs.collect(&mut marking, submission).await;
        }
        programs.test(slicer).await?;
        if programs.lacked_memory() {
            return Some(Err(Refusal::Memory));
        }
        // Mark each submission with the results of those tests.
        for (done, submission) in submissions.into_iter().enumerate() {
            slicer
                .maybe_yield(MarkingProgress::Marking(done, total))
                .await?;
            programs.report(&mut marking, &submission).await;
            in_english(|| marking.add(submission));
        }
        slicer.slice = deadline(0.0);
        slicer
            .maybe_yield(MarkingProgress::Marking(total, total))
            .await?;
        Some(Ok(in_english(|| marking.finish())))
    }
}

/// Loads the systems that submitted runs need. A replay without its system would be graded as
/// failed.
#[derive(Default)]
struct Systems {
    steps: Marker,
    /// The steps whose own systems are loaded.
    ready: BTreeSet<String>,
}

impl Systems {
    /// Loads everything that a submission needs. Returns `false` if something fails to load.
    async fn load(&mut self, submission: &Submission) -> bool {
        let Content::Code(progress, _) = &submission.content else {
            return true;
        };
        for (name, record) in progress.steps.iter() {
            let step = self.steps.step(fingerprint::step_of(name).unwrap_or(name));
            // The correct answer to a number, selection or accusation task comes from the step's
            // run.
            let needs_run = |step: &Rc<Step>| {
                matches!(
                    step.task,
                    Task::Number(_) | Task::Point(_) | Task::Accusation(_)
                ) || step.varies
                    || record.run.is_some()
            };
            let Some(step) = step.filter(needs_run) else {
                continue;
            };
            if self.ready.insert(name.clone()) && !parts::fetch_for(&step).await {
                return false;
            }
            // A submitted run may use other systems than its step.
            if let Some(run) = &record.run
                && !parts::fetch_all(missing_systems(&format!("#s={run}"))).await
            {
                return false;
            }
        }
        true
    }
}
