//! Links and the address: follows a new address, writes the current one, and checks that a shared
//! run ends with the trace hash that its link carries.

use super::App;
use super::analysis::comparison::paired_variation;
use super::checker;
use super::later::Links;
use super::sweep;
use crate::action::{Change, External, Navigation};
use crate::address::share::{LinkOptions, link};
use crate::address::{self, RequestedRun, link_view};
use crate::browser::window;
use crate::run::trail::Trail;
use crate::study::{CourseAction, OwnLessons, Study};
use crate::ui::Notice;
use quorumscope_core::analysis::preset::Preset;
use quorumscope_core::course::curriculum::MARK;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::trace::event_log::EventLog;
use quorumscope_core::export::link::{missing_systems, warnings};
use quorumscope_core::systems::presets;
use quorumscope_core::t;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

thread_local! {
    /// The parsed presets of the systems that are loaded so far.
    static PRESETS: RefCell<Vec<(&'static Preset, Scenario)>> = const { RefCell::new(Vec::new()) };
    /// A cache of the last encoded lessons and their URL fragment; `None` if they do not fit in
    /// one.
    static PACKED: RefCell<Option<(Rc<OwnLessons>, Option<String>)>> = const { RefCell::new(None) };
    /// The document's original title, saved while a scenario's title replaces it.
    static PAGE_TITLE: Cell<Option<String>> = const { Cell::new(None) };
}

/// The preset that equals a scenario, ignoring commentary and node names.
fn preset_of(scenario: &Scenario) -> Option<&'static Preset> {
    let scenario = scenario.unannotated();
    PRESETS.with_borrow_mut(|parsed| {
        for preset in presets::known() {
            if !parsed.iter().any(|(cached, _)| cached.name == preset.name) {
                parsed.push((preset, preset.scenario().unannotated()));
            }
        }
        let found = parsed.iter().find(|(_, cached)| *cached == scenario);
        found.map(|(preset, _)| *preset)
    })
}

/// The query and fragment that reopen the current course page.
///
/// Lessons that are not hosted on the site are encoded in the fragment; if they do not fit, the
/// link is empty.
fn lesson_link(study: &Study) -> Rc<str> {
    let Some(own) = study.own.as_ref().filter(|own| own.path.is_none()) else {
        return Rc::clone(&study.address);
    };
    PACKED.with_borrow_mut(|packed| {
        packed.take_if(|(cached, _)| !Rc::ptr_eq(cached, own));
        let pack = || (Rc::clone(own), own.bundle.fragment().ok());
        let (_, fragment) = packed.get_or_insert_with(pack);
        let link = fragment.as_ref().map(|it| format!("{}{it}", study.address));
        link.unwrap_or_default().into()
    })
}

/// Names the browser's tab and bookmarks after a scenario's title, if it has one.
fn set_document_title(title: &str) {
    let Some(document) = window::document() else {
        return;
    };
    let original = PAGE_TITLE.take();
    if !title.is_empty() {
        PAGE_TITLE.set(original.or_else(|| Some(document.title())));
        document.set_title(&format!("{title} · Quorumscope"));
    } else if let Some(original) = original {
        document.set_title(&original);
    }
}

/// The implementation of [`Links`].
pub(super) struct LinkSync;

impl Links for LinkSync {
    fn identify_scenario(&self, app: &mut App) {
        let revealed = !app.ui.mode.hides_faults && !app.ui.hides_future();
        app.track.preset = revealed.then(|| preset_of(&app.track.scenario)).flatten();
        set_document_title(&app.track.visible_scenario.title());
        app.apply_opening_speed();
        app.track.forecast = app.track.session.forecast();
        app.write_link();
        app.fetch_presets();
    }

    fn restore(&self, app: &mut App, requested: &RequestedRun) {
        app.ui.comparison = app
            .ui
            .comparison
            .take()
            .or_else(|| paired_variation(app.track.preset));
        if let Some(view) = &requested.view {
            let nodes = app.track.scenario.total_nodes();
            link_view::restore(view, nodes, &mut app.ui);
        }
        checker::restore(&mut app.ui);
        sweep::restore(&mut app.ui, requested);
        let mut sentences = warnings(&window::address(), requested.scenario.spec);
        if !sentences.is_empty() {
            let earlier = app.notice.take();
            let (is_error, offer_default) = earlier
                .as_ref()
                .map_or((false, false), |it| (it.is_error, it.offer_default));
            sentences.splice(..0, earlier.map(|it| it.text));
            app.notice = Some(Notice {
                is_error,
                text: sentences.join(" "),
                offer_default,
            });
        }
        app.track.expected.clone_from(&requested.fingerprint);
        app.verify_trace();
    }

    fn on_final_hash(&self, app: &mut App) {
        app.verify_trace();
        app.write_link();
    }

    fn write_address(&self, app: &mut App) {
        app.write_address();
    }
}

impl App {
    /// Opens the run that the address names, after loading its system if necessary.
    pub(super) fn follow_address(&mut self) {
        let address = window::address();
        if address::has_course_fragment(&address) && !self.ui.mode.locked {
            return self.follow_lesson_address();
        }
        if let Some(&absent) = missing_systems(&address).first() {
            return self.load_then(absent, External::Address.into());
        }
        match address::read(&address) {
            Ok(requested) => self.open_requested(&requested),
            Err(problem) => self.show_problem(&problem),
        }
    }

    /// Opens the instructor's lessons that the address names or contains.
    pub(super) fn follow_lesson_address(&mut self) {
        let address = window::address();
        let location = self.ui.study.as_ref().map(|it| Rc::clone(&it.address));
        self.address.held = Some((Rc::clone(&self.track.scenario), location));
        self.address.written = None;
        self.browser.schedule_address(&address);
        self.dispatch(Change::Study(CourseAction::OpenLink(address.into())).into());
    }

    /// Whether the browser's URL must stay on the lesson link that the user opened: true until the
    /// scenario or the course page changes.
    fn holds_address(&mut self) -> bool {
        let location = self.ui.study.as_ref().map(|it| it.address.as_ptr());
        self.address.held.take_if(|(run, held)| {
            let same_page = held.as_deref().map(str::as_ptr) == location;
            !same_page || *run != self.track.scenario
        });
        self.address.held.is_some()
    }

    fn open_requested(&mut self, requested: &RequestedRun) {
        self.leave_course();
        self.open_scenario(&requested.scenario);
        self.show_default_bottom_panel();
        if let Some(moment) = requested.moment {
            self.playback.set_playing(false);
            self.navigate(&Navigation::Seek(moment));
        }
        LinkSync.restore(self, requested);
    }

    /// Shows a notice if the run differs from the one that the link's author saw.
    fn verify_trace(&mut self) {
        let Some(end) = self.track.session.final_hash() else {
            return;
        };
        let Some(expected) = self.track.expected.take() else {
            return;
        };
        self.track.matches_link = address::hash_prefix(end) == expected.name;
        if self.track.matches_link {
            return;
        }
        let reader = self.track.session.reader();
        let divergence = |trail: Trail| reader.event_log(|run| trail.divergence(&run.events));
        let (then, now) = (expected.engine, quorumscope_core::export::link::ENGINE);
        let mut text = t!(
            "This link was made with version {then}. In this version, {now}, the run turns out differently.",
            then,
            now
        );
        if let Some((from, to)) = expected.trail.and_then(divergence) {
            text += " ";
            text += &t!(
                "The two runs are identical until {from} and have diverged by {to}.",
                from,
                to
            );
        }
        self.notice = Some(Notice {
            is_error: false,
            text,
            offer_default: false,
        });
    }

    /// Updates the run's link, with the final and intermediate trace hashes once they are known.
    fn write_link(&mut self) {
        let session = &self.track.session;
        let trail = |run: &EventLog| Trail::of(&run.events);
        let end = session
            .final_hash()
            .map(|end| (end, session.reader().event_log(trail)));
        self.track.link_has_hash = end.is_some();
        let link = address::link(&self.track.scenario, end);
        if link.is_err() && !self.track.link.is_empty() {
            self.notice = Some(Notice {
                is_error: false,
                text: t!("This run no longer fits in a link, so the URL will not restore it. Save it as a file.").into(),
                offer_default: false,
            });
        }
        self.track.link = link.unwrap_or_default().into();
    }

    /// Writes the page's state to the address, so that a reload restores it.
    ///
    /// During playback the address has no time, so a reload starts from the beginning.
    fn write_address(&mut self) {
        if self.track.session.busy() || self.holds_address() {
            return;
        }
        let is_checking = checker::is_open(&self.ui);
        let location = match &self.ui.study {
            study if is_checking => (
                checker::link(study.as_ref().map(lesson_link)),
                LinkOptions::default(),
            ),
            Some(study) => (lesson_link(study), LinkOptions::default()),
            None => sweep::link(&self.ui)
                .unwrap_or_else(|| (Rc::clone(&self.track.link), self.link_options())),
        };
        if self.address.written.as_ref() == Some(&location) {
            return;
        }
        let url = window::address();
        let address = match self.ui.study.is_some() || is_checking {
            true => {
                let (query, fragment) = location
                    .0
                    .split_at(location.0.find(MARK).unwrap_or(location.0.len()));
                address::with_lesson(&url, Some(query)) + fragment
            }
            false => {
                let link = link("", &location.0, &location.1).unwrap_or_default();
                let base = address::is_lesson(&url).then(|| address::with_lesson(&url, None));
                base.unwrap_or_default() + &link
            }
        };
        self.browser.schedule_address(&address);
        self.address.written = Some(location);
    }

    /// The view state that a link restores.
    fn link_options(&self) -> LinkOptions {
        let paused = self.player.paused_by_user && !self.playback.playing;
        let shown = link_view::encode_panels(&self.ui, &self.track.scenario);
        LinkOptions {
            moment: paused.then(|| self.track.session.now()),
            view: link_view::merge(shown, link_view::encode_selection(&self.ui)),
            frame: None,
        }
    }
}
