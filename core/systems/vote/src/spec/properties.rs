//! The vote's properties: agreement, validity and termination.
//!
//! Agreement and validity use the engine's general checkers. Termination can never be violated in a
//! finite run, so its checker only confirms a decision, or explains why there is none yet.

use super::settings;
use crate::labels::{decided_stage, initial_stage};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation, EvaluationContext,
    Guarantee, Property,
};
use quorumscope_engine::fault::{Family, names};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::decisions::{
    AgreementChecker, DecisionValue, Unanimity, decided, no_decision,
};
use quorumscope_engine::{declare, t, text};

const FLP: &str = "Fischer, Lynch & Paterson, Impossibility of distributed consensus with one faulty process, JACM 1985";
const BEN_OR: &str = "Ben-Or, Another advantage of free choice, PODC 1983";
const VALUES: &[DecisionValue] = &[value("0", false), value("1", true)];

const fn value(name: &'static str, bit: bool) -> DecisionValue {
    DecisionValue {
        name,
        initial_stage: initial_stage(bit),
        decided_stage: decided_stage(bit),
    }
}

declare!(
    /// The vote's properties, in the order in which a run's report lists them.
    pub(crate) const ALL: &[&Property];

    pub(crate) const AGREEMENT: &Property = Property::builder(text!("agreement"))
        .title(text!("Agreement"))
        .description("No two correct processes decide different values.")
        .source(FLP)
        .severity(9)
        .guarantee(safety_guarantee)
        .claims(&[ClaimFilter::Reached])
        .checker(|_| {
            Box::new(AgreementChecker::new(
                VALUES,
                "{first} decided {one}, but {second} decided {other}",
            ))
        });

    pub(crate) const VALIDITY: &Property = Property::builder(text!("validity"))
        .title(text!("Validity"))
        .description("If all processes start with the same value, no other value is decided.")
        .source(BEN_OR)
        .severity(8)
        .guarantee(safety_guarantee)
        .claims(&[ClaimFilter::Reached])
        .checker(|scenario| {
            let says = "all started with {wanted}, but {who} decided {other}";
            let settings = settings::read(&scenario.settings, &scenario.membership);
            let all = (0..scenario.total_nodes()).map(NodeId);
            let inputs: Vec<usize> = all
                .map(|node| settings.initial_value(node).into())
                .collect();
            Box::new(Unanimity::new(VALUES, says, &inputs))
        });

    pub(crate) const TERMINATION: &Property = Property::builder(text!("termination"))
        .title(text!("Termination"))
        .description("Every correct process that does not crash eventually decides.")
        .source(FLP)
        .severity(1)
        .guarantee(|assumptions| {
            let settings = settings::read(&assumptions.settings, &assumptions.membership);
            Guarantee::Never(if settings.coin {
                t!(
                    "With coin tosses the algorithm terminates with probability 1, but within no \
                     fixed time."
                )
                .into()
            } else {
                t!(
                    "FLP: in an asynchronous system, no deterministic algorithm that tolerates one \
                     crash can guarantee termination."
                )
                .into()
            })
        })
        .claims(&[ClaimFilter::Reached, ClaimFilter::Entered])
        .checker(|scenario| Box::new(Termination::new(scenario)));
);

/// Promises a safety property unless a process is Byzantine or has lost its state.
fn safety_guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    match (assumptions.active_byzantine, assumptions.state_loss_count) {
        (0, 0) => Guarantee::Promised,
        (_, 0) => {
            Guarantee::NotNow(t!("The algorithm does not tolerate Byzantine processes.").into())
        }
        _ => Guarantee::NotNow(t!("A process has lost its state in a restart.").into()),
    }
}

/// Tracks which processes have decided. An undecided process is no violation, because it may decide
/// later.
#[derive(Clone, Debug)]
struct Termination {
    settings: settings::Settings,
    decided: Vec<bool>,
    down: Vec<NodeId>,
    byzantine: Vec<NodeId>,
    /// The time of the first scripted fault that can lose a message between running processes.
    lossy: Option<Time>,
    /// The highest round that a correct process has begun.
    round: u32,
    now: Time,
}

impl Termination {
    fn new(scenario: &Scenario) -> Self {
        let lossy_actions = scenario.script.iter().filter(|action| {
            !matches!(action.fault.family, Family::Timing | Family::Control)
                && !matches!(
                    action.fault.name,
                    names::CRASH | names::DUPLICATE | names::REORDER
                )
                && action.args.name("behaviour") != Some("delay")
        });
        Self {
            settings: settings::read(&scenario.settings, &scenario.membership),
            decided: vec![false; scenario.total_nodes().into()],
            down: Vec::new(),
            byzantine: Vec::new(),
            lossy: lossy_actions.map(|action| action.at).min(),
            round: 0,
            now: Time::ZERO,
        }
    }

    /// Counts the correct processes that are up and have not decided.
    fn waiting(&self) -> usize {
        let processes = (0..).map(NodeId).zip(&self.decided);
        processes
            .filter(|(node, decided)| {
                !**decided && !self.down.contains(node) && !self.byzantine.contains(node)
            })
            .count()
    }
}

impl Checker for Termination {
    fn excuses_silence(&self) -> bool {
        true
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        if let Claim::Entered { round, .. } = claim {
            self.round = self.round.max(*round);
        }
        if decided(VALUES, claim).is_some() {
            self.decided[context.node.index()] = true;
        }
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.down = change.down.to_vec();
    }

    fn corrupted(&mut self, node: NodeId) {
        self.byzantine.push(node);
    }

    fn evaluate(&mut self, present: &EvaluationContext<'_>) -> Option<Evaluation> {
        self.now = present.now;
        Some(Evaluation {
            checked: self.decided.contains(&true) && self.waiting() == 0,
            violations: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let waiting = self.waiting();
        let round = self.round;
        let total = self.decided.len();
        let up = total - self.down.len();
        let needed = total - self.settings.f as usize;
        if waiting == 0 || round == 0 {
            return Some(no_decision());
        }
        let so_far = t!(
            "By round {round}, {waiting:one process has|# processes have} not decided.",
            round,
            waiting
        );
        let why = if up < needed {
            t!(
                "Each phase needs {needed} of the {all} processes, but only {up:one is|# are} up: more \
                    have crashed than the algorithm tolerates.",
                needed,
                all = total,
                up
            )
        } else if self.lossy.is_some_and(|since| since <= self.now) {
            t!(
                "The algorithm assumes reliable links and never retransmits, so a message lost to a \
                    fault of this run can block it forever."
            )
            .into()
        } else if self.settings.coin {
            t!("A finite run cannot refute termination: with coin tosses, a decision follows with probability 1.").into()
        } else {
            t!(
                "A finite run cannot refute termination, but by FLP some schedule of message delays \
                    prevents a decision forever."
            )
            .into()
        };
        Some(format!("{so_far} {why}"))
    }
}
