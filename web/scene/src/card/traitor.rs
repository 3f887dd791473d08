//! The card of a Byzantine node is inverted.

use super::super::{Ink, Mark};

/// Exchanges the light and dark colours of a card's marks. Values and the eye keep theirs.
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
                stroke.iter_mut().for_each(|it| invert(&mut it.0));
            }
            Mark::Text { ink, .. } => invert(ink),
        }
    }
}
