//! Generates the moves of a journey, chosen among those that the page offers.

use super::*;
use crate::action::{Navigation, UiAction, commands};
use crate::edit::setup::with_traitors;
use crate::state::tests::editing::type_nodes;
use crate::study::CoursePage;
use crate::ui::{Dialog, EditorStart, Panel};
use quorumscope_course::lesson::Task;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::target::Target;
use std::hash::{DefaultHasher, Hasher};

#[derive(Debug)]
pub(super) enum VisitorMove {
    Reload,
    /// Goes Back or Forward by this many entries.
    Traverse(isize),
    /// Goes to another place, and changes no run.
    Go(CourseAction),
    /// Applies an action that may change both the place and the run.
    Open(Action),
    /// Applies an action that stays in the current place.
    Stay(Action),
}

pub(super) struct Dice(DefaultHasher);

impl Dice {
    pub(super) fn new(seed: u64) -> Self {
        let mut hasher = DefaultHasher::new();
        hasher.write_u64(seed);
        Self(hasher)
    }

    fn below(&mut self, count: usize) -> usize {
        self.0.write_u8(1);
        (self.0.finish() % count as u64) as usize
    }

    pub(super) fn pick<T: Clone>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())].clone()
    }

    pub(super) fn next_move(&mut self, page: &Page) -> VisitorMove {
        let view = &page.state.view;
        match self.below(20) {
            0 => VisitorMove::Reload,
            1..=3 => VisitorMove::Traverse(self.pick(&[-1, -1, -2, 1, 1])),
            4..=12 if matches!(view.ui.place.dialog, Some(Dialog::Editor(_))) => VisitorMove::Stay(
                UiAction::SaveDraft(format!("seed: {}", self.below(9)).into()).into(),
            ),
            // Dialogs are modal.
            _ if view.ui.place.dialog.is_some() => {
                VisitorMove::Open(UiAction::ShowDialog(None).into())
            }
            4..=8 => VisitorMove::Go(self.in_course(page)),
            9 => VisitorMove::Open(
                Change::System(self.pick(&["pbft", "raft", "hotstuff"]).into()).into(),
            ),
            10 => {
                let tools = [
                    Dialog::Game,
                    Dialog::LessonEditor,
                    Dialog::Checker,
                    Dialog::Editor(EditorStart::Source),
                    Dialog::Share,
                ];
                VisitorMove::Open(UiAction::ShowDialog(Some(self.pick(&tools))).into())
            }
            11 | 12 => {
                // Pick anything that Search and the menus offer, except the commands that open the
                // lesson editor.
                let all = commands::all(view)
                    .into_iter()
                    .map(|command| command.actions[0].clone());
                VisitorMove::Open(self.pick(&Vec::from_iter(
                    all.filter(|action| !action.edits_lessons()),
                )))
            }
            13 => {
                let run = Rc::new(with_traitors(&Scenario::default(), 1, "silent"));
                VisitorMove::Open(
                    self.pick(&[
                        Change::Watch(Rc::clone(&run)),
                        Change::OpenAt(run, Time(50_000)),
                    ])
                    .into(),
                )
            }
            _ => VisitorMove::Stay(self.on_stage(page)),
        }
    }

    fn in_course(&mut self, page: &Page) -> CourseAction {
        let lesson = page
            .state
            .ui
            .place
            .study
            .as_ref()
            .and_then(|study| study.page.lesson());
        match (self.below(8), lesson) {
            (0 | 1, Some(lesson)) => CourseAction::Open(CoursePage::Step(lesson, self.below(5))),
            (2, Some(lesson)) => CourseAction::Open(CoursePage::Introduction(lesson)),
            (0, _) => CourseAction::Find(
                self.pick(&["pbft", "one-service", "lab-echo", "tour"])
                    .into(),
                self.below(2),
            ),
            (1 | 3, _) => CourseAction::OpenLink(assignment(HOMEWORK, self.pick(&[1, 4])).into()),
            _ => CourseAction::GoTo(self.pick(&[Section::Explore, Section::Course, Section::Labs])),
        }
    }

    fn on_stage(&mut self, page: &Page) -> Action {
        let ui = &page.state.ui;
        let node = self.below(page.state.view.scenario.servers().into()) as u16;
        let task = ui
            .place
            .study
            .as_ref()
            .and_then(|study| study.step())
            .map(|step| &step.task);
        match (self.below(10), task) {
            (0..=3, _) if ui.screen().is_some() => {
                Change::Study(CourseAction::Try(self.below(8))).into()
            }
            (0 | 1, Some(Task::Choice(_))) => {
                Change::Study(CourseAction::Choose(self.below(2))).into()
            }
            (0 | 1, Some(Task::Number(_))) => {
                Change::Study(CourseAction::EnterNumber(node.to_string().into())).into()
            }
            (0 | 1, Some(Task::Accusation(_))) => {
                Change::Study(CourseAction::Accuse(node.to_string().into())).into()
            }
            (0 | 1, _) if ui.offers(Panel::Comparison) => UiAction::Compare(
                self.pick(&["tendermint", "tendermint,hotstuff", ""])
                    .parse()
                    .ok(),
            )
            .into(),
            (2 | 3, _) => type_nodes(self.pick(&[1, 4, 7])),
            (4, _) => self.pick(&[History::Undo, History::Redo]).into(),
            (5, _) => self
                .pick(&[Navigation::End, Navigation::PauseAt(Time(90_000))])
                .into(),
            (6, _) => UiAction::Select(Some(Target::Node(NodeId(node)))).into(),
            _ => crash(node).into(),
        }
    }
}
