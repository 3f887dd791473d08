//! Request coalescing: concurrent GETs for a key cause one origin fetch per edge cache.

use super::super::settings;
use crate::labels::key_in;
use crate::stages;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Guarantee, Property, Witness,
};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};

pub(super) const ONE_FETCH: Property = Property::builder(text!("one-fetch"))
    .title(text!("Request coalescing"))
    .description(
        "An edge cache has at most one origin fetch in progress per key, however many GETs are \
         waiting; a fetch that has timed out or was overtaken by an invalidation does not count.",
    )
    .source("Nishtala et al., Scaling Memcache at Facebook, NSDI 2013, section 3.2.1")
    .severity(3)
    .guarantee(|assumptions| {
        if settings::read(&assumptions.settings, &assumptions.membership).coalesce {
            Guarantee::Promised
        } else {
            Guarantee::Never(
                t!("Request coalescing is off: every cache miss causes its own origin fetch.")
                    .into(),
            )
        }
    })
    .claims(&[ClaimFilter::Reached])
    .checker(|_| Box::new(OneFetch::default()));

/// The fetches in progress, as pairs of edge cache and key.
#[derive(Clone, Debug, Default)]
struct OneFetch(Vec<(NodeId, u32)>);

impl Checker for OneFetch {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(t!("No edge cache has fetched a key.").into())
    }

    /// Forgets the fetches of crashed edge caches, because a crash aborts them.
    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.0.retain(|(edge, _)| !change.down.contains(edge));
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::Reached { stage, label, .. } = claim else {
            return;
        };
        let key = key_in(label);
        let fetch = (context.node, key);
        match *stage {
            stages::FETCHING if self.0.contains(&fetch) => {
                let fields = Fields::new(&context.membership)
                    .node("who", context.node)
                    .number("key", key);
                context.breaks.push(Witness {
                    at: context.now,
                    nodes: vec![context.node],
                    sequence: key.into(),
                    values: Vec::new(),
                    says: say(
                        "{who} fetched key {key} while another fetch for it was in progress",
                        &fields,
                    )
                    .text,
                });
            }
            stages::FETCHING => self.0.push(fetch),
            stages::SERVED => {}
            // The remaining stages end the fetch.
            _ => self.0.retain(|known| *known != fetch),
        }
    }
}
