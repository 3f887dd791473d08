//! Writes the sentences that say what faults did, such as "Replica 2 crashed at 500 ms."
//!
//! Each fault is first reduced to a `Wording`: a template and its details, without the node that
//! the fault strikes. Faults with equal wordings share one sentence. So do many similar faults of
//! links or of clocks, which are one schedule rather than separate events.

use super::settings::percent;
use super::since_start;
use crate::outcome::compare::factors::{Cause, is_among};
use crate::outcome::measure::Fault;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use quorumscope_engine::text::language::numeral;
use quorumscope_engine::text::template::{Fields, say};

/// The maximum number of sentences about faults. If more would be needed, the last sentence counts
/// the remaining faults.
const MAX_SENTENCES: usize = 4;

/// The number from which similar faults of links or of clocks share a sentence without their
/// details.
const MANY: usize = 3;

const SOME: &str = text!("share" | "some");

const DELAYED: &str = "{Share|All}[{?share} of the][ {kind}] messages[ from {from}][ to {to}]\
    [ between {one} and {other}][ to and from {both}][ on {links:one link|# links}] were delayed\
    [ by {amount}][ from {start} until {end}][ from {since} on].";
const LOST: &str = "{Share|All}[{?share} of the][ {kind}] messages[ from {from}][ to {to}]\
    [ between {one} and {other}][ to and from {both}][ on {links:one link|# links}] were lost\
    [ from {start} until {end}][ from {since} on].";
const HELD_BACK: &str = "{Share|All}[{?share} of the][ {kind}] messages[ from {from}][ to {to}]\
    [ between {one} and {other}][ to and from {both}][ on {links:one link|# links}] were held back\
    [ from {start} until {end}][ from {since} on].";
const DUPLICATED: &str = "{Share|All}[{?share} of the][ {kind}] messages[ from {from}][ to {to}]\
    [ between {one} and {other}][ to and from {both}][ on {links:one link|# links}] were duplicated\
    [ from {start} until {end}][ from {since} on].";
const REORDERED: &str = "{Share|All}[{?share} of the][ {kind}] messages[ from {from}][ to {to}]\
    [ between {one} and {other}][ to and from {both}][ on {links:one link|# links}] could arrive out \
    of order[ from {start} until {end}][ from {since} on].";
const CORRUPTED: &str = "{Share|All}[{?share} of the][ {kind}] messages[ from {from}][ to {to}]\
    [ on {links:one link|# links}] were corrupted without being detected\
    [ from {start} until {end}][ from {since} on].";
const QUEUED: &str = "The queue for messages[ from {from}][ to {to}][ on {links:one link|# links}] \
    had room for only {number:one message|# messages}[ from {start} until {end}][ from {since} on].";

/// A group of faults, and the one sentence that describes them.
pub(super) struct FaultGroup<'a> {
    pub(super) faults: Vec<&'a Fault>,
    pub(super) nodes: Vec<NodeId>,
    pub(super) sentence: String,
    /// The latest instant that the sentence mentions.
    pub(super) known_from: Time,
    wording: Wording,
}

/// The faults that an ending mentions, in the order in which they began.
pub(super) struct ToldFaults<'a> {
    pub(super) groups: Vec<FaultGroup<'a>>,
    /// The faults that are only counted.
    pub(super) rest: Vec<&'a Fault>,
}

/// Everything that a sentence says about a fault, apart from the node that the fault strikes.
#[derive(Clone, Default, PartialEq)]
struct Wording {
    template: &'static str,
    share: Option<String>,
    kind: Option<&'static str>,
    title: Option<&'static str>,
    amount: Option<String>,
    number: u64,
    from: Option<NodeId>,
    to: Option<NodeId>,
    is_two_way: bool,
    is_one_way: bool,
    sides: [Vec<NodeId>; 2],
    at: Time,
    until: Option<Time>,
    is_singled_out: bool,
}

/// Groups `faults` into sentences. Faults that are `singled_out` share no sentence with the others,
/// so that a later sentence can refer to them alone.
pub(super) fn tell<'a>(
    setup: &Scenario,
    faults: &[&'a Fault],
    singled_out: &[Cause],
) -> ToldFaults<'a> {
    let mut rest = Vec::from_iter(faults.iter().map(|fault| {
        let mut wording = Wording::new(setup, fault);
        wording.is_singled_out = is_among(fault, singled_out);
        (wording, *fault)
    }));
    // Each pass takes the earliest remaining fault, together with the faults that can share its
    // sentence.
    let mut groups = Vec::new();
    while groups.len() < MAX_SENTENCES
        && let Some((first_wording, fault)) = rest.first().cloned()
    {
        let summary = first_wording.summary(fault);
        let is_similar = |(other, fault): &(Wording, &Fault)| {
            summary.is_some() && other.summary(fault) == summary
        };
        let similar = Vec::from_iter(rest.iter().filter(|other| is_similar(other)));
        let are_many =
            similar.len() >= MANY && similar.iter().any(|(other, _)| *other != first_wording);
        let members = Vec::from_iter(rest.extract_if(.., |other| {
            other.0 == first_wording || are_many && is_similar(other)
        }));
        let wording = summary
            .as_ref()
            .filter(|_| are_many)
            .unwrap_or(&first_wording);
        groups.push(wording.group(setup, &members));
    }
    // If faults remain, the last sentence gives way to the one that counts them.
    let mut rest = Vec::from_iter(rest.into_iter().map(|(_, fault)| fault));
    if !rest.is_empty()
        && let Some(last_group) = groups.pop()
    {
        rest.extend(last_group.faults);
    }
    ToldFaults { groups, rest }
}

impl FaultGroup<'_> {
    /// Returns a name for these faults, such as "the crash of replica 2". Returns `None` if there is
    /// no short name, or if a reader could take it to include one of the `others`.
    pub(super) fn name(&self, setup: &Scenario, others: &[&Fault]) -> Option<String> {
        let wording = &self.wording;
        let noun = wording.noun(self.faults[0])?;
        let is_included = |fault: &&Fault| {
            let other = Wording::new(setup, fault);
            let is_on_route = wording.is_two_way
                || other.is_two_way
                || (wording.from.is_none() || wording.from == other.from)
                    && (wording.to.is_none() || wording.to == other.to);
            let node = fault.action.args.fixed_node("node");
            // The name of a link's fault has the ends of the link, and no other node.
            let has_node =
                !noun.contains("{who}") || node.is_none_or(|id| self.nodes.contains(&id));
            other.noun(fault) == Some(noun) && is_on_route && has_node
        };
        if others.iter().any(is_included) || noun.contains("{who}") && self.nodes.is_empty() {
            return None;
        }
        let fields = (wording.with_route(Fields::new(&setup.membership))).nodes("who", &self.nodes);
        Some(say(noun, &fields).text)
    }
}

impl Wording {
    fn new(setup: &Scenario, fault: &Fault) -> Self {
        let action = &fault.action;
        let has_end = action.fault.has_duration || action.fault.name == names::CRASH;
        let mut wording = Self {
            at: action.at,
            until: action.until.filter(|_| has_end),
            ..Self::default()
        };
        wording.template = match action.fault.name {
            names::SLOW | names::CUT | names::DUPLICATE | names::REORDER | names::OMIT => {
                wording.add_link(setup, action)
            }
            names::TAMPER | names::DICTATE => wording.add_message(setup, action),
            names::PARTITION => wording.add_partition(action),
            names::CORRUPT => wording.add_behaviour(setup, fault),
            names::DRIFT | names::SET_CLOCK => wording.add_clock(action),
            names::CRASH | names::RESTART => crash_template(fault),
            _ => wording.add_other(action),
        };
        wording
    }

    /// Adds the kind of the messages that an action is limited to. A list of kinds would be hard to
    /// read, so several kinds become "some".
    fn add_kind(&mut self, setup: &Scenario, action: &FaultInjection) {
        match action.args.names("kinds") {
            [] => {}
            [name] => {
                let kind = setup.spec.kinds.iter().find(|kind| kind.name == *name);
                self.kind = Some(kind.map_or(name, |kind| kind.title));
            }
            _ => self.share = Some(SOME.into()),
        }
    }

    /// Adds the details of a fault of a link, and returns the template that uses them. The methods
    /// that follow do the same for the other families of faults.
    fn add_link(&mut self, setup: &Scenario, action: &FaultInjection) -> &'static str {
        let args = &action.args;
        // An omission names a node and its peer, so its direction decides which of them sends.
        let [from, to] = match (action.fault.name, args.name("direction")) {
            (names::OMIT, Some("receive")) => ["peer", "node"],
            (names::OMIT, _) => ["node", "peer"],
            _ => ["from", "to"],
        };
        self.from = args.fixed_node(from);
        self.to = args.fixed_node(to);
        self.is_two_way = args.flag("both");
        let share = args.number("per_mille").filter(|share| *share < 1000);
        self.share = share.map(percent);
        self.add_kind(setup, action);
        match action.fault.name {
            names::SLOW => {
                // With jitter, the fixed part is not the delay that a message had.
                let is_fixed = args.span("spread_ms").is_none_or(|span| span == Span::ZERO);
                self.amount = args.span("extra_ms").filter(|_| is_fixed).map(duration);
                DELAYED
            }
            names::DUPLICATE => DUPLICATED,
            names::REORDER => REORDERED,
            _ if args.flag("hold") => HELD_BACK,
            _ if args.number("capacity").is_some() => {
                self.number = args.number("capacity").unwrap_or_default().unsigned_abs();
                QUEUED
            }
            _ if action.delivers_corruption(setup.spec) => CORRUPTED,
            _ => LOST,
        }
    }

    fn add_message(&mut self, setup: &Scenario, action: &FaultInjection) -> &'static str {
        let args = &action.args;
        self.from = args.fixed_node("from");
        self.to = args.fixed_node("to");
        self.amount = args.span("extra_ms").map(duration);
        // The sentences below give no time, so faults at different times can be counted together.
        self.at = Time::ZERO;
        self.add_kind(setup, action);
        match (args.name("how"), args.name("choice")) {
            (Some("drop"), _) => {
                "{count:One|#}[ {kind}] {count:message|messages}[ from {from}] to {to} \
                {count:was|were} lost."
            }
            (Some("duplicate"), _) => {
                "{count:One|#}[ {kind}] {count:message|messages}[ from {from}] to {to} \
                {count:was|were} duplicated."
            }
            (Some(_), _) => {
                "{count:One|#}[ {kind}] {count:message|messages}[ from {from}] to {to} \
                {count:was|were} delayed by {amount}."
            }
            (None, Some("withhold")) => {
                "{From|A node} was a traitor and kept {count:one|#}[ {kind}] \
                {count:message|messages} from {to}."
            }
            (None, _) => {
                "{From|A node} was a traitor and lied to {to} in {count:one|#}[ {kind}] \
                {count:message|messages}."
            }
        }
    }

    fn add_partition(&mut self, action: &FaultInjection) -> &'static str {
        let groups = action.args.groups("groups");
        self.is_one_way = action.args.flag("one_way") && groups.len() > 1;
        if groups.len() > 2 {
            self.number = groups.len() as u64;
            return "A partition split the network into {number} groups\
                [{?one_way} in one direction][ between {start} and {end}][, starting at {since}].";
        }
        let smaller = action.subjects();
        let larger = groups.iter().find(|group| **group != smaller);
        self.sides = [smaller, larger.cloned().unwrap_or_default()];
        "A partition separated {side} from {others|all other nodes}[{?one_way} in one direction]\
            [ between {start} and {end}][, starting at {since}]."
    }

    fn add_behaviour(&mut self, setup: &Scenario, fault: &Fault) -> &'static str {
        let name = fault.action.args.name("behaviour");
        let behaviour = name.and_then(|name| setup.spec.behaviour(name));
        self.at = Time::ZERO;
        self.title = behaviour.map(|behaviour| behaviour.title);
        match behaviour.map(|behaviour| behaviour.misdeed) {
            _ if fault.has_only_withheld => {
                "{Who} {who:was a traitor|were traitors}, but only withheld messages."
            }
            Some("") | None => "{Who} {who:was a traitor|were traitors} of the kind “{title}”.",
            Some(misdeed) => misdeed,
        }
    }

    fn add_clock(&mut self, action: &FaultInjection) -> &'static str {
        if let Some(ppm) = action.args.number("ppm") {
            // A drift of 10,000 parts per million is one per cent.
            self.amount = Some(numeral(&format!("{} %", ppm.unsigned_abs() as f64 / 1e4)));
            return if ppm < 0 {
                "The {who:clock|clocks} of {who} ran {amount} too slow\
                [ from {start} until {end}][ from {since} on]."
            } else {
                "The {who:clock|clocks} of {who} ran {amount} too fast\
                [ from {start} until {end}][ from {since} on]."
            };
        }
        let offset = action.args.number("offset_ms").unwrap_or_default();
        self.amount = Some(duration(Span::from_ms(offset.unsigned_abs())));
        if offset < 0 {
            "The {who:clock|clocks} of {who} {who:was|were} set back by {amount}[ at {since}]."
        } else {
            "The {who:clock|clocks} of {who} {who:was|were} set ahead by {amount}[ at {since}]."
        }
    }

    fn add_other(&mut self, action: &FaultInjection) -> &'static str {
        self.amount = action.args.number("per_mille").map(percent);
        self.to = action.args.fixed_node("to");
        self.title = Some(action.fault.title);
        match action.fault.name {
            names::SILENCE => "{Who} stayed silent[ from {start} until {end}][ from {since} on].",
            names::PAUSE => {
                "{Who} {who:was|were} paused[ from {start} until {end}][ from {since} on]."
            }
            names::ISOLATE => {
                "{Who} {who:was|were} cut off from the network[ between {start} and {end}]\
                [, starting at {since}]."
            }
            names::WEAR => {
                "{Who|Nodes} crashed and restarted at random[ from {start} until {end}]\
                [ from {since} on]."
            }
            names::WEAKEN => {
                "{Who} ran at {amount} of the normal speed[ from {start} until {end}]\
                [ from {since} on]."
            }
            names::SURGE => {
                "Requests arrived at {amount} of their normal rate[ from {start} until {end}]\
                [ from {since} on]."
            }
            names::TIME_OUT => "{Who} {who:was|were} forced to time out at {time}.",
            names::HAND_OVER => "The leader was asked to hand over to {to} at {time}.",
            names::MEMBERS => "The leader was asked to change the membership at {time}.",
            _ => "The script had the action “{title}” at {time}.",
        }
    }

    /// Returns the template of a noun phrase for a fault with this wording, if it is a common one.
    /// Unlike the noun that the fault declares, the phrase names the nodes, and repeats the verb of
    /// the fault's sentence, so that a reader can tell which sentence is meant.
    fn noun(&self, fault: &Fault) -> Option<&'static str> {
        let how = fault.action.args.name("how");
        Some(match fault.action.fault.name {
            names::CRASH => text!("the {who:crash|crashes} of {who}"),
            names::RESTART => text!("the {who:restart|restarts} of {who}"),
            names::PAUSE => text!("the {who:pause|pauses} of {who}"),
            names::SILENCE => text!("the silence of {who}"),
            names::ISOLATE => text!("the isolation of {who}"),
            names::WEAKEN => text!("the slowdown of {who}"),
            names::CORRUPT => text!("the attack by {who}"),
            names::PARTITION | names::SURGE => fault.action.noun(),
            _ if self.template == LOST || how == Some("drop") => text!(
                "the loss of messages[ from {from}][ to {to}][ between {one} and {other}][ to and from {both}]"
            ),
            _ if self.template == DUPLICATED || how == Some("duplicate") => text!(
                "the duplication of messages[ from {from}][ to {to}][ between {one} and {other}][ to and from {both}]"
            ),
            _ if self.template == DELAYED || how.is_some() => text!(
                "the delay of messages[ from {from}][ to {to}][ between {one} and {other}][ to and from {both}]"
            ),
            _ if self.template == REORDERED => text!(
                "the reordering of messages[ from {from}][ to {to}][ between {one} and {other}][ to and from {both}]"
            ),
            _ => return None,
        })
    }

    /// Returns a less detailed wording that many faults like this one can share, if there is one.
    fn summary(&self, fault: &Fault) -> Option<Self> {
        let mut summary = self.clone();
        match fault.action.fault.name {
            names::DRIFT => {
                summary.template = "The clocks of {who} ran at wrong speeds\
                    [ from {start} until {end}][ from {since} on].";
                summary.amount = None;
            }
            names::SET_CLOCK => {
                summary.template = "The clocks of {who} were set to wrong times[ at {since}].";
                summary.amount = None;
            }
            _ if fault.action.fault.has_duration && self.from.and(self.to).is_some() => {
                summary.from = None;
                summary.to = None;
                summary.kind = None;
                summary.is_two_way = false;
                let is_partial = self.share.is_some() || self.kind.is_some();
                summary.share = is_partial.then(|| SOME.into());
            }
            _ => return None,
        }
        Some(summary)
    }

    /// Renders the sentence for a group of faults that share this wording. `members` pairs each
    /// fault with its own, more detailed wording.
    fn group<'a>(&self, setup: &Scenario, members: &[(Self, &'a Fault)]) -> FaultGroup<'a> {
        let mut nodes = Vec::new();
        let mut links = Vec::new();
        for (member_wording, fault) in members {
            nodes.extend(fault.action.args.fixed_node("node"));
            links.extend(member_wording.from.zip(member_wording.to));
        }
        nodes.sort_unstable();
        nodes.dedup();
        links.sort_unstable();
        links.dedup();
        let mut fields = (self.with_route(Fields::new(&setup.membership)))
            .nodes("who", &nodes)
            .nodes("side", &self.sides[0])
            .nodes("others", &self.sides[1])
            .number("count", members.len() as u64)
            .number("number", self.number)
            .maybe("share", self.share.clone())
            .maybe("kind", self.kind)
            .maybe("title", self.title)
            .maybe("amount", self.amount.clone())
            .maybe("one_way", self.is_one_way.then_some(""));
        if self.from.is_none() && !links.is_empty() {
            fields = fields.number("links", links.len() as u64);
        }
        FaultGroup {
            sentence: say(self.template, &self.with_times(fields)).text,
            faults: members.iter().map(|(_, fault)| *fault).collect(),
            nodes,
            known_from: self.until.unwrap_or(members[0].1.action.at),
            wording: self.clone(),
        }
    }

    /// Adds the template fields that name the ends of a link.
    fn with_route<'a>(&self, fields: Fields<'a>) -> Fields<'a> {
        match (self.from, self.to) {
            (Some(one), Some(other)) if self.is_two_way => {
                fields.node("one", one).node("other", other)
            }
            (from, to) if self.is_two_way => fields.nodes("both", from.or(to).as_slice()),
            (from, to) => (fields.nodes("from", from.as_slice())).nodes("to", to.as_slice()),
        }
    }

    /// Adds `time`, and either `start` and `end`, or `since` for a late fault that does not end.
    fn with_times<'a>(&self, fields: Fields<'a>) -> Fields<'a> {
        let mut start = since_start(self.at);
        let Some(until) = self.until else {
            let since = (self.at > Time::ZERO).then(|| start.clone());
            return fields.text("time", start).maybe("since", since);
        };
        let mut end = since_start(until);
        // Rounding would make a short fault seem to take no time.
        if start == end {
            start = self.at.to_string();
            end = until.to_string();
        }
        (fields.text("time", &start))
            .text("start", start)
            .text("end", end)
    }
}

fn crash_template(fault: &Fault) -> &'static str {
    let is_restart = fault.action.fault.name == names::RESTART;
    if is_restart && fault.has_lost_state {
        "{Who} {who:was|were} restarted at {time}, with data missing from {who:its disk|their disks}."
    } else if is_restart {
        "{Who} {who:was|were} restarted at {time}."
    } else if fault.has_lost_state {
        "{Who} crashed at {time} and restarted at {end}, with data missing from \
        {who:its disk|their disks}."
    } else if fault.action.at == Time::ZERO {
        "{Who} crashed at the start[ and restarted at {end}]."
    } else {
        "{Who} crashed at {time}[ and restarted at {end}]."
    }
}
