//! The laws of the sentences about the Byzantine generals.

use super::protocols::table;
use super::run::Run;
use super::statement::{Law, Statement, law};
use quorumscope_engine::model::protocol::NodeId;
use std::collections::BTreeSet;

pub(super) const LAWS: &[Law] = &[
    law(&["{who:obeys|obey} {order}"], |said| {
        said.each("who", |node| obeys(said.run, node, said.text("order")))
    }),
    law(&["vector: {vector}"], |said| {
        let told = Vec::from_iter(said.text("vector").split(", "));
        said.each("who", |node| {
            said.run.world.visuals().state(node)["vector"] == serde_json::json!(told)
        })
    }),
    law(&["{First} obeys {order}"], |said| {
        obeys(said.run, said.node("first"), said.text("order"))
            && (said.field("other")).is_none_or(|other| obeys(said.run, said.node("second"), other))
    }),
    law(&["have not finished deciding"], |said| {
        said.run.longer(256).decisions().count() > said.run.decisions().count()
    }),
    law(&["No lieutenant is loyal"], |said| {
        said.run
            .nodes()
            .skip(1)
            .all(|node| !said.run.is_honest(node))
    }),
    law(&["missed the round of"], |said| {
        (1..=said.run.uses("late").count() as u64).contains(&said.number("late"))
    }),
    law(&["as faulty, so"], |said| {
        let script = &said.run.scenario().script;
        said.each("who", |node| said.run.is_honest(node))
            && script
                .iter()
                .any(|action| action.is_failure() && action.fault.name != "corrupt")
    }),
    law(&["signed two orders"], |said| {
        let orders = said
            .run
            .delivered()
            .filter(|_| !said.run.is_honest(NodeId(0)));
        BTreeSet::from_iter(orders.map(|(_, transit)| transit.kind)).len() > 1
            && all_obey(said, "RETREAT")
    }),
    law(
        &["all hold the same one", "no traitor can forge that"],
        |said| {
            table(said).rows.iter().all(|row| row.votes.len() == 1)
                && said.run.violated().is_empty()
        },
    ),
    law(&["Every vote that a loyal"], |said| {
        let votes = table(said).rows.iter().flat_map(|row| &row.votes);
        let received = said.run.delivered().map(|(_, transit)| transit);
        let loyal = received.filter(|transit| said.run.is_honest(transit.to));
        BTreeSet::from_iter(votes.map(|(_, order)| order)).len() == 1
            && BTreeSet::from_iter(loyal.map(|transit| transit.kind)).len() <= 1
    }),
    law(&["true order has the majority"], |said| {
        let settings = &said.run.scenario().settings;
        settings.name("commanders") == Some("each")
            || said.run.is_honest(NodeId(0))
                && all_obey(said, &settings.name("order").unwrap().to_uppercase())
    }),
    law(&["No order has a majority"], |said| {
        let is_tied =
            |totals: &Vec<usize>| totals.iter().all(|total| 2 * total <= totals.iter().sum());
        totals(said).iter().all(is_tied)
    }),
    law(
        &["they count the same votes", "Their counts differ"],
        |said| {
            said.run.violated().is_empty()
                && (totals(said).windows(2).all(|pair| pair[0] == pair[1]))
                    != said.contains("differ")
        },
    ),
    law(&["one loyal king"], |said| {
        let algorithm = said.run.scenario().settings.name("algorithm");
        algorithm.is_some_and(|name| name.contains("king")) && said.run.violated().is_empty()
    }),
];

fn totals(said: &Statement<'_>) -> Vec<Vec<usize>> {
    let table = table(said);
    let rows = table.rows.iter();
    Vec::from_iter(rows.map(|row| {
        Vec::from_iter((0..table.values.len()).map(|value| row.voters_for(value).len()))
    }))
}

fn obeys(run: &Run, general: NodeId, order: &str) -> bool {
    run.world
        .visuals()
        .state(general)
        .to_string()
        .contains(order)
        && run.decisions().any(|event| event.node == general)
}

/// Returns whether each general in the table has decided on this order.
fn all_obey(said: &Statement<'_>, order: &str) -> bool {
    table(said)
        .rows
        .iter()
        .all(|row| row.result.ends_with(order))
}
