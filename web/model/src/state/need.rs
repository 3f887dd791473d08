//! Describes the conditions under which the page needs a feature.
//!
//! Features are downloaded when they are first needed. Each feature lists its `Need`s, and the page
//! loads the feature as soon as one of them holds. This module also has predicates for use with
//! `Need::If`.

use super::State;
use crate::action::Action;
use crate::ui::{Dialog, Panel};
use quorumscope_session::visibility::Fact;
use std::mem::discriminant;

/// A reason to load a feature.
#[derive(Clone, Copy, Debug)]
pub enum Need {
    /// Every page needs the feature.
    Always,
    /// This dialog is open, with any arguments.
    Dialog(Dialog),
    /// An action that passes this test is waiting for its controller.
    Action(fn(&Action) -> bool),
    /// The page is in a frame.
    Framed,
    /// A step in the plain layout is open.
    Screen,
    /// Any other condition. The condition is ignored while the cards of the plain layout replace
    /// the stage.
    If(fn(&State) -> bool),
}

impl State {
    /// Returns whether the condition `need` holds.
    #[must_use]
    pub fn has_need(&self, need: Need) -> bool {
        match need {
            Need::Always => true,
            Need::Framed => self.is_framed(),
            Need::Screen => self.ui.screen().is_some(),
            Need::If(_) if self.ui.shows_cards() => false,
            Need::Dialog(dialog) => {
                self.ui.place.dialog.as_ref().map(discriminant) == Some(discriminant(&dialog))
            }
            Need::Action(is_match) => self.loading.queued.iter().any(is_match),
            Need::If(holds) => holds(self),
        }
    }

    /// Returns the names of the features that draw the open views, as the table of views lists them.
    #[must_use]
    pub fn features_of_open_views(&self) -> Vec<&'static str> {
        let mut features = Vec::new();
        features.extend(self.visible_panel().and_then(Panel::feature));
        if !self.ui.shows_cards() {
            features.extend(self.ui.bottom.panel.features());
        }
        features
    }

    /// Returns the side panel on the screen. There is none in the plain layout, or while the page
    /// waits for a lesson.
    pub(crate) fn visible_panel(&self) -> Option<Panel> {
        if self.ui.screen().is_some() || self.awaits_lesson() {
            return None;
        }
        self.ui.shown_panel()
    }

    /// Returns whether the address names a lesson that has neither opened nor failed to open.
    const fn awaits_lesson(&self) -> bool {
        self.address.followed.is_some() && self.ui.place.study.is_none() && self.notice.is_none()
    }

    /// Returns whether the page shows the main settings.
    #[must_use]
    pub fn shows_main_settings(&self) -> bool {
        self.ui.offers(Panel::Overview) && !self.awaits_lesson() || self.ui.mode.is_slider_player()
    }

    /// Returns whether a run on the stage has regions.
    #[must_use]
    pub fn has_regions(&self) -> bool {
        let mut compared = self.view.compared_runs();
        self.view.present.board.regions.is_some()
            || compared.any(|run| run.present.board.regions.is_some())
    }

    /// Returns whether the overview's introduction, or the caption beside it, links its glossary
    /// terms.
    #[must_use]
    pub fn shows_terms(&self) -> bool {
        self.visible_panel() == Some(Panel::Overview)
            && (self.view.is_still() || self.view.introduced_preset().is_some())
    }

    /// Returns whether the side panel may suggest a next step.
    #[must_use]
    pub fn shows_suggestion(&self) -> bool {
        self.view.has_room_for_suggestion() && !self.awaits_lesson()
    }

    /// Returns whether the page shows an editing tool: the context menu, the handles of script
    /// actions, the button of a partition, or the comparison with the run before the last change.
    #[must_use]
    pub fn shows_editing_tools(&self) -> bool {
        let view = &self.view;
        let mode = &self.ui.mode;
        let has_handles = !view.scenario.script.is_empty() && self.ui.allows(Fact::Future)
            || self.ui.side.panel == Panel::Faults;
        let has_button = view.present.is_partitioned() || self.ui.tools.menu.is_some();
        let has_tools = has_handles || has_button || view.can_undo;
        if !mode.abilities().has_editors {
            has_button && self.ui.can_break()
        } else {
            has_tools && !mode.locked
        }
    }

    /// Withdraws the dialog and the actions that wait for a feature that failed to load, so that
    /// they do not surprise the user if the feature arrives later. Returns whether there were any.
    pub fn withdraw(&mut self, needs: &[Need]) -> bool {
        let before = (self.ui.place.dialog, self.loading.queued.len());
        for need in needs {
            match need {
                Need::Dialog(_) if self.has_need(*need) => self.ui.place.dialog = None,
                Need::Action(is_own) => self.loading.queued.retain(|action| !is_own(action)),
                _ => {}
            }
        }
        before != (self.ui.place.dialog, self.loading.queued.len())
    }
}
