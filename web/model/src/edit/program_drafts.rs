//! The stored drafts of programs.
//!
//! An edit replaces only the draft that it continues, which it finds by content. So neither a link
//! nor another tab overwrites a draft.

use quorumscope_engine::base::fnv;
use serde::{Deserialize, Serialize};

/// The key in local storage.
pub const KEY: &str = "quorumscope.program-drafts.v1";

/// Names and texts; the main file is the first.
pub type Files = Vec<(String, String)>;

/// A program that the user has edited.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProgramDraft {
    /// The files of the program.
    pub files: Files,
    /// The fingerprint of the program that it began as.
    pub origin: String,
    /// The fingerprint of the program that ran during its last edit.
    pub running: String,
    /// The title of its lesson, if it has one.
    pub lesson: Option<String>,
    /// The time of its last edit, in milliseconds since 1970.
    pub edited_ms: u64,
    /// The [student](crate::study::work::student) who alone is shown it. It is empty for practice, and
    /// missing in a draft of version 0.21 or earlier.
    #[serde(default)]
    pub owner: Option<String>,
}

impl ProgramDraft {
    /// An unedited program.
    pub fn of(files: &[(String, String)]) -> Self {
        Self {
            files: files.to_vec(),
            origin: fingerprint(files),
            ..Self::default()
        }
    }

    fn is_same(&self, other: &Self) -> bool {
        self.files == other.files && self.origin == other.origin && self.owner() == other.owner()
    }

    fn owner(&self) -> &str {
        self.owner.as_deref().unwrap_or_default()
    }
}

/// The FNV-1a hash of a program. It is stored, so it never changes.
pub fn fingerprint(files: &[(String, String)]) -> String {
    let mut sorted: Vec<_> = files.iter().collect();
    sorted.sort_unstable();
    let texts = sorted.into_iter().flat_map(|(name, text)| [name, text]);
    let bytes = texts.flat_map(|text| text.bytes().chain([0xff]));
    format!("{:016x}", fnv::hash64(bytes))
}

/// All drafts, the latest first.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Drafts(pub Vec<ProgramDraft>);

impl Drafts {
    /// Only those of one student.
    #[must_use]
    pub fn of(mut self, student: &str) -> Self {
        self.0.retain(|draft| draft.owner() == student);
        self
    }

    /// Gives a student's drafts in lessons to another name.
    pub fn transfer(&mut self, from: &str, to: &str) {
        for draft in self
            .0
            .iter_mut()
            .filter(|draft| draft.lesson.is_some() && draft.owner() == from)
        {
            draft.owner = Some(to.into());
        }
    }

    /// Gives a student the drafts in lessons that were stored without an owner.
    pub fn adopt(&mut self, student: &str) {
        for draft in self.0.iter_mut().filter(|draft| draft.lesson.is_some()) {
            draft.owner.get_or_insert_with(|| student.into());
        }
    }

    /// What the editor shows when this program comes on stage: its latest draft, or else itself.
    pub fn resume(&self, files: &[(String, String)]) -> ProgramDraft {
        let key = fingerprint(files);
        let mut all = self.0.iter();
        all.find(|it| it.origin == key || it.running == key || fingerprint(&it.files) == key)
            .cloned()
            .unwrap_or_else(|| ProgramDraft::of(files))
    }

    /// Adds a draft, in place of the one that it `continues`.
    pub fn save(&mut self, draft: &ProgramDraft, continues: Option<&ProgramDraft>) {
        self.remove(continues.unwrap_or(draft));
        self.remove(draft);
        self.0.insert(0, draft.clone());
    }

    /// Deletes a draft.
    pub fn remove(&mut self, draft: &ProgramDraft) {
        self.0.retain(|it| !it.is_same(draft));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn program(text: &str) -> Files {
        vec![("main.js".into(), text.into())]
    }

    fn edit(drafts: &mut Drafts, before: &ProgramDraft, text: &str) -> ProgramDraft {
        let mut after = before.clone();
        after.files = program(text);
        drafts.save(&after, Some(before));
        after
    }

    #[test]
    fn an_edit_replaces_only_the_draft_that_it_continues() {
        let mut drafts = Drafts::default();
        let shared = edit(
            &mut drafts,
            &ProgramDraft::of(&program("starter")),
            "shared",
        );
        let first_tab = edit(&mut drafts, &shared, "first");
        let second_tab = edit(&mut drafts, &shared, "second");
        let link = drafts.resume(&program("link"));
        assert_eq!(link.files, program("link"));
        let link = edit(&mut drafts, &link, "edited link");
        assert_eq!(drafts.resume(&program("starter")), second_tab);
        assert_eq!(drafts.0, [link, second_tab, first_tab]);
    }

    #[test]
    fn version_1_opens() {
        let stored = r#"[{"files": [["main.js", "edited"]], "origin": "5d190cb73a76567e",
            "running": "", "lesson": "Echo", "edited_ms": 1767225600000}]"#;
        let drafts: Drafts = serde_json::from_str(stored).unwrap();
        assert_eq!(drafts.resume(&program("starter")).files, program("edited"));
    }
}
