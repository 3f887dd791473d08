//! The properties of broadcast, and which algorithm provides each under which faults.
//!
//! Integrity and validity are always checked. Any other property is checked only if the chosen
//! algorithm provides it, or if the setting `also_check` names it. The checkers are in `order` and
//! `reliability`, and use a `Ledger` to record broadcasts and deliveries.

mod order;
mod reliability;

use crate::message::Id;
use crate::node::SEQUENCER;
use crate::rules::NOTES;
use crate::spec::settings::{self, Algorithm, Settings};
use order::{CausalOrder, FifoOrder, TotalOrder};
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::check::assumptions::{FaultAssumptions, FaultEffect};
use quorumscope_engine::check::property::{
    Checker, ClaimFilter, Evaluation, EvaluationContext, Guarantee, Property,
};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Focus;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::numbers::SequenceSet;
use quorumscope_engine::world::World;
use quorumscope_engine::{declare, t, text};
pub(crate) use reliability::Integrity;
use reliability::{Completeness, Due};

declare!(
    pub(crate) const ALL: &[&Property];

    pub(crate) const INTEGRITY: &Property = Property::builder(text!("integrity"))
        .title(text!("Integrity"))
        .description("A node delivers a message at most once, and only if it was broadcast.")
        .source(NOTES)
        .severity(9)
        .guarantee(intact)
        .claims(&[ClaimFilter::Reached])
        .checker(|scenario| Box::new(Integrity::new(scenario)));

    pub(crate) const VALIDITY: &Property = INTEGRITY
        .name(text!("validity"))
        .title(text!("Validity"))
        .description(
            "At the end of the run, the nodes that never failed have delivered all of each other's \
             broadcasts.",
        )
        .severity(2)
        .guarantee(valid)
        .checker(|scenario| Box::new(Completeness::new(scenario, Due::BroadcastByCorrect)));

    pub(crate) const AGREEMENT: &Property = INTEGRITY
        .name(text!("agreement"))
        .title(text!("Agreement"))
        .description(
            "At the end of the run, the nodes that never failed have delivered the same set of \
             messages.",
        )
        .severity(3)
        .guarantee(|faults| {
            if settings::read(&faults.settings).relays {
                valid(faults)
            } else {
                Guarantee::Never(
                    t!("Without eager relay, a sender that crashes may reach only some nodes.")
                        .into(),
                )
            }
        })
        .checker(|scenario| {
            checked(
                scenario,
                "agreement",
                |settings| settings.relays,
                || Completeness::new(scenario, Due::DeliveredByCorrect),
            )
        })
        .means(Meaning::AgreementOnMessages);

    pub(crate) const FIFO: &Property = INTEGRITY
        .name("fifo-order")
        .title(text!("FIFO order"))
        .description("A node delivers each sender's messages in the order of their broadcast.")
        .severity(8)
        .guarantee(|faults| ordered(faults, Algorithm::Fifo))
        .checker(|scenario| {
            checked(
                scenario,
                "fifo-order",
                |settings| settings.algorithm >= Algorithm::Fifo,
                || FifoOrder::new(scenario),
            )
        });

    pub(crate) const CAUSAL: &Property = INTEGRITY
        .name("causal-order")
        .title(text!("Causal order"))
        .description(
            "A node delivers a message only after all that its sender had broadcast or delivered \
             before.",
        )
        .severity(7)
        .guarantee(|faults| ordered(faults, Algorithm::Causal))
        .checker(|scenario| {
            checked(
                scenario,
                "causal-order",
                |settings| settings.algorithm >= Algorithm::Causal,
                || CausalOrder::new(scenario),
            )
        });

    pub(crate) const TOTAL: &Property = INTEGRITY
        .name("total-order")
        .title(text!("Total order"))
        .description("No two nodes deliver two messages in opposite orders.")
        .severity(6)
        .guarantee(|faults| ordered(faults, Algorithm::Sequencer))
        .checker(|scenario| {
            checked(
                scenario,
                "total-order",
                |settings| settings.algorithm >= Algorithm::Sequencer,
                || TotalOrder::new(scenario),
            )
        });

    pub(crate) const UNIFORM: &Property = INTEGRITY
        .name("uniform-agreement")
        .title(text!("Uniform agreement"))
        .description(
            "At the end of the run, the nodes that never failed have delivered every message that \
             any node delivered, even one that crashed.",
        )
        .source(
            "Cachin, Guerraoui & Rodrigues, Introduction to Reliable and Secure Distributed \
             Programming, 2011, section 3.4",
        )
        .severity(4)
        .guarantee(|faults| match settings::read(&faults.settings).algorithm {
            Algorithm::Uniform => valid(faults),
            _ => Guarantee::Never(
                t!(
                    "In this algorithm, a node may deliver a message and crash before the others \
                     have it."
                )
                .into(),
            ),
        })
        .checker(|scenario| {
            checked(
                scenario,
                "uniform-agreement",
                |settings| settings.algorithm == Algorithm::Uniform,
                || Completeness::new(scenario, Due::DeliveredByAny),
            )
        });
);

/// Returns the strongest property that the algorithm provides, as the focus of the run.
pub(super) fn strongest_promise(world: &dyn World) -> Focus {
    let scenario = world.scenario();
    let Settings {
        algorithm, relays, ..
    } = settings::read(&scenario.settings);
    // An order holds trivially until a node has delivered two messages.
    let has_order = (0..scenario.total_nodes()).any(|node| world.summary(NodeId(node)).done > 1);
    Focus::Property(match algorithm {
        Algorithm::Sequencer | Algorithm::Lamport if has_order => TOTAL.name,
        Algorithm::Causal if has_order => CAUSAL.name,
        Algorithm::Fifo if has_order => FIFO.name,
        Algorithm::Uniform => UNIFORM.name,
        _ if relays => AGREEMENT.name,
        _ => VALIDITY.name,
    })
}

/// Counts a silent node as crashed. Unlike a crashed node, a silent node goes on delivering, so its
/// messages also count as lost for the properties that bind all nodes.
pub(super) fn excuse_silence(world: &dyn World, faults: &mut FaultAssumptions) {
    if faults.count_silence_as_crash(world) {
        faults.add_effect(FaultEffect::Loss);
    }
}

/// Promises a property unless a node has lost its state.
fn intact(faults: &FaultAssumptions) -> Guarantee {
    if faults.lost {
        Guarantee::NotNow(t!("A node has lost its state in a restart.").into())
    } else {
        Guarantee::Promised
    }
}

fn lossy() -> Guarantee {
    Guarantee::NotNow(
        t!("The algorithm assumes reliable links: it never retransmits a lost message.").into(),
    )
}

/// Returns whether the algorithm guarantees, under these faults, that messages reach every correct
/// node.
fn valid(faults: &FaultAssumptions) -> Guarantee {
    let Settings {
        algorithm, relays, ..
    } = settings::read(&faults.settings);
    let stalls_others_by_crashing = |node: NodeId| match algorithm {
        Algorithm::Sequencer => node == SEQUENCER,
        _ => matches!(algorithm, Algorithm::Causal | Algorithm::Lamport),
    };
    if faults.may_have(FaultEffect::LossAmongCorrect) {
        lossy()
    } else if algorithm == Algorithm::Uniform
        && 2 * faults.ever_crashed() >= faults.membership.total().into()
    {
        Guarantee::NotNow(
            t!("Uniform reliable broadcast needs a majority of nodes that never crash.").into(),
        )
    } else if !relays && faults.may_have_crashed(stalls_others_by_crashing) {
        Guarantee::NotNow(
            t!("Other nodes may wait forever for a message from a node that crashed.").into(),
        )
    } else {
        intact(faults)
    }
}

/// Returns the guarantee of a delivery order that `weakest` and all stronger algorithms provide.
fn ordered(faults: &FaultAssumptions, weakest: Algorithm) -> Guarantee {
    let algorithm = settings::read(&faults.settings).algorithm;
    let may_lose_messages =
        faults.may_have(FaultEffect::Loss) || faults.may_have(FaultEffect::Restart);
    match algorithm {
        _ if algorithm < weakest => {
            Guarantee::Never(t!("This algorithm does not provide that order.").into())
        }
        Algorithm::Lamport if !faults.is_fifo => {
            Guarantee::Never(t!("Ordering by Lamport timestamps needs FIFO channels.").into())
        }
        Algorithm::Lamport if may_lose_messages => lossy(),
        _ => intact(faults),
    }
}

/// Returns the property's checker if the algorithm provides the property, or if `also_check` names
/// it. Otherwise returns a checker that checks nothing.
fn checked<C: Checker + 'static>(
    scenario: &Scenario,
    name: &str,
    is_provided: fn(Settings) -> bool,
    checker: impl FnOnce() -> C,
) -> Box<dyn Checker> {
    let is_named = scenario.settings.name(settings::ALSO_CHECK.name) == Some(name);
    if is_named || is_provided(settings::read(&scenario.settings)) {
        Box::new(checker())
    } else {
        Box::new(Unchecked)
    }
}

/// A placeholder for the checker of a property that this run does not check.
struct Unchecked;

impl Checker for Unchecked {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(Self)
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation::default())
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(t!("This algorithm does not provide it. Choose it under \"Also check\" to check it anyway.").into())
    }
}

/// A checker's record of what was broadcast, and of what each node has delivered.
#[derive(Clone)]
struct Ledger {
    /// The broadcasts of each origin, in order.
    sent: Vec<PersistentList<Id>>,
    /// For each node and origin, the zero-based sequence numbers that the node has delivered.
    delivered: Vec<SequenceSet>,
}

impl Ledger {
    fn new(scenario: &Scenario) -> Self {
        let nodes = usize::from(scenario.total_nodes());
        Self {
            sent: vec![PersistentList::default(); nodes],
            delivered: vec![SequenceSet::default(); nodes * nodes],
        }
    }

    fn place(&self, node: NodeId, id: Id) -> usize {
        node.index() * self.sent.len() + id.origin().index()
    }

    fn broadcast(&mut self, id: Id) {
        self.sent[id.origin().index()].push(id);
    }

    /// Records a delivery; returns false if the node had already delivered the message.
    fn deliver(&mut self, node: NodeId, id: Id) -> bool {
        let place = self.place(node, id);
        self.delivered[place].insert(id.number() - 1)
    }

    fn has(&self, node: NodeId, id: Id) -> bool {
        self.delivered[self.place(node, id)].contains(id.number() - 1)
    }
}
