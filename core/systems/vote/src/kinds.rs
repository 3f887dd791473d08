//! The message kinds of the vote: REPORT and PROPOSE, one kind for each value.

use quorumscope_engine::model::protocol::About::View;
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::text;

/// The message kinds of the normal case.
pub(super) const PATH: &[&str] = &["report-0", "report-1", "propose-1"];

/// Indexed by `Message::kind`.
pub(super) const KINDS: &[Kind] = &[
    Kind::new(
        text!("report-0"),
        '0',
        View,
        "says that the sender's current value is 0",
    )
    .titled(text!("REPORT(0)"))
    .with_article("a REPORT(0)"),
    Kind::new(
        text!("report-1"),
        '1',
        View,
        "says that the sender's current value is 1",
    )
    .titled(text!("REPORT(1)"))
    .with_article("a REPORT(1)"),
    Kind::new(
        text!("propose-0"),
        'O',
        View,
        "says that a majority reported 0",
    )
    .titled(text!("PROPOSE(0)"))
    .with_article("a PROPOSE(0)"),
    Kind::new(
        text!("propose-1"),
        'I',
        View,
        "says that a majority reported 1",
    )
    .titled(text!("PROPOSE(1)"))
    .with_article("a PROPOSE(1)"),
    Kind::new(
        text!("propose-none"),
        '?',
        View,
        "says that it saw no majority",
    )
    .titled(text!("PROPOSE(?)"))
    .with_article("a PROPOSE(?)"),
];
