//! Tests that the stage of a system with rings shows its quorums, its network and its faults.

use super::*;
use crate::Seg;
use crate::conflict::LookStyle;
use crate::geometry::Point;
use crate::lane::Lane;
use crate::node::voter::track;
use crate::signs::{Sign, Symbol};
use crate::stage::legibility::{self, NARROW_FRAME, STAGES, covered, problems};
use crate::testing::texts;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::spec::Spec;
use quorumscope_session::conflict::Look;
use quorumscope_session::exercise::Concealment;
use quorumscope_session::spotlight::Spotlight;
use quorumscope_session::target::Target;
use quorumscope_session::testing::seek;
use quorumscope_systems as systems;
use serde_json::{Value, json};

/// Returns the replicated services among the systems with rings. `voters` tests the others.
fn systems_with_rings() -> Vec<&'static Spec> {
    let has_rings = |spec: &&'static Spec| {
        let present = Session::open(&Scenario::of(spec)).present(Span::ZERO);
        present.board.has_rings() && present.membership.clients() > 0
    };
    let all = Vec::from_iter(systems::known().into_iter().filter(has_rings));
    assert!(all.len() >= 3);
    all
}

/// Opens a scenario with a constant latency of 40 ms.
fn open(mut document: Value) -> Session {
    document["latency"] = json!({ "model": "constant", "ms": 40 });
    Session::open(&Scenario::from_value(&document).unwrap())
}

fn at_ms(session: &mut Session, ms: u64) -> Present {
    seek(session, Time(ms * 1_000))
}

/// Returns how many closed rings are drawn around each node.
fn closed_rings(layout: &Layout, scene: &Scene) -> Vec<usize> {
    let is_around = |mark: &Mark, node: Point| match mark {
        Mark::Path {
            segs,
            fill: None,
            stroke: Some((Ink::Kind(_), _)),
            ..
        } => matches!(segs[..], [Seg::Arc(centre, ..)] if centre == node),
        _ => false,
    };
    let count = |node: Point| {
        scene
            .marks
            .iter()
            .filter(|mark| is_around(mark, node))
            .count()
    };
    layout.nodes.iter().map(|node| count(node.at)).collect()
}

/// Returns the nodes at the ends of the straight lines in a colour.
fn lines(layout: &Layout, scene: &Scene, ink: Ink) -> Vec<(u16, u16)> {
    let node_at = |point: Point| {
        let index = layout
            .nodes
            .iter()
            .position(|node| node.at.distance(point) < 6.0);
        index.map(|index| index as u16)
    };
    let paths = scene.marks.iter().filter_map(|mark| match mark {
        Mark::Path { segs, stroke, .. } if stroke.is_some_and(|(own, _)| own == ink) => Some(segs),
        _ => None,
    });
    let is_one_line = |_: &Seg, next: &Seg| !matches!(next, Seg::Move(_));
    let all = paths.flat_map(|segs| segs.chunk_by(is_one_line));
    Vec::from_iter(all.filter_map(|line| match *line {
        [Seg::Move(start), .., Seg::Line(end)] => node_at(start).zip(node_at(end)),
        _ => None,
    }))
}

fn count(scene: &Scene, wanted: &str) -> usize {
    texts(scene)
        .iter()
        .filter(|(text, ..)| *text == wanted)
        .count()
}

#[test]
fn the_opening_run_closes_one_ring_after_the_other_and_keeps_them_closed() {
    let mut session = open(json!({}));
    for (ms, replicas, client, line) in [
        (20, 0, 0, "REPLY 0 of 2"),
        (100, 0, 0, "PREPARE 2 of 3"),
        (140, 1, 0, "COMMIT 1 of 3"),
        (180, 2, 0, "Executed m1"),
        (200, 2, 1, "REPLY 2 of 2"),
        (480, 2, 1, "REPLY 2 of 2"),
    ] {
        let (layout, scene) = legibility::render(&at_ms(&mut session, ms), STAGES[0]);
        let expected = [replicas, replicas, replicas, replicas, client];
        assert_eq!(closed_rings(&layout, &scene), expected, "at {ms} ms");
        assert!(has_text(&scene, line), "{line} at {ms} ms");
    }
}

/// Returns the stage of a preset at so many milliseconds.
fn preset_stage(name: &str, ms: u64, size: (f32, f32)) -> (Layout, Scene) {
    let scenario = systems::presets::find(name).unwrap().scenario();
    let present = seek(&mut Session::open(&scenario), Time(ms * 1_000));
    legibility::render(&present, size)
}

#[test]
fn the_note_of_a_traitor_at_the_top_stands_above_its_spokes() {
    let (layout, scene) = preset_stage("seven-generals", 300, STAGES[0]);
    let top = layout.nodes[0].at;
    let mut notes = texts(&scene).into_iter();
    assert!(notes.any(|(text, _, area)| text == "Byzantine" && area.bottom() <= top.y));
}

#[test]
fn the_time_of_a_violation_covers_no_message() {
    for ms in 141..150 {
        let (_, scene) = preset_stage("a-vote-forgotten-among-four", ms, STAGES[0]);
        let mut all = texts(&scene).into_iter();
        let (_, _, time) = all.find(|text| text.0.starts_with("140")).unwrap();
        for region in &scene.hit_regions {
            if matches!(region.target, Target::Message(..)) && !region.is_rect {
                assert!(!time.inflate(4.0).contains(region.at), "at {ms} ms");
            }
        }
    }
}

#[test]
fn servers_beside_a_grid_of_logs_are_clearly_larger_than_their_client() {
    let present = at_ms(&mut open(json!({ "protocol": "raft" })), 0);
    let layout = Layout::of(NARROW_FRAME, &present);
    assert!(layout.node_panel.is_some());
    assert!(layout.nodes[0].radius > 1.3 * layout.nodes[5].radius);
}

#[test]
fn servers_are_evenly_spaced_and_legible_at_every_size() {
    for spec in systems_with_rings() {
        for nodes in [4, 6, 7, 10, 16, 31, 100] {
            let mut session = open(json!({ "protocol": spec.name, "nodes": nodes }));
            let present = at_ms(&mut session, 115);
            for size in STAGES.into_iter().chain([NARROW_FRAME]) {
                let case = format!("{} with {nodes} on {size:?}", spec.name);
                let (layout, scene) = legibility::render(&present, size);
                assert_eq!(problems(&layout, &scene), [""; 0], "{case}");
                assert_eq!(covered(&layout, &scene), [""; 0], "{case}");
                assert!(layout.cards.is_empty(), "{case}");
                let servers = &layout.nodes[..nodes];
                let gaps = (0..nodes)
                    .map(|index| servers[index].at.distance(servers[(index + 1) % nodes].at));
                let shortest = gaps.clone().fold(f32::MAX, f32::min);
                assert!(gaps.fold(0.0, f32::max) < shortest * 1.45, "{case}");
                assert!(shortest > 2.0 * servers[0].radius, "{case}");
            }
        }
    }
}

#[test]
fn messages_have_a_long_way_and_a_phone_has_nodes_as_large_as_a_figure() {
    let present = at_ms(&mut open(json!({})), 0);
    let [desktop, figure, phone] = STAGES.map(|size| Layout::of(size, &present));
    assert!(phone.nodes[0].radius >= figure.nodes[0].radius);
    for from in (0..5).map(NodeId) {
        for to in (0..from.0).map(NodeId) {
            let lane = Lane::between(&desktop, from, to).unwrap();
            // The desktop's stage is zoomed by a quarter, which makes this 190 px.
            assert!(
                lane.at(0.0).distance(lane.at(1.0)) >= 152.0,
                "{from} to {to}"
            );
        }
    }
}

#[test]
fn a_broadcast_is_named_once_at_every_size_of_cluster() {
    for nodes in [4, 7, 16, 31] {
        let present = at_ms(&mut open(json!({ "nodes": nodes })), 64);
        let (_, scene) = legibility::render(&present, STAGES[0]);
        assert_eq!(count(&scene, "PRE-PREPARE m1"), 1, "{nodes}");
    }
}

#[test]
fn in_a_crowd_only_the_messages_to_one_server_have_tails() {
    let present = at_ms(&mut open(json!({ "nodes": 16 })), 140);
    let (_, scene) = legibility::render(&present, STAGES[0]);
    let is_tail = |mark: &&Mark| {
        matches!(mark, Mark::Path { segs, stroke: None, .. }
            if matches!(segs[..], [Seg::Move(_), Seg::Line(_), Seg::Line(_), Seg::Close]))
    };
    assert_eq!(scene.marks.iter().filter(is_tail).count(), 15);
    assert_eq!(count(&scene, "COMMIT 1 of 11"), 1);
}

#[test]
fn a_vote_flies_into_the_next_free_slot() {
    let present = seek(&mut open(json!({})), Time(159_990));
    let (layout, scene) = legibility::render(&present, STAGES[0]);
    let commits = track(layout.nodes[1], false, 1, 2);
    for slot in [1, 2] {
        let mut regions = scene.hit_regions.iter();
        assert!(regions.any(|region| {
            matches!(region.target, Target::Message(_, NodeId(1)))
                && region.at.distance(commits.slot(slot, 3)) < 2.0
        }));
    }
}

#[test]
fn neither_a_refusal_nor_a_repeated_acknowledgement_flies_into_a_slot() {
    // Returns whether a message that is about to reach server 0 lands on that server's last ring.
    let lands = |document: Value, ms: u64| {
        let present = seek(&mut open(document), Time(ms * 1_000 - 10));
        let mut flights = present.flights.iter();
        assert!(flights.any(|flight| flight.arrives_at == Time(ms * 1_000)));
        let (layout, scene) = legibility::render(&present, STAGES[0]);
        let rounds = &present.board.rings.nodes[0].rounds;
        let ring = rounds.last().filter(|ring| !ring.is_closed).unwrap();
        let track = track(layout.nodes[0], false, rounds.len() - 1, rounds.len());
        let slot = track.slot(ring.held, ring.needed);
        let mut regions = scene.hit_regions.iter();
        regions.any(|region| {
            matches!(region.target, Target::Message(..)) && region.at.distance(slot) < 2.0
        })
    };
    // Only server 1 can answer server 0, which starts an election at 200 ms.
    let with_one_follower = || {
        let settings = json!({ "timeouts_ms": [200, 900, 900, 900, 900] });
        let crashes = [3, 4].map(|node| json!({ "do": "crash", "node": node }));
        let mut script = crashes.to_vec();
        script.push(json!({ "at_ms": 250, "do": "crash", "node": 2 }));
        json!({ "protocol": "raft", "clients": 0, "settings": settings, "script": script })
    };
    assert!(lands(with_one_follower(), 360));
    let mut session = open(with_one_follower());
    let later = at_ms(&mut session, 361);
    let repeated = (362..900).find_map(|ms| {
        let flights = at_ms(&mut session, ms).flights;
        let reply = flights
            .iter()
            .find(|flight| flight.transit.to == NodeId(0))?;
        Some(reply.arrives_at.0 / 1_000)
    });
    assert_eq!(later.board.rings.nodes[0].note.full, "2 of 3 copies");
    assert!(!lands(with_one_follower(), repeated.unwrap()));
    let election = |logs: Value| {
        let settings = json!({ "logs": logs, "terms": [1, 1, 1], "timeouts_ms": [200, 900, 900] });
        json!({ "protocol": "raft", "nodes": 3, "clients": 0, "settings": settings })
    };
    assert!(lands(election(json!([[1], [1], [1]])), 280));
    assert!(!lands(election(json!([[], [1], [1]])), 280));
}

#[test]
fn a_crashed_node_loses_its_links_and_its_rings() {
    for spec in systems_with_rings() {
        // In some systems only the leader has rings, and only after its election.
        let mut undisturbed = open(json!({ "protocol": spec.name }));
        let found = (450..2_000).step_by(100).find_map(|ms| {
            let present = at_ms(&mut undisturbed, ms - 1);
            let (layout, scene) = legibility::render(&present, STAGES[0]);
            let counts = &closed_rings(&layout, &scene)[..present.servers()];
            Some((ms, counts.iter().rposition(|count| *count > 0)? as u16))
        });
        let (crash_ms, node) = found.unwrap();
        let script = json!([{ "at_ms": crash_ms, "do": "crash", "node": node }]);
        let mut session = open(json!({ "protocol": spec.name, "script": script }));
        for (ms, is_up) in [(crash_ms - 1, true), (crash_ms + 1, false)] {
            let (layout, scene) = legibility::render(&at_ms(&mut session, ms), STAGES[0]);
            let links = lines(&layout, &scene, Ink::Edge);
            let is_linked = links.iter().any(|(from, to)| *from == node || *to == node);
            let has_rings = closed_rings(&layout, &scene)[usize::from(node)] > 0;
            assert_eq!([is_linked, has_rings], [is_up; 2], "{} at {ms}", spec.name);
        }
    }
}

#[test]
fn a_lie_in_one_message_stays_drawn_unless_an_exercise_hides_it() {
    let lie = |kind: &str, to: u16, choice: &str| {
        let dictate =
            json!({ "do": "dictate", "from": 3, "to": to, "kinds": [kind], "choice": choice });
        open(json!({ "workload": { "requests": 1 }, "script": [dictate] }))
    };
    for (kind, to, choice, ink) in [
        ("commit", 1, "other-digest", Look::Second.ink()),
        ("reply", 4, "false-result", Ink::Bad),
    ] {
        let mut session = lie(kind, to, choice);
        let (layout, scene) = legibility::render(&at_ms(&mut session, 400), STAGES[0]);
        assert_eq!(lines(&layout, &scene, ink), [(3, to)], "{kind}");
        session.conceal(Concealment::Secret);
        let (layout, scene) = legibility::render(&session.present(Span::ZERO), STAGES[0]);
        assert_eq!(lines(&layout, &scene, ink), [], "{kind}");
    }
}

#[test]
fn a_nodes_own_view_has_no_rings_of_others() {
    let present = at_ms(&mut open(json!({})), 180);
    let layout = Layout::of(STAGES[0], &present);
    let view = StageView {
        viewpoint: Some((NodeId(1), &[])),
        ..StageView::still(present.now)
    };
    let scene = draw_stage(&present, &layout, &view);
    assert_eq!(closed_rings(&layout, &scene), [0, 2, 0, 0, 0]);
}

#[test]
fn a_sentence_about_a_later_request_gets_the_rings_of_that_request() {
    let script = json!([{ "at_ms": 0, "do": "request", "client": 4 }, { "at_ms": 50, "do": "request", "client": 5 }]);
    let document = json!({ "clients": 2, "workload": { "requests": 0 }, "script": script });
    let present = at_ms(&mut open(document), 145);
    let transits = present.flights.iter().map(|flight| flight.transit);
    let later = transits.filter(|transit| transit.label.sequence == 2);
    let sentence = Spotlight {
        nodes: Vec::new(),
        messages: later.map(|transit| transit.message).collect(),
    };
    let slot = |sentence| present.board.rings.about(sentence, &present)[1].slot;
    assert_eq!([slot(None), slot(Some(&sentence))], [1, 2]);
}

#[test]
fn a_timeout_has_a_pie_only_after_a_quarter_of_its_time() {
    let mut seen = [0; 2];
    for spec in systems::known() {
        let mut session = Session::open(&Scenario::of(spec));
        for ms in [5, 60, 130] {
            let present = at_ms(&mut session, ms);
            let mut timeouts = present.board.timeouts.iter().flatten();
            let is_due = timeouts.any(|left| *left <= 0.75);
            let (layout, scene) = legibility::render(&present, STAGES[0]);
            let has_pie = scene
                .signs()
                .any(|(_, sign)| sign == Sign::Symbol(Symbol::Timer));
            // A system's own picture may give a node a meter of its own.
            if layout.panel.is_none() && layout.schematic.is_none() {
                assert_eq!(has_pie, is_due, "{} at {ms}", spec.name);
                seen[usize::from(is_due)] += 1;
            }
        }
    }
    assert!(seen[0] > 3 && seen[1] > 3, "{seen:?}");
}

#[test]
fn in_an_exercise_a_leader_keeps_its_crown_when_it_crashes() {
    let exercise = |document: Value| {
        let mut session = open(document);
        session.conceal(Concealment::Secret);
        at_ms(&mut session, 1_004)
    };
    let crowns = |present: &Present| {
        let (_, scene) = legibility::render(present, STAGES[0]);
        scene
            .signs()
            .filter(|(_, sign)| *sign == Sign::Symbol(Symbol::Crown))
            .count()
    };
    let mut crowns_seen = 0;
    for spec in systems_with_rings() {
        let intact = exercise(json!({ "protocol": spec.name }));
        let Some(leader) = intact.actors.iter().find(|actor| actor.summary.leads) else {
            continue;
        };
        let crash = json!({ "at_ms": 1_003, "do": "crash", "node": leader.id.0 });
        let crashed = exercise(json!({ "protocol": spec.name, "script": [crash] }));
        assert_eq!(crowns(&crashed), crowns(&intact), "{}", spec.name);
        crowns_seen += crowns(&crashed);
    }
    assert!(crowns_seen >= 2);
}
