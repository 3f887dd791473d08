//! Replays a run up to the sending of one message, to preview the lies that its sender could tell
//! instead.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::Transit;
use quorumscope_engine::world::{World, open};
use serde_json::Value;

/// A run just before the instant at which a message is sent.
pub struct Sending {
    before: Box<dyn World>,
    transit: Transit,
}

impl Sending {
    /// Runs a scenario up to just before a message is sent.
    pub fn of(transit: Transit, scenario: &Scenario) -> Self {
        let mut before = open(scenario);
        if transit.sent > Time::ZERO {
            before.run_until(Time(transit.sent.0 - 1), u64::MAX);
        }
        Self { before, transit }
    }

    /// Returns the kinds and contents of the false messages that the recipient would get if
    /// `action` were added to the script. Returns `None` if the action changes nothing.
    pub fn lie(&self, mut action: FaultInjection) -> Option<Vec<(u8, Option<Value>)>> {
        let scenario = self.before.scenario();
        let Transit { from, to, sent, .. } = self.transit;
        action.at = sent;
        let mut world = self.before.fork(vec![action.clone()]).unwrap_or_else(|| {
            let mut changed = scenario.clone();
            changed.script.push(action);
            open(&changed)
        });
        world.run_until(sent, u64::MAX);
        let mut begun = world.begun_actions().into_iter();
        // Give up unless the added action, which is the last of the script, has had an effect.
        begun.find(|begun| begun.index == scenario.script.len() && begun.has_acted)?;
        let mut lies = Vec::new();
        world.in_flight(&mut |flight| {
            let transit = flight.transit;
            if transit.forged && (transit.from, transit.to, transit.sent) == (from, to, sent) {
                lies.push((transit.kind, world.contents(transit.message)));
            }
        });
        Some(lies)
    }
}
