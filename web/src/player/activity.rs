//! Defines `quorumscopeActivity()`, which tells a test whether the page is idle.
//!
//! The returned promise resolves once Yew has run all queued updates and renders, to one of:
//!
//! - `"updating"`: the DOM or the address lags behind the state, or a run is being computed;
//! - `"loading"`: only a download or another short task is pending;
//! - `"idle"`: neither. A run may be playing.

use super::App;
use crate::browser::tasks;
use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::prelude::*;
use yew::html::{AnyScope, Scope};
use yew::prelude::*;

/// The component that answers `quorumscopeActivity()`. It resolves the promises in `rendered`,
/// which Yew calls last.
///
/// The probe is a separate component so that a query does not render the app, which would hide a
/// missing update.
pub(super) struct ActivityProbe {
    resolvers: Vec<Function>,
}

impl Component for ActivityProbe {
    type Message = Function;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link().clone();
        let probe = move || Promise::new(&mut |resolve, _| link.send_message(resolve));
        let probe = Closure::<dyn Fn() -> Promise>::new(probe).into_js_value();
        let _ = Reflect::set(&js_sys::global(), &"quorumscopeActivity".into(), &probe);
        Self {
            resolvers: Vec::new(),
        }
    }

    fn update(&mut self, _: &Context<Self>, resolve: Function) -> bool {
        self.resolvers.push(resolve);
        true
    }

    fn view(&self, _: &Context<Self>) -> Html {
        Html::default()
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let parent = ctx.link().get_parent();
        let scope = parent.and_then(AnyScope::find_parent_scope::<App>);
        let app = scope.as_ref().and_then(Scope::get_component);
        let activity = if app
            .as_ref()
            .is_none_or(|app| app.state.is_updating() || app.browser.history.is_pending())
        {
            "updating"
        } else if tasks::any_pending() || app.is_some_and(|app| app.loading.is_unfinished()) {
            "loading"
        } else {
            "idle"
        };
        for resolve in self.resolvers.drain(..) {
            let _ = resolve.call1(&JsValue::NULL, &activity.into());
        }
    }
}
