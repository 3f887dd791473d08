//! Checks an outcome against a recorded trace, with none of the code that computed it.

use quorumscope_core::analysis::operations::Operations;
use quorumscope_core::analysis::outcome::figure::{Figure, Presence, Roll, Timeline, VoteTable};
use quorumscope_core::analysis::outcome::{Outcome, OutcomeKind, violation};
use quorumscope_core::engine::base::time::{Span, Time};
use quorumscope_core::engine::check::verdict::verdicts;
use quorumscope_core::engine::model::protocol::{Claim, Label, NodeId};
use quorumscope_core::engine::model::stage::duration;
use quorumscope_core::engine::text::template::capital;
use quorumscope_core::engine::trace::{DropReason, Event, EventKind, Transit};
use quorumscope_core::engine::world::{World, issued_requests, open};
use quorumscope_core::systems::overview;
use std::collections::{BTreeMap, BTreeSet};

type Checked = Result<(), String>;

fn ensure(holds: bool, what: impl Into<String>) -> Checked {
    holds.then_some(()).ok_or_else(|| what.into())
}

pub(crate) struct Trace<'a> {
    world: &'a dyn World,
    events: &'a [Event],
}

impl<'a> Trace<'a> {
    pub(crate) fn of(world: &'a dyn World) -> Self {
        let events = &world.event_log().events;
        Self { world, events }
    }

    pub(super) fn check(&self, outcome: &Outcome) -> Checked {
        self.check_kind(outcome.kind())?;
        match outcome.figure() {
            Some(Figure::Votes(table)) => self.check_votes(table)?,
            Some(Figure::Roll(roll)) => self.check_roll(roll, outcome.kind())?,
            Some(Figure::Timeline(timeline)) => self.check_timeline(timeline)?,
            None => {}
        }
        let says = outcome.says();
        let says = says.replace("Max. ", "").replace("Min. ", "");
        let mut sentences = says.split_inclusive(". ").map(str::trim);
        sentences.try_for_each(|it| self.check_sentence(outcome, it))
    }

    fn check_sentence(&self, outcome: &Outcome, says: &str) -> Checked {
        // These tell of other runs or of the script, and `laws.rs` checks them.
        let is_replayed = [
            "Without ",
            "A replay of",
            "With ",
            "The slowest request",
            "The run had",
        ]
        .iter()
        .any(|it| says.starts_with(it));
        if is_replayed || self.is_quoted(says) {
            return Ok(());
        }
        let words = Vec::from_iter(says.split([' ', '(', ')']).map(str::to_lowercase));
        let words = Vec::from_iter(
            words
                .iter()
                .map(|it| it.trim_end_matches([',', '.', ':', ';'])),
        );
        (0..words.len()).try_for_each(|at| self.check_word(outcome, &words, at))
    }

    fn is_correct(&self, node: NodeId) -> bool {
        self.world.node_status(node).honest
    }

    fn voters(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.world.scenario().cast.nodes_of(0).map(NodeId)
    }

    fn quorum(&self) -> u64 {
        let majority = self.voters().count() as u64 / 2 + 1;
        (self.world.scenario().quorums()).map_or(majority, |it| it.quorum.into())
    }

    fn delivered(&self) -> impl Iterator<Item = (Time, Transit)> {
        self.events.iter().filter_map(|event| match event.what {
            EventKind::Delivered(transit) => Some((event.at, transit)),
            _ => None,
        })
    }

    fn claims(&self) -> impl Iterator<Item = (NodeId, &Claim)> {
        self.events.iter().filter_map(|event| match &event.what {
            EventKind::Claimed(claim) => Some((event.node, claim)),
            _ => None,
        })
    }

    fn count(&self, test: impl Fn(&EventKind) -> bool) -> u64 {
        self.events.iter().filter(|it| test(&it.what)).count() as u64
    }

    fn check_kind(&self, kind: OutcomeKind) -> Checked {
        let properties = self.world.properties();
        let is_unsafe = (properties.iter()).any(|it| !it.holds() && it.promise.name != "progress");
        ensure(is_unsafe == (kind == OutcomeKind::Violated), "violated")?;
        let waits = issued_requests(self.world).any(|it| it.answered.is_none());
        let traitors = self.voters().filter(|it| !self.is_correct(*it)).count();
        let has_lied = self.delivered().any(|(_, it)| it.lie);
        let withheld = self.count(|it| matches!(it, EventKind::Dropped(_, DropReason::Withheld)));
        match kind {
            OutcomeKind::Normal => ensure(!waits && traitors == 0, "a fault, or work left"),
            OutcomeKind::NotAttacked => ensure(!waits && !has_lied && withheld == 0, "it acted"),
            OutcomeKind::Tolerated => ensure(!waits && traitors > 0, "no fault, or work left"),
            OutcomeKind::Unguaranteed => ensure(!waits, "work left"),
            OutcomeKind::OutOfTime => {
                ensure(self.world.now() == self.world.scenario().until, "early")
            }
            OutcomeKind::TimeoutTooShort => {
                let fired = self.count(|it| matches!(it, EventKind::TimerFired { .. }));
                ensure(fired > 0, "no timer expired")
            }
            _ => Ok(()),
        }
    }

    /// Each set of nodes that sent messages with one label, or reached a stage with it.
    fn supporters(&self) -> Vec<BTreeSet<NodeId>> {
        let mut all: BTreeMap<(u64, u64), BTreeSet<NodeId>> = BTreeMap::new();
        for event in self.events {
            if let EventKind::Sent { label, .. }
            | EventKind::Claimed(Claim::Reached { label, .. }) = event.what
            {
                let Label {
                    sequence, digest, ..
                } = label;
                all.entry((sequence, digest))
                    .or_default()
                    .insert(event.node);
            }
        }
        all.into_values().collect()
    }

    pub(crate) fn check_votes(&self, table: &VoteTable) -> Checked {
        let traitors = Vec::from_iter(self.voters().filter(|it| !self.is_correct(*it)));
        ensure(table.traitors == traitors, "the traitors")?;
        let kinds = self.world.kinds();
        let is_by_kind = kinds.iter().any(|it| it.title == table.values[0]);
        let supporters = self.supporters();
        for row in &table.rows {
            if is_by_kind {
                // The generals' votes are recursive majorities, so the decision is checked instead.
                let name = row.heading.rsplit(' ').next().unwrap_or_default();
                let cast = self.world.scenario().cast;
                let general = self.voters().find(|it| cast.short(*it) == name);
                let state = self
                    .world
                    .visuals()
                    .state(general.ok_or("no such general")?);
                let decision = state["decision"].as_str().ok_or("undecided")?;
                ensure(row.result.ends_with(decision), "another decision")?;
                continue;
            }
            let voters = BTreeSet::from_iter(row.votes.iter().map(|it| it.0));
            let is_backed = supporters.iter().any(|it| it.is_superset(&voters));
            ensure(
                is_backed,
                format!("{voters:?} did not all vote for one value"),
            )?;
            let count = format!("{} ", voters.len());
            ensure(row.result.starts_with(&count), "the row's count")?;
        }
        Ok(())
    }

    fn check_roll(&self, roll: &Roll, kind: OutcomeKind) -> Checked {
        ensure(roll.needed as u64 == self.quorum(), "the quorum")?;
        ensure(
            roll.members.iter().map(|it| it.0).eq(self.voters()),
            "the voters",
        )?;
        for (node, presence) in &roll.members {
            let fits = match presence {
                Presence::Correct => self.is_correct(*node),
                Presence::Traitor => !self.is_correct(*node),
                _ => {
                    self.world.scenario().script.len()
                        > self.world.scenario().byzantine_by(Time::NEVER).count()
                }
            };
            ensure(fits, format!("node {node} is not {presence:?}"))?;
        }
        let is_short = roll.answering() < roll.needed;
        ensure(
            is_short || kind != OutcomeKind::NoQuorum,
            "there is a quorum",
        )
    }

    fn check_timeline(&self, timeline: &Timeline) -> Checked {
        let has_event = |at: Time| self.events.iter().any(|it| it.at == at);
        let end = self.world.now();
        ensure(
            has_event(timeline.deadline) || timeline.deadline == end,
            "the deadline",
        )?;
        let mut bars = timeline.bars.iter();
        ensure(
            bars.all(|it| has_event(it.from) && (has_event(it.to) || it.to >= end)),
            "a bar",
        )
    }

    /// The durations that a sentence may name: of a timer, a round trip, or since the start.
    fn durations(&self) -> BTreeSet<String> {
        let scenario = self.world.scenario();
        let spans = self.events.iter().filter_map(|event| match &event.what {
            EventKind::TimerSet { until, .. } => Some(until.since(event.at)),
            EventKind::Claimed(_) | EventKind::Ordered(_) => Some(event.at.since(Time::ZERO)),
            _ => None,
        });
        let settings = scenario
            .settings
            .0
            .keys()
            .filter_map(|it| scenario.settings.span(it));
        let round_trip = scenario.latency.upper_bound().map(|it| it.times(2));
        let scripted = scenario
            .script
            .iter()
            .flat_map(|it| it.until)
            .map(|it| it.since(Time::ZERO));
        let all = spans.chain(scripted).chain(settings).chain(round_trip);
        let all = Vec::<Span>::from_iter(all.chain([self.world.now().since(Time::ZERO)]));
        let backoff = scenario.settings.span("view_timeout_ms").into_iter();
        let doubled = backoff.flat_map(|span| (0..20).map(move |it| span.times(1 << it)));
        let exact = all.iter().map(ToString::to_string);
        exact
            .chain(all.iter().copied().chain(doubled).map(duration))
            .collect()
    }

    /// Checks a word if it is a number. What it must equal follows from the words around it.
    fn check_word(&self, outcome: &Outcome, words: &[&str], at: usize) -> Checked {
        let word = words[at];
        if word.parse::<f64>().is_err() {
            return Ok(());
        }
        let (before, after) = (words[..at].join(" "), words[at + 1..].join(" ") + " ");
        if let Some(unit @ ("ms" | "s" | "min" | "h")) = words.get(at + 1).copied() {
            let time = format!("{word} {unit}");
            return ensure(self.durations().contains(&time), time);
        }
        let number: u64 = word.parse().map_err(|_| word)?;
        if let Some(is_node) = self.names_node(&words[..at], number) {
            return ensure(is_node, format!("no such node: {before} {word}"));
        }
        let possible = self.possible(outcome, &before, &after);
        let what = format!("{before} <{word}> {after}: the trace has {possible:?}");
        ensure(possible.contains(&number), what)
    }

    /// If the words end in a list of nodes, whether the number is one of that role.
    fn names_node(&self, before: &[&str], number: u64) -> Option<bool> {
        let is_listed = |it: &&&str| ["and", "to"].contains(it) || it.parse::<u16>().is_ok();
        let position = before.iter().rposition(|it| !is_listed(&it))?;
        let cast = self.world.scenario().cast;
        let mut roles = cast.role_ranges();
        let (_, nodes) =
            roles.find(|(it, _)| [it.noun(), it.nouns()].contains(&before[position]))?;
        let is_count = position > 0 && before[position - 1].parse::<u16>().is_ok();
        (!is_count).then(|| nodes.contains(&(number as u16)))
    }

    /// The values that a number between these words may have.
    fn possible(&self, outcome: &Outcome, before: &str, after: &str) -> Vec<u64> {
        let ends = |all: &[&str]| all.iter().any(|it| before.ends_with(it));
        let starts = |all: &[&str]| all.iter().any(|it| after.starts_with(it));
        let (n, quorum) = (self.voters().count() as u64, self.quorum());
        let traitors = self.voters().filter(|it| !self.is_correct(*it)).count() as u64;
        let asked = || issued_requests(self.world);
        let voters = self.world.scenario().cast.role(NodeId(0)).nouns();
        let verb = after.strip_prefix(voters).unwrap_or_default();
        if ends(&[
            "quorum of",
            "quorums of",
            "quorum is",
            "quorum of only",
            "quorum needs",
            "polka needs only",
        ]) || starts(&[
            "matching",
            "signed view",
            "signed prevotes",
            "view-changes and",
            "replicas have confirmed",
        ]) {
            return vec![quorum];
        } else if ends(&["share at least", "may share only"]) {
            return vec![2 * quorum - n];
        } else if starts(&["replicas that agree", "nodes that agree", "replicas ask"]) {
            return vec![(n - 1) / 3 + 1];
        } else if starts(&["traitor", "silent traitors"]) {
            return vec![traitors];
        } else if starts(&["request ", "requests got"]) {
            let scenario = self.world.scenario();
            let planned = scenario.workload.number("requests").unwrap_or(0) as u64
                * u64::from(scenario.clients());
            return vec![planned.max(asked().count() as u64)];
        } else if after.contains("got a response") && (before.is_empty() || before.ends_with("and"))
        {
            return vec![asked().filter(|it| it.answered.is_some()).count() as u64];
        } else if ends(&["among", "out of"]) && !starts(&["vote"])
            || [" answer", " are", " is", " were", " was", " could vote"]
                .iter()
                .any(|it| verb.starts_with(it))
        {
            return vec![n];
        } else if ends(&["view", "term", "round", "ballot"]) && !starts(&["times"]) {
            return self.rounds();
        } else if ends(&[
            "number", "position", "index", "slot", "height", "request", "=",
        ]) {
            return Vec::from_iter(self.delivered().map(|(_, it)| it.label.sequence).chain([1]));
        }
        self.counts(before, after)
            .unwrap_or_else(|| self.counts_in_figure(outcome, after))
    }

    /// The counts of an outcome's figure that may stand before these words.
    fn counts_in_figure(&self, outcome: &Outcome, after: &str) -> Vec<u64> {
        match outcome.figure() {
            Some(Figure::Roll(roll)) if after.contains("could vote") => {
                let has_sent = |node: NodeId| self.delivered().any(|(_, sent)| sent.from == node);
                let votes = roll.members.iter().filter(|(node, presence)| {
                    *presence == Presence::Correct
                        || *presence == Presence::Traitor && has_sent(*node)
                });
                vec![votes.count() as u64]
            }
            Some(Figure::Roll(roll)) => vec![roll.answering() as u64],
            Some(Figure::Votes(table)) => {
                let counts = table.rows.iter().flat_map(|row| {
                    let each = (0..table.values.len()).map(|value| row.voters_for(value).len());
                    each.chain([row.votes.len()])
                });
                counts.map(|it| it as u64).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Whether a sentence is a witness, a guarantee or a bound, which have their own tests.
    fn is_quoted(&self, sentence: &str) -> bool {
        let scenario = self.world.scenario();
        let bound = (overview(scenario.spec.name).bound)(scenario);
        let mut verdicts = verdicts(self.world).into_iter();
        let mut witnesses = self.world.properties().iter().flat_map(|it| &it.witnesses);
        let told = |it| capital(&Operations::of(self.world).witness(it)) + ".";
        witnesses.any(|it| told(it) == sentence)
            || verdicts.any(|it| it.given.why_not() == Some(sentence))
            || bound.is_some_and(|it| it.description == sentence)
    }

    /// The rounds that nodes have asked for or entered.
    fn rounds(&self) -> Vec<u64> {
        let claimed = self.claims().filter_map(|(_, claim)| match claim {
            Claim::GaveUp { round, .. } | Claim::Entered { round, .. } => Some(*round),
            _ => None,
        });
        let carried = self.delivered().map(|(_, it)| it.label.view);
        claimed.chain(carried).chain([0]).map(u64::from).collect()
    }

    /// The count in the trace of what these words name: messages by their fate, lies by their kind,
    /// or rounds.
    fn counts(&self, before: &str, after: &str) -> Option<Vec<u64>> {
        let withheld = self.count(|it| matches!(it, EventKind::Dropped(_, DropReason::Withheld)));
        let lies = |name: &str| {
            let lies = self
                .delivered()
                .filter(|(_, it)| it.lie && self.is_correct(it.to));
            let kinds = self.world.kinds();
            lies.filter(|(_, it)| kinds[usize::from(it.kind)].name == name)
                .count() as u64
        };
        let starts = |words| after.starts_with(words);
        let count = match () {
            () if before.ends_with("replaced") || before.ends_with("start again") => {
                return Some(self.replacements());
            }
            () if before.ends_with("withheld") => withheld,
            () if before.ends_with("a new view") => {
                let asked = self
                    .claims()
                    .filter(|it| matches!(it.1, Claim::GaveUp { .. }));
                asked.filter(|it| !self.is_correct(it.0)).count() as u64
            }
            () if starts("loyal general") => self
                .voters()
                .filter(|it| {
                    self.is_correct(*it) && self.world.visuals().state(*it)["decision"].is_string()
                })
                .count() as u64,
            () if starts("false replies") => lies("reply"),
            () if starts("false view-changes") => lies("view-change"),
            () if starts("checkpoints") => lies("checkpoint"),
            () if starts("new-views") => lies("new-view"),
            () if starts("state requests") => lies("state-reply"),
            () if starts("messages missed") => {
                let (_, violated_at) = violation(self.world)?;
                let correct = self
                    .events
                    .iter()
                    .filter(|it| it.at <= violated_at && self.is_correct(it.node));
                let late = correct.filter(
                    |it| matches!(it.what, EventKind::Because(rule, _) if rule.name == "late"),
                );
                late.count() as u64
            }
            () if starts("messages in") || starts("message in") => {
                self.world.in_flight_count() as u64
            }
            () if starts("message") => {
                self.count(|it| matches!(it, EventKind::Dropped(..))) - withheld
            }
            () if starts("ballot") => {
                self.count(|it| matches!(it, EventKind::Claimed(Claim::Reached { stage: 1, .. })))
            }
            () => return None,
        };
        Some(vec![count])
    }

    /// How often a correct leader can have been replaced needlessly: without faults at every change.
    fn replacements(&self) -> Vec<u64> {
        let entered = self.claims().filter(|(node, _)| self.is_correct(*node));
        // Where round 0 is entered, each slot counts its rounds anew.
        let has_slots = self
            .claims()
            .any(|it| matches!(it.1, Claim::Entered { round: 0, .. }));
        let mut slots = BTreeMap::new();
        let (mut leaders, mut last) = (Vec::new(), None);
        leaders.extend(self.voters().find(|it| leads_at_first(self.world, *it)));
        for (node, claim) in entered {
            let (round, leader) = match *claim {
                Claim::Entered {
                    round,
                    leader: Some(leader),
                } => (round, leader),
                Claim::Reached {
                    stage: 1, label, ..
                } if label.sequence == 0 => (label.view, node),
                Claim::Applied { label, .. } if has_slots => {
                    slots.insert(node, label.sequence);
                    continue;
                }
                _ => continue,
            };
            let slot = slots.get(&node).copied().unwrap_or(0);
            if last < Some((slot, round)) {
                if has_slots && last.is_none_or(|(before, _)| before < slot) {
                    leaders.pop();
                }
                last = Some((slot, round));
                leaders.push(leader);
            }
        }
        leaders.pop();
        let correct = leaders.iter().filter(|it| self.is_correct(**it)).count() as u64;
        match self.world.scenario().script.is_empty() && self.world.scenario().quorums().is_some() {
            true => vec![correct],
            false => (1..=correct + self.failed_rotations()).collect(),
        }
    }

    /// How many leaders were given up that had got their turn by rotation, which no claim records.
    fn failed_rotations(&self) -> u64 {
        let Some(length) = self.world.scenario().settings.number("views_per_leader") else {
            return 0;
        };
        let mut failed = BTreeSet::new();
        let mut entered = BTreeSet::from([1]);
        for (_, claim) in self.claims().filter(|(node, _)| self.is_correct(*node)) {
            match *claim {
                // It asks for the first view of the next turn.
                Claim::GaveUp { round, .. } => failed.insert(i64::from(round) - length),
                Claim::Entered { round, .. } => entered.insert(round.into()),
                _ => continue,
            };
        }
        failed.difference(&entered).count() as u64
    }
}

/// Whether a node leads before anything has happened.
fn leads_at_first(world: &dyn World, node: NodeId) -> bool {
    open(world.scenario()).sketch(node).leads
}
