//! The message kinds of the generals: one for each order.

use quorumscope_engine::model::protocol::{About, Kind};
use quorumscope_engine::text;

/// The message kinds of the normal case.
pub(super) const PATH: &[&str] = &["attack"];

/// Indexed by `Order::index`.
pub(super) const KINDS: &[Kind] = &[
    Kind::new(
        text!("attack"),
        'A',
        About::Number,
        "gives or relays the order to attack",
    )
    .titled(text!("ATTACK"))
    .with_article(text!("ATTACK"))
    .narration("{Who} {who:sends|send} ATTACK."),
    Kind::new(
        text!("retreat"),
        'R',
        About::Number,
        "gives or relays the order to retreat",
    )
    .titled(text!("RETREAT"))
    .with_article(text!("RETREAT"))
    .narration("{Who} {who:sends|send} RETREAT."),
    Kind::new(
        text!("hold"),
        'H',
        About::Number,
        "gives or relays a third order, to hold the position",
    )
    .titled(text!("HOLD"))
    .with_article(text!("HOLD"))
    .narration("{Who} {who:sends|send} HOLD."),
];
