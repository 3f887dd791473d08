//! Shows availability over time, with a strip of up and down time for each server, and one for the
//! whole service.
//!
//! The service's strip is what its clients saw. It is therefore right under any policy, and shows
//! what a retry hides and what a late health check costs. If the servers are separate services,
//! there is no common strip.

use crate::geometry::{Point, Rect, at, rect};
use crate::legend::{Entry, Key};
use crate::pen::Pen;
use crate::schematic::canvas::Canvas;
use crate::schematic::{at_most, row, sample};
use crate::{Align, Ink, Scene, Seg};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::drawing::schematic::Uptime;
use quorumscope_engine::drawing::stage::{Slot, Text, Tone, duration};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::{t, text};
use quorumscope_session::present::Present;

/// The height of the note above the strips, and of the time axis below them.
const MARGIN: f32 = 16.0;
/// The gap that sets the service apart from its servers.
const GAP: f32 = 8.0;
const MIN_ROW: f32 = 17.0;
const MAX_ROW: f32 = 56.0;
/// Separate servers each have a note above their strip, if their rows are at least this high.
const NOTED_ROW: f32 = 48.0;
const MAX_NOTED_ROW: f32 = 96.0;
/// The minimum width of an outage, which keeps a short one visible.
const MIN_OUTAGE: f32 = 1.5;

type Period = (Time, Time);

/// The columns and rows of the picture.
pub(super) struct StripPlan {
    /// The area of all servers' rows, and that of the service's row, each over the whole width.
    servers: Rect,
    service: Rect,
    count: usize,
    /// The left edge and the width of three columns: the load balancer and the clients, the
    /// servers' names, and the strips.
    front: (f32, f32),
    names: (f32, f32),
    strips: (f32, f32),
}

impl StripPlan {
    /// Lays out the strips in an area, or returns `None` if the rows would be too low or the strips
    /// too short.
    pub(super) fn of(uptime: &Uptime, area: Rect) -> Option<Self> {
        let count = uptime.servers.len();
        let (rows, max_pitch) = if uptime.are_separate {
            (count as f32, MAX_NOTED_ROW)
        } else {
            ((count + 1) as f32, MAX_ROW)
        };
        let pitch = ((area.h - 2.0 * MARGIN - GAP) / rows).min(max_pitch);
        let is_wide = area.w >= 560.0;
        let (front_width, link_width, name_width, statistic_width) = if is_wide {
            (96.0, 40.0, 72.0, 112.0)
        } else {
            (58.0, 14.0, 58.0, 50.0)
        };
        let top = area.center().y - (pitch * rows + GAP) / 2.0;
        let servers = rect(area.x, top, area.w, pitch * count as f32);
        let strips_x = area.x + front_width + link_width + name_width + 8.0;
        let plan = Self {
            servers,
            service: rect(area.x, servers.bottom() + GAP, area.w, pitch),
            count,
            front: (area.x, front_width),
            names: (area.x + front_width + link_width, name_width),
            strips: (strips_x, area.right() - statistic_width - strips_x),
        };
        (pitch >= MIN_ROW && plan.strips.1 >= 100.0).then_some(plan)
    }

    /// Returns the box of a slot, and its tier.
    pub(super) fn place(&self, uptime: &Uptime, present: &Present, slot: &Slot) -> (Rect, usize) {
        let node = slot.nodes[0];
        let servers = present.membership.servers();
        let height = (self.service.h - 1.0).min(34.0);
        let boxed = |(x, w), room: Rect| at_most(Rect { x, w, ..room }, w, height);
        let own = |index| row(self.servers, index, self.count);
        let has_balancer = usize::from(servers) > self.count;
        // A server without a strip is the load balancer. The clients of a load balancer stand in
        // the service's row.
        match uptime.servers.iter().position(|(id, _)| *id == node) {
            Some(index) => (boxed(self.names, own(index)), 1),
            None if node.0 < servers => (boxed(self.front, self.servers), 0),
            None if has_balancer => (boxed(self.front, self.service), 2),
            // Without a load balancer, clients are assigned to the servers in turn.
            None => (
                boxed(self.front, own(usize::from(node.0 - servers) % self.count)),
                0,
            ),
        }
    }

    fn strip(&self, room: Rect) -> Rect {
        let (x, w) = self.strips;
        at_most(Rect { x, w, ..room }, w, (room.h * 0.7).min(22.0))
    }
}

/// Draws the nodes, the strips, their notes and the time axis, but not the messages.
pub(super) fn draw(canvas: &mut Canvas<'_>, uptime: &Uptime, plan: &StripPlan) {
    for node in canvas.nodes() {
        canvas.frame(&node, node.bounds);
        let title = title(canvas, uptime, node.ids);
        canvas.name(&node, &title, &Text::default(), node.bounds.inflate(-2.0));
    }
    let now = canvas.present.now.min(uptime.until);
    for (index, (_, outages)) in uptime.servers.iter().enumerate() {
        let bounds = plan.strip(row(plan.servers, index, plan.count));
        strip(
            canvas.below,
            bounds,
            uptime.until,
            (Time::ZERO, now),
            outages,
        );
        if let Some(share) = share_up(outages, now).map(percent) {
            let text = Text::from(t!("{share} up", share)).or(&share);
            beside(canvas, plan, bounds, Pen::LINE, &text);
        }
        if has_own_note(uptime, canvas.present) && (index == 0 || plan.service.h >= NOTED_ROW) {
            mark_longest_run(canvas, uptime, plan, index);
        }
    }
    if uptime.are_separate {
        let last = plan.strip(row(plan.servers, plan.count - 1, plan.count));
        draw_axis(canvas.above, last, uptime.until);
    } else {
        draw_service(canvas, uptime, plan);
        mark_all_down(canvas, uptime, plan);
    }
}

/// Returns the title of a box. In a figure, the client of a separate server needs no number.
fn title(canvas: &Canvas<'_>, uptime: &Uptime, nodes: &[NodeId]) -> Text {
    let membership = &canvas.present.membership;
    let is_plain_client = matches!(*nodes, [node] if membership.is_client(node) && membership.given_name(node).is_none());
    if canvas.view.is_figure && uptime.are_separate && is_plain_client {
        t!("Client").into()
    } else {
        canvas.present.names().title(nodes)
    }
}

/// Draws the strip of the whole service, with the share of requests that were answered.
fn draw_service(canvas: &mut Canvas<'_>, uptime: &Uptime, plan: &StripPlan) {
    let bounds = plan.strip(plan.service);
    let observed = uptime.observed;
    let failures = &uptime.failures;
    strip(canvas.below, bounds, uptime.until, observed, failures);
    let bold = Pen::new(12.0, true, Ink::Ink);
    if let Some(name) = bold.shrink(&t!("Service").into(), plan.names.1) {
        let middle = at(plan.names.0 + plan.names.1 / 2.0, bounds.center().y);
        name.draw(canvas.above, middle, Align::Middle);
    }
    if let Some(share) = uptime.availability.map(percent) {
        let text = Text::from(t!("{share} answered", share)).or(&share);
        beside(canvas, plan, bounds, bold, &text);
    }
    draw_axis(canvas.above, bounds, uptime.until);
}

/// Writes a statistic at the right end of a strip. A narrow column has only the number.
fn beside(canvas: &mut Canvas<'_>, plan: &StripPlan, strip: Rect, pen: Pen, text: &Text) {
    let left = strip.right() + 6.0;
    let room = plan.service.right() + 4.0 - left;
    let number = Text::from(text.short.as_str());
    if let Some(fitted) = pen.shrink(if room < 80.0 { &number } else { text }, room) {
        fitted.draw(canvas.above, at(left, strip.center().y), Align::Start);
    }
}

/// Returns the part of a strip that a period covers, where the whole strip ends at `until`.
fn part(strip: Rect, until: Time, period: Period) -> Rect {
    let (from, to) = period;
    let x = |time: Time| strip.w * (time.0 as f32 / until.0.max(1) as f32).min(1.0);
    Rect {
        x: strip.x + x(from),
        w: x(to) - x(from),
        ..strip
    }
}

/// Draws the `known` period of a strip as up, with its outages on top. The future is a thin line.
fn strip(scene: &mut Scene, bounds: Rect, until: Time, known: Period, outages: &[Period]) {
    let y = bounds.center().y;
    let past = part(bounds, until, known);
    scene.line(at(past.right(), y), at(bounds.right(), y), Ink::Line, 1.0);
    if past.w > 0.0 {
        up(scene, past);
    }
    let pieces = outages.iter().map(|outage| part(bounds, until, *outage));
    down(scene, &Vec::from_iter(pieces));
}

/// Draws a period of up time. Up is paler and thinner than down, so that the two differ even
/// without colour.
fn up(scene: &mut Scene, bounds: Rect) {
    let thin = at_most(bounds, bounds.w, bounds.h * 0.6);
    (scene.rounded_rect(thin, 0.0, Some(Ink::Good), None)).faded(0.4);
}

fn down(scene: &mut Scene, pieces: &[Rect]) {
    let mut path = Vec::new();
    for piece in pieces {
        let right = piece.x + piece.w.max(MIN_OUTAGE);
        path.extend([
            Seg::Move(at(piece.x, piece.y)),
            Seg::Line(at(right, piece.y)),
            Seg::Line(at(right, piece.bottom())),
            Seg::Line(at(piece.x, piece.bottom())),
            Seg::Close,
        ]);
    }
    if !path.is_empty() {
        scene.path(path, Some(Ink::Bad), None);
    }
}

fn draw_axis(scene: &mut Scene, strip: Rect, until: Time) {
    let y = strip.bottom() + 11.0;
    for (label, x, align) in [
        (t!("time →").into(), strip.x, Align::Start),
        (duration(Span(until.0)), strip.right(), Align::End),
    ] {
        let text = Pen::NOTE.measure(&Text::default(), &label);
        text.draw(scene, at(x, y), align);
    }
}

/// Shows the reliability of the server with this index, as a bracket over its longest run without a
/// crash.
fn mark_longest_run(canvas: &mut Canvas<'_>, uptime: &Uptime, plan: &StripPlan, index: usize) {
    let now = canvas.present.now.min(uptime.until);
    let Some(period) = longest_run(&uptime.servers[index].1, now) else {
        return;
    };
    let strip = plan.strip(row(plan.servers, index, plan.count));
    let bounds = part(strip, uptime.until, period);
    let y = bounds.y - 3.0;
    let right = bounds.right();
    let bracket = vec![
        Seg::Move(at(bounds.x, y + 4.0)),
        Seg::Line(at(bounds.x, y)),
        Seg::Line(at(right, y)),
        Seg::Line(at(right, y + 4.0)),
    ];
    canvas.below.path(bracket, None, Some((Ink::Ink, 1.25)));
    let time = duration(period.1.since(period.0));
    let text = Text::from(t!("longest run without a crash: {time}", time));
    let text = text.or(t!("no crash for {time}", time));
    draw_note(canvas, plan, bounds, &text);
}

/// Frames the longest period in which all servers were down, if there are several servers.
fn mark_all_down(canvas: &mut Canvas<'_>, uptime: &Uptime, plan: &StripPlan) {
    let Some(period) = longest(all_down(uptime)).filter(|_| plan.count > 1) else {
        return;
    };
    let first = plan.strip(row(plan.servers, 0, plan.count));
    let h = plan.strip(plan.service).bottom() - first.y;
    let bounds = part(Rect { h, ..first }, uptime.until, period);
    let outline = Some((Ink::Ink, 1.0));
    (canvas.below)
        .rounded_rect(bounds.inflate(3.0), 2.0, None, outline)
        .dashed();
    let text = Text::from(t!("all down")).toned(Tone::Bad);
    draw_note(canvas, plan, bounds, &text);
}

/// Writes a note above a part of a strip.
fn draw_note(canvas: &mut Canvas<'_>, plan: &StripPlan, bounds: Rect, text: &Text) {
    let left = plan.strips.0;
    let line = rect(left, bounds.y - 19.0, plan.service.right() - left, 14.0);
    if let Some(fitted) = Pen::new(12.0, true, Ink::Ink).shrink(text, line.w) {
        let middle = at(bounds.center().x, line.center().y);
        let place = Rect::from_center(middle, (fitted.width, line.h)).clamp_to(line);
        fitted.draw(canvas.above, place.center(), Align::Middle);
    }
}

fn longest(periods: Vec<Period>) -> Option<Period> {
    let lasting = periods.into_iter().filter(|(from, to)| from < to);
    lasting.max_by_key(|(from, to)| to.since(*from))
}

/// Returns whether each server is a whole service, so that its own reliability is what clients get.
fn has_own_note(uptime: &Uptime, present: &Present) -> bool {
    uptime.are_separate || present.servers() == 1
}

/// Returns the longest period without a crash so far.
fn longest_run(outages: &[Period], now: Time) -> Option<Period> {
    let starts = [Time::ZERO].into_iter();
    let starts = starts.chain(outages.iter().map(|(_, restart)| *restart));
    let crashes = outages.iter().map(|(crash, _)| *crash);
    let ends = crashes.chain([now]);
    longest(starts.zip(ends).collect())
}

/// Returns the periods in which no server was up.
pub(super) fn all_down(uptime: &Uptime) -> Vec<Period> {
    let mut common = vec![(Time::ZERO, uptime.until)];
    for (_, outages) in &uptime.servers {
        let mut shared = Vec::new();
        // Intersect the two lists. Both ascend, so each step can drop the period that ends first.
        let mut common_rest = &common[..];
        let mut outages_rest = &outages[..];
        while let ([a, later_a @ ..], [b, later_b @ ..]) = (common_rest, outages_rest) {
            shared.extend(Some((a.0.max(b.0), a.1.min(b.1))).filter(|(from, to)| from < to));
            if a.1 < b.1 {
                common_rest = later_a;
            } else {
                outages_rest = later_b;
            }
        }
        common = shared;
    }
    common
}

/// Returns the fraction of the time so far that a server was up, or `None` at time zero.
fn share_up(outages: &[Period], now: Time) -> Option<f64> {
    let down_micros: u64 = outages.iter().map(|(from, to)| to.since(*from).0).sum();
    (now > Time::ZERO).then(|| 1.0 - down_micros as f64 / now.0 as f64)
}

/// Formats a fraction as a percentage. Anything less than the whole shows as at most 99.9 %.
fn percent(share: f64) -> String {
    match share {
        1.0.. => "100 %".into(),
        _ => format!("{} %", decimal((share * 100.0).min(99.9), 1)),
    }
}

/// Describes the strips for screen readers, with the same statistics as the picture.
pub(super) fn describe(uptime: &Uptime, present: &Present) -> Vec<String> {
    let now = present.now.min(uptime.until);
    let server = |(node, outages): &(NodeId, Vec<Period>)| {
        let share = percent(share_up(outages, now)?);
        let node = present.names().title(&[*node]).full;
        Some(format!("{node}: {}.", t!("{share} up", share)))
    };
    let reliability = |(_, outages): &(NodeId, Vec<Period>)| {
        let (from, to) = longest_run(outages, now).filter(|_| has_own_note(uptime, present))?;
        let time = duration(to.since(from));
        Some(t!("longest run without a crash: {time}", time) + ".")
    };
    let servers = uptime.servers.iter();
    if uptime.are_separate {
        let per_server = servers
            .flat_map(|server_outages| [server(server_outages), reliability(server_outages)]);
        return per_server.flatten().collect();
    }
    let mut sentences = Vec::from_iter(servers.filter_map(server));
    if let Some(share) = uptime.availability.map(percent) {
        let answered = t!("{share} answered", share);
        sentences.push(format!("{}: {answered}.", t!("Service")));
    }
    sentences.extend(uptime.servers.first().and_then(reliability));
    sentences
}

pub(super) fn keys() -> [Key; 2] {
    let square = |middle: Point| Rect::from_center(middle, (14.0, 14.0));
    [
        Key::new(t(text!("up")), &|scene, middle| up(scene, square(middle))),
        Key::new(t(text!("down")), &|scene, middle| {
            down(scene, &[square(middle)]);
        }),
    ]
}

pub(super) fn legend() -> Entry {
    sample(
        t!("a strip of time with an outage: a server is down, or the service's requests fail"),
        &|scene, middle| {
            let bounds = Rect::from_center(middle, (76.0, 20.0));
            let known = (Time::ZERO, Time(8));
            strip(scene, bounds, Time(10), known, &[(Time(3), Time(5))]);
        },
    )
}
