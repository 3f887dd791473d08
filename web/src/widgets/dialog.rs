//! Opens and closes the page's dialogs, and copies their fields to the clipboard.
//!
//! The model says which dialog is open, but the browser can also dismiss a dialog by itself, for
//! example on Escape. The code here keeps the two in step, with the help of an attribute that
//! records what the page believes.

use crate::browser::{tasks, window};
use crate::widgets::PageContext;
use gloo_timers::callback::Timeout;
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::address::share::is_long_lesson_link;
use std::net::IpAddr;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{HtmlDialogElement, HtmlDocument, HtmlElement, HtmlTextAreaElement};
use yew::prelude::*;

/// The number of attempts to focus an element. They are `FOCUS_MS` milliseconds apart.
const FOCUS_TRIES: u8 = 40;
const FOCUS_MS: u32 = 50;

/// An attribute set on a dialog from when the app opens it until the app has handled its closing.
const SHOWN: &str = "data-shown";

/// Returns the `ref` for a dialog element, and keeps the dialog open whenever `open` is true.
#[hook]
pub(crate) fn use_dialog(open: bool) -> NodeRef {
    let dialog = use_node_ref();
    let element = dialog.clone();
    use_effect(move || {
        show(&element, open);
    });
    dialog
}

/// Opens a dialog and focuses its heading, or closes it. Returns true if this call opened it.
///
/// Call it after every render: if a dialog is dismissed and requested again between two renders,
/// `open` does not change.
pub(crate) fn show(dialog: &NodeRef, open: bool) -> bool {
    let dialog = dialog.cast::<HtmlDialogElement>();
    let Some(dialog) = dialog.filter(|dialog| dialog.has_attribute(SHOWN) != open) else {
        return false;
    };
    if open {
        let _ = dialog.set_attribute(SHOWN, "");
        let _ = dialog.show_modal();
        focus(&dialog, "h2");
        dialog.set_scroll_top(0);
    } else {
        close(&dialog);
    }
    open
}

fn close(dialog: &HtmlDialogElement) {
    let _ = dialog.remove_attribute(SHOWN);
    dialog.close();
    // A hidden field would keep the focus, and swallow shortcuts, until the next frame.
    if let Ok(Some(field)) = dialog.query_selector(":focus") {
        let _ = field.unchecked_into::<HtmlElement>().blur();
    }
}

/// Handles the events `cancel` and `close`, with which the browser dismisses a dialog.
///
/// `cancel` comes at once, but not always. `close` comes a frame late, when the user may have
/// requested a dialog again, so it counts only if the page does not know of the closing yet.
pub(crate) fn dismissed(context: &PageContext) -> Callback<Event> {
    let report = context.on::<()>(UiAction::ShowDialog(None));
    Callback::from(move |event: Event| {
        // A file input in the dialog also fires `cancel`.
        if let Some(dialog) = event.target_dyn_into::<HtmlDialogElement>()
            && dialog.has_attribute(SHOWN)
            && (event.type_() == "cancel" || !dialog.open())
        {
            close(&dialog);
            report.emit(());
        }
    })
}

/// Focuses the first element in a dialog that matches `selector`. Returns false if there is none.
fn focus(dialog: &HtmlDialogElement, selector: &str) -> bool {
    let found = dialog.query_selector(selector).ok().flatten();
    let found = found.and_then(|found| found.dyn_into::<HtmlElement>().ok());
    found.is_some_and(|found| found.focus().is_ok())
}

/// Focuses an element as soon as it can take the focus, which is when it is rendered and any dialog
/// is closed.
pub(crate) fn focus_when_ready(id: &'static str) {
    offer_focus(id, FOCUS_TRIES);
}

fn offer_focus(id: &'static str, tries: u8) {
    let guard = tasks::TaskGuard::new();
    let attempt = move || {
        let _guard = guard;
        let field = window::document().and_then(|document| document.get_element_by_id(id));
        let field = field.and_then(|field| field.dyn_into::<HtmlElement>().ok());
        let has_focus =
            field.is_some_and(|field| field.focus().is_ok() && field.matches(":focus") == Ok(true));
        if !has_focus && tries > 0 {
            offer_focus(id, tries - 1);
        }
    };
    Timeout::new(FOCUS_MS, attempt).forget();
}

/// Renders warnings about a link that only this computer or its network can reach, or that may be
/// cut short.
pub(crate) fn link_warnings(link: &str) -> Html {
    let length_warning = is_long_lesson_link(link).then(|| {
        t!("Some chats and mail programs cut a link this long. For a short link, host the lesson's file beside the page.")
    });
    let warnings = reach_warning(link).into_iter().chain(length_warning);
    warnings
        .map(|text| html! { <p class="warning">{ text }</p> })
        .collect()
}

/// Returns a warning if the host of `url` is this computer, or lies on a private network.
fn reach_warning(url: &str) -> Option<&'static str> {
    // The host and port follow the `//` of the URL. An IPv6 address is enclosed in brackets.
    let authority = url.split('/').nth(2)?;
    let host = match authority.strip_prefix('[') {
        Some(rest) => rest.split(']').next()?,
        None => authority.split(':').next()?,
    };
    let top_level_domain = host.rsplit('.').next()?;
    let (is_this_computer, is_private) = match host.parse::<IpAddr>() {
        Ok(ip) if ip.is_loopback() || ip.is_unspecified() => (true, false),
        Ok(IpAddr::V4(ip)) => (false, ip.is_private() || ip.is_link_local()),
        Ok(IpAddr::V6(ip)) => (false, ip.is_unique_local() || ip.is_unicast_link_local()),
        Err(_) => (top_level_domain == "localhost", top_level_domain == "local"),
    };
    if is_this_computer {
        return Some(t!(
            "This link works only on this computer. For others, make it on a hosted copy of the page."
        ));
    }
    is_private.then(|| t!("This link works only on this network. For others, make it on a hosted copy of the page."))
}

/// Returns a callback that calls `then`, unless the dialog has an invalid field. In that case the
/// field is focused and an error is reported.
pub(crate) fn if_valid(
    dialog: &NodeRef,
    report_error: Callback<String>,
    then: Callback<MouseEvent>,
) -> Callback<MouseEvent> {
    let dialog = dialog.clone();
    Callback::from(move |event| {
        let open = dialog.cast::<HtmlDialogElement>();
        if open.is_some_and(|dialog| focus(&dialog, "[aria-invalid=true]:not([hidden] *)")) {
            return report_error.emit(t!("Correct the red field first.").into());
        }
        then.emit(event);
    })
}

/// Clears the status message of a copy when the field's text changes, since the clipboard still has
/// the old text.
#[hook]
pub(crate) fn use_cleared_by(text: String, status: &UseStateHandle<String>) {
    let status = status.clone();
    use_effect_with(text, move |_| {
        if !status.is_empty() {
            status.set(String::new());
        }
    });
}

/// Returns a callback that copies a field's text, and reports the result under `name`.
pub(crate) fn copy_callback(
    name: &'static str,
    field: &NodeRef,
    status: &UseStateHandle<String>,
) -> Callback<MouseEvent> {
    let field = field.clone();
    let status = status.clone();
    Callback::from(move |_| {
        let field = field.clone();
        let status = status.clone();
        tasks::spawn(async move {
            let is_copied = copy(&field).await;
            status.set(if is_copied {
                t!("{name}: copied.", name)
            } else {
                t!("{name}: selected; press Ctrl+C or ⌘C.", name)
            });
        });
    })
}

/// Copies a field's text with the Clipboard API or, where that is blocked as in many frames, with
/// `execCommand`. Returns false if both fail, and the text then stays selected.
async fn copy(field: &NodeRef) -> bool {
    let (Some(area), Some(window)) = (field.cast::<HtmlTextAreaElement>(), web_sys::window())
    else {
        return false;
    };
    let _ = area.focus();
    area.select();
    // Without a secure context there is no clipboard, whatever the types say.
    let clipboard = window.navigator().clipboard();
    if clipboard.is_object()
        && JsFuture::from(clipboard.write_text(&area.value()))
            .await
            .is_ok()
    {
        return true;
    }
    let document = window.document();
    let document = document.and_then(|document| document.dyn_into::<HtmlDocument>().ok());
    document.is_some_and(|document| document.exec_command("copy").unwrap_or(false))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_loopback_and_private_hosts_get_a_warning() {
        let warning = |host| reach_warning(&format!("http://{host}/page/"));
        for host in ["localhost:8080", "127.0.0.1", "[::1]:8080"] {
            assert!(warning(host).unwrap().contains("this computer"), "{host}");
        }
        for host in ["192.168.1.5:8080", "[fd00::1]", "laptop.local"] {
            assert!(warning(host).unwrap().contains("this network"), "{host}");
        }
        assert_eq!(warning("10.example.org").or(warning("192.0.2.1")), None);
    }
}
