//! The point of a preset: what its figure shows and says.
//!
//! A preset is one fixed run, so its point can name an instant and numbers outright, and a test
//! proves its claim. It is the last step of that run's [account](super::account).

use super::account::AccountStep;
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
pub struct PointStatement {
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
pub struct PresetPoint {
    /// The preset's name.
    pub preset: &'static str,
    /// `None` if the preset's written account ends with it.
    pub statement: Option<PointStatement>,
    /// The nodes that the statement is about; none for the whole system.
    pub nodes: &'static [u16],
    /// The kind of the messages that it is about, if not all that these nodes send.
    pub messages: Option<&'static str>,
    /// The picture that shows it.
    pub picture: Picture,
    /// The one control worth moving, as the value of the link parameter `figure`.
    pub setting: &'static str,
    /// The further positions of that control, as the value of the link parameter `then`.
    pub then: Option<&'static str>,
    /// The preset beside it, if it is one half of a comparison.
    pub twin: Option<&'static str>,
}

impl PointStatement {
    /// The statement of a preset's file.
    #[must_use]
    pub const fn new(
        ms: u64,
        sentence: &'static str,
        claim: &'static str,
        tells_violation: bool,
    ) -> Self {
        let is_wasm = cfg!(target_family = "wasm");
        Self {
            at: Time(Span::from_ms(ms).0),
            sentence,
            claim: if is_wasm { "" } else { claim },
            tells_violation,
        }
    }
}

impl PresetPoint {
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
        let then = self.then.map(|positions| format!("&then={positions}"));
        let then = then.unwrap_or_default();
        format!(
            "?preset={}&figure={}{then}{picture}{twin}",
            self.preset, self.setting
        )
    }

    /// Its statement as a step, given the run at that instant.
    #[must_use]
    pub fn step(&self, world: &dyn World) -> Option<AccountStep> {
        let statement = self.statement?;
        let mut step = AccountStep::new(statement.at, t(statement.sentence));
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
