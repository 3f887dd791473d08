//! What was acknowledged is not lost.

use super::holdings::Holdings;
use super::{Write, hidden, misordered, settings, times, told};
use crate::outlook::Outlook;
use crate::promise::{Given, Hearing, Hears, Judge, Promise, Settled, Settling, Witness};
use crate::promises::MOST_WITNESSES;
use crate::protocol::Claim;
use crate::scenario::Scenario;
use crate::systems::store::spec::Acks;
use crate::time::Time;
use crate::{t, text};
use litemap::LiteMap;

pub(super) const KEPT: Promise = Promise {
    name: text!("kept"),
    says: "No acknowledged write is lost: a replica of the current epoch stores each key's latest \
        acknowledged write, or a later one. A hinted write does not count.",
    source: "Alsberg & Day, A principle for resilient sharing of distributed resources, ICSE 1976",
    gravity: 9,
    given,
    hears: &[
        Hears::Answered,
        Hears::Worked,
        Hears::RolledBack,
        Hears::Entered,
        Hears::Erased,
    ],
    judge: |scenario| Box::new(Kept::new(scenario)),
};

fn given(outlook: &Outlook) -> Given {
    let settings = settings::read(&outlook.settings, &outlook.cast);
    if let Some(hidden) = hidden(outlook) {
        return hidden;
    }
    let needed = match (settings.primary, settings.acks) {
        (true, Acks::One) => 1,
        (true, Acks::Majority) => u32::from(settings.homes / 2 + 1),
        (true, Acks::All) => settings.homes.into(),
        (false, _) => settings.w.into(),
    };
    if outlook.forgetful >= needed {
        let why = "A whole write quorum of replicas has lost data.";
        return Given::NotNow(t(why).into());
    }
    if settings.primary && outlook.forgetful > 0 {
        let why = "A primary that lost its disk reuses sequence numbers, so backups discard its new writes as old.";
        return Given::NotNow(t(why).into());
    }
    if settings.stand_ins > 0 {
        let why = "Until the hinted handoff, a write may exist only on a fallback replica.";
        return Given::Never(t(why).into());
    }
    if settings.primary && settings.failover.is_some() && settings.acks == Acks::One {
        let why = "With asynchronous replication, a failover can lose acknowledged writes.";
        return Given::Never(t(why).into());
    }
    misordered(outlook).unwrap_or(Given::Promised)
}

/// What each replica keeps, as it said.
#[derive(Clone, Debug)]
struct Kept {
    holds: Holdings,
    /// Whether a Byzantine replica may store what no other does.
    hidden: bool,
    /// The time of the primary that each follows: what those keep that follow an older one is dropped.
    epochs: Vec<u32>,
    /// By key, the write that began last of those that were acknowledged.
    newest: LiteMap<u32, (Time, Write)>,
}

impl Kept {
    fn new(scenario: &Scenario) -> Self {
        let replicas = usize::from(scenario.servers());
        Self {
            holds: Holdings::new(scenario),
            hidden: false,
            epochs: vec![0; replicas],
            newest: LiteMap::new(),
        }
    }
}

impl Judge for Kept {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        self.holds.hear(claim, hearing);
        self.hidden = hearing.honest[..self.epochs.len()].contains(&false);
        match claim {
            Claim::Answered { op, .. } if !op.read => {
                let write = (op.client, op.number);
                let began = times(hearing.chronicle, write, hearing.now);
                let began = began.map_or(hearing.now, |(began, _)| began);
                if self
                    .newest
                    .get(&op.key)
                    .is_none_or(|newest| newest.0 < began)
                {
                    self.newest.insert(op.key, (began, write));
                }
            }
            Claim::Entered { round, .. } => self.epochs[hearing.node.index()] = *round,
            _ => {}
        }
    }

    fn settle(&mut self, present: &Settling<'_>) -> Option<Settled> {
        let epoch = self.epochs.iter().max().copied().unwrap_or(0);
        let current = || (0..self.epochs.len()).filter(|replica| self.epochs[*replica] == epoch);
        let not_older = |held: Write, began: Time| {
            let held = times(present.chronicle, held, present.now);
            // What was never acknowledged may count as later.
            held.is_some_and(|(_, ended)| ended.is_none_or(|ended| ended >= began))
        };
        let lost = self.newest.iter().filter(|(key, (began, _))| {
            let mut held = current().flat_map(|replica| self.holds.of(replica, **key));
            !held.any(|held| not_older(held, *began))
        });
        let witness = |(key, (_, write)): (&u32, &(Time, Write))| Witness {
            at: present.now,
            nodes: vec![write.0],
            sequence: 0,
            values: vec![told(Some(*write))],
            says: t!(
                "{write} was acknowledged, but no current replica stores it or a later write to key {key}",
                write = told(Some(*write)),
                key
            ),
        };
        let breaks: Vec<Witness> = lost.take(MOST_WITNESSES).map(witness).collect();
        if self.hidden && !breaks.is_empty() {
            return Some(Settled::default());
        }
        let judged = !self.newest.is_empty();
        Some(Settled { judged, breaks })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why = match self.newest.is_empty() {
            true => t!("No write has been acknowledged."),
            false => t!("The contents of a Byzantine replica cannot be checked."),
        };
        Some(why.into())
    }
}
