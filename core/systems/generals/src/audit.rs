//! Turns the generals' messages into statements for an audit, and defines their only offence: a
//! double order. `docs/reference/audit.md` lists the statements.

use crate::order::{Msg, Order};
use crate::path::Path;
use crate::spec;
use quorumscope_engine::audit::properties::NO_FALSE_ACCUSATION;
use quorumscope_engine::audit::{
    Accountability, Audit, Offence, Pattern, Statement, StatementKind, Statements,
};
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::{t, text};
use std::any::Any;

/// The kind of statement for an oral message, or for the commander's signature on an order.
const ORDER: u8 = 0;
/// The kind of statement for a lieutenant's signature on an order that he relays. Signing two
/// orders is no offence for a lieutenant, because that is how he exposes the commander.
const RELAY: u8 = 1;

/// Declares how the generals are audited. A statement's `view` is its round, and its `sequence` is
/// the number of its [`Path`].
pub(crate) const ACCOUNTABILITY: Accountability = Accountability {
    kinds: &[kind("order", text!("order")), kind("relay", text!("relay"))],
    offences: &[Offence {
        name: "double-order",
        title: text!("Double order"),
        pattern: Pattern::Equivocation(&[ORDER]),
        describe: two_orders,
    }],
    properties: &[&NO_FALSE_ACCUSATION],
    is_signed: spec::is_signed,
    read,
    value_name: |_, statement| Some(order_of(statement).name().into()),
    describe,
    details: |_, statement| object!({ "path": path_of(statement).names().collect::<Vec<_>>() }),
    ..Accountability::NONE
};

const fn kind(name: &'static str, title: &'static str) -> StatementKind {
    StatementKind {
        name,
        title,
        has_sequence: false,
    }
}

/// Extracts the statements of a message: one for an oral message, or one for each signature.
fn read(message: &dyn Any, out: &mut Statements<'_>) {
    let Some(msg) = message.downcast_ref::<Msg>() else {
        return;
    };
    let Some(signatures) = &msg.signatures else {
        return out.add(statement(
            out.sender(),
            ORDER,
            msg.round,
            msg.path,
            msg.order,
        ));
    };
    for signature in signatures.iter() {
        // A signature does not cover the round; the k-th belongs to round k.
        let order = signature.body().order;
        let path = signature.body().path;
        let kind = if path.len() == 1 { ORDER } else { RELAY };
        out.add(statement(
            signature.by(),
            kind,
            path.len() as u32,
            path,
            order,
        ));
    }
}

const fn statement(signer: NodeId, kind: u8, round: u32, path: Path, order: Order) -> Statement {
    Statement {
        signer,
        kind,
        view: round,
        sequence: path.number(),
        value: order.index() as u64,
        body: None,
    }
}

pub(crate) const fn order_of(statement: &Statement) -> Order {
    Order::ALL[statement.value as usize]
}

pub(crate) const fn path_of(statement: &Statement) -> Path {
    Path::from_number(statement.sequence)
}

fn describe(_: &Audit<'_>, statement: &Statement) -> String {
    let order = t(order_of(statement).name());
    let round = statement.view;
    match path_of(statement) {
        path if path.len() == 1 => t!("{order} in round {round}", order, round),
        path => t!(
            "{order} in round {round}, relayed on the path {path}",
            order,
            round,
            path = path.to_string()
        ),
    }
}

/// Describes a double order in a sentence, given the two conflicting statements.
fn two_orders(audit: &Audit<'_>, statements: &[&Statement]) -> String {
    let [first_statement, second_statement] = statements else {
        return String::new();
    };
    let who = audit.scenario().membership.name(first_statement.signer);
    let first = t(order_of(first_statement).name());
    let second = t(order_of(second_statement).name());
    if audit.is_signed() {
        t!(
            "{Who} signed two orders as commander: {first} and {second}.",
            who,
            first,
            second
        )
    } else {
        t!(
            "{Who} sent two orders on the path {path} in round {round}: {first} and {second}.",
            who,
            path = path_of(first_statement).to_string(),
            round = first_statement.view,
            first,
            second
        )
    }
}
