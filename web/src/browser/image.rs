//! Turns scenes into SVG images, for thumbnails and print.

use super::theme::Theme;
use quorumscope_scene::Scene;
use quorumscope_scene::svg::{Style, svg};

/// Returns a scene as a `data:` URL, in the current theme.
#[must_use]
pub fn data_url(scene: &Scene, size: (f32, f32)) -> Option<String> {
    let theme = Theme::read()?;
    let colour = |ink| theme.colour(ink).to_owned();
    let style = Style {
        colour: &colour,
        font: &theme.font,
        size,
        title: "",
        caption: "",
    };
    let text: String = js_sys::encode_uri_component(&svg(scene, &style)).into();
    Some(format!("data:image/svg+xml,{text}"))
}
