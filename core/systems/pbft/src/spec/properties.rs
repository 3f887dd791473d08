//! pBFT's safety and liveness properties, with the invariants of prepared and committed requests.
//!
//! The properties of reads and of view changes have their own files.

mod reads;
mod unmoved;

use super::behaviours::UNVERIFIABLE;
use super::{COMMITTED, PREPARED};
use quorumscope_engine::base::persistent_map::PersistentMap;
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::common_properties::{
    AGREEMENT, ANSWER, EXACTLY_ONCE, ORDER, PROGRESS, VALIDITY, from,
};
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, Guarantee, Property, Witness,
};
use quorumscope_engine::model::protocol::{About, AuthenticatedSender, Claim, Label, Voters};
use quorumscope_engine::text::template::{Arg, Fields, say};
use quorumscope_engine::{t, text};
use reads::READS;
use unmoved::UNMOVED;

/// All promises, in the order of reports.
pub(super) const ALL: &[&Property] = &[
    &from(AGREEMENT, "Castro & Liskov, OSDI 1999, section 3 (safety)"),
    &from(VALIDITY, "Castro & Liskov, OSDI 1999, sections 2 and 4.4"),
    &from(EXACTLY_ONCE, "Castro & Liskov, OSDI 1999, section 4.1"),
    &from(ORDER, "Castro & Liskov, OSDI 1999, section 4.2"),
    &PREPARED_UNIQUENESS,
    &COMMITTED_LOCAL,
    &UNMOVED,
    &READS,
    &from(ANSWER, "Castro & Liskov, OSDI 1999, section 4.1"),
    &Property {
        given: progress,
        ..from(
            PROGRESS,
            "Castro & Liskov, OSDI 1999, sections 3 (liveness) and 4.5.2",
        )
    },
];

/// All who ask are answered in time, unless a client makes primaries look bad.
fn progress(assumptions: &FaultAssumptions) -> Guarantee {
    if !assumptions.askers_lie.contains(&UNVERIFIABLE.name) {
        return assumptions.progress_given();
    }
    let why = "A client signs requests that some replicas cannot verify. What comes after them may \
               have to wait for several view changes, with timeouts that double.";
    Guarantee::NotNow(t(why).into())
}

const PREPARED_UNIQUENESS: Property = Property {
    name: text!("prepared-uniqueness"),
    says: "No two honest replicas hold prepared certificates for different digests at one view and sequence number.",
    source: "Castro & Liskov, OSDI 1999, section 4.2",
    gravity: 5,
    given: FaultAssumptions::agreement,
    hears: &[ClaimFilter::Reached],
    judge: |_| Box::new(Unique::default()),
};

const COMMITTED_LOCAL: Property = Property {
    name: text!("committed-local"),
    says: "A request that is committed at one honest replica is prepared at f + 1 honest replicas.",
    source: "Castro & Liskov, OSDI 1999, section 4.2",
    gravity: 5,
    given: |assumptions| {
        match assumptions.quorums.keeps_with(assumptions.unreliable()) {
        true => Guarantee::Promised,
        false => Guarantee::NotNow(
            t!("A quorum may contain fewer than f + 1 replicas that are honest and have kept their state.").into(),
        ),
    }
    },
    hears: &[ClaimFilter::Reached],
    judge: |scenario| {
        Box::new(Kept {
            quorums: scenario.votes(),
            prepared: Prepared::default(),
        })
    },
};

/// The most certificates that are remembered; of more, the older half is judged no more.
const MEMORY: usize = 4096;

/// Who holds a prepared certificate, by sequence number, view and digest.
#[derive(Clone, Debug, Default)]
struct Prepared {
    ballots: PersistentMap<(u64, u32, u64), Voters>,
    /// Sequence numbers up to here are forgotten.
    floor: u64,
}

impl Prepared {
    /// Notes a certificate: whether nobody else holds it.
    fn note(&mut self, label: Label, stamp: AuthenticatedSender) -> bool {
        if self.ballots.len() > MEMORY
            && let Some((middle, ..)) = self.ballots.middle()
        {
            self.floor = middle;
            self.ballots.forget_before((middle + 1, 0, 0));
        }
        let name = (label.sequence, label.view, label.digest);
        let holders = self.ballots.get_or(name, Voters::default);
        holders.insert(stamp);
        holders.count() == 1
    }

    /// Another digest for which somebody holds one at the same place, and who does.
    fn other(&self, label: Label) -> Option<(u64, &Voters)> {
        let place = (label.sequence, label.view);
        let here = self.ballots.since((place.0, place.1, 0));
        let mut here = here.take_while(|((sequence, view, _), _)| (*sequence, *view) == place);
        let ((.., digest), voters) = here.find(|((.., digest), _)| *digest != label.digest)?;
        Some((*digest, voters))
    }
}

/// Judges that certificates are unique.
#[derive(Clone, Debug, Default)]
struct Unique {
    prepared: Prepared,
    /// Whether two digests ever had a certificate at one place.
    contested: bool,
}

impl Checker for Unique {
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
        let first = self.prepared.note(*label, context.stamp());
        if !first && !self.contested {
            return;
        }
        let other = self.prepared.other(*label);
        self.contested |= other.is_some();
        let rival = other.and_then(|(digest, voters)| {
            let rival = voters.iter().find(|&rival| rival != node)?;
            Some((rival, digest))
        });
        if let Some((rival, digest)) = rival {
            let both = vec![rival.min(node), rival.max(node)];
            let fields = Fields::new(&context.cast)
                .with("who", Arg::Nodes(both.clone()))
                .label(About::Number, *label);
            context.breaks.push(Witness {
                at: context.now,
                nodes: both,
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

/// Judges that what is committed is prepared at enough honest replicas.
#[derive(Clone, Debug)]
struct Kept {
    quorums: Quorums,
    prepared: Prepared,
}

impl Checker for Kept {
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
            PREPARED => _ = self.prepared.note(*label, context.stamp()),
            COMMITTED => self.committed(*label, context),
            _ => {}
        }
    }
}

impl Kept {
    fn committed(&self, label: Label, context: &mut CheckContext<'_>) {
        let (node, weak) = (context.node, self.quorums.weak());
        let name = (label.sequence, label.view, label.digest);
        let count = self.prepared.ballots.get(name).map_or(0, |voters| {
            let honest = voters.iter().filter(|id| context.honest[id.index()]);
            honest.take(weak as usize).count() as u32
        });
        if count >= weak {
            return;
        }
        let fields = Fields::new(&context.cast)
            .node("who", node)
            .number("honest", count)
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
