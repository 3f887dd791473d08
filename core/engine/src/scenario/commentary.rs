//! The author's commentary on a run: its title, description and timed notes.
//!
//! It is stored in [reserved entries](crate::model::reserved) of the settings, which the simulation
//! never reads.

use super::Scenario;
use super::parameter::free_text;
use crate::base::json::{self, Field, Object};
use crate::base::problem::Problem;
use crate::base::time::Time;
use crate::model::reserved::{DESCRIPTION, NOTE_INDEX, NOTE_TEXTS, TITLE};
use serde_json::Map;

/// What the author of a scenario says about it. All of it is plain text, and is never translated.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Commentary<'a> {
    /// The title; empty if there is none.
    pub title: &'a str,
    /// What the run shows; empty if there is no description.
    pub description: &'a str,
    /// The notes, in order of time.
    pub notes: Vec<Note<'a>>,
}

/// A caption for one moment of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Note<'a> {
    /// When it appears.
    pub at: Time,
    /// Its text.
    pub text: &'a str,
    /// Whether playback pauses there.
    pub pause: bool,
}

impl<'a> Note<'a> {
    /// The maximum length of a note, in characters.
    pub const MAX_CHARACTERS: usize = 500;

    /// A note at a moment.
    #[must_use]
    pub const fn new(at: Time, text: &'a str, pause: bool) -> Self {
        Self { at, text, pause }
    }

    fn read(field: Field<'a>) -> Result<Self, Problem> {
        let from = field.object()?;
        from.only(&["at_ms", "text", "pause"])?;
        let text = from.need("text", "The text of the note.")?;
        Ok(Self {
            at: from.or("at_ms", Time::ZERO, |f| Ok(Time::ZERO + f.span()?))?,
            text: free_text(&text, Self::MAX_CHARACTERS)?.trim(),
            pause: from.or("pause", false, |f| f.flag())?,
        })
    }

    fn to_value(self) -> serde_json::Value {
        let mut fields = Map::new();
        fields.insert("at_ms".into(), json::ms(self.at.since(Time::ZERO)));
        fields.insert("text".into(), self.text.into());
        if self.pause {
            fields.insert("pause".into(), true.into());
        }
        fields.into()
    }
}

/// A [`Note`] that owns its text.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct OwnedNote {
    /// When it appears.
    pub at: Time,
    /// Its text.
    pub text: String,
    /// Whether playback pauses there.
    pub pause: bool,
}

impl From<Note<'_>> for OwnedNote {
    fn from(Note { at, text, pause }: Note<'_>) -> Self {
        let text = text.into();
        Self { at, text, pause }
    }
}

impl<'a> Commentary<'a> {
    /// The maximum length of a title, in characters.
    pub const MAX_TITLE_CHARACTERS: usize = 120;

    /// The maximum length of a description, in characters.
    pub const MAX_DESCRIPTION_CHARACTERS: usize = 2000;

    /// The maximum number of notes.
    pub const MAX_NOTES: usize = 100;

    /// Whether there is no title, description or note.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.title.is_empty() && self.description.is_empty() && self.notes.is_empty()
    }

    /// Adds a note, after all notes that are not later.
    pub fn add_note(&mut self, note: Note<'a>) {
        let place = self.notes.partition_point(|other| other.at <= note.at);
        self.notes.insert(place, note);
    }

    pub(super) fn read(from: &Object<'a>) -> Result<Self, Problem> {
        let text = |name, most| {
            from.or(name, "", |field| {
                match field.value.as_str().map(str::trim) {
                    Some("") => Ok(""),
                    _ => free_text(&field, most).map(str::trim),
                }
            })
        };
        let mut commentary = Self {
            title: text("title", Self::MAX_TITLE_CHARACTERS)?,
            description: text("description", Self::MAX_DESCRIPTION_CHARACTERS)?,
            notes: Vec::new(),
        };
        for entry in from.or("notes", Vec::new(), |f| f.list(Self::MAX_NOTES))? {
            commentary.add_note(Note::read(entry)?);
        }
        Ok(commentary)
    }
}

impl Scenario {
    /// The author's title; empty if there is none.
    #[must_use]
    pub fn title(&self) -> String {
        TITLE.get(&self.settings)
    }

    /// The author's description; empty if there is none.
    #[must_use]
    pub fn description(&self) -> String {
        DESCRIPTION.get(&self.settings)
    }

    /// The author's notes, in order of time.
    #[must_use]
    pub fn notes(&self) -> Vec<OwnedNote> {
        let mut notes = Vec::new();
        self.for_each_note(|note| notes.push(note.into()));
        notes
    }

    /// The times of the notes, in order.
    pub fn note_times(&self) -> impl Iterator<Item = Time> {
        self.note_index()
            .iter()
            .map(|[at, ..]| Time(at.cast_unsigned()))
    }

    /// Whether it has a title, a description or a note.
    #[must_use]
    pub fn has_commentary(&self) -> bool {
        let settings = &self.settings;
        TITLE.is_set(settings) || DESCRIPTION.is_set(settings) || NOTE_INDEX.is_set(settings)
    }

    /// Replaces the commentary. It is not validated: input from users goes through the parser.
    pub fn set_commentary(&mut self, commentary: &Commentary<'_>) {
        let (mut texts, mut index) = (String::new(), Vec::new());
        for note in &commentary.notes {
            texts.push_str(note.text);
            index.push(note.at.0.cast_signed());
            index.push(note.pause.into());
            index.push(note.text.len() as i64);
        }
        TITLE.set(&mut self.settings, commentary.title);
        self.set_description(commentary.description);
        NOTE_TEXTS.set(&mut self.settings, &texts);
        NOTE_INDEX.set(&mut self.settings, index);
    }

    /// Replaces only the description, without validating it.
    pub fn set_description(&mut self, description: &str) {
        DESCRIPTION.set(&mut self.settings, description);
    }

    fn note_index(&self) -> &[[i64; 3]] {
        NOTE_INDEX.get(&self.settings).as_chunks().0
    }

    fn for_each_note(&self, mut visit: impl FnMut(Note<'_>)) {
        let texts = NOTE_TEXTS.get(&self.settings);
        let mut rest = texts.as_str();
        for &[at, pause, length] in self.note_index() {
            let (text, after) = rest.split_at_checked(length as usize).unwrap_or_default();
            visit(Note::new(Time(at.cast_unsigned()), text, pause == 1));
            rest = after;
        }
    }

    pub(super) fn write_commentary(&self, fields: &mut Map<String, serde_json::Value>) {
        for (name, key) in [("title", TITLE), ("description", DESCRIPTION)] {
            let text = key.get(&self.settings);
            if !text.is_empty() {
                fields.insert(name.into(), text.into());
            }
        }
        let mut notes = Vec::new();
        self.for_each_note(|note| notes.push(note.to_value()));
        if !notes.is_empty() {
            fields.insert("notes".into(), serde_json::Value::Array(notes));
        }
    }

    /// The same scenario without commentary and display names: the part that determines the run.
    #[must_use]
    pub fn unannotated(&self) -> Self {
        let mut plain = self.clone();
        for key in [TITLE, DESCRIPTION, NOTE_TEXTS] {
            key.remove(&mut plain.settings);
        }
        NOTE_INDEX.remove(&mut plain.settings);
        plain.cast = plain.cast.named(&[]).with_request_names(&[]);
        plain
    }
}
