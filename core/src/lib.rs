//! A deterministic simulator of distributed systems: a run is a pure function of its scenario.
//!
//! The crate has no I/O, clock or thread, and gives the same trace natively and in WebAssembly.
//! It has five layers, each of which imports only from those above it in this table:
//!
//! | Layer | Holds |
//! |---|---|
//! | [`engine`] | scenarios, the simulation, the network, faults and property checkers |
//! | [`analysis`] | metrics, charts, logical time, presets and searches over runs |
//! | [`systems`] | pBFT, Raft and the other systems, and their registry |
//! | [`export`] | reports, links, recorded traces and file formats |
//! | [`course`] | the course, the glossary and the search index |
//!
//! The other modules at the root are deprecated paths of earlier versions. The layers are implemented
//! in internal crates, such as `quorumscope-engine`: only the paths of this crate are stable.
//!
//! # Run a scenario
//!
//! ```
//! use quorumscope_core::engine::{base::time::Time, scenario::Scenario, world};
//! use quorumscope_core::export::report::report;
//!
//! let scenario = Scenario::parse(
//!     r#"{ "protocol": "raft", "script": [{ "at_ms": 1500, "do": "crash", "node": 0 }] }"#,
//! )?;
//! let run = || {
//!     let mut world = world::open(&scenario);
//!     world.run_until(Time::NEVER, u64::MAX);
//!     world
//! };
//!
//! assert_eq!(report(run().as_ref())["scenario"]["protocol"], "raft");
//! assert_eq!(run().trace_hash(), run().trace_hash());
//! # Ok::<(), quorumscope_core::engine::base::problem::Problem>(())
//! ```
//!
//! # Read a verdict
//!
//! pBFT with four replicas tolerates one Byzantine replica. This preset has two.
//!
//! ```
//! use quorumscope_core::engine::check::verdict::{Status, verdicts};
//! use quorumscope_core::engine::{base::time::Time, world};
//! use quorumscope_core::systems::presets;
//!
//! let preset = presets::find("two-of-four").expect("a built-in preset");
//! let mut world = world::open(&preset.scenario());
//! world.run_until(Time::NEVER, u64::MAX);
//!
//! let (agreement, verdict) = (world.properties().iter().zip(verdicts(world.as_ref())))
//!     .find(|(status, _)| status.promise.name == "agreement")
//!     .expect("pBFT has this property");
//! assert_eq!(verdict.status, Status::Violated);
//! assert!(!verdict.given.promised(), "theory gives no guarantee beyond f faults");
//! println!("{}", agreement.witnesses[0].says);
//! ```
//!
//! # Write a system
//!
//! A system is a state machine, a [`Protocol`](engine::model::protocol::Protocol), and its
//! description, a [`Spec`](engine::model::spec::Spec). This one is a ticket dispenser. It has a
//! card that shows its counter, a property, and a preset in which the property is violated.
//!
//! ```
//! use quorumscope_core::analysis::preset::{Chapter, Expect, Preset};
//! use quorumscope_core::engine::check::property::*;
//! use quorumscope_core::engine::model::membership::{Membership, Role};
//! use quorumscope_core::engine::model::protocol::*;
//! use quorumscope_core::engine::model::stage::{Card, Row, Staging};
//! use quorumscope_core::engine::model::{knob::Args, spec::Spec, spec::Uses};
//! use quorumscope_core::engine::{base::time::Time, world};
//! use quorumscope_core::systems::{self, System};
//!
//! #[derive(Clone, Debug)]
//! enum Msg {
//!     Take(Op),
//!     Ticket(Op, u64),
//! }
//!
//! impl Message for Msg {
//!     fn kind(&self) -> usize {
//!         usize::from(matches!(self, Self::Ticket(..))) // an index into `Spec::kinds`
//!     }
//!     fn label(&self) -> Label {
//!         Label::default()
//!     }
//!     fn contents(&self) -> serde_json::Value {
//!         format!("{self:?}").into()
//!     }
//! }
//!
//! /// A node of either role; `last` is the last ticket that it issued or received.
//! #[derive(Clone, Debug)]
//! struct Node {
//!     last: u64,
//! }
//!
//! impl Protocol for Node {
//!     type Msg = Msg;
//!     type Timer = ();
//!     type Settings = ();
//!     const SPEC: &'static Spec = SPEC;
//!     const STAGING: Staging<Self> = Staging {
//!         card: |run, node| Card {
//!             rows: vec![Row::value(run.node(node).last.to_string())],
//!             ..Card::of(run.cast(), node)
//!         },
//!         state: |run, node| serde_json::json!({ "last": run.node(node).last }),
//!         ..Staging::DEFAULT
//!     };
//!
//!     fn settings(_: &Args, _: &Membership) {}
//!     fn new(_: NodeContext<()>) -> Self {
//!         Self { last: 0 }
//!     }
//!     fn step(&mut self, input: Input<'_, Self>, _: &Moment, out: &mut Out<Self>) {
//!         match input {
//!             Input::Request(op) => out.send(NodeId(0), Msg::Take(op)),
//!             Input::Message { from, msg: &Msg::Take(op) } => {
//!                 self.last += 1;
//!                 out.send(from.sender(), Msg::Ticket(op, self.last));
//!             }
//!             Input::Message { msg: &Msg::Ticket(op, result), .. } => {
//!                 self.last = result;
//!                 out.claim(Claim::Answered { op, result, by: 1, early: false });
//!             }
//!             _ => {}
//!         }
//!     }
//!     fn rebooted(&self, disk: DiskState) -> Self {
//!         Self { last: if disk == DiskState::Nothing { 0 } else { self.last } }
//!     }
//!     fn sketch(&self) -> NodeSummary {
//!         NodeSummary { done: self.last, ..NodeSummary::default() }
//!     }
//!     fn timer_name((): ()) -> &'static str {
//!         "none"
//!     }
//! }
//!
//! /// Checks the claims of clients; it remembers the tickets that it has seen.
//! #[derive(Clone, Default)]
//! struct Unique(std::collections::BTreeSet<u64>);
//!
//! impl Checker for Unique {
//!     fn boxed(&self) -> Box<dyn Checker> {
//!         Box::new(self.clone())
//!     }
//!     fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
//!         if let Claim::Answered { result, .. } = *claim && !self.0.insert(result) {
//!             context.breaks.push(Witness {
//!                 at: context.now,
//!                 nodes: vec![context.node],
//!                 sequence: 0,
//!                 values: Vec::new(),
//!                 says: format!("ticket {result} was issued twice"),
//!             });
//!         }
//!     }
//! }
//!
//! const UNIQUE: Property = Property::builder("unique")
//!     .description("No ticket is issued twice.")
//!     .source("This example")
//!     .severity(8)
//!     .guarantee(|faults| match faults.lost {
//!         false => Guarantee::Promised,
//!         true => Guarantee::NotNow("The server lost its counter.".into()),
//!     })
//!     .claims(&[ClaimFilter::Answered])
//!     .checker(|_| Box::<Unique>::default());
//!
//! const SPEC: &Spec = &Spec::bare::<Node>("tickets")
//!     .title("Ticket dispenser")
//!     .description("A server gives each request the next number.")
//!     .question("Can a ticket be issued twice?")
//!     .roles(&[
//!         Role { name: "server", plural: "servers", bounds: (1, 1), ..Role::SERVES.default_count(1) },
//!         Role::CLIENT,
//!     ])
//!     .message_kinds(&[
//!         Kind::new("take", 'T', About::Request, "asks for a ticket"),
//!         Kind::new("ticket", 'N', About::Request, "carries the next number"),
//!     ])
//!     .properties(&[&UNIQUE])
//!     .features(Uses { untimed: true, ..Uses::MESSAGES });
//!
//! const LOST_COUNTER: Preset = Preset {
//!     name: "lost-counter",
//!     title: "The server loses its disk",
//!     chapter: Chapter::Crashes,
//!     story: "The server loses its stable storage, and counts from 1 again.",
//!     watch: "The second ticket 1.",
//!     document: r#"{ "protocol": "tickets", "script": [
//!         { "at_ms": 300, "do": "crash", "node": 0 },
//!         { "at_ms": 301, "do": "restart", "node": 0, "keeps": "nothing" }] }"#,
//!     counterpart: None,
//!     expects: Expect { breaks: &["unique"], answered: (5, 5), view: (0, 0), drops: &[] },
//! };
//!
//! systems::add(System { presets: &[&LOST_COUNTER], ..System::bare(SPEC) });
//!
//! let mut world = world::open(&LOST_COUNTER.scenario());
//! world.run_until(Time::NEVER, u64::MAX);
//! assert_eq!(world.properties()[0].witnesses[0].says, "ticket 1 was issued twice");
//! ```
#![doc = include_str!("names.md")]

/// The engine: everything that is needed to run a scenario, for any system.
///
/// A [`Scenario`](engine::scenario::Scenario) goes in, and a [`World`](engine::world::World) comes out.
///
/// Only the engine authenticates a sender, so no system can forge one:
///
/// ```compile_fail,E0624
/// use quorumscope_core::engine::model::protocol::{AuthenticatedSender, NodeId};
/// AuthenticatedSender::new(NodeId(0));
/// ```
pub mod engine {
    #[doc(hidden)]
    pub use quorumscope_engine::audit;
    #[doc(inline)]
    pub use quorumscope_engine::{
        base, fault, model, network, scenario, simulation, text, trace, world,
    };

    /// Property checking: what must hold in a run, when theory guarantees it, and the verdict.
    pub mod check {
        #[doc(inline)]
        pub use quorumscope_engine::analysis::{no_effect, verdict};
        #[doc(inline)]
        pub use quorumscope_engine::check::*;
        #[doc(hidden)]
        pub use quorumscope_engine::declarations::{ignored, needs};
    }
}

pub mod analysis;
mod compat;

pub use compat::*;
#[doc(inline)]
pub use quorumscope_engine::{mark_text as text, t};
#[doc(inline)]
pub use quorumscope_systems::for_each_system;
#[doc(inline)]
pub use {
    quorumscope_course as course, quorumscope_export as export, quorumscope_systems as systems,
};

#[doc(hidden)]
pub use quorumscope_sandbox::on_shortage as on_memory_shortage;
