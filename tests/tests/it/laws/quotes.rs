//! Lists the texts that a sentence may quote: the report's witnesses, guarantees and warnings, and
//! the stage's conclusion and alert. Each system's own tests cover those texts.

use super::run::Run;
use super::statement::{Place, Statement};
use quorumscope_engine::analysis::load;
use quorumscope_engine::analysis::no_effect;
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::analysis::verdict::verdicts;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::world::{World, open};
use quorumscope_explain::outcome;
use quorumscope_explain::outcome::Cause;

pub(super) fn has(statement: &Statement<'_>) -> bool {
    let Statement {
        run,
        place,
        sentence,
        ..
    } = *statement;
    has_text(run, place, sentence)
        || alone(run, place).is_some_and(|alone| has_text(&alone, place, sentence))
}

/// Returns the run with only the fault that a reason blames, which therefore breaks its assumption.
fn alone(run: &Run, place: Place<'_>) -> Option<Run> {
    let Place::Reason(outcome) = place else {
        return None;
    };
    let mut scenario = run.scenario().clone();
    let never = scenario.until + Span(1);
    for (index, action) in scenario.script.iter_mut().enumerate() {
        if action.is_failure() && !outcome.causes().contains(&Cause::Action(index)) {
            action.at = never;
            action.until = None;
        }
    }
    Some(Run::of(&scenario))
}

pub(super) fn has_text(run: &Run, place: Place<'_>, text: &str) -> bool {
    let plain = |text: &str| text.trim_end_matches('.').to_lowercase();
    let wanted = plain(text);
    let is_in = |world: &dyn World| {
        let quotes = texts(world);
        let sentences = quotes.iter().flat_map(|quote| super::sentences(quote));
        let wholes = quotes.iter().map(String::as_str);
        sentences.chain(wholes).any(|quote| plain(quote) == wanted)
    };
    // A violation is described as of its instant, and a story as of its last decision or its end.
    let mut instants = match place {
        Place::Story(_, from, to) => {
            let decisions = run.decisions().map(|event| event.at);
            Vec::from_iter(
                decisions
                    .filter(|at| (from..to).contains(at))
                    .chain([Time(to.0 - 1)]),
            )
        }
        _ => Vec::from_iter(
            run.world
                .properties()
                .iter()
                .filter_map(|status| Some(status.witnesses.first()?.at)),
        ),
    };
    instants.sort_unstable();
    instants.dedup();
    let mut past = open(run.scenario());
    is_in(&*run.world)
        || instants.into_iter().any(|at| {
            past.run_until(at, u64::MAX);
            is_in(&*past)
        })
}

fn texts(world: &dyn World) -> Vec<String> {
    let mut all = Vec::new();
    for (status, verdict) in world.properties().iter().zip(verdicts(world)) {
        all.extend(
            status
                .witnesses
                .first()
                .map(|witness| Operations::of(world).witness(witness)),
        );
        all.extend(verdict.given.why_not().map(String::from));
        all.extend(verdict.status.reason().map(String::from));
    }
    all.extend(
        no_effect::warnings(world)
            .into_iter()
            .map(|(_, warning)| warning),
    );
    all.extend(outcome::bound(world).map(|bound| bound.description));
    all.extend(load::overload(world));
    all.extend(world.visuals().conclusion());
    all.extend(world.visuals().headline().alert.map(|alert| alert.full));
    all
}
