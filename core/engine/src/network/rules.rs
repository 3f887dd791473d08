//! The set of active link rules.
//!
//! Every packet must be checked against the rules, and a script can add many rules. Rules that
//! match the same packets and have no random part are therefore merged into a group, so that a
//! packet is checked only once for each group.

use super::{LinkEffect, LinkRule, Packet, PacketFate, Unused};
use crate::base::rng::{Rng, Stream, mix};
use crate::base::time::Span;
use std::rc::Rc;

/// The active link rules.
#[derive(Clone, Debug, Default)]
pub(super) struct Rules {
    /// Each rule with its serial number, oldest first.
    all: Vec<(u32, Rc<LinkRule>)>,
    /// The script action and serial number of each rule, ascending.
    by_action: Vec<(u32, u32)>,
    /// The groups, in the order of their oldest rules. The order matters because the first loss
    /// decides a packet's fate.
    groups: Vec<RuleGroup>,
}

/// A group of rules that act as a single rule. See [`combine`].
#[derive(Clone, Debug)]
struct RuleGroup {
    /// The serial number of the oldest rule.
    serial: u32,
    /// The oldest rule, with the delays of the others added.
    rule: LinkRule,
    rng: Rng,
    /// The number of rules in the group.
    size: u32,
    /// The script actions whose rules joined this group since it last affected a packet.
    joined: Vec<u32>,
}

impl Rules {
    pub(super) const fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    /// Returns all rules, oldest first.
    pub(super) fn iter(&self) -> impl Iterator<Item = &LinkRule> {
        self.all.iter().map(|(_, rule)| &**rule)
    }

    /// Adds a rule, which joins an existing group if it can.
    pub(super) fn add(&mut self, seed: u64, rule: LinkRule) {
        let serial = self.all.last().map_or(0, |last| last.0 + 1);
        match self
            .groups
            .iter_mut()
            .find(|group| combine(&rule, &group.rule))
        {
            Some(group) => {
                group.size += 1;
                group.joined.push(rule.action);
                // The fixed delays of a group add up.
                if let LinkEffect::Delay { extra, .. } = &mut group.rule.effect {
                    *extra = *extra + fixed_delay(&rule).unwrap_or_default();
                }
            }
            None => self.groups.push(RuleGroup {
                serial,
                rule: rule.clone(),
                rng: rng(seed, rule.action),
                size: 1,
                joined: vec![rule.action],
            }),
        }
        let place = self.place((rule.action, serial));
        self.by_action.insert(place, (rule.action, serial));
        self.all.push((serial, Rc::new(rule)));
    }

    /// Removes the rules of a script action.
    pub(super) fn remove(&mut self, seed: u64, action: u32) {
        let place = self.place((action, 0));
        while self
            .by_action
            .get(place)
            .is_some_and(|entry| entry.0 == action)
        {
            let (_, serial) = self.by_action.remove(place);
            self.remove_rule(seed, serial);
        }
    }

    /// Returns the position in `by_action` at which `key` is, or would be inserted.
    fn place(&self, key: (u32, u32)) -> usize {
        self.by_action.partition_point(|entry| *entry < key)
    }

    /// Removes the rule with this serial number, and updates its group.
    fn remove_rule(&mut self, seed: u64, serial: u32) {
        let index = self.all.partition_point(|entry| entry.0 < serial);
        let (_, rule) = self.all.remove(index);
        let has_rule = |group: &RuleGroup| group.serial == serial || combine(&rule, &group.rule);
        let Some(place) = self.groups.iter().position(has_rule) else {
            return;
        };
        let mut group = self.groups.remove(place);
        group.size -= 1;
        if group.size == 0 {
            return;
        }
        if let LinkEffect::Delay { extra, .. } = &mut group.rule.effect {
            *extra = *extra - fixed_delay(&rule).unwrap_or_default();
        }
        // If the group has lost its oldest rule, the next oldest takes over. The group is then put
        // back in the order of its new serial number.
        if group.serial == serial
            && let Some((serial, next)) = self.all[index..]
                .iter()
                .find(|entry| combine(&rule, &entry.1))
        {
            group.serial = *serial;
            group.rule.action = next.action;
            group.rng = rng(seed, next.action);
        }
        let older = self
            .groups
            .iter()
            .filter(|other| other.serial < group.serial);
        self.groups.insert(older.count(), group);
    }

    /// Returns whether any rule affects a packet.
    #[inline(always)]
    pub(super) fn affect(&self, packet: &Packet) -> bool {
        self.groups
            .iter()
            .any(|group| group.rule.hits(group.rng, packet).is_some())
    }

    /// Applies all rules to a packet's fate, and removes those that affect it from `unused`.
    pub(super) fn apply(&mut self, packet: &Packet, fate: &mut PacketFate, unused: &mut Unused) {
        for group in &mut self.groups {
            if group.rule.apply(group.rng, packet, fate) {
                while let Some(action) = group.joined.pop() {
                    unused.remove(action);
                }
            }
        }
    }
}

/// Returns the random number generator of a script action.
fn rng(seed: u64, action: u32) -> Rng {
    Rng::new(mix(seed ^ mix(u64::from(action) + 1)), Stream::Loss)
}

/// Returns a rule's delay, if the delay has no random part.
const fn fixed_delay(rule: &LinkRule) -> Option<Span> {
    match rule.effect {
        LinkEffect::Delay {
            extra,
            spread: Span::ZERO,
            ..
        } => Some(extra),
        _ => None,
    }
}

/// Returns whether two rules can be merged. They must always affect the same packets, and either
/// both be fixed delays or have the same effect.
fn combine(one: &LinkRule, other: &LinkRule) -> bool {
    one.per_mille >= 1000
        && other.per_mille >= 1000
        && (one.from, one.to, one.kinds) == (other.from, other.to, other.kinds)
        && match one.effect {
            LinkEffect::Delay { .. } => fixed_delay(one).and(fixed_delay(other)).is_some(),
            effect => effect == other.effect,
        }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::network::Tail;
    use crate::network::drop_reason::DropReason;
    use crate::primitives::node::NodeId;

    fn random_rule(action: u32) -> LinkRule {
        let draw = |what, bound| rng(1, action).draw(what, 0, 0) % bound;
        let effects = [
            LinkEffect::Delay {
                extra: Span(draw(0, 100)),
                spread: Span(draw(1, 3) / 2 * 50),
                tail: [Tail::Uniform, Tail::Exponential, Tail::Pareto][draw(2, 3) as usize],
            },
            LinkEffect::Cut {
                hold: draw(0, 2) == 0,
            },
            LinkEffect::Lose(DropReason::Corruption),
            LinkEffect::Duplicate(Span(50 + draw(0, 2))),
            LinkEffect::Corrupt,
        ];
        LinkRule {
            action,
            from: (draw(3, 2) == 0).then_some(NodeId(0)),
            to: None,
            kinds: u64::MAX,
            per_mille: if draw(4, 5) == 0 { 500 } else { 1000 },
            effect: effects[draw(5, 5) as usize],
        }
    }

    #[test]
    fn groups_act_like_their_rules_one_by_one() {
        let mut rules = Rules::default();
        let mut unused = Unused::default();
        for count in 0..3000 {
            rules.add(7, random_rule(count));
            unused.add(count);
            if count > 20 {
                rules.remove(7, rules.all[(mix(count.into()) % 20) as usize].1.action);
            }
            let packet = Packet {
                from: NodeId(count as u16 % 2),
                to: NodeId(2),
                kind: 0,
                count,
            };
            let mut fate = PacketFate::default();
            let mut expected = PacketFate::default();
            let before = unused.clone();
            rules.apply(&packet, &mut fate, &mut unused);
            for rule in rules.iter() {
                let hit = rule.apply(rng(7, rule.action), &packet, &mut expected);
                let stays = !hit && before.all().contains(&rule.action);
                assert_eq!(unused.all().contains(&rule.action), stays);
            }
            assert_eq!(fate, expected, "{count}");
        }
    }

    #[test]
    fn fixed_delays_on_the_same_links_are_one_group() {
        let mut rules = Rules::default();
        let all = (0..1000).map(random_rule);
        for rule in all.filter(|rule| rule.per_mille == 1000 && fixed_delay(rule).is_some()) {
            rules.add(7, rule);
        }
        assert_eq!(rules.groups.len(), 2);
    }
}
