//! The lesson editor's commands for whole drafts: start, restore, follow another tab, and download.

use super::checking::Check;
use super::store::{Record, Snapshot};
use super::{LessonEditor, LessonEditorTab, Message, package};
use crate::browser::{download, tasks};
use quorumscope_engine::t;
use quorumscope_model::edit::lesson_draft::LessonDraft;
use yew::html::Scope;

impl LessonEditor {
    /// Opens a new draft. If the previous one has changes, it joins the earlier drafts.
    pub(super) fn start(&mut self, draft: LessonDraft, link: &Scope<Self>) {
        let previous = self.store.start(draft);
        self.show_opened(previous, link);
    }

    /// Loads the images of an earlier draft, and then sends `Message::Fetched` to open it.
    pub(super) fn fetch_earlier(&self, record: Record, link: &Scope<Self>) {
        let with_images = self.store.fetch(record);
        link.send_future(tasks::tracked(async move {
            Message::Fetched(with_images.await)
        }));
    }

    pub(super) fn restore(&mut self, record: Record, link: &Scope<Self>) {
        let previous = self.store.restore(record);
        self.show_opened(previous, link);
    }

    /// Resets the editor for a newly opened draft, and offers an undo if there is a `previous`
    /// draft to return to.
    fn show_opened(&mut self, previous: Option<Record>, link: &Scope<Self>) {
        let name = self.store.draft.bundle.main.clone();
        let text = if previous.is_some() {
            t!(
                "{name} is open. Your previous draft is kept under \"Files\".",
                name
            )
        } else {
            t!("{name} is open.", name)
        };
        self.show_status(&text, previous.map(Message::Restore));
        self.check = Check::default();
        self.tab = LessonEditorTab::Source;
        self.tried = None;
        self.reset(link);
    }

    /// Reads what other browser tabs have saved, and then sends it in a `Message::Follow`.
    pub(super) fn look_at_other_tabs(&self, link: &Scope<Self>) {
        let snapshot = self.store.look();
        link.send_future(tasks::tracked(async move {
            Message::Follow(Box::new(snapshot.await))
        }));
    }

    pub(super) fn follow_other_tabs(&mut self, snapshot: Snapshot, link: &Scope<Self>) {
        if self.store.follow(snapshot) {
            self.check.outdate();
            self.reset(link);
        }
    }

    /// Saves the draft's file at `path` to the author's computer, and reports the result.
    pub(super) fn download(&self, path: &str, link: &Scope<Self>) {
        let bundle = &self.store.draft.bundle;
        let text = bundle.files.get(path).map_or("", String::as_str);
        // A course file names its lessons by their paths, so only the main file may be renamed.
        let name = if path == bundle.main {
            let is_copy = (self.parsed.course.as_deref()).is_ok_and(package::is_copy);
            package::download_name(bundle, is_copy)
        } else {
            path.rsplit('/').next().unwrap_or(path).to_owned()
        };
        link.send_message(match download::save_text(&name, text) {
            Ok(true) if bundle.files.len() == 1 => Message::ShowStatus(t!("Saved {name}.", name)),
            Ok(true) => Message::ShowStatus(t!(
                "Saved {name}. Keep it in one folder with the draft's other files.",
                name
            )),
            Ok(false) => {
                Message::ShowStatus(t!("If this frame blocked the download, copy the text.").into())
            }
            Err(why) => Message::ShowError(t!("{name} cannot be saved: {why}.", name, why)),
        });
    }
}
