//! The later part: all that reads and writes scenarios, talks to a host page, or opens at the side.

use super::App;
use super::beside::pairing;
use super::course;
use super::host_page::HostPage;
use super::later::Later;
use super::track::Track;
use crate::address::options::Options;
use crate::address::share::{Choice, link};
use crate::address::{self, Asked, link_view};
use crate::browser::window::{self, deadline};
use crate::edit::setup::{check, describe, orders};
use crate::geometry::Point;
use crate::page::actions::{Action, Change, Look, Outside, Travel};
use crate::page::parts;
use crate::page::view::View;
use crate::rooms::{
    Room, beside, caption, charts, files, futures, help, ledger, menu, puppet, ring, search, share,
    side, systems as choice, transport, welcome,
};
use crate::run::trail::Trail;
use crate::scene::spacetime::{Sources, Window, spacetime};
use crate::scene::{Scene, chart, cut};
use crate::study::Learn;
use crate::ui::{Deck, Dialog, Notice};
use crate::words::narration::caption::Broken;
use quorumscope_core::analysis::adversary::AdversarySearch;
use quorumscope_core::analysis::chart::sweep::{Sweep, Sweeping};
use quorumscope_core::analysis::chart::{Plot, Source};
use quorumscope_core::analysis::preset::Preset;
use quorumscope_core::engine::base::problem::Problem;
use quorumscope_core::engine::base::time::Span;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::trace::event_log::EventLog;
use quorumscope_core::export::link::missing_systems;
use quorumscope_core::systems::presets;
use quorumscope_core::systems::{self, Absent};
use quorumscope_core::t;
use serde_json::Value;
use std::cell::RefCell;
use std::rc::Rc;
use yew::html::Scope;
use yew::prelude::*;

thread_local! {
    /// The presets, each with its document read; systems bring more of them.
    static PRESETS: RefCell<Vec<(&'static Preset, Scenario)>> = const { RefCell::new(Vec::new()) };
}

/// A chart that takes longer than this to make, in milliseconds, is made anew only after so many
/// further looks at the run.
const SLOW_PLOT_MS: f64 = 10.0;
const PLOTS_SKIPPED: u8 = 10;

/// So long a frame goes on with the runs that a chart is made of, in milliseconds.
const SWEEP_MS: f64 = 12.0;
/// The same for what a traitor could say: time stands still meanwhile, and somebody waits.
const TRY_MS: f64 = 30.0;

/// Goes on with the runs that a chart is made of, from their beginning where the scenario is another one.
fn plot_many(track: &mut Track, name: &'static str, sweep: Sweep) {
    let scenario = &track.scenario;
    let runs = track.sweeping.as_mut().filter(|(chart, _)| *chart == name);
    if !runs.is_some_and(|(_, runs)| runs.follow(scenario)) {
        track.sweeping = Some((name, Sweeping::new(sweep, scenario)));
    } else if track.plot.is_some() && !track.sweeps() {
        return;
    }
    track.plotted = None;
    if let Some((_, runs)) = &mut track.sweeping {
        let stop = deadline(SWEEP_MS);
        runs.go_on(&mut || !stop.passed());
        track.plot = Some(Rc::new(runs.plot()));
    }
}

/// The preset that a scenario is.
fn preset_of(scenario: &Scenario) -> Option<&'static Preset> {
    PRESETS.with_borrow_mut(|read| {
        for preset in presets::known() {
            if !read.iter().any(|(known, _)| known.name == preset.name) {
                read.push((preset, preset.scenario()));
            }
        }
        let found = read.iter().find(|(_, known)| known == scenario);
        found.map(|(preset, _)| *preset)
    })
}

/// What is loaded after the first picture.
pub(super) struct Rest;

impl Later for Rest {
    fn host(&self, link: &Scope<App>, options: &Options) -> Option<HostPage> {
        HostPage::new(link, options)
    }

    fn greet(&self, host: &mut HostPage, notice: Option<&Notice>) {
        host.greet(notice);
    }

    fn tell_news(&self, host: &mut HostPage, view: &View) {
        host.tell_news(view);
    }

    fn carry_out(&self, app: &mut App, action: Action) {
        if !matches!(action, Action::Change(Change::Edit(_))) {
            app.editing = None;
        }
        match action {
            Action::Change(change) => app.change(change),
            Action::Look(Look::EndTour) => app.end_tour(),
            Action::Outside(Outside::Heard(letter, origin)) => app.hear(&letter, &origin),
            Action::Outside(Outside::Address) => app.follow_address(),
            _ => {}
        }
    }

    fn arrive(&self, app: &mut App, asked: &Asked) {
        app.ui.beside = app.ui.beside.take().or_else(|| pairing(app.track.preset));
        if let Some(view) = &asked.view {
            let nodes = app.track.scenario.total_nodes();
            link_view::show(view, nodes, &mut app.ui);
        }
        app.track.seen.clone_from(&asked.seen);
        app.hold_against();
    }

    fn end_is_known(&self, app: &mut App) {
        app.hold_against();
        app.write_link();
    }

    fn name(&self, app: &mut App) {
        let told = !app.ui.secret;
        app.track.preset = told.then(|| preset_of(&app.track.scenario)).flatten();
        app.take_opening_speed();
        app.track.forecast = app.track.session.forecast();
        app.write_link();
        app.see_more();
    }

    fn turned(&self, app: &mut App, left: &Scenario, back: bool) {
        app.turned(left, back);
    }

    fn look_up(&self, app: &mut App) {
        app.look_up();
    }

    fn explain(&self, app: &mut App) {
        app.explain();
    }

    fn write_address(&self, app: &mut App) {
        app.write_address();
    }

    fn listen(&self, app: &mut App) {
        app.listen();
    }

    fn number(&self, app: &mut App) {
        let on = app.ui.stamps(app.track.scenario.spec) && app.ui.deck.has(Deck::SpaceTime);
        let nodes = app.track.present.actors.len();
        app.track.marks.stamp(nodes, on);
    }

    fn sweep(&self, app: &mut App) {
        if let Some((_, runs)) = &mut app.track.sweeping {
            let stop = deadline(SWEEP_MS);
            runs.go_on(&mut || !stop.passed());
        }
    }

    fn diagram(&self, sources: &Sources<'_>, window: Window, size: (f32, f32)) -> Scene {
        spacetime(sources, window, size)
    }

    fn plot(&self, app: &mut App) {
        let open = app.ui.through.is_none() && !app.ui.secret;
        let charts = systems::charts_of(app.track.scenario.spec.name);
        let chart = match app.ui.deck {
            Deck::Chart(place) if open => charts.get(usize::from(place)),
            _ => None,
        };
        if let Some((name, Source::Sweep(sweep))) = chart.map(|chart| (chart.name, chart.plot)) {
            return plot_many(&mut app.track, name, sweep);
        }
        app.track.sweeping = None;
        let pick = app.ui.pick();
        let of = chart.map(|chart| (chart.name, app.track.present.events, pick));
        let known = app.track.plotted;
        // While time runs, a chart that takes long is made less often.
        let waits = app.playback.playing
            && app.track.plots_wait > 0
            && known.map(|known| (known.0, known.2)) == of.map(|of| (of.0, of.2));
        if of == known || waits {
            app.track.plots_wait = app.track.plots_wait.saturating_sub(1);
            return;
        }
        let stop = deadline(SLOW_PLOT_MS);
        let reader = app.track.session.reader();
        app.track.plot = match chart.map(|chart| chart.plot) {
            Some(Source::Run(plot)) => Some(Rc::new(reader.look(plot))),
            Some(Source::Picked(plot)) => Some(Rc::new(reader.look(|world| plot(world, pick)))),
            _ => None,
        };
        app.track.plotted = of;
        app.track.plots_wait = if stop.passed() { PLOTS_SKIPPED } else { 0 };
    }

    fn try_out(&self, app: &mut App) {
        let track = &mut app.track;
        if app.playback.playing || app.ui.locked || track.present.awaited.is_empty() {
            track.trying = None;
            return;
        }
        let events = track.present.events;
        if track.trying.as_ref().is_none_or(|(at, _)| *at != events) {
            let trying = track.session.reader().look(AdversarySearch::new);
            track.trying = Some((events, trying));
        }
        if let Some((_, Some(trying))) = &mut track.trying {
            let stop = deadline(TRY_MS);
            trying.go_on(&mut || !stop.passed());
        }
    }

    fn chart(&self, plot: &Plot, size: (f32, f32), reading: Option<(f64, f64)>) -> Scene {
        chart::chart(plot, size, reading)
    }

    fn place(&self, plot: &Plot, size: (f32, f32), point: Point) -> Option<(f64, f64)> {
        chart::Frame::of(plot, size).part(point)
    }

    fn charts(&self, room: &Room) -> (Html, Callback<KeyboardEvent>) {
        (charts::words(room), charts::keys(room))
    }

    fn side(&self, room: &Room) -> Html {
        side::side(room, course::card(room))
    }

    fn next(&self, room: &Room) -> Html {
        if let Some(card) = course::card(room) {
            return html! { <div class="next here">{ card }</div> };
        }
        html! { <div class="next here" hidden={side::untold(room)}>{ side::next(room) }</div> }
    }

    fn dialogs(&self, room: &Room) -> Html {
        let may = |dialog| room.view.ui.may_open(dialog);
        html! {
            <>
                <help::Help ..room.clone() />
                <search::Search ..room.clone() />
                if may(Dialog::Share) { <share::Share ..room.clone() /> }
                if may(Dialog::Files) { <files::Files ..room.clone() /> }
                if may(Dialog::Systems) { <choice::Systems ..room.clone() /> }
            </>
        }
    }

    fn ledger(&self, room: &Room) -> (Html, Html) {
        (ledger::leaves(room), ledger::ledger(room))
    }

    fn puppet(&self, room: &Room) -> Html {
        html! { <>{ welcome::reason(room) }<puppet::Puppet ..room.clone() /></> }
    }

    fn accompany(&self, app: &mut App) {
        app.accompany();
    }

    fn beside(&self, room: &Room, canvas: &NodeRef) -> Html {
        beside::stage(room, canvas)
    }

    fn ways(&self, room: &Room) -> Html {
        html! { <>{ futures::ways(room) }{ beside::button(room) }</> }
    }

    fn menu(&self, room: &Room) -> Html {
        html! { <>{ beside::below(room) }<menu::Menu ..room.clone() /></> }
    }

    fn foot(&self, room: &Room) -> Html {
        html! {
            <>
                { caption::hint(room) }
                { transport::bubble::bubble(room) }
                { menu::chip(room) }
                { ring::scar::scar(room) }
            </>
        }
    }

    fn orders(&self, room: &Room) -> Html {
        html! { <transport::orders::Orders ..room.clone() /> }
    }

    fn tell(&self, app: &mut App) -> Rc<[Broken]> {
        app.tell()
    }
}

impl App {
    fn change(&mut self, change: Change) {
        // Who does something to the run needs no guide.
        self.end_tour();
        match change {
            Change::Edit(edit) => self.edit(&edit),
            Change::Propose(scenario) => self.propose(&scenario),
            Change::Watch(scenario) => {
                // A speed that was chosen for one system means nothing in another.
                self.speed_by_hand &= scenario.spec == self.track.scenario.spec;
                self.propose(&scenario);
                self.playback.set_playing(!self.ui.reduced_motion);
            }
            Change::System(name) => self.change_system(&name),
            Change::Order(entry) => self.order(&[entry]),
            Change::Drop(fault, place) => self.let_go(fault, place),
            Change::Part(sides) => self.order(&[cut::order(&sides)]),
            Change::Dictate(entries) => self.dictate(&entries),
            Change::Strike(hits) => self.strike(&hits),
            Change::Study(learn) => self.learn(learn),
            // The session alone does these, and does not wait for this part.
            Change::Undo | Change::Redo | Change::Flip => {}
        }
    }

    /// Leaves the course, if it is open.
    pub(super) fn leave_course(&mut self) {
        if self.ui.study.take().is_some() {
            self.lab = None;
            self.unveil();
        }
    }

    /// What was done to the run is no longer a secret of a question.
    pub(super) fn unveil(&mut self) {
        if std::mem::take(&mut self.ui.secret) {
            self.ui.through = None;
            self.track.session.tell_all();
            self.opened();
        }
    }

    /// Does something in the course, once that is here.
    fn learn(&mut self, learn: Learn) {
        if let Some(part) = course::here() {
            return part.learn(self, &learn);
        }
        let link = self.browser.link();
        wasm_bindgen_futures::spawn_local(async move {
            let then = match course::fetch().await {
                true => Change::Study(learn).into(),
                false => Look::Tell(Some(missing(t!(
                    "The course could not be loaded. The run below is unchanged."
                ))))
                .into(),
            };
            link.send_message::<Action>(then);
        });
    }

    /// Does something once what it needs of a system is here.
    pub(super) fn fetch_first(&self, absent: Absent, then: Action) {
        let link = self.browser.link();
        wasm_bindgen_futures::spawn_local(async move {
            let then = match parts::fetch(absent).await {
                true => then,
                false => Look::Tell(Some(not_fetched(absent))).into(),
            };
            link.send_message(then);
        });
    }

    /// Sends for what else there is to see of the system: its prepared runs and lessons.
    fn see_more(&self) {
        let Some(absent) = systems::unseen(self.track.scenario.spec.name) else {
            return;
        };
        let link = self.browser.link();
        wasm_bindgen_futures::spawn_local(async move {
            if parts::fetch(absent).await {
                link.send_message(Action::from(Outside::Arrived(true)));
            }
        });
    }

    pub(super) fn propose(&mut self, scenario: &Scenario) {
        if *scenario == *self.track.scenario {
            return self.pair();
        }
        if let Err(problem) = check(scenario) {
            return self.refuse(&problem);
        }
        self.track.session.replace(scenario);
        self.notice = None;
        self.ui.selected = None;
        self.ui.through = None;
        self.ui.latencies.clear();
        self.opened();
        self.fit_speed();
        self.take_opening_speed();
        self.pair();
        if self.track.preset.is_some() && !self.ui.reduced_motion {
            self.playback.set_playing(true);
        }
    }

    /// A traitor was told what to send; time goes on where it stopped for that.
    fn dictate(&mut self, entries: &[Value]) {
        self.order(entries);
        let answered = self.track.session.present(Span::ZERO).awaited.is_empty();
        if answered && std::mem::take(&mut self.asked) {
            self.playback.set_playing(true);
        }
    }

    pub(super) fn order(&mut self, entries: &[Value]) {
        let entries = self.described(entries);
        match orders(&entries, &self.track.scenario) {
            Ok(orders) => {
                let before = Rc::clone(&self.track.scenario);
                self.track.session.order(orders);
                self.refused = None;
                self.pursue();
                self.opened();
                self.done(&before, &entries);
            }
            Err(problem) => self.refused = Some(problem),
        }
    }

    /// The same orders, and of messages that they name what those look like.
    fn described(&self, entries: &[Value]) -> Vec<Value> {
        let present = self.track.session.present(Span::ZERO);
        let mut entries = entries.to_vec();
        for entry in &mut entries {
            let flights = present.flights.iter().map(|flight| flight.transit);
            let awaited = present.awaited.iter().map(|held| held.transit);
            describe(entry, flights.chain(awaited), present.kinds);
        }
        entries
    }

    fn follow_address(&mut self) {
        let address = window::address();
        if let Some(&absent) = missing_systems(&address).first() {
            return self.fetch_first(absent, Outside::Address.into());
        }
        match address::read(&address) {
            Ok(asked) => self.follow(&asked),
            Err(problem) => self.refuse(&problem),
        }
    }

    fn follow(&mut self, asked: &Asked) {
        self.leave_course();
        self.propose(&asked.scenario);
        self.show_usual_deck();
        if let Some(moment) = asked.moment {
            self.playback.set_playing(false);
            self.travel(&Travel::Seek(moment));
        }
        Rest.arrive(self, asked);
    }

    /// A link says what its maker saw: a run that differs is said, never silently different.
    fn hold_against(&mut self) {
        let Some(end) = self.track.session.end() else {
            return;
        };
        let Some(seen) = self.track.seen.take() else {
            return;
        };
        self.track.same = address::first_half(end) == seen.name;
        if self.track.same {
            return;
        }
        let reader = self.track.session.reader();
        let left = |trail: Trail| reader.event_log(|run| trail.left_by(&run.events));
        let (then, now) = (seen.engine, quorumscope_core::export::link::ENGINE);
        let mut text = t!(
            "This link was made with version {then}. In this version, {now}, the run turns out differently.",
            then,
            now
        );
        if let Some((from, to)) = seen.trail.and_then(left) {
            text += " ";
            text += &t!(
                "The two runs are identical until {from} and have diverged by {to}.",
                from,
                to
            );
        }
        self.notice = Some(Notice {
            bad: false,
            text,
            offer_default: false,
        });
    }

    /// Puts the run into the link; its end, too, and the way there, where that is known.
    fn write_link(&mut self) {
        let session = &self.track.session;
        let trail = |run: &EventLog| Trail::of(&run.events);
        let end = session
            .end()
            .map(|end| (end, session.reader().event_log(trail)));
        self.track.linked = end.is_some();
        let link = address::link(&self.track.scenario, end);
        if link.is_err() && !self.track.link.is_empty() {
            self.notice = Some(Notice {
                bad: false,
                text: t!("This run no longer fits in a link, so the URL will not restore it. Save it as a file.").into(),
                offer_default: false,
            });
        }
        self.track.link = link.unwrap_or_default().into();
    }

    /// Puts the page as it stands into the address: loaded again, it is where it was.
    ///
    /// While time runs, the address has no instant, and the run begins anew.
    fn write_address(&mut self) {
        if self.track.session.busy() {
            return;
        }
        let place = match &self.ui.study {
            Some(study) => (Rc::clone(&study.address), Choice::default()),
            None => (Rc::clone(&self.track.link), self.choice()),
        };
        if self.written.as_ref() == Some(&place) {
            return;
        }
        let here = window::address();
        let lesson = self.ui.study.as_ref().map(|study| &*study.address);
        let address = match lesson {
            Some(_) => address::of_lesson(&here, lesson),
            None => {
                let link = link("", &place.0, &place.1).unwrap_or_default();
                let left = address::is_lesson(&here).then(|| address::of_lesson(&here, None));
                left.unwrap_or_default() + &link
            }
        };
        self.browser.address_is_to_be(&address);
        self.written = Some(place);
    }

    /// What of the page a link brings back.
    fn choice(&self) -> Choice {
        let stands = self.stands && !self.playback.playing;
        let shown = link_view::shown(&self.ui, self.track.scenario.spec.name);
        Choice {
            moment: stands.then(|| self.track.session.now()),
            view: link_view::both(shown, link_view::selected(&self.ui)),
            frame: None,
        }
    }

    pub(super) fn refuse(&mut self, problem: &Problem) {
        self.notice = Some(Notice {
            bad: true,
            text: t!(
                "That cannot be run: {problem}. The run below is unchanged.",
                problem
            ),
            offer_default: false,
        });
    }
}

fn not_fetched(absent: Absent) -> Notice {
    let (Absent::System(system) | Absent::Whole(system)) = absent;
    missing(t!(
        "The system {system} could not be loaded. The run below is unchanged.",
        system
    ))
}

fn missing(text: impl Into<String>) -> Notice {
    Notice {
        bad: true,
        text: text.into(),
        offer_default: false,
    }
}
