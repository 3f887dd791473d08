//! Where enough replicas can be reached, everybody gets an answer.

use super::settings;
use super::{times, told};
use crate::outlook::Outlook;
use crate::promise::{Change, Given, Hearing, Hears, Judge, Promise, Witness};
use crate::protocol::Claim;
use crate::say::{Fields, say};
use crate::scenario::Scenario;
use crate::systems::store::spec::Acks;
use crate::time::{Span, Time};
use crate::{t, text};

pub(super) const AVAILABLE: Promise = Promise {
    name: text!("available"),
    says: "Reads and writes succeed as long as enough replicas are reachable for both quorums, R and W.",
    source: "Gilbert & Lynch, Brewer's conjecture and the feasibility of consistent, available, partition-tolerant web services, SIGACT News 2002",
    gravity: 3,
    given,
    hears: &[Hears::Answered, Hears::Failed],
    judge: |scenario| Box::new(Available::new(scenario)),
};

fn given(outlook: &Outlook) -> Given {
    let settings = settings::read(&outlook.settings, &outlook.cast);
    if settings.exact {
        let why =
            "Requests go to exactly a quorum, so one unresponsive replica blocks the operation.";
        return Given::Never(t(why).into());
    }
    if settings.primary && settings.acks != Acks::One && settings.ship.times(2) >= settings.timeout
    {
        let why =
            "The replication interval is at least half the client timeout, so writes may time out.";
        return Given::Never(t(why).into());
    }
    let needed = match settings.primary {
        true => u32::from(settings.homes),
        false => settings.r.max(settings.w).into(),
    };
    let left = outlook.together;
    if left < needed {
        let why = match settings.primary {
            true => t!("Some replica is unreachable, and it may be the primary.").into(),
            false => {
                t!(
                    "Too few replicas can reach each other: {left}, with R = {r} and W = {w}.",
                    left,
                    r = settings.r,
                    w = settings.w
                )
            }
        };
        return Given::NotNow(why);
    }
    Given::Promised
}

#[derive(Clone, Debug)]
struct Available {
    /// Since when nothing is wrong but that some replicas may be down, and how many are.
    calm: Option<(Time, usize)>,
    /// How many may be down without anybody noticing.
    spare: usize,
    /// How long things may still come of what was wrong, where it can be judged at all.
    after: Option<Span>,
}

impl Available {
    fn new(scenario: &Scenario) -> Self {
        let settings = settings::read(&scenario.settings, &scenario.cast);
        let hop = scenario.latency.typical_most();
        // An operation may ask, write, and be sent on.
        let fits = hop.times(10) < settings.timeout && !settings.exact;
        let (spare, silence) = match settings.primary {
            true => (0, settings.failover.unwrap_or_default()),
            false => (settings.homes - settings.r.max(settings.w), Span::ZERO),
        };
        let after = settings.timeout + silence.times(4 * u64::from(settings.homes));
        let after = after + settings.beat.times(10) + settings.timeout.times(settings.homes.into());
        Self {
            calm: Some((Time::ZERO, 0)),
            spare: spare.into(),
            after: fits.then_some(after),
        }
    }
}

impl Judge for Available {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &Change<'_>) {
        self.calm = change.quiet.then_some((change.now, change.down.len()));
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        let Claim::Failed { op, .. } = claim else {
            return;
        };
        let Some(((calm, down), after)) = self.calm.zip(self.after) else {
            return;
        };
        let own = times(hearing.chronicle, (op.client, op.number), hearing.now);
        let began = own.map_or(Time::ZERO, |(began, _)| began);
        let recent = calm > Time::ZERO && began <= calm + after;
        if down > self.spare || recent {
            return;
        }
        let fields = Fields::new(&hearing.cast)
            .node("who", op.client)
            .text("op", told(Some((op.client, op.number))));
        hearing.breaks.push(Witness {
            at: hearing.now,
            nodes: vec![op.client],
            sequence: 0,
            values: vec![op.to_string()],
            says: say(
                "{who} got no response to {op}, although enough replicas were reachable",
                &fields,
            )
            .text,
        });
    }
}
