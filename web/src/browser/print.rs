//! Prints a figure instead of the page.

use super::window;
use wasm_bindgen::JsValue;

/// The ID of the element that is printed.
const FIGURE_ID: &str = "figure-to-print";

/// Prints an SVG figure with a caption and, unless `address` is empty, a link.
///
/// The figure stays in the DOM, visible only in print, until [`remove_figure`].
pub(crate) fn figure(svg: &str, caption: &str, address: &str) -> Result<(), JsValue> {
    let window = web_sys::window().ok_or("no window")?;
    let document = window.document().ok_or("no document")?;
    remove_figure();
    let figure = document.create_element("figure")?;
    figure.set_id(FIGURE_ID);
    figure.set_inner_html(svg);
    let figcaption = document.create_element("figcaption")?;
    for line in caption.lines() {
        let paragraph = document.create_element("p")?;
        paragraph.set_text_content(Some(line));
        figcaption.append_child(&paragraph)?;
    }
    if !address.is_empty() {
        let link = document.create_element("a")?;
        link.set_attribute("href", address)?;
        link.set_text_content(Some(address));
        figcaption.append_child(&link)?;
    }
    figure.append_child(&figcaption)?;
    document.body().ok_or("no body")?.append_child(&figure)?;
    window.print()
}

/// Removes the printed figure from the DOM, if there is one.
pub(crate) fn remove_figure() {
    if let Some(figure) =
        window::document().and_then(|document| document.get_element_by_id(FIGURE_ID))
    {
        figure.remove();
    }
}
