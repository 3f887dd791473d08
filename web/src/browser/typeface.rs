//! Measures the page's typeface for the canvases, once the loader has added it to the document.

use super::theme::Theme;
use super::{canvas, loader, picture};
use quorumscope_scene::measure;
use wasm_bindgen_futures::JsFuture;

/// The font size at which letters are measured. It is large, since browsers may round a width.
const SIZE: f32 = 1000.0;

/// Waits for the typeface, and passes the widths of its letters to the model. Returns `None` if the
/// page has to do without the typeface.
pub(crate) async fn load() -> Option<()> {
    let has_typeface = JsFuture::from(loader::load_typeface()).await.ok()?;
    if !has_typeface.is_truthy() {
        return None;
    }
    let theme = Theme::read()?;
    let context_of = |bold: bool| {
        let (_, context) = picture::canvas(1, 1).ok()?;
        context.set_font(&canvas::font(SIZE, bold, &theme));
        Some(context)
    };
    let contexts = [context_of(false)?, context_of(true)?];
    // Each width is given as a fraction of the font size.
    measure::set_typeface(&|letter, bold| {
        let metrics = contexts[usize::from(bold)].measure_text(letter.encode_utf8(&mut [0; 4]));
        metrics.map_or(1.0, |metrics| metrics.width() as f32 / SIZE)
    });
    Some(())
}
