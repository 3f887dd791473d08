//! Pointer input on the canvases: hovering, panning, pinching, and drawing a partition.

use super::pictures::next_target;
use super::{Effect, State};
use crate::action::{Action, Change, Contact, Edit, Navigation};
use crate::edit::setup::regions::moved;
use crate::geometry::{Point, Stroke, at};
use crate::gesture::Gesture;
use crate::playback::{Command, Pause};
use crate::scene::cut;
use crate::scene::spacetime::Window;
use crate::ui::{Panel, Picture, PointerPhase, Target};
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::model::protocol::NodeId;

/// The minimum width for two canvases side by side, in pixels at the default text size.
const MIN_WIDE_WIDTH: f32 = 1_200.0;

impl State {
    /// Handles a pointer event on a picture; returns whether to render at once.
    pub(crate) fn on_pointer(&mut self, contact: Contact) -> bool {
        let Contact {
            picture, phase, id, ..
        } = contact;
        let scale = self.ui.viewport.scale_of(picture);
        let (x, y) = (contact.position.0 / scale, contact.position.1 / scale);
        let gesture = match phase {
            PointerPhase::Down => {
                self.pointers.down(id, x, y);
                self.begin_stroke(picture, contact.is_touch, at(x, y));
                return false;
            }
            PointerPhase::Move => self.pointers.moved(id, x, y),
            PointerPhase::Up => self.pointers.up(id, x, y),
            PointerPhase::Cancel => {
                self.pointers.cancel(id);
                self.ui.tools.stroke = None;
                Gesture::None
            }
        };
        match (picture, gesture) {
            (Picture::Stage, Gesture::Tap(x, y)) => {
                self.click(&self.pictures.hits(picture, x, y));
                self.ui.selection.sign = self.pictures.stage.sign_at(at(x, y));
            }
            (Picture::Diagram, Gesture::Tap(x, y)) => self.click_diagram(x, y),
            (Picture::Chart, Gesture::Tap(x, y)) => self.click_chart(x, y),
            (Picture::Chart, _) => return false,
            (Picture::Stage, _) => return self.continue_stroke(phase, x, y),
            (Picture::Diagram, gesture) => {
                self.pan_or_zoom(gesture);
                return false;
            }
        }
        self.ui.tools.stroke = None;
        true
    }

    /// Starts a drag. From a node it selects a link or moves the node to another region; elsewhere it
    /// draws a partition.
    fn begin_stroke(&mut self, picture: Picture, is_touch: bool, point: Point) {
        let layout = self.view.layout();
        let grabbed = layout.node_at(point).map(|it| layout.nodes[it.index()].at);
        // Touch scrolls the page, unless it takes a node off its pin or the partition tool is on.
        let scrolls =
            is_touch && !(self.ui.tools.partitioning || grabbed.is_some() && layout.has_pins());
        let allowed = !(self.ui.mode.embed || self.ui.mode.locked || scrolls);
        let draws = allowed && picture == Picture::Stage;
        self.ui.tools.stroke = draws.then_some(Stroke {
            from: grabbed.unwrap_or(point),
            to: point,
            from_node: grabbed.is_some(),
        });
    }

    /// Extends the drag, or applies it on release.
    fn continue_stroke(&mut self, phase: PointerPhase, x: f32, y: f32) -> bool {
        let Some(stroke) = &mut self.ui.tools.stroke else {
            return false;
        };
        stroke.to = at(x, y);
        if phase != PointerPhase::Up {
            return false;
        }
        let stroke = *stroke;
        self.ui.tools.stroke = None;
        if stroke.from_node {
            if self.move_to_region(stroke).is_none() {
                self.select_link(stroke);
            }
            return true;
        }
        // No partition reaches a service.
        let mut layout = self.view.layout();
        (layout.nodes).truncate(self.track.scenario.total_nodes().into());
        let sides = cut::sides(stroke, &layout);
        if let Some(sides) = sides {
            self.ui.tools.partitioning = false;
            self.dispatch(Action::Change(Change::Partition(sides)));
        }
        true
    }

    /// Moves the dragged node, if the drag ends in another region. A drag to a card selects a link
    /// instead, as does one to any node while the partition tool is on.
    fn move_to_region(&mut self, stroke: Stroke) -> Option<()> {
        let layout = self.view.layout();
        let atlas = layout.atlas.as_ref()?;
        let (from, to) = (atlas.region_at(stroke.from)?, atlas.region_at(stroke.to)?);
        let may_link = self.ui.tools.partitioning || !layout.has_pins();
        let links = may_link && layout.node_at(stroke.to).is_some();
        if from == to || links {
            return None;
        }
        let node = layout.node_at(stroke.from)?;
        self.dispatch(Action::Edit(Edit::standalone(move |it| {
            moved(it, node, to)
        })));
        Some(())
    }

    /// Selects the link between the ends of a drag, and opens its context menu.
    fn select_link(&mut self, stroke: Stroke) {
        let layout = self.view.layout();
        let node = |point| layout.node_at(point);
        if let (Some(from), Some(to)) = (node(stroke.from), node(stroke.to))
            && from != to
        {
            self.ui.tools.partitioning = false;
            self.ui.selection.select(Some(Target::Link(from, to)));
            self.set_menu(Some(stroke.to));
        }
    }

    /// Opens or closes the context menu; playback pauses while it is open.
    pub(crate) fn set_menu(&mut self, position: Option<Point>) {
        if position.is_some() && (self.ui.mode.embed || self.ui.mode.locked) {
            return;
        }
        self.ui.tools.menu = position;
        self.playback.apply(match position {
            Some(_) => Command::Pause(Pause::Menu),
            None => Command::Resume(Pause::Menu),
        });
    }

    /// Opens the context menu at `node`, or else at the selected node, or else in a corner of the
    /// stage.
    pub(crate) fn open_menu_at_node(&mut self, node: Option<NodeId>) {
        if let Some(node) = node {
            self.ui.selection.select(Some(Target::Node(node)));
            self.update_focus();
        }
        let layout = self.view.layout();
        let node = self.ui.selection.current.and(self.track.focus.node);
        let position = node.and_then(|node| layout.nodes.get(node.index()));
        let corner = at(12.0, layout.size.1 - 48.0);
        self.set_menu(Some(position.map_or(corner, |position| position.at)));
    }

    /// Opens the context menu for a point of a picture.
    pub(crate) fn open_context_menu(&mut self, picture: Picture, x: f32, y: f32) {
        let scale = self.ui.viewport.scale_of(picture);
        let (x, y) = (x / scale, y / scale);
        self.ui.tools.stroke = None;
        self.pointers = Default::default();
        let target = self.pictures.target_at(picture, x, y, None);
        self.ui.selection.select(target);
        let position = match picture {
            Picture::Stage => at(x, y),
            // The stage lies above the diagram.
            Picture::Diagram | Picture::Chart => {
                at(x * scale / self.ui.viewport.scale, self.ui.viewport.stage.1)
            }
        };
        self.set_menu(Some(position));
    }

    /// Highlights the hovered element in all pictures.
    pub(crate) fn hover(&mut self, picture: Picture, position: Option<(f32, f32)>) -> bool {
        let scale = self.ui.viewport.scale_of(picture);
        if picture == Picture::Chart {
            let position = position.map(|(x, y)| (x / scale, y / scale));
            self.ui.bottom.cursor = position.and_then(|(x, y)| self.pictures.chart_position(x, y));
        }
        self.ui.selection.sign = match (picture, position) {
            (Picture::Stage, Some((x, y))) => self.pictures.stage.sign_at(at(x / scale, y / scale)),
            _ => None,
        };
        let hovered = position
            .and_then(|(x, y)| self.pictures.target_at(picture, x / scale, y / scale, None));
        if hovered == self.ui.selection.hovered {
            return false;
        }
        self.ui.selection.hovered = hovered;
        self.emit(Effect::Cursor(picture, hovered.is_some()));
        self.update_focus();
        false
    }

    /// Applies a pan or pinch to the diagram.
    fn pan_or_zoom(&mut self, gesture: Gesture) {
        let width = self.pictures.diagram_width;
        let membership = self.track.scenario.cast;
        let fraction = |dx: f32| {
            Window::fraction(0.0, width, &membership) - Window::fraction(dx, width, &membership)
        };
        match gesture {
            Gesture::Pan(dx) if dx != 0.0 => self.pan(fraction(dx)),
            Gesture::Pinch(factor, x, dx) => {
                let around = Some(x * self.ui.viewport.text_scale);
                self.zoom(1.0 / f64::from(factor), around);
                self.pan(fraction(dx));
            }
            _ => {}
        }
    }

    /// Moves the diagram's window by a fraction of its width.
    pub(crate) fn pan(&mut self, fraction: f64) {
        self.ui.bottom.window = self.window().panned(fraction);
    }

    /// The diagram's window at the present.
    pub(super) fn window(&self) -> Window {
        let track = &self.track;
        (self.ui.bottom.window).at(track.session.now(), &track.marks.scale)
    }

    /// Scales the diagram's window, around a horizontal position or the current instant.
    pub(crate) fn zoom(&mut self, factor: f64, around: Option<f32>) {
        let current = self.window();
        let (width, membership) = (self.pictures.diagram_width, &self.track.scenario.cast);
        let anchor =
            around.map(|x| Window::fraction(x / self.ui.viewport.text_scale, width, membership));
        self.ui.bottom.window = Window {
            follow: current.follow && anchor.is_none(),
            ..current.zoomed(factor, anchor.unwrap_or(Window::PLAYHEAD))
        };
    }

    /// Turns the partition drawing tool on or off. Turning it on also opens the partition form, for
    /// keyboard users.
    pub(crate) fn set_partition_tool(&mut self, on: bool) {
        self.ui.tools.partitioning = on;
        self.ui.tools.stroke = None;
        if on {
            self.ui.side.panel = Panel::Faults;
            self.ui.tools.fault = Some("partition");
        }
    }

    pub(crate) fn on_resize(&mut self, (w, h): (f32, f32), text: f32, narrow: bool) {
        self.ui.viewport.text_scale = text;
        self.ui.viewport.wide = w / text >= MIN_WIDE_WIDTH;
        self.ui.viewport.narrow = narrow;
        self.ui.viewport.scale = text;
        self.ui.viewport.stage = (w / text, h / text);
        self.ui.viewport.fit(&self.track.scenario.cast);
    }

    /// Selects a clicked target or, if a fault's form is open, applies that fault to the target.
    pub(crate) fn click(&mut self, hits: &[Target]) {
        self.set_menu(None);
        if self.try_apply_fault(hits) || self.try_toggle_witness(hits) {
            return;
        }
        self.ui
            .selection
            .select(next_target(hits, self.ui.selection.current));
        self.inspect_selection();
    }

    /// If the audit is open, adds a clicked server's log to the pool or removes it, and returns true.
    fn try_toggle_witness(&mut self, hits: &[Target]) -> bool {
        let servers = self.track.scenario.servers().min(64);
        let bit = hits.iter().find_map(|hit| match hit {
            Target::Node(node) if self.ui.visibility().shows_audit() && node.0 < servers => {
                Some(1 << node.0)
            }
            _ => None::<u64>,
        });
        let selection = &mut self.ui.selection;
        bit.map(|bit| selection.pool(selection.witnesses ^ bit))
            .is_some()
    }

    /// Opens the inspector, unless it would replace a lesson, the audit, or the off-screen overview
    /// in the narrow layout.
    fn inspect_selection(&mut self) {
        let panel = self.ui.side.panel;
        let keep_panel = matches!(panel, Panel::Lesson | Panel::Audit)
            || panel == Panel::Overview && self.ui.viewport.narrow;
        if self.ui.selection.current.is_some() && !keep_panel && self.ui.offers(Panel::Inspect) {
            self.show_panel(Panel::Inspect);
        }
        self.leave_empty_inspector();
    }

    /// If a fault's form is open, applies that fault to the clicked target and returns true.
    fn try_apply_fault(&mut self, hits: &[Target]) -> bool {
        let armed = self.ui.side.panel == Panel::Faults
            && self.ui.tools.fault.is_some()
            && !self.ui.mode.locked;
        if armed {
            self.dispatch(Action::Change(Change::ApplyFault(hits.to_vec())));
        }
        armed
    }

    /// Selects the clicked element of a chart, or shows its values.
    fn click_chart(&mut self, x: f32, y: f32) {
        self.ui.bottom.cursor = self.pictures.chart_position(x, y);
        let hits = self.pictures.hits(Picture::Chart, x, y);
        if !hits.is_empty() {
            self.click(&hits);
        }
    }

    /// Selects the clicked element of the diagram, and seeks to its time.
    fn click_diagram(&mut self, x: f32, y: f32) {
        self.set_menu(None);
        let last = self.ui.selection.current;
        let Some(target) = self.pictures.target_at(Picture::Diagram, x, y, last) else {
            let membership = self.track.scenario.cast;
            let fraction = Window::fraction(x, self.pictures.diagram_width, &membership);
            if fraction < 0.0 {
                return;
            }
            let micros = self.window().time_at(fraction, &self.track.marks.scale);
            return self.navigate(&Navigation::Seek(Time(micros as u64)));
        };
        if self.try_apply_fault(&self.pictures.hits(Picture::Diagram, x, y)) {
            return;
        }
        self.ui.selection.select(Some(target));
        self.update_focus();
        self.inspect_selection();
        if let Some((event, _)) = self.track.focus.event {
            self.navigate(&Navigation::GoTo(event));
        }
    }
}
