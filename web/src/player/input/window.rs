//! Listens to the browser's events, and turns them into actions: animation frames, keys, pointers
//! and resizing.
//!
//! [`Browser`] owns all listeners, and removes them when it is dropped. Pointer events are handled
//! on the document, and are passed to the model with their position on the picture that they hit.

use super::focus::FocusKeeper;
use super::history::History;
use super::{click_guard, keys, number_fields, terms};
use crate::browser::loader::{SIGHT_CHANGED, THEME_CHANGED};
use crate::browser::theme::{self, Theme};
use crate::browser::{app, transfer, window};
use gloo_events::{EventListener, EventListenerOptions};
use gloo_render::{AnimationFrame, request_animation_frame};
use quorumscope_model::action::{Action, Change, Contact, External, Pointer, UiAction};
use quorumscope_model::ui::{PageRegion, Picture, PointerPhase};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Element, Event, FocusOptions, HtmlCanvasElement, HtmlElement, MouseEvent, PointerEvent,
    ResizeObserver,
};
use yew::{Callback, NodeRef};

/// The style sheet's media query for the one-column layout.
const NARROW: &str = "(max-width: 36rem), (max-width: 60rem) and (orientation: portrait)";

/// The distance in CSS pixels that a pointer must move for a drag. A shorter movement is a click.
const DRAG_THRESHOLD: i32 = 8;

/// The pointer events that the page handles.
const POINTER_EVENTS: [(&str, PointerPhase); 4] = [
    ("pointerdown", PointerPhase::Down),
    ("pointermove", PointerPhase::Move),
    ("pointerup", PointerPhase::Up),
    ("pointercancel", PointerPhase::Cancel),
];

/// Returns the target of an event, with the canvas and the picture to which it belongs. A node's
/// button counts as the stage below it.
pub(super) fn picture_of(event: &Event) -> Option<(Element, HtmlCanvasElement, Picture)> {
    let target: Element = event.target()?.dyn_into().ok()?;
    let canvas: HtmlCanvasElement = match target.clone().dyn_into() {
        Ok(canvas) => canvas,
        Err(other) => {
            let main = other.closest(".actor").ok()??.closest(".main").ok()??;
            main.query_selector(".stage canvas")
                .ok()??
                .dyn_into()
                .ok()?
        }
    };
    let picture = match &*canvas.get_attribute("data-picture")? {
        "ring" => Picture::Stage,
        "chart" => Picture::Chart,
        // The comparison run is read-only.
        "beside" => return None,
        _ => Picture::Diagram,
    };
    Some((target, canvas, picture))
}

/// Returns the position of a pointer on a picture, in CSS pixels.
fn position_on(canvas: &Element, event: &MouseEvent) -> (f32, f32) {
    let rect = canvas.get_bounding_client_rect();
    (
        (f64::from(event.client_x()) - rect.left()) as f32,
        (f64::from(event.client_y()) - rect.top()) as f32,
    )
}

/// Returns the action for a pointer event on a picture.
fn pointer_action(event: &Event, phase: PointerPhase) -> Option<Action> {
    let (target, canvas, picture) = picture_of(event)?;
    let event = event.dyn_ref::<PointerEvent>()?;
    let id = event.pointer_id();
    let (x, y) = position_on(&canvas, event);
    match phase {
        PointerPhase::Move if event.buttons() == 0 => {
            let can_hover = event.pointer_type() != "touch";
            return can_hover.then_some(Action::Pointer(Pointer::Over(picture, Some((x, y)))));
        }
        PointerPhase::Down if event.button() != 0 => return None,
        PointerPhase::Down => {
            let _: Result<(), JsValue> = target.set_pointer_capture(id);
        }
        _ => {}
    }
    Some(Action::Pointer(Pointer::Contact(Contact {
        picture,
        phase,
        id,
        is_touch: event.pointer_type() == "touch",
        position: (x, y),
    })))
}

/// Returns the action for a right click, a long press or the menu key on a picture.
fn context_menu_action(event: &Event) -> Option<Action> {
    let (target, canvas, picture) = picture_of(event)?;
    // An event from the menu key has no pointer type.
    let by_key = |event: &PointerEvent| event.pointer_type().is_empty();
    if event.dyn_ref().is_some_and(by_key)
        && let Some(node) = keys::node_of(&target)
    {
        return Some(Action::Ui(UiAction::MenuHere(Some(node))));
    }
    let (x, y) = position_on(&canvas, event.dyn_ref::<MouseEvent>()?);
    Some(Action::Pointer(Pointer::ContextMenu(picture, x, y)))
}

/// A fault being dragged: its name, the start position, and whether it has passed the drag
/// threshold.
type DraggedFault = (&'static str, (i32, i32), bool);

/// Handles dragging a fault from its list with a mouse or pen. Returns an action while the fault
/// moves, and when it is dropped.
fn drag_fault(
    dragged: &Cell<Option<DraggedFault>>,
    event: &Event,
    phase: PointerPhase,
) -> Option<Action> {
    let pointer = event.dyn_ref::<PointerEvent>()?;
    let (x, y) = (pointer.client_x(), pointer.client_y());
    // A press on a fault's button may begin a drag.
    if phase == PointerPhase::Down {
        let grabbed = fault_under(event).filter(|_| pointer.pointer_type() != "touch");
        dragged.set(grabbed.map(|fault| (fault, (x, y), false)));
        return None;
    }
    let (fault, start, has_moved) = dragged.get()?;
    let has_moved = has_moved || (x - start.0).abs() + (y - start.1).abs() > DRAG_THRESHOLD;
    if phase == PointerPhase::Move && pointer.buttons() != 0 {
        dragged.set(Some((fault, start, has_moved)));
        return has_moved.then_some(Action::Ui(UiAction::DragFault(Some((
            fault, x as f32, y as f32,
        )))));
    }
    // The gesture has ended. Without movement it was a click, which the button handles.
    dragged.set(None);
    if !has_moved {
        return None;
    }
    let stage = web_sys::window()?
        .document()?
        .query_selector(".stage canvas")
        .ok()??;
    let (stage_x, stage_y) = position_on(&stage, pointer);
    let size = stage.get_bounding_client_rect();
    let is_over_stage = (0.0..size.width()).contains(&stage_x.into())
        && (0.0..size.height()).contains(&stage_y.into());
    // The drop has a position only if the pointer was released over the stage.
    let position = (is_over_stage && phase == PointerPhase::Up).then_some((stage_x, stage_y));
    Some(Action::Change(Change::DropFault(fault, position)))
}

/// Returns the name of the fault whose button is the target of an event.
fn fault_under(event: &Event) -> Option<&'static str> {
    let target: Element = event.target()?.dyn_into().ok()?;
    let name = target
        .closest("[data-fault]")
        .ok()??
        .get_attribute("data-fault")?;
    quorumscope_engine::fault::actions::find(&name).map(|fault| fault.name)
}

/// The app's event listeners, frame request and pending address.
pub(crate) struct Browser {
    frame: Option<AnimationFrame>,
    _keys: Option<[EventListener; 2]>,
    _pointers: Option<[EventListener; 4]>,
    _context_menu: Option<EventListener>,
    _sight: Option<EventListener>,
    _themes: Option<EventListener>,
    _click_guard: Option<[EventListener; 3]>,
    _numbers: Option<[EventListener; 2]>,
    _terms: Option<EventListener>,
    _transfers: Option<[EventListener; 6]>,
    _focus: Option<[EventListener; 3]>,
    pub(crate) focus: Rc<FocusKeeper>,
    observer: Option<(ResizeObserver, Closure<dyn FnMut()>)>,
    letters: Rc<Cell<bool>>,
    pub(crate) history: History,
}

impl Browser {
    /// Installs all listeners. `on_sight` is called when an embedded page enters or leaves the
    /// viewport.
    pub(crate) fn new(on_sight: Callback<()>) -> Self {
        let window = web_sys::window();
        let letters = Rc::new(Cell::new(true));
        let clicked = Rc::new(Cell::new(false));
        let document = window.as_ref().and_then(web_sys::Window::document);
        let keys = document
            .as_ref()
            .map(|document| keys::listen(document, [&letters, &clicked]));
        let context_menu = document.as_ref().map(|document| {
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(document, "contextmenu", options, move |event| {
                if let Some(action) = context_menu_action(event) {
                    event.prevent_default();
                    app::send(action);
                }
            })
        });
        let dragged = Rc::new(Cell::new(None));
        let is_hovering = Rc::new(Cell::new(false));
        let pointers = document.as_ref().map(|document| {
            POINTER_EVENTS.map(|(name, phase)| {
                let dragged = Rc::clone(&dragged);
                let is_hovering = Rc::clone(&is_hovering);
                let clicked = Rc::clone(&clicked);
                EventListener::new(document, name, move |event| {
                    clicked.set(clicked.get() || phase == PointerPhase::Down);
                    let action =
                        drag_fault(&dragged, event, phase).or_else(|| pointer_action(event, phase));
                    // The pointer has moved off a picture, so the hover must end.
                    let has_left = action.is_none()
                        && phase == PointerPhase::Move
                        && is_hovering.replace(false);
                    if has_left {
                        app::send(Action::Pointer(Pointer::Over(Picture::Stage, None)));
                    }
                    if let Some(action) = action {
                        is_hovering.set(
                            is_hovering.get()
                                || matches!(action, Action::Pointer(Pointer::Over(..))),
                        );
                        app::send(action);
                    }
                })
            })
        });
        let focus = Rc::new(FocusKeeper::default());
        let guard = document.as_ref().map(click_guard::listen);
        let numbers = document.as_ref().map(number_fields::listen);
        let themes = window.as_ref().map(|window| {
            let send = |_: &Event| app::send(External::ThemeChanged(theme::current()));
            EventListener::new(window, THEME_CHANGED, send)
        });
        Self {
            frame: None,
            _keys: keys,
            _pointers: pointers,
            _context_menu: context_menu,
            _sight: window.map(|window| {
                EventListener::new(&window, SIGHT_CHANGED, move |_| on_sight.emit(()))
            }),
            _themes: themes,
            _click_guard: guard,
            _numbers: numbers,
            _terms: document.as_ref().map(terms::listen),
            _transfers: document.as_ref().map(transfer::listen),
            _focus: document.as_ref().map(|document| focus.listen(document)),
            focus,
            observer: None,
            letters,
            history: History::new(),
        }
    }

    /// Turns single-letter shortcuts on or off.
    pub(crate) fn enable_shortcuts(&self, on: bool) {
        self.letters.set(on);
    }

    /// Requests an animation frame, unless one is pending.
    pub(crate) fn request_frame(&mut self) {
        if self.frame.is_none() {
            let send = move |wall| app::send(Action::External(External::Frame(wall)));
            self.frame = Some(request_animation_frame(send));
        }
    }

    pub(crate) fn on_frame(&mut self, wall: f64) {
        self.frame = None;
        self.history.on_frame(wall);
    }

    /// Notifies the app whenever the stage is resized.
    pub(crate) fn observe_resize(&mut self, canvas: &NodeRef) {
        let Some(canvas) = canvas.cast::<HtmlCanvasElement>() else {
            return;
        };
        let watched = canvas.clone();
        let on_resize = Closure::<dyn FnMut()>::new(move || {
            let size = (
                watched.client_width() as f32,
                watched.client_height() as f32,
            );
            app::send(External::Resized {
                size,
                text_scale: Theme::read().map_or(1.0, |theme| theme.scale),
                narrow: theme::matches_media(NARROW),
            });
        });
        if let Ok(observer) = ResizeObserver::new(on_resize.as_ref().unchecked_ref()) {
            observer.observe(&canvas);
            self.observer = Some((observer, on_resize));
        }
    }
}

impl Drop for Browser {
    fn drop(&mut self) {
        if let Some((observer, _)) = &self.observer {
            observer.disconnect();
        }
    }
}

/// Scrolls to a part of the page, and focuses it unless it is the stage.
pub(crate) fn scroll_to(region: PageRegion) {
    let selector = match region {
        PageRegion::Stage => ".page",
        PageRegion::Place => ".main",
        PageRegion::Playback => ".transport .play",
        PageRegion::Panel => ".side [aria-selected=true], .panel-list button",
        PageRegion::Verdict => ".phase-bar .verdict",
        PageRegion::Reason => ".explanation",
        PageRegion::OutcomeComparison => ".futures",
        PageRegion::Bottom => ".deck .bar select",
    };
    let found = web_sys::window()
        .and_then(|window| window.document())
        .and_then(|document| document.query_selector(selector).ok().flatten());
    let Some(found) = found.and_then(|found| found.dyn_into::<HtmlElement>().ok()) else {
        return;
    };
    if matches!(region, PageRegion::Place | PageRegion::Playback) {
        // A frame must not take the focus from its host page.
        if window::document().is_some_and(|document| document.has_focus() == Ok(true)) {
            let options = FocusOptions::new();
            options.set_prevent_scroll(region == PageRegion::Place);
            drop(found.focus_with_options(&options));
        }
        return;
    }
    if region != PageRegion::Stage {
        let _: Result<(), JsValue> = found.focus();
    }
    // Focusing centres a tall explanation, which hides its title, so the element is scrolled too.
    // In a frame, that scrolling would also move the host page.
    if found.matches(".verdict, .framed .explanation") == Ok(false) {
        found.scroll_into_view_with_bool(found.matches(".panel-list *") == Ok(false));
    }
}
