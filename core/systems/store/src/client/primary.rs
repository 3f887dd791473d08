//! A client in primary-backup mode: it sends to the primary, and follows redirects [24].
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/store.md`.

use super::{Client, Pending};
use crate::{Msg, Store, Stored, Version, label, rules};
use quorumscope_engine::model::protocol::{NodeId, Op, Out};
use std::rc::Rc;

impl Client {
    /// Sends an operation to the presumed primary [24].
    pub(super) fn send_to_primary(&mut self, op: Op, out: &mut Out<Store>) {
        let to = self.primary.presumed();
        let stored = Stored {
            version: Version::default(),
            write: (op.client, op.number),
        };
        if op.read {
            out.record_rule(rules::ASK, label(op));
            out.send(to, Msg::Read { op }.into());
        } else {
            let sequence = self.dedup.next(to);
            out.record_rule(rules::WRITE, label(op));
            out.send(
                to,
                Msg::Write {
                    op,
                    stored,
                    sequence,
                }
                .into(),
            );
        }
        if let Some(pending) = self.pending.get_mut(op.number) {
            pending.targets = Rc::new([to]);
            pending.stored = (!op.read).then_some(stored);
        }
    }

    /// Handles a redirect to the primary.
    pub(super) fn on_redirect(&mut self, primary: NodeId, op: Op, out: &mut Out<Store>) {
        let max_redirects = self.context.settings.replicas;
        let pending = self.pending.get_mut(op.number);
        // A duplicated redirect must not send the write twice.
        let should_follow = |pending: &&mut Pending| {
            pending.redirects < max_redirects && *pending.targets != [primary]
        };
        let Some(pending) = pending.filter(should_follow) else {
            return;
        };
        pending.redirects += 1;
        self.primary.follow(primary);
        self.send_to_primary(op, out);
    }
}
