//! Messages that stay as arrows after they have arrived, each in the colour and shape of its value.

use super::{Picture, sample};
use crate::geometry::Rect;
use crate::run::conflict::Look;
use crate::run::present::Present;
use crate::scene::lane::Lane;
use crate::scene::layout::Layout;
use crate::scene::legend::{Entry, Key};
use crate::scene::measure::{self, SMALL};
use crate::scene::shapes::{shape, style};
use crate::scene::token::is_free;
use crate::scene::{Ink, Scene};
use quorumscope_engine::model::schematic::Arrows;
use quorumscope_engine::t;

/// With more arrows, they are thin.
const MAX_BOLD: usize = 16;
/// With more, none has its value as a word.
const MAX_SPELT: usize = 4;
/// Where on its arrow a value may stand, the best place first.
const ALONG: [f32; 7] = [0.62, 0.72, 0.5, 0.4, 0.3, 0.25, 0.78];

impl Picture for Arrows {
    fn underlay(
        &self,
        scene: &mut Scene,
        present: &Present,
        layout: &Layout,
        taken: &mut Vec<Rect>,
    ) {
        let width = if self.received.len() > MAX_BOLD {
            1.25
        } else {
            2.0
        };
        // They must not be taken for the messages in flight.
        let is_at_rest = present.flights.is_empty();
        let mut labels = Vec::new();
        for &(from, to, kind) in &self.received {
            let Some(lane) = Lane::between(layout, from, to) else {
                continue;
            };
            let (hue, form) = style(present.spec, kind);
            arrow(
                scene,
                &lane,
                (Ink::Kind(hue), width),
                if is_at_rest { 0.9 } else { 0.3 },
            );
            let free = |size| {
                let places = ALONG.map(|along| Rect::from_center(lane.at(along), size));
                (places.into_iter()).find(|place| is_at_rest && is_free(*place, layout, taken))
            };
            // A figure has no legend, so the value is spelt out where there is room.
            let title = t(present.kinds[usize::from(kind)].title);
            let spelt = free((measure::width(title, SMALL, true) + 8.0, SMALL + 4.0));
            if let Some(place) = spelt.filter(|_| self.received.len() <= MAX_SPELT) {
                labels.push((place, title, hue));
                taken.push(place);
            } else if let Some(place) = free((6.0 * width, 6.0 * width)) {
                scene.polygon(
                    place.center(),
                    3.4 * width,
                    &shape(form),
                    Some(Ink::Kind(hue)),
                    Some((Ink::Paper, 1.0)),
                );
                taken.push(place);
            }
        }
        for (place, title, hue) in labels {
            scene.rounded_rect(place, 4.0, Some(Ink::Kind(hue)), Some((Ink::Paper, 1.0)));
            scene.plain_text(place.center(), title, (SMALL, true), Ink::OnKind(hue));
        }
    }

    /// Each card lists what its node has received from whom.
    fn describe(&self, _: &Present) -> Vec<String> {
        Vec::new()
    }

    fn underlay_keys(&self) -> Vec<Key> {
        let key = Key::new(t!("received"), &|scene, middle| {
            let lane = Lane::bent(middle.offset(-8.0, 0.0), middle.offset(8.0, 0.0), 0.0);
            arrow(scene, &lane, (Look::First.ink(), 2.0), 0.9);
        });
        Vec::from_iter((!self.received.is_empty()).then_some(key))
    }

    fn legend(&self, _: &Present) -> Vec<Entry> {
        vec![sample(
            t!("an order that has arrived, in the colour and shape of its value"),
            &|scene, middle| {
                let (lane, look) = (
                    Lane::bent(middle.offset(-34.0, 0.0), middle.offset(34.0, 0.0), 0.0),
                    Look::First,
                );
                arrow(scene, &lane, (look.ink(), 2.0), 1.0);
                scene.polygon(middle, 7.0, &look.glyph(), Some(look.ink()), None);
            },
        )]
    }
}

pub(super) fn arrow(scene: &mut Scene, lane: &Lane, stroke: (Ink, f32), alpha: f32) {
    scene
        .path([lane.up_to(1.0), lane.head()].concat(), None, Some(stroke))
        .faded(alpha);
}
