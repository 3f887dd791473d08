//! Chooses the instants of a strip. Each step of its account is one. Beats, phases and steps
//! compete for the rest.

use super::{Screenplay, Shot, subject};
use crate::narration::narrator::beats::SHORTCUT;
use crate::narration::narrator::passages::PASSAGE;
use crate::narration::narrator::steps::SKIP;
use crate::run::session::beginning;
use crate::run::sorting::sorted_by_key;
use crate::run::spotlight::Spotlight;
use crate::state::features::captions::narrator;
use crate::state::features::stories;
use crate::ui::Level;
use crate::visibility::Fact;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::account::Step;
use quorumscope_engine::model::schematic::Schematic;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_explain::outcome::story::{Ending, Part, Story};
use quorumscope_systems::{Presentation, overview};

/// The least and the greatest number of stills. An author's notes may add more.
const STILLS: (usize, usize) = (3, 6);
const MAX_UNUSUAL: usize = 2;
/// The steps of a system's default run in which its usual rules are looked for.
const USUAL_STEPS: u64 = 3_000;

/// What a still shows, the most telling first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    /// The first fault, repair or attack of its kind.
    Cause,
    /// The first detection or recovery.
    Reaction,
    /// A rule or a loss that the system's default run does not have.
    Unusual,
    /// The first wait.
    Wait,
    /// A later fault, detection or recovery.
    Beat,
    /// A declared phase, or a passage of a demo.
    Phase,
    /// What a node concludes.
    Decision,
    Step,
}

pub(super) type Candidate = (Rank, Shot);

impl Screenplay {
    /// The instants of the strip, each with its caption. The last is the outcome.
    #[must_use]
    pub fn stills(&self) -> Vec<Shot> {
        self.stills_up_to(STILLS.1)
    }

    /// Those of a strip with room for this many.
    pub(crate) fn stills_up_to(&self, most: usize) -> Vec<Shot> {
        let Some(end) = self.shots.last() else {
            return Vec::new();
        };
        let (mut chosen, end) = self.told(end);
        let is_demo = Presentation::of(&self.state.view.scenario).plays_whole();
        if self.account.as_ref().is_some_and(|own| own.concludes)
            && !is_demo
            && chosen.len() + 1 >= STILLS.0
        {
            // A written account is shown whole, and nothing comes between its steps.
            chosen.push(end);
            return chosen;
        }
        choose(&mut chosen, self.candidates(), &end, most - 1);
        // A run with few captions still has a beginning and a middle.
        for shot in [0, 2, 1, 3].map(|part| &self.shots[self.shots.len() * part / 4]) {
            if chosen.len() + 1 < STILLS.0
                && shot.at < end.at
                && !is_about_playback(shot)
                && chosen.iter().all(|other| other.at != shot.at)
            {
                chosen.push(shot.clone());
            }
        }
        chosen.push(end);
        in_order(chosen)
    }

    /// All that a still could show.
    pub(super) fn candidates(&self) -> Vec<Candidate> {
        [self.beats(), self.unusual_events(), self.steps()].concat()
    }

    /// The stills of the account's steps, and the last still: the point if that concludes the run
    /// or comes last, and else the inferred ending.
    fn told(&self, last: &Shot) -> (Vec<Shot>, Shot) {
        let mut end = Shot {
            caption: self.ending().into(),
            spotlight: Spotlight::default(),
            ..last.clone()
        };
        let Some(account) = &self.account else {
            return (Vec::new(), end);
        };
        let has_notes = !self.state.view.notes.is_empty();
        let still = |step: &Step| match has_notes {
            // An author's text stays as it is.
            true => Shot::of(step.at, &step.sentence),
            false => Shot {
                spotlight: subject::of_step(&self.state, step),
                ..Shot::of(step.at, &self.on_stage(&step.sentence))
            },
        };
        // A passage lasts, and playback has shown a better instant of it than its first.
        let steps = account.lead.iter().filter(|step| step.speed.is_none());
        let mut stills = Vec::from_iter(steps.map(still));
        let point = still(&account.point);
        if account.concludes || !has_notes && point.at >= end.at {
            end.at = end.at.max(point.at);
            end.told = end.at;
            end.caption = point.caption;
            end.spotlight = point.spotlight;
        } else {
            stills.push(point);
        }
        (stills, end)
    }

    /// The beats of all failures, whether or not playback got to them.
    fn beats(&self) -> Vec<Candidate> {
        let (view, mut all, mut seen) = (&self.state.view, Vec::new(), Vec::new());
        let delay = view.scenario.latency.sampled_mean();
        for story in stories::told(&self.state) {
            let fault = story
                .actions
                .first()
                .map(|index| view.scenario.script[*index].fault.name);
            let is_idle_attack = story.is_attack && story.ending == Some(Ending::Idle);
            // The action of an attack says more than its first beat.
            for beat in story
                .beats
                .iter()
                .filter(|beat| !story.is_attack || beat.part != Part::Fault)
                // An attack that keeps nobody waiting has no result before that of the run.
                .filter(|beat| !(is_idle_attack && beat.part == Part::Result))
            {
                let is_cause = matches!(beat.part, Part::Fault | Part::Return);
                let kind = (beat.part, fault.filter(|_| is_cause));
                let rank = match beat.part {
                    Part::Wait if seen.contains(&kind) => Rank::Step,
                    _ if seen.contains(&kind) => Rank::Beat,
                    // A fault that ends at once only arranges the first messages.
                    Part::Return if Span(story.start().0) < delay => continue,
                    _ if is_cause => Rank::Cause,
                    Part::Wait => Rank::Wait,
                    _ => Rank::Reaction,
                };
                seen.push(kind);
                // The messages of a beat are under way a little after its start.
                let (start, length) = (beat.during.start, beat.during.end.since(beat.during.start));
                let at = start + Span(length.min(delay).0 / 2);
                let says = view
                    .present
                    .names()
                    .sentence(&view.with_operations(&beat.after_title()));
                let caption = format!("{}: {says}", t(beat.part.title()));
                all.push((
                    rank,
                    Shot {
                        at,
                        over: Some(beat.during.end),
                        sentence: says.into(),
                        spotlight: subject::of_nodes(&beat.nodes),
                        ..Shot::of(start, &caption)
                    },
                ));
            }
        }
        all
    }

    /// The first treason, and the first use of each rule that sets this run apart.
    fn unusual_events(&self) -> Vec<Candidate> {
        // A story with a detection tells its own mechanism, so it needs only the declared rules.
        let mut beats = stories::told(&self.state)
            .iter()
            .flat_map(|story| &story.beats);
        let only_declared = beats.any(|beat| beat.part == Part::Detection);
        let (state, scenario) = (&self.state, &self.state.view.scenario);
        if !state.ui.allows(Fact::GlobalState) || scenario.spec.is_programmable() {
            return Vec::new();
        }
        let is_declared = |rule| {
            let mut names = overview(scenario.spec.name)
                .briefs
                .iter()
                .flat_map(|brief| brief.names);
            names.any(|name| name.strip_prefix("rule:") == Some(rule))
        };
        let name = |event: &Event| match event.kind {
            // A traitor's rules describe the correct program that it pretends to run.
            EventKind::RuleApplied(..) if scenario.behaviour_of(event.node, event.at).is_some() => {
                None
            }
            EventKind::RuleApplied(rule, _) if !only_declared || is_declared(rule.name) => {
                Some((Rank::Unusual, rule.name))
            }
            EventKind::Dropped(_, reason) if !only_declared => Some((Rank::Unusual, reason.name())),
            EventKind::ActionStarted(index) => Some((
                Rank::Cause,
                scenario
                    .script
                    .get(index as usize)?
                    .args
                    .name("behaviour")?,
            )),
            _ => None,
        };
        let usual = beginning(&Scenario::of(scenario.spec), USUAL_STEPS);
        let mut seen = Vec::new();
        let mut first_use = |event: &Event| {
            let new = name(event).filter(|name| !seen.contains(name))?;
            seen.push(new);
            Some(new.0)
        };
        for event in &usual.event_log().events {
            first_use(event);
        }
        state.view.reader.event_log(|log| {
            Vec::from_iter(log.events.iter().filter_map(|event| {
                let (rank, line) = (
                    first_use(event)?,
                    narrator(state, log).narrate(event, Level::Paper)?,
                );
                let shot = Shot {
                    spotlight: subject::of_events([event], scenario),
                    ..Shot::of(event.at, &self.on_stage(&line.text))
                };
                Some((rank, shot))
            }))
        })
    }

    /// The first caption of each phase and of each topic, from the middle of its time. Those after a
    /// fault take precedence.
    fn steps(&self) -> Vec<Candidate> {
        let mut all: Vec<Candidate> = Vec::new();
        let mut has_rival = false;
        let fault = stories::told(&self.state)
            .first()
            .map_or(Time::ZERO, Story::start);
        let (before, after) = self
            .shots
            .split_at(self.shots.partition_point(|shot| shot.at < fault));
        for shots in [after, before]
            .into_iter()
            .flat_map(|part| part.chunk_by(|one, other| one.caption == other.caption))
        {
            let is_new_phase = |shot: &Shot| {
                (all.iter()).all(|(rank, other)| *rank != Rank::Phase || other.phase != shot.phase)
            };
            let later = &shots[shots.len() / 2..];
            // Where a job's tasks take turns, the middle of a passage may be in an earlier phase.
            let is_passage = matches!(later[0].topic, Some((PASSAGE, ..))) && self.is_job();
            let in_own_phase = later.iter().find(|shot| is_passage && is_new_phase(shot));
            let shot = in_own_phase.unwrap_or(&later[0]);
            let is_new_phase = is_new_phase(shot);
            // Later steps may speak of the second proposal, so that is told too.
            if !has_rival && shot.rivals(all.iter().map(|(_, other)| other)) {
                has_rival = true;
                all.push((Rank::Unusual, shot.clone()));
                continue;
            }
            let Some((class, ..)) = shot
                .topic
                .filter(|_| all.iter().all(|(_, other)| other.topic != shot.topic))
            else {
                continue;
            };
            let is_jump = |(_, other): &Candidate| other.jumps_to(shot) || shot.jumps_to(other);
            if all.iter().any(is_jump) {
                continue;
            }
            let rank = match class {
                // Beats and the ending tell these.
                "action:" | "lifted:" | "violation:" => continue,
                _ if self.tells_attack(shot) => Rank::Reaction,
                _ if shot.phase.map_or(class == PASSAGE, |_| is_new_phase) => Rank::Phase,
                "rule:" | "stage:" | "event:" => Rank::Decision,
                _ => Rank::Step,
            };
            let mut still = shot.clone();
            // A figure's shots know their own end, and it plays them up to that.
            if rank == Rank::Phase && shot.phase.is_some() && shot.over.is_none() && self.is_job() {
                still.at = self.end_of_phase(shot);
                still.told = still.at;
            }
            all.push((rank, still));
        }
        // The end of the last phase is the outcome, and a lesser step must not take its place.
        let is_phase = |(rank, _): &Candidate| *rank == Rank::Phase;
        if all.iter().filter(|step| is_phase(step)).count() >= STILLS.1 - 1 {
            all.retain(is_phase);
        }
        all
    }

    /// Whether a shot tells what traitors do to a phase, in place of that phase's own caption.
    fn tells_attack(&self, shot: &Shot) -> bool {
        let scenario = &self.state.view.scenario;
        let mut own = overview(scenario.spec.name).briefs.iter();
        shot.topic.is_some_and(|(class, template, _)| {
            class == scenario.spec.name
                && scenario.byzantine_by(shot.at).next().is_some()
                && own.all(|brief| brief.says != template)
        })
    }

    /// Whether the stage is a job's data flow. That shows what a phase has produced, and so is
    /// complete only at the phase's end; other stages show a phase by its messages in flight.
    pub(super) fn is_job(&self) -> bool {
        let schematic = self.state.view.scenario.spec.extensions().schematic;
        matches!(schematic, Some(Schematic::Job(_)))
    }

    /// When a shot's phase has ended, or the last shot before a fault that interrupts it. Phases
    /// alternate where tasks take turns, so only the job's last phase closes the search.
    fn end_of_phase(&self, shot: &Shot) -> Time {
        let faults = stories::told(&self.state).iter().map(Story::start);
        let fault = faults.filter(|start| *start > shot.at).min();
        let last = self.state.view.phases.last().map(|state| state.phase.title);
        let (mut end, mut previous) = (shot.at, shot);
        for later in self.shots.iter().filter(|other| other.at > shot.at) {
            if fault.is_some_and(|start| later.at >= start) {
                break;
            }
            if previous.phase == shot.phase {
                end = later.at;
            }
            if later.phase != shot.phase && [later.phase, shot.phase].contains(&last) {
                break;
            }
            previous = later;
        }
        end
    }
}

/// Sorts stills by the times that they print. Each shows an instant a little after that time, but
/// none after the next still's.
fn in_order(stills: Vec<Shot>) -> Vec<Shot> {
    let mut sorted = sorted_by_key(stills, |shot| shot.told.0);
    let mut next = Time::NEVER;
    for shot in sorted.iter_mut().rev() {
        shot.at = shot.at.min(next);
        next = shot.at;
    }
    sorted
}

/// Adds the most telling candidates before the `end`, until there are `most`.
pub(super) fn choose(chosen: &mut Vec<Shot>, mut all: Vec<Candidate>, end: &Shot, most: usize) {
    all.retain_mut(|(rank, shot)| {
        // A fault may decide the run at once, and must still be named.
        let is_in_time = shot.at < end.at || *rank == Rank::Cause && shot.told <= end.at;
        shot.at = shot.at.min(end.at);
        is_in_time && !is_about_playback(shot) && shot.caption != end.caption
    });
    for rivals in
        sorted_by_key(all, |(rank, _)| *rank as u64).chunk_by(|one, other| one.0 == other.0)
    {
        let room = most.saturating_sub(chosen.len());
        let (count, room) = match rivals[0].0 {
            Rank::Unusual => (rivals.len(), room.min(MAX_UNUSUAL)),
            // The outcome shows the end of the last phase, so that one gives way first.
            Rank::Phase if rivals.len() > room => (rivals.len() - 1, room),
            _ => (rivals.len(), room),
        };
        for index in spread(count, room) {
            let (rank, shot) = &rivals[index];
            let is_new = |other: &Shot| {
                other.caption != shot.caption && (other.told != shot.told || *rank == Rank::Cause)
            };
            if chosen.iter().all(is_new) {
                chosen.push(shot.clone());
            }
        }
    }
}

/// Whether a caption says only that playback hurries, which a still cannot show.
pub(super) fn is_about_playback(shot: &Shot) -> bool {
    [Some(SHORTCUT), Some(SKIP)].contains(&shot.topic)
}

/// At most `room` of `count` indices, evenly apart from the first to the last.
fn spread(count: usize, room: usize) -> impl Iterator<Item = usize> {
    let taken = count.min(room);
    (0..taken).map(move |index| index * (count - 1) / (taken - 1).max(1))
}
