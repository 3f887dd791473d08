//! Downloads files and prints figures.

use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, Document, HtmlAnchorElement, Url, Window};

/// The ID of the element that is printed instead of the page.
const FIGURE_ID: &str = "figure-to-print";

fn window_and_document() -> Result<(Window, Document), JsValue> {
    let window = web_sys::window().ok_or("no window")?;
    let document = window.document().ok_or("no document")?;
    Ok((window, document))
}

/// Starts a download. Returns false if the browser may have blocked it silently.
///
/// An iframe cannot detect whether it may download. An opaque origin indicates a sandbox, where no
/// download is attempted.
///
/// # Errors
/// Propagates browser errors.
#[wasm_bindgen]
pub fn keep(name: &str, file: &Blob) -> Result<bool, JsValue> {
    let (window, document) = window_and_document()?;
    let sandbox = window.origin() == "null" && window.location().protocol()? != "file:";
    if !sandbox {
        let url = Url::create_object_url_with_blob(file)?;
        let link: HtmlAnchorElement = document.create_element("a")?.dyn_into()?;
        link.set_href(&url);
        link.set_download(name);
        link.click();
    }
    let framed = JsValue::from(window.parent()?) != JsValue::from(&window);
    Ok(!sandbox && !framed)
}

/// Prints an SVG figure with a caption and, unless `address` is empty, a link.
///
/// The figure stays in the DOM, visible only in print, until [`take_down`].
///
/// # Errors
/// Propagates browser errors.
#[wasm_bindgen]
pub fn print(svg: &str, caption: &str, address: &str) -> Result<(), JsValue> {
    let (window, document) = window_and_document()?;
    take_down()?;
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

/// Removes the printed figure from the DOM.
///
/// # Errors
/// Propagates browser errors.
#[wasm_bindgen]
pub fn take_down() -> Result<(), JsValue> {
    let (_, document) = window_and_document()?;
    if let Some(figure) = document.get_element_by_id(FIGURE_ID) {
        figure.remove();
    }
    Ok(())
}
