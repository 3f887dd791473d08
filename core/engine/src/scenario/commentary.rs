//! The author's commentary on a run: its title, description and timed notes.
//!
//! The simulation never reads the commentary, so it cannot affect the run.

use super::Scenario;
use super::parameter::free_text;
use crate::base::json::{self, Field, Object};
use crate::base::problem::Problem;
use crate::base::time::Time;
use serde_json::Map;

/// What the author of a scenario says about it. All of it is plain text, and is never translated.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Commentary {
    /// The title, which is empty if there is none.
    pub title: String,
    /// A description of what the run shows, which is empty if there is none.
    pub description: String,
    /// The notes, in order of time.
    pub notes: Vec<Note>,
}

/// A caption for one moment of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// When the note appears.
    pub at: Time,
    /// The text of the note.
    pub text: String,
    /// Whether playback pauses at the note.
    pub pause: bool,
}

impl Note {
    /// The maximum length of a note, in characters.
    pub const MAX_CHARACTERS: usize = 500;

    /// Creates a note for the instant `at`.
    #[must_use]
    pub fn new(at: Time, text: &str, pause: bool) -> Self {
        let text = text.into();
        Self { at, text, pause }
    }

    fn read(field: Field<'_>) -> Result<Self, Problem> {
        let object = field.object()?;
        object.only(&["at_ms", "text", "pause"])?;
        let text = object.need("text", "The text of the note.")?;
        Ok(Self {
            at: object.or("at_ms", Time::ZERO, |value| Ok(Time::ZERO + value.span()?))?,
            text: free_text(&text, Self::MAX_CHARACTERS)?.trim().into(),
            pause: object.or("pause", false, |value| value.flag())?,
        })
    }

    fn to_value(&self) -> serde_json::Value {
        let mut fields = Map::new();
        fields.insert("at_ms".into(), json::ms(self.at.since(Time::ZERO)));
        fields.insert("text".into(), self.text.as_str().into());
        if self.pause {
            fields.insert("pause".into(), true.into());
        }
        fields.into()
    }
}

impl Commentary {
    /// The maximum length of a title, in characters.
    pub const MAX_TITLE_CHARACTERS: usize = 120;

    /// The maximum length of a description, in characters.
    pub const MAX_DESCRIPTION_CHARACTERS: usize = 2000;

    /// The maximum number of notes.
    pub const MAX_NOTES: usize = 100;

    /// Returns whether there is no title, description or note.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.title.is_empty() && self.description.is_empty() && self.notes.is_empty()
    }

    /// Inserts a note in order of time, after any other notes for the same instant.
    pub fn add_note(&mut self, note: Note) {
        let place = self.notes.partition_point(|other| other.at <= note.at);
        self.notes.insert(place, note);
    }

    pub(super) fn read(object: &Object<'_>) -> Result<Self, Problem> {
        let text = |name, max_characters| {
            object.or(name, "", |field| {
                match field.value.as_str().map(str::trim) {
                    Some("") => Ok(""),
                    _ => free_text(&field, max_characters).map(str::trim),
                }
            })
        };
        let mut commentary = Self {
            title: text("title", Self::MAX_TITLE_CHARACTERS)?.into(),
            description: text("description", Self::MAX_DESCRIPTION_CHARACTERS)?.into(),
            notes: Vec::new(),
        };
        for entry in object.or("notes", Vec::new(), |list_field| {
            list_field.list(Self::MAX_NOTES)
        })? {
            commentary.add_note(Note::read(entry)?);
        }
        Ok(commentary)
    }

    pub(super) fn write(&self, fields: &mut Map<String, serde_json::Value>) {
        for (name, text) in [("title", &self.title), ("description", &self.description)] {
            if !text.is_empty() {
                fields.insert(name.into(), text.as_str().into());
            }
        }
        if !self.notes.is_empty() {
            fields.insert(
                "notes".into(),
                self.notes.iter().map(Note::to_value).collect(),
            );
        }
    }
}

impl Scenario {
    /// Returns the author's title, which is empty if there is none.
    #[must_use]
    pub fn title(&self) -> String {
        self.commentary.title.clone()
    }

    /// Returns the author's description, which is empty if there is none.
    #[must_use]
    pub fn description(&self) -> String {
        self.commentary.description.clone()
    }

    /// Returns the author's notes, in order of time.
    #[must_use]
    pub fn notes(&self) -> Vec<Note> {
        self.commentary.notes.clone()
    }

    /// Returns the times of the notes, in order.
    pub fn note_times(&self) -> impl Iterator<Item = Time> {
        self.commentary.notes.iter().map(|note| note.at)
    }

    /// Returns the scenario without commentary and display names, which leaves the part that
    /// determines the run.
    #[must_use]
    pub fn unannotated(&self) -> Self {
        let mut stripped = self.clone();
        stripped.commentary = Commentary::default();
        stripped.membership = stripped.membership.named(&[]).with_request_names(&[]);
        stripped
    }

    /// Returns the scenario without its commentary, but with its display names.
    #[must_use]
    pub fn without_commentary(&self) -> Self {
        let mut stripped = self.clone();
        stripped.commentary = Commentary::default();
        stripped
    }

    /// Returns the notes with the times at which the run reaches them. A note beyond the time limit
    /// is moved to the end of the run.
    #[must_use]
    pub fn reached_notes(&self) -> Vec<Note> {
        let mut notes = self.notes();
        for note in &mut notes {
            note.at = note.at.min(self.until);
        }
        notes
    }
}
