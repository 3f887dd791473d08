//! Builds the pictures that illustrate the reason for a stall or a needless timeout: timelines of
//! messages and of rounds.

use super::{fields, since_start};
use crate::outcome::figure::{Bar, DeadlineBars, Figure};
use crate::outcome::measure::Record;
use crate::outcome::measure::leaders::Suspicion;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::t;
use quorumscope_engine::text::template::say;

/// The maximum number of bars in a timeline.
const MAX_BARS: usize = 5;

/// Returns a timeline of the timer that expired, and of the messages that were still on their way.
pub(super) fn late_messages(run: &Record, suspicion: &Suspicion) -> DeadlineBars {
    let membership = &run.setup.membership;
    let (set, expired) = suspicion.timer;
    let timeout = duration(expired.since(set));
    let mut bars = vec![Bar {
        title: t!("timer of {node}", node = membership.short(suspicion.node)),
        from: set,
        to: expired,
    }];
    // The last message of each kind stands for the others; those of the normal case matter most.
    let is_normal = |kind: u8| {
        (run.setup.spec.normal_path).contains(&run.setup.spec.kinds[usize::from(kind)].name)
    };
    let has_normal = suspicion
        .late
        .iter()
        .any(|message| is_normal(message.transit.kind));
    let kinds = (0u8..).zip(run.setup.spec.kinds);
    for (index, kind) in kinds.filter(|kind| is_normal(kind.0) || !has_normal) {
        let of_kind = suspicion
            .late
            .iter()
            .filter(|message| message.transit.kind == index);
        let last_to_arrive = of_kind
            .max_by_key(|message| (message.arrives_at, message.transit.from, message.transit.to));
        bars.extend(last_to_arrive.map(|message| {
            let from = membership.short(message.transit.from);
            let to = membership.short(message.transit.to);
            Bar {
                title: format!("{} {from} → {to}", t(kind.title)),
                from: message.transit.sent,
                to: message.arrives_at,
            }
        }));
    }
    bars.truncate(MAX_BARS);
    DeadlineBars {
        bars,
        deadline: expired,
        deadline_title: t!("timeout, {timeout}", timeout),
    }
}

/// Returns the picture for a stalled run: a timeline of the last rounds if leaders keep changing,
/// or else the voters.
pub(super) fn stall_figure(run: &Record) -> Option<Figure> {
    let is_changing = |(_, at): &(u32, Time)| run.requests.last_response < Some(*at);
    if !run.leaders.rounds.last().is_some_and(is_changing) || run.end < run.setup.until {
        return run.roll.clone().map(Figure::Roll);
    }
    Some(Figure::Timeline(DeadlineBars {
        bars: round_bars(run),
        deadline: run.end,
        deadline_title: t!("time limit, {limit}", limit = since_start(run.end)),
    }))
}

/// Returns one bar for each of the last rounds. The final round lasts until the next timeout, which
/// may lie beyond the time limit.
fn round_bars(run: &Record) -> Vec<Bar> {
    let leaders = &run.leaders;
    let deadlines = leaders.deadlines.iter().flatten().copied();
    let future_deadlines = deadlines.filter(|at| *at > run.end);
    let end = future_deadlines.min().unwrap_or(run.end);
    let shown = &leaders.rounds[leaders.rounds.len().saturating_sub(MAX_BARS)..];
    // Each round ends when the next begins.
    let ends = shown.iter().skip(1).map(|(_, at)| *at).chain([end]);
    let bar = |(&(round, from), to): (&(u32, Time), Time)| Bar {
        title: say("{term} {round}", &fields(&run.setup).number("round", round)).text,
        from,
        to,
    };
    shown.iter().zip(ends).map(bar).collect()
}
