//! The consistency chart, which shows the clients' reads and writes and the consistency models that
//! they satisfy.
//!
//! Each client has a lane, in which an operation is an interval from invocation to response. If a
//! model is violated, only the operations of the counterexample are shown.

use crate::analysis::operations::Operations;
use crate::base::time::Time;
use crate::check::consistency::{Conformance, Model, Operation, check, of_run};
use crate::declarations::chart::{
    Chart, ChartShape, ChartSource, Head, Key, Lanes, Look, Piece, Plot,
};
use crate::model::protocol::{About, Op};
use crate::text::template::capital;
use crate::trace::{Event, EventKind};
use crate::world::World;
use crate::{t, text};

/// The chart of the clients' history, checked against each consistency model.
pub const HISTORY: Chart = Chart {
    name: "history",
    title: "Consistency",
    question: "Which consistency models does the history satisfy?",
    plot: ChartSource::Run(|world| plot(world, true)),
};

const fn key(name: &'static str, style: Look) -> Key {
    Key { name, style }
}

const READS: u8 = 0;
const WRITES: u8 = 1;
const STATES: &[Key] = &[
    key(text!("read"), Look::Main),
    key(text!("write"), Look::Second),
];

/// Plots the history of a run.
///
/// `converged` says whether the replicas have converged. Until they have, reads that agree do not
/// show eventual consistency.
pub fn plot(world: &dyn World, converged: bool) -> Plot {
    let history = of_run(world);
    let verdicts = Model::ALL.map(|model| match model {
        Model::Eventual if !converged => (model, Conformance::NotYet),
        _ => (model, check(&history, model)),
    });
    let evidence = counterexample(&verdicts);
    let caption_text = caption(&history, &verdicts, evidence.as_deref());
    // Draw the counterexample, or the whole history if there is none. The lanes are kept sorted by
    // client.
    let all = || (0..history.len()).collect();
    let mut rows: Vec<(Head, Vec<Piece>)> = Vec::new();
    for index in evidence.unwrap_or_else(all) {
        let operation = &history[index];
        let row = rows.partition_point(|(head, _)| head.node < Some(operation.client));
        if rows
            .get(row)
            .is_none_or(|(head, _)| head.node != Some(operation.client))
        {
            let head = Head {
                name: world.scenario().membership.short(operation.client),
                node: Some(operation.client),
                ..Head::default()
            };
            rows.insert(row, (head, Vec::new()));
        }
        rows[row].1.push(Piece {
            from: operation.called,
            to: operation.returned.unwrap_or(world.now()),
            state: if operation.writes { WRITES } else { READS },
            name: label(world, &history, operation),
            ticks: response_times(world, operation),
        });
    }
    Plot {
        caption: caption_text,
        shape: ChartShape::Lanes(Lanes {
            until: world.now(),
            states: STATES,
            rows,
        }),
    }
}

/// Returns the counterexample to the weakest violated model, which is the most informative.
fn counterexample(verdicts: &[(Model, Conformance)]) -> Option<Vec<usize>> {
    verdicts
        .iter()
        .rev()
        .find_map(|(_, verdict)| match verdict {
            Conformance::Fails(counterexample) => Some(counterexample.clone()),
            _ => None,
        })
}

/// Returns a short label that says what an operation wrote or read.
fn label(world: &dyn World, history: &[Operation], operation: &Operation) -> String {
    let names = Operations::of(world);
    let op = names.name(Op::plain(
        operation.client,
        operation.number,
        !operation.writes,
    ));
    if operation.writes {
        return op;
    }
    if operation.returned.is_none() {
        let requests = &world.event_log().requests[operation.client.index()];
        let request = requests.get((operation.number as usize).wrapping_sub(1));
        return match request.and_then(|request| request.failed) {
            Some((at, _)) if at <= world.now() => t!("{op}: no response", op),
            _ => t!("{op}: waiting", op),
        };
    }
    // A completed read shows the value of the write that it returned.
    let wrote = |other: &&Operation| other.writes && other.value == operation.value;
    match (operation.value, history.iter().find(wrote)) {
        (_, Some(write)) => format!("{op} → {}", names.written(write.client, write.number)),
        (0, None) => format!("{op} → {}", names.initial_value()),
        _ => t!("reads a value never written").into(),
    }
}

/// Returns the times at which the client received responses to an operation, as far as the event
/// log still has them.
fn response_times(world: &dyn World, operation: &Operation) -> Vec<Time> {
    /// Only this many of the latest events are searched.
    const RECENT: usize = 20_000;
    let events = &world.event_log().events;
    let recent = &events[events.len().saturating_sub(RECENT)..];
    let until = operation.returned.unwrap_or(world.now()).min(world.now());
    let from = recent.partition_point(|event| event.at < operation.called);
    let events_during = recent[from..].iter().take_while(|event| event.at <= until);
    let answer = |event: &Event| match &event.kind {
        EventKind::Delivered(transit) => {
            transit.to == operation.client
                && transit.label.sequence == u64::from(operation.number)
                && world.kinds()[usize::from(transit.kind)].about == About::Request
        }
        _ => false,
    };
    events_during
        .filter(|event| answer(event))
        .map(|event| event.at)
        .collect()
}

/// Builds the caption, which says which models hold and explains the counterexample.
fn caption(
    history: &[Operation],
    verdicts: &[(Model, Conformance)],
    counterexample: Option<&[usize]>,
) -> String {
    if history.iter().all(|operation| operation.returned.is_none()) {
        return t!("No response yet.").into();
    }
    let word = |(model, verdict): &(Model, Conformance)| {
        let word = match verdict {
            Conformance::Holds => t!("yes"),
            Conformance::Fails(_) => t!("no"),
            // Omit undecided models, which would seem to contradict a stronger model that holds.
            Conformance::NotYet => return None,
        };
        Some(format!("{} {word}", t(model.name())))
    };
    let summary: Vec<String> = verdicts.iter().filter_map(word).collect();
    let summary = format!("{}.", capital(&summary.join(", ")));
    let Some(counterexample) = counterexample else {
        return summary;
    };
    let violates_regularity = verdicts.iter().any(|(model, verdict)| {
        *model == Model::Regular && matches!(verdict, Conformance::Fails(_))
    });
    let count = counterexample.len();
    let why = if violates_regularity {
        t!(
            "A stale read returned a value that had been replaced before the read began: these {count} \
                operations show it.",
            count
        )
    } else {
        t!(
            "One read returned the new value, and a later read the old one: these {count} operations \
                violate linearizability.",
            count
        )
    };
    format!("{summary} {why}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::protocol::NodeId;

    #[test]
    fn caption_describes_the_plotted_counterexample() {
        // Key 0: during a write, one read returns the new value and a later one the old value. Key
        // 1: a read returns a value that had been overwritten.
        let rows = [
            (0, 0, true, 1, 10, 90),
            (1, 0, false, 1, 20, 30),
            (2, 0, false, 0, 40, 50),
            (0, 1, true, 2, 110, 120),
            (0, 1, true, 3, 130, 140),
            (1, 1, false, 2, 150, 160),
        ];
        let history = rows.map(|(client, key, writes, value, called, returned)| Operation {
            client: NodeId(client),
            number: 0,
            key,
            writes,
            value,
            called: Time(called),
            returned: Some(Time(returned)),
        });
        let verdicts = Model::ALL.map(|model| (model, check(&history, model)));
        let shown = counterexample(&verdicts);
        assert_eq!(shown, Some(vec![3, 4, 5]));
        let says = caption(&history, &verdicts, shown.as_deref());
        assert!(says.contains("had been replaced"), "{says}");
    }
}
