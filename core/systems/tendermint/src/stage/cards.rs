//! Builds the status cards that the stage shows for validators and clients.
//!
//! A validator's card has a tag with its height and round, and four rows: the votes of its current
//! step, its recent decisions and its lock, its timer, and the round's proposer. `main_value` gives
//! the single value that sums up a node.

use super::{Run, batch_name, why_nil};
use crate::Node;
use crate::log::Polka;
use crate::message::{Proposal, Value};
use crate::validator::{Step, Validator};
use quorumscope_bft::stage::{batch_hue, client_card, client_main_value, vote_gauge};
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::drawing::stage::{
    Card, Cell, Cells, Fill, Hue, MainValue, Row, Text, Tone,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

/// How many of the last decisions a card shows.
const BEHIND: usize = 10;

pub(super) fn card(run: &Run<'_>, node: NodeId) -> Card {
    let Some(validator) = run.node(node).replica() else {
        return client_card(run.world, node);
    };
    let is_up = run.world.node_status(node).up;
    let slot = validator.height;
    let round = validator.round;
    let tone = if validator.is_proposer() {
        Tone::Good
    } else {
        Tone::Plain
    };
    let tag = Text::from(t!("height {slot}, round {round}", slot, round));
    let brief = match round {
        0 => t!("height {height}", height = slot),
        _ => t!("round {round}", round),
    };
    let time_left = run.timeout_left(node).filter(|_| is_up);
    let timer = Row::Meter {
        label: if is_up { t(validator.step.name()) } else { "" }.into(),
        level: time_left,
        tone: Tone::Plain,
        note: time_left.map_or("", |_| t!("timeout")).into(),
    };
    let proposer = run.membership().short(validator.proposer());
    Card {
        tag: tag.or(brief).toned(tone),
        central: validator.is_proposer(),
        rows: vec![
            progress(run, validator),
            values(run, validator, BEHIND),
            timer,
            Row::line(t!("proposer: {proposer}", proposer)),
        ],
        ..run.card(node)
    }
}

/// Returns the row with the votes of the validator's current step, or else with why it prevoted nil
/// or what it is waiting for.
fn progress(run: &Run<'_>, validator: &Validator) -> Row {
    let node = validator.context.id();
    let text = match validator.step {
        Step::Propose => Text::from(t!("awaits proposal")).or(t!("waiting")),
        _ => last_decided(run, validator),
    };
    let mut gauge = vote_gauge(run.world, node, text);
    // After a nil prevote, show its reason in place of the count, unless the round has had a polka
    // after all.
    let why = validator.current().and_then(|round| round.why_nil.as_ref());
    if let (Row::Arc { held, of, text, .. }, Some(why)) = (&mut gauge, why)
        && validator
            .valid
            .as_ref()
            .is_none_or(|valid| valid.round < validator.round)
    {
        let why = why_nil(run.world, why);
        (*held, *of) = (0, 0);
        *text = Text::from(format!("nil · {}", why.short))
            .or("nil")
            .toned(Tone::Warn);
    }
    gauge
}

fn last_decided(run: &Run<'_>, validator: &Validator) -> Text {
    let Some(decided) = validator.decisions.last() else {
        return Text::from(t!("nothing decided")).or("–");
    };
    let value = batch_name(run.world, &decided.proposal.body().value.batch);
    Text::from(t!("decided {value}", value)).or(format!("✓ {value}"))
}

/// Returns a row of cells: the last `count` decisions, which are solid, and then the lock.
pub(super) fn values(run: &Run<'_>, validator: &Validator, count: usize) -> Row {
    let hidden = validator.decisions.len().saturating_sub(count);
    let decided = validator.decisions.since(hidden).map(|decided| {
        let proposal = decided.proposal.body();
        Cell {
            flag: conflict(run, validator.context.id(), proposal),
            ..cell(
                run,
                proposal.height,
                &proposal.value,
                Fill::Solid,
                t!("decided"),
            )
        }
    });
    let mut cells = Vec::from_iter(decided);
    let note = match &validator.locked {
        Some(Polka { value, round }) => {
            let status = t!("locked in round {round}", round);
            cells.push(cell(run, validator.height, value, Fill::Tentative, &status));
            Text::from(t!("lock r{round}", round)).or(format!("r{round}"))
        }
        None if cells.is_empty() => t!("no lock").into(),
        None => Text::default(),
    };
    Row::Cells(Cells {
        cells,
        more: hidden,
        note,
        keep_last: true,
        ..Cells::default()
    })
}

fn cell(run: &Run<'_>, height: u64, value: &Value, fill: Fill, status: &str) -> Cell {
    let name = batch_name(run.world, &value.batch);
    let hue = batch_hue(run.world, &value.batch);
    let requests = Operations::of(run.world).resolve(&value.name());
    let text = Text::from(format!("{height}: {name}")).or(name);
    Cell {
        key: Some(height),
        ..Cell::new(text, hue, fill, format!("{height}: {requests}, {status}"))
    }
}

/// Returns a warning if another correct validator has decided differently from the correct
/// validator `node` at the height of `own_decision`. Both validators get a flag, because neither is
/// authoritative.
fn conflict(run: &Run<'_>, node: NodeId, own_decision: &Proposal) -> Option<String> {
    let is_correct = |node| run.world.node_status(node).honest;
    let mut validators = run.nodes.iter().filter_map(Node::replica);
    validators.find_map(|other| {
        let value = &other
            .decisions
            .get(own_decision.height as usize - 1)?
            .proposal
            .body()
            .value;
        let id = other.context.id();
        (value.digest != own_decision.value.digest && is_correct(id) && is_correct(node)).then(
            || {
                let name = run.membership().short(id);
                let request = batch_name(run.world, &value.batch);
                t!("{name} executed {request} here", name, request)
            },
        )
    })
}

/// Returns the value that sums up a node.
///
/// For a validator, this is the value of its current height, or else its last decision. The level
/// is empty once the value is proposed, half full once it is locked, and full once it is decided.
pub(crate) fn main_value(run: &Run<'_>, node: NodeId) -> MainValue {
    let Some(validator) = run.node(node).replica() else {
        return client_main_value(run.world, node);
    };
    let round = validator.current();
    let proposal = round.and_then(|round| round.proposals().next());
    let (Value { batch, .. }, level) =
        match (&validator.locked, proposal, validator.decisions.last()) {
            (Some(lock), ..) => (&lock.value, 0.5),
            _ if round.is_some_and(|round| round.why_nil.is_some()) => {
                return MainValue::new("nil", Hue::SLATE, 0.0);
            }
            (_, Some(proposal), _) => (&proposal.value, 0.0),
            (.., Some(decided)) => (&decided.proposal.body().value, 1.0),
            _ => return MainValue::default(),
        };
    MainValue::new(
        batch_name(run.world, batch),
        batch_hue(run.world, batch),
        level,
    )
}
