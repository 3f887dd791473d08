//! Old copies are given, but not very old ones.

use super::super::settings;
use super::{believed, changes::Changes};
use crate::outlook::Outlook;
use crate::promise::{Given, Hearing, Hears, Judge, Promise, Witness};
use crate::protocol::Claim;
use crate::say::{Fields, say};
use crate::scenario::Scenario;
use crate::systems::cache::stages;
use crate::time::Span;
use crate::{t, text};

pub(super) const BOUNDED: Promise = Promise {
    name: text!("bounded-stale"),
    says: "No edge cache serves a value that has been stale for longer than the TTL or lease, plus the \
        stale-if-error period.",
    source: "RFC 9111, HTTP caching, section 4.2; RFC 5861, section 4",
    gravity: 6,
    given,
    hears: &[Hears::Worked, Hears::Reached, Hears::RolledBack],
    judge: |scenario| {
        Box::new(Bounded {
            changes: Changes::default(),
            longest: longest(scenario),
        })
    },
};

fn given(outlook: &Outlook) -> Given {
    let settings = settings::read(&outlook.settings, &outlook.cast);
    match settings.counts() {
        Some(_) => believed(outlook),
        None => Given::Never(
            t!(
                "Entries have no TTL: an edge cache that misses an invalidation serves the stale entry forever."
            )
            .into(),
        ),
    }
}

/// How long after a change an older copy may be given.
pub(super) fn longest(scenario: &Scenario) -> Option<Span> {
    let settings = settings::read(&scenario.settings, &scenario.cast);
    let counts = settings.counts()?;
    Some(counts + settings.stale_if_error)
}

#[derive(Clone, Debug)]
struct Bounded {
    changes: Changes,
    longest: Option<Span>,
}

impl Judge for Bounded {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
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
        let (key, now) = (label.sequence as u32, hearing.now);
        let replaced = self.changes.replaced(key, label.digest);
        let Some((replaced, longest)) = replaced.zip(self.longest) else {
            return;
        };
        if replaced + longest >= now {
            return;
        }
        let fields = Fields::new(&hearing.cast)
            .node("who", hearing.node)
            .number("key", label.sequence)
            .text("ago", now.since(replaced).to_string());
        hearing.breaks.push(Witness {
            at: now,
            nodes: vec![hearing.node],
            sequence: key.into(),
            values: Vec::new(),
            says: say(
                "{who} served a value of key {key} that had been stale for {ago}",
                &fields,
            )
            .text,
        });
    }
}
