//! Builds the keys that the strip above the stage shows for a service. The key of an unusual mark,
//! such as a retry, appears only once the run has drawn that mark.

use super::{barrier, results, strips};
use crate::legend::Key;
use crate::schematic::canvas::{glyph, ink, kind_keys};
use crate::shapes::{colour, style};
use quorumscope_engine::drawing::schematic::{RequestEnding, ServiceQueues};
use quorumscope_engine::drawing::shape::{DIAMOND, DOT};
use quorumscope_engine::drawing::stage::Hue;
use quorumscope_engine::{t, text};
use quorumscope_session::present::Present;

/// Returns the keys for the marks that the service's picture uses.
pub(super) fn legend_keys(service: &ServiceQueues, present: &Present) -> Vec<Key> {
    let message = |name, form, hue| {
        Key::new(name, &|scene, middle| {
            glyph(scene, form, ink(hue), middle, 6.0);
        })
    };
    let has_ended = |ending: RequestEnding| {
        let mut latest = service.clients.iter().flat_map(|client| &client.latest);
        latest.any(|(_, result)| *result == ending)
    };
    let has_strips = service.uptime.is_some();
    let fallback = t(text!("card" | "fallback"));
    let mut keys = Vec::from_iter(strips::keys().into_iter().filter(|_| has_strips));
    keys.push(message(t!("request"), DOT, Hue::BLUE));
    keys.push(message(t!("response"), DIAMOND, Hue::BLUE));
    let names = [t!("answered"), fallback, t!("failed")];
    for (ending, name) in results::ENDINGS.into_iter().zip(names) {
        if !has_strips && has_ended(ending) {
            keys.push(Key::new(name, &|scene, middle| {
                results::marks(scene, &[(middle, ending)], 5.0);
            }));
        }
    }
    if service.has_retries {
        keys.push(message(t(text!("card" | "retry")), DOT, Hue::ORANGE));
    }
    let mut waiting = service.machines.iter().flat_map(|machine| &machine.waiting);
    if !has_strips && waiting.any(|hue| *hue == Hue::SLATE) {
        keys.push(message(t!("abandoned"), DOT, Hue::SLATE));
    }
    if !has_strips && !service.avoided.is_empty() {
        keys.push(Key::new(t!("not used"), &barrier));
    }
    if has_ended(RequestEnding::Fallback) {
        keys.push(message(t!("fallback response"), DIAMOND, Hue::YELLOW));
    }
    // Add keys for the other kinds of message. Requests and responses need no more, because they
    // keep their look from hop to hop.
    let is_other = |kind: u8| style(present.spec, kind).0 != colour(Hue::BLUE.0);
    keys.extend(kind_keys(present, &is_other));
    keys
}
