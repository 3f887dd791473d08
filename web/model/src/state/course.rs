//! Applies the actions that move through the course or answer its steps.
//!
//! Opening a page may need a download first: the outline, the lesson's text or a system. The
//! request is therefore stored in `workspaces.wanted`, and is tried again on `CourseAction::Retry`.
//! The lessons and the saved progress come from a `Library`.
//!
//! This module finds the requested page and builds its `Study`, which holds the open lessons and
//! the learner's progress. The submodule `pages` then opens the page. The tour has its own code in
//! `tour`, so that it needs a smaller download.

pub(super) mod attempts;
pub mod edited;
mod pages;
pub mod tour;

use super::State;
use super::history::Bookmarks;
use super::lesson::Runner;
use super::lesson::grading;
use super::lesson::lab;
use super::lesson::screen;
use super::lesson::staging;
use super::workspace;
use crate::action::Change;
use crate::address::{self, options::options};
use crate::study::visitor::Visitor;
use crate::study::work::{Assignment, Ownership};
use crate::study::{
    Answer, CourseAction, CoursePage, OwnLessons, ParsedLessons, Section, Shared, Study,
};
use crate::ui::Notice;
use quorumscope_course::curriculum::Curriculum;
use quorumscope_course::lesson::Step;
use quorumscope_course::progress::Progress;
use quorumscope_course::{labs, prebuilt};
use quorumscope_engine::base::json::clipped;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_export::link::query_of;
use quorumscope_export::source::SourceError;
use std::rc::Rc;

/// Supplies the built-in lessons and the saved progress.
///
/// A method returns `None` if its result must be downloaded first. [`CourseAction::Retry`] is
/// dispatched after the download.
pub trait Library {
    /// Returns the outline of the course or of the labs.
    fn outline(&self, id: &'static str) -> Option<Curriculum>;
    /// Returns `curriculum` with the text and the runs of the lesson at this index filled in.
    fn complete(&self, curriculum: &Shared<Curriculum>, lesson: usize) -> Option<Curriculum>;
    /// Returns the learner's saved progress in a curriculum, and whose work it is.
    fn progress(&self, curriculum: &Curriculum) -> (Progress, Ownership);
    /// Prepares lessons that are about to open, and may put the visitor's name on work that is
    /// still blank. Returns whether the learner must enter their name.
    fn admit(&self, study: &mut Study) -> bool;
    /// Returns whether a lesson that the learner has begun opens at its first unfinished step.
    fn resumes(&self) -> bool;
}

/// The context in which one action in the course is applied.
struct Course<'a> {
    state: &'a mut State,
    library: &'a dyn Library,
    /// Whether the visitor is returning to a page, which should then be as they left it.
    is_return: bool,
}

/// The runner for ordinary steps, which simulates a step's runs in the page and evaluates its
/// queries.
pub(super) struct Evaluated;

impl Runner for Evaluated {
    fn stage(&self, state: &mut State, step: &Rc<Step>, scenarios: &[Scenario], restarts: bool) {
        let attempt = if restarts {
            None
        } else {
            attempts::saved_attempt(state, step)
        };
        staging::stage_step(state, step, scenarios);
        attempts::continue_attempt(state, step, attempt);
    }

    fn scenarios(&self, step: &Step, choice: usize) -> Result<Vec<Scenario>, SourceError> {
        step.scenarios_of_choice(choice)
    }

    fn evaluate(&self, state: &mut State, step: &Rc<Step>) {
        let stop = state.background_deadline();
        grading::evaluate(state, step, &mut || !stop.passed());
    }
}

/// Applies an action in the course. Returns false for an action that is handled elsewhere, because
/// it concerns the tour, files, or whose progress is open.
pub fn apply_in_course(state: &mut State, action: &CourseAction, library: &dyn Library) -> bool {
    match action {
        _ if tour::is_for_tour(state, action) => return false,
        CourseAction::GoTo(Section::Explore)
        | CourseAction::Prepare(_)
        | CourseAction::Try(_)
        | CourseAction::OpenFullPage => screen::apply_in_screen(state, action, &Evaluated),
        CourseAction::Leave => {
            if let Some(study) = &state.ui.place.study {
                state.bookmarks.set(Bookmarks::key(study.section()), "");
            }
            workspace::explore(state);
        }
        CourseAction::Open(_)
        | CourseAction::Find(..)
        | CourseAction::FindAnswer(..)
        | CourseAction::ShowRoute(_)
        | CourseAction::Load(_)
        | CourseAction::GoTo(_)
        | CourseAction::Follow(_) => {
            state.workspaces.wanted = Some(action.clone());
            open_wanted(state, library);
        }
        CourseAction::Retry => open_wanted(state, library),
        CourseAction::Choose(option) => grading::answer(state, Answer::Option(*option)),
        CourseAction::EnterNumber(typed) => grading::enter_number(state, typed),
        CourseAction::Accuse(written) => grading::accuse(state, written),
        CourseAction::Reveal => grading::answer(state, Answer::Ungraded),
        CourseAction::SkipToAnswer => staging::skip_to_result(state),
        CourseAction::Evidence => staging::go_to_evidence(state),
        CourseAction::SubmitEvent => grading::submit_event(state),
        CourseAction::TestSetup => grading::test_setup(state),
        CourseAction::StopTests => lab::stop_lab_tests(state),
        CourseAction::SetEdited(is_edited) => {
            state.update_study(|study| study.runs.is_edited = *is_edited);
        }
        _ => return false,
    }
    true
}

/// Returns the visitor who has signed in to this tab, if any.
#[must_use]
pub fn visitor(state: &State) -> Option<Visitor> {
    Visitor::read(&state.bookmarks.get(Bookmarks::STUDENT)?)
}

/// Remembers who has signed in to this tab, until another link is opened. `None` forgets the
/// visitor.
pub fn set_visitor(state: &mut State, visitor: Option<Visitor>) {
    let text = visitor.as_ref().map(Visitor::write).unwrap_or_default();
    state.bookmarks.set(Bookmarks::STUDENT, &text);
    state.update_study(|study| study.change_ownership(|ownership| ownership.visitor = visitor));
}

/// Opens the page that was requested last, unless the page still waits for a download.
fn open_wanted(state: &mut State, library: &dyn Library) {
    let mut course = Course {
        state,
        library,
        is_return: false,
    };
    match course.state.workspaces.wanted.clone() {
        Some(CourseAction::Open(page)) => course.open(page),
        Some(CourseAction::Find(lesson, step)) => course.find(&lesson, step),
        Some(CourseAction::FindAnswer(lesson, step)) => course.find_answer(&lesson, step),
        Some(CourseAction::ShowRoute(is_on)) => course.show_route(is_on),
        Some(CourseAction::Load(parsed)) => course.load(&parsed),
        Some(CourseAction::GoTo(section)) => course.go_to(section),
        Some(CourseAction::Follow(link)) => course.follow(link),
        _ => {}
    }
}

impl Course<'_> {
    /// Opens a page of the current lessons, or of the built-in course if none are open.
    fn open(&mut self, page: CoursePage) {
        let study = self.state.ui.place.study.clone();
        if let Some(study) = study.or_else(|| self.built_in("", &self.assigning_link())) {
            self.open_page(study, page);
        }
    }

    /// Opens a step of a built-in lesson, given the lesson's name and the step's number.
    fn find(&mut self, lesson: &str, step: usize) {
        if let Some(mut study) = self.built_in(lesson, &self.assigning_link()) {
            study.is_on_route = false;
            self.open_named(study, lesson, step, "");
        }
    }

    /// Opens a step like `find`, and reveals its answer once the step is open.
    fn find_answer(&mut self, lesson: &str, step: usize) {
        self.find(lesson, step);
        let has_arrived = self.state.workspaces.wanted.is_none();
        let study = self.state.ui.place.study.as_ref();
        if has_arrived && study.is_some_and(|study| !study.shows_name_form) {
            grading::answer(self.state, Answer::Ungraded);
        }
    }

    /// Opens the course's contents, with or without the short route.
    fn show_route(&mut self, is_on: bool) {
        if let Some(mut study) = self.built_in("", &self.assigning_link()) {
            study.is_on_route = is_on;
            self.open_page(study, CoursePage::Contents);
        }
    }

    /// Opens an instructor's own lessons.
    fn load(&mut self, parsed: &ParsedLessons) {
        (self.state.notice, self.state.ui.dialogs.edited_lessons) = (None, None);
        let link = parsed
            .link
            .clone()
            .unwrap_or_else(|| self.state.address.url.as_str().into());
        let curriculum = Shared::new(parsed.curriculum.clone());
        let study = self.study_of(curriculum, Some(Rc::clone(&parsed.own)), &link);
        self.open_named(study, &parsed.lesson, parsed.step, &link);
    }

    /// Returns to the page at which the visitor left `section`. If the section is already open,
    /// shows its contents.
    fn go_to(&mut self, section: Section) {
        let bookmark = self.state.bookmarks.get(Bookmarks::key(section));
        let open_study = self.state.ui.place.study.as_ref();
        let is_open =
            open_study.is_some_and(|study| study.section() == section && !study.is_tour());
        match bookmark {
            _ if is_open => self.open(CoursePage::Contents),
            Some(bookmark) => self.follow(bookmark),
            None if section == Section::Labs => self.find(labs::ID, 0),
            None => self.find("", 0),
        }
    }

    /// Opens the page that `link` names, and reuses its lessons if they were open before.
    fn follow(&mut self, link: Rc<str>) {
        self.is_return = true;
        let visited = self
            .state
            .workspaces
            .visits
            .iter()
            .map(|visit| &visit.study);
        let mut known_studies = self.state.ui.place.study.iter().chain(visited);
        if let Some(earlier_study) = known_studies.find(|study| study.link == link).cloned() {
            let study = self.study_of(earlier_study.curriculum, earlier_study.own, &link);
            return self.open_page(study, earlier_study.page);
        }
        if address::has_own_lessons(&link) || address::has_course_fragment(&link) {
            self.state.workspaces.wanted = None;
            return self
                .state
                .delegate(Change::Study(CourseAction::OpenLink(link)).into());
        }
        if !link.contains('?') {
            self.report(t!("These lessons are too long for a link, so a reload closes them. Open their files again: your answers are saved.").into());
        }
        let (lesson, step) = options(&query_of(&link)).lesson.unwrap_or_default();
        if let Some(study) = self.built_in(&lesson, &link) {
            self.open_named(study, &lesson, step, &link);
        }
    }

    /// Returns the link whose assignment applies to the built-in course and the labs. An assignment
    /// in a link to an instructor's own lessons does not apply.
    fn assigning_link(&self) -> Rc<str> {
        let state = &self.state;
        let open_study = state
            .ui
            .place
            .study
            .as_ref()
            .filter(|study| study.own.is_none());
        if let Some(open_study) = open_study
            && state.address.followed.is_none()
        {
            return Rc::clone(&open_study.link);
        }
        // Use the first link with an assignment: the address, then the bookmarks of the course and
        // the labs.
        let bookmarked = [Section::Course, Section::Labs]
            .map(|section| state.bookmarks.get(Bookmarks::key(section)));
        let mut links = [state.address.url.as_str().into()]
            .into_iter()
            .chain(bookmarked.into_iter().flatten());
        let assigns =
            |link: &Rc<str>| !address::has_own_lessons(link) && Assignment::of(link) != Ok(None);
        links.find(assigns).unwrap_or_default()
    }

    /// Returns a `Study` of the built-in course, or of the labs if `lesson` is a lab. Returns
    /// `None` if the outline must be downloaded first.
    fn built_in(&mut self, lesson: &str, link: &str) -> Option<Study> {
        let outline = self.library.outline(prebuilt::outline_for(lesson))?;
        Some(self.study_of(Shared::new(outline), None, link))
    }

    /// Combines a curriculum with the learner's progress and the assignment in `link`. The caller
    /// then opens a page.
    fn study_of(
        &mut self,
        curriculum: Shared<Curriculum>,
        own: Option<Rc<OwnLessons>>,
        link: &str,
    ) -> Study {
        let shares_progress = |open_study: &&Study| {
            open_study.curriculum.is_built_in == curriculum.is_built_in
                && (curriculum.is_built_in || open_study.curriculum.id == curriculum.id)
        };
        // If storage is unavailable, the open course holds the only copy of the progress.
        let (progress, mut ownership) =
            match self.state.ui.place.study.as_ref().filter(shares_progress) {
                Some(open_study) => (
                    (*open_study.progress).clone(),
                    (*open_study.ownership).clone(),
                ),
                None => self.library.progress(&curriculum),
            };
        ownership.assignment = Assignment::of(link).unwrap_or_else(|error| {
            self.report(error);
            None
        });
        ownership.visitor = visitor(self.state);
        ownership.may_correct_id = false;
        let mut study = Study::new(curriculum);
        study.is_on_route = options(&query_of(link)).is_on_route;
        if let Some(own) = own.as_ref().filter(|own| own.path.is_none()) {
            study.fragment = own.bundle.fragment().ok().map(Rc::from);
        }
        (study.own, study.progress) = (own, Rc::new(progress));
        study.ownership = Shared::new(ownership);
        study.shows_name_form = self.library.admit(&mut study);
        study
    }

    /// Opens the lesson called `name` at the step with the number `step`. The number 0 means the
    /// lesson's beginning, or its first unfinished step if the library resumes lessons.
    fn open_named(&mut self, study: Study, name: &str, step: usize, link: &str) {
        let found = study.curriculum.find(name);
        if found.is_none() && !name.is_empty() && name != study.curriculum.id {
            self.report(t!(
                "There is no chapter \"{some}\". Check the link.",
                some = clipped(name)
            ));
        }
        let Some(index) = found.or(study.is_single().then_some(0)) else {
            return self.open_page(study, CoursePage::Contents);
        };
        let lesson = &study.curriculum.lessons[index].lesson;
        let progress = &study.progress;
        let resumes = step == 0 && self.library.resumes() && progress.done_in(lesson) > 0;
        let first_unfinished = lesson
            .steps
            .iter()
            .position(|step| !progress.is_done(&step.name));
        let asks_for_introduction = query_of(link)
            .iter()
            .any(|pair| pair.0 == "step" && pair.1 == "0");
        let page = match first_unfinished {
            _ if step == 0 && asks_for_introduction => CoursePage::Introduction(index),
            Some(step) if resumes => CoursePage::Step(index, step),
            _ => CoursePage::numbered(&study.curriculum, index, step),
        };
        self.open_page(study, page);
    }

    fn report(&mut self, text: String) {
        self.state.notice = Some(Notice::error(text));
    }
}
