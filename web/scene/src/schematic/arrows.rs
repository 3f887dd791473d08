//! Keeps the messages of Byzantine nodes in the picture after they have arrived.
//!
//! This schematic draws nothing itself. It reports those messages to the stage, which draws them as
//! spokes, like every other lie. A spoke has no head and no glyph, so it cannot be mistaken for a
//! message that is still in flight.

use super::{Picture, sample};
use crate::conflict::LookStyle;
use crate::legend::Entry;
use quorumscope_engine::drawing::schematic::Arrows;
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_session::conflict::{Look, SentValue};
use quorumscope_session::present::Present;

impl Picture for Arrows {
    fn values_sent_by(&self, present: &Present, sender: NodeId) -> Option<Vec<SentValue>> {
        let mut sent_values = Vec::new();
        for (index, kind) in (0..).zip(present.kinds) {
            let of_this_kind = self.received.iter();
            let of_this_kind =
                of_this_kind.filter(|(from, _, sent_kind)| *from == sender && *sent_kind == index);
            let mut recipients = Vec::from_iter(of_this_kind.map(|(_, recipients, _)| *recipients));
            if recipients.is_empty() {
                continue;
            }
            recipients.sort_unstable();
            let title = t(kind.title);
            sent_values.push(SentValue {
                look: Look::of_kind(present.spec, index).unwrap_or(Look::Other),
                name: Text::from(title).or(String::from_iter(title.chars().take(1))),
                to: recipients,
                value: index.into(),
            });
        }
        Some(sent_values)
    }

    /// Returns no sentences, because the description of the conflict already says what each
    /// Byzantine node sent to whom.
    fn describe(&self, _: &Present) -> Vec<String> {
        Vec::new()
    }

    fn legend(&self, _: &Present) -> Vec<Entry> {
        vec![sample(
            t!("a traitor's order that has arrived, in the colour of its value"),
            &|scene, middle| {
                let [start, end] = [-34.0, 34.0].map(|x| middle.offset(x, 0.0));
                scene.line(start, end, Look::Second.ink(), 3.0);
            },
        )]
    }
}
