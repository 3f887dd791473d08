//! Puts a request's critical path into words.
//!
//! The critical path is the chain of messages, processing and waits that determined when a request
//! was answered. This module labels and describes each segment of the chain. Where a segment
//! completes a quorum, it also names the nodes that the quorum did not wait for.

use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{Kind, NodeId};
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::template::{capital, list};
use quorumscope_export::critical_path::{CriticalPath, Segment, SegmentKind, SegmentSubject};
use quorumscope_session::regions::title_of;

/// The most nodes that a list names. A longer list ends with a count of the rest.
const MAX_NAMED: usize = 4;

/// Returns the name of a kind of segment.
#[must_use]
pub fn kind_title(kind: SegmentKind) -> &'static str {
    match kind {
        SegmentKind::Network => t!("Network"),
        SegmentKind::Processing => t!("Processing"),
        SegmentKind::Queue => t!("Queue"),
        SegmentKind::Timer => t!("Timer"),
    }
}

/// Formats a duration, rounded unless rounding would make it zero.
#[must_use]
pub fn duration(span: Span) -> String {
    let rounded = span.rounded();
    if rounded == Span::ZERO { span } else { rounded }.to_string()
}

/// Describes the critical paths of one run.
#[derive(Clone, Copy, Debug)]
pub struct PathWords<'a> {
    /// The run's scenario.
    pub scenario: &'a Scenario,
    /// The run's kinds of message.
    pub kinds: &'a [Kind],
}

impl PathWords<'_> {
    fn region(self, node: NodeId) -> Option<String> {
        match &self.scenario.latency {
            Latency::Regions(regions) if regions.names.len() > 1 => title_of(regions, node),
            _ => None,
        }
    }

    fn node(self, id: NodeId) -> String {
        let node = self.scenario.membership.short(id);
        match self.region(id) {
            Some(name) => t!("{node} in {name}", node, name),
            None => node,
        }
    }

    fn nodes(self, nodes: &[NodeId]) -> String {
        let mut names = Vec::from_iter(nodes.iter().take(MAX_NAMED).map(|node| self.node(*node)));
        let unnamed_count = nodes.len() - names.len();
        names.extend((unnamed_count > 0).then(|| t!("{count} more", count = unnamed_count)));
        list(&names)
    }

    /// Returns the name of a segment's message, work or timer, or an empty string if it has none.
    fn subject(self, segment: &Segment) -> String {
        match segment.subject {
            SegmentSubject::Message(transit, _) => {
                let kind = self.kinds.get(usize::from(transit.kind));
                kind.map_or("", |kind| t(kind.title)).into()
            }
            SegmentSubject::Work(name) | SegmentSubject::Timer(name) => {
                t(self.scenario.spec.word(name)).into()
            }
            SegmentSubject::Turn | SegmentSubject::Action => String::new(),
        }
    }

    /// Returns a segment's label in the bar.
    #[must_use]
    pub fn title(self, segment: &Segment) -> String {
        let name = self.subject(segment);
        match (segment.kind, segment.subject) {
            (SegmentKind::Network, _) => name,
            (_, SegmentSubject::Timer(_)) => capital(&t!("{name} timer", name)),
            (kind, _) => kind_title(kind).into(),
        }
    }

    /// Says where a segment takes place: between regions, between nodes, or at a node.
    #[must_use]
    pub fn place(self, segment: &Segment) -> String {
        let [from, to] = match segment.nodes.map(|node| self.region(node)) {
            _ if segment.kind != SegmentKind::Network => return self.node(segment.nodes[0]),
            [Some(from), Some(to)] if from != to => [from, to],
            _ => segment
                .nodes
                .map(|node| self.scenario.membership.short(node)),
        };
        format!("{from} → {to}")
    }

    /// Describes a segment in one sentence, and its quorum, if any, in another.
    #[must_use]
    pub fn describe(self, segment: &Segment) -> String {
        let [sender, node] = segment.nodes.map(|node| self.node(node));
        let name = self.subject(segment);
        let time = duration(segment.span());
        let sentence = match (segment.kind, segment.subject) {
            (SegmentKind::Network, _) => t!(
                "The {name} takes {time} from {sender} to {node}.",
                name,
                time,
                sender,
                node
            ),
            (SegmentKind::Processing, SegmentSubject::Message(..)) => {
                t!("{node} processes the {name} for {time}.", node, name, time)
            }
            (SegmentKind::Processing, _) => t!("{node} works for {time}.", node, time),
            (_, SegmentSubject::Message(..)) => t!(
                "The {name} is queued at {node} for {time}.",
                name,
                node,
                time
            ),
            (_, SegmentSubject::Timer(_)) => t!(
                "{node} waits {time} for its {name} timer.",
                node,
                time,
                name
            ),
            (_, SegmentSubject::Action) => t!(
                "{node} waits {time} for a restart or another action.",
                node,
                time
            ),
            _ => t!(
                "The request waits {time} for its turn at {node}.",
                time,
                node
            ),
        };
        match self.quorum(segment) {
            Some(quorum) => format!("{sentence} {quorum}"),
            None => sentence,
        }
    }

    fn quorum(self, segment: &Segment) -> Option<String> {
        let quorum = segment.quorum.as_ref()?;
        let name = self.subject(segment);
        let [sender, node] = segment
            .nodes
            .map(|node| self.scenario.membership.short(node));
        Some(match &quorum.not_awaited[..] {
            [] => t!(
                "{node} waits for every {name}, and that of {sender} comes last.",
                node,
                name,
                sender
            ),
            others => t!(
                "{node} goes on after the {name} from {sender}, and does not wait for {some}.",
                name,
                sender,
                node,
                some = self.nodes(others)
            ),
        })
    }

    /// Sums up a path by its longest segment and by the nodes that its quorums did not wait for. If
    /// the path has a quorum, a longest segment that is merely a message is left out.
    #[must_use]
    pub fn summary(self, path: &CriticalPath) -> String {
        let quorums = self.quorums(path);
        let longest = path.segments.iter().max_by_key(|segment| segment.span());
        let longest =
            longest.filter(|segment| segment.kind != SegmentKind::Network || quorums.is_none());
        let sentences = longest
            .map(|segment| self.describe(segment))
            .into_iter()
            .chain(quorums);
        Vec::from_iter(sentences).join(" ")
    }

    /// Says which nodes the path's quorums did not wait for. Returns `None` if the path has no
    /// quorum.
    fn quorums(self, path: &CriticalPath) -> Option<String> {
        // The servers' last quorum says more than the client's.
        let with_quorum = path
            .segments
            .iter()
            .filter(|segment| segment.quorum.is_some());
        let last_quorum = with_quorum.max_by_key(|segment| segment.nodes[1] != path.op.client)?;
        let heard_count = last_quorum.quorum.as_ref()?.heard.len();
        let not_awaited = path.never_awaited();
        // A change of membership or a fast read has quorums of another size.
        let sizes = self.scenario.quorums();
        match sizes.filter(|size| (heard_count..=heard_count + 1).contains(&(size.quorum as usize)))
        {
            Some(sizes) if !not_awaited.is_empty() => Some(t!(
                "A quorum is the fastest {quorum} of {n}, so this path does not wait for {some}.",
                quorum = sizes.quorum,
                n = sizes.n,
                some = self.nodes(&not_awaited)
            )),
            _ => self.quorum(last_quorum),
        }
    }
}
