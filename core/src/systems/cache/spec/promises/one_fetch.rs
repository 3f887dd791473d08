//! However many want a key, an edge asks for it once.

use super::super::settings;
use crate::promise::{Change, Given, Hearing, Hears, Judge, Promise, Witness};
use crate::protocol::{Claim, NodeId};
use crate::say::{Fields, say};
use crate::systems::cache::stages;
use crate::{t, text};

pub(super) const ONE_FETCH: Promise = Promise {
    name: text!("one-fetch"),
    says: "An edge cache has at most one origin fetch in progress per key, however many GETs are waiting; \
        a fetch that has timed out or was overtaken by an invalidation does not count.",
    source: "Nishtala et al., Scaling Memcache at Facebook, NSDI 2013, section 3.2.1",
    gravity: 3,
    given: |outlook| match settings::read(&outlook.settings, &outlook.cast).coalesce {
        true => Given::Promised,
        false => Given::Never(
            t!("Request coalescing is off: every cache miss causes its own origin fetch.").into(),
        ),
    },
    hears: &[Hears::Reached],
    judge: |_| Box::new(OneFetch::default()),
};

/// What edges are asking for.
#[derive(Clone, Debug, Default)]
struct OneFetch(Vec<(NodeId, u64)>);

impl Judge for OneFetch {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(t!("No edge cache has fetched a key.").into())
    }

    /// Whoever crashes forgets what it asked for.
    fn changed(&mut self, change: &Change<'_>) {
        self.0.retain(|(edge, _)| !change.down.contains(edge));
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        let Claim::Reached { stage, label, .. } = claim else {
            return;
        };
        let asks = (hearing.node, label.sequence);
        match *stage {
            stages::ASKED if self.0.contains(&asks) => {
                let fields = Fields::new(&hearing.cast)
                    .node("who", hearing.node)
                    .number("key", label.sequence);
                hearing.breaks.push(Witness {
                    at: hearing.now,
                    nodes: vec![hearing.node],
                    sequence: label.sequence,
                    values: Vec::new(),
                    says: say(
                        "{who} fetched key {key} while another fetch for it was in progress",
                        &fields,
                    )
                    .text,
                });
            }
            stages::ASKED => self.0.push(asks),
            stages::GIVEN => {}
            _ => self.0.retain(|known| *known != asks),
        }
    }
}
