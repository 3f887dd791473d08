//! The task "Who is the traitor?", in which the learner reads some servers' logs and accuses the
//! faulty nodes.
//!
//! The servers that hand in their logs are the witnesses. The right answer, the [`Ruling`], is what
//! an audit of those logs proves. That may be less than the set of Byzantine nodes, and may be
//! nobody at all.
//!
//! A step can list further cases, each a variation of its first run. The learner's seed selects one
//! of them, so that different learners get different answers.

use super::{Run, Step, Task};
use quorumscope_engine::audit::{self, Servers};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::world::World;
use quorumscope_export::source::{Fragment, Position, SourceError};
use serde::{Deserialize, Serialize};

/// The maximum number of entries in `cases`. The seeds with which a lesson is checked must reach
/// every case.
const MAX_CASES: usize = 15;
/// The words of the answer that accuses nobody. Progress and tables use this spelling in every
/// language.
const NOBODY: [&str; 2] = ["cannot", "tell"];

/// A task in which the learner accuses the nodes that the witnesses' logs prove faulty.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Accusation {
    /// The step's first run as it is written, followed by the entries of the field `cases`.
    cases: Vec<Case>,
}

/// A run that a learner may be given, with its witnesses.
#[derive(Clone, Debug, Serialize, Deserialize)]
struct Case {
    run: Run,
    /// The node number of each witness, with its position in the lesson file. An empty list stands
    /// for all correct servers.
    witnesses: Vec<(u16, Position)>,
    /// The position of the list of witnesses in the lesson file.
    at: Position,
}

/// What the logs of an accusation's witnesses prove. All lists are in ascending order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Ruling {
    /// The servers whose logs the learner reads.
    pub witnesses: Vec<NodeId>,
    /// The servers that the witnesses' logs prove faulty. This is the right answer.
    pub culprits: Vec<NodeId>,
    /// The servers that really are Byzantine. This list only helps to explain a wrong answer, and
    /// never decides whether an answer is right.
    pub byzantine: Vec<NodeId>,
}

impl Accusation {
    /// Reads the fields `witnesses` and `cases` of a step whose first run is `run`.
    pub(super) fn parse(
        witnesses: Fragment,
        cases: Option<Fragment>,
        run: &Run,
    ) -> Result<Self, SourceError> {
        let mut parsed_cases = vec![Case::parse(witnesses, run.clone())?];
        for entry in cases.map_or_else(Vec::new, Fragment::into_items) {
            if parsed_cases.len() > MAX_CASES {
                return Err(entry.refuse(t!("has more than {most} entries", most = MAX_CASES)));
            }
            let at = entry.at();
            let mut changes = entry.object()?;
            let witnesses = changes.take("witnesses");
            let run = run.changed(changes);
            parsed_cases.push(match witnesses {
                Some(witnesses) => Case::parse(witnesses, run)?,
                // An entry without its own witnesses inherits those of the first case.
                None => Case {
                    run,
                    witnesses: parsed_cases[0]
                        .witnesses
                        .iter()
                        .map(|witness| (witness.0, at))
                        .collect(),
                    at,
                },
            });
        }
        Ok(Self {
            cases: parsed_cases,
        })
    }

    /// Formats an answer as progress stores it: the nodes' numbers, as in `0 2`, or `cannot tell`.
    #[must_use]
    pub fn written(accused: &[NodeId]) -> String {
        let numbers: Vec<String> = accused.iter().map(|node| node.0.to_string()).collect();
        match accused {
            [] => NOBODY.join(" "),
            _ => numbers.join(" "),
        }
    }

    /// Returns the nodes that a [written](Self::written) answer accuses, or `None` if the text is
    /// not such an answer.
    #[must_use]
    pub fn read(answer: &str) -> Option<Vec<NodeId>> {
        if answer.split(' ').eq(NOBODY) {
            return Some(Vec::new());
        }
        let node = |word: &str| word.parse().ok().map(NodeId);
        answer.split(' ').map(node).collect()
    }

    /// Returns the number of runs that learners may be given, including the step's own.
    pub(super) const fn case_count(&self) -> usize {
        self.cases.len()
    }

    /// Returns the index of the case for this seed. The lesson's own seed selects the run as it is
    /// written.
    fn case_of(&self, seed: u64) -> Result<usize, SourceError> {
        match self.cases.as_slice() {
            // Mix in the high bits, because the low bits of a personal seed depend only on the low
            // bits of the student's identifier.
            [written_case, _, ..] if written_case.run.scenario()?.seed != seed => {
                Ok(((seed ^ seed >> 29) % self.cases.len() as u64) as usize)
            }
            _ => Ok(0),
        }
    }

    /// Returns the scenario of the case for `seed`, or for the lesson's own seed, with auditing
    /// enabled. Returns `None` in an outline, which has no cases.
    pub(super) fn scenario(&self, seed: Option<u64>) -> Result<Option<Scenario>, SourceError> {
        let index = seed.map_or(Ok(0), |seed| self.case_of(seed))?;
        self.cases.get(index).map(Case::scenario).transpose()
    }

    /// Returns the witnesses of the case for this seed as a bit set. Zero stands for all correct
    /// servers.
    pub(super) fn witnesses(&self, seed: Option<u64>) -> Result<u64, SourceError> {
        let case = self
            .cases
            .get(seed.map_or(Ok(0), |seed| self.case_of(seed))?);
        let witnesses = case.into_iter().flat_map(|case| &case.witnesses);
        Ok(witnesses.fold(0, |bits, (node, _)| bits | 1 << (node % 64)))
    }

    /// Returns the errors in the entries of `cases` that can be found without running them.
    pub(super) fn invalid_cases(&self) -> impl Iterator<Item = SourceError> {
        self.cases
            .iter()
            .skip(1)
            .flat_map(|case| match case.scenario() {
                Ok(scenario) => {
                    case.byzantine_witnesses(&Vec::from_iter(scenario.byzantine_by(Time::NEVER)))
                }
                Err(error) => vec![error],
            })
    }

    /// Audits a finished run, and returns what the witnesses' logs prove. A witness that is
    /// Byzantine is left out, and reported in `errors`. Returns `None` if there is no case or no
    /// audit.
    pub(super) fn ruling(
        &self,
        world: &dyn World,
        errors: &mut Vec<SourceError>,
    ) -> Result<Option<Ruling>, SourceError> {
        let scenario = world.scenario();
        let case = self.cases.get(self.case_of(scenario.seed)?);
        let (Some(case), Some(audit)) = (case, audit::run_audit(world)) else {
            return Ok(None);
        };
        let correct = audit.correct();
        let servers = (0..scenario.servers()).map(NodeId);
        let byzantine: Vec<_> = servers.filter(|node| !correct.contains(*node)).collect();
        errors.extend(case.byzantine_witnesses(&byzantine));
        let is_witness = |node: &NodeId| {
            case.witnesses.is_empty() || case.witnesses.iter().any(|witness| witness.0 == node.0)
        };
        let witnesses: Servers = correct.iter().filter(is_witness).collect();
        Ok(Some(Ruling {
            witnesses: witnesses.iter().collect(),
            culprits: audit.culprits(witnesses).iter().collect(),
            byzantine,
        }))
    }

    /// Returns a warning, with the index of its case, if a learner can answer without reading any
    /// log.
    pub(super) fn giveaway(
        &self,
        scenario: &Scenario,
        ruling: &Ruling,
    ) -> Option<(usize, SourceError)> {
        let servers = (0..scenario.servers()).map(NodeId);
        let without_log = servers.filter(|node| !ruling.witnesses.contains(node));
        let warning = if ruling.witnesses.is_empty() {
            t!("no correct server is among the witnesses, so there is no log to read")
        } else if !ruling.culprits.is_empty() && without_log.eq(ruling.culprits.iter().copied()) {
            t!(
                "only the culprits hand in no log, which gives them away: name fewer witnesses, or add servers"
            )
        } else {
            return None;
        };
        let index = self.case_of(scenario.seed).ok()?;
        Some((index, self.cases.get(index)?.at.refuse(warning)))
    }
}

impl Case {
    /// Reads the field `witnesses`, which is a list of server numbers or the word `correct`.
    fn parse(field: Fragment, run: Run) -> Result<Self, SourceError> {
        let at = field.at();
        let mut witnesses = Vec::new();
        let expected = t!("\"witnesses\" lists servers by number, as in [1, 3], or is \"correct\"");
        if field.name(&["correct"]).is_err() {
            for item in field.into_items() {
                let node = item.whole(u16::MAX.into());
                witnesses.push((node.map_err(|_| item.refuse(expected))? as u16, item.at()));
            }
            if witnesses.is_empty() {
                return Err(at.refuse(expected));
            }
        }
        Ok(Self { run, witnesses, at })
    }

    /// Returns the case's scenario with the setting `audit` enabled. Fails if the run cannot be
    /// audited, or if a witness is not one of its servers.
    fn scenario(&self) -> Result<Scenario, SourceError> {
        let scenario = self.run.scenario()?;
        if !audit::is_offered(scenario.spec) {
            return Err(self.at.refuse(t!(
                "an accusation needs a system with the setting \"audit\", which {system} does not have",
                system = format!("\"{}\"", scenario.spec.name)
            )));
        }
        let servers = scenario.servers();
        if let Some((node, at)) = self.witnesses.iter().find(|witness| witness.0 >= servers) {
            return Err(at.refuse(t!(
                "node {node} cannot be a witness: the run's servers are 0 to {last}",
                node,
                last = servers - 1
            )));
        }
        let audited = audit::enabled(&scenario).map_err(|_| {
            self.run.at.refuse(t!(
                "an accusation can be about at most {most} servers, not {count}",
                most = audit::MAX_SERVERS,
                count = servers
            ))
        })?;
        registry::require_auditor(&audited).map_err(|problem| self.run.at.with(problem))?;
        Ok(audited)
    }

    /// Returns an error for each witness that is in `byzantine`.
    fn byzantine_witnesses(&self, byzantine: &[NodeId]) -> Vec<SourceError> {
        let witnesses = self.witnesses.iter();
        let byzantine_ones = witnesses.filter(|(node, _)| byzantine.contains(&NodeId(*node)));
        let error = |(node, at): &(u16, Position)| {
            at.refuse(t!(
                "node {node} is Byzantine in this run, so it hands in no log: name another witness",
                node
            ))
        };
        byzantine_ones.map(error).collect()
    }
}

impl Ruling {
    /// Returns whether a [written](Accusation::written) answer accuses all culprits and nobody
    /// else.
    #[must_use]
    pub fn accepts(&self, answer: &str) -> bool {
        Accusation::read(answer).is_some_and(|accused| {
            let within = |subset: &[NodeId], superset: &[NodeId]| {
                subset.iter().all(|node| superset.contains(node))
            };
            within(&accused, &self.culprits) && within(&self.culprits, &accused)
        })
    }
}

impl Step {
    /// Returns the step's accusation, or `None` if the step has another type of task.
    #[must_use]
    pub const fn accusation(&self) -> Option<&Accusation> {
        match &self.task {
            Task::Accusation(accusation) => Some(accusation),
            _ => None,
        }
    }
}
