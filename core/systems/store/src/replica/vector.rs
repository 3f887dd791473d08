//! The replica's logic under vector clocks [21].
//!
//! The replica keeps every version of a key that no other version supersedes. Concurrent versions,
//! called siblings, stay side by side until a write descends from them all.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/store.md`.

use super::super::siblings::Sibling;
use super::{Msg, Packet, Replica, Store, flaw, label, rules};
use quorumscope_engine::model::protocol::{Claim, NodeId, Out};

impl Replica {
    /// Handles a message whose meaning depends on vector clocks. Returns `false`, and does nothing,
    /// for any other message.
    pub(super) fn receive_versions(
        &mut self,
        from: NodeId,
        packet: &Packet,
        out: &mut Out<Store>,
    ) -> bool {
        let versions = packet.versions();
        match packet.msg {
            Msg::Read { op } => {
                let siblings = self.siblings.get(op.key).unwrap_or_default();
                let stored = siblings.highest();
                let reply = Msg::Value { op, stored };
                out.send(from, Packet::with_versions(reply, siblings.keyed(op.key)));
            }
            Msg::Write { op, .. } => {
                for (key, version) in versions {
                    self.store_version(*key, version, out);
                }
                let home = self.context.id();
                out.send(from, Msg::Ack { op, home }.into());
            }
            Msg::Repair { .. } => self.merge_versions(versions, out),
            Msg::AntiEntropy { .. } => {
                self.merge_versions(versions, out);
                let missing = self.missing_from(versions);
                if !missing.is_empty() {
                    out.send(from, Packet::repair(missing));
                }
            }
            _ => return false,
        }
        true
    }

    /// Returns the local versions that are not in `versions`, which must be sorted by key and
    /// write.
    fn missing_from(&self, versions: &[(u32, Sibling)]) -> Vec<(u32, Sibling)> {
        let sort_key = |(key, version): &(u32, Sibling)| (*key, version.stored.write);
        let local = self.siblings.table.iter();
        let local = local.flat_map(|(key, siblings)| siblings.keyed(*key));
        local
            .filter(|entry| {
                versions
                    .binary_search_by_key(&sort_key(entry), sort_key)
                    .is_err()
            })
            .collect()
    }

    /// Stores each of another replica's versions, unless a local version equals or supersedes it
    /// [22].
    fn merge_versions(&mut self, versions: &[(u32, Sibling)], out: &mut Out<Store>) {
        if self.context.flawed(flaw::COMPARES_ONLY) {
            return;
        }
        for (key, version) in versions {
            let local = self.siblings.get(*key);
            if local.is_none_or(|local| !local.covers(version)) {
                self.store_version(*key, version, out);
            }
        }
    }

    /// Stores `version` in place of its ancestors, unless the replica already has it or a
    /// descendant.
    fn store_version(&mut self, key: u32, version: &Sibling, out: &mut Out<Store>) {
        let mut siblings = self.siblings.get(key).unwrap_or_default();
        let op = version.stored.op(key);
        if siblings.covers(version) {
            if !siblings.all().contains(version) {
                out.record_rule(rules::OLDER, label(op));
            }
            return;
        }
        let superseded = siblings.add(version);
        let rule = match siblings.all().len() {
            1 => rules::STORE,
            _ => rules::SIBLING,
        };
        self.disk.put(key, siblings.highest());
        self.siblings.put(key, Some(siblings));
        out.record_rule(rule, label(op));
        out.claim(Claim::Worked { op });
        // The checkers assume that a client's write replaces its own earlier one, so report only
        // other clients' superseded writes.
        for old in superseded {
            if old.stored.write.0 != op.client {
                let label = label(old.stored.op(key));
                out.claim(Claim::Truncated { label });
            }
        }
    }
}
