//! Handles pointer input on the stage, the space-time diagram and the chart.
//!
//! Pointer events are first recognised as gestures. A tap selects what is under it, and may open a
//! menu of faults. On the diagram, dragging pans and pinching zooms. On the stage, a drag is a
//! *stroke*, which draws a partition, selects a link, or moves a node to another region.
//!
//! Positions arrive in CSS pixels, and are divided by the viewport's scale to get the units of the
//! scene.

use super::panels;
use super::pictures::next_target;
use super::{Effect, Signal, State};
use crate::action::{Action, Change, Contact, Edit, Navigation};
use crate::edit::setup::regions::moved;
use crate::gesture::Gesture;
use crate::ui::{Panel, Picture, PointerPhase};
use crate::view::interface::MenuCause;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_scene::cut;
use quorumscope_scene::geometry::{Point, Stroke, at};
use quorumscope_scene::spacetime::Window;
use quorumscope_session::playback::{Pause, PlaybackCommand};
use quorumscope_session::target::Target;

/// The minimum width for two canvases side by side, in pixels at the default text size.
const MIN_WIDE_WIDTH: f32 = 1_200.0;

/// Handles a pointer event on a picture. Returns whether the DOM needs an update at once.
pub(crate) fn on_pointer(state: &mut State, contact: Contact) -> bool {
    let Contact {
        picture, phase, id, ..
    } = contact;
    let scale = state.ui.viewport.scale_of(picture);
    let (x, y) = (contact.position.0 / scale, contact.position.1 / scale);
    let gesture = match phase {
        PointerPhase::Down => {
            state.pointers.down(id, x, y);
            begin_stroke(state, picture, contact.is_touch, at(x, y));
            return false;
        }
        PointerPhase::Move => state.pointers.moved(id, x, y),
        PointerPhase::Up => state.pointers.up(id, x, y),
        PointerPhase::Cancel => {
            state.pointers.cancel(id);
            state.ui.tools.stroke = None;
            Gesture::None
        }
    };
    match (picture, gesture) {
        (Picture::Stage, Gesture::Tap(x, y)) => {
            if click(state, &state.pictures.hits(picture, x, y)) {
                offer_faults(state, at(x, y), MenuCause::Click);
            }
            state.ui.selection.sign = state.pictures.stage.sign_at(at(x, y));
        }
        (Picture::Diagram, Gesture::Tap(x, y)) => click_diagram(state, x, y),
        (Picture::Chart, Gesture::Tap(x, y)) => click_chart(state, x, y),
        (Picture::Chart, _) => return false,
        (Picture::Stage, _) => return continue_stroke(state, phase, x, y),
        (Picture::Diagram, gesture) => {
            pan_or_zoom(state, gesture);
            return false;
        }
    }
    state.ui.tools.stroke = None;
    true
}

/// Starts a drag on the stage. A drag from a node selects a link or moves the node to another
/// region. A drag from anywhere else draws a partition.
fn begin_stroke(state: &mut State, picture: Picture, is_touch: bool, point: Point) {
    let layout = state.view.layout();
    let grabbed = layout
        .node_at(point)
        .map(|node| layout.nodes[node.index()].at);
    // A finger scrolls the page, unless it takes a node off its pin or the partition tool is on.
    let scrolls =
        is_touch && !(state.ui.tools.partitioning || grabbed.is_some() && layout.has_pins());
    // A frame has no menu for a link, and no regions to move to.
    let is_offered =
        state.ui.mode.abilities().has_editors || state.ui.can_break() && grabbed.is_none();
    let is_allowed = is_offered && !(state.ui.mode.locked || scrolls);
    let begins_stroke = is_allowed && picture == Picture::Stage;
    state.ui.tools.stroke = begins_stroke.then_some(Stroke {
        from: grabbed.unwrap_or(point),
        to: point,
        from_node: grabbed.is_some(),
    });
}

/// Extends the drag, or applies it on release. Returns whether the drag has ended.
fn continue_stroke(state: &mut State, phase: PointerPhase, x: f32, y: f32) -> bool {
    let Some(stroke) = &mut state.ui.tools.stroke else {
        return false;
    };
    stroke.to = at(x, y);
    if phase != PointerPhase::Up {
        return false;
    }
    let stroke = *stroke;
    state.ui.tools.stroke = None;
    if stroke.from_node {
        if move_to_region(state, stroke).is_none() {
            select_link(state, stroke);
        }
        return true;
    }
    // Leave the services out, because a partition never affects them.
    let mut layout = state.view.layout();
    (layout.nodes).truncate(state.track.scenario.total_nodes().into());
    let sides = cut::sides(stroke, &layout);
    if let Some(sides) = sides {
        state.ui.tools.partitioning = false;
        state.dispatch(Action::Change(Change::Partition(sides)));
    }
    true
}

/// Moves the dragged node if the drag ends in another region, and returns `None` if no node was
/// moved.
///
/// A drag to a card selects a link instead. So does a drag to any node while the partition tool is
/// on.
fn move_to_region(state: &mut State, stroke: Stroke) -> Option<()> {
    let layout = state.view.layout();
    let atlas = layout.atlas.as_ref()?;
    let from_region = atlas.region_at(stroke.from)?;
    let to_region = atlas.region_at(stroke.to)?;
    let may_link = state.ui.tools.partitioning || !layout.has_pins();
    let selects_link = may_link && layout.node_at(stroke.to).is_some();
    if from_region == to_region || selects_link {
        return None;
    }
    let node = layout.node_at(stroke.from)?;
    state.dispatch(Action::Edit(Edit::standalone(move |scenario| {
        moved(scenario, node, to_region)
    })));
    Some(())
}

/// Selects the link between the ends of a drag, and opens its context menu.
fn select_link(state: &mut State, stroke: Stroke) {
    let layout = state.view.layout();
    let node = |point| layout.node_at(point);
    if let (Some(from), Some(to)) = (node(stroke.from), node(stroke.to))
        && from != to
    {
        state.ui.tools.partitioning = false;
        state.ui.selection.select(Some(Target::Link(from, to)));
        set_menu(state, Some(stroke.to));
    }
}

/// Opens the context menu at `position`, or closes it. Playback pauses while the menu is open.
pub(crate) fn set_menu(state: &mut State, position: Option<Point>) {
    // A frame has menus only for nodes and messages.
    let is_in_frame = state.ui.can_break()
        && matches!(
            state.ui.selection.current,
            Some(Target::Node(_) | Target::Message(..))
        );
    if position.is_some() && !state.ui.mode.offers_editors() && !is_in_frame {
        return;
    }
    (state.ui.tools.menu, state.ui.tools.menu_cause) = (position, MenuCause::Asked);
    state.playback.apply(match position {
        Some(_) => PlaybackCommand::Pause(Pause::Menu),
        None => PlaybackCommand::Resume(Pause::Menu),
    });
}

/// Opens the menu of a node or a message that has just been selected at a point.
fn offer_faults(state: &mut State, point: Point, cause: MenuCause) {
    let total = state.track.scenario.total_nodes();
    match state.ui.selection.current {
        _ if !state.ui.can_break() || state.ui.tools.partitioning => {}
        Some(Target::Node(node)) if node.0 < total => {
            (state.ui.tools.menu, state.ui.tools.menu_cause) = (Some(point), cause);
        }
        // Only the visitor's own run offers faults for a message. In a lesson, a message may be the
        // answer to a question.
        Some(Target::Message(_, to)) if to.0 < total && state.ui.is_own_run() => {
            set_menu(state, Some(point));
        }
        _ => {}
    }
}

/// Selects a node that was activated by keyboard, and opens its menu.
pub(crate) fn press(state: &mut State, node: NodeId) {
    if click(state, &[Target::Node(node)])
        && let Some(point) = position_of(state, node)
    {
        offer_faults(state, point, MenuCause::Key);
    }
}

/// Returns where a node is on the stage, or where its name ends in a diagram that replaces the
/// stage.
fn position_of(state: &State, node: NodeId) -> Option<Point> {
    if !state.ui.mode.is_figure_without_stage() {
        return Some(state.view.layout().nodes.get(node.index())?.at);
    }
    let mut regions = state.pictures.diagram.hit_regions.iter();
    let name_region = regions.find(|region| region.target == Target::Node(node));
    Some(name_region.map_or(at(0.0, 0.0), |name_region| name_region.to))
}

/// Opens the context menu at `node`, or otherwise at the selected node, or otherwise in a corner of
/// the stage.
pub(crate) fn open_menu_at_node(state: &mut State, node: Option<NodeId>) {
    if let Some(node) = node {
        state.ui.selection.select(Some(Target::Node(node)));
    }
    state.update_focus();
    let node = state.ui.selection.current.and(state.track.focus.node);
    let position = node.and_then(|node| position_of(state, node));
    // The fallback lies near the bottom left corner of the stage.
    let corner = at(12.0, state.view.layout().size.1 - 48.0);
    set_menu(state, Some(position.unwrap_or(corner)));
}

/// Opens the context menu for a point of a picture.
pub(crate) fn open_context_menu(state: &mut State, picture: Picture, x: f32, y: f32) {
    let scale = state.ui.viewport.scale_of(picture);
    let (x, y) = (x / scale, y / scale);
    state.ui.tools.stroke = None;
    state.pointers = Default::default();
    let target = state.pictures.target_at(picture, x, y, None);
    state.ui.selection.select(target);
    let position = match picture {
        Picture::Stage => at(x, y),
        _ if state.ui.mode.is_figure_without_stage() => at(x, y),
        // The stage lies above the diagram, so open the menu at the stage's lower edge.
        Picture::Diagram | Picture::Chart => at(
            x * scale / state.ui.viewport.scale,
            state.ui.viewport.stage.1,
        ),
    };
    set_menu(state, Some(position));
}

/// Highlights the hovered element in all pictures.
pub(crate) fn hover(state: &mut State, picture: Picture, position: Option<(f32, f32)>) -> bool {
    let scale = state.ui.viewport.scale_of(picture);
    if picture == Picture::Chart {
        let position = position.map(|(x, y)| (x / scale, y / scale));
        state.ui.bottom.cursor = position.and_then(|(x, y)| state.pictures.chart_position(x, y));
    }
    state.ui.selection.sign = match (picture, position) {
        (Picture::Stage, Some((x, y))) => state.pictures.stage.sign_at(at(x / scale, y / scale)),
        _ => None,
    };
    let hovered = position.and_then(|(x, y)| {
        state
            .pictures
            .target_at(picture, x / scale, y / scale, None)
    });
    if hovered == state.ui.selection.hovered {
        return false;
    }
    state.ui.selection.hovered = hovered;
    if hovered == state.ui.selection.collapsed && !state.playback.is_playing() {
        state.ui.selection.collapsed = None;
    }
    state.emit(Effect::Cursor(picture, hovered.is_some()));
    state.update_focus();
    false
}

/// Applies a pan or pinch to the diagram.
fn pan_or_zoom(state: &mut State, gesture: Gesture) {
    let width = state.pictures.diagram_width;
    let membership = state.track.scenario.membership;
    let fraction = |dx: f32| {
        Window::fraction(0.0, width, &membership) - Window::fraction(dx, width, &membership)
    };
    match gesture {
        Gesture::Pan(dx) if dx != 0.0 => pan(state, fraction(dx)),
        Gesture::Pinch(factor, x, dx) => {
            let around = Some(x * state.ui.viewport.text_scale);
            zoom(state, 1.0 / f64::from(factor), around);
            pan(state, fraction(dx));
        }
        _ => {}
    }
}

/// Moves the diagram's window by a fraction of its width.
pub(crate) fn pan(state: &mut State, fraction: f64) {
    state.ui.bottom.window = window(state).panned(fraction);
}

/// Returns the diagram's window at the current instant.
pub(super) fn window(state: &State) -> Window {
    let track = &state.track;
    (state.ui.bottom.window).at(track.session.now(), &track.marks.scale)
}

/// Scales the diagram's window, around a horizontal position or the current instant.
pub(crate) fn zoom(state: &mut State, factor: f64, around: Option<f32>) {
    let current = window(state);
    let width = state.pictures.diagram_width;
    let membership = &state.track.scenario.membership;
    let anchor =
        around.map(|x| Window::fraction(x / state.ui.viewport.text_scale, width, membership));
    state.ui.bottom.window = Window {
        follow: current.follow && anchor.is_none(),
        ..current.zoomed(factor, anchor.unwrap_or(Window::PLAYHEAD))
    };
}

/// Turns the partition drawing tool on or off. Turning it on also opens the partition form, for
/// keyboard users.
pub(crate) fn set_partition_tool(state: &mut State, on: bool) {
    state.ui.tools.partitioning = on;
    state.ui.tools.stroke = None;
    if on {
        state.ui.side.panel = Panel::Faults;
        state.ui.tools.fault = Some("partition");
    }
}

/// Fits the viewport to the stage's new size. `text_scale` is the size of the page's text relative
/// to the default.
pub(crate) fn on_resize(
    state: &mut State,
    (width, height): (f32, f32),
    text_scale: f32,
    narrow: bool,
) {
    state.ui.viewport.text_scale = text_scale;
    state.ui.viewport.wide = width / text_scale >= MIN_WIDE_WIDTH;
    state.ui.viewport.narrow = narrow;
    state.ui.viewport.scale = text_scale;
    state.ui.viewport.stage = (width / text_scale, height / text_scale);
    state.ui.viewport.fit(&state.track.scenario.membership);
}

/// Selects a clicked target or, if a fault's form is open, applies that fault to the target.
/// Returns whether the click was a selection.
fn click(state: &mut State, hits: &[Target]) -> bool {
    set_menu(state, None);
    if try_apply_fault(state, hits) || try_toggle_witness(state, hits) {
        return false;
    }
    state
        .ui
        .selection
        .select(next_target(hits, state.ui.selection.current));
    inspect_selection(state);
    true
}

/// If the audit is open, adds a clicked server's log to the pool or removes it, and returns true.
fn try_toggle_witness(state: &mut State, hits: &[Target]) -> bool {
    // The pool has one bit for each of at most 64 servers.
    let servers = state.track.scenario.servers().min(64);
    let bit = hits.iter().find_map(|hit| match hit {
        Target::Node(node) if state.ui.visibility().shows_audit() && node.0 < servers => {
            Some(1 << node.0)
        }
        _ => None::<u64>,
    });
    let selection = &mut state.ui.selection;
    bit.map(|bit| selection.pool(selection.witnesses ^ bit))
        .is_some()
}

/// Opens the inspector for the selection.
///
/// The inspector does not replace a lesson or the audit. Nor does it replace the overview if that
/// is off screen in the narrow layout, or if the selected node offers its faults.
fn inspect_selection(state: &mut State) {
    let panel = state.ui.side.panel;
    let has_faults =
        matches!(state.ui.selection.current, Some(Target::Node(_))) && state.ui.can_break();
    let keep_panel = matches!(panel, Panel::Lesson | Panel::Audit)
        || panel == Panel::Overview && (state.ui.viewport.narrow || has_faults);
    if state.ui.selection.current.is_some() && !keep_panel && state.ui.offers(Panel::Inspect) {
        panels::show_panel(state, Panel::Inspect);
    }
    panels::leave_empty_inspector(state);
}

/// If a fault's form is open, applies that fault to the clicked target and returns true.
fn try_apply_fault(state: &mut State, hits: &[Target]) -> bool {
    let is_armed = state.ui.side.panel == Panel::Faults
        && state.ui.tools.fault.is_some()
        && !state.ui.mode.locked;
    if is_armed {
        state.dispatch(Action::Change(Change::ApplyFault(hits.to_vec())));
    }
    is_armed
}

/// Selects the clicked element of a chart, or shows its values.
fn click_chart(state: &mut State, x: f32, y: f32) {
    state.ui.bottom.cursor = state.pictures.chart_position(x, y);
    let hits = state.pictures.hits(Picture::Chart, x, y);
    if !hits.is_empty() {
        click(state, &hits);
    }
    state.signal(Signal::ChartPressed);
}

/// Selects the clicked element of the diagram, and seeks to its time.
fn click_diagram(state: &mut State, x: f32, y: f32) {
    set_menu(state, None);
    let has_timeline = state.ui.mode.abilities().has_timeline;
    // In a figure, many arrows are within reach, so a second press selects the nearest again
    // instead of cycling.
    let previous_target = state.ui.selection.current.filter(|_| has_timeline);
    // A click on empty space seeks to the time under the pointer.
    let Some(target) = state
        .pictures
        .target_at(Picture::Diagram, x, y, previous_target)
    else {
        let membership = state.track.scenario.membership;
        let fraction = Window::fraction(x, state.pictures.diagram_width, &membership);
        // A figure's diagram has an axis of its own, and stays at its rest.
        if fraction < 0.0 || !has_timeline {
            return;
        }
        let micros = window(state).time_at(fraction, &state.track.marks.scale);
        return state.navigate(&Navigation::Seek(Time(micros as u64)));
    };
    if try_apply_fault(state, &state.pictures.hits(Picture::Diagram, x, y)) {
        return;
    }
    state.ui.selection.select(Some(target));
    state.update_focus();
    inspect_selection(state);
    // Without a timeline, the click cannot seek, so it opens the menu of faults.
    if matches!(target, Target::Node(_) | Target::Message(..)) && !has_timeline {
        return offer_faults(state, at(x, y), MenuCause::Click);
    }
    if let Some((event, _)) = state.track.focus.event {
        state.navigate(&Navigation::GoTo(event));
    }
}
