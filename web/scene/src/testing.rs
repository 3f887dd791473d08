//! Helpers that check the texts of a scene, for the tests of this crate and of the page's model.

use crate::geometry::{Rect, rect};
use crate::measure::SMALL;
use crate::{Mark, Scene};

/// The overlap in pixels that counts as a rounding error.
pub(crate) const TOLERANCE: f32 = 0.3;

/// Returns each text of a scene, with its font size and its bounds.
pub(crate) fn texts(scene: &Scene) -> Vec<(&str, f32, Rect)> {
    let texts = scene.marks.iter().filter_map(|mark| match mark {
        Mark::Text { text, size, .. } => Some((text.as_str(), *size, mark.text_bounds()?)),
        _ => None,
    });
    texts.collect()
}

pub(crate) fn inside(inner: Rect, outer: Rect) -> bool {
    inner.clamp_to(outer.inflate(TOLERANCE)) == inner
}

/// Lists the texts of any picture that are too small, cut off or overlapping.
pub fn text_problems(scene: &Scene, size: (f32, f32)) -> Vec<String> {
    let picture = rect(0.0, 0.0, size.0, size.1);
    let mut texts = texts(scene);
    texts.retain(|text| !text.0.is_empty());
    let mut problems = Vec::new();
    for (index, (text, size, place)) in texts.iter().enumerate() {
        if text.ends_with('…') || !inside(*place, picture) {
            problems.push(format!("`{text}` is cut off"));
        }
        problems.extend((*size < SMALL).then(|| format!("`{text}` has {size} px")));
        let under = texts[..index]
            .iter()
            .filter(|other| other.2.gap(*place) < -TOLERANCE);
        problems.extend(under.map(|other| format!("`{text}` overlaps `{}`", other.0)));
    }
    problems
}
