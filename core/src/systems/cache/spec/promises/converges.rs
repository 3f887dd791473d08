//! In the end everybody is given the newest version.

use super::super::settings;
use super::{believed, bounded::longest, changes::Changes};
use crate::outlook::Outlook;
use crate::promise::{Change, Given, Hearing, Hears, Judge, Promise, Witness};
use crate::protocol::Claim;
use crate::say::{Fields, say};
use crate::scenario::Scenario;
use crate::systems::cache::stages;
use crate::time::{Span, Time};
use crate::{t, text};

pub(super) const CONVERGES: Promise = Promise {
    name: text!("converges"),
    says: "Once faults have ended and a key is no longer written, every edge cache eventually serves \
        its latest version.",
    source: "Vogels, Eventually consistent, CACM 2009",
    gravity: 7,
    given,
    hears: &[Hears::Worked, Hears::Reached, Hears::RolledBack],
    judge: |scenario| Box::new(Converges::new(scenario)),
};

fn given(outlook: &Outlook) -> Given {
    let settings = settings::read(&outlook.settings, &outlook.cast);
    match settings.counts() {
        Some(_) => believed(outlook),
        None => Given::Never(
            t!("The origin sends each invalidation only once: if it is lost, the stale entry is served forever.").into(),
        ),
    }
}

#[derive(Clone, Debug)]
struct Converges {
    changes: Changes,
    /// Since when faults are over, if they are.
    over: Option<Time>,
    /// How long an older copy may be given from then on.
    within: Span,
}

impl Converges {
    fn new(scenario: &Scenario) -> Self {
        let settings = settings::read(&scenario.settings, &scenario.cast);
        // Without a time to count, a change is told on its way to the edge.
        let told = scenario.latency.typical_most().times(4) + settings.fetch_timeout;
        Self {
            changes: Changes::default(),
            over: Some(Time::ZERO),
            within: longest(scenario).unwrap_or_default() + told,
        }
    }
}

impl Judge for Converges {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &Change<'_>) {
        let over = change.quiet && change.down.is_empty();
        self.over = over.then_some(change.now);
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        let Claim::Reached {
            stage: stages::GIVEN,
            label,
            ..
        } = claim
        else {
            return self.changes.hear(claim, hearing.now);
        };
        let key = label.sequence as u32;
        let replaced = self.changes.replaced(key, label.digest);
        let Some((replaced, over)) = replaced.zip(self.over) else {
            return;
        };
        if replaced.max(over) + self.within >= hearing.now {
            return;
        }
        let fields = Fields::new(&hearing.cast)
            .node("who", hearing.node)
            .number("key", label.sequence);
        hearing.breaks.push(Witness {
            at: hearing.now,
            nodes: vec![hearing.node],
            sequence: key.into(),
            values: Vec::new(),
            says: say("{who} still serves a stale value of key {key}", &fields).text,
        });
    }
}
