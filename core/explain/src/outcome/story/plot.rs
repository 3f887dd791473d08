//! Chooses the events that a story tells, and assembles them into beats.
//!
//! The input is the list of *marks* that `watch` has noted: the events for which the system has a
//! *cue*, a declared sentence. Marks of one cue that occur together form a *wave*, such as the
//! timeouts of all backups. Only waves that the faults have caused count, which a comparison with
//! the run without faults shows.
//!
//! `Plot::told` picks a few of those waves, and `Plot::tell` places them between the fault and the
//! ending.

use super::beats::Beats;
use super::ending::State;
use super::watch::{self, Mark, Onset, Seen};
use super::whole::Whole;
use super::{About, Beat, BeatRole, Story, StoryEnding, words};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::cue::{Cue, CueRole, Sign};
use quorumscope_engine::fault::{Family, names};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::issued_requests;

/// The maximum number of waves that a story tells, apart from waits, its fault and its ending.
const MAX_WAVES: usize = 6;
/// A response follows from a retry if it comes within this many message delays.
const RESPONSE_DELAYS: u64 = 10;

/// The marks of one cue that come together, such as the timeouts of all backups.
pub(super) struct CueWave<'a> {
    pub(super) cue: &'a Cue,
    pub(super) first: &'a Mark,
    pub(super) nodes: Vec<NodeId>,
    /// The mark of each node in `nodes`.
    marks: Vec<&'a Mark>,
    /// Whether the story has told this cue already.
    pub(super) is_again: bool,
}

impl CueWave<'_> {
    /// Returns whether the wave's nodes do something that they would not do otherwise. Missing a
    /// message is no reaction, since a round ends anyway.
    pub(super) fn is_reaction(&self) -> bool {
        self.cue.sign != Sign::Misses
    }

    /// Returns when the wave's last node acts.
    pub(super) fn end(&self) -> Time {
        self.marks
            .iter()
            .map(|mark| mark.at)
            .fold(self.first.at, Time::max)
    }

    /// Returns the time of the last mark within `jitter` of the first. Those nodes count as acting
    /// together.
    fn start(&self, jitter: Span) -> Time {
        let times = self.marks.iter().map(|mark| mark.at);
        let together = times.filter(|time| *time <= self.first.at + jitter);
        together.max().unwrap_or(self.first.at)
    }

    /// Returns the nodes that have acted by `at`.
    fn nodes_by(&self, at: Time) -> Vec<NodeId> {
        let acted = self.marks.iter().filter(|mark| mark.at <= at);
        acted.map(|mark| mark.node).collect()
    }
}

/// A story that is being assembled.
pub(super) struct Plot<'a> {
    pub(super) run: &'a Seen,
    /// The run without any fault.
    pub(super) calm: &'a Seen,
    pub(super) whole: &'a Whole<'a>,
    pub(super) cues: &'a [Cue],
    pub(super) onset: &'a Onset,
    /// When the next story begins.
    pub(super) next: Time,
    pub(super) delay: Span,
    /// The nodes that fail or return.
    pub(super) subjects: Vec<NodeId>,
    /// Every wave that the faults have caused.
    pub(super) waves: Vec<CueWave<'a>>,
}

impl<'a> Plot<'a> {
    /// Begins the story of the onset at `index`. Returns `None` for any random crash or repair but
    /// the first of each.
    pub(super) fn new(
        [run, calm]: [&'a Seen; 2],
        whole: &'a Whole<'a>,
        index: usize,
        cues: &'a [Cue],
    ) -> Option<Self> {
        let onset = &run.onsets[index];
        let scenario = run.world.scenario();
        // Returns `Some` for an onset without a script action, with a flag that says whether it is
        // a repair.
        let random = |onset: &Onset| {
            let first = onset
                .changes
                .first()
                .filter(|change| change.action.is_none());
            first.map(|change| change.is_repair)
        };
        let earlier = &run.onsets[..index];
        if random(onset).is_some() && earlier.iter().any(|other| random(other) == random(onset)) {
            return None;
        }
        let mut plot = Self {
            run,
            calm,
            whole,
            cues,
            onset,
            next: run
                .onsets
                .get(index + 1)
                .map_or(Time::NEVER, |onset| onset.at),
            delay: watch::delay(scenario),
            subjects: words::subjects(scenario, &onset.changes),
            waves: Vec::new(),
        };
        plot.waves = plot.find_waves();
        Some(plot)
    }

    pub(super) fn scenario(&self) -> &'a Scenario {
        self.run.world.scenario()
    }

    /// Returns whether the story begins with repairs alone.
    pub(super) fn is_repair(&self) -> bool {
        self.onset.changes.iter().all(|change| change.is_repair)
    }

    /// Returns the marks of `seen` that fall within this story's time.
    fn marks(&self, seen: &'a Seen) -> &'a [Mark] {
        let index = |time| seen.marks.partition_point(|mark| mark.at < time);
        &seen.marks[index(self.onset.at)..index(self.next)]
    }

    /// Groups the marks that the faults have caused into waves. A cue counts as caused by the
    /// faults if it occurs more often than without them.
    fn find_waves(&self) -> Vec<CueWave<'a>> {
        let marks = self.marks(self.run);
        let baseline_marks = self.marks(self.calm);
        let is_caused = Vec::from_iter((0..self.cues.len()).map(|cue| {
            let count = |marks: &[Mark]| marks.iter().filter(|mark| mark.cue == cue).count();
            count(marks) > count(baseline_marks)
        }));
        // A mark that the run without faults has at the same instant and node is not caused by
        // them.
        let is_usual = |mark: &Mark| {
            let later =
                &baseline_marks[baseline_marks.partition_point(|other| other.at < mark.at)..];
            let mut same_instant = later.iter().take_while(|other| other.at == mark.at);
            same_instant.any(|other| (other.cue, other.node) == (mark.cue, mark.node))
        };
        // A mark joins a matching wave that began less than one message delay earlier, or else
        // starts a new wave.
        let mut waves: Vec<CueWave<'a>> = Vec::new();
        for mark in marks
            .iter()
            .filter(|mark| is_caused[mark.cue] && !is_usual(mark))
        {
            let recent = waves.iter_mut().rev();
            let mut recent = recent.take_while(|wave| mark.at.since(wave.first.at) < self.delay);
            // A single sentence must be true of all nodes of a wave, so their marks must agree on
            // what it names.
            let names_round = self.cues[mark.cue].caption.contains("{round}");
            let key = |mark: &Mark| (mark.cue, mark.other, names_round.then_some(mark.label.view));
            match recent.find(|wave| key(wave.first) == key(mark)) {
                Some(wave) if wave.nodes.contains(&mark.node) => {}
                Some(wave) => {
                    let place = wave.nodes.partition_point(|node| *node < mark.node);
                    wave.nodes.insert(place, mark.node);
                    wave.marks.insert(place, mark);
                }
                None => waves.push(CueWave {
                    cue: &self.cues[mark.cue],
                    first: mark,
                    nodes: vec![mark.node],
                    marks: vec![mark],
                    is_again: false,
                }),
            }
        }
        // Where a cue concerns the story's own nodes, its waves about others belong to other faults.
        let is_own = |wave: &CueWave<'_>| {
            wave.first
                .other
                .is_some_and(|node| self.subjects.contains(&node))
        };
        let mut concerns_subjects = vec![false; self.cues.len()];
        for wave in &waves {
            concerns_subjects[wave.first.cue] |= is_own(wave);
        }
        let violation = self.whole.violation.map(|violation| violation.witness.at);
        waves.retain(|wave| {
            is_own(wave) || !concerns_subjects[wave.first.cue] || violation == Some(wave.first.at)
        });
        waves
    }

    /// Chooses the waves to tell.
    ///
    /// Each cue is told once, and a client's retry once more if it gets the response after a
    /// recovery. After the work is `done`, only a suspicion of the story's nodes counts, together
    /// with the repairs that it sets off.
    fn told(&self, done: Time, ending: Option<StoryEnding>) -> Vec<CueWave<'a>> {
        let has_major = |role| {
            let mut waves = self.waves.iter().take_while(|wave| wave.first.at <= done);
            waves.any(|wave| wave.cue.role == role && !wave.cue.is_minor)
        };
        let has_major_detection = has_major(CueRole::Detection);
        let has_major_recovery = has_major(CueRole::Recovery);
        let is_stalled = matches!(ending, Some(StoryEnding::NoQuorum | StoryEnding::Blocked));
        let mut told: Vec<CueWave<'a>> = Vec::new();
        for (index, wave) in self.waves.iter().enumerate() {
            let Mark {
                at, node, other, ..
            } = wave.first;
            let cue = wave.cue;
            let times_told = told
                .iter()
                .filter(|earlier| earlier.first.cue == wave.first.cue)
                .count();
            let has_recovered = has_recovery(&told);
            let follows_closely = told
                .last()
                .is_some_and(|last| at.since(last.first.at) < self.delay);
            let is_chosen = match cue.role {
                // Without a quorum, the first timeout shows that nothing helps.
                _ if ending == Some(StoryEnding::NoQuorum) => {
                    told.is_empty()
                        && cue.role == CueRole::Detection
                        && !(cue.is_minor && has_major_detection)
                }
                CueRole::Detection if *at > done => {
                    times_told == 0 && other.is_some_and(|suspect| self.subjects.contains(&suspect))
                }
                CueRole::Detection
                    if has_recovered && self.scenario().membership.is_client(*node) =>
                {
                    self.leads_to(index, done)
                }
                CueRole::Detection if times_told == 0 => !(cue.is_minor && has_major_detection),
                CueRole::Detection => {
                    // Another node, or another slot, may time out in the round that was told.
                    let is_told_round = |other: &CueWave<'_>| {
                        other.first.cue == wave.first.cue
                            && other.first.label.view >= wave.first.label.view
                    };
                    let repeats_round =
                        cue.again.contains("{round}") && told.iter().any(is_told_round);
                    // A detection is told a second time only if its cue has words for a repeat.
                    times_told == 1
                        && !is_stalled
                        && !has_recovered
                        && !cue.again.is_empty()
                        && !repeats_round
                }
                _ if times_told > 0 => false,
                CueRole::Setback => *at <= done && !is_stalled && self.is_setback(index),
                _ if cue.is_minor
                    && !is_stalled
                    && self
                        .onset
                        .laggard
                        .is_some_and(|laggard| laggard.1 >= Some(*at)) =>
                {
                    true
                }
                _ if cue.is_minor => !has_major_recovery && self.leads_to(index, done),
                _ => *at <= done || follows_closely || self.is_repair() && other.is_some(),
            };
            if is_chosen && told.len() < MAX_WAVES {
                told.push(CueWave {
                    nodes: wave.nodes.clone(),
                    marks: wave.marks.clone(),
                    is_again: times_told > 0 && !has_recovered,
                    ..*wave
                });
            }
        }
        told
    }

    /// Returns whether the wave at `index` comes shortly before the work is `done`, and is the last
    /// at its node until then.
    fn leads_to(&self, index: usize, done: Time) -> bool {
        let mark = self.waves[index].first;
        let mut later = self.waves[index + 1..].iter().map(|wave| wave.first);
        (mark.at..=mark.at + self.delay.times(RESPONSE_DELAYS)).contains(&done)
            && !later.any(|next| next.at <= done && next.node == mark.node)
    }

    /// Returns whether a wave's round gets no leader, and a server times out before anything is
    /// repaired.
    fn is_setback(&self, index: usize) -> bool {
        let round = self.waves[index].first.label.view;
        if self.run.succession.led.contains(&round) {
            return false;
        }
        let usurper = self.run.succession.usurper(round);
        let mut later = self.waves[index..].iter().filter(|wave| {
            wave.cue.role != CueRole::Setback
                && !self.scenario().membership.is_client(wave.first.node)
        });
        later.next().is_some_and(|next| {
            next.cue.role == CueRole::Detection
                && usurper.is_none_or(|turn| turn.at <= next.first.at)
        })
    }

    /// Returns the time since which the node of a detection has waited.
    fn waited_since(&self, mark: &Mark) -> Option<Time> {
        let Mark { node, at, .. } = *mark;
        if self.cues[mark.cue].sign == Sign::Suspects {
            return Some(self.onset.at.max(mark.heard));
        }
        let (set, _) = mark.timer.as_ref()?;
        // A client may keep the deadlines of all its requests on one timer.
        let open = issued_requests(&*self.run.world).filter(|request| {
            request.op.client == node
                && request.at < at
                && request.end().is_none_or(|end| end >= at)
        });
        Some(open.map(|request| request.at).min().unwrap_or(*set))
    }

    /// Assembles the story. `state` describes the run at the end of the story's time.
    pub(super) fn tell(&self, state: &State) -> Story {
        let scenario = self.scenario();
        let changes = &self.onset.changes;
        // Decide how the work ends, and which waves lead there.
        let finale = self.finale(state);
        let mut told = self.told(finale.served, finale.ending);
        // Other clients' timeouts after a failure only repeat it.
        if finale.ending == Some(StoryEnding::Failed) {
            told.retain(|wave| {
                wave.first.at <= finale.done
                    || wave.cue.role == CueRole::Recovery
                    || wave.first.other.is_some()
            });
        }
        // The whole run may end worse than the work that this story follows.
        let (worse, last_beat) = self.worse_than(finale.ending, state).unzip();
        let mut closing = self.closing(&finale, state, &told);
        if let Some(beat) = self.step_down(&told) {
            let place = closing.partition_point(|other| other.during.start <= beat.during.start);
            closing.insert(place, beat);
        }
        // A story ends on its violation, and the step that commits it is no recovery.
        if worse == Some(StoryEnding::Violated) {
            told.retain(|wave| {
                !self.is_violated_by(wave.first.at)
                    || wave.cue.role == CueRole::Detection
                        && !self.is_violated_by(Time(wave.first.at.0.saturating_sub(1)))
            });
            closing.retain(|beat| !self.is_violated_by(beat.during.start));
        }
        // If an attack lets the work go on, the story follows the deceived nodes instead.
        let actions = Vec::from_iter(changes.iter().filter_map(|change| change.action));
        let is_attack = |number: &usize| scenario.script[*number].fault.family == Family::Byzantine;
        let is_attack = !actions.is_empty() && actions.iter().all(is_attack);
        let is_served = matches!(
            worse.or(finale.ending),
            None | Some(StoryEnding::OnTime | StoryEnding::Late(_))
        );
        let dissent = (is_attack && is_served).then(|| self.dissent()).flatten();
        let has_dissent = dissent.is_some();
        let beats = match dissent {
            Some(beats) => self.beats(&[], beats, None, None, state),
            None => self.beats(&told, closing, last_beat, finale.ending, state),
        };
        Story {
            is_attack,
            has_dissent,
            actions,
            cause: self.cause(),
            lacks_quorum: state.lacks_quorum(),
            beats,
            ending: worse.or(finale.ending),
            is_masked: self.is_masked(&finale, state),
            means: told
                .iter()
                .map(|wave| wave.cue.means)
                .find(|means| !means.is_empty()),
            noticed: (told
                .iter()
                .filter(|wave| wave.cue.role == CueRole::Detection))
            .flat_map(|wave| &wave.marks)
            .filter(|mark| !self.subjects.contains(&mark.node))
            .map(|mark| mark.at)
            .min(),
        }
    }

    /// Returns the beat of the story's faults or repairs, unless they only make nodes Byzantine.
    fn cause(&self) -> Option<Beat> {
        let scenario = self.scenario();
        let &Onset { at, leader, .. } = self.onset;
        let mut changes = self.onset.changes.clone();
        changes.retain(|change| {
            (change.action).is_none_or(|index| scenario.script[index].fault.name != names::CORRUPT)
        });
        let role = if changes.first()?.is_repair {
            BeatRole::Return
        } else {
            BeatRole::Fault
        };
        let sentence = words::onset(scenario, &changes, leader);
        Some(Beat::new(
            role,
            at..at + self.delay,
            sentence,
            words::subjects(scenario, &changes),
        ))
    }

    /// Returns all beats of the story: the fault, then the `told` waves and the `closing` beats in
    /// order of time, and finally the beat of a `worse` ending.
    fn beats(
        &self,
        told: &[CueWave<'_>],
        closing: Vec<Beat>,
        worse: Option<Beat>,
        ending: Option<StoryEnding>,
        state: &State,
    ) -> Vec<Beat> {
        let mut beats = Beats {
            all: Vec::new(),
            delay: self.delay,
        };
        let role = if self.is_repair() {
            BeatRole::Return
        } else {
            BeatRole::Fault
        };
        let sentence = words::onset(self.scenario(), &self.onset.changes, self.onset.leader);
        beats.add(role, self.onset.at, sentence, &self.subjects);
        // Merge the waves and the closing beats in order of time.
        let mut closing = closing.into_iter().peekable();
        for (index, wave) in told.iter().enumerate() {
            while let Some(beat) = closing.next_if(|beat| beat.during.start < wave.first.at) {
                beats.insert(beat);
            }
            // Playback pauses on the last beat, so that beat waits until all of its nodes have
            // acted.
            let is_last = index + 1 == told.len() && closing.peek().is_none() && worse.is_none();
            let at = if is_last {
                wave.end()
            } else {
                wave.start(Span(self.delay.0 / 4))
            };
            self.add_wave(&mut beats, wave, at, has_recovery(&told[..index]));
        }
        let ends_on_wave = closing.peek().is_none();
        closing.for_each(|beat| beats.insert(beat));
        // Append a note to the last beat: that the suspected node was alive, or else how long the
        // reaction took.
        let suspect_note = self.living_suspect(told, state);
        let last = beats.all.last_mut().filter(|_| ending.is_some());
        if let Some(last) =
            last.filter(|beat| !matches!(beat.part, BeatRole::Fault | BeatRole::Return))
        {
            let wave = told
                .last()
                .filter(|_| ends_on_wave && worse.is_none() && !self.is_repair());
            // After an earlier fault, the time may be due to that one.
            let is_first_story = self.run.onsets[0].at == self.onset.at;
            let is_own = |node: NodeId| self.subjects.contains(&node);
            let wave = wave.filter(|wave| is_first_story || wave.first.other.is_some_and(is_own));
            let note = suspect_note.or_else(|| Some(words::took(wave?.end().since(self.onset.at))));
            last.sentence.extend(note.map(|note| format!(" {note}")));
        }
        let last_beat = worse.or_else(|| self.summary(beats.all.last()?, ending?));
        last_beat.into_iter().for_each(|beat| beats.insert(beat));
        beats.until(self.next)
    }

    /// Returns the beat for the wait that a wave ends. The beat names only nodes that wait
    /// throughout.
    fn wait(&self, wave: &CueWave<'_>) -> Option<Beat> {
        let at = wave.first.at;
        let since = self
            .waited_since(wave.first)
            .filter(|_| !wave.cue.waits.is_empty())?;
        // The message that starts a wait is seen first, unless the wait is as short as that.
        let start = (since + self.delay).min(Time(at.0.saturating_sub(self.delay.0 / 2)));
        let waiting = (wave.marks.iter()).filter(|mark| {
            self.waited_since(mark)
                .is_some_and(|waiting_since| waiting_since <= start)
        });
        let mut waiting_nodes = Vec::from_iter(waiting.map(|mark| mark.node));
        // Others whose timer runs may be waiting for another node than the suspect.
        if let Some((_, peers)) = wave
            .first
            .timer
            .as_ref()
            .filter(|_| wave.first.other.is_none())
            && since + self.delay == start
            && peers.len() > waiting_nodes.len()
        {
            waiting_nodes.clone_from(peers);
        }
        let has_replies = wave.marks.iter().any(|mark| mark.has_replies);
        let template = if has_replies && !wave.cue.waits_for_more.is_empty() {
            wave.cue.waits_for_more
        } else {
            wave.cue.waits
        };
        (!waiting_nodes.is_empty()).then(|| {
            Beat::new(
                BeatRole::Wait,
                since + self.delay..at,
                words::cue(&*self.run.world, template, wave.first, &waiting_nodes),
                waiting_nodes,
            )
        })
    }

    /// Adds the beat of a wave at `at`, after the wait that the wave ends. Once the system
    /// `has_recovered`, a client's timeout is a retry, and counts as part of the recovery.
    fn add_wave(&self, beats: &mut Beats, wave: &CueWave<'_>, at: Time, has_recovered: bool) {
        let world = &*self.run.world;
        if let Some(usurpation) = self.usurpation(wave) {
            return beats.insert(usurpation);
        }
        if let Some(wait) = self.wait(wave) {
            beats.insert(wait);
        }
        let is_retry = has_recovered && self.scenario().membership.is_client(wave.first.node);
        let role = match wave.cue.role {
            CueRole::Detection if !is_retry => BeatRole::Detection,
            CueRole::Setback => BeatRole::NoRecovery,
            _ => BeatRole::Recovery,
        };
        let template = if wave.is_again {
            wave.cue.again
        } else {
            wave.cue.caption
        };
        // Adding the beat may delay its start. The sentence is therefore filled in afterwards, for
        // the nodes that have acted by then.
        beats.add(role, at, String::new(), &[]);
        if let Some(beat) = beats.all.last_mut() {
            beat.nodes = wave.nodes_by(beat.during.start);
            beat.sentence = words::cue(world, template, wave.first, &beat.nodes);
            if wave.cue.sign == Sign::Leader {
                beat.about = About::Leader(wave.first.label.view);
            }
        }
    }

    /// Returns a sentence which says that the node that others have timed out on was running all
    /// the time, if that is so.
    fn living_suspect(&self, told: &[CueWave<'_>], state: &State) -> Option<String> {
        let [node] = self.subjects[..] else {
            return None;
        };
        let blames = |wave: &CueWave<'_>| {
            wave.cue.role == CueRole::Detection
                && wave.is_reaction()
                && !wave.nodes.contains(&node)
                && wave.first.other.is_none_or(|other| other == node)
        };
        let change = self.onset.changes.iter().find(|change| !change.is_repair)?;
        let action = &self.scenario().script[change.action?];
        let is_only_absentee =
            (state.roll.as_ref()).is_none_or(|roll| roll.answering() + 1 >= roll.members.len());
        (state.running.contains(&node) && is_only_absentee && told.iter().any(blames))
            .then(|| words::was_alive(self.scenario(), action, node))?
    }
}

fn has_recovery(waves: &[CueWave<'_>]) -> bool {
    waves
        .iter()
        .any(|wave| wave.cue.role == CueRole::Recovery && !wave.cue.is_minor)
}
