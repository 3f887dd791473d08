//! A deterministic simulator of distributed systems: a run is a pure function of its scenario.
//!
//! The crate has no I/O, clock or thread, and gives the same trace natively and in WebAssembly.
//! It exports what a program needs to run a scenario and to write a system.
//!
//! # Write a system, and search for its bug
//!
//! A system is a state machine, a [`Protocol`](engine::model::protocol::Protocol), and its
//! description, a [`Spec`](engine::model::spec::Spec). This ticket dispenser must never give two
//! requests the same number. The search injects faults until it does, and shrinks that run.
//!
//! ```
//! use quorumscope_core::engine::model::{knob::Args, membership::*, protocol::*, spec::Spec};
//! use quorumscope_core::engine::{check::property::*, scenario::Scenario};
//! use quorumscope_core::{analysis::search::Search, systems};
//!
//! #[derive(Clone, Debug)]
//! struct Msg(Op, Option<u64>); // a request, or the reply with its ticket
//!
//! impl Message for Msg {
//!     fn kind(&self) -> usize {
//!         self.1.is_some().into() // an index into the message kinds below
//!     }
//! }
//!
//! #[derive(Clone, Debug)]
//! struct Node(u64); // the last ticket that it issued
//!
//! impl Protocol for Node {
//!     type Msg = Msg;
//!     type Timer = ();
//!     type Settings = ();
//!     const SPEC: &'static Spec = &Spec::bare::<Self>("tickets")
//!         .roles(&[Role::SERVES.default_count(1), Role::CLIENT])
//!         .message_kinds(&[
//!             Kind::new("take", 'T', About::Request, "asks for a ticket"),
//!             Kind::new("ticket", 'N', About::Request, "carries the next number"),
//!         ])
//!         .properties(&[&UNIQUE]);
//!
//!     fn settings(_: &Args, _: &Membership) {}
//!     fn new(_: NodeContext<()>) -> Self { Self(0) }
//!     fn rebooted(&self, _: DiskState) -> Self { Self(0) } // the bug: nothing is on disk
//!     fn step(&mut self, input: Input<'_, Self>, _: &Moment, out: &mut Out<Self>) {
//!         match input {
//!             Input::Request(op) => out.send(NodeId(0), Msg(op, None)),
//!             Input::Message { from, msg: &Msg(op, None) } => {
//!                 self.0 += 1;
//!                 out.send(from.sender(), Msg(op, Some(self.0)));
//!             }
//!             Input::Message { msg: &Msg(op, Some(result)), .. } => {
//!                 out.claim(Claim::Answered { op, result, by: 1, early: false });
//!             }
//!             _ => {}
//!         }
//!     }
//! }
//!
//! const UNIQUE: Property = Property::builder("unique").claims(&[ClaimFilter::Answered]).checker(|_| {
//!     checker_fn(std::collections::BTreeMap::new(), |owners, _, claim| {
//!         let Claim::Answered { op, result, .. } = *claim else { return None };
//!         (owners.insert(result, op)? != op).then(|| format!("ticket {result} was issued twice"))
//!     })
//! });
//!
//! systems::add(systems::System::bare(Node::SPEC));
//! let found = Search::new(&Scenario::of(Node::SPEC)).run(1000).expect("a counterexample");
//! let faults = Vec::from_iter(found.scenario.script.iter().map(|action| action.fault.name));
//! assert_eq!(faults, ["restart"]);
//! assert!(found.steps.iter().any(|step| step.text.contains("1 was issued twice")));
//! ```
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
//! assert!(!verdict.given.is_guaranteed(), "theory gives no guarantee beyond f faults");
//! println!("{}", agreement.witnesses[0].says);
//! ```
//!
#![doc = include_str!("cards.md")]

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
    /// Time, randomness and errors.
    pub mod base {
        /// The error for invalid input, which names the invalid field.
        pub mod problem {
            pub use quorumscope_engine::base::problem::Problem;
        }
        /// Counter-based randomness.
        pub mod rng {
            pub use quorumscope_engine::base::rng::mix;
        }
        /// Simulated time.
        pub mod time {
            pub use quorumscope_engine::base::time::{Span, Time};
        }
    }

    /// What must hold in a run, when theory guarantees it, and the verdict.
    pub mod check {
        /// The faults of a run, from which a property decides whether it is guaranteed.
        pub mod assumptions {
            pub use quorumscope_engine::check::assumptions::FaultAssumptions;
        }
        /// Properties and their checkers.
        pub mod property {
            pub use quorumscope_engine::check::property::{
                CheckContext, Checker, ClaimFilter, Evaluation, EvaluationContext, Guarantee,
                Property, PropertyBuilder, PropertyStatus, Witness, checker_fn,
            };
        }
        /// The verdict on each property, which says whether the property held.
        pub mod verdict {
            pub use quorumscope_engine::analysis::verdict::{Status, Verdict, verdicts};
        }
    }

    /// Script actions and Byzantine behaviours.
    pub mod fault {
        pub use quorumscope_engine::fault::{Behaviour, Fault, FaultInjection, Scope};

        /// The Byzantine behaviours that fit any system, and the building blocks for new
        /// behaviours.
        pub mod behaviours {
            pub use quorumscope_engine::fault::behaviours::{
                DELAY, PER_MILLE, REPLAY, SILENT, TO, WITHHOLD, rule,
            };
        }
    }

    /// The traits and types that a system implements and declares.
    pub mod model {
        /// Settings and their values.
        pub mod knob {
            pub use quorumscope_engine::model::parameter::{
                Args, DefaultValue, Parameter, ParameterType, ValidationError, Value,
            };
        }
        /// The roles of nodes, and the number of nodes in each role.
        pub mod membership {
            pub use quorumscope_engine::primitives::membership::{Membership, Place, Role};
        }
        /// The state machine of a node.
        pub mod protocol {
            pub use quorumscope_engine::model::protocol::{
                About, AuthenticatedSender, Claim, DiskState, Effects, Input, Kind, Label, Message,
                Moment, NodeContext, NodeDetails, NodeId, NodeSummary, Op, Out, Protocol, Rule, To,
            };
        }
        /// The description of a system.
        pub mod spec {
            pub use quorumscope_engine::model::spec::{Spec, Uses, Words};
        }
        /// How the page draws a node.
        pub mod stage {
            pub use quorumscope_engine::drawing::stage::{Card, Observer, Row, Staging, Text};
        }
    }

    /// What a Byzantine node does to its messages.
    pub mod network {
        pub use quorumscope_engine::network::{ByzantineAct, ByzantinePlan, ByzantineRule};
    }

    /// The scenario, which is the input of a run.
    pub mod scenario {
        pub use quorumscope_engine::scenario::Scenario;
    }

    /// Starts, advances and inspects a run.
    pub mod world {
        pub use quorumscope_engine::world::{World, open};
    }
}

/// Presets and searches.
pub mod analysis {
    /// A named scenario, and what is expected of it.
    pub mod preset {
        pub use quorumscope_engine::declarations::preset::{Chapter, DropReason, Expect, Preset};
    }
    /// The search for faults that violate a property.
    pub mod search {
        pub use quorumscope_exploration::search::{Counterexample, Search, Step};
    }
}

/// Reads scenario files, and writes reports.
pub mod export {
    /// The report of a run, as JSON.
    pub mod report {
        pub use quorumscope_explain::report::report;
    }
    /// Scenarios in YAML, JSON and Markdown.
    pub mod source {
        pub use quorumscope_export::source::{SourceError, decode, scenario};
    }
}

/// The registry of systems.
pub mod systems {
    pub use quorumscope_systems::{System, add};

    /// The presets of all systems.
    pub mod presets {
        pub use quorumscope_systems::presets::find;
    }
}

/// Runs the programs that the release documents as doctests, to check that they keep working.
#[cfg(doctest)]
#[doc = include_str!("../../tests/compat/programs.md")]
struct ReleasedPrograms;
