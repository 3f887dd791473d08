//! The result of a run and its cost in a few words, from its outcome and its story.

use super::Class;
use super::hearing::{MAX_EVENTS, until};
use quorumscope_core::analysis::outcome::story::{self, Beat, Ending, Part, Story};
use quorumscope_core::analysis::outcome::trials::Trials;
use quorumscope_core::analysis::outcome::{self, OutcomeKind};
use quorumscope_core::analysis::requests::Requests;
use quorumscope_core::analysis::staleness;
use quorumscope_core::engine::base::time::{Span, Time};
use quorumscope_core::engine::check::common_properties::PROGRESS;
use quorumscope_core::engine::check::property::Witness;
use quorumscope_core::engine::model::stage::duration;
use quorumscope_core::engine::text::template::capital;
use quorumscope_core::engine::world::{World, issued_requests};
use quorumscope_core::systems::comparison::leading;
use quorumscope_core::t;

/// How a run went.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// The work was done, and no property was violated.
    Good,
    /// The same, but at a price other than time, or without a guarantee.
    Doubtful,
    /// A property was violated, or work was left undone.
    Bad,
    /// There is no run, or its fault did not act.
    Absent,
}

impl Tone {
    /// Its sign, so that colour is not the only cue.
    #[must_use]
    pub const fn sign(self) -> &'static str {
        match self {
            Self::Good => "✓",
            Self::Doubtful => "!",
            Self::Bad => "✕",
            Self::Absent => "–",
        }
    }

    /// The meaning of its sign.
    #[must_use]
    pub fn title(self) -> &'static str {
        match self {
            Self::Good => t!("survived"),
            Self::Doubtful => t!("survived at a price"),
            Self::Bad => t!("failed"),
            Self::Absent => t!("not tested"),
        }
    }
}

/// The result of one run.
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    /// How it went.
    pub tone: Tone,
    /// The result and its cost, in a few words.
    pub words: String,
    /// The story in full, or why there is no run.
    pub story: String,
    /// Its outcome; `None` without a run.
    pub kind: Option<OutcomeKind>,
}

impl Cell {
    pub(super) fn absent(words: &str) -> Self {
        Self {
            tone: Tone::Absent,
            words: capital(words),
            story: String::new(),
            kind: None,
        }
    }

    /// A class that the system cannot have, with the reason as a sentence.
    pub(super) fn impossible(story: String) -> Self {
        Self {
            story,
            ..Self::absent(t!("not modelled"))
        }
    }

    pub(super) fn too_long() -> Self {
        Self {
            story: super::words::too_long(),
            ..Self::absent(t!("not run"))
        }
    }
}

pub(super) async fn of(class: Class, world: &dyn World) -> Cell {
    let scenario = world.scenario();
    let kind = outcome::kind_within(world, &Trials::with_budget(2 * MAX_EVENTS)).await;
    // A program has no words for a story, and its replays are slow.
    let stories = if scenario.spec.is_programmable() {
        Vec::new()
    } else {
        story::of(scenario).await
    };
    let (tone, words) = match failure(class, world, kind) {
        Some(words) => (Tone::Bad, words),
        None if class == Class::None => (Tone::Good, usual(world)),
        None if !class.acts(world) || kind == OutcomeKind::NotAttacked => {
            (Tone::Absent, idle(class).into())
        }
        None => survival(world, kind, &stories).await,
    };
    let beats = stories.iter().flat_map(|it| &it.beats).map(Beat::caption);
    let witness = violation(world).map(|it| format!("{}.", capital(&it.1.says)));
    Cell {
        tone,
        words: capital(&words),
        story: Vec::from_iter(beats.chain(witness)).join(" "),
        kind: Some(kind),
    }
}

/// The property that the outcome is about, and its first violation.
fn violation(world: &dyn World) -> Option<(&'static str, &Witness)> {
    let gravest = outcome::violation(world)?;
    let all = world
        .properties()
        .iter()
        .filter(|it| it.promise.name != PROGRESS.name);
    let mut broken = all.filter_map(|it| Some((it.promise, it.witnesses.first()?)));
    let (property, witness) = broken.find(|it| (it.0.gravity, it.1.at) == gravest)?;
    Some((property.name, witness))
}

/// What went wrong, if anything did.
fn failure(class: Class, world: &dyn World, kind: OutcomeKind) -> Option<String> {
    let Requests { asked, failed, .. } = Requests::of(world);
    let lost = t!(
        "{failed} of {asked:# request|# requests} failed",
        failed,
        asked
    );
    let stall = || {
        let alert = world.visuals().headline().alert;
        let first = alert.and_then(|it| Some(it.full.split(" · ").next()?.to_owned()));
        first.unwrap_or_else(|| t!("blocked").into())
    };
    Some(match (kind, violation(world)) {
        (_, Some(("termination", _))) | (OutcomeKind::Stuck, _) => stall(),
        (_, Some((name, _))) => {
            let property = world.scenario().spec.property_title(name);
            let violates = match class {
                // Textbooks call a silent node faulty, and promise it nothing. The checkers excuse
                // only a crash and a traitor.
                Class::FailSilent => t!("violates “{property}” if it counts as correct", property),
                _ => t!("violates “{property}”", property),
            };
            match failed {
                0 => violates,
                _ => format!("{lost}; {violates}"),
            }
        }
        (OutcomeKind::NoQuorum, _) => t!("blocked: no quorum").into(),
        (OutcomeKind::RequestsFailed, _) => lost,
        _ if outcome::is_unfinished(world) => {
            let limit = duration(Span(world.scenario().until.0));
            t!("unfinished after {limit}", limit)
        }
        _ => return None,
    })
}

/// The cost without a failure, which the others are late against: the median latency.
fn usual(world: &dyn World) -> String {
    let latencies = issued_requests(world).filter_map(|it| Some(it.answered?.0.since(it.at)));
    let mut latencies = Vec::from_iter(latencies);
    latencies.sort_unstable();
    match latencies.get(latencies.len() / 2) {
        Some(median) => t!("answers in {time}", time = duration(*median)),
        None => t!("properties hold").into(),
    }
}

fn idle(class: Class) -> &'static str {
    match class {
        Class::RouterQueue | Class::ReceiveBuffer => t!("never full: needs more load"),
        Class::Byzantine => t!("had nothing to lie about"),
        _ => t!("affects no message"),
    }
}

/// The phrases of a run that has done its work, and whether one of them names a price.
#[derive(Default)]
struct Phrases {
    all: Vec<String>,
    has_price: bool,
}

impl Phrases {
    fn add(&mut self, phrase: &str) {
        if self.all.iter().all(|it| it != phrase) {
            self.all.push(phrase.into());
        }
    }

    fn price(&mut self, phrase: &str) {
        self.has_price = true;
        self.add(phrase);
    }
}

async fn survival(world: &dyn World, kind: OutcomeKind, stories: &[Story]) -> (Tone, String) {
    let is_unchecked = world.properties().iter().all(|it| !it.judged);
    if let Some(result) = world.visuals().conclusion().filter(|_| is_unchecked) {
        return (Tone::Doubtful, result);
    }
    let mut phrases = Phrases::default();
    add_means(&mut phrases, world, kind, stories).await;
    add_cost(&mut phrases, world, stories);
    if let [_, restart] = stories {
        add_return(&mut phrases, world, restart).await;
    }
    if phrases.all.is_empty() {
        let is_masked = stories
            .first()
            .is_some_and(|it| it.ending == Some(Ending::OnTime));
        phrases.add(if is_masked {
            t!("masked")
        } else {
            t!("properties hold")
        });
    }
    if kind == OutcomeKind::Unguaranteed {
        phrases.price(t!("no guarantee"));
    }
    let tone = if phrases.has_price {
        Tone::Doubtful
    } else {
        Tone::Good
    };
    (tone, phrases.all.join("; "))
}

/// How the system dealt with the fault.
async fn add_means(phrases: &mut Phrases, world: &dyn World, kind: OutcomeKind, stories: &[Story]) {
    let Some(first) = stories.first() else {
        return;
    };
    let is_stalled = matches!(first.ending, Some(Ending::Blocked | Ending::NoQuorum));
    let waits = first.ending.is_none()
        && !first.has(Part::Recovery)
        && stories.iter().any(|it| lateness(it).is_some());
    if stories.len() > 1 && (is_stalled || waits || kind == OutcomeKind::Recovered) {
        phrases.price(t!("waits for its restart"));
    } else if kind == OutcomeKind::TimeoutTooShort {
        let before = until(world.scenario(), first.start()).await;
        let leader = before.and_then(|it| leading(&*it));
        let led = leader.is_some_and(|it| first.beats[0].nodes == [it]);
        phrases.price(if led {
            t!("replaced, though alive")
        } else {
            t!("needless failover")
        });
    } else if let Some(means) = first.means {
        phrases.add(t(means));
    }
}

const fn lateness(story: &Story) -> Option<Span> {
    match story.ending {
        Some(Ending::Late(late)) => Some(late),
        _ => None,
    }
}

fn add_cost(phrases: &mut Phrases, world: &dyn World, stories: &[Story]) {
    let Requests { failed, .. } = Requests::of(world);
    let start = stories.first().map_or(Time::ZERO, Story::start);
    let rest = world.scenario().until.since(start);
    let mut beats = stories.iter().flat_map(|it| &it.beats);
    match stories.iter().filter_map(lateness).max() {
        // The last repair comes near the end of the run only because the run ends.
        Some(late) if world.scenario().clients() == 0 && late.0 > rest.0 / 4 * 3 => {
            phrases.price(t!("again and again"));
        }
        Some(late) => phrases.add(&t!("{long} late", long = duration(late))),
        None if failed > 0 => {
            phrases.price(&t!("{failed:# request|# requests} timed out", failed));
        }
        None if stories.iter().any(|it| it.ending == Some(Ending::OnTime)) => {}
        None => {
            if let Some(beat) = beats.find(|it| it.part == Part::Detection) {
                let time = duration(beat.during.start.since(start));
                phrases.add(&t!("noticed after {time}", time));
            }
        }
    }
}

/// What becomes of a node that restarts.
async fn add_return(phrases: &mut Phrases, world: &dyn World, restart: &Story) {
    let (at, node) = (restart.start(), restart.beats[0].nodes.first());
    let lags = |run: &dyn World| node.is_some_and(|it| staleness::lags(run, *it, at) == Some(true));
    let then = until(world.scenario(), at).await;
    if lags(world) {
        phrases.price(t!("still stale at the end"));
    } else if then.is_some_and(|it| lags(&*it)) {
        phrases.add(t!("stale, catches up"));
    } else if let Some(means) = restart.means {
        phrases.add(t(means));
    }
}
