//! Keeps the lab's editor on the right draft.
//!
//! The draft must belong to the program on the stage and to the student who is signed in, and must
//! include the edits made in other browser tabs. Each `follow_` method reacts to a change in one of
//! these.

use super::Lab;
use crate::browser::drafts;
use quorumscope_course::progress::Progress;
use quorumscope_export::link;
use quorumscope_model::edit::program_drafts::{Drafts, ProgramDraft};
use quorumscope_model::study::Study;
use quorumscope_model::view::View;

/// Returns the student whose drafts the lab shows. Viewing a result code does not open the drafts
/// of its author.
pub(super) fn owner(view: &View) -> String {
    let nobody = Progress::default();
    let study = view
        .ui
        .place
        .study
        .as_ref()
        .filter(|study| !study.shows_name_form && !study.is_locked());
    drafts::owner(study.map_or(&nobody, Study::stored_progress))
}

impl Lab {
    pub(super) fn drafts(&self) -> Drafts {
        drafts::read(&self.owner)
    }

    /// Forgets the draft if the student has changed, and returns whether that happened.
    pub(super) fn follow_owner(&mut self) -> bool {
        let owner = owner(&self.context.view);
        let has_changed = owner != self.owner;
        if has_changed {
            (self.owner, self.draft, self.running) = (owner, ProgramDraft::default(), Vec::new());
        }
        has_changed
    }

    /// Opens the program on stage, or its draft, if another program has come on stage.
    pub(super) fn follow_program(&mut self) {
        let view = &self.context.view;
        let Some(code) = view
            .scenario
            .code()
            .filter(|code| code.files() != self.running)
        else {
            return;
        };
        self.running = code.files().to_vec();
        // The draft is kept if it is the program that has just come on stage.
        if self.is_edited() {
            self.draft = if view.ui.mode.locked {
                ProgramDraft::of(&self.running)
            } else {
                self.drafts().resume(&self.running)
            };
            self.restore_given();
            self.open = self.first_own_file();
            (self.revision, self.listed) = (self.revision + 1, None);
        }
    }

    /// Adopts the edits that another tab has made to the same program, so that the next edit here
    /// continues from them.
    pub(super) fn follow_other_tab(&mut self) {
        // Refresh the list of drafts, if it is open.
        self.listed = self.listed.is_some().then(|| self.drafts());
        let latest = self
            .drafts()
            .0
            .into_iter()
            .find(|draft| draft.origin == self.draft.origin);
        if let Some(latest) = latest.filter(|latest| latest.files != self.draft.files) {
            (self.draft, self.revision) = (latest, self.revision + 1);
            self.restore_given();
            self.open_file(self.open.min(self.draft.files.len().saturating_sub(1)));
        }
    }

    /// Opens the program that is stored in the result code. A later draft stays in the list of
    /// drafts.
    pub(super) fn open_submitted(&mut self) -> Option<()> {
        let study = self.context.view.ui.place.study.as_ref()?;
        let run = study
            .progress
            .steps
            .get(&study.step()?.name)?
            .run
            .as_ref()?;
        // The saved run is a link, whose scenario holds the program.
        self.replace(link::decode(run).ok()?.0.code()?.files().to_vec());
        Some(())
    }
}
