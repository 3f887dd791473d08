//! A case of the audit game, in which the player reads the witnesses' logs and accuses the
//! traitors.
//!
//! Opening a [`File`] executes the case's run. It may also execute a lookalike, which is a
//! different run that the logs do not rule out.

use quorumscope_engine::audit::{self, Audit, Servers, Statement};
use quorumscope_engine::fault::sentence;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::world::World;
use quorumscope_explain::outcome::finished;
use quorumscope_systems::cases::{self, Ruling};
use std::rc::Rc;

/// A case, by its system and number.
pub type CaseId = (&'static str, u32);

/// A finished run of a case.
pub struct CaseRun {
    /// The run's scenario.
    pub scenario: Rc<Scenario>,
    /// The run's Byzantine servers.
    pub traitors: Servers,
    world: Box<dyn World>,
}

impl CaseRun {
    fn of(scenario: Scenario) -> Option<Self> {
        let world = finished(&scenario, u64::MAX)?;
        Some(Self {
            scenario: Rc::new(scenario),
            traitors: cases::traitors(&audit::run_audit(world.as_ref())?),
            world,
        })
    }

    fn audit(&self) -> Option<Audit<'_>> {
        audit::run_audit(self.world.as_ref())
    }

    /// Describes what the run's traitors do, and then its other faults, in one sentence each.
    #[must_use]
    pub fn story(&self) -> Vec<String> {
        let mut lies = Vec::new();
        let mut faults = Vec::new();
        for action in &self.scenario.script {
            let behaviour = action.args.name("behaviour");
            match behaviour.and_then(|name| self.scenario.spec.behaviour(name)) {
                Some(behaviour) => lies.push(t(behaviour.description).to_owned()),
                None => faults.push(sentence(action, &self.scenario, None, false).text),
            }
        }
        lies.dedup();
        [lies, faults].concat()
    }
}

/// The complete record of a case, including what the player does not see.
pub struct File {
    /// The case's system and number.
    pub key: CaseId,
    /// The nodes that hand in their logs.
    pub witnesses: Servers,
    /// Whether messages are signed.
    pub is_signed: bool,
    /// What really happened.
    pub run: CaseRun,
    /// A run that the logs do not rule out, and the witnesses whose logs differ in it.
    pub lookalike: Option<(CaseRun, Servers)>,
}

impl PartialEq for File {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key
    }
}

impl File {
    /// Generates and executes a case. Returns `None` until the system's auditor has loaded.
    #[must_use]
    pub fn open(key: CaseId) -> Option<Rc<Self>> {
        let case = cases::deal(key.0, key.1).ok()?;
        let run = CaseRun::of(case.scenario)?;
        let audit = run.audit()?;
        let lookalike = case.lookalike.and_then(CaseRun::of).and_then(|other| {
            let differing = cases::differing(&audit, &other.audit()?, case.witnesses);
            Some((other, differing))
        });
        Some(Rc::new(Self {
            key,
            witnesses: case.witnesses,
            is_signed: audit.is_signed(),
            run,
            lookalike,
        }))
    }

    /// Returns the signers of the picked messages whom those messages do not prove faulty.
    #[must_use]
    pub fn unproved(&self, picked: &[Statement]) -> Servers {
        let is_proved = |signer| {
            let statements_of_signer = Vec::from_iter(
                picked
                    .iter()
                    .filter(|statement| statement.signer == signer)
                    .cloned(),
            );
            self.run
                .audit()
                .is_some_and(|audit| audit.is_proof(&statements_of_signer, self.witnesses))
        };
        picked
            .iter()
            .map(|statement| statement.signer)
            .filter(|signer| !is_proved(*signer))
            .collect()
    }

    /// Judges an accusation by what the witnesses' logs prove.
    #[must_use]
    pub fn judge(&self, accused: Servers) -> Option<Ruling> {
        Some(cases::judge(&self.run.audit()?, self.witnesses, accused))
    }
}
