//! The kinds of message of a protocol, as reports and captions name them.

use super::About;
use crate::base::setters::setters;
use crate::drawing::stage::Hue;
use serde::Serialize;

/// A message type, with its names for the UI and reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Kind {
    /// Its name in reports, such as `pre-prepare`.
    pub name: &'static str,
    /// Its name in sentences, such as `PRE-PREPARE`.
    pub title: &'static str,
    /// Its name with the indefinite article: `a PRE-PREPARE`.
    pub one: &'static str,
    /// The letter that stands for it on screen.
    pub letter: char,
    /// What it does, in a sentence that starts with a verb.
    #[serde(rename = "story")]
    pub description: &'static str,
    /// How to interpret its label.
    pub about: About,
    /// The narration for beginners when it is sent; empty if it is not narrated.
    ///
    /// A template for [`say`](crate::text::template::say): `{who}` are the senders and
    /// `{to}` the recipients, except in a broadcast; `{slot}` and `{round}` come from the label,
    /// and `{value}` is the value in that slot, if known.
    #[serde(rename = "news")]
    pub narration: &'static str,
    /// Its colour, if not the usual one for its place among the kinds.
    #[serde(skip)]
    pub hue: Option<Hue>,
    /// Its shape likewise, as the place of the kind that usually has it, or as [`CROSS`](crate::drawing::shape::CROSS).
    #[serde(skip)]
    pub shape: Option<u8>,
}

impl Kind {
    /// A kind without narration.
    #[must_use]
    pub const fn new(
        name: &'static str,
        letter: char,
        about: About,
        description: &'static str,
    ) -> Self {
        Self {
            name,
            title: name,
            one: name,
            letter,
            description,
            about,
            narration: "",
            hue: None,
            shape: None,
        }
    }

    setters! {
        narration: &'static str,
    }

    setters! {
        with_article => one: &'static str,
    }

    /// Gives it a colour, such as that of the value that it carries.
    #[must_use]
    pub const fn hue(mut self, hue: Hue) -> Self {
        self.hue = Some(hue);
        self
    }

    /// Gives it a shape, so that a request keeps one along its way.
    #[must_use]
    pub const fn shape(mut self, shape: u8) -> Self {
        self.shape = Some(shape);
        self
    }

    /// Sets a display name, for a kind whose name in reports is not the standard term.
    #[must_use]
    pub const fn titled(self, title: &'static str) -> Self {
        Self { title, ..self }
    }
}
