//! Defines `Line`, the unit of narration: a sentence together with the events that it describes.

use super::{Member, Tone};
use crate::outcome::story::BeatRole;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::text::template::Arg;
use quorumscope_engine::trace::EventId;

/// The narration of one event, or of a group of similar ones.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The ID of the first event.
    pub id: EventId,
    /// The time of the first event.
    pub at: Time,
    /// The ID and the time of the last event.
    pub last: (EventId, Time),
    /// The event that a click on the line seeks to.
    pub target: EventId,
    /// All events of the line, in order.
    pub members: Vec<Member>,
    /// The nodes at which the events occurred.
    pub nodes: Vec<NodeId>,
    /// The visual style.
    pub tone: Tone,
    /// What happened, without the title.
    pub text: String,
    /// The reason, or the protocol rule that applied.
    pub why: Option<String>,
    /// The template arguments of `text` and `why`.
    pub args: Vec<(&'static str, Arg)>,
    /// The line's role in the story of a failure, if the line is a beat of one. The role supplies
    /// the title.
    pub beat: Option<BeatRole>,
}

impl Line {
    /// Creates a line that sums up the run at `place`, without narrating any event.
    pub const fn summary(place: (EventId, Time), tone: Tone, text: String) -> Self {
        let (id, at) = place;
        Self {
            id,
            at,
            last: place,
            target: id,
            members: Vec::new(),
            nodes: Vec::new(),
            tone,
            text,
            why: None,
            args: Vec::new(),
            beat: None,
        }
    }

    /// Returns the title of a beat, such as "Detection".
    #[must_use]
    pub fn title(&self) -> Option<&'static str> {
        self.beat.map(|part| t(part.title()))
    }

    /// Returns the title and the text as one string, for places that show only plain text.
    #[must_use]
    pub fn titled(&self) -> String {
        let title = self.title();
        title.map_or_else(
            || self.text.clone(),
            |title| format!("{title}: {}", self.text),
        )
    }

    /// Returns whether two lines have the same title and text.
    pub fn reads_as(&self, other: &Self) -> bool {
        self.beat == other.beat && self.text == other.text
    }

    /// Counts the words of the line, including its title and its reason.
    #[must_use]
    pub fn words(&self) -> usize {
        let texts = [self.title(), Some(&self.text), self.why.as_deref()];
        texts
            .into_iter()
            .flatten()
            .flat_map(str::split_whitespace)
            .count()
    }
}
