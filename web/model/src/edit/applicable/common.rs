//! The faults that people usually want for a node, a link or the whole run, ready to apply.

use crate::edit::faults::{LOSS_PERCENT, NodeFault, delays, slowdown};
use crate::edit::forms::FormDraft;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::Fault;
use quorumscope_engine::fault::actions;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_session::present::Actor;
use quorumscope_session::target::Target;

/// A fault with all its values chosen.
#[derive(Clone, Debug)]
pub struct CommonFault {
    /// The fault's name in the menu.
    pub title: String,
    /// A one-line description of the fault's effect.
    pub description: String,
    /// The fault.
    pub fault: &'static Fault,
    /// The values of the fault's parameters.
    pub draft: FormDraft,
}

/// A builder of the list of common faults.
struct List<'a> {
    scenario: &'a Scenario,
    /// The extra delay of a slow network, which a timeout should outlast.
    delay: Span,
    all: Vec<CommonFault>,
}

/// Returns up to four common faults for a target. `actors` gives the present state of the nodes. If
/// it is empty, every node counts as healthy.
#[must_use]
pub fn common(target: Option<Target>, scenario: &Scenario, actors: &[Actor]) -> Vec<CommonFault> {
    // A slow network adds five message delays.
    let mut list = List {
        scenario,
        delay: delays(scenario, 5),
        all: Vec::new(),
    };
    match target {
        _ if super::is_service(target, scenario) => {}
        Some(Target::Node(node) | Target::Cell(node, _)) => list.node(node, actors),
        Some(Target::Link(from, to)) => list.link(from, to),
        Some(Target::Message(..) | Target::Event(_)) => {}
        None => list.run(),
    }
    list.all
}

fn title(action: &str) -> &'static str {
    actions::find(action).map_or("", |fault| t(fault.title))
}

impl List<'_> {
    /// Appends the fault named `fault`, with `values` as the texts of its form's fields.
    fn add(
        &mut self,
        title: &str,
        description: &str,
        fault: &str,
        values: &[(&'static str, &str)],
    ) {
        let mut draft = FormDraft::default();
        for (parameter, value) in values {
            draft.set(parameter, (*value).into());
        }
        self.all
            .extend(actions::find(fault).map(|fault| CommonFault {
                title: title.into(),
                description: description.into(),
                fault,
                draft,
            }));
    }

    fn heal(&mut self) {
        let description = t!("Ends every partition, loss and delay.");
        self.add(title("heal"), description, "heal", &[]);
    }

    fn slow(&mut self, title: &str, description: &str, extra: Span, ends: &[(&'static str, &str)]) {
        let ms = extra.ms().to_string();
        let values = [ends, &[("extra_ms", &ms)]].concat();
        self.add(title, description, "slow", &values);
    }

    /// Splits the nodes into those for which `apart` holds and the rest, in the syntax of the
    /// partition form.
    fn groups(&self, apart: &dyn Fn(u16) -> bool) -> String {
        let mut groups = [String::new(), String::new()];
        for node in 0..self.scenario.membership.total() {
            groups[usize::from(!apart(node))] += &format!("{node} ");
        }
        groups.join("|")
    }

    /// Adds the other ways to restart a node that is down. A node's common faults come from
    /// [`by_hand`](crate::edit::by_hand).
    fn node(&mut self, node: NodeId, actors: &[Actor]) {
        if actors.get(node.index()).is_none_or(|actor| actor.status.up) {
            return;
        }
        let id = node.to_string();
        for (keeps, title, description) in [
            (
                "stale",
                t!("Restart with stale state"),
                t!("It recovers without its last writes."),
            ),
            (
                "nothing",
                t!("Restart with an empty disk"),
                t!("It recovers without any state."),
            ),
        ] {
            self.add(
                title,
                description,
                "restart",
                &[("node", &id), ("keeps", keeps)],
            );
        }
    }

    /// Adds the common faults of a link: a cut in both directions or in one, a delay, and message
    /// loss.
    fn link(&mut self, from: NodeId, to: NodeId) {
        let sender = from.to_string();
        let recipient = to.to_string();
        let two_way_values = [("from", &*sender), ("to", &recipient), ("both", "true")];
        let from = self.scenario.membership.short(from);
        let to = self.scenario.membership.short(to);
        let description = t!("No message passes in either direction.");
        self.add(title("cut"), description, "cut", &two_way_values);
        let description = t!("All messages from {from} to {to} are lost.", from, to);
        // Leaving out the last value, `two_way_values`, makes the cut one-way.
        self.add(
            t!("One-way link failure"),
            &description,
            "cut",
            &two_way_values[..2],
        );
        let extra_delay = slowdown(self.scenario);
        self.slow(
            title("slow"),
            &NodeFault::SlowDown(extra_delay).description(),
            extra_delay,
            &two_way_values,
        );
        let description = t!(
            "Half of the messages from {from} to {to} are lost.",
            from,
            to
        );
        // The form takes `per_mille` as a percentage.
        let values = [
            ("node", &*sender),
            ("peer", &recipient),
            ("per_mille", &LOSS_PERCENT.to_string()),
        ];
        self.add(title("omit"), &description, "omit", &values);
    }

    /// Adds the common faults of the whole network, and the action that heals them.
    fn run(&mut self) {
        let servers = self.scenario.membership.servers();
        if servers > 1 {
            let groups = self.groups(&|node| (servers.div_ceil(2)..servers).contains(&node));
            let description = t!("About half of the cluster is cut off.");
            let values = [("groups", groups.as_str())];
            self.add(title("partition"), description, "partition", &values);
        }
        let delay = duration(self.delay);
        self.slow(
            t!("Slow network"),
            &t!("All messages take {delay} longer.", delay),
            self.delay,
            &[],
        );
        let description = t!("One message in ten is lost, on every link.");
        // The form takes `per_mille` as a percentage.
        self.add(
            t!("Lossy network"),
            description,
            "omit",
            &[("per_mille", "10")],
        );
        self.heal();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::edit::forms::entry;
    use crate::edit::setup::parse_actions;
    use quorumscope_engine::base::time::Time;
    use quorumscope_engine::fault::FaultInjection;
    use quorumscope_systems as systems;

    fn parsed(common: &CommonFault, scenario: &Scenario) -> Vec<FaultInjection> {
        let entry = entry(common.fault, &common.draft, scenario.spec, Time::ZERO);
        let entry = entry.unwrap_or_else(|why| panic!("{}: {why:?}", common.title));
        parse_actions(&[entry], scenario).unwrap_or_else(|why| panic!("{}: {why}", common.title))
    }

    #[test]
    fn every_common_fault_can_be_applied_in_every_system() {
        for spec in systems::known() {
            let scenario = Scenario::of(spec);
            let last = NodeId(scenario.membership.total() - 1);
            for (target, count) in [(None, 4), (Some(Target::Link(NodeId(0), last)), 4)] {
                let all = common(target, &scenario, &[]);
                assert_eq!(all.len(), count, "{}: {target:?}", spec.name);
                assert!(all.iter().all(|one| parsed(one, &scenario).len() == 1));
            }
        }
    }
}
