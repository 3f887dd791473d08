//! Rasterizes SVG images.

use js_sys::{Function, Promise};
use quorumscope_engine::t;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement};

/// Creates a detached canvas and its 2D context.
pub(super) fn canvas(
    width: u32,
    height: u32,
) -> Result<(HtmlCanvasElement, CanvasRenderingContext2d), JsValue> {
    let document = web_sys::window().and_then(|window| window.document());
    let canvas = document.ok_or("no document")?.create_element("canvas")?;
    let canvas: HtmlCanvasElement = canvas.dyn_into()?;
    canvas.set_width(width);
    canvas.set_height(height);
    let context = canvas.get_context("2d")?.ok_or("no context")?.dyn_into()?;
    Ok((canvas, context))
}

/// Renders an SVG as a PNG, enlarged by `scale`.
pub(crate) async fn png(
    svg: &str,
    (width, height): (f64, f64),
    scale: f64,
) -> Result<Blob, JsValue> {
    let image = HtmlImageElement::new()?;
    let text: String = js_sys::encode_uri_component(svg).into();
    image.set_src(&format!("data:image/svg+xml,{text}"));
    JsFuture::from(image.decode()).await?;
    let (width, height) = ((width * scale).round(), (height * scale).round());
    let (canvas, context) = canvas(width as u32, height as u32)?;
    context.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)?;
    let encoded = Promise::new(&mut |done: Function, failed: Function| {
        if let Err(error) = canvas.to_blob(&done) {
            let _: Result<JsValue, JsValue> = failed.call1(&JsValue::NULL, &error);
        }
    });
    let blob = JsFuture::from(encoded).await?;
    blob.dyn_into()
        .map_err(|_| t!("no file was produced").into())
}
