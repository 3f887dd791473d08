//! Durability: an acknowledged write is not lost.
//!
//! For each key, the checker remembers the latest acknowledged write. Some replica of the current
//! epoch must store that write, or one that may be ordered after it.

use super::contents::ReplicaContents;
use super::{Write, describe_write, settings, times, why_misordered, why_unobservable};
use crate::spec::Acks;
use litemap::LiteMap;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::common_properties::MAX_WITNESSES;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, Evaluation, EvaluationContext, Guarantee, Property, Witness,
};
use quorumscope_engine::declarations::wording::Declared;
use quorumscope_engine::model::protocol::Claim;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{t, text};

pub(super) const KEPT: Declared<Property> = Property::builder(text!("kept"))
    .title(text!("Durability"))
    .description(
        "No acknowledged write is lost: a replica of the current epoch stores each key's latest \
         acknowledged write, or a later one. A hinted write does not count.",
    )
    .source("Alsberg & Day, A principle for resilient sharing of distributed resources, ICSE 1976")
    .severity(9)
    .guarantee(guarantee)
    .claims(&[
        ClaimFilter::Answered,
        ClaimFilter::Worked,
        ClaimFilter::RolledBack,
        ClaimFilter::Entered,
        ClaimFilter::Truncated,
    ])
    .checker(|scenario| Box::new(Durability::new(scenario)))
    .violation(text!("Acknowledged write lost"));

/// Returns whether durability is guaranteed under these assumptions, and if not, why.
fn guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    let settings = settings::read(&assumptions.settings, &assumptions.membership);
    if let Some(reason) = why_unobservable(assumptions) {
        return reason;
    }
    let needed = match (settings.primary, settings.acks) {
        (true, Acks::One) => 1,
        (true, Acks::Majority) => u32::from(settings.replicas / 2 + 1),
        (true, Acks::All) => settings.replicas.into(),
        (false, _) => settings.w.into(),
    };
    if assumptions.state_loss_count >= needed {
        let why = "A whole write quorum of replicas has lost data.";
        return Guarantee::NotNow(t(why).into());
    }
    if settings.primary && assumptions.state_loss_count > 0 {
        let why = "A primary that lost its disk reuses sequence numbers, so backups discard its new writes as old.";
        return Guarantee::NotNow(t(why).into());
    }
    if settings.fallbacks > 0 {
        let why = "Until the hinted handoff, a write may exist only on a fallback replica.";
        return Guarantee::Never(t(why).into());
    }
    if settings.primary && settings.failover.is_some() && settings.acks == Acks::One {
        let why = "With asynchronous replication, a failover can lose acknowledged writes.";
        return Guarantee::Never(t(why).into());
    }
    why_misordered(assumptions).unwrap_or(Guarantee::Promised)
}

/// Checks that no acknowledged write is lost, using the contents that the replicas report.
#[derive(Clone, Debug)]
struct Durability {
    contents: ReplicaContents,
    /// Whether a Byzantine replica may store what no other does.
    has_byzantine: bool,
    /// Each replica's epoch. The data of a replica in an older epoch will be discarded.
    epochs: Vec<u32>,
    /// By key, the acknowledged write with the latest start time.
    newest: LiteMap<u32, (Time, Write)>,
}

impl Durability {
    fn new(scenario: &Scenario) -> Self {
        let replicas = usize::from(scenario.servers());
        Self {
            contents: ReplicaContents::new(scenario),
            has_byzantine: false,
            epochs: vec![0; replicas],
            newest: LiteMap::new(),
        }
    }
}

impl Checker for Durability {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        self.contents.on_claim(claim, context);
        self.has_byzantine = context.honest[..self.epochs.len()].contains(&false);
        match claim {
            Claim::Answered { op, .. } if !op.read => {
                let write = (op.client, op.number);
                let began = times(context.event_log, write, context.now);
                let began = began.map_or(context.now, |(began, _)| began);
                if self
                    .newest
                    .get(&op.key)
                    .is_none_or(|newest| newest.0 < began)
                {
                    self.newest.insert(op.key, (began, write));
                }
            }
            Claim::Entered { round, .. } => self.epochs[context.node.index()] = *round,
            _ => {}
        }
    }

    fn evaluate(&mut self, context: &EvaluationContext<'_>) -> Option<Evaluation> {
        let epoch = self.epochs.iter().max().copied().unwrap_or(0);
        let current = || (0..self.epochs.len()).filter(|replica| self.epochs[*replica] == epoch);
        let not_older = |stored: Write, began: Time| {
            let stored = times(context.event_log, stored, context.now);
            // An unacknowledged write may be ordered later.
            stored.is_some_and(|(_, ended)| ended.is_none_or(|ended| ended >= began))
        };
        let lost = self.newest.iter().filter(|(key, (began, _))| {
            let mut stored = current().flat_map(|replica| self.contents.writes_to(replica, **key));
            !stored.any(|stored| not_older(stored, *began))
        });
        let witness = |(key, (_, write)): (&u32, &(Time, Write))| Witness {
            at: context.now,
            nodes: vec![write.0],
            sequence: 0,
            values: vec![describe_write(Some(*write))],
            says: t!(
                "{write} was acknowledged, but no current replica stores it or a later write to key {key}",
                write = describe_write(Some(*write)),
                key
            ),
        };
        let violations: Vec<Witness> = lost.take(MAX_WITNESSES).map(witness).collect();
        // A Byzantine replica may hold the missing write, so no verdict is possible.
        if self.has_byzantine && !violations.is_empty() {
            return Some(Evaluation::default());
        }
        let checked = !self.newest.is_empty();
        Some(Evaluation {
            checked,
            violations,
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why = if self.newest.is_empty() {
            t!("No write has been acknowledged.")
        } else {
            t!("The contents of a Byzantine replica cannot be checked.")
        };
        Some(why.into())
    }
}
