//! The message kinds of the generals: one for each order.

use crate::overview::relays;
use crate::spec::{self, Algorithm};
use quorumscope_engine::model::protocol::{About, Kind};
use quorumscope_engine::{declare, t, text};

/// The message kinds of the normal case.
pub(super) const PATH: &[&str] = &[ATTACK.name];

declare!(
    /// All kinds.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const ATTACK: Kind = Kind::new(
        text!("attack"),
        'A',
        About::Number,
        "gives or relays the order to attack",
    )
    .titled(text!("ATTACK"))
    .with_article(text!("ATTACK"))
    .narration("{Who} {who:sends|send} ATTACK.")
    .caption(SENDS)
    .caption_when(relays::were_heard, RELAYS_HEARD)
    .caption_when(relays::are_relayed, RELAYS_DEFAULT)
    .purpose(|scenario| {
        let settings = spec::settings(&scenario.settings, &scenario.membership);
        match settings.algorithm {
            Algorithm::Om => t!(
                "A traitorous commander can send conflicting orders. So each lieutenant relays \
                 what he received to the others, round by round, and takes the majority."
            )
            .into(),
            Algorithm::Sm => t!(
                "A loyal general's signature cannot be forged. Two different orders signed by the \
                 commander prove that he is a traitor."
            )
            .into(),
            _ => t!(
                "A general with a strong majority, such as {some} matching values, keeps his \
                 value. The others adopt the king's. Among {kings:# king|# kings}, at least one \
                 must be loyal.",
                some = scenario
                    .membership
                    .total()
                    .saturating_sub(settings.m as u16),
                kings = settings.m + 1
            ),
        }
    });

    pub(crate) const RETREAT: Kind = Kind::new(
        text!("retreat"),
        'R',
        About::Number,
        "gives or relays the order to retreat",
    )
    .titled(text!("RETREAT"))
    .with_article(text!("RETREAT"))
    .narration("{Who} {who:sends|send} RETREAT.")
    .caption(SENDS)
    .caption_when(relays::were_heard, RELAYS_HEARD)
    .caption_when(relays::are_relayed, RELAYS_DEFAULT);

    pub(crate) const HOLD: Kind = Kind::new(
        text!("hold"),
        'H',
        About::Number,
        "gives or relays a third order, to hold the position",
    )
    .titled(text!("HOLD"))
    .with_article(text!("HOLD"))
    .narration("{Who} {who:sends|send} HOLD.")
    .caption(SENDS)
    .caption_when(relays::were_heard, RELAYS_HEARD)
    .caption_when(relays::are_relayed, RELAYS_DEFAULT);
);

const SENDS: &str = text!("Round {round}: {who} {who:sends|send} {kind}.");
const RELAYS_HEARD: &str =
    text!("Round {round}: {who} {who:relays what he|relay what they} heard: {kind}.");
const RELAYS_DEFAULT: &str =
    text!("Round {round}: {who} {who:relays|relay} {kind}, the default for a missing order.");
