//! Explains the outcome of a run: why the loyal generals agreed, or why they did not.
//!
//! The engine calls the functions of [`EXPLAINER`] to build its report. The main evidence is a
//! table of the votes that two loyal generals counted, which `count` reads from a replay. If a
//! property was violated, the table shows the general who decided wrongly beside another. If all
//! properties held, a sentence also says why the algorithm led the generals to the same order.

mod count;

use crate::order::Order;
use crate::path::Path;
use crate::spec::faulty::{is_bound, is_faulty};
use crate::spec::{Algorithm, Tie, properties, settings, vector};
use crate::{AlgorithmState, General};
use count::{Count, Counts};
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::check::property::{Property, Witness};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::outcome::explainer::{Explainer, Reason, fields};
use quorumscope_engine::outcome::figure::{Figure, VoteCounts, VoteRow};
use quorumscope_engine::outcome::timeouts::Timeout;
use quorumscope_engine::outcome::work;
use quorumscope_engine::t;
use quorumscope_engine::text::template::say;
use quorumscope_engine::world::World;

/// The functions with which the engine explains a run of the generals.
pub(crate) const EXPLAINER: Explainer = Explainer {
    timeouts: TIMEOUTS,
    task: &[
        settings::ORDER.name,
        settings::STARTS.name,
        settings::COMMANDERS.name,
    ],
    waiting,
    electorates: |_| Vec::new(),
    violated: |world, property, witness| Box::pin(violated(world, property, witness)),
    held: |world| Box::pin(held(world)),
    awaited,
    achieved,
    ..Explainer::PLAIN
};

/// The timeouts of this system. A round must outlast one message delay.
pub(crate) const TIMEOUTS: &[Timeout] = &[Timeout::new(settings::ROUND_MS.name, 1)];

fn generals(world: &dyn World) -> &[General] {
    world.node_states().unwrap_or_default()
}

/// Returns the commander if the lieutenant `node` has no oral order from him. Meant for the end of
/// the first round, and only for runs with a single commander.
pub(crate) fn unheard_commander(world: &dyn World, node: NodeId) -> Option<NodeId> {
    let general = generals(world).get(node.index())?;
    let AlgorithmState::Oral(tree) = &general.state else {
        return None;
    };
    let is_lieutenant =
        !general.is_commander() && !general.context.settings.interactive_consistency;
    (is_lieutenant && tree.received.first()?.first()?.is_none()).then_some(general.commander)
}

/// Returns how many decisions a general makes in a whole run.
fn decisions_due(world: &dyn World, general: &General) -> usize {
    match general.state {
        _ if general.context.settings.interactive_consistency => world.nodes() - 1,
        AlgorithmState::King(_) => 1,
        _ => usize::from(!general.is_commander()),
    }
}

/// Returns the loyal generals who take part and still have a decision to make.
fn waiting(world: &dyn World) -> Vec<NodeId> {
    let is_undecided = |general: &&General| {
        general.round > 0 && general.decisions.len() < decisions_due(world, general)
    };
    let undecided = generals(world).iter().filter(is_undecided);
    let undecided = undecided.map(|general| general.context.id());
    undecided
        .filter(|node| NodeCondition::of(world, *node).is_correct())
        .collect()
}

/// Says in a sentence what the run has achieved so far.
fn achieved(world: &dyn World) -> String {
    let is_loyal_decider = |general: &General| {
        world.node_status(general.context.id()).honest && decisions_due(world, general) > 0
    };
    if !generals(world).iter().any(is_loyal_decider) {
        return t!("No lieutenant is loyal, so nobody is left to mislead.").into();
    }
    if waiting(world).is_empty() {
        work::conclusion(world)
    } else {
        t!("The loyal generals have not finished deciding.").into()
    }
}

/// Says which round the generals are in, or returns `None` if nobody is waiting to decide.
fn awaited(world: &dyn World) -> Option<String> {
    let general = generals(world).get(waiting(world).first()?.index())?;
    Some(t!(
        "The generals are in round {round} of {rounds}, and each round lasts {time}.",
        round = general.round,
        rounds = general.rounds(),
        time = duration(general.context.settings.round)
    ))
}

/// Explains a violation by the votes of the general who decided wrongly, beside those of another
/// loyal general. Late messages, if any, are given as the cause.
async fn violated(world: &dyn World, property: &Property, witness: &Witness) -> Option<Reason> {
    let commander = Path::from_number(witness.sequence).first();
    let counts = count::read(world, commander.unwrap_or_default()).await;
    // The evidence names the general who decided wrongly last. Compare him with the first general
    // that it names, or else with a suitable partner.
    let wrong_count = counts.of(*witness.nodes.last()?)?;
    let first_witness = witness.nodes.first().and_then(|node| counts.of(*node));
    let first_witness = first_witness.filter(|count| count.general != wrong_count.general);
    let compared_count = first_witness.or_else(|| counts.partner(wrong_count));
    let shown = Vec::from_iter(compared_count.into_iter().chain([wrong_count]));
    let table = table(world, &shown);
    let disagree = shown.len() == 2 && shown[0].decision != shown[1].decision;
    let round_length = generals(world).first()?.context.settings.round;
    let fields = (fields(world).number("late", counts.late)).text("time", duration(round_length));
    let cause = if counts.late > 0 {
        let template = "At least {late:one message|# messages} missed the round of {time}, and a missing \
            message looks like a traitor's silence.";
        say(template, &fields).text
    } else {
        String::new()
    };
    let fact = match property.name {
        properties::name::IC1 => decisions(world, &shown),
        _ => t!("{What}.", what = witness.says),
    };
    let voters = |count: &Count| count.voters_for(count.decision);
    Some(Reason {
        quorums: disagree.then(|| [voters(shown[0]), voters(shown[1])]),
        ..Reason::new(fact, cause).showing(Figure::Votes(table))
    })
}

/// Explains a run in which the properties held: what the generals decided, and why they agree.
async fn held(world: &dyn World) -> Option<Reason> {
    let settings = &generals(world).first()?.context.settings;
    if settings.interactive_consistency {
        return same_vector(world);
    }
    let commander = NodeId(0);
    let counts = count::read(world, commander).await;
    let first = counts.all.first()?;
    let shown = Vec::from_iter([first].into_iter().chain(counts.partner(first)));
    let cause = why_they_agree(world, settings.algorithm, &counts, &shown, commander);
    let order = first.decision;
    let is_unanimous = counts.all.iter().all(|count| count.decision == order);
    // The table shows two generals, but the result must not leave out the others.
    let reason = if is_unanimous {
        let all = Vec::from_iter(counts.all.iter().map(|count| count.general));
        let fields = fields(world).nodes("who", &all).text("order", order.name());
        let fact = say("{Who} {who:obeys|obey} {order}.", &fields).text;
        Reason::new(fact, cause.into())
    } else {
        Reason::new(decisions(world, &shown), cause.into())
    };
    Some(Reason {
        details: excused(world),
        ..reason.showing(Figure::Votes(table(world, &shown)))
    })
}

/// Explains a successful run of interactive consistency by the vector that all loyal generals hold.
/// No single commander's votes would show that result.
fn same_vector(world: &dyn World) -> Option<Reason> {
    let (who, vector) = vector::agreed(world)?;
    let fields = fields(world).nodes("who", &who).text("vector", vector);
    let fact = say(
        "{Who} {who:holds the|hold the same} vector: {vector}.",
        &fields,
    );
    Some(Reason {
        details: excused(world),
        ..Reason::new(fact.text, String::new())
    })
}

/// Returns a sentence that names the loyal generals whose decisions do not count, or an empty
/// string if there are none.
fn excused(world: &dyn World) -> String {
    let ids = generals(world).iter().map(|general| general.context.id());
    let who = Vec::from_iter(
        ids.filter(|node| world.node_status(*node).honest && !is_bound(world, *node)),
    );
    if who.is_empty() {
        return String::new();
    }
    let template = "{Who} {who:counts|count} as faulty, so {who:his decision is|their decisions are} not checked.";
    say(template, &fields(world).nodes("who", &who)).text
}

/// Returns the argument for agreement that fits the votes of this run, or an empty string if none
/// fits.
fn why_they_agree(
    world: &dyn World,
    algorithm: Algorithm,
    counts: &Counts,
    shown: &[&Count],
    commander: NodeId,
) -> &'static str {
    let is_commander_loyal = !is_faulty(world, commander);
    let is_within_bound = crate::overview::bound(world.scenario()).holds;
    let has_tie = counts.all.iter().any(|count| count.is_tied);
    let all_take_default = generals(world)[0].context.settings.tie == Tie::Retreat
        && counts.all.iter().all(|count| count.is_tied);
    let is_unanimous = |count: &Count| count.votes.iter().all(|vote| vote.1 == count.decision);
    let is_uncontested = !counts.is_mixed && counts.all.iter().all(is_unanimous);
    let have_equal_totals = shown
        .iter()
        .all(|count| count.totals() == shown[0].totals());
    match algorithm {
        Algorithm::Sm if counts.all.iter().all(|count| count.votes.len() > 1) => t!(
            "The commander signed two orders, and the relayed signatures showed that to every loyal lieutenant, so all take the default."
        ),
        Algorithm::Sm if counts.all.iter().any(|count| count.votes.len() != 1) => "",
        Algorithm::Sm if !is_commander_loyal => t!(
            "Each loyal lieutenant relays a signed order that is new to him, so all hold the same one."
        ),
        Algorithm::Sm => t!(
            "An order is valid only with the commander's signature, and no traitor can forge that."
        ),
        _ if is_uncontested => t!("Every vote that a loyal general counted was for that order."),
        Algorithm::Om if is_commander_loyal && has_tie => "",
        Algorithm::Om if is_commander_loyal => t!(
            "The lieutenants tell each other which order they received, and the commander's true order has the majority."
        ),
        Algorithm::Om if all_take_default => {
            t!("No order has a majority for any loyal lieutenant, so all take the default.")
        }
        Algorithm::Om if has_tie && have_equal_totals => "",
        Algorithm::Om if have_equal_totals => t!(
            "The lieutenants tell each other what the commander told them, so they count the same votes and find the same majority."
        ),
        Algorithm::Om => t!("Their counts differ, but not by enough to change the result."),
        _ if !is_within_bound || counts.late > 0 => "",
        Algorithm::King2 | Algorithm::King3 => t!(
            "A general without a strong majority adopts the king's value, so one loyal king brings all to the same order."
        ),
    }
}

/// Says in a sentence what the `shown` generals decided, and on how many votes.
fn decisions(world: &dyn World, shown: &[&Count]) -> String {
    let is_signed = matches!(generals(world)[0].state, AlgorithmState::Signed(_));
    let mut fields = fields(world);
    let placeholders = [["first", "order", "why"], ["second", "other", "because"]];
    for (count, [who, order, why]) in shown.iter().zip(placeholders) {
        let votes = count.voters_for(count.decision).len();
        let total = count.votes.len();
        let basis = match (is_signed, count.is_tied) {
            (true, _) => t!("{all:# signed order|# signed orders}", all = total),
            (_, true) => t!("no majority among {all:# vote|# votes}", all = total),
            _ => t!("{votes} of {all:# vote|# votes}", votes, all = total),
        };
        fields =
            (fields.node(who, count.general).text(why, basis)).text(order, count.decision.name());
    }
    let template = "{First} obeys {order} ({why})[, and {second} obeys {other} ({because})].";
    say(template, &fields).text
}

/// Builds the table of votes, with a row for each `shown` general. A voter is marked if two rows
/// have different orders from him.
fn table(world: &dyn World, shown: &[&Count]) -> VoteCounts {
    let heading = match generals(world)[0].state {
        AlgorithmState::Oral(_) => t!("The order according to"),
        AlgorithmState::Signed(_) => t!("Signed order, first brought by"),
        AlgorithmState::King(_) => t!("Value in the last phase, from"),
    };
    let row = |count: &&Count| VoteRow {
        heading: t!(
            "counted by {node}",
            node = world.scenario().membership.short(count.general)
        ),
        votes: Vec::from_iter(count.votes.iter().map(|(by, order)| (*by, order.index()))),
        result: if count.is_tied {
            t!("no majority: {order}", order = count.decision.name())
        } else {
            t!("obeys {order}", order = count.decision.name())
        },
    };
    let values = Order::ALL.map(|order| t(order.name()).to_owned());
    let rows = shown.iter().map(row).collect();
    let mut table = VoteCounts::new(world, heading.into(), values.into(), rows);
    // Mark the voters who count as faulty without being traitors.
    table.faulty.clone_from(&table.voters);
    table
        .faulty
        .retain(|node| is_faulty(world, *node) && world.node_status(*node).honest);
    table.marking(t!("two different orders"), |rows, voter| match rows {
        [first, second] => {
            let first_vote = first.votes_of(voter).next();
            let second_vote = second.votes_of(voter).next();
            first_vote.is_some() && second_vote.is_some() && first_vote != second_vote
        }
        _ => false,
    })
}
