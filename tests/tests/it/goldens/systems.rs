//! Keeps what users are told about each preset in golden files, one for each system.

use super::file::difference;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::world::{World, issued_requests};
use quorumscope_explain::outcome;
use quorumscope_export as export;
use quorumscope_export::critical_path::{Paths, Segment, SegmentKind, SegmentSubject};
use quorumscope_systems as systems;
use quorumscope_tests::broken;
use quorumscope_tests::channels::recorded;
use std::cmp::Reverse;

/// A function that returns the lines about one aspect of a recorded run. The first line is their
/// heading.
type Section = fn(&dyn World) -> Vec<String>;

const SECTIONS: &[Section] = &[verdict, reason, slowest_path];

/// The maximum number of segments to list in full. Of a longer path, only the [`LONGEST`] are
/// listed, and the rest are summed up.
const MAX_SEGMENTS: usize = 55;
const LONGEST: usize = 10;
/// The maximum number of nodes to name. If there are more, they are only counted.
const MAX_NAMES: usize = 8;

fn verdict(world: &dyn World) -> Vec<String> {
    vec![match &broken(world)[..] {
        [] => "verdict: no violation".into(),
        names => format!("verdict: violates {}", names.join(", ")),
    }]
}

fn reason(world: &dyn World) -> Vec<String> {
    let outcome = outcome::explain_blocking(world).expect("an ended run has an outcome");
    let mut lines = vec![format!("reason: {}", outcome.title())];
    let says = outcome.text();
    lines.extend(
        says.split_inclusive(". ")
            .map(|sentence| sentence.trim().into()),
    );
    lines
}

fn slowest_path(world: &dyn World) -> Vec<String> {
    let has_paths = export::supports(world.scenario().spec, "critical-path-csv");
    let answered =
        issued_requests(world).filter_map(|request| Some((request, request.response?.0)));
    let slowest = answered.min_by_key(|(request, end)| Reverse(end.since(request.at)));
    let Some((record, end)) = slowest.filter(|_| has_paths) else {
        return Vec::new();
    };
    let path = Paths::between(world, record.at, end).of(record);
    let mut lines = vec![format!(
        "slowest path: request {} of {}, {} ms from {} ms",
        record.op.number,
        world.scenario().membership.short(record.op.client),
        end.since(record.at).ms(),
        record.at.ms()
    )];
    let segments = path.expect("the run is recorded").segments;
    let mut spans = Vec::from_iter(segments.iter().map(Segment::span));
    spans.sort_unstable_by_key(|span| Reverse(*span));
    let limit = spans.get(LONGEST).filter(|_| spans.len() > MAX_SEGMENTS);
    let is_short = |segment: &Segment| limit.is_some_and(|limit| segment.span() <= *limit);
    let groups = segments.chunk_by(|one, next| is_short(one) && is_short(next));
    lines.extend(groups.map(|group| match group {
        [one] => segment(world, one),
        _ => summary(group),
    }));
    lines
}

fn summary(segments: &[Segment]) -> String {
    let total = |kind: Option<SegmentKind>| {
        let own = segments
            .iter()
            .filter(|segment| kind.is_none_or(|kind| segment.kind == kind));
        Span(own.map(|segment| segment.span().0).sum()).ms()
    };
    let kinds = SegmentKind::ALL
        .into_iter()
        .filter(|kind| total(Some(*kind)) > 0.0);
    let kinds = Vec::from_iter(kinds.map(|kind| format!("{} {}", kind.name(), total(Some(kind)))));
    format!(
        "{:9.3} in {} segments: {}",
        total(None),
        segments.len(),
        kinds.join(", ")
    )
}

/// Returns the name of what a segment is about.
pub(crate) fn subject(world: &dyn World, segment: &Segment) -> &'static str {
    match segment.subject {
        SegmentSubject::Message(transit, _) => world.kinds()[usize::from(transit.kind)].name,
        SegmentSubject::Work(name) | SegmentSubject::Timer(name) => name,
        SegmentSubject::Turn => "turn",
        SegmentSubject::Action => "action",
    }
}

fn segment(world: &dyn World, segment: &Segment) -> String {
    let name = |node: &NodeId| world.scenario().membership.short(*node);
    let subject = subject(world, segment);
    let place = match &segment.nodes {
        [from, to] if from == to => format!("at {}", name(to)),
        [from, to] => format!("{} -> {}", name(from), name(to)),
    };
    let quorum = match segment
        .quorum
        .as_ref()
        .map(|quorum| &quorum.not_awaited[..])
    {
        None => String::new(),
        Some([]) => ", all awaited".into(),
        Some(nodes) if nodes.len() > MAX_NAMES => format!(", not awaited: {} nodes", nodes.len()),
        Some(nodes) => format!(
            ", not awaited: {}",
            Vec::from_iter(nodes.iter().map(name)).join(" ")
        ),
    };
    let ms = segment.span().ms();
    let kind = segment.kind.name();
    format!("{ms:9.3} {kind:10} {subject} {place}{quorum}")
}

fn entry(preset: &Preset) -> String {
    let world = recorded(&preset.scenario());
    let mut sections = Vec::from_iter(SECTIONS.iter().map(|section| section(&*world).join("\n  ")));
    sections.retain(|section| !section.is_empty());
    format!("# {}\n{}\n", preset.name, sections.join("\n"))
}

#[test]
fn what_users_are_told_about_each_preset_is_unchanged() {
    let changes = String::from_iter(systems::ALL.iter().filter_map(|system| {
        let name = system.spec.name;
        let entries = Vec::from_iter(registry::system(name).presets().iter().copied().map(entry));
        difference(&format!("systems/{name}"), &entries.join("\n"))
    }));
    assert!(changes.is_empty(), "{changes}");
}
