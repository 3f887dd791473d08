//! The point of a preset: what its figure shows and says.
//!
//! A preset is one fixed run, so its point can name an instant and numbers outright, and a test
//! proves its claim. It is the last step of that run's [account](super::account).

use super::account::Step;
use crate::base::time::{Span, Time};
use crate::model::protocol::NodeId;
use crate::text::language::t;
use crate::world::World;

/// The picture that shows a point.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Picture {
    /// The nodes and their messages.
    Stage,
    /// The table of votes.
    Votes,
    /// The space-time diagram.
    Diagram,
    /// The system's chart with this name.
    Chart(&'static str),
}

/// One sentence about one instant of a preset.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Statement {
    /// The instant.
    pub at: Time,
    /// The mechanism or the lesson. It names no picture, since a link may choose another.
    pub sentence: &'static str,
    /// A query of the ended run that proves the sentence. In it, `at_ms` is the instant.
    /// Only tests evaluate it, so a wasm build leaves the text out.
    pub claim: &'static str,
    /// Whether the sentence tells of a violation. The stage marks none that it does not tell.
    pub tells_violation: bool,
}

/// The point of one preset.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct PresetPoint {
    /// The preset's name.
    pub preset: &'static str,
    /// `None` if the preset's written account ends with it.
    pub statement: Option<Statement>,
    /// The nodes that the statement is about; none for the whole system.
    pub nodes: &'static [u16],
    /// The kind of the messages that it is about, if not all that these nodes send.
    pub messages: Option<&'static str>,
    /// The picture that shows it.
    pub picture: Picture,
    /// The one control worth moving, as the value of the link parameter `figure`.
    pub setting: &'static str,
    /// The preset beside it, if it is one half of a comparison.
    pub twin: Option<&'static str>,
}

impl PresetPoint {
    /// The point of a preset on the stage, with a control. Its account tells it.
    #[must_use]
    pub const fn of(preset: &'static str, setting: &'static str) -> Self {
        Self {
            preset,
            statement: None,
            nodes: &[],
            messages: None,
            picture: Picture::Stage,
            setting,
            twin: None,
        }
    }

    /// Gives it a [`Statement`] of its own, which still needs [its claim](Self::proved_by).
    #[must_use]
    pub const fn at(self, ms: u64, sentence: &'static str) -> Self {
        let statement = Statement {
            at: Time(Span::from_ms(ms).0),
            sentence,
            claim: "",
            tells_violation: false,
        };
        Self {
            statement: Some(statement),
            ..self
        }
    }

    /// Sets the claim of its statement.
    #[must_use]
    pub const fn proved_by(mut self, claim: &'static str) -> Self {
        if let Some(statement) = &mut self.statement {
            let is_wasm = cfg!(target_family = "wasm");
            statement.claim = if is_wasm { "" } else { claim };
        }
        self
    }

    /// Says that its statement tells of a violation, which the stage then marks.
    #[must_use]
    pub const fn violating(mut self) -> Self {
        if let Some(statement) = &mut self.statement {
            statement.tells_violation = true;
        }
        self
    }

    /// Sets the nodes that it is about.
    #[must_use]
    pub const fn about(self, nodes: &'static [u16]) -> Self {
        Self { nodes, ..self }
    }

    /// Sets the kind of the messages that it is about.
    #[must_use]
    pub const fn sending(self, kind: &'static str) -> Self {
        Self {
            messages: Some(kind),
            ..self
        }
    }

    /// Sets its picture.
    #[must_use]
    pub const fn on(self, picture: Picture) -> Self {
        Self { picture, ..self }
    }

    /// Sets its twin.
    #[must_use]
    pub const fn beside(self, preset: &'static str) -> Self {
        Self {
            twin: Some(preset),
            ..self
        }
    }

    /// Two lists as one of length `N`, for a system whose points fill two files.
    #[must_use]
    pub const fn joined<const N: usize>(first: &[Self], second: &[Self]) -> [Self; N] {
        let mut all = [first[0]; N];
        let (front, back) = all.split_at_mut(first.len());
        front.copy_from_slice(first);
        back.copy_from_slice(second);
        all
    }

    /// The query of its figure's link.
    #[must_use]
    pub fn link(&self) -> String {
        let picture = match self.picture {
            Picture::Stage => String::new(),
            Picture::Votes => "&view=votes".into(),
            Picture::Diagram => "&view=spacetime".into(),
            Picture::Chart(name) => format!("&view=charts&chart={name}"),
        };
        let twin = self.twin.map(|name| format!("&twin={name}"));
        let twin = twin.unwrap_or_default();
        format!(
            "?preset={}&figure={}{picture}{twin}",
            self.preset, self.setting
        )
    }

    /// Its statement as a step, given the run at that instant.
    #[must_use]
    pub fn step(&self, world: &dyn World) -> Option<Step> {
        let statement = self.statement?;
        let mut step = Step::new(statement.at, t(statement.sentence));
        step.nodes.extend(self.nodes.iter().copied().map(NodeId));
        let is_named = |node: NodeId| self.nodes.is_empty() || self.nodes.contains(&node.0);
        let kinds = world.scenario().spec.kinds;
        world.in_flight(&mut |flight| {
            let transit = flight.transit;
            let is_of_kind = self.messages == Some(kinds[usize::from(transit.kind)].name);
            if is_of_kind && is_named(transit.from) && is_named(transit.to) {
                step.messages.push(transit.message);
            }
        });
        Some(step)
    }
}
