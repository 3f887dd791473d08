//! The kinds of message of a protocol, as reports and captions name them.

use super::About;
use crate::base::setters::setters;
use crate::drawing::stage::Hue;
use serde::Serialize;

/// A message type, with its names for the UI and reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Kind {
    /// The name in reports, such as `pre-prepare`.
    pub name: &'static str,
    /// The name in sentences, such as `PRE-PREPARE`.
    pub title: &'static str,
    /// The name with its indefinite article, such as `a PRE-PREPARE`.
    pub one: &'static str,
    /// The letter that stands for the kind on screen.
    pub letter: char,
    /// What a message of this kind does, as a sentence that starts with a verb.
    #[serde(rename = "story")]
    pub description: &'static str,
    /// What the label of such a message refers to.
    pub about: About,
    /// The narration for beginners when such a message is sent, or empty if it is not narrated.
    ///
    /// This is a template for [`say`](crate::text::template::say). `{who}` are the senders, and
    /// `{to}` the recipients, except in a broadcast. `{slot}` and `{round}` come from the label,
    /// and `{value}` is the value in that slot, if it is known.
    #[serde(rename = "news")]
    pub narration: &'static str,
    /// The kind's colour. With `None`, the colour follows from the kind's index.
    #[serde(skip)]
    pub hue: Option<Hue>,
    /// The kind's shape, given as the index of the kind that usually has that shape, or as
    /// [`CROSS`](crate::drawing::shape::CROSS). With `None`, the shape follows from the kind's own
    /// index.
    #[serde(skip)]
    pub shape: Option<u8>,
}

impl Kind {
    /// Creates a kind without narration.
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

    /// Sets the kind's colour, for example to that of the value that it carries.
    #[must_use]
    pub const fn hue(mut self, hue: Hue) -> Self {
        self.hue = Some(hue);
        self
    }

    /// Sets the kind's shape, so that a request can keep one shape along its way.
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
