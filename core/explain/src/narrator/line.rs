//! A line of narration: its events, its title and its text.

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
    /// Its first event.
    pub id: EventId,
    /// That event's time.
    pub at: Time,
    /// Its last event, and that one's time.
    pub last: (EventId, Time),
    /// The event that a click on the line seeks to.
    pub target: EventId,
    /// All its events, in order.
    pub members: Vec<Member>,
    /// The nodes of those events.
    pub nodes: Vec<NodeId>,
    /// The visual style.
    pub tone: Tone,
    /// What happened, without the title.
    pub text: String,
    /// The reason, or the protocol rule that applied.
    pub why: Option<String>,
    /// The template arguments of `text` and `why`.
    pub args: Vec<(&'static str, Arg)>,
    /// Its part in the story of a failure, if it is a beat. That gives it a title.
    pub beat: Option<BeatRole>,
}

impl Line {
    /// A line that sums up the run at an event, and narrates none.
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

    /// The title of a beat, such as "Detection".
    #[must_use]
    pub fn title(&self) -> Option<&'static str> {
        self.beat.map(|part| t(part.title()))
    }

    /// Its title and its text, for a place that has only plain text.
    #[must_use]
    pub fn titled(&self) -> String {
        let title = self.title();
        title.map_or_else(
            || self.text.clone(),
            |title| format!("{title}: {}", self.text),
        )
    }

    /// Whether it has the title and the text of another.
    pub fn reads_as(&self, other: &Self) -> bool {
        self.beat == other.beat && self.text == other.text
    }

    /// How many words it has, with its title.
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
