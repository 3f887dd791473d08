//! How a protocol reacted to faults: the first rule that it applied only because of them.

use super::factors::{Cause, without};
use super::naming::since_start;
use super::replay::{replay, until};
use super::trials::Trials;
use crate::analysis::operations::Operations;
use crate::model::protocol::{About, Label, NodeId, Op, Rule};
use crate::t;
use crate::text::template::{Fields, say};
use crate::trace::EventKind;
use crate::world::World;

/// The first notable rule of a run that the run without `faults` never applies, as a sentence.
pub(super) async fn first(world: &dyn World, faults: &[Cause], trials: &Trials) -> Option<String> {
    let calm = trials.run(&without(world.scenario(), faults)?).await?;
    (trials.afford(&*calm) && trials.afford(world)).then_some(())?;
    let (mut usual, mut found) = (Vec::new(), None);
    replay(&*calm, &mut |_, events| {
        for event in events {
            if let EventKind::Because(rule, _) = event.what
                && !usual.contains(&rule.name)
            {
                usual.push(rule.name);
            }
        }
        until(false)
    })
    .await;
    replay(world, &mut |past, events| {
        found = events.iter().find_map(|event| match event.what {
            EventKind::Because(rule, label) if rule.news && !usual.contains(&rule.name) => {
                Some(t!(
                    "Reaction at {time}: {some}",
                    time = since_start(event.at),
                    some = applied(past, event.node, rule, label)
                ))
            }
            _ => None,
        });
        until(found.is_some())
    })
    .await;
    found
}

/// The sentence for a node's use of a rule.
#[must_use]
pub fn applied(world: &dyn World, node: NodeId, rule: &Rule, label: Label) -> String {
    let (scenario, names) = (world.scenario(), Operations::of(world));
    let is_own_request = rule.about == About::Request && scenario.cast.role(node).asks;
    let op = is_own_request.then(|| names.name(Op::plain(node, label.sequence as u32, false)));
    let votes = scenario.votes();
    let fields = Fields::new(&scenario.cast)
        .node("who", node)
        .maybe("op", op)
        .number("quorum", votes.quorum)
        .number("prepares", votes.prepares())
        .number("weak", votes.weak());
    let fields = scenario.spec.labelled(fields, rule.about, label);
    say(rule.says, &fields).text
}
