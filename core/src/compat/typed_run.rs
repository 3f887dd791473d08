//! The run of version 0.1, whose type named its protocol. It delegates to the type-erased run.

use crate::engine::base::problem::Problem;
use crate::engine::base::time::{Span, Time};
use crate::engine::check::property::PropertyStatus;
use crate::engine::fault::FaultInjection;
use crate::engine::model::protocol::{
    Facts, Kind, NodeDetails, NodeId, NodeSummary, Protocol, Rule,
};
use crate::engine::network::Impairment;
use crate::engine::scenario::Scenario;
use crate::engine::trace::MessageId;
use crate::engine::trace::annotation::TimedAnnotation;
use crate::engine::trace::event_log::{EventLog, Executed};
use crate::engine::trace::stats::Stats;
use crate::engine::world::{Awaited, InFlight, NodeStatus, Snapshot, World, start};
use quorumscope_engine::world::BegunAction;
use std::fmt::{self, Debug};
use std::marker::PhantomData;

/// A run of one scenario under the protocol `P`.
#[deprecated(since = "0.5.0", note = "use `engine::world::open`")]
pub struct Simulation<P: Protocol> {
    world: Box<dyn World>,
    protocol: PhantomData<P>,
}

impl<P: Protocol> Simulation<P> {
    /// Starts a run.
    #[must_use]
    pub fn new(scenario: &Scenario) -> Self {
        Self {
            world: start::<P>().run(scenario),
            protocol: PhantomData,
        }
    }

    /// The protocol's rules.
    #[must_use]
    pub fn rules(&self) -> &'static [&'static Rule] {
        self.world.rules()
    }

    /// Appends an action to the script, one microsecond after the present.
    ///
    /// # Errors
    /// Changes nothing if the run or the action would be over by then.
    pub fn command(&mut self, order: FaultInjection) -> Result<(), Problem> {
        self.world.command(order)
    }
}

impl<P: Protocol> Debug for Simulation<P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Simulation({} at {})", P::SPEC.name, self.now())
    }
}

impl<P: Protocol> World for Simulation<P> {
    fn scenario(&self) -> &Scenario {
        self.world.scenario()
    }

    fn now(&self) -> Time {
        self.world.now()
    }

    fn due(&self) -> Option<Time> {
        self.world.due()
    }

    fn step(&mut self) -> bool {
        self.world.step()
    }

    fn run_until(&mut self, until: Time, most: u64) -> bool {
        self.world.run_until(until, most)
    }

    fn kinds(&self) -> &'static [Kind] {
        self.world.kinds()
    }

    fn nodes(&self) -> usize {
        self.world.nodes()
    }

    fn sketch(&self, node: NodeId) -> NodeSummary {
        self.world.sketch(node)
    }

    fn portrait(&self, node: NodeId) -> NodeDetails {
        self.world.portrait(node)
    }

    fn facts(&self, node: NodeId) -> Facts {
        self.world.facts(node)
    }

    fn condition(&self, node: NodeId) -> NodeStatus {
        self.world.condition(node)
    }

    fn worst_clock_error(&self, node: NodeId) -> Option<Span> {
        self.world.worst_clock_error(node)
    }

    fn severed(&self, from: NodeId, to: NodeId) -> bool {
        self.world.severed(from, to)
    }

    fn is_link_down(&self, from: NodeId, to: NodeId) -> bool {
        self.world.is_link_down(from, to)
    }

    fn has_sender_survived_loss(&self) -> bool {
        self.world.has_sender_survived_loss()
    }

    fn impairments(&self) -> Vec<Impairment> {
        self.world.impairments()
    }

    fn begun_actions(&self) -> Vec<BegunAction<'_>> {
        self.world.begun_actions()
    }

    fn ongoing_faults(&self) -> Vec<(usize, &FaultInjection)> {
        self.world.ongoing_faults()
    }

    fn is_paused(&self, node: NodeId) -> bool {
        self.world.is_paused(node)
    }

    fn some_in_flight(&self, thin: u32, visit: &mut dyn FnMut(InFlight)) {
        self.world.some_in_flight(thin, visit);
    }

    fn in_flight_count(&self) -> usize {
        self.world.in_flight_count()
    }

    fn in_flight_by_kind(&self) -> Vec<usize> {
        self.world.in_flight_by_kind()
    }

    fn awaited(&self) -> Vec<Awaited> {
        self.world.awaited()
    }

    fn answer(&mut self, choice: &str) {
        self.world.answer(choice);
    }

    fn contents(&self, message: MessageId) -> Option<serde_json::Value> {
        self.world.contents(message)
    }

    fn chronicle(&self) -> &EventLog {
        self.world.chronicle()
    }

    fn record(&mut self, on: bool) {
        self.world.record(on);
    }

    fn remember(&mut self, most: usize) {
        self.world.remember(most);
    }

    fn events(&self) -> u64 {
        self.world.events()
    }

    fn trace_hash(&self) -> u64 {
        self.world.trace_hash()
    }

    fn stats(&self) -> &Stats {
        self.world.stats()
    }

    fn promises(&self) -> &[PropertyStatus] {
        self.world.promises()
    }

    fn why_unchecked(&self, promise: usize) -> Option<String> {
        self.world.why_unchecked(promise)
    }

    fn executed(&self, node: NodeId) -> Vec<&Executed> {
        self.world.executed(node)
    }

    fn asked(&self, node: NodeId) -> usize {
        self.world.asked(node)
    }

    fn worked(&self) -> &[Time] {
        self.world.worked()
    }

    fn history(&self) -> &[TimedAnnotation] {
        self.world.history()
    }

    fn save(&self) -> Snapshot {
        self.world.save()
    }

    fn load(&mut self, snapshot: &Snapshot) {
        self.world.load(snapshot);
    }
}
