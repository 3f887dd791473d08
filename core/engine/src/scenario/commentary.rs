//! The author's commentary on a run: its title, description and timed notes.
//!
//! All fields of [`Scenario`] are public, so a new one would break struct literals in other
//! programs. The commentary is therefore stored among the settings, under keys that begin with `$`,
//! which no knob uses. The simulation never reads them.

use super::Scenario;
use super::knob::free_text;
use crate::base::json::{self, Field, Object};
use crate::base::problem::Problem;
use crate::base::time::Time;
use crate::model::knob::{Value, interned};
use serde_json::Map;

const TITLE: &str = "$title";
const DESCRIPTION: &str = "$description";
const NOTE_TEXTS: &str = "$note_texts";
/// Two numbers for each note: its time in microseconds, and 1 if it pauses playback.
const NOTE_TIMES: &str = "$note_times";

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
    pub const MOST_CHARACTERS: usize = 500;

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
            text: free_text(&text, Self::MOST_CHARACTERS)?.trim(),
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

impl<'a> Commentary<'a> {
    /// The maximum length of a title, in characters.
    pub const MOST_TITLE_CHARACTERS: usize = 120;
    /// The maximum length of a description, in characters.
    pub const MOST_DESCRIPTION_CHARACTERS: usize = 2000;
    /// The maximum number of notes.
    pub const MOST_NOTES: usize = 100;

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
            title: text("title", Self::MOST_TITLE_CHARACTERS)?,
            description: text("description", Self::MOST_DESCRIPTION_CHARACTERS)?,
            notes: Vec::new(),
        };
        for entry in from.or("notes", Vec::new(), |f| f.list(Self::MOST_NOTES))? {
            commentary.add_note(Note::read(entry)?);
        }
        Ok(commentary)
    }

    pub(super) fn write(&self, fields: &mut Map<String, serde_json::Value>) {
        for (name, text) in [("title", self.title), ("description", self.description)] {
            if !text.is_empty() {
                fields.insert(name.into(), text.into());
            }
        }
        if !self.notes.is_empty() {
            let notes = self.notes.iter().map(|note| note.to_value());
            fields.insert("notes".into(), notes.collect());
        }
    }
}

impl Scenario {
    /// The author's title, description and notes.
    #[must_use]
    pub fn commentary(&self) -> Commentary<'static> {
        let stored = &self.settings;
        let times = stored.numbers(NOTE_TIMES).chunks_exact(2);
        let notes = stored.names(NOTE_TEXTS).iter().zip(times);
        let notes = notes.map(|(text, when)| Note {
            at: Time(when[0].unsigned_abs()),
            text,
            pause: when[1] == 1,
        });
        Commentary {
            title: stored.name(TITLE).unwrap_or_default(),
            description: stored.name(DESCRIPTION).unwrap_or_default(),
            notes: notes.collect(),
        }
    }

    /// Replaces the commentary. It is not validated: input from users goes through the parser.
    pub fn set_commentary(&mut self, commentary: &Commentary<'_>) {
        let text = |text: &str| (!text.is_empty()).then(|| Value::text(text));
        let (mut texts, mut times) = (Vec::new(), Vec::new());
        for note in &commentary.notes {
            texts.push(interned(note.text));
            times.extend([note.at.0.cast_signed(), note.pause.into()]);
        }
        let noted = !texts.is_empty();
        for (key, value) in [
            (TITLE, text(commentary.title)),
            (DESCRIPTION, text(commentary.description)),
            (NOTE_TEXTS, noted.then_some(Value::Names(texts))),
            (NOTE_TIMES, noted.then_some(Value::Numbers(times))),
        ] {
            match value {
                Some(value) => self.settings.0.insert(key, value),
                None => self.settings.0.remove(key),
            };
        }
    }

    /// The same scenario without commentary and node names: the part that determines the run.
    #[must_use]
    pub fn unannotated(&self) -> Self {
        let mut plain = self.clone();
        plain.set_commentary(&Commentary::default());
        plain.cast = plain.cast.named(&[]);
        plain
    }
}
