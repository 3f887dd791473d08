//! Tests that lies and violations are drawn legibly, and only where the viewer may see them.

use super::*;
use crate::description::describe;
use crate::signs::Sign;
use crate::stage::draw_stage;
use crate::stage::legibility::{STAGES, problems, render};
use crate::testing::texts;
use crate::token::glyphs;
use crate::{Mark, Seg};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::testing::seek;
use quorumscope_session::testing::{at, attacked, preset};
use quorumscope_session::testing::{at_end, runs};

fn count(scene: &Scene, ink: Ink) -> usize {
    let has = |mark: &&Mark| matches!(mark, Mark::Path { fill, .. } if *fill == Some(ink));
    scene.marks.iter().filter(has).count()
}

fn texts_in(scene: &Scene, area: Rect) -> Vec<&str> {
    let all = texts(scene).into_iter();
    all.filter(|text| area.intersects(text.2))
        .map(|text| text.0)
        .collect()
}

#[test]
fn spokes_show_who_is_told_what_and_notes_show_the_two_facts() {
    let present = at(&mut attacked(4, 2, "two-faced"), 300);
    let (layout, scene) = render(&present, STAGES[0]);
    let is_on_spoke = |label: &str, traitor: usize, to: usize| {
        let [start, end] = [traitor, to].map(|node| layout.nodes[node].at);
        let detour =
            |point: Point| start.distance(point) + point.distance(end) - start.distance(end);
        let mut all = texts(&scene).into_iter();
        all.any(|(text, _, area)| text == label && detour(area.center()) < 0.1)
    };
    for traitor in [0, 1] {
        assert!(is_on_spoke("m1", traitor, 2) && is_on_spoke("no-op", traitor, 3));
    }
    let beside = |node: u16| texts_in(&scene, layout.note(NodeId(node)).unwrap().area);
    assert!(beside(2).contains(&"position 1: m1") && beside(3).contains(&"position 1: no-op"));
    assert_eq!(count(&scene, Ink::Traitor), 2);
    let is_red_frame = |mark: &&Mark| matches!(mark, Mark::Path { segs, stroke: Some((Ink::Bad, _)), .. } if segs.len() == 5);
    assert_eq!(scene.marks.iter().find(is_red_frame), None);
}

#[test]
fn a_disobeyed_order_and_the_decision_are_joined_by_a_sign() {
    let is_unequal = |(_, sign): (Rect, Sign)| sign == Sign::Symbol(Symbol::Unequal);
    let generals = at_end(&mut preset("three-generals-liar"));
    let (layout, scene) = render(&generals, STAGES[0]);
    let on = |node: u16| texts_in(&scene, layout.note(NodeId(node)).unwrap().area);
    assert!(on(0).contains(&"orders ATTACK") && on(1).contains(&"decides RETREAT"));
    assert!(scene.signs().any(is_unequal));
    let replicas = at(&mut attacked(4, 2, "two-faced"), 300);
    assert!(render(&replicas, STAGES[0]).1.signs().any(is_unequal));
}

#[test]
fn at_every_size_traitors_stand_out_and_both_values_are_legible() {
    for (nodes, traitors) in [(4, 1), (4, 2), (7, 3), (13, 5), (40, 14), (100, 34)] {
        let mut session = attacked(nodes, traitors, "two-faced");
        for ms in [110, 300] {
            let present = at(&mut session, ms);
            for size in STAGES {
                let (layout, scene) = render(&present, size);
                let place = format!("{traitors} of {nodes} at {ms} ms on {size:?}");
                assert_eq!(problems(&layout, &scene), [""; 0], "{place}");
                let is_large = |mark: &&Mark| matches!(mark, Mark::Path { segs, fill: Some(Ink::Traitor), .. } if segs.len() > 4 && segs.last() == Some(&Seg::Close) && (!layout.cards.is_empty() || segs.len() > 8));
                assert_eq!(
                    scene.marks.iter().filter(is_large).count(),
                    usize::from(traitors),
                    "{place}"
                );
                for look in [Look::First, Look::Second] {
                    assert!(count(&scene, look.ink()) > 0, "{place}");
                }
            }
        }
    }
}

#[test]
fn a_vote_has_the_colour_of_its_value_and_the_shape_of_its_type() {
    let mut present = at(&mut attacked(10, 3, "two-faced"), 110);
    // Leave one vote in flight at a time, with the look that the run gave it.
    let flights = present.flights.clone();
    let conflict = present.board.conflict.clone().unwrap();
    let mut seen = [0; 2];
    let hues = present.board.hues.clone();
    for ((flight, look), hue) in flights.into_iter().zip(conflict.flights).zip(hues) {
        if flight.transit.label.sequence != 1 {
            continue;
        }
        (present.flights, present.board.hues) = (vec![flight], vec![hue]);
        let conflict = present.board.conflict.as_mut().unwrap();
        (conflict.flights, conflict.is_aside) = (vec![look], Vec::new());
        let layout = Layout::of(STAGES[0], &present);
        let view = StageView::still(present.now);
        let mut glyphs = Scene::default();
        let mut layers = glyphs::Layers {
            below: &mut Scene::default(),
            messages: &mut glyphs,
            front: &mut Scene::default(),
        };
        let view = StageView {
            is_resting: true,
            ..view
        };
        glyphs::draw(&mut layers, &present, &layout, &view, &mut Vec::new());
        let Mark::Path { segs, fill, .. } = &glyphs.marks[0] else {
            panic!("no glyph");
        };
        let is_null = flight.transit.label.digest == 0;
        let corners = crate::shapes::shape(flight.transit.kind).len();
        let expected = (Ink::Kind(if is_null { 1 } else { 2 }), corners);
        assert_eq!((fill.unwrap(), segs.len() - 1), expected);
        seen[usize::from(is_null)] += 1;
    }
    assert!(seen[0] > 3 && seen[1] > 3, "{seen:?}");
}

/// Returns the bounds of a closed outline: a disc, a rounded rectangle, or a rectangle with spikes.
fn outline(segs: &[Seg]) -> Option<Rect> {
    match *segs {
        [Seg::Arc(centre, radius, from, to)]
        | [Seg::Move(_), Seg::Arc(centre, radius, from, to)] => {
            let is_circle = to - from > std::f32::consts::PI;
            is_circle.then(|| Rect::from_center(centre, (2.0 * radius, 2.0 * radius)))
        }
        // Halfway along, the outline of spikes reaches the corner opposite its first one.
        [Seg::Move(first), .., Seg::Close] if segs.len() > 34 => match segs[segs.len() / 2 - 1] {
            Seg::Line(far) => Some(rect(first.x, first.y, far.x - first.x, far.y - first.y)),
            _ => None,
        },
        [
            Seg::Arc(to, radius, ..),
            _,
            Seg::Arc(from, ..),
            _,
            Seg::Close,
        ] => Some(rect(from.x, from.y, to.x - from.x, to.y - from.y).inflate(radius)),
        _ => None,
    }
}

/// Returns whether a node has the frame or the fill of a fault.
fn looks_faulty(scene: &Scene, place: NodePlace) -> bool {
    let own = place.bounds();
    scene.marks.iter().any(|mark| {
        let Mark::Path {
            segs, fill, stroke, ..
        } = mark
        else {
            return false;
        };
        let mut inks = fill.iter().chain(stroke.iter().map(|outline| &outline.0));
        // A machine's bounds include its queue, which lies left of its frame, so compare only the
        // other edges.
        let is_body = |area: Rect| {
            (area.right() - own.right()).abs() + (area.y - own.y).abs() + (area.h - own.h).abs()
                < 0.1
        };
        let frames = |area: Rect| {
            area.center().distance(place.at) < 2.0 && area.w > own.w * 0.8 || is_body(area)
        };
        inks.any(|ink| matches!(ink, Ink::Bad | Ink::Traitor)) && outline(segs).is_some_and(frames)
    })
}

/// Returns whether one label has both facts, with the sign ≠ between them.
fn share_a_label(conflict: &Conflict, scene: &Scene) -> bool {
    let facts = Vec::from_iter(conflict.facts.iter().map(|fact| &*fact.text.full));
    let both = facts.join(" ≠ ");
    texts(scene).iter().any(|(text, ..)| text.ends_with(&both))
}

#[test]
fn the_facts_of_one_miner_do_not_stand_over_the_next() {
    let present = at_end(&mut preset("nakamoto-partition"));
    let (layout, scene) = render(&present, (640.0, 296.0));
    let mut labels = texts(&scene);
    labels.retain(|(text, ..)| text.starts_with("M0: "));
    assert!(!labels.is_empty());
    for (text, _, place) in labels {
        let own = layout.nodes[0].bounds();
        assert!(place.center().x < own.right(), "{text}");
    }
}

/// Lists what the stage lacks or gets wrong at an instant.
fn flaws(present: &Present, size: (f32, f32)) -> Vec<String> {
    let (layout, scene) = render(present, size);
    let mut flaws = Vec::new();
    for (actor, place) in present.actors.iter().zip(&layout.nodes) {
        let is_correct = actor.status.up && actor.status.honest;
        // The frame of a shared card stands for all of its nodes, so only a node with its own card
        // is checked.
        let is_alone = layout
            .nodes
            .iter()
            .filter(|node| node.at == place.at)
            .count()
            == 1;
        let is_marked = looks_faulty(&scene, *place);
        if is_alone && (is_marked == is_correct) && (is_correct || place.card.is_some()) {
            flaws.push(format!("node {} has the wrong frame", actor.id));
        }
    }
    let conflict = present.board.conflict.clone().unwrap_or_default();
    for fact in &conflict.facts {
        let near = texts_in(
            &scene,
            layout.nodes[fact.node.index()].bounds().inflate(100.0),
        );
        let forms = [&fact.text.full, &fact.text.short]
            .into_iter()
            .filter(|form| !form.is_empty());
        // Two facts of one node may share a label.
        let parts = near.iter().flat_map(|text| text.split(['≠', '·']));
        let parts = Vec::from_iter(parts.map(str::trim_end).chain(near.iter().copied()));
        let shows = |form: &String| parts.iter().any(|part| part.ends_with(form.as_str()));
        let is_abridged = conflict.replaces_rows && near.iter().any(|text| text.ends_with('…'));
        if !forms.clone().any(shows) && !is_abridged {
            flaws.push(format!("`{}` is not at its node", fact.text.full));
        }
    }
    let is_join = |mark: &Mark| {
        matches!(
            mark,
            Mark::Path {
                stroke: Some((Ink::Bad, 2.0)),
                dash: true,
                ..
            }
        )
    };
    let is_joined = scene.marks.iter().any(is_join) || share_a_label(&conflict, &scene);
    if conflict.is_pair && !is_joined {
        flaws.push("the facts are not joined".into());
    }
    if !conflict.facts.is_empty() {
        flaws.extend(problems(&layout, &scene));
    }
    flaws
}

#[test]
#[ignore = "slow tier"]
fn in_every_run_facts_are_legible_at_their_nodes_and_only_faulty_nodes_look_faulty() {
    let mut found = Vec::new();
    let mut systems = Vec::new();
    for (name, mut session) in runs() {
        let end = at_end(&mut session);
        let firsts = end
            .properties
            .iter()
            .filter_map(|property| property.witnesses.first());
        for time in firsts
            .map(|first| first.at)
            .chain([Time(end.now.0 / 2), end.now])
        {
            let present = seek(&mut session, time);
            for size in STAGES {
                let place = |flaw| format!("{name} at {time} on {size:?}: {flaw}");
                found.extend(flaws(&present, size).into_iter().map(place));
            }
        }
        let spoken = describe(&end, None);
        for fact in end
            .board
            .conflict
            .iter()
            .flat_map(|conflict| &conflict.facts)
        {
            let is_spoken = spoken.contains(&fact.text.full);
            found.extend((!is_spoken).then(|| format!("not spoken: {name}: {spoken}")));
        }
        let has_facts = end
            .board
            .conflict
            .is_some_and(|conflict| !conflict.facts.is_empty());
        systems.extend((has_facts && !systems.contains(&end.spec.name)).then_some(end.spec.name));
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
    assert_eq!(
        systems.len(),
        quorumscope_systems::LISTED.len(),
        "{systems:?}"
    );
}

#[test]
fn a_local_view_is_the_same_without_what_only_the_observer_knows() {
    let runs = [
        attacked(4, 2, "two-faced"),
        attacked(13, 5, "two-faced"),
        preset("three-generals-liar"),
    ];
    for mut session in runs {
        let present = at(&mut session, 200);
        let mut plain = present.clone();
        plain.board.conflict.take_if(|conflict| !conflict.is_fixed);
        if let Some(conflict) = &mut plain.board.conflict {
            conflict.facts.clear();
            conflict
                .parts
                .iter_mut()
                .for_each(|part| part.sent_values.clear());
        }
        assert_ne!(plain.board, present.board);
        let layout = Layout::of(STAGES[0], &present);
        for node in (0..present.membership.total()).map(NodeId) {
            let view = StageView {
                viewpoint: Some((node, &[])),
                ..StageView::still(present.now)
            };
            let scene = draw_stage(&present, &layout, &view);
            assert_eq!(scene, draw_stage(&plain, &layout, &view));
            assert_eq!(count(&scene, Ink::Traitor), 0);
        }
    }
}

#[test]
fn screen_readers_get_the_conflict_except_in_local_views() {
    let present = at(&mut attacked(4, 2, "two-faced"), 300);
    let text = describe(&present, None);
    assert!(
        text.contains("R1: tells R2: m1; tells R3: no-op."),
        "{text}"
    );
    assert!(text.contains("R2: position 1: m1") && text.contains("R3: position 1: no-op"));
    assert!(!describe(&present, Some(NodeId(2))).contains("no-op"));
}
