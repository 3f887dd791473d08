//! Inverts the colours of a Byzantine node's card, so that its content is readable on the dark
//! fill.

use super::super::{Ink, Mark};

/// Swaps the light and dark colours of a card's marks. The colours of values and of the observer's
/// eye icon stay unchanged.
pub(super) fn invert(marks: &mut [Mark]) {
    let invert = |ink: &mut Ink| match ink {
        Ink::Kind(_) | Ink::OnKind(_) => {}
        Ink::Node | Ink::Raised | Ink::BadWash => *ink = Ink::Traitor,
        _ => *ink = Ink::OnTraitor,
    };
    for mark in marks {
        match mark {
            Mark::Path {
                fill: Some(Ink::Observer),
                ..
            }
            | Mark::Path {
                stroke: Some((Ink::Observer, _)),
                ..
            } => {}
            Mark::Path { fill, stroke, .. } => {
                fill.iter_mut().for_each(invert);
                stroke.iter_mut().for_each(|outline| invert(&mut outline.0));
            }
            Mark::Text { ink, .. } => invert(ink),
        }
    }
}
