//! Describes where in the page the visitor is: exploring, in a lesson, or in a tool such as the
//! scenario editor.
//!
//! The address, the window's title and shared links are all derived from this [`Place`].

use crate::study::{CoursePage, Section, Study};
use crate::ui::{Dialog, EditorStart};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{t, text};
use quorumscope_systems::LISTED;

/// The dialogs that are places of their own, each with its parameter in the address and its title.
pub(crate) const TOOLS: [(Dialog, &str, &str); 4] = [
    (Dialog::Game, "case", text!("Find the traitor")),
    (
        Dialog::Editor(EditorStart::Resume),
        "editor",
        text!("Edit scenario"),
    ),
    (
        Dialog::LessonEditor,
        "lesson-editor",
        text!("Write a lesson"),
    ),
    (Dialog::Checker, "checker", text!("Mark student work")),
];

/// The part of the page that the visitor has open.
#[derive(Clone, Debug, PartialEq)]
pub struct Place {
    /// The open list, lesson or lab; `None` while the visitor explores.
    pub study: Option<Study>,
    /// The dialog that is open in front of the page, if any.
    pub dialog: Option<Dialog>,
    /// The number of the case in the game "Find the traitor".
    pub case: u32,
}

impl Place {
    /// Exploring, without a dialog.
    pub(crate) const EXPLORE: Self = Self {
        study: None,
        dialog: None,
        case: 1,
    };

    /// Returns the header tab to which this place belongs.
    #[must_use]
    pub fn section(&self) -> Section {
        self.study.as_ref().map_or(Section::Explore, Study::section)
    }

    /// Returns the link parameter and the title of the open dialog, if the dialog is one of the
    /// [`TOOLS`].
    fn tool(&self) -> Option<(&'static str, &'static str)> {
        let open_kind = std::mem::discriminant(&self.dialog?);
        let tool = TOOLS
            .iter()
            .find(|tool| std::mem::discriminant(&tool.0) == open_kind)?;
        Some((tool.1, tool.2))
    }

    /// Returns the link parameter that opens the current tool, or an empty string if no tool is
    /// open.
    pub(crate) fn tool_query(&self) -> String {
        match self.tool() {
            Some((name, _)) if self.dialog == Some(Dialog::Game) => format!("{name}={}", self.case),
            tool => tool.map_or("", |tool| tool.0).into(),
        }
    }

    /// Returns a name that tells this place from others, ignoring any open tool: the page of the
    /// course, or else the system of the run on the stage.
    pub(crate) fn name(&self, run: &Scenario) -> String {
        match &self.study {
            Some(study) => format!("{} {}", study.curriculum.id, study.page_query),
            None => run.spec.name.into(),
        }
    }

    /// Returns the window's title while `run` is on the stage. An empty string stands for the
    /// page's default title.
    pub(crate) fn title(&self, run: &Scenario) -> String {
        match (self.tool(), &self.study) {
            (Some((_, title)), _) => t(title).into(),
            (_, Some(study)) => match study.page {
                CoursePage::Step(_, step) => {
                    format!(
                        "{} · {}",
                        t!("Step {number}", number = step + 1),
                        study.title
                    )
                }
                _ => study.title.to_string(),
            },
            _ if run.title().is_empty() && run.spec.name != LISTED[0].name => {
                t(run.spec.title).into()
            }
            _ => run.title(),
        }
    }
}
