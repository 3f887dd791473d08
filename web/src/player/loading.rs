//! Downloads the features that the state needs, and prefetches those that the visitor is likely to
//! need next.
//!
//! After each action, [`Loading`] compares the table of features with the state, and requests
//! whatever is needed and missing. Once nothing else is loading, it prefetches the likely features
//! one at a time. A failed download is remembered, and is tried again only when the user asks.

use super::{App, Message};
use crate::browser::loader::post_event;
use crate::browser::{chapters, tasks, window};
use crate::features::{Id, TABLE, likely_next, loader};
use gloo_timers::callback::Timeout;
use js_sys::JSON;
use quorumscope_course::library::TOUR;
use quorumscope_engine::t;
use quorumscope_model::state::{Need, State};
use quorumscope_model::ui::Notice;
use serde_json::json;
use yew::html::Scope;

/// How often the page checks whether it has become idle, in milliseconds.
const IDLE_CHECK_MS: u32 = 50;

/// The state of the features' downloads.
#[derive(Default)]
pub(super) struct Loading {
    /// The features that the page needs and lacks.
    missing: Vec<Id>,
    /// The features whose download is in progress.
    requested: Vec<Id>,
    /// The missing features whose download has failed.
    failed: Vec<Id>,
    /// The last notice about a failure. The notice is removed if its feature arrives after all.
    reported: Option<(Id, Notice)>,
    /// The features that were already considered for prefetching. Each gets only one turn.
    considered: Vec<Id>,
    /// The timer that starts the next prefetch.
    idle_check: Option<Timeout>,
}

impl Loading {
    /// Requests the features that the state needs.
    pub(super) fn request_needed(&mut self, state: &State, link: &Scope<App>) {
        let absent = TABLE.iter().filter(|row| loader::get(row.id).is_none());
        let view_features = state.features_of_open_views();
        let needed = absent.filter(|row| row.is_needed(state, &view_features));
        self.missing = needed.map(|row| row.id).collect();
        // A failed download is tried again if its feature is shown anew, or if an action waits for
        // it.
        let is_asked_for = |need: &Need| {
            matches!(need, Need::Action(_) | Need::Dialog(_)) && state.has_need(*need)
        };
        self.failed.retain(|id| {
            self.missing.contains(id) && !TABLE[*id as usize].needs.iter().any(is_asked_for)
        });
        for id in self.missing.clone() {
            self.request(id, link);
        }
        if self.next_ahead(state).is_some() {
            self.check_soon(link);
        }
    }

    /// Prefetches one feature, and tells the loader that the page has loaded. While anything else
    /// is loading, this only checks again later. Whatever the visitor asks for thus shares the
    /// connection with at most one feature.
    pub(super) fn request_ahead(&mut self, state: &State, link: &Scope<App>) {
        self.idle_check = None;
        if tasks::any_pending() {
            return self.check_soon(link);
        }
        window::dispatch("QuorumscopeLoaded");
        // A visitor who saves data gets no prefetching, so every feature counts as considered.
        if window::saves_data() {
            self.considered.extend(likely_next(state));
        } else if let Some(id) = self.next_ahead(state) {
            self.considered.push(id);
            self.request(id, link);
            if id == Id::Screen && cfg!(feature = "split") {
                tasks::spawn(async { chapters::fetch(&[TOUR.into()]).await });
            }
        }
    }

    fn next_ahead(&self, state: &State) -> Option<Id> {
        likely_next(state).find(|id| loader::get(*id).is_none() && !self.considered.contains(id))
    }

    fn check_soon(&mut self, link: &Scope<App>) {
        self.idle_check.get_or_insert_with(|| {
            let link = link.clone();
            Timeout::new(IDLE_CHECK_MS, move || {
                link.send_message(Message::FetchAhead);
            })
        });
    }

    /// Starts the download of a feature, unless the feature has loaded, is loading or has failed.
    fn request(&mut self, id: Id, link: &Scope<App>) {
        if loader::get(id).is_none() && !self.requested.contains(&id) && !self.failed.contains(&id)
        {
            self.requested.push(id);
            let link = link.clone();
            tasks::spawn(async move {
                loader::load(id).await;
                link.send_message(Message::Settled(id));
            });
        }
    }

    /// Records that a download has ended, and reports a needed feature that has failed.
    ///
    /// Returns whether the page should be updated. Features that nothing waits for are rendered
    /// together, after the last of them has arrived.
    pub(super) fn settle(&mut self, id: Id, state: &mut State) -> bool {
        self.requested.retain(|requested| *requested != id);
        let row = &TABLE[id as usize];
        let is_needed = row.is_needed(state, &state.features_of_open_views());
        if is_needed && loader::get(id).is_none() {
            self.failed.push(id);
            if state.withdraw(row.needs) {
                state.notice = Some(match id {
                    Id::Lesson | Id::Importing => load_error(t!(
                        "The course could not be loaded. The run below is unchanged."
                    )),
                    _ => load_failure(),
                });
                self.reported = state.notice.clone().map(|notice| (id, notice));
            }
            // The error is only posted to the host page. The visitor sees the page's own notice,
            // which disappears when the feature arrives.
            let error = json!({ "code": "not-loaded", "message": load_failure().text });
            post_event(
                "error",
                &JSON::parse(&error.to_string()).unwrap_or_default(),
            );
        }
        if let Some((_, notice)) = self.reported.take_if(|(id, _)| loader::get(*id).is_some()) {
            state.notice.take_if(|shown| *shown == notice);
        }
        is_needed || self.requested.is_empty()
    }

    /// Allows the failed downloads to be requested again.
    pub(super) fn forget_failures(&mut self) {
        self.failed.clear();
    }

    pub(super) const fn has_failed(&self) -> bool {
        !self.failed.is_empty()
    }

    /// Returns the features that the page is waiting for.
    pub(super) fn awaited(&self) -> impl Iterator<Item = Id> {
        self.missing
            .iter()
            .copied()
            .filter(|id| !self.failed.contains(id))
    }

    /// Returns whether a download is under way or planned.
    pub(super) const fn is_unfinished(&self) -> bool {
        !self.requested.is_empty() || self.idle_check.is_some()
    }
}

const FAILED: &str =
    quorumscope_engine::text!("Part of the page could not be loaded. You can still play the run.");

/// Returns the notice that a feature did not load.
pub(super) fn load_failure() -> Notice {
    load_error(t(FAILED))
}

pub(super) fn load_error(text: &str) -> Notice {
    Notice::error(window::with_cause(text))
}
