//! Declares pBFT's safety and liveness properties, and checks the invariants of prepared and
//! committed requests.
//!
//! Each property has a *guarantee*, which says under which faults the protocol promises it, and a
//! *checker*, which watches the claims that nodes make during a run. Most properties are shared
//! with other systems, and only get a citation here. This file implements the two invariants of
//! section 4.2: prepared certificates never conflict, and a committed request is prepared at f + 1
//! honest replicas.
//!
//! The properties of reads and of view changes have their own submodules.

mod reads;
mod unmoved;

use super::behaviours::UNVERIFIABLE;
use crate::spec::settings;
use crate::spec::stages::index::{COMMITTED, PREPARED};
use quorumscope_engine::base::persistent_map::PersistentMap;
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::common_properties::{self, reply_checker};
use quorumscope_engine::check::property::{
    ByzantineEvent, CheckContext, Checker, ClaimFilter, Guarantee, Property, Witness,
};
use quorumscope_engine::model::protocol::{About, AuthenticatedSender, Claim, Label, Voters};
use quorumscope_engine::text::template::{Arg, Fields, say};
use quorumscope_engine::{declare, t, text};

declare!(
    /// All properties, in the order of reports.
    pub(crate) const ALL: &[&Property];

    pub(crate) const AGREEMENT: &Property =
        common_properties::AGREEMENT.source("Castro & Liskov, OSDI 1999, section 3 (safety)");

    pub(crate) const VALIDITY: &Property =
        common_properties::VALIDITY.source("Castro & Liskov, OSDI 1999, sections 2 and 4.4");

    pub(crate) const EXACTLY_ONCE: &Property = common_properties::EXACTLY_ONCE
        .source("Castro & Liskov, OSDI 1999, section 4.1")
        // After a fork, a state transfer can replace a replica's record of what it has executed.
        .guarantee(FaultAssumptions::agreement)
        .violation(text!("Duplicate execution"));

    pub(crate) const ORDER: &Property =
        common_properties::ORDER.source("Castro & Liskov, OSDI 1999, section 4.2");

    pub(crate) const PREPARED_UNIQUENESS: &Property =
        Property::builder(text!("prepared-uniqueness"))
            .title(text!("Unique prepared request"))
            .description(
                "No two honest replicas hold prepared certificates for different digests at one \
                 view and sequence number.",
            )
            .source("Castro & Liskov, OSDI 1999, section 4.2")
            .severity(5)
            .guarantee(FaultAssumptions::agreement)
            .claims(&[ClaimFilter::Reached])
            .checker(|_| Box::new(PreparedUniqueness::default()))
            .violation(text!("Conflicting prepared requests"));

    pub(crate) const COMMITTED_LOCAL: &Property = Property::builder(text!("committed-local"))
        .title(text!("Committed implies prepared"))
        .description(
            "A request that is committed at one honest replica is prepared at f + 1 honest \
             replicas.",
        )
        .source("Castro & Liskov, OSDI 1999, section 4.2")
        .severity(5)
        .guarantee(|assumptions| {
            if assumptions
                .quorums
                .has_correct_weak_quorum_with(assumptions.unreliable())
            {
                Guarantee::Promised
            } else {
                Guarantee::NotNow(
                    t!(
                        "A quorum may contain fewer than f + 1 replicas that are honest and have \
                         kept their state."
                    )
                    .into(),
                )
            }
        })
        .claims(&[ClaimFilter::Reached])
        .checker(|scenario| {
            Box::new(CommittedLocal {
                quorums: scenario.votes(),
                prepared: CertificateHolders::default(),
                equivocators: Voters::default(),
            })
        })
        .violation(text!("Unsafe commit"));

    pub(crate) const UNMOVED: &Property = unmoved::UNMOVED;

    pub(crate) const READS: &Property = reads::READS;

    pub(crate) const ANSWER: &Property = common_properties::ANSWER
        .source("Castro & Liskov, OSDI 1999, section 4.1")
        .guarantee(correct_replies)
        .checker(|scenario| {
            reply_checker(scenario, !scenario.settings.flag(settings::READ_ONLY.name))
        })
        .violation(text!("Wrong reply"));

    pub(crate) const PROGRESS: &Property = common_properties::PROGRESS
        .source("Castro & Liskov, OSDI 1999, sections 3 (liveness) and 4.5.2")
        .guarantee(progress);
);

/// Returns whether correct replies are guaranteed. Tentative execution also requires agreement,
/// because a tentative result survives a view change only if two quorums share a reliable replica.
fn correct_replies(assumptions: &FaultAssumptions) -> Guarantee {
    match assumptions.reply_guarantee() {
        Guarantee::Promised if assumptions.settings.flag(settings::TENTATIVE.name) => {
            assumptions.agreement()
        }
        other => other,
    }
}

/// Returns whether liveness is guaranteed, which it is not if a Byzantine client sends unverifiable
/// requests.
fn progress(assumptions: &FaultAssumptions) -> Guarantee {
    if !assumptions.client_behaviours.contains(&UNVERIFIABLE.name) {
        return assumptions.liveness_guarantee();
    }
    let why = "A client signs requests that some replicas cannot verify. What comes after them may \
               have to wait for several view changes, with timeouts that double.";
    Guarantee::NotNow(t(why).into())
}

/// The most certificates that a checker remembers. Above this limit, the older half is dropped and
/// no longer checked.
const MAX_CERTIFICATES: usize = 4096;

/// The replicas that hold each prepared certificate, keyed by sequence number, view and digest.
#[derive(Clone, Debug, Default)]
struct CertificateHolders {
    certificates: PersistentMap<(u64, u32, u64), Voters>,
    /// Certificates up to this sequence number have been dropped.
    floor: u64,
}

impl CertificateHolders {
    /// Records a certificate, and returns whether this replica is its only holder.
    fn record(&mut self, label: Label, sender: AuthenticatedSender) -> bool {
        if self.certificates.len() > MAX_CERTIFICATES
            && let Some((middle, ..)) = self.certificates.middle()
        {
            self.floor = middle;
            self.certificates.remove_before((middle + 1, 0, 0));
        }
        let key = (label.sequence, label.view, label.digest);
        let holders = self.certificates.get_or_insert_with(key, Voters::default);
        holders.insert(sender);
        holders.count() == 1
    }

    /// Returns a different digest that was prepared at the same view and sequence number, with its
    /// holders.
    fn other(&self, label: Label) -> Option<(u64, &Voters)> {
        let slot = (label.sequence, label.view);
        let at_slot = self.certificates.since((slot.0, slot.1, 0));
        let mut at_slot = at_slot.take_while(|((sequence, view, _), _)| (*sequence, *view) == slot);
        let ((.., digest), voters) = at_slot.find(|((.., digest), _)| *digest != label.digest)?;
        Some((*digest, voters))
    }
}

/// Checks that prepared certificates do not conflict.
#[derive(Clone, Debug, Default)]
struct PreparedUniqueness {
    prepared: CertificateHolders,
    /// Whether any conflict has been seen.
    contested: bool,
}

impl Checker for PreparedUniqueness {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::Reached {
            stage: PREPARED,
            label,
            ..
        } = claim
        else {
            return;
        };
        if label.sequence <= self.prepared.floor {
            return;
        }
        let node = context.node;
        let is_first_holder = self.prepared.record(*label, context.sender());
        // Until a conflict has been seen, only the first holder of a certificate can create one.
        if !is_first_holder && !self.contested {
            return;
        }
        let conflicting = self.prepared.other(*label);
        self.contested |= conflicting.is_some();
        let rival = conflicting.and_then(|(digest, voters)| {
            let rival = voters.iter().find(|&rival| rival != node)?;
            Some((rival, digest))
        });
        if let Some((rival, digest)) = rival {
            let pair = vec![rival.min(node), rival.max(node)];
            let fields = Fields::new(&context.membership)
                .with("who", Arg::Nodes(pair.clone()))
                .label(About::Number, *label);
            context.breaks.push(Witness {
                at: context.now,
                nodes: pair,
                sequence: label.sequence,
                values: vec![format!("{digest:016x}"), format!("{:016x}", label.digest)],
                says: say(
                    "{who} prepared different values at view {round}, sequence {slot}",
                    &fields,
                )
                .text,
            });
        }
    }
}

/// Checks that a committed request is prepared at f + 1 honest replicas. A traitor that has really
/// prepared it counts too, unless it keeps conflicting logs.
#[derive(Clone, Debug)]
struct CommittedLocal {
    quorums: Quorums,
    prepared: CertificateHolders,
    equivocators: Voters,
}

impl Checker for CommittedLocal {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::Reached { stage, label, .. } = claim else {
            return;
        };
        if label.sequence <= self.prepared.floor {
            return;
        }
        match *stage {
            PREPARED => _ = self.prepared.record(*label, context.sender()),
            COMMITTED => self.committed(*label, context),
            _ => {}
        }
    }

    fn overheard(&mut self, traitor: AuthenticatedSender, event: ByzantineEvent<'_>) {
        match event {
            ByzantineEvent::Claim(
                Claim::Reached {
                    stage: PREPARED,
                    label,
                    ..
                },
                _,
            ) if label.sequence > self.prepared.floor => _ = self.prepared.record(*label, traitor),
            ByzantineEvent::Equivocation => _ = self.equivocators.insert(traitor),
            _ => {}
        }
    }
}

impl CommittedLocal {
    /// Reports a violation if fewer than f + 1 reliable replicas have prepared the committed
    /// request.
    fn committed(&self, label: Label, context: &mut CheckContext<'_>) {
        let node = context.node;
        let weak_quorum = self.quorums.weak();
        let key = (label.sequence, label.view, label.digest);
        let voters = self.prepared.certificates.get(key);
        let holders = || voters.into_iter().flat_map(Voters::iter);
        let reliable = holders().filter(|id| !self.equivocators.contains(*id));
        if reliable.take(weak_quorum as usize).count() == weak_quorum as usize {
            return;
        }
        let honest_count = holders().filter(|id| context.honest[id.index()]).count() as u32;
        let fields = Fields::new(&context.membership)
            .node("who", node)
            .number("honest", honest_count)
            .label(About::Number, label);
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![node],
            sequence: label.sequence,
            values: vec![format!("{:016x}", label.digest)],
            says: say(
                "{who} committed view {round}, sequence {slot}, which only \
                 {honest:# honest replica has|# honest replicas have} prepared",
                &fields,
            )
            .text,
        });
    }
}
