//! Tests of template rendering and of the values that it reports.

use super::*;
use crate::primitives::membership::Role;

const ROLES: &[Role] = &[
    Role {
        name: "replica",
        plural: "replicas",
        ..Role::SERVES
    },
    Role::CLIENT,
];

fn ids(numbers: impl IntoIterator<Item = u16>) -> Vec<NodeId> {
    numbers.into_iter().map(NodeId).collect()
}

#[test]
fn parts_without_values_are_omitted() {
    let membership = Membership::with_default_counts(ROLES);
    let none = Fields::new(&membership);
    let fields = none.clone().node("who", NodeId(2)).number("slot", 3u64);
    let render = |template: &str| say(template, &fields).text;
    assert_eq!(render("{Who} waits for {slot}."), "Replica 2 waits for 3.");
    assert_eq!(
        render("{who}[ to {peer}] waits[ at {slot}]"),
        "replica 2 waits at 3"
    );
    assert_eq!(render("{peer|each node} waits"), "each node waits");
    assert_eq!(
        render("[{?slot}there is one][{?peer}and no other]"),
        "there is one"
    );
    assert_eq!(say("{slot:one|# of them}", &fields).text, "3 of them");
    let one = none.number("slot", 1u64);
    assert_eq!(say("{slot:one|# of them}", &one).text, "one");
}

#[test]
fn plural_form_follows_the_node_count() {
    let membership = Membership::with_default_counts(ROLES);
    let of = |nodes: &[NodeId]| {
        let fields = Fields::new(&membership).nodes("who", nodes);
        say("{Who} {who:agrees|agree}.", &fields).text
    };
    assert_eq!(of(&ids([1])), "Replica 1 agrees.");
    assert_eq!(of(&ids([1, 3])), "Replicas 1 and 3 agree.");
    assert_eq!(of(&ids([0, 1, 4])), "Replicas 0 and 1 and client 4 agree.");
}

#[test]
fn long_node_lists_use_ranges() {
    let membership = Membership::with_default_counts(ROLES).with(0, 40);
    assert_eq!(names(&ids(0..7), &membership), "replicas 0 to 6");
    let some = ids([0, 1, 2, 3, 5, 6, 9, 40]);
    assert_eq!(
        names(&some, &membership),
        "replicas 0 to 3, 5, 6 and 9 and client 40"
    );
    let even = ids((0..40).step_by(2));
    assert_eq!(
        names(&even, &membership),
        "replicas 0, 2, 4, 6, 8 and 15 others"
    );
}

#[test]
fn only_rendered_values_are_reported() {
    let membership = Membership::with_default_counts(ROLES);
    let fields = Fields::new(&membership)
        .node("who", NodeId(2))
        .number("slot", 3u64);
    let said = say("{Who} {who:is|are} here[ with {slot} of {peer}].", &fields);
    assert_eq!(said.text, "Replica 2 is here.");
    assert_eq!(said.values, [("who", Arg::Nodes(ids([2])))]);
}

#[test]
fn sentences_begin_with_a_capital_in_western_alphabets() {
    let begun = ["node", "über", "él", "ñandú", "÷", "3 nodes", ""].map(capital);
    assert_eq!(begun, ["Node", "Über", "Él", "Ñandú", "÷", "3 nodes", ""]);
}
