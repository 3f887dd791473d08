//! The default appearance of a system on the stage, which is derived from the summaries of its
//! nodes.
//!
//! `Staging::DEFAULT` uses these functions, and a system's own staging can call them too.

use super::{Arrangement, Card, Headline, HeadlineMetric, MessageLabel, Row, Text, Tone, Visuals};
use crate::model::protocol::NodeId;
use crate::t;
use crate::trace::Transit;
use crate::world::World;
use serde_json::Value;

impl dyn World {
    /// Returns a node's facts as a JSON object, with `_` in place of the spaces in their names.
    #[must_use]
    pub(crate) fn default_state(&self, node: NodeId) -> Value {
        let field = |(name, fact): (&str, String)| {
            let number = fact.parse::<i64>().map(Value::from);
            let value = number.unwrap_or(Value::String(fact));
            (name.replace(' ', "_"), value)
        };
        // Use `extend`, because `collect` would link the standard sort into the page's first
        // download.
        let mut fields = serde_json::Map::new();
        fields.extend(self.facts(node).into_iter().map(field));
        Value::Object(fields)
    }

    /// Returns a headline with the system's title, the number of answered requests and the number
    /// of messages in flight.
    #[must_use]
    pub fn default_headline(&self) -> Headline {
        let membership = &self.scenario().membership;
        let clients: Vec<NodeId> = (membership.servers()..membership.total())
            .map(NodeId)
            .collect();
        let (answered_count, issued_count) = self.answered(&clients);
        let answered =
            HeadlineMetric::new(t!("answered"), format!("{answered_count} / {issued_count}"));
        let mut figures = Vec::from_iter((!clients.is_empty()).then_some(answered));
        let in_flight = self.in_flight_count().to_string();
        figures.push(HeadlineMetric::new(t!("in flight"), in_flight));
        Headline {
            title: t(self.scenario().spec.title).into(),
            figures,
            alert: None,
        }
    }

    /// Returns a card with a server's phase, progress, round and votes. A client's card shows how
    /// many requests were answered.
    #[must_use]
    pub fn default_card(&self, node: NodeId) -> Card {
        let spec = self.scenario().spec;
        let membership = &self.scenario().membership;
        let mut card = Card::of(membership, node);
        if membership.is_client(node) {
            return self.with_requests(card, &[node]);
        }
        let summary = self.summary(node);
        let leader = spec.words.leads.filter(|_| summary.leads);
        card.tag = t(leader.unwrap_or(spec.word(summary.phase))).into();
        card.central = summary.leads;
        let round = spec.words.round.map(t);
        let round = round.map(|round| format!("{round} {}", summary.round));
        let done = format!("{} {}", summary.done, t(spec.word(spec.words.done)));
        let done = Text::from(done).or(summary.done.to_string());
        card.rows = vec![Row::Value(done, round.unwrap_or_default().into())];
        if spec.quorums.is_some() {
            card.rows.push(self.votes_row(node));
        }
        card
    }

    /// Returns a shared card that shows how many requests of these clients were answered.
    #[must_use]
    pub fn default_shared_card(&self, nodes: &[NodeId]) -> Card {
        self.with_requests(self.shared_title(nodes), nodes)
    }

    /// Returns a label with the name of the message's type.
    #[must_use]
    pub fn default_label(&self, transit: &Transit) -> MessageLabel {
        let kind = self.kinds().get(usize::from(transit.kind));
        MessageLabel::new(kind.map_or("", |kind| t(kind.title)))
    }

    /// Returns a card without rows whose title counts several nodes of one role, such as
    /// `8 clients`.
    #[must_use]
    pub fn shared_title(&self, nodes: &[NodeId]) -> Card {
        let first = nodes.first().copied().unwrap_or_default();
        let role = self.scenario().membership.role(first);
        let count = nodes.len() as u16;
        let short = format!("{count} × {}", role.prefix());
        Card::titled(Text::from(role.counted(count)).or(short))
    }

    /// Returns a row that shows how many of the votes for its next step a node holds, in the colour
    /// of their message type.
    #[must_use]
    pub fn votes_row(&self, node: NodeId) -> Row {
        let summary = self.summary(node);
        let kinds = self.kinds();
        let counted = summary.votes.filter(|_| summary.phase != "idle");
        let counted = counted.and_then(|votes| {
            let kind = kinds.iter().position(|kind| kind.name == votes.kind)?;
            let title = kinds[kind].title;
            let held = votes.held.min(votes.needed);
            let needed = votes.needed;
            let text = Text::from(t!("{title} {held} of {needed}", title, held, needed));
            Some((held, needed, kind, text.or(format!("{held}/{needed}"))))
        });
        // An idle node, or one that counts no votes, gets an empty row.
        let (held, of, kind, text) = counted.unwrap_or_default();
        let hue = self.scenario().spec.kind_hue(kind as u8);
        Row::Arc {
            held,
            of,
            hue,
            text,
        }
    }

    /// Returns the remaining fraction of a node's pending timeout, if it has one.
    pub(super) fn timeout_left(&self, node: NodeId) -> Option<f32> {
        let (since, due) = self.node_status(node).pending_timeout?;
        self.now().share_left(since, due)
    }

    /// Returns how many requests of these clients were answered, and how many were issued.
    fn answered(&self, clients: &[NodeId]) -> (u64, u64) {
        let answered_counts = clients.iter().map(|node| self.summary(*node).done);
        let issued_counts = clients.iter().map(|node| self.request_count(*node) as u64);
        (answered_counts.sum(), issued_counts.sum())
    }

    /// Fills a card with the number of answered requests, and tags it while any is still open.
    fn with_requests(&self, mut card: Card, clients: &[NodeId]) -> Card {
        let (done, asked) = self.answered(clients);
        if asked > done {
            card.tag = Text::from(t!("waiting")).toned(Tone::Active);
        }
        let text = Text::from(t!("{done} of {asked} answered", done, asked));
        card.rows = vec![Row::line(text.or(format!("{done}/{asked}")))];
        card
    }
}

/// The default appearance, for a `World` whose typed node state is not accessible.
impl Visuals for &dyn World {
    fn arrangement(&self) -> Arrangement {
        Arrangement::of_roles(&self.scenario().membership)
    }

    fn headline(&self) -> Headline {
        self.default_headline()
    }

    fn card(&self, node: NodeId) -> Card {
        self.default_card(node)
    }

    fn shared_card(&self, nodes: &[NodeId]) -> Card {
        self.default_shared_card(nodes)
    }

    fn state(&self, node: NodeId) -> Value {
        self.default_state(node)
    }

    fn label(&self, transit: &Transit) -> MessageLabel {
        self.default_label(transit)
    }
}
