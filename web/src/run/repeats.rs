//! What nodes say again, word for word: how often, and since when a run brings nothing else.

use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::engine::trace::{Event, EventId, EventKind, Recipients};
use std::collections::BTreeMap;

/// No more messages and repeats are remembered than this: a run may go on for ever.
const MOST: usize = 100_000;

/// A message as its recipients know it: from whom, of which kind, about what, and to whom if to one.
type Said = (NodeId, u8, (u64, u32, u64), Option<NodeId>);

/// An index of repeats over the events of a run, which grows as they do.
#[derive(Default)]
pub struct Repeats {
    said: BTreeMap<Said, u32>,
    /// How often a timer ran out at a node since it brought something new, and when that began.
    fired: BTreeMap<(NodeId, &'static str), (EventId, u32)>,
    /// By node, the last event there that was no repeat.
    fresh: BTreeMap<NodeId, EventId>,
    /// The events that repeat earlier ones, and how often that had been done by then.
    again: Vec<(EventId, u32)>,
    /// The last event that was no repeat, and when what was sent by then had all arrived.
    news: (EventId, Time),
}

impl Repeats {
    /// Takes in the next event.
    pub fn look(&mut self, event: &Event) {
        let times = match &event.what {
            EventKind::Sent {
                kind, label, to, ..
            } => {
                let to = match to {
                    Recipients::One(to) => Some(*to),
                    _ => None,
                };
                let about = (label.sequence, label.view, label.digest);
                if self.said.len() >= MOST {
                    self.said.clear();
                }
                let said = self.said.entry((event.node, *kind, about, to));
                let times = said.and_modify(|times| *times += 1).or_insert(0);
                *times
            }
            EventKind::TimerFired { timer } => self.fire(event, timer),
            EventKind::Delivered(transit) | EventKind::Dropped(transit, _) => {
                if transit.sent <= self.news.1 {
                    self.news.1 = event.at;
                }
                return;
            }
            EventKind::TimerSet { .. }
            | EventKind::TimerCancelled { .. }
            | EventKind::WorkBegun { .. }
            | EventKind::WorkDone { .. }
            | EventKind::Because(..) => return,
            _ => 0,
        };
        match times {
            0 if matches!(event.what, EventKind::TimerFired { .. }) => {}
            0 => {
                self.news = (event.id, event.at);
                self.fresh.insert(event.node, event.id);
            }
            times => self.again.push((event.id, times)),
        }
        if self.again.len() > MOST {
            self.again.drain(..MOST / 2);
        }
    }

    /// How often a timer ran out before without anything new at its node since.
    fn fire(&mut self, event: &Event, timer: &'static str) -> u32 {
        let fresh = self.fresh.get(&event.node).copied().unwrap_or_default();
        let last = self.fired.get(&(event.node, timer)).copied();
        let times = last.filter(|(at, _)| *at > fresh);
        let times = times.map_or(0, |(_, times)| times + 1);
        self.fired.insert((event.node, timer), (event.id, times));
        times
    }

    /// The events that repeat earlier ones, in their order, and how often that had been done by then.
    #[must_use]
    pub fn again(&self) -> &[(EventId, u32)] {
        &self.again
    }

    /// Since when nothing but repeats came, if the run that was looked through ends so.
    #[must_use]
    pub fn rest(&self) -> Option<Time> {
        let (last, _) = self.again.last()?;
        (*last > self.news.0).then_some(self.news.1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::session::Session;
    use quorumscope_core::engine::scenario::Scenario;
    use quorumscope_core::systems::presets;

    fn repeats(scenario: &Scenario) -> Repeats {
        let mut session = Session::open(scenario);
        session.explore(&mut || true);
        let mut repeats = Repeats::default();
        session.reader().event_log(|run| {
            run.events.iter().for_each(|event| repeats.look(event));
        });
        repeats
    }

    #[test]
    fn the_usual_run_ends_without_repeats() {
        let usual = repeats(&Scenario::default());
        assert_eq!((usual.again().len(), usual.rest()), (0, None));
    }

    #[test]
    fn a_replica_that_asks_for_a_view_alone_repeats_itself_to_the_end() {
        let preset = presets::find("fast-clock").expect("a preset").scenario();
        let alone = repeats(&preset);
        let rest = alone.rest().expect("nothing but repeats");
        assert!(rest < preset.until, "{rest}");
        assert!(alone.again().last().is_some_and(|(_, times)| *times > 5));
    }
}
