//! Loads the features that the state needs, and fetches those of the likely next step ahead.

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

/// The downloads of features.
#[derive(Default)]
pub(super) struct Loading {
    /// The features that the page needs and lacks.
    missing: Vec<Id>,
    requested: Vec<Id>,
    /// The missing features whose download has failed.
    failed: Vec<Id>,
    /// The last notice about a failure, which goes when its feature arrives after all.
    reported: Option<(Id, Notice)>,
    /// The features that have had their one turn to be fetched ahead.
    considered: Vec<Id>,
    /// The timer that starts fetching ahead.
    idle_check: Option<Timeout>,
}

impl Loading {
    /// Requests the features that the state needs.
    pub(super) fn request_needed(&mut self, state: &State, link: &Scope<App>) {
        let absent = TABLE.iter().filter(|row| loader::get(row.id).is_none());
        let view_features = state.features_of_open_views();
        let needed = absent.filter(|row| row.is_needed(state, &view_features));
        self.missing = needed.map(|row| row.id).collect();
        // Showing a feature anew tries its download again, and so does an action that waits for it.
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

    /// Once nothing else is loading, tells the loader so, and fetches one feature ahead. So what the
    /// visitor asks for shares the connection with one feature at most.
    pub(super) fn request_ahead(&mut self, state: &State, link: &Scope<App>) {
        self.idle_check = None;
        if tasks::any_pending() {
            return self.check_soon(link);
        }
        window::dispatch("QuorumscopeLoaded");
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

    /// Takes note that a download has ended. Returns whether to update the page: features that
    /// nothing waits for are rendered together, after the last.
    pub(super) fn settle(&mut self, id: Id, state: &mut State) -> bool {
        self.requested.retain(|it| *it != id);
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
            // The visitor has the page's own notice, which goes when the feature arrives.
            let error = json!({ "code": "not-loaded", "message": load_failure().text });
            post_event(
                "error",
                &JSON::parse(&error.to_string()).unwrap_or_default(),
            );
        }
        if let Some((_, notice)) = self.reported.take_if(|(id, _)| loader::get(*id).is_some()) {
            state.notice.take_if(|it| *it == notice);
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

    /// The features that the page waits for.
    pub(super) fn awaited(&self) -> impl Iterator<Item = Id> {
        self.missing
            .iter()
            .copied()
            .filter(|id| !self.failed.contains(id))
    }

    /// Whether a download is under way or planned.
    pub(super) const fn is_unfinished(&self) -> bool {
        !self.requested.is_empty() || self.idle_check.is_some()
    }
}

const FAILED: &str =
    quorumscope_engine::text!("Part of the page could not be loaded. You can still play the run.");

/// The notice that a feature did not load.
pub(super) fn load_failure() -> Notice {
    load_error(t(FAILED))
}

pub(super) fn load_error(text: &str) -> Notice {
    Notice::error(window::with_cause(text))
}
