//! Drives the page without a browser: actions go in, and views and effects come out.

mod accounts;
mod aligned;
mod arrivals;
mod audit;
mod audit_figure;
mod bound_map;
mod buttons;
mod by_hand;
mod captions;
mod causes;
mod choices;
mod clicker;
mod combinations;
mod conclusions;
mod course;
mod critical_path;
mod curves;
mod demos;
mod editing;
mod examples;
mod experiments;
mod failure_table;
mod figure;
mod figure_axes;
mod figure_controls;
mod figure_goldens;
mod figure_quiet;
mod figure_steps;
mod findings;
mod follow;
mod inferred_steps;
mod journeys;
mod kept;
mod lasting;
mod laws;
mod lesson;
mod lies;
mod links;
mod loading;
mod names;
mod narration;
mod outcome;
mod own_faults;
mod pace;
mod painting;
mod phases;
mod places;
mod playback;
mod points;
mod positions;
mod presenting;
mod preset_buttons;
mod primer;
mod released;
mod repeats;
mod rests;
mod services;
mod shown_caption;
mod signs;
mod sliders;
mod stills;
mod stories;
mod strips;
mod systems;
mod table_figure;
mod three_runs;
mod timeline;
mod tour;
mod true_endings;
mod twins;
mod two_actions;
mod verdict;
mod views;
mod visibility;
mod words;
mod written;

use super::startup::Startup;
use super::{Controller, Effect, Environment, State, update};
use crate::action::{Action, Change, External};
use crate::address::{self, options::options};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{LinkExtras, encode, query_of};
use quorumscope_scene::theme::Theme;
use serde_json::{Value, json};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

const SITE: &str = "https://quorumscope.example/";
const CONTROLLERS: [&dyn Controller; 11] = [
    &super::features::links::Links,
    &super::features::comparison::Comparing,
    &super::editing::Editing,
    &super::features::stories::StoryController,
    &super::features::captions::Captions,
    &super::features::outcome::Explaining,
    &super::features::audit::Auditing,
    &super::features::diagram::Diagram,
    &course::Lessons,
    &super::features::critical_path::CriticalPaths,
    &course::Tour,
];
const LINKS: usize = 0;
const EDITING: usize = 2;
const TOUR: usize = 10;

/// A browser whose clock moves only between animation frames, unless it is slow.
#[derive(Default)]
struct Browser {
    wall: Cell<f64>,
    /// The history entries, each with its address and its state. `current` is the index of the
    /// current entry.
    entries: RefCell<Vec<(String, Option<String>)>>,
    current: Cell<usize>,
    title: RefCell<String>,
    storage: RefCell<BTreeMap<String, String>>,
    is_framed: bool,
    ms_per_reading: f64,
}

impl Browser {
    fn push(&self, address: String, state: Option<String>) {
        let mut entries = self.entries.borrow_mut();
        entries.truncate(self.current.get() + 1);
        self.current.set(entries.len());
        entries.push((address, state));
    }

    /// Returns a browser in which each reading of the clock takes time, so that long work is spread
    /// over frames.
    fn slow() -> Rc<Self> {
        Rc::new(Self {
            ms_per_reading: 2.0,
            ..Self::default()
        })
    }
}

impl Environment for Browser {
    fn now_ms(&self) -> f64 {
        self.wall.replace(self.wall.get() + self.ms_per_reading)
    }
    fn address(&self) -> String {
        self.entries.borrow()[self.current.get()].0.clone()
    }
    fn entry_state(&self) -> Option<String> {
        self.entries.borrow()[self.current.get()].1.clone()
    }
    fn stored(&self, key: &str) -> Option<String> {
        self.storage.borrow().get(key).cloned()
    }
    fn is_framed(&self) -> bool {
        self.is_framed
    }
    fn device_memory(&self) -> Option<f64> {
        None
    }
    fn prefers_reduced_motion(&self) -> bool {
        false
    }
    fn theme(&self) -> Theme {
        Theme::Light
    }
}

struct Page {
    state: State,
    browser: Rc<Browser>,
}

impl Page {
    /// Opens a page on which no feature has loaded.
    fn bare(browser: &Rc<Browser>, path: &str) -> Self {
        browser.push(format!("{SITE}{path}"), None);
        Self::start(browser)
    }

    fn start(browser: &Rc<Browser>) -> Self {
        let url = browser.address();
        let mut options = options(&query_of(&url));
        if address::has_course_fragment(&url) {
            options.request_custom_lesson();
        }
        let startup = Startup::of(options, address::read(&url), &**browser);
        let mut page = Self {
            state: State::new(startup, browser.clone()),
            browser: browser.clone(),
        };
        page.act(External::FeaturesChanged);
        page
    }

    fn open_in(browser: &Rc<Browser>, path: &str) -> Self {
        Self::bare(browser, path).loaded()
    }

    fn loaded(mut self) -> Self {
        for rank in 0..CONTROLLERS.len() {
            self.load(rank);
        }
        self
    }

    fn open(path: &str) -> Self {
        Self::open_in(&Rc::default(), path)
    }

    /// Opens the address that this page has written.
    fn reload(&self) -> Self {
        Self::start(&self.browser).loaded()
    }

    /// Presses Back or Forward. Returns false if there is no such entry.
    fn go(&mut self, entries: isize) -> bool {
        let index = self.browser.current.get().wrapping_add_signed(entries);
        let exists = index < self.browser.entries.borrow().len();
        if exists {
            self.browser.current.set(index);
            self.act(External::Address);
        }
        exists
    }

    fn load(&mut self, rank: usize) -> Vec<Effect> {
        self.state.install(rank, CONTROLLERS[rank]);
        self.act(External::FeaturesChanged)
    }

    fn act(&mut self, action: impl Into<Action>) -> Vec<Effect> {
        let effects = update(&mut self.state, action.into());
        for effect in &effects {
            match effect {
                Effect::Store(key, value) => {
                    self.browser
                        .storage
                        .borrow_mut()
                        .insert(key.clone(), (*value).into());
                }
                Effect::ReplaceEntry(entry) => {
                    self.browser.entries.borrow_mut()[self.browser.current.get()] =
                        (entry.address.clone(), Some(entry.state.clone()));
                }
                Effect::PushEntry(entry) => self
                    .browser
                    .push(entry.address.clone(), Some(entry.state.clone())),
                Effect::SetTitle(title) => title.clone_into(&mut self.browser.title.borrow_mut()),
                _ => {}
            }
        }
        effects
    }

    fn frame(&mut self) {
        self.browser.wall.set(self.browser.wall.get() + 100.0);
        self.act(External::Frame(self.browser.wall.get()));
    }

    /// Dispatches an action, and lets the page come to rest.
    fn finish(&mut self, action: impl Into<Action>) {
        self.act(action);
        self.settle();
    }

    /// Gives the page animation frames until it asks for no more.
    fn settle(&mut self) {
        for _ in 0..5_000 {
            self.frame();
            if !self.state.needs_frame() {
                return;
            }
        }
        panic!("the page never comes to rest");
    }

    fn now(&self) -> Time {
        self.state.view.present.now
    }

    fn notice(&self) -> &str {
        self.state
            .view
            .notice
            .as_ref()
            .map_or("", |notice| &notice.text)
    }

    fn faults(&self) -> usize {
        self.state.view.scenario.script.len()
    }
}

/// Returns the fragment that opens a scenario document.
fn link_to(document: &Value, extras: &LinkExtras) -> String {
    format!(
        "#s={}",
        encode(&Scenario::from_value(document).unwrap(), extras)
    )
}

fn crash(node: u16) -> Change {
    Change::Inject(json!({ "do": "crash", "node": node }))
}
