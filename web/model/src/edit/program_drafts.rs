//! Stores the user's drafts of JavaScript programs.
//!
//! All drafts are kept in one list in local storage. A draft has no identifier, and is matched by
//! its content instead. Saving an edit replaces only the draft that the edit continues, so neither
//! opening a link nor working in another tab overwrites a draft.

use quorumscope_engine::base::fnv;
use serde::{Deserialize, Serialize};

/// The key in local storage.
pub const KEY: &str = "quorumscope.program-drafts.v1";

/// The name and text of each file of a program. The main file comes first.
pub type Files = Vec<(String, String)>;

/// A program that the user has edited.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProgramDraft {
    /// The files of the program.
    pub files: Files,
    /// The fingerprint of the program from which the draft started.
    pub origin: String,
    /// The fingerprint of the program that was running during the last edit.
    pub running: String,
    /// The title of the draft's lesson, if it belongs to one.
    pub lesson: Option<String>,
    /// The time of the last edit, in milliseconds since 1970.
    pub edited_ms: u64,
    /// The only [student](crate::study::work::student) to whom the draft is shown. The name is
    /// empty for practice, and missing in a draft of version 0.21 or earlier.
    #[serde(default)]
    pub owner: Option<String>,
}

impl ProgramDraft {
    /// Creates a draft of a program that has not been edited yet.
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

/// Returns the FNV-1a hash of a program's files. Fingerprints are stored, so this function must
/// never change.
pub fn fingerprint(files: &[(String, String)]) -> String {
    let mut sorted: Vec<_> = files.iter().collect();
    sorted.sort_unstable();
    let texts = sorted.into_iter().flat_map(|(name, text)| [name, text]);
    // The byte 0xff never occurs in UTF-8, so it separates the texts unambiguously.
    let bytes = texts.flat_map(|text| text.bytes().chain([0xff]));
    format!("{:016x}", fnv::hash64(bytes))
}

/// All drafts, the latest first.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Drafts(pub Vec<ProgramDraft>);

impl Drafts {
    /// Keeps only the drafts that belong to `student`.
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

    /// Returns what the editor shows when this program is opened: its latest draft, or else the
    /// program itself.
    pub fn resume(&self, files: &[(String, String)]) -> ProgramDraft {
        let program_fingerprint = fingerprint(files);
        let mut drafts = self.0.iter();
        drafts
            .find(|draft| {
                draft.origin == program_fingerprint
                    || draft.running == program_fingerprint
                    || fingerprint(&draft.files) == program_fingerprint
            })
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
        self.0.retain(|stored| !stored.is_same(draft));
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
