//! Tracks which canvases are out of view, and tells the player when a canvas may need painting.
//!
//! A canvas that nobody sees is not repainted. The browser's `IntersectionObserver` and
//! `ResizeObserver` report when a canvas scrolls into view or changes its size. While the page is
//! printed, every canvas counts as in view.

use super::app;
use gloo_events::EventListener;
use js_sys::{Array, Object, Reflect, WeakSet};
use quorumscope_model::action::External;
use std::cell::{Cell, OnceCell};
use wasm_bindgen::prelude::*;
use web_sys::{Element, ResizeObserver};

/// The distance from the viewport within which a canvas counts as in view, so that it is up to date
/// when it becomes visible.
const MARGIN: &str = "100px";

#[wasm_bindgen]
extern "C" {
    type IntersectionObserver;
    #[wasm_bindgen(constructor, catch)]
    fn new(callback: &JsValue, options: &Object) -> Result<IntersectionObserver, JsValue>;
    #[wasm_bindgen(method)]
    fn observe(this: &IntersectionObserver, target: &Element);
    #[wasm_bindgen(method)]
    fn unobserve(this: &IntersectionObserver, target: &Element);
}

struct Observers {
    position: IntersectionObserver,
    size: ResizeObserver,
    out_of_view: WeakSet,
}

thread_local! {
    static OBSERVERS: OnceCell<Observers> = const { OnceCell::new() };
    static IS_PRINTING: Cell<bool> = const { Cell::new(false) };
}

/// Calls `on_change` whenever a canvas enters or leaves the view, or is resized. Until this is
/// called, every canvas counts as in view.
pub(crate) fn start(on_change: impl Fn() + 'static) -> Option<()> {
    let out_of_view = WeakSet::new();
    let hidden_canvases = out_of_view.clone();
    let callback = Closure::<dyn Fn(Array)>::new(move |entries: Array| {
        for entry in entries.iter() {
            let field = |name: &str| Reflect::get(&entry, &name.into()).unwrap_or_default();
            let target: Object = field("target").unchecked_into();
            // Both observers share this callback. A resize entry has no such field.
            match field("isIntersecting").as_bool() {
                Some(true) => _ = hidden_canvases.delete(&target),
                Some(false) => _ = hidden_canvases.add(&target),
                None => {}
            }
        }
        on_change();
    });
    let callback = callback.into_js_value();
    let options = Object::new();
    Reflect::set(&options, &"rootMargin".into(), &MARGIN.into()).ok()?;
    let observers = Observers {
        position: IntersectionObserver::new(&callback, &options).ok()?,
        size: ResizeObserver::new(callback.unchecked_ref()).ok()?,
        out_of_view,
    };
    let window = web_sys::window()?;
    // Repaint when printing begins and when it ends.
    for (event, is_printing) in [("beforeprint", true), ("afterprint", false)] {
        let listener = EventListener::new(&window, event, move |_| {
            IS_PRINTING.set(is_printing);
            app::send(External::Repaint);
        });
        listener.forget();
    }
    OBSERVERS.with(|cell| cell.set(observers).ok())
}

/// Observes a canvas.
pub(super) fn watch(canvas: &Element) {
    OBSERVERS.with(|observers| {
        if let Some(observers) = observers.get() {
            observers.position.observe(canvas);
            observers.size.observe(canvas);
        }
    });
}

/// Stops observing a canvas, if it has left the document.
///
/// A canvas that is still in the document stays observed. Yew may have handed it to another
/// surface, which would otherwise never learn that the canvas is in view.
pub(super) fn release(canvas: &Element) {
    OBSERVERS.with(|observers| {
        if let Some(observers) = observers.get()
            && !canvas.is_connected()
        {
            observers.position.unobserve(canvas);
            observers.size.unobserve(canvas);
            observers.out_of_view.delete(canvas);
        }
    });
}

/// Returns whether a canvas is on the screen, or about to be printed.
pub(super) fn is_in_view(canvas: &Element) -> bool {
    IS_PRINTING.get()
        || OBSERVERS.with(|cell| {
            cell.get()
                .is_none_or(|observers| !observers.out_of_view.has(canvas))
        })
}
