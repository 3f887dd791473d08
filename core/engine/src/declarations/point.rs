//! The *point* of a preset: the lesson that its figure shows, and the sentence that states it.
//!
//! A preset is one fixed run, so its point can name an exact instant and exact numbers, and a test
//! proves its claim. The point is the last step of that run's [account](super::account).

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

/// A sentence about one instant of a preset's run.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct PointStatement {
    /// The instant that the sentence is about.
    pub at: Time,
    /// The sentence that states the mechanism or the lesson. It must not mention a picture, since a
    /// link may choose another.
    pub sentence: &'static str,
    /// A query on the finished run that proves the sentence, in which `at_ms` is the instant. Only
    /// tests evaluate the query, so a wasm build leaves it out.
    pub claim: &'static str,
    /// Whether the sentence describes a violation. If not, the stage marks none.
    pub tells_violation: bool,
}

/// The point of one preset.
#[derive(Clone, Copy, Debug)]
pub struct PresetPoint {
    /// The preset's name.
    pub preset: &'static str,
    /// The statement of the point, or `None` if the preset's written account supplies it.
    pub statement: Option<PointStatement>,
    /// The nodes that the statement is about. Empty if it is about the whole system.
    pub nodes: &'static [u16],
    /// The kind of message that the statement is about, unless it is about all that these nodes
    /// send.
    pub messages: Option<&'static str>,
    /// The picture that shows the point.
    pub picture: Picture,
    /// The one control worth moving, as the value of the link parameter `figure`.
    pub setting: &'static str,
    /// The further positions of that control, as the value of the link parameter `then`.
    pub then: Option<&'static str>,
    /// The preset to show beside this one, if the two form a comparison.
    pub twin: Option<&'static str>,
}

impl PointStatement {
    /// Creates a statement from the fields in a preset's file.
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
    /// Returns the query string of the link to the preset's figure.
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

    /// Converts the statement into a step of an account. `world` must be at the statement's
    /// instant.
    #[must_use]
    pub fn step(&self, world: &dyn World) -> Option<AccountStep> {
        let statement = self.statement?;
        let mut step = AccountStep::new(statement.at, t(statement.sentence));
        step.nodes.extend(self.nodes.iter().copied().map(NodeId));
        let is_named = |node: NodeId| self.nodes.is_empty() || self.nodes.contains(&node.0);
        let kinds = world.scenario().spec.kinds;
        // Add the messages of the named kind that are in flight between the named nodes.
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
