//! The caption of a run that has come to rest: its outcome in one sentence.

use super::account;
use super::narrator::{Line, Tone};
use crate::run::present::Present;
use quorumscope_course::lesson;
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::analysis::situation::{Violation, trade_off};
use quorumscope_engine::check::condition::Condition;
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::schematic::{Quorums, Schematic};
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};
use quorumscope_systems::Presentation;

const REQUESTS: &str = text!(
    "{answered} of {all:# request|# requests} completed[, {degraded} got a fallback][, {failed} failed][, and \
    {waiting} {waiting:is|are} still open][; {unsent} {unsent:was|were} never sent]"
);

/// The point of the run's written account, or else the inferred conclusion.
#[must_use]
pub fn conclusion(world: &dyn World) -> Line {
    let mut line = inferred_conclusion(world);
    if let Some(account) = account::concluding(world) {
        line.text = account.point.sentence;
    }
    line
}

/// What the run has achieved, in its system's words, and the gravest property that it violates.
#[must_use]
pub(crate) fn inferred_conclusion(world: &dyn World) -> Line {
    let presentation = Presentation::of(world.scenario());
    let outcome = match world.visuals().conclusion() {
        Some(own) => with_absent(world, own),
        None => requests(world),
    };
    let violated = || world.properties().iter().filter(|status| !status.holds());
    let gravest = Violation::leading(world).or(Violation::gravest(world.properties(), &|_| true));
    let title = gravest.map(|it| world.scenario().spec.property_title(it.property.name));
    let has_failed = !world.scenario().spec.is_programmable() && Requests::of(world).failed > 0;
    let plain = if has_failed { Tone::Lost } else { Tone::Good };
    let (tone, text) = match (title, violated().count()) {
        (None, _) => (plain, with_overlap(world, &outcome)),
        (Some(title), 1) if gravest.map(|it| it.property.name) == trade_off(world.scenario()) => (
            plain,
            t!(
                "{outcome}; “{title}” is violated by design.",
                outcome,
                title
            ),
        ),
        (Some(title), 1) => (
            Tone::Violation,
            t!(
                "{outcome}; the property “{title}” is violated.",
                outcome,
                title
            ),
        ),
        (Some(title), count) => (
            Tone::Violation,
            t!(
                "{outcome}; “{title}” and {more:one more property|# more properties} are violated.",
                outcome,
                title,
                more = count - 1
            ),
        ),
    };
    // A demo has introduced no property, and its verdict names a violation that matters.
    let text = match presentation.preset {
        Some(_) => with_overlap(world, &outcome),
        None => text,
    };
    Line::summary((world.events().saturating_sub(1), world.now()), tone, text)
}

/// An outcome as a sentence. If the stage shows two quorums that overlap, it says where.
fn with_overlap(world: &dyn World, outcome: &str) -> String {
    let scenario = world.scenario();
    let picture = match scenario.spec.extensions().schematic {
        Some(Schematic::Quorums(build)) => build(world, &[]).unwrap_or_default(),
        _ => Quorums::default(),
    };
    let mut shared = picture.read;
    shared.retain(|node| picture.written.contains(node));
    if shared.is_empty() {
        return t!("{outcome}.", outcome);
    }
    let fields = Fields::new(&scenario.membership)
        .text("outcome", outcome)
        .nodes("who", &shared);
    let template = text!("{outcome}; the last read quorum overlaps the write quorum in {who}.");
    say(template, &fields).text
}

/// A system's own conclusion counts the nodes that take part, so this names the others.
fn with_absent(world: &dyn World, outcome: String) -> String {
    let membership = &world.scenario().membership;
    let servers = |condition| {
        let all = (0..membership.servers()).map(NodeId);
        Vec::from_iter(all.filter(|node| Condition::of(world, *node) == condition))
    };
    let fields = Fields::new(membership)
        .text("outcome", outcome)
        .nodes("down", &servers(Condition::Down))
        .nodes("silent", &servers(Condition::Silent))
        .nodes("paused", &servers(Condition::Paused));
    let template = text!(
        "{outcome}[; {down} {down:is|are} down][; {silent} {silent:is|are} silent][; {paused} {paused:is|are} paused]"
    );
    say(template, &fields).text
}

/// What a lesson's step has measured. Beside a second run, the caption is that of the first.
pub(crate) fn measured(
    exhibits: &[lesson::Exhibit],
    has_second_run: bool,
    present: &Present,
) -> Option<Line> {
    let own = exhibits
        .iter()
        .filter(|exhibit| !has_second_run || exhibit.run == Some(0));
    let sentences =
        Vec::from_iter(own.map(|exhibit| format!("{}: {}.", exhibit.label, exhibit.text())));
    let place = (present.events.saturating_sub(1), present.now);
    (!sentences.is_empty()).then(|| Line::summary(place, Tone::Step, sentences.join(" ")))
}

/// Whom the logs prove faulty, in a lesson's step that asks for an accusation.
pub(crate) fn proved(ruling: &lesson::Ruling, present: &Present) -> Line {
    let fields = Fields::new(&present.membership).nodes("who", &ruling.culprits);
    let template = match ruling.culprits.len() {
        0 => text!("The logs prove nobody faulty."),
        _ => text!("The logs hold a proof against {who}."),
    };
    let text = say(template, &fields).text;
    Line::summary(
        (present.events.saturating_sub(1), present.now),
        Tone::Step,
        text,
    )
}

/// How the requests so far have ended.
fn requests(world: &dyn World) -> String {
    let requests = Requests::of(world);
    let [all, answered, degraded] =
        [requests.asked, requests.answered, requests.degraded].map(|it| it as u64);
    let failed = requests.failed as u64 - degraded;
    let waiting = requests.open() as u64;
    // A program's clients also send probes and scripted calls, so the stage has another count.
    if world.scenario().spec.is_programmable() {
        return checked_properties(world);
    } else if all == 0 {
        return t!("No request was made").into();
    }
    let mut fields = Fields::new(&world.scenario().membership).number("answered", answered);
    for (name, count) in [
        ("all", all),
        ("degraded", degraded),
        ("failed", failed),
        ("waiting", waiting),
        ("unsent", requests.unsent as u64),
    ] {
        if count > 0 {
            fields = fields.number(name, count);
        }
    }
    say(REQUESTS, &fields).text
}

/// How many of the checked properties hold.
fn checked_properties(world: &dyn World) -> String {
    let all = world.properties();
    match all.iter().filter(|status| status.is_satisfied()).count() {
        0 if all.iter().all(PropertyStatus::holds) => {
            t!("The run has ended without a checked property").into()
        }
        0 => t!("The run has ended, and no checked property holds").into(),
        count => t!(
            "The run has ended, and {count:# checked property holds|# checked properties hold}",
            count
        ),
    }
}
