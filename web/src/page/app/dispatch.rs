//! Dispatches each action to its handler, and advances the run by one frame.

use super::analysis::comparison::Beside;
use super::{AHEAD_MS, App, FLASH_MS, RENDER_EVERY, SLICE_MS, clock, course, later};
use crate::action::{Action, Change, Look, Outside, Pointer, Tempo, Travel};
use crate::browser::theme;
use crate::browser::window::{self, deadline};
use crate::edit::forms::Draft;
use crate::edit::setup::typical;
use crate::geometry::at;
use crate::page::opening::asks_for_more;
use crate::run::marks::Tick;
use crate::run::notes::Move;
use crate::run::passing::{Rounds, Stop, pass};
use crate::run::playback::Pace;
use crate::scene::spacetime::Window;
use crate::study::Study;
use crate::ui::{Panel, Target, Way};
use crate::view::{Clock, View};
use quorumscope_core::engine::base::time::{Span, Time};
use quorumscope_core::t;
use std::rc::Rc;

impl App {
    /// Carries out an action; true when the tree is to hear of it.
    pub(super) fn react(&mut self, action: Action) -> bool {
        match action {
            Action::Travel(travel) => self.travel(&travel),
            Action::Tempo(tempo) => self.tempo(&tempo),
            Action::Change(turn @ (Change::Undo | Change::Redo | Change::Flip)) => self.turn(&turn),
            Action::Change(_) | Action::Look(Look::EndTour) => self.leave_to_later(action),
            Action::Look(look) => self.look(look),
            Action::Pointer(pointer) => return self.point(pointer),
            Action::Outside(outside) => return self.come_from_outside(outside),
        }
        true
    }

    fn point(&mut self, pointer: Pointer) -> bool {
        match pointer {
            Pointer::Finger(picture, touch, id, x, y) => {
                let scale = self.scale_of(picture);
                return self.finger(picture, touch, id, (x / scale, y / scale));
            }
            Pointer::Pan(_) | Pointer::Zoom(..) => {
                self.look_elsewhere(&pointer);
                return false;
            }
            Pointer::Over(picture, place) => return self.over(picture, place),
            Pointer::Press(node) => self.poke(&[Target::Node(node)]),
            Pointer::Ask(picture, x, y) => self.ask(picture, x, y),
            Pointer::Hover(under) => {
                self.ui.under = under;
                return !self.playback.playing;
            }
        }
        true
    }

    fn come_from_outside(&mut self, outside: Outside) -> bool {
        match outside {
            Outside::Frame(wall) => return self.frame(wall),
            Outside::Resized(w, h) => self.resized(w, h),
            Outside::Heard(..) | Outside::Address => self.leave_to_later(Action::Outside(outside)),
            Outside::Arrived(here) => self.arrived(here),
            Outside::Fetch => {}
        }
        true
    }

    /// Time: where the run stands.
    pub(super) fn travel(&mut self, travel: &Travel) {
        self.playback.settle();
        self.announcer.heard();
        self.asked = false;
        self.stepped = matches!(travel, Travel::Step(..) | Travel::GoTo(_));
        match travel {
            Travel::Toggle | Travel::Forgo => {}
            Travel::Step(..) => self.notes.cursor.moved(Move::Step),
            _ => self.notes.cursor.moved(Move::Seek),
        }
        match *travel {
            Travel::Toggle => self.toggle(),
            Travel::Step(unit, way, times) => {
                self.playback.set_playing(false);
                // After the last event, only notes are left to step to.
                let ended = way == Way::On && self.track.session.due().is_none();
                match self.next_note().filter(|_| ended) {
                    Some(at) => self.track.session.seek(at),
                    None => self.track.session.step(unit, way, times),
                }
            }
            Travel::Seek(at) => self.track.session.seek(at),
            Travel::GoTo(event) => {
                self.playback.set_playing(false);
                self.track.session.go_to(event);
            }
            Travel::Tenth(tenth) => {
                let whole = self
                    .track
                    .rest()
                    .unwrap_or(self.track.session.horizon().0)
                    .0;
                self.track.session.seek(Time(whole / 10 * u64::from(tenth)));
            }
            Travel::End => {
                self.playback.set_playing(false);
                let (now, until) = (self.track.session.now(), self.track.scenario.until);
                let rest = self.track.rest().filter(|rest| now < *rest);
                self.track.session.seek(rest.unwrap_or(until));
            }
            Travel::Restart => self.track.session.seek(Time::ZERO),
            Travel::Forgo => {
                self.track.session.forgo();
                self.playback.set_playing(true);
            }
        }
        self.stands = !self.playback.playing;
        if let Some(tour) = &mut self.ui.tour {
            tour.stands = false;
        }
        let stop = deadline(AHEAD_MS);
        self.track.session.pursue(&mut || !stop.passed());
    }

    fn toggle(&mut self) {
        let playing = !self.playback.playing;
        let rests = self
            .track
            .rest()
            .is_some_and(|rest| self.track.session.now() >= rest);
        let ended = self.track.session.due().is_none() && self.next_note().is_none();
        if playing && (rests || ended) {
            self.track.session.seek(Time::ZERO);
        }
        self.playback.set_playing(playing);
    }

    fn tempo(&mut self, tempo: &Tempo) {
        self.speed_by_hand = true;
        match *tempo {
            Tempo::Speed(speed) => self.playback.set_speed(speed),
            Tempo::Rate(rate) => self.playback.set_rate(rate),
            Tempo::Notch(way) => self.playback.notch(way == Way::On),
            Tempo::OtherPace => {
                self.playback.pace = match self.playback.pace {
                    Pace::Steady => Pace::Events,
                    Pace::Events => Pace::Steady,
                };
                self.playback.settle();
            }
            Tempo::SetPace(pace) => {
                self.playback.pace = pace;
                self.playback.settle();
            }
        }
    }

    /// The page itself: what is open, selected and worn.
    fn look(&mut self, look: Look) {
        match look {
            Look::Select(target) => {
                self.ui.cutting &= target.is_some();
                self.ui.stroke = None;
                if target.is_none() && self.ui.menu.is_some() {
                    return self.menu(None);
                }
                self.select(target);
            }
            Look::Point(target) => {
                self.ui.pointed = target;
                self.look_closely();
            }
            Look::Back => self.ui.selected = self.ui.before.pop(),
            Look::Open(panel) => self.ui.panel = panel,
            Look::Choose(fault) => self.take_up(fault, None),
            Look::Fill(fault, draft) => {
                self.menu(None);
                self.ui.panel = Panel::Break;
                self.take_up(Some(fault), Some(draft));
            }
            Look::Row(row) => self.ui.row = row,
            Look::SortByLag(on) => self.ui.by_lag = on,
            Look::Write(draft) => self.take_up(self.ui.fault, Some(draft)),
            Look::Column(last) => self.ui.column = last,
            Look::StepBy(unit) => self.ui.unit = unit,
            Look::Carry(carried) => {
                self.ui.carried = carried.map(|(fault, x, y)| (fault, at(x, y)));
            }
            Look::ShowDeck(deck) => (self.ui.deck, self.ui.reading) = (deck, None),
            Look::Unfold(name, open) => self.ui.unfold(name, open),
            Look::Read(place) => self.ui.reading = place,
            Look::Reveal(on) => self.ui.revealed = on,
            Look::Stamps(on) => self.ui.stamps = Some(on),
            Look::Bring(place) => self.brings = Some(place),
            Look::Show(dialog) => self.ui.dialog = dialog.filter(|one| self.ui.may_open(*one)),
            Look::Sweep(request) => self.ui.sweep = request,
            Look::SetLevel(level) => self.ui.level = level,
            Look::SetTheme(chosen) => {
                self.ui.theme = chosen;
                theme::wear(chosen);
                self.painter.change_clothes();
            }
            Look::Letters(on) => {
                self.ui.letters = on;
                self.browser.letters_are_keys(on);
            }
            Look::Beside(variation) => self.ui.beside = variation,
            Look::Through(node) => self.ui.through = node,
            Look::Follow(follow) => {
                let here = self.ui.window.at(self.track.session.now());
                self.ui.window = Window { follow, ..here };
            }
            Look::Cut(on) => self.take_up_the_knife(on),
            Look::Mark(mark) => self.mark(mark),
            Look::Project(on) => {
                self.ui.projector = on;
                theme::project(on);
                self.painter.change_clothes();
            }
            Look::Leave => self.editing = None,
            Look::Menu(place) => self.menu(place.map(|(x, y)| at(x, y))),
            Look::MenuHere(node) => self.menu_here(node),
            Look::Tell(notice) => self.notice = notice,
            Look::Reject(file) => self.ui.rejected = Some(file),
            Look::EndTour => {}
        }
    }

    /// Takes a fault up, with what stands in its form.
    fn take_up(&mut self, fault: Option<&'static str>, draft: Option<Draft>) {
        self.ui.fault = fault;
        self.ui.draft = draft;
        self.refused = None;
    }

    /// What somebody begins and the later part carries out; what was open on the stage is over.
    fn leave_to_later(&mut self, action: Action) {
        self.ui.cutting &= !matches!(action, Action::Change(Change::Order(_)));
        self.ui.carried = None;
        self.carry_out(action);
        self.menu(None);
    }

    /// The later part carries this out, at once or when it comes.
    pub(super) fn carry_out(&mut self, action: Action) {
        match later::here() {
            Some(part) => part.editing.apply(self, action),
            None => self.waiting.push(action),
        }
    }

    fn arrived(&mut self, here: bool) {
        self.alone = !here;
        let Some(part) = later::here() else {
            if asks_for_more() {
                window::tell_missing(t!(
                    "Part of the page could not be loaded. You can still play the run."
                ));
            }
            return;
        };
        if self.unread {
            // The page opened without what this address asks for: once more, with all of it.
            return window::reload();
        }
        part.links.identify(self);
        if self.finish_opening() {
            self.greet();
        }
        if self.ui.tour.is_none() {
            self.meet();
        }
        for action in std::mem::take(&mut self.waiting) {
            part.editing.apply(self, action);
        }
    }

    /// Takes the last change back, or up again.
    fn turn(&mut self, turn: &Change) {
        self.stepped = false;
        self.editing = None;
        let left = Rc::clone(&self.track.scenario);
        match turn {
            Change::Undo => self.track.session.undo(),
            Change::Redo => self.track.session.redo(),
            _ => self.track.session.flip(),
        }
        self.pursue();
        self.opened();
        if let Some(part) = later::here() {
            part.editing
                .report_undo(self, &left, matches!(turn, Change::Undo));
        }
    }

    /// After a change of the run: looks ahead, and takes the new scenario in.
    pub(super) fn opened(&mut self) {
        let before = typical(&self.track.scenario.latency);
        let stop = deadline(AHEAD_MS);
        let system = self.track.scenario.spec.name;
        self.track.opened(&mut || !stop.passed());
        if self.track.scenario.spec.name != system {
            self.show_usual_deck();
            self.entered_system();
        }
        let pace = typical(&self.track.scenario.latency);
        if pace != before {
            self.fit_speed();
        }
        if pace != before || self.track.scenario.spec.name != system {
            self.ui.window = Window::opening(&self.track.scenario, pace);
        }
        self.by_hand = None;
        self.load_notes();
        self.playback.settle();
        self.fit_picture();
        if let Some(part) = later::here() {
            part.links.identify(self);
        }
    }

    pub(super) fn pursue(&mut self) {
        let stop = deadline(SLICE_MS * 2.0);
        self.track.session.pursue(&mut || !stop.passed());
    }

    /// One frame: time passes, the stage is painted; true when the tree is to hear of it.
    fn frame(&mut self, wall: f64) -> bool {
        self.browser.frame_came(wall);
        // Nothing moves while a long way is computed: it may take more of each frame.
        let slice = match self.track.session.busy() {
            true => AHEAD_MS,
            false => SLICE_MS,
        };
        let (elapsed, stop) = (self.playback.frame(wall), deadline(slice));
        self.follow_notes();
        self.notes.cursor.read_for(elapsed);
        let rounds = Rounds {
            stretch: self.ui.round,
            looping: self.looping,
            watched: self.ui.locked,
            rest: self.track.rest(),
            halt: self.ui.study.as_ref().and_then(Study::halt),
            note: self.next_note(),
            reading: self.notes.cursor.reading(),
        };
        let (session, playback) = (&mut self.track.session, &mut self.playback);
        let stopped = pass(session, playback, &rounds, elapsed, &mut || !stop.passed());
        self.asked |= stopped == Some(Stop::Asked);
        self.follow_notes();
        if stopped.is_some() {
            self.playback.set_playing(false);
        }
        if let (true, Some(part)) = (self.ui.study.is_some(), course::here()) {
            part.go_on(self);
        }
        if let (true, Some(part)) = (self.stands_beside(), later::here()) {
            part.analysis.sync_comparison(self);
        }
        self.painter.pace(elapsed);
        self.paint();
        if let (true, Some(part)) = (self.playback.playing, later::here()) {
            part.analysis.explain_phase(self);
        }
        if let (true, Some(part)) = (self.track.sweeps(), later::here()) {
            part.charts.sweep(self);
        }
        self.announce(wall);
        let due = wall - self.rendered_at >= RENDER_EVERY || wall < self.rendered_at;
        let show = due && self.stale();
        if show {
            self.rendered_at = wall;
        }
        show
    }

    /// Paints the run as it is now.
    pub(super) fn paint(&mut self) {
        self.look_again();
        if let Some(part) = later::here() {
            part.charts.update_timestamps(self);
        }
        self.painter.paint(&self.track, &self.playback, &self.ui);
        if let Some(beside) = &mut self.beside {
            let now = self.track.session.now();
            self.painter
                .paint_beside(beside, now, &self.playback, &self.ui);
        }
    }

    /// Whether another run is beside this one, or is to be.
    fn stands_beside(&self) -> bool {
        self.ui.beside.is_some() || self.beside.is_some() || self.ui.second_run().is_some()
    }

    /// Whether the tree shows something that is no longer so.
    pub(super) fn stale(&self) -> bool {
        self.track.is_stale()
            || self.track.sweeps()
            || self.track.tries()
            || self.view.present.now != self.track.session.now()
            || self.view.clock.playing != self.playback.playing
            || self.view.clock.busy != self.track.session.busy()
            || self.view.announced != *self.announcer.text()
            || self.view.ui != self.ui
            || self.beside_moved()
    }

    /// Whether the tree shows the run beside as it was.
    fn beside_moved(&self) -> bool {
        let shown = self.view.beside.as_ref().map(|other| other.present.events);
        shown != self.beside.as_ref().map(|other| other.present.events)
    }

    /// Takes in what changed about the run since it was last looked at.
    fn look_again(&mut self) {
        let changed = self.track.look_again(self.recent());
        let focus = self.track.focus.1;
        // A message that lands is seen to at once; all else keeps until the tree is drawn anew.
        if changed && focus.transit.is_some() && focus.came.is_none() {
            self.look_closely();
        }
    }

    pub(super) fn recent(&self) -> Span {
        Span((FLASH_MS * self.playback.micros_per_ms()) as u64)
    }

    /// Whether another frame is worth asking for.
    pub(super) fn restless(&self) -> bool {
        let at_work = self.playback.playing || self.track.session.busy();
        let at_work = at_work || self.lab.is_some() || self.is_alone();
        at_work || self.announcer.waits() || self.browser.has_to_write() || self.stale()
    }

    /// The marks of the scrubber; an exercise has none, and a question none of what is to come.
    fn ticks(&self) -> Rc<[Tick]> {
        let notes = self.notes.all.iter().map(|note| (note.at, "note"));
        let ticks = self.track.marks.ticks().into_iter().chain(notes);
        let now = self.track.session.now();
        match (self.ui.secret, self.ui.veils()) {
            (true, _) => [].into(),
            (false, true) => ticks.filter(|(at, _)| *at <= now).collect(),
            (false, false) => ticks.collect(),
        }
    }

    /// How time passes; nothing is known of what is to come while that is asked for.
    fn clock(&self) -> Clock {
        let clock = clock(&self.track, &self.playback);
        match self.ui.veils() {
            true => Clock {
                horizon: self.track.session.now(),
                complete: false,
                rest: None,
                ..clock
            },
            false => clock,
        }
    }

    /// Makes a new view of everything, for the tree.
    pub(super) fn refresh(&mut self) {
        if !self.track.linked
            && self.track.session.end().is_some()
            && let Some(part) = later::here()
        {
            part.links.end_is_known(self);
        }
        self.follow_notes();
        self.track.refresh(self.recent());
        self.look_closely();
        if let Some(part) = later::here() {
            part.analysis.look_up_message(self);
        }
        let broken =
            later::here().map_or_else(|| [].into(), |part| part.analysis.update_caption(self));
        if let Some(part) = later::here() {
            part.links.write_address(self);
            part.charts.plot(self);
            part.analysis.search_adversary(self);
        }
        let harmless = self.harmless();
        let track = &self.track;
        let (can_undo, can_redo) = track.session.can_undo_redo();
        let fresh = self.by_hand.is_some() && self.by_hand == track.teller.ordered();
        // A fault that was just injected has the caption, with its undo button.
        let note = self.notes.cursor.shown();
        let note = note.filter(|at| !fresh || self.by_hand < Some(*at));
        self.view = Rc::new(View {
            version: self.view.version + 1,
            present: Rc::clone(&track.present),
            scenario: Rc::clone(&track.told),
            reader: track.session.reader(),
            ghost: track.session.ghost().filter(|_| !self.ui.veils()),
            beside: self.beside.as_ref().map(Beside::neighbour),
            both: track.session.known_both(),
            forecast: track.forecast,
            ticks: self.ticks(),
            again: track.marks.repeats.again().into(),
            can_undo,
            can_redo,
            preset: track.preset,
            link: Rc::clone(&track.link),
            end: track.session.end(),
            same: track.same,
            clock: self.clock(),
            ui: self.ui.clone(),
            notice: self.notice.clone(),
            refused: self.refused.clone(),
            announced: Rc::clone(self.announcer.text()),
            told: track.teller.line().cloned().map(Rc::new),
            notes: Rc::clone(&self.notes.all),
            note,
            fresh,
            harmless,
            broken,
            focus: track.focus.1,
            details: track.details.clone(),
            heard: track.heard.clone(),
            plot: track.plot.clone(),
            prospect: track.prospect(),
        });
    }
}
