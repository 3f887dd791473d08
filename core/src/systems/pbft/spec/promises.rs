//! What pBFT promises: the general ones, unique certificates, and that committed means
//! prepared at f+1. Those about reads and about views have files of their own.

mod reads;
mod unmoved;

use super::behaviours::UNVERIFIABLE;
use super::{COMMITTED, PREPARED};
use crate::outlook::Outlook;
use crate::pages::Pages;
use crate::promise::{Given, Hearing, Hears, Judge, Promise, Witness};
use crate::promises::{AGREEMENT, ANSWER, EXACTLY_ONCE, ORDER, PROGRESS, VALIDITY, from};
use crate::protocol::{About, Claim, Label, Stamp, Voters};
use crate::quorum::Quorums;
use crate::say::{Arg, Fields, say};
use crate::{t, text};
use reads::READS;
use unmoved::UNMOVED;

/// All promises, in the order of reports.
pub(super) const ALL: &[&Promise] = &[
    &from(AGREEMENT, "Castro & Liskov, OSDI 1999, section 3 (safety)"),
    &from(VALIDITY, "Castro & Liskov, OSDI 1999, sections 2 and 4.4"),
    &from(EXACTLY_ONCE, "Castro & Liskov, OSDI 1999, section 4.1"),
    &from(ORDER, "Castro & Liskov, OSDI 1999, section 4.2"),
    &PREPARED_UNIQUENESS,
    &COMMITTED_LOCAL,
    &UNMOVED,
    &READS,
    &from(ANSWER, "Castro & Liskov, OSDI 1999, section 4.1"),
    &Promise {
        given: progress,
        ..from(
            PROGRESS,
            "Castro & Liskov, OSDI 1999, sections 3 (liveness) and 4.5.2",
        )
    },
];

/// All who ask are answered in time, unless a client makes primaries look bad.
fn progress(outlook: &Outlook) -> Given {
    if !outlook.askers_lie.contains(&UNVERIFIABLE.name) {
        return outlook.progress_given();
    }
    let why = "A client signs requests that some replicas cannot verify. What comes after them may \
               have to wait for several view changes, with timeouts that double.";
    Given::NotNow(t(why).into())
}

const PREPARED_UNIQUENESS: Promise = Promise {
    name: text!("prepared-uniqueness"),
    says: "No two honest replicas hold prepared certificates for different digests at one view and sequence number.",
    source: "Castro & Liskov, OSDI 1999, section 4.2",
    gravity: 5,
    given: Outlook::agreement,
    hears: &[Hears::Reached],
    judge: |_| Box::new(Unique::default()),
};

const COMMITTED_LOCAL: Promise = Promise {
    name: text!("committed-local"),
    says: "A request that is committed at one honest replica is prepared at f + 1 honest replicas.",
    source: "Castro & Liskov, OSDI 1999, section 4.2",
    gravity: 5,
    given: |outlook| {
        match outlook.quorums.keeps_with(outlook.unreliable()) {
        true => Given::Promised,
        false => Given::NotNow(
            t!("A quorum may contain fewer than f + 1 replicas that are honest and have kept their state.").into(),
        ),
    }
    },
    hears: &[Hears::Reached],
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
    ballots: Pages<(u64, u32, u64), Voters>,
    /// Sequence numbers up to here are forgotten.
    floor: u64,
}

impl Prepared {
    /// Notes a certificate: whether nobody else holds it.
    fn note(&mut self, label: Label, stamp: Stamp) -> bool {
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

impl Judge for Unique {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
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
        let node = hearing.node;
        let first = self.prepared.note(*label, hearing.stamp());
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
            let fields = Fields::new(&hearing.cast)
                .with("who", Arg::Nodes(both.clone()))
                .label(About::Number, *label);
            hearing.breaks.push(Witness {
                at: hearing.now,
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

impl Judge for Kept {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        let Claim::Reached { stage, label, .. } = claim else {
            return;
        };
        if label.sequence <= self.prepared.floor {
            return;
        }
        match *stage {
            PREPARED => _ = self.prepared.note(*label, hearing.stamp()),
            COMMITTED => self.committed(*label, hearing),
            _ => {}
        }
    }
}

impl Kept {
    fn committed(&self, label: Label, hearing: &mut Hearing<'_>) {
        let (node, weak) = (hearing.node, self.quorums.weak());
        let name = (label.sequence, label.view, label.digest);
        let count = self.prepared.ballots.get(name).map_or(0, |voters| {
            let honest = voters.iter().filter(|id| hearing.honest[id.index()]);
            honest.take(weak as usize).count() as u32
        });
        if count >= weak {
            return;
        }
        let fields = Fields::new(&hearing.cast)
            .node("who", node)
            .number("honest", count)
            .label(About::Number, label);
        hearing.breaks.push(Witness {
            at: hearing.now,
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
