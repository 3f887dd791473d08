//! Tests that the stage and the diagram of every preset are legible at every size, and that cards
//! show their data.

use super::*;
use crate::Ink;
use crate::Seg;
use crate::geometry::{at, rect};
use crate::lane::Lane;
use crate::layout::size_requests;
use crate::spacetime::{Extent, Sources, Window, spacetime};
use crate::testing::{TOLERANCE, inside, text_problems, texts};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::preset;
use quorumscope_engine::drawing::illustration::Placement;
use quorumscope_engine::drawing::stage::{Card, Row, Text};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_session::board::ActiveNodes;
use quorumscope_session::exercise::Concealment;
use quorumscope_session::marks::Marks;
use quorumscope_session::session::Session;
use quorumscope_session::step::{StepDirection, StepUnit};
use quorumscope_session::target::Target;
use quorumscope_session::testing::seek;
use quorumscope_systems::LISTED;
use quorumscope_systems::presets;
use quorumscope_testkit::sample;

/// The sizes of the stage on a desktop (before zoom), in an iframe and on a phone.
pub(crate) const STAGES: [(f32, f32); 3] = [(781.0, 352.0), (640.0, 290.0), (390.0, 400.0)];

/// The size of the stage in a frame of 358 by 400 pixels that also shows its main settings.
pub(crate) const NARROW_FRAME: (f32, f32) = (358.0, 238.0);

/// The sizes of the diagram on a desktop, in an iframe and on a phone.
const DIAGRAMS: [(f32, f32); 3] = [(940.0, 165.0), (640.0, 120.0), (390.0, 200.0)];

/// Returns six states from the precomputed part of a run, and the problems of its diagram at those
/// states.
fn sample_states(scenario: &Scenario) -> ([Present; 6], Vec<String>) {
    let mut session = Session::open(scenario);
    let mut slices = 0;
    session.precompute(&mut || {
        slices += 1;
        slices < 30
    });
    let end = session.horizon().0.0;
    let mut marks = Marks::default();
    let mut problems = Vec::new();
    let states = [5, 17, 40, 63, 90, 100].map(|percent| {
        let present = seek(&mut session, Time(end / 100 * percent));
        marks.update(&session.reader());
        marks.compress_idle_time(Time::NEVER);
        for size in DIAGRAMS {
            let faults = text_problems(&diagram(&session, &marks, &present, size), size);
            let place = format!("diagram at {} on {size:?}", present.now);
            problems.extend(faults.iter().map(|fault| format!("{place}: {fault}")));
        }
        present
    });
    (states, problems)
}

/// Draws the diagram of a paused run, in the window that the page would fit to it.
pub(crate) fn diagram(
    session: &Session,
    marks: &Marks,
    present: &Present,
    size: (f32, f32),
) -> Scene {
    let scenario = &session
        .reader()
        .with_world(|world| world.scenario().clone());
    let delay = scenario.latency.upper_bound().unwrap_or(Span::from_ms(50));
    let extent = Extent::of(session, present, false).on(&marks.scale);
    let now = Time(marks.scale.position(present.now.0 as f64) as u64);
    let window = Window::initial(scenario, delay).fitted(&[extent], now, true);
    session.reader().event_log(|event_log| {
        let sources = Sources::plain(scenario, present, event_log, marks, present.now);
        spacetime(&sources, window, size)
    })
}

pub(crate) fn render(present: &Present, size: (f32, f32)) -> (Layout, Scene) {
    let layout = Layout::of(size, present);
    let scene = draw_stage(present, &layout, &StageView::still(present.now));
    (layout, scene)
}

/// Lists the texts outside cards that a later shape covers, such as a message or its label.
pub(crate) fn covered(layout: &Layout, scene: &Scene) -> Vec<String> {
    let mut earlier = Vec::<(&str, Rect)>::new();
    let mut problems = Vec::new();
    for mark in &scene.marks {
        match (mark, mark.text_bounds()) {
            (Mark::Text { text, .. }, Some(place))
                if !layout.cards.iter().any(|card| card.intersects(place)) =>
            {
                earlier.push((text, place));
            }
            (
                Mark::Path {
                    segs,
                    fill: Some(_),
                    alpha: 1.0,
                    ..
                },
                _,
            ) => {
                let corners = segs.iter().flat_map(|seg| match *seg {
                    Seg::Move(to) | Seg::Line(to) | Seg::Quad(_, to) => vec![to],
                    Seg::Arc(centre, radius, ..) => vec![
                        centre.offset(-radius, -radius),
                        centre.offset(radius, radius),
                    ],
                    Seg::Close => Vec::new(),
                });
                let (low, high) = corners.fold(
                    (at(f32::MAX, f32::MAX), at(f32::MIN, f32::MIN)),
                    |(low, high), corner| {
                        (
                            at(low.x.min(corner.x), low.y.min(corner.y)),
                            at(high.x.max(corner.x), high.y.max(corner.y)),
                        )
                    },
                );
                // Allow some overlap, because a shape need not fill the corners of its bounds.
                let shape = rect(low.x, low.y, high.x - low.x, high.y - low.y);
                let under = earlier.iter().filter(|text| text.1.gap(shape) < -4.0);
                problems.extend(under.map(|text| format!("`{}` is covered", text.0)));
            }
            _ => {}
        }
    }
    problems
}

/// Lists the roles whose cards mix full names, such as `Replica 0`, with short ones, such as `R1`.
fn mixed_names(present: &Present, layout: &Layout, scene: &Scene) -> Vec<String> {
    let texts = texts(scene);
    let board = &present.board;
    let mut forms = Vec::new();
    for ((slot, card), place) in board
        .arrangement
        .slots()
        .zip(&board.cards)
        .zip(&layout.cards)
    {
        let is_full = texts
            .iter()
            .any(|text| text.0 == card.title.full && place.intersects(text.2));
        if card.title.full != card.title.short && !card.title.short.is_empty() {
            forms.push((present.membership.role(slot.nodes[0]).plural, is_full));
        }
    }
    let mixed = forms
        .iter()
        .filter(|form| !form.1 && forms.contains(&(form.0, true)));
    mixed
        .map(|form| format!("the {} have both forms of name", form.0))
        .collect()
}

/// Lists the problems of a stage's texts, and overlapping cards.
pub(crate) fn problems(layout: &Layout, scene: &Scene) -> Vec<String> {
    let stage = rect(0.0, 0.0, layout.size.0, layout.size.1);
    let mut problems = text_problems(scene, layout.extent());
    for (text, _, place) in texts(scene) {
        let crosses = |card: &Rect| card.gap(place) < -TOLERANCE && !inside(place, *card);
        if layout.cards.iter().any(crosses) {
            problems.push(format!("`{text}` crosses the edge of a card"));
        }
        if layout.node_panel.iter().any(crosses) {
            problems.push(format!("`{text}` crosses the edge of the panel"));
        }
    }
    for (index, card) in layout.cards.iter().enumerate() {
        if !inside(*card, stage)
            || layout.cards[..index]
                .iter()
                .any(|other| other.intersects(*card))
        {
            problems.push(format!("card {index} has no room of its own"));
        }
    }
    problems
}

#[test]
#[ignore = "slow tier"]
fn no_text_overlaps_is_clipped_or_is_small_and_no_card_moves() {
    let mut found = Vec::new();
    for preset in sample::presets() {
        let (all, in_diagram) = sample_states(&preset.scenario());
        found.extend(
            in_diagram
                .iter()
                .map(|problem| format!("{}, {problem}", preset.name)),
        );
        for (present, size) in all.iter().flat_map(|now| STAGES.map(|size| (now, size))) {
            let (layout, scene) = render(present, size);
            assert!(texts(&scene).len() > 4, "{}", preset.name);
            let place = format!("{} at {} on {size:?}", preset.name, present.now);
            let faults = [
                problems(&layout, &scene),
                covered(&layout, &scene),
                mixed_names(present, &layout, &scene),
            ];
            found.extend(
                faults
                    .iter()
                    .flatten()
                    .map(|fault| format!("{place}: {fault}")),
            );
        }
        let first = &all[0];
        let buffers = |present: &Present| {
            let queues = present.actors.iter().map(|actor| actor.status);
            queues
                .filter(|node| node.arriving.or(node.leaving).is_some())
                .count()
        };
        for later in all.iter().filter(|later| buffers(later) == buffers(first)) {
            assert_eq!(
                later.board.arrangement, first.board.arrangement,
                "{}",
                preset.name
            );
            assert_eq!(
                size_requests(&later.board),
                size_requests(&first.board),
                "{}",
                preset.name
            );
        }
        let slots = first.board.arrangement.slots();
        let mut nodes: Vec<u16> = slots
            .flat_map(|slot| &slot.nodes)
            .map(|node| node.0)
            .collect();
        nodes.sort_unstable();
        assert!(
            nodes.into_iter().eq(0..first.membership.services().end),
            "{}",
            preset.name
        );
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn every_size_of_cluster_is_legible_and_only_small_ones_build_cards() {
    for nodes in [1, 2, 3, 7, 10, 13, 22, 31, 41, 42, 64, 300] {
        let scenario = Scenario::parse(&format!(r#"{{ "nodes": {nodes} }}"#)).unwrap();
        let present = seek(&mut Session::open(&scenario), Time(110_000));
        assert_eq!(present.board.cards.is_empty(), nodes > 16, "{nodes}");
        for size in STAGES.into_iter().chain([(320.0, 240.0), (456.0, 422.0)]) {
            let (layout, scene) = render(&present, size);
            assert_eq!(problems(&layout, &scene), [""; 0], "{nodes} on {size:?}");
        }
    }
    for nodes in [3, 5, 10, 13] {
        let document = format!(r#"{{ "protocol": "detector", "nodes": {nodes} }}"#);
        let cards = render(&with_focus(&document, None, None), STAGES[0])
            .0
            .cards;
        assert_eq!(cards.is_empty(), nodes >= 8, "{nodes}");
    }
}

/// Returns the texts that the first row of a card must show, each in one of its forms.
fn first_row(card: &Card) -> Vec<&Text> {
    match card.rows.first() {
        Some(Row::Line(text, _) | Row::Value(text, _) | Row::Arc { text, .. }) => vec![text],
        Some(Row::Dial(dial)) => vec![&dial.reading],
        Some(Row::Cells(row)) if row.keep_last => row
            .cells
            .last()
            .map(|cell| &cell.text)
            .into_iter()
            .collect(),
        Some(Row::Cells(row)) => row
            .cells
            .first()
            .map(|cell| &cell.text)
            .into_iter()
            .collect(),
        _ => Vec::new(),
    }
}

/// Returns the texts that a card must show: the values that its node sent, or else its first row.
fn required_texts<'a>(present: &'a Present, node: NodeId, card: &'a Card) -> Vec<&'a Text> {
    match present
        .board
        .conflict
        .as_ref()
        .map(|conflict| conflict.sent_values(node))
    {
        Some(told @ [_, ..]) => told.iter().map(|sent| &sent.name).collect(),
        _ => first_row(card),
    }
}

#[test]
fn opening_runs_show_card_data_and_metrics() {
    for listed in LISTED {
        let opening = registry::system(listed.name).opening();
        let preset = opening.preset.map(|name| presets::find(name).unwrap());
        let scenario = preset.map_or_else(Scenario::default, preset::Preset::scenario);
        assert_eq!(scenario.spec.name, listed.name);
        let present = seek(
            &mut Session::open(&scenario),
            Time(opening.thumbnail_ms * 1_000),
        );
        for size in STAGES {
            let (layout, scene) = render(&present, size);
            let texts = texts(&scene);
            let board = &present.board;
            let placement = board
                .illustration
                .as_ref()
                .map(|picture| &picture.placement);
            if let Some(Placement::Ring(_) | Placement::Angles(_)) = placement {
                for place in &layout.nodes {
                    let is_named = texts.iter().any(|text| text.2.contains(place.at));
                    assert!(is_named, "{} on {size:?}: {place:?}", listed.name);
                }
            } else if board.is_field() || layout.has_pins() || layout.has_rings {
                for (node, place) in (0..).map(NodeId).zip(&layout.nodes) {
                    assert!(
                        scene.hits(place.at).contains(&Target::Node(node)),
                        "{}",
                        listed.name
                    );
                }
            } else {
                let cards = layout
                    .cards
                    .iter()
                    .filter(|card| Some(**card) != layout.panel);
                assert_eq!(cards.count(), board.cards.len(), "{}", listed.name);
            }
            let slots = board.arrangement.slots().zip(&board.cards);
            for ((slot, card), place) in slots.zip(&layout.cards) {
                // A schematic draws its data, which its own tests check.
                if layout.schematic.is_some() {
                    assert!(
                        texts.iter().any(|text| place.intersects(text.2)),
                        "{card:?} has no name"
                    );
                    continue;
                }
                let wanted = required_texts(&present, slot.nodes[0], card)
                    .into_iter()
                    .chain([&card.title]);
                for text in wanted.filter(|text| !text.is_empty()) {
                    let matches = |(words, _, at): &(&str, f32, Rect)| {
                        place.intersects(*at)
                            && (text.full.starts_with(words) || text.short == *words)
                    };
                    assert!(
                        texts.iter().any(matches),
                        "{} on {size:?}: {text:?}",
                        listed.name
                    );
                }
            }
            assert_eq!(board.headline.figures.len(), 2);
            for figure in &board.headline.figures {
                assert!(
                    texts.iter().any(|text| text.0 == figure.label),
                    "{figure:?}"
                );
                assert!(
                    texts.iter().any(|text| text.0 == figure.value.full),
                    "{figure:?}"
                );
            }
        }
    }
}

fn uses(scene: &Scene, wanted: Ink) -> bool {
    let has = |mark: &Mark| matches!(mark, Mark::Path { fill, .. } if *fill == Some(wanted));
    scene.marks.iter().any(has)
}

#[test]
fn observer_state_is_hidden_in_exercises_and_local_views() {
    let mut with_icons = 0;
    for preset in LISTED
        .iter()
        .filter_map(|listed| registry::system(listed.name).opening().preset)
    {
        let scenario = presets::find(preset).unwrap().scenario();
        let at = Time(registry::system(scenario.spec.name).opening().thumbnail_ms * 1_000);
        let mut session = Session::open(&scenario);
        let present = seek(&mut session, at);
        let (layout, scene) = render(&present, STAGES[0]);
        with_icons += usize::from(uses(&scene, Ink::Observer));
        for node in present.actors.iter().map(|actor| actor.id) {
            let view = StageView {
                viewpoint: Some((node, &[])),
                ..StageView::still(at)
            };
            assert!(
                !uses(&draw_stage(&present, &layout, &view), Ink::Observer),
                "{preset}"
            );
        }
        session.conceal(Concealment::Secret);
        let (_, scene) = render(&session.present(Span::ZERO), STAGES[0]);
        assert!(!uses(&scene, Ink::Observer), "{preset}");
    }
    assert!(with_icons >= 5, "{with_icons}");
}

fn with_focus(document: &str, selected: Option<u16>, hovered: Option<u16>) -> Present {
    let target = |node: Option<u16>| node.map(|node| Target::Node(NodeId(node)));
    let mut session = Session::open(&Scenario::parse(document).expect("a sound scenario"));
    let before = seek(&mut session, Time(110_000));
    session.present_after(
        &before,
        Span::ZERO,
        ActiveNodes::of(target(selected), target(hovered)),
    )
}

#[test]
fn pointing_at_a_dot_opens_its_card_and_selecting_a_shared_card_opens_its_members() {
    let shows = |present: &Present, wanted: &str| {
        let (_, scene) = render(present, STAGES[0]);
        texts(&scene).iter().any(|text| text.0 == wanted)
    };
    let many = r#"{ "nodes": 100 }"#;
    assert!(!shows(&with_focus(many, None, None), "Replica 57"));
    assert!(shows(&with_focus(many, None, Some(57)), "Replica 57"));
    let (closed, open) = [None, Some(5)]
        .map(|node| {
            with_focus(
                r#"{ "protocol": "hadoop", "nodes": 4, "clients": 4 }"#,
                node,
                None,
            )
        })
        .into();
    assert!(shows(&closed, "4 clients") && !shows(&closed, "Client 6"));
    assert!(!shows(&open, "4 clients") && shows(&open, "Client 6"));
    let (layout, scene) = render(&open, STAGES[0]);
    let corner = layout.nodes[6].bounds();
    assert_eq!(
        scene.hits(at(corner.x + 2.0, corner.y + 2.0))[0],
        Target::Node(NodeId(6))
    );
}

#[test]
fn an_arrival_highlights_the_cell_that_it_changed_and_no_other() {
    let mut session = Session::open(&Scenario::default());
    let mut before = session.present(Span::ZERO);
    let mut slots = Vec::new();
    while before.now < Time(95_000) {
        session.step(StepUnit::Event, StepDirection::Forward, 1);
        session.continue_move(&mut || true);
        let present = session.present_after(&before, Span(1_000_000), ActiveNodes::default());
        slots = present
            .board
            .changes
            .iter()
            .map(|change| change.cell.0)
            .collect();
        before = present;
    }
    for (index, slot) in before.board.arrangement.slots().enumerate().skip(1) {
        let accepted = !session.reader().node_details(slot.nodes[0]).log.is_empty();
        assert!(accepted || !slots.contains(&index), "{slot:?}");
    }
    assert!(slots.len() >= 3, "{slots:?}");
    let back = seek(&mut session, Time(1));
    let after_seek = session.present_after(&before, Span(1_000_000), ActiveNodes::default());
    assert_eq!(after_seek.board, back.board, "a jump highlights nothing");
}

#[test]
fn no_path_between_two_servers_crosses_a_card() {
    for nodes in 2..=16 {
        let document = format!(r#"{{ "protocol": "detector", "nodes": {nodes} }}"#);
        let present = with_focus(&document, None, None);
        for size in STAGES.into_iter().chain([(390.0, 270.0), (560.0, 330.0)]) {
            let layout = Layout::of(size, &present);
            let pairs = (0..nodes * nodes).map(|pair| (NodeId(pair / nodes), NodeId(pair % nodes)));
            for lane in pairs.filter_map(|(from, to)| Lane::between(&layout, from, to)) {
                let mut points = (10..90_u8).map(|step| lane.at(f32::from(step) / 100.0));
                let covered = |point| {
                    layout
                        .cards
                        .iter()
                        .any(|card| card.inflate(-2.0).contains(point))
                };
                assert!(!points.any(covered), "{document} on {size:?}: {lane:?}");
            }
        }
    }
}

#[test]
fn a_card_shows_its_summary_until_it_is_pointed_at() {
    let opened = |name: &str, hovered| {
        let present = with_focus(&format!(r#"{{ "protocol": "{name}" }}"#), None, hovered);
        let (layout, scene) = render(&present, STAGES[0]);
        let board = &present.board;
        let has_cards = !layout.cards.is_empty() && layout.schematic.is_none();
        let hides_rows = has_cards && board.summary_rows[0] < board.cards[0].rows.len();
        hides_rows.then(|| texts(&scene).len())
    };
    let mut names = LISTED.iter().map(|listed| listed.name);
    let name = names.find(|name| opened(name, None).is_some()).unwrap();
    assert!(opened(name, Some(0)) > opened(name, None), "{name}");
}
