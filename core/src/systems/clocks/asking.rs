//! A node asks one that knows the time, and guesses how old the answer is [6, 7].

use super::{Mode, Msg, Timepiece, Timer, flaw};
use crate::protocol::{Moment, NodeId, Out};
use crate::time::Span;

/// What came of one question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Sample {
    pub(super) server: NodeId,
    /// When it was asked.
    pub(super) sent: i64,
    /// What should be added to the reading of the machine's clock.
    pub(super) offset: i64,
    /// How long the messages were under way, in microseconds.
    pub(super) delay: i64,
}

/// So many answers of a server are remembered: the one that was fastest counts [7].
const KEPT: usize = 8;

impl Timepiece {
    /// Asks every server, or the first.
    pub(super) fn ask(&mut self, moment: &Moment, out: &mut Out<Self>) {
        let servers = self.seat.cast.nodes_of(super::spec::SERVERS);
        let servers = servers.map(NodeId);
        let count = match self.seat.settings.mode {
            Mode::Ntp => usize::MAX,
            _ => 1,
        };
        // By the machine's clock, which nobody sets meanwhile.
        let sent = moment.local();
        self.asked = Some(sent);
        for server in servers.take(count) {
            out.send(server, Msg::Ask { sent });
        }
    }

    /// A server is asked, and may take its time.
    pub(super) fn asked(&mut self, from: NodeId, sent: i64, moment: &Moment, out: &mut Out<Self>) {
        self.open.retain(|(other, ..)| *other != from);
        self.open.push((from, sent, self.reading(moment)));
        match self.seat.settings.process {
            Span::ZERO => self.answer(from, moment, out),
            process => out.set_timer(Timer::Answer(from), process),
        }
    }

    pub(super) fn answer(&mut self, to: NodeId, moment: &Moment, out: &mut Out<Self>) {
        let found = self.open.iter().position(|(other, ..)| *other == to);
        if let Some(place) = found {
            let (_, sent, came) = self.open.remove(place);
            let server = (came, self.reading(moment));
            out.send(to, Msg::Time { sent, server });
        }
    }

    /// The time, as old as the way was long: half of both ways, for want of better knowledge.
    pub(super) fn told(
        &mut self,
        from: NodeId,
        sent: i64,
        (came, left): (i64, i64),
        moment: &Moment,
        out: &mut Out<Self>,
    ) {
        let known = |sample: &Sample| (sample.server, sample.sent) == (from, sent);
        if self.asked != Some(sent) || self.samples.iter().any(known) {
            return;
        }
        let settings = self.seat.settings.clone();
        let now = moment.local();
        let (offset, delay) = match settings.mode {
            // What the server needed is no part of the way [7].
            Mode::Ntp => {
                let both = (came - sent) + (left - now);
                let delay = (now - sent) - (left - came);
                match self.seat.flawed(flaw::TAKES_DELAY) {
                    true => (delay, delay),
                    false => (both.div_euclid(2), delay),
                }
            }
            _ => (left + (now - sent).div_euclid(2) - now, now - sent),
        };
        self.samples.push(Sample {
            server: from,
            sent,
            offset,
            delay,
        });
        let kept = match settings.mode {
            Mode::Ntp => KEPT,
            _ => settings.tries as usize,
        };
        let own = |sample: &&Sample| sample.server == from;
        let known = self.samples.iter().filter(own).count();
        if known > kept
            && let Some(oldest) = self.samples.iter().position(|sample| sample.server == from)
        {
            self.samples.remove(oldest);
        }
        if settings.mode == Mode::Cristian && known < kept {
            return self.ask(moment, out);
        }
        let best = self.best();
        if settings.mode == Mode::Cristian {
            self.samples.clear();
            self.asked = None;
        }
        if let Some((offset, delay)) = best {
            let within = Span(delay.max(0).unsigned_abs() / 2 + 1);
            self.set(offset, Some(within), moment, out);
        }
    }

    /// The fastest answer of each server, and of those the stretch that most of them share [7].
    fn best(&self) -> Option<(i64, i64)> {
        let mut fastest: Vec<Sample> = Vec::new();
        for sample in &self.samples {
            match fastest.iter_mut().find(|one| one.server == sample.server) {
                Some(one) if sample.delay < one.delay => *one = *sample,
                Some(_) => {}
                None => fastest.push(*sample),
            }
        }
        if let [one] = fastest.as_slice() {
            return Some((one.offset, one.delay));
        }
        let stretch = |one: &Sample| (one.offset - one.delay / 2, one.offset + one.delay / 2);
        let stretches: Vec<(i64, i64)> = fastest.iter().map(stretch).collect();
        let (low, high) = shared(&stretches)?;
        Some(((low + high).div_euclid(2), high - low))
    }
}

/// The stretch that most of these share, if more than half of them do (Marzullo).
pub(super) fn shared(stretches: &[(i64, i64)]) -> Option<(i64, i64)> {
    let inside = |at: i64| {
        let there = stretches
            .iter()
            .filter(|(low, high)| (*low..=*high).contains(&at));
        there.count()
    };
    let most = stretches.iter().map(|(low, _)| inside(*low)).max()?;
    if 2 * most <= stretches.len() {
        return None;
    }
    let begin = stretches.iter().map(|(low, _)| *low);
    let begin = begin.filter(|low| inside(*low) == most).min()?;
    let ends = stretches.iter().map(|(_, high)| *high);
    let end = ends
        .filter(|high| *high >= begin && inside(*high) == most)
        .min()?;
    Some((begin, end))
}

#[cfg(test)]
mod tests {
    use super::shared;

    #[test]
    fn most_servers_agree_on_a_stretch_or_nobody_is_believed() {
        assert_eq!(shared(&[(8, 12), (11, 13), (14, 15)]), Some((11, 12)));
        assert_eq!(shared(&[(8, 9), (11, 13), (14, 15)]), None);
        assert_eq!(shared(&[(0, 10)]), Some((0, 10)));
    }
}
