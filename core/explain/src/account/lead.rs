//! Chooses the inferred steps that lead up to the point (the last step) of an account.
//!
//! The causes (faults and changes of leader) and the system's declared episodes are always
//! included. The beats of the faults' stories and the protocol's own steps compete for the
//! remaining room, in the order of their `Rank`.
//!
//! After a fault, the protocol's usual steps serve only to fill a short account. The steps used are
//! the first after the fault, and those just before the point.

use super::recording::Recording;
use super::{causes, passages, protocol};
use crate::outcome;
use crate::outcome::measure::faults;
use crate::outcome::story::{About, Beat, BeatRole, Story};
use quorumscope_engine::base::sorted::sorted_by_key;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::account::{Account, AccountStep, PointSource};
use quorumscope_engine::declarations::demo;
use quorumscope_engine::fault::ActionKind;
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices::pause;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

/// The maximum number of steps before the point. The limit grows if the causes leave no room for
/// `MIN_REACTIONS` further steps.
const MAX_STEPS: usize = 6;
const MIN_REACTIONS: usize = 2;
/// The length up to which the protocol's usual steps fill the account of a fault. Single events
/// fill any account up to one step fewer.
const MIN_STEPS: usize = 4;
/// The maximum number of steps of rank `Deviation`. `MAX_UNUSUAL` is the same limit for `Unusual`.
const MAX_DEVIATIONS: usize = 3;
const MAX_UNUSUAL: usize = 2;

/// The kind of a candidate step. More informative kinds come first, and are chosen first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    /// The first detection, recovery or stall.
    Reaction,
    /// What traitors do, or a phase that goes another way than usual.
    Deviation,
    /// A load spike, a forced timeout or the like.
    Stress,
    /// A rule or a loss that the system's default run does not have.
    Unusual,
    /// The first wait.
    Wait,
    /// A later beat.
    Beat,
    /// A declared phase, or a passage of a demo.
    Phase,
    /// An event with a declared caption.
    Brief,
    /// A rule that a node applies, or a stage that it reaches.
    Rule,
    Event,
}

pub(super) type Candidate = (Rank, AccountStep);

/// Returns the steps of a recorded run that come before the point of its account, in order of time.
pub(super) async fn lead_steps(
    run: &Recording,
    stories: &[Story],
    Account { point, source, .. }: &Account,
    added: Option<usize>,
) -> Vec<AccountStep> {
    let world = &*run.world;
    let demo = demo::find_demo(world.scenario());
    // A fault without any effect says nothing, unless an author or the reader has chosen it.
    let begun = faults(world);
    let has_effect = |story: &&Story| {
        let is_idle = |index: &usize| {
            let fault = begun.iter().find(|fault| fault.indices.contains(index));
            fault.is_some_and(|fault| !fault.has_acted) && added != Some(*index)
        };
        let is_chosen = *source != PointSource::Inferred || story.actions.is_empty();
        is_chosen || story.is_attack || !story.actions.iter().all(is_idle)
    };
    let stories = &Vec::from_iter(stories.iter().filter(has_effect).cloned());
    // Begin with the steps that are always included: faults, episodes and changes of leader.
    let mut chosen = causes::faults_so_far(world, stories, added, demo.is_none());
    let first_cause = chosen.iter().map(|step| step.at).min();
    let changes = outcome::changes_of_leader(world).await;
    let episodes = episodes(run, point);
    chosen.extend_from_slice(&episodes);
    chosen.extend(causes::successions(world, stories, &changes));
    let max_steps = MAX_STEPS.max(chosen.len() + MIN_REACTIONS);
    // A demo fills the remaining room with its own passages.
    if let Some(demo) = demo {
        let candidates = passages::candidates(demo.account.steps, world, stories, added).await;
        choose(&mut chosen, candidates, point, max_steps);
        return in_order(chosen);
    }
    pause().await;
    let mut candidates = protocol::candidates(run, stories, first_cause.unwrap_or_default());
    // Without requests, an inferred point is the result of the last story.
    let tells_results = world.scenario().clients() == 0 && *source != PointSource::Inferred;
    candidates.extend(beats(world, stories, !changes.is_empty(), tells_results));
    candidates.extend(stresses(world, first_cause.unwrap_or_default()));
    candidates.retain(|(_, step)| episodes.iter().all(|candidate| candidate.at != step.at));
    // Set the weaker candidates aside, so that the reactions to faults are chosen first.
    let events = Vec::from_iter(candidates.extract_if(.., |(rank, _)| *rank == Rank::Event));
    let usual = Vec::from_iter(candidates.extract_if(.., |(rank, _)| *rank >= Rank::Phase));
    choose(&mut chosen, candidates, point, max_steps);
    // Fill the remaining room with the protocol's usual steps.
    let has_phases = !registry::system(world.scenario().spec.name)
        .phases()
        .is_empty();
    match first_cause {
        Some(since) => fill(&mut chosen, usual, protocol::latest(run, since), point),
        None => {
            let phase_count = usual
                .iter()
                .filter(|(rank, _)| *rank == Rank::Phase)
                .count();
            // A lesser step must not stand between the phases of a whole request or job.
            let lowest_rank = if phase_count >= MIN_STEPS {
                Rank::Phase
            } else {
                Rank::Rule
            };
            let candidate = usual.into_iter().filter(|(rank, _)| *rank <= lowest_rank);
            choose(&mut chosen, candidate.collect(), point, max_steps);
        }
    }
    // Single events tell a story only where nothing else goes on.
    let is_simple = first_cause.is_none() && world.scenario().clients() <= 1 && !has_phases;
    let max_steps = if is_simple { max_steps } else { MIN_STEPS - 1 };
    choose(&mut chosen, events, point, max_steps);
    in_order(chosen)
}

/// Returns the steps of the system's episodes that come before the point.
fn episodes(run: &Recording, point: &AccountStep) -> Vec<AccountStep> {
    let declared = registry::system(run.world.scenario().spec.name)
        .accounts()
        .iter();
    let episodes = declared.filter_map(|written| written.episode.filter(|_| run.is_whole));
    let steps = episodes.flat_map(|episode| episode(&*run.world));
    steps.filter(|step| step.at < point.at).collect()
}

/// Pads a short account of a fault. Adds the first of the `usual` steps, then the `latest` steps
/// that follow all others, and finally steps about rules.
fn fill(
    chosen: &mut Vec<AccountStep>,
    usual: Vec<Candidate>,
    latest: Vec<AccountStep>,
    point: &AccountStep,
) {
    let (rules, declared): (Vec<_>, Vec<_>) =
        usual.into_iter().partition(|(rank, _)| *rank == Rank::Rule);
    let has_phases = declared.iter().any(|(rank, _)| *rank == Rank::Phase);
    let first = declared.into_iter().min_by_key(|(_, step)| step.at);
    // After a later fault or repair, the latest phases would wrongly seem to continue the first
    // step.
    let is_stale = |(_, first): &Candidate| {
        has_phases
            && latest.len() >= MIN_STEPS - 1
            && chosen
                .iter()
                .any(|step| step.is_cause && step.at > first.at)
    };
    let first = first.filter(|first| !is_stale(first));
    choose(chosen, Vec::from_iter(first), point, MIN_STEPS);
    let non_causes = chosen.iter().filter(|step| !step.is_cause);
    let last_chosen_at = non_causes.clone().map(|step| step.at).max();
    // A single late step would seem to continue the first.
    let max_steps =
        (chosen.len() - non_causes.count() + MIN_STEPS - 1).clamp(MIN_STEPS, MAX_STEPS - 1);
    let later = latest
        .into_iter()
        .filter(|step| Some(step.at) > last_chosen_at);
    for step in later {
        choose(chosen, vec![(Rank::Brief, step)], point, max_steps);
    }
    if !has_phases {
        choose(chosen, rules, point, MIN_STEPS);
    }
}

/// Sorts steps by time. Within one instant, the causes come first.
fn in_order(steps: Vec<AccountStep>) -> Vec<AccountStep> {
    // The key's lowest bit breaks ties in time.
    sorted_by_key(steps, |step| 2 * step.at.0 + u64::from(!step.is_cause))
}

/// Converts a beat of a story to a step. The clearest instant is a little after the beat's start,
/// when its messages are under way.
pub(super) fn of_beat(beat: &Beat, world: &dyn World) -> AccountStep {
    let start = beat.during.start;
    let end = beat.during.end;
    let delay = world.scenario().latency.sampled_mean();
    let mut step = AccountStep::new(start, beat.sentence.clone());
    step.nodes.clone_from(&beat.nodes);
    step.title = Some(t(beat.part.title()).into());
    step.clearest = Some(start + Span(end.since(start).min(delay).0 / 2));
    step.end = Some(end);
    step
}

/// Returns the beats that follow the faults, as candidates.
///
/// If the run `has_changes` of leader, beats about new leaders are left out, because they are
/// already causes. `tells_results` says whether to include beats about the result of the work.
fn beats(
    world: &dyn World,
    stories: &[Story],
    has_changes: bool,
    tells_results: bool,
) -> Vec<Candidate> {
    let mut candidates = Vec::new();
    let mut seen_roles = Vec::new();
    let mut fault_count = 0;
    let delay = world.scenario().latency.sampled_mean();
    for story in stories {
        fault_count += usize::from(story.has(BeatRole::Fault));
        // Skip the first beat, which is the cause.
        for beat in story.beats.iter().skip(1) {
            let is_included = match beat.about {
                About::WholeRun => false,
                // After a second fault, a cost may be due to the earlier fault.
                About::Cost => fault_count == 1,
                About::Leader(_) => !has_changes,
                // A successful request says nothing about a traitor, who may act later.
                About::Work => !story.is_attack && (beat.part != BeatRole::Result || tells_results),
                // The point tells a violation that has just happened.
                About::Event if beat.part == BeatRole::Violation => {
                    beat.during.start + delay <= world.now()
                }
                About::Event => true,
            };
            if is_included && beat.during.start <= world.now() {
                // The first beat of each role ranks above the later ones, and only the first wait
                // is kept.
                let rank = match (beat.part, seen_roles.contains(&beat.part)) {
                    (BeatRole::Wait, true) => continue,
                    (BeatRole::Wait, false) => Rank::Wait,
                    (BeatRole::Result, _) | (_, true) => Rank::Beat,
                    (_, false) => Rank::Reaction,
                };
                seen_roles.push(beat.part);
                let mut step = of_beat(beat, world);
                // A later story may still bring the recovery, so only the last story keeps this
                // title.
                let is_not_later = |last: &Story| last.start() <= story.start();
                if beat.part == BeatRole::NoRecovery && !stories.last().is_some_and(is_not_later) {
                    step.title = None;
                }
                candidates.push((rank, step));
            }
        }
    }
    candidates
}

/// Returns the first action of each kind, from `since` on, that strains the system without being a
/// failure.
///
/// Simultaneous actions of one kind, such as the drifts of all clocks, are skipped, because the
/// chosen action would seem to stand out.
fn stresses(world: &dyn World, since: Time) -> Vec<Candidate> {
    let mut candidates = Vec::new();
    let mut seen_names = Vec::new();
    let begun = faults(world);
    for fault in begun
        .iter()
        .filter(|fault| fault.has_acted && fault.action.at >= since)
    {
        let name = fault.action.fault.name;
        let at = fault.action.at;
        let simultaneous = begun
            .iter()
            .filter(|other| (other.action.fault.name, other.action.at) == (name, at));
        if fault.action.kind() == ActionKind::Stress
            && !seen_names.contains(&name)
            && simultaneous.count() == 1
        {
            seen_names.push(name);
            candidates.push((Rank::Stress, causes::of_action(world, &fault.action)));
        }
    }
    candidates
}

/// Adds the best-ranked candidates before the point to `chosen`, until `chosen` has `most` steps.
fn choose(
    chosen: &mut Vec<AccountStep>,
    mut candidates: Vec<Candidate>,
    point: &AccountStep,
    most: usize,
) {
    // Drop the candidates that come too late, or that the point would repeat.
    let is_in_time = |at: Time, rank: Rank| at < point.at || at == point.at && rank == Rank::Stress;
    candidates.retain(|(rank, step)| {
        is_in_time(step.at, *rank) && !point.sentence.starts_with(&step.sentence)
    });
    let candidates = sorted_by_key(candidates, |(rank, _)| *rank as u64);
    for rivals in candidates.chunk_by(|one, other| one.0 == other.0) {
        let rank = rivals[0].0;
        // Each instant gets one step, unless two declared captions or two beats follow each other.
        let rival_count = if rank == Rank::Brief {
            chosen.len()
        } else {
            usize::MAX
        };
        let is_beat = matches!(
            rank,
            Rank::Reaction | Rank::Wait | Rank::Beat | Rank::Stress
        );
        let is_new = |step: &AccountStep, chosen: &[AccountStep]| {
            let mut rivals = chosen
                .iter()
                .take(rival_count)
                .filter(|other| !other.is_cause);
            chosen.iter().all(|other| other.sentence != step.sentence)
                && (is_beat || rivals.all(|other| other.at != step.at))
        };
        let new_steps = rivals.iter().map(|(_, step)| step);
        let new_steps = Vec::from_iter(new_steps.filter(|step| is_new(step, chosen)));
        // Limit the number of steps of this rank, and spread them evenly over its candidates.
        let room = most.saturating_sub(chosen.len());
        let (count, room) = match rank {
            Rank::Deviation => (new_steps.len(), room.min(MAX_DEVIATIONS)),
            Rank::Unusual => (new_steps.len(), room.min(MAX_UNUSUAL)),
            // The point shows the end of the last phase, so that phase is dropped first.
            Rank::Phase if new_steps.len() > room => (new_steps.len() - 1, room),
            _ => (new_steps.len(), room),
        };
        for index in spread(count, room) {
            if is_new(new_steps[index], chosen) {
                chosen.push(new_steps[index].clone());
            }
        }
    }
}

/// Picks at most `room` of `count` indices, evenly spaced from the first to the last.
fn spread(count: usize, room: usize) -> impl Iterator<Item = usize> {
    let taken = count.min(room);
    (0..taken).map(move |index| index * (count - 1) / (taken - 1).max(1))
}
