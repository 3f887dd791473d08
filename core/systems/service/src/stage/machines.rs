//! The cards of servers and external providers: queue, cores, speed and circuit breakers.

use super::super::server::{Breaker, Server, Task};
use super::super::{PROVIDERS, SERVERS, Service, provider::Provider};
use super::{MAX_CELLS, Run, queue, queue_cell, request_cell, settings};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::{Card, Cell, Cells, Hue, MainValue, Row, Text, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::{t, text};

/// The queue length from which a queue is shown as a warning.
const LONG_QUEUE: usize = 5;

/// Builds a server's card: its queue, its CPU meter, and its speed or circuit breaker where these
/// matter.
pub(super) fn server(run: &Run<'_>, node: NodeId, server: &Server) -> Card {
    let settings = settings(run);
    let mut card = run.card(node);
    let index = node.0 - run.membership().nodes_of(SERVERS).start;
    let speed = u64::from(settings.speed(index.into()));
    let mut note = slowdown_note(run, node, speed);
    if note.is_empty() && !settings.all_normal_speed() {
        note = speed_text(speed).toned(if speed < 1000 {
            Tone::Warn
        } else {
            Tone::Plain
        });
    }
    if speed != 1000 {
        // The smallest cards show only a title, so the speed goes there too.
        let factor = speed_text(speed).short;
        card.title.full = format!("{} {factor}", card.title.full);
        card.title.short = format!("{} {factor}", card.title.short);
    }
    if !run.world.node_status(node).up {
        card.rows = crashed_rows(note);
        return card;
    }
    let length = server.cores.waiting.len();
    let busy = server.cores.busy();
    let cells = server.cores.waiting.iter().take(MAX_CELLS);
    let has_updates = cells
        .clone()
        .any(|task| matches!(task, Task::ApplyUpdate { .. }));
    let cells = cells.map(|task| task_cell(run, task)).collect();
    let mut cells = queue(cells, length, settings.queue);
    if has_updates {
        cells.label = t(text!("card" | "updates")).into();
    }
    let running = server.cores.running().next();
    card.tag = activity(run, node, server);
    if let Some(tripped) = tripped_breaker(run, server) {
        card.tag = tripped;
    } else if note.is_empty() && settings.breaker > 0 && !server.calls.breakers.is_empty() {
        note = Text::from(t!("breaker closed")).or(t!("closed"));
    }
    let tone = match running {
        Some(Task::Boot(_) | Task::ApplyUpdate { .. }) => Tone::Warn,
        _ => Tone::Active,
    };
    let work = running.map(|task| server.service_time(task));
    card.rows = vec![Row::Cells(cells), cpu(run, node, busy, work, tone, note)];
    card
}

/// Builds a provider's card: its queue of calls and its CPU meter.
pub(super) fn provider(run: &Run<'_>, node: NodeId, provider: &Provider) -> Card {
    let title = match run.membership().count(PROVIDERS) {
        1 => Text::from(t!("Provider")),
        _ => Text::from(t!("Provider {number}", number = node.0)),
    };
    let mut card = Card::titled(title.or(run.membership().short(node)));
    if !run.world.node_status(node).up {
        card.rows = crashed_rows(Text::default());
        return card;
    }
    let length = provider.cores.waiting.len();
    let busy = provider.cores.busy();
    let cells = vec![queue_cell(super::FIRST, t!("provider call")); length.min(MAX_CELLS)];
    let work = (busy > 0).then(|| settings(run).provider_work);
    card.tag = load(length, busy, None);
    card.rows = vec![
        Row::Cells(queue(cells, length, None)),
        cpu(
            run,
            node,
            busy,
            work,
            Tone::Active,
            slowdown_note(run, node, 1000),
        ),
    ];
    card
}

/// Returns the rows of a crashed node, which has lost its queue and its work.
fn crashed_rows(note: Text) -> Vec<Row> {
    let meter = Row::Meter {
        label: progress(),
        level: None,
        tone: Tone::Plain,
        note,
    };
    vec![Row::Cells(Cells::default()), meter]
}

/// Draws a queued task. A retry is marked as such only if the client sent it directly, because the
/// server does not know the attempt number otherwise.
fn task_cell(run: &Run<'_>, task: &Task) -> Cell {
    match task {
        Task::Serve(job) if run.membership().is_client(job.requester) => {
            request_cell(run, job.op, job.id)
        }
        Task::Serve(job) => request_cell(run, job.op, 1),
        Task::ApplyUpdate { .. } => queue_cell(super::UPDATE, t!("state update")),
        Task::Boot(_) => queue_cell(Hue::SLATE, t!("scale-out")),
    }
}

/// Returns a node's short load status: idle, busy, its queue length, or queue full.
pub(super) fn load(length: usize, busy: usize, capacity: Option<u32>) -> Text {
    match (length, busy) {
        (0, 0) => t!("idle").into(),
        (0, _) => Text::from(t(text!("card" | "busy"))).toned(Tone::Active),
        _ if capacity.is_some_and(|slots| length >= slots as usize) => {
            let full = Text::from(t!("queue full")).or(t(text!("card" | "full")));
            full.toned(Tone::Bad)
        }
        _ => {
            let is_long = length >= LONG_QUEUE;
            let text = Text::from(t!("queue {length}", length)).or(length.to_string());
            text.toned(Tone::Active).bad_if(is_long)
        }
    }
}

fn cores(run: &Run<'_>, busy: usize) -> Text {
    let cores = settings(run).cores;
    Text::from(t!("{busy}/{cores} cores", busy, cores)).or(format!("{busy}/{cores}"))
}

/// Returns the label of the meter that shows how much of the current job is done.
fn progress() -> Text {
    Text::from(t!("job progress")).or(t(text!("card" | "job")))
}

/// Returns a node's CPU meter, which shows the current task's progress with one core, or the number
/// of busy cores with several.
fn cpu(
    run: &Run<'_>,
    node: NodeId,
    busy: usize,
    work: Option<Span>,
    tone: Tone,
    note: Text,
) -> Row {
    let core_count = settings(run).cores;
    let (label, level) = match work {
        _ if core_count > 1 => (cores(run, busy), Some(busy as f32 / f32::from(core_count))),
        Some(work) => {
            let share_left = run.world.work_left(node).0 as f32 / work.0.max(1) as f32;
            (progress(), Some(1.0 - share_left.min(1.0)))
        }
        None => (progress(), None),
    };
    Row::Meter {
        label,
        level,
        tone,
        note,
    }
}

/// Returns a note with the node's speed while a fault slows its CPU, and otherwise an empty text.
/// `speed` is its usual speed, in thousandths.
pub(super) fn slowdown_note(run: &Run<'_>, node: NodeId, speed: u64) -> Text {
    match run.world.cpu_per_mille(node) {
        1000.. => Text::default(),
        cpu_per_mille => speed_text((speed * cpu_per_mille / 1000).max(1))
            .toned(Tone::Bad)
            .observed(),
    }
}

/// Formats a speed in thousandths as a factor, with no more decimals than it needs.
fn speed_text(per_mille: u64) -> Text {
    // Each of these numbers that does not divide the speed calls for one more decimal place.
    let rounds = [1000, 100, 10].into_iter();
    let digits = rounds.take_while(|round| !per_mille.is_multiple_of(*round));
    let factor = decimal(per_mille as f64 / 1000.0, digits.count());
    Text::from(t!("speed ×{factor}", factor)).or(format!("×{factor}"))
}

/// Describes the first circuit breaker that is not closed, if there is one.
pub(super) fn tripped_breaker(run: &Run<'_>, server: &Server) -> Option<Text> {
    let providers = run.membership().nodes_of(PROVIDERS);
    let has_several = providers.len() > 1;
    for (provider, breaker) in providers.zip(&server.calls.breakers) {
        let (full, short, tone) = match breaker {
            Breaker::Closed(_) => continue,
            Breaker::Open(_) => (t!("breaker open"), t!("no calls"), Tone::Bad),
            Breaker::HalfOpen(_) => (t!("breaker half open"), t!("trial call"), Tone::Warn),
        };
        let full = if has_several {
            format!("{} {full}", run.membership().short(NodeId(provider)))
        } else {
            full.into()
        };
        return Some(Text::from(full).or(short).toned(tone));
    }
    None
}

/// Returns whether the server with this index is provisioned, which is always true without
/// autoscaling.
pub(super) fn is_provisioned(run: &Run<'_>, index: u16) -> bool {
    match run.node(NodeId(0)) {
        Service::Balancer(balancer) => balancer.has_provisioned(index),
        _ => true,
    }
}

/// Describes what a server is doing: booting, switched off, waiting for a provider, or else its
/// load.
pub(super) fn activity(run: &Run<'_>, node: NodeId, server: &Server) -> Text {
    let settings = settings(run);
    let index = node.0 - run.membership().nodes_of(SERVERS).start;
    let length = server.cores.waiting.len();
    let busy = server.cores.busy();
    let running = server.cores.running().next();
    let calls = server.calls.pending_count();
    match running {
        Some(Task::Boot(_)) => Text::from(t!("booting")).toned(Tone::Warn),
        None if !is_provisioned(run, index) => Text::from(t(text!("card" | "off"))).observed(),
        None if calls > 0 => Text::from(t!("{calls:# call waits|# calls wait}", calls))
            .or(t!("waiting"))
            .toned(Tone::Active),
        Some(_) if length == 0 && settings.cores > 1 => cores(run, busy).toned(Tone::Active),
        _ => load(length, busy, settings.queue),
    }
}

pub(super) fn main_value(run: &Run<'_>, node: NodeId, server: &Server) -> MainValue {
    let mut main_value = filled(
        run,
        server.cores.waiting.len(),
        server.cores.busy(),
        settings(run).queue,
    );
    main_value.text = tripped_breaker(run, server).unwrap_or_else(|| activity(run, node, server));
    main_value
}

/// Returns a main value that shows a load. Busy cores fill up to one half, and the queue the other.
/// A long or full queue is red.
pub(super) fn filled(
    run: &Run<'_>,
    length: usize,
    busy: usize,
    capacity: Option<u32>,
) -> MainValue {
    let text = load(length, busy, capacity);
    match text.tone {
        Tone::Plain => MainValue::plain(text),
        Tone::Bad => MainValue::new(text, Hue::RED, 1.0),
        _ => {
            let cores = busy as f32 / f32::from(settings(run).cores);
            MainValue::new(
                text,
                super::FIRST,
                cores.min(1.0).midpoint(length as f32 / LONG_QUEUE as f32),
            )
        }
    }
}
