//! Holds the state of the open course as plain values, and lists the learner's actions.
//!
//! A [`Study`] exists while a list of lessons, a lesson or a lab is open. It records the open page,
//! the learner's progress, and the runs of the open step. A step passes through several [`Phase`]s:
//! the learner answers, the run plays to the moment that shows the answer, and then the explanation
//! appears.
//!
//! The page changes this state in response to a [`CourseAction`]. The submodules build links,
//! navigate between pages, and decide whose work is open in a shared browser.

mod links;
mod route;
pub mod tabs;
pub mod visitor;
pub mod work;

use crate::ui::BottomPanel;
use quorumscope_course::curriculum::{Bundle, Curriculum};
use quorumscope_course::lesson::{Exhibit, Outcome, Step, Task, fingerprint};
use quorumscope_course::progress::Progress;
use quorumscope_course::{labs, library};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::EventId;
use quorumscope_explain::narrator::Level;
use std::borrow::Borrow;
use std::fmt;
use std::ops::Deref;
use std::rc::Rc;
use work::{Ownership, Work};

/// The query parameter that keeps a page of the course on the short route.
pub(crate) const ROUTE: &str = "route";

/// The course, while it is open.
#[derive(Clone, Debug, PartialEq)]
pub struct Study {
    /// The open page.
    pub page: CoursePage,
    /// The learner's phase in the open step.
    pub phase: Phase,
    /// The title in the page's header.
    pub title: Rc<str>,
    /// The page's URL query: `chapter=one-service&step=2`.
    pub page_query: Rc<str>,
    /// The query and the fragment that open the page with its assignment. If the lessons do not fit
    /// in a link, this text lacks the `?` and only names the page.
    pub link: Rc<str>,
    /// The fragment that contains the lessons. Empty if the site has the lessons, and `None` if the
    /// fragment would be too long.
    pub fragment: Option<Rc<str>>,
    /// Whether the step asks the learner to predict the run's outcome.
    pub predicts: bool,
    /// The lessons. A built-in lesson has its text and runs only once it has been opened.
    pub curriculum: Shared<Curriculum>,
    /// The instructor's own lessons; `None` for the built-in course.
    pub own: Option<Rc<OwnLessons>>,
    /// The learner's progress in these lessons.
    pub progress: Rc<Progress>,
    /// The assignment and other metadata of the progress.
    pub ownership: Shared<Ownership>,
    /// Whether the form for the learner's name is shown instead of the page.
    pub shows_name_form: bool,
    /// Whether the learner follows the curriculum's short route.
    pub is_on_route: bool,
    /// The runs of the open step and their outcomes.
    pub runs: StepRuns,
}

/// The runs of a step and their outcomes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StepRuns {
    /// The main run's scenario as the step defines it; `None` if there is no run to show.
    pub given: Option<Shared<Scenario>>,
    /// Whether the current scenario differs from `given`.
    pub changed: bool,
    /// The comparison run's scenario.
    pub second: Option<Shared<Scenario>>,
    /// The captions of the two runs.
    pub labels: [Rc<str>; 2],
    /// When the second run ends. The clock runs until then, even if the first run is over.
    pub end: Time,
    /// The event of the second run that is highlighted.
    pub highlighted: Option<EventId>,
    /// The bottom panel to show until the learner answers, if the lesson specifies one.
    pub start_view: Option<BottomPanel>,
    /// The least detail of the narration that the step needs, until the learner chooses a level.
    pub min_level: Option<Level>,
    /// Where playback stops to show a result.
    pub stop_at: Option<Time>,
    /// Where playback stood when the result was last shown.
    pub shown_at: Time,
    /// The outcome of the step's own runs, once they have finished.
    pub outcome: Option<Shared<Outcome>>,
    /// The outcome of the learner's attempt at a goal, once it is evaluated.
    pub attempt: Option<Shared<Outcome>>,
    /// Why the learner's last input or attempt was rejected.
    pub rejection: Option<Rc<str>>,
    /// How many runs of a lab's tests have finished.
    pub tested: usize,
    /// In a lab with a score, the stars of the program that the progress holds, once it is tested.
    pub recorded_stars: Option<u8>,
    /// Whether the program in the lab's editor differs from the program on the stage.
    pub is_edited: bool,
    /// The number that the learner has typed, or their accusation as progress stores it.
    pub typed: Rc<str>,
    /// In the plain layout, the index of the learner's choice.
    pub choice: usize,
    /// In the plain layout, what the stage shows and what the learner has found.
    pub screen: ScreenState,
    /// An error in the step itself.
    pub problem: Option<Rc<str>>,
}

/// The state of a step in the plain layout.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ScreenState {
    /// Whether the step shows cards instead of the ordinary stage.
    pub has_cards: bool,
    /// Whether a choice has led to the result that the step is about.
    pub is_solved: bool,
    /// The second run of the learner's choice, if the step shows two.
    pub second: Option<Shared<Scenario>>,
}

/// A shared value that is compared by identity.
///
/// The value is stored as a trait object, so that the code that drops a lesson is loaded only with
/// the course.
pub struct Shared<T>(Rc<dyn Borrow<T>>);

impl<T: 'static> Shared<T> {
    /// Shares a value.
    pub fn new(value: T) -> Self {
        Self(Rc::new(value))
    }
}

impl<T> Deref for Shared<T> {
    type Target = T;

    fn deref(&self) -> &T {
        (*self.0).borrow()
    }
}

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Self(Rc::clone(&self.0))
    }
}

impl<T> PartialEq for Shared<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> fmt::Debug for Shared<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Shared").finish_non_exhaustive()
    }
}

/// An instructor's own lesson or course, and where it came from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OwnLessons {
    /// The files. An image that is not among them is fetched from beside `path`.
    pub bundle: Bundle,
    /// The path of the main file relative to the page, if the lessons were opened with `?lesson=`.
    pub path: Option<String>,
}

/// An instructor's own lessons after parsing, and the page to open.
#[derive(Debug)]
pub struct ParsedLessons {
    /// The lessons' files.
    pub own: Rc<OwnLessons>,
    /// What the files contain.
    pub curriculum: Curriculum,
    /// The lesson to open, by identifier or number. Empty for the list of lessons, or if there is
    /// only one lesson.
    pub lesson: String,
    /// The number of the step to open, or 0 for the beginning.
    pub step: usize,
    /// The link that led to the lessons. A pasted link differs from the window's address.
    pub link: Option<Rc<str>>,
}

/// A file that was dropped on the page, or chosen in the file picker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DroppedFile {
    /// The file's name, without a folder.
    pub name: String,
    /// The file's contents.
    pub bytes: Vec<u8>,
}

/// A page of the course; lessons and steps are counted from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CoursePage {
    /// The list of lessons.
    Contents,
    /// The introduction of a lesson.
    Introduction(usize),
    /// A step of a lesson.
    Step(usize, usize),
    /// The last page of a lesson, with its key points.
    Recap(usize),
}

/// The tabs of the header.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    /// The visitor's own run.
    Explore,
    /// The built-in course, or an instructor's own lessons.
    Course,
    /// The built-in labs.
    Labs,
}

/// The learner's phase in a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// The step is not answered yet.
    Open,
    /// The step is answered, but its runs have not yet finished in the background.
    Evaluating(Answer),
    /// The step is answered, and the run is playing to the moment that shows the answer.
    Running(Answer),
    /// The answer and its explanation are shown.
    Explained(Answer),
    /// The learner's scenario is being tested against the goal.
    Testing,
    /// The learner reached the goal or found the requested event. Holds the number of stars earned,
    /// if the goal is scored.
    Reached(Option<u8>),
    /// The goal is missed, or the wrong event was selected.
    Missed,
}

/// A learner's answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The option with this index.
    Option(usize),
    /// The number in [`StepRuns::typed`].
    Number,
    /// The accusation in [`StepRuns::typed`].
    Accusation,
    /// An answer that is not graded.
    Ungraded,
}

/// A user action in the course.
#[derive(Clone, Debug, PartialEq)]
pub enum CourseAction {
    /// Opens a page of the open lessons, or else of the built-in course.
    Open(CoursePage),
    /// Opens a built-in chapter by name or number, and a step by its number (0 for the beginning).
    Find(Rc<str>, usize),
    /// Opens a step as [`Self::Find`] does, and plays its answer without asking for a prediction.
    FindAnswer(Rc<str>, usize),
    /// Opens the list of the short route if `true`, and otherwise the list of all chapters.
    ShowRoute(bool),
    /// Returns to where the visitor was in another section, or opens the list of the present one.
    GoTo(Section),
    /// Opens the page that a link names, as it was left if that is known.
    Follow(Rc<str>),
    /// Opens the page that was asked for last, now that a download has ended.
    Retry,
    /// Opens an instructor's own lessons.
    Load(Shared<ParsedLessons>),
    /// Opens the lesson editor: on these files, or else on the saved draft or the template.
    Edit(Option<Rc<Bundle>>),
    /// Opens the lesson editor on a copy of the built-in chapter with this identifier.
    EditCopy(Rc<str>),
    /// Opens the lesson editor on an instructor's own lessons, with the images beside their files.
    EditOwn(Rc<OwnLessons>),
    /// Reports the draft with which the lesson editor was closed.
    Edited(Rc<Bundle>),
    /// Opens the lessons that an address contains (`#l=`) or names (`?lesson=`).
    OpenLink(Rc<str>),
    /// Opens the lesson or course among these files.
    OpenFiles(Rc<[DroppedFile]>),
    /// Chooses an option.
    Choose(usize),
    /// In the plain layout, prepares the choice with this index.
    Prepare(usize),
    /// In the plain layout, plays the choice with this index, and then shows its result.
    Try(usize),
    /// Leaves the plain layout, and shows the step's run in the full page.
    OpenFullPage,
    /// Enters a number.
    EnterNumber(Rc<str>),
    /// Submits an accusation, written as progress stores it.
    Accuse(Rc<str>),
    /// Asks for the step's result without a graded answer.
    Reveal,
    /// Skips to the moment that shows the answer.
    SkipToAnswer,
    /// Goes to the event that proves the answer.
    Evidence,
    /// Submits the selected event.
    SubmitEvent,
    /// Tests the current scenario against the step's goal.
    TestSetup,
    /// Ends the tests of a lab, and shows the failing run if one is known.
    StopTests,
    /// Reports whether the program in the lab's editor differs from the program on the stage.
    SetEdited(bool),
    /// Saves the answer to the open step in the learner's own words, as it is typed.
    Write(Rc<str>),
    /// Reports the written answer to a host page or a learning management system.
    FinishWriting,
    /// Sets the learner's name.
    SetName(Rc<str>),
    /// Sets the keyword with which the instructor identifies the assignment.
    SetKeyword(Rc<str>),
    /// Imports a result code (a learner's exported progress).
    ImportCode(Rc<str>),
    /// Restores the exported progress (result code) that a URL contains. The flag says whether the
    /// URL also names a page, which opens next.
    Restore(Rc<str>, bool),
    /// Stops viewing imported progress, and returns to the progress saved in this browser.
    EndViewing,
    /// Saves the imported progress that is being viewed: merged into the local progress if `true`,
    /// otherwise replacing it.
    KeepViewed(bool),
    /// Signs out, and opens the form with the student's name and ID, so that they can be corrected.
    Identify,
    /// Signs in under this student name, and starts the assignment if there is one. The flag says
    /// whether the currently loaded progress belongs to that student.
    Start(Rc<str>, bool),
    /// Sets any student's work aside, and continues without a name.
    Practise,
    /// Closes the student's work in every tab, until their ID is given again.
    SignOut,
    /// Closes the student's work in this tab, because somebody else may have come to the computer.
    AskAgain,
    /// Switches to the saved progress with this index in [`Ownership::others`].
    Resume(usize),
    /// Merges the work that other tabs have saved.
    SyncTabs,
    /// Deletes all progress in the open lessons.
    DeleteProgress,
    /// Leaves the course, and forgets its open page.
    Leave,
}

impl CoursePage {
    /// Returns the index of the page's lesson, or `None` for the list of lessons.
    #[must_use]
    pub const fn lesson(self) -> Option<usize> {
        match self {
            Self::Contents => None,
            Self::Introduction(lesson) | Self::Step(lesson, _) | Self::Recap(lesson) => {
                Some(lesson)
            }
        }
    }

    /// Returns the page of a lesson's step, counted from 1. For step 0, returns the page that the
    /// lesson opens with.
    #[must_use]
    pub fn numbered(curriculum: &Curriculum, lesson: usize, step: usize) -> Self {
        let entry = curriculum.lessons.get(lesson);
        if step == 0 && entry.is_some_and(|entry| entry.lesson.opens_with_introduction()) {
            Self::Introduction(lesson)
        } else {
            Self::Step(lesson, step.saturating_sub(1))
        }
    }
}

impl Study {
    /// Creates a study of built-in lessons that shows their list and has no progress.
    pub(crate) fn new(curriculum: Shared<Curriculum>) -> Self {
        Self {
            page: CoursePage::Contents,
            phase: Phase::Open,
            title: "".into(),
            page_query: "".into(),
            link: "".into(),
            fragment: Some("".into()),
            predicts: false,
            curriculum,
            own: None,
            shows_name_form: false,
            is_on_route: false,
            progress: Rc::default(),
            ownership: Shared::new(Ownership::default()),
            runs: StepRuns::default(),
        }
    }

    /// Returns where playback stops to show a result.
    #[must_use]
    pub(crate) const fn stop_at(&self) -> Option<Time> {
        self.runs.stop_at
    }

    /// Returns where playback pauses with the result: at the step's stop, or later if the learner
    /// has skipped past it.
    #[must_use]
    pub(crate) fn rests_at(&self) -> Option<Time> {
        Some(self.shown_outcome()?.stop.max(self.runs.shown_at))
    }

    /// Returns whether the run's future is hidden, because it would answer the question.
    #[must_use]
    pub const fn hides_future(&self) -> bool {
        self.predicts && !matches!(self.phase, Phase::Explained(_))
    }

    /// Returns whether a chart is hidden until the learner answers. Only the step's start view is
    /// exempt.
    #[must_use]
    pub fn hides_chart(&self, panel: BottomPanel) -> bool {
        let unanswered = matches!(self.phase, Phase::Open | Phase::Evaluating(_));
        self.predicts && unanswered && self.runs.start_view != Some(panel)
    }

    /// Returns the open step, unless another page or the name form is shown.
    #[must_use]
    pub fn step(&self) -> Option<&Rc<Step>> {
        let (CoursePage::Step(lesson, step), false) = (self.page, self.shows_name_form) else {
            return None;
        };
        self.curriculum.lessons.get(lesson)?.lesson.steps.get(step)
    }

    /// Returns whether the program has passed its lab, but has been edited since.
    #[must_use]
    pub const fn is_pass_outdated(&self) -> bool {
        self.runs.is_edited && matches!(self.phase, Phase::Reached(_))
    }

    /// Returns whether the built-in labs are open.
    #[must_use]
    pub fn is_labs(&self) -> bool {
        self.own.is_none() && self.curriculum.id == labs::ID
    }

    /// Returns whether the tour is open.
    #[must_use]
    pub fn is_tour(&self) -> bool {
        self.own.is_none() && self.curriculum.id == library::TOUR
    }

    /// Returns the header tab to which the open lessons belong.
    #[must_use]
    pub fn section(&self) -> Section {
        if self.is_labs() {
            Section::Labs
        } else {
            Section::Course
        }
    }

    /// Returns whether a step has been edited since it was answered, and is therefore asked again.
    #[must_use]
    pub fn is_asked_again(&self, step: &Step) -> bool {
        !matches!(step.task, Task::Read)
            && !self.progress.is_done(&step.name)
            && !fingerprint::kept_apart(&self.progress, &step.name).is_empty()
    }

    /// Returns whether the learner is working on an assignment.
    #[must_use]
    pub fn is_assigned(&self) -> bool {
        self.ownership.assignment.is_some() && self.ownership.suspended.is_none()
    }

    /// Returns the keyword of the assignment, or an empty string without an assignment.
    #[must_use]
    pub fn assigned_keyword(&self) -> &str {
        let assignment = self.ownership.assignment.as_ref();
        assignment.map_or("", |assignment| &assignment.keyword)
    }

    /// Returns whether the URL sets an assignment, which hides the instructor's tools.
    #[must_use]
    pub fn has_keyword(&self) -> bool {
        self.ownership.assignment.is_some()
    }

    /// Returns a copy of the current learner's progress, with its timestamps.
    #[must_use]
    pub fn work(&self) -> Work {
        Work {
            progress: (*self.progress).clone(),
            journal: self.ownership.journal.clone(),
        }
    }

    /// Updates the progress metadata.
    pub fn change_ownership(&mut self, change: impl FnOnce(&mut Ownership)) {
        let mut ownership = (*self.ownership).clone();
        change(&mut ownership);
        self.ownership = Shared::new(ownership);
    }

    /// Returns whether a single lesson without a course file is open. Such a lesson has no list of
    /// lessons.
    #[must_use]
    pub fn is_single(&self) -> bool {
        let first = self.curriculum.lessons.first();
        let file = first.and_then(|entry| entry.file.as_ref());
        let own = self.own.as_ref();
        own.is_some_and(|own| file == Some(&own.bundle.main))
    }

    /// Returns the events and intervals to highlight as evidence for the step's answer. The list is
    /// empty until the answer is shown, and also if the learner has changed the run and it has not
    /// been evaluated again.
    #[must_use]
    pub fn exhibits(&self) -> &[Exhibit] {
        self.explained_outcome()
            .map_or(&[], |outcome| &outcome.exhibits)
    }

    /// Returns the outcome of the runs on the stage, once the answer is shown.
    #[must_use]
    pub fn explained_outcome(&self) -> Option<&Outcome> {
        let is_explained = matches!(self.phase, Phase::Explained(_) | Phase::Reached(_));
        let is_measured = !self.runs.changed || self.runs.attempt.is_some();
        self.shown_outcome()
            .filter(|_| is_explained && is_measured && !self.runs.is_edited)
    }

    /// Returns whether the second run is the baseline before a change, and so is shown on the left.
    #[must_use]
    pub fn is_second_before(&self) -> bool {
        self.step()
            .is_some_and(|step| step.beside().is_some_and(|run| step.runs[run].before))
    }

    /// Returns the outcome that the explanation is about. For a goal, this is the outcome of the
    /// learner's run.
    #[must_use]
    pub fn shown_outcome(&self) -> Option<&Outcome> {
        let runs = &self.runs;
        runs.attempt.as_deref().or(runs.outcome.as_deref())
    }
}
