//! Tests lies and other faults of single messages, made by hand.

use super::{Page, figure, link_to};
use crate::action::{Change, Contact, History, Navigation, Pointer};
use crate::edit::by_hand::{Intervention, Offer};
use crate::edit::message_faults::{lies, of_network, sent_by};
use crate::state::features::diagram;
use crate::ui::{Picture, PointerPhase};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{EventKind, Transit};
use quorumscope_engine::world::{World, open};
use quorumscope_export::link::LinkExtras;
use quorumscope_session::target::Target;
use quorumscope_systems as systems;
use quorumscope_testkit::{broken, finish};
use serde_json::json;

fn recorded(scenario: &Scenario) -> Box<dyn World> {
    let mut world = open(scenario);
    world.record(true);
    finish(&mut *world);
    world
}

fn delivered(world: &dyn World) -> Vec<Transit> {
    let events = world.event_log().events.iter();
    Vec::from_iter(events.filter_map(|event| match event.kind {
        EventKind::Delivered(transit) => Some(transit),
        _ => None,
    }))
}

fn choice(offer: &Offer) -> &str {
    let Intervention::OfMessage(entry, ..) = &offer.intervention else {
        panic!("{offer:?}");
    };
    entry["choice"].as_str().unwrap()
}

impl Page {
    /// Opens a run of one request to four replicas of a system.
    fn of_one_request(protocol: &str) -> Self {
        let document = json!({ "protocol": protocol, "nodes": 4, "workload": { "requests": 1 },
            "latency": { "model": "constant", "ms": 10 }, "until_ms": 5000 });
        let mut page = Self::open(&link_to(&document, &LinkExtras::default()));
        page.finish(Navigation::End);
        page
    }

    fn whole_run(&self) -> Box<dyn World> {
        recorded(&self.state.track.scenario)
    }

    /// Returns the first message of a kind between two nodes.
    fn message(&self, kind: &str, from: u16, to: u16) -> Transit {
        let world = self.whole_run();
        let found = delivered(&*world).into_iter().find(|transit| {
            let own = world.kinds()[usize::from(transit.kind)].name;
            (own, transit.from.0, transit.to.0) == (kind, from, to)
        });
        found.unwrap_or_else(|| panic!("no {kind} from {from} to {to}"))
    }

    fn lies(&self, kind: &str, from: u16, to: u16) -> Vec<Offer> {
        lies(self.message(kind, from, to), &self.state.track.scenario)
    }

    fn lie(&mut self, kind: &str, from: u16, to: u16, name: &str) {
        let mut offers = self.lies(kind, from, to).into_iter();
        let offer = offers.find(|offer| choice(offer) == name);
        let offer = offer.unwrap_or_else(|| panic!("{kind} from {from} to {to}: no {name}"));
        self.finish(Change::ByHand(offer.intervention));
    }
}

#[test]
fn two_traitors_split_four_replicas_by_hand_and_one_does_not() {
    let mut page = Page::of_one_request("pbft");
    page.lie("pre-prepare", 0, 3, "null-proposal");
    page.lie("commit", 0, 3, "rival-vote");
    let one = page.whole_run();
    assert_eq!(one.scenario().byzantine_by(Time::NEVER).count(), 1);
    assert_eq!(broken(&*one), [""; 0]);
    page.lie("prepare", 1, 3, "rival-vote");
    page.lie("commit", 1, 3, "rival-vote");
    let two = page.whole_run();
    assert_eq!(two.scenario().byzantine_by(Time::NEVER).count(), 2);
    assert!(broken(&*two).contains(&"agreement"), "{:?}", broken(&*two));
    assert_eq!(page.reload().whole_run().trace_hash(), two.trace_hash());
    page.finish(History::Undo);
    assert_eq!(broken(&*page.whole_run()), ["prepared-uniqueness"]);
}

#[test]
fn no_lies_of_one_traitor_split_four_replicas() {
    for misled in [&[3][..], &[2, 3]] {
        for extra in [&[1][..], &[1, 2], &[1, 2, 3]] {
            let mut page = Page::of_one_request("pbft");
            for to in misled {
                page.lie("pre-prepare", 0, *to, "null-proposal");
            }
            for to in extra {
                page.lie("pre-prepare", 0, *to, "extra-vote");
            }
            assert_eq!(broken(&*page.whole_run()), [""; 0], "{misled:?} {extra:?}");
        }
    }
}

#[test]
fn a_vote_for_the_rival_needs_a_rival() {
    for (protocol, proposal, vote) in [
        ("pbft", "pre-prepare", "prepare"),
        ("tendermint", "proposal", "prevote"),
    ] {
        let mut page = Page::of_one_request(protocol);
        let has_it = |page: &Page| {
            let offers = page.lies(vote, 2, 3);
            offers.iter().any(|offer| choice(offer) == "rival-vote")
        };
        assert!(!has_it(&page), "{protocol}");
        page.lie(proposal, 0, 3, "null-proposal");
        assert!(has_it(&page), "{protocol}");
        page.lie(vote, 2, 3, "rival-vote");
        let digest = |kind, from| page.message(kind, from, 3).label.digest;
        assert_eq!(digest(vote, 2), digest(proposal, 0), "{protocol}");
    }
}

#[test]
fn a_traitor_casts_a_vote_that_its_code_would_omit() {
    let mut page = Page::of_one_request("pbft");
    page.lie("prepare", 1, 3, "extra-vote");
    let [prepare, commit] = ["prepare", "commit"].map(|kind| page.message(kind, 1, 3));
    assert_eq!((prepare.forged, commit.forged), (false, true));
    assert_eq!(commit.sent, prepare.sent);
}

#[test]
fn every_offered_lie_alters_its_message_alone_and_counts_against_f() {
    let all = systems::known().into_iter();
    for spec in all.filter(|spec| !spec.choices.is_empty()) {
        let scenario = Scenario::of(spec);
        let truth = delivered(&*recorded(&scenario));
        let mut samples = truth.clone();
        samples.retain(|transit| !scenario.membership.is_client(transit.from));
        samples.sort_by_key(|transit| transit.kind);
        samples.dedup_by_key(|transit| transit.kind);
        let mut count = 0;
        for transit in samples {
            for offer in lies(transit, &scenario) {
                let what = format!("{}: {}", spec.name, choice(&offer));
                let mut page = Page::open(&format!("?protocol={}&autoplay=0", spec.name));
                page.finish(Change::Propose(scenario.clone().into()));
                page.act(Change::ByHand(offer.intervention.clone()));
                let world = page.whole_run();
                let (forged, mut others): (Vec<_>, Vec<_>) =
                    (delivered(&*world).into_iter()).partition(|own| own.forged);
                let ends = |own: &Transit| (own.from, own.to, own.sent);
                let forged = Vec::from_iter(forged.iter().map(ends));
                assert_eq!(forged, [ends(&transit)], "{what}");
                let traitors = Vec::from_iter(world.scenario().byzantine_by(Time::NEVER));
                assert_eq!(traitors, [transit.from], "{what}");
                others.retain(|own| own.sent <= transit.sent);
                let says = |own: &Transit| (ends(own), own.kind, own.label);
                for own in others {
                    assert!(truth.iter().any(|old| says(old) == says(&own)), "{what}");
                }
                count += 1;
            }
        }
        assert!(count > 0, "{}", spec.name);
    }
}

#[test]
fn a_system_without_traitors_offers_no_lie() {
    let scenario = Scenario::of(systems::find("store").unwrap());
    let first = delivered(&*recorded(&scenario))[0];
    assert!(lies(first, &scenario).is_empty());
}

#[test]
fn a_message_that_has_arrived_is_dropped_after_all() {
    let mut page = Page::of_one_request("pbft");
    let transit = page.message("prepare", 1, 3);
    let drop = of_network(transit, None, &page.state.track.scenario).remove(0);
    page.finish(Change::ByHand(drop.intervention));
    let after = delivered(&*page.whole_run());
    assert!(!after.contains(&transit));
    assert!(after.iter().any(|own| own.message == transit.message));
}

#[test]
fn a_figure_takes_a_lie_from_the_menu_and_forgets_it_on_reset() {
    let mut page = figure::open("?figure&preset=three-phases");
    let before = page.state.track.scenario.clone();
    page.finish(Pointer::Press(NodeId(1)));
    assert!(page.state.ui.tools.menu.is_some());
    let sent = (page.state.view.reader).with_world(|world| sent_by(NodeId(1), world));
    let transit = page.message("prepare", 1, 3);
    assert!(sent.contains(&transit));
    let target = Target::Message(transit.message, transit.to);
    page.finish(crate::action::UiAction::Select(Some(target)));
    page.finish(crate::action::UiAction::MenuHere(None));
    assert!(page.state.ui.tools.menu.is_some());
    page.lie("prepare", 1, 3, "other-digest");
    let sentence = figure::instant(&page).sentence;
    assert!(sentence.contains("its own"), "{sentence}");
    let original = page.state.view.figure.as_ref().unwrap().original.clone();
    assert_eq!(original, Some(before));
}

#[test]
fn a_tap_on_any_delivered_message_of_a_figures_diagram_opens_its_menu() {
    for preset in ["three-phases", "heartbeats-late", "full-queue"] {
        let mut page = figure::open(&format!("?figure&preset={preset}&view=spacetime"));
        let scene = diagram::scene(&page.state, (640.0, 296.0));
        let regions = scene.hit_regions.clone();
        page.state.pictures.diagram = scene.into();
        let mut arrived = delivered(&*page.whole_run());
        arrived.retain(|transit| transit.sent < page.now());
        // Later messages may still be waiting in the router's queue.
        arrived.truncate(if preset == "full-queue" {
            1
        } else {
            usize::MAX
        });
        assert!(!arrived.is_empty(), "{preset}");
        for transit in arrived {
            let target = Target::Message(transit.message, transit.to);
            let Some(arrow) = regions.iter().find(|region| region.target == target) else {
                panic!("{preset}: {transit:?} cannot be pressed");
            };
            let point = arrow.at.lerp(arrow.to, 0.37);
            for phase in [PointerPhase::Down, PointerPhase::Up] {
                page.act(Pointer::Contact(Contact {
                    picture: Picture::Diagram,
                    phase,
                    id: 1,
                    is_touch: true,
                    position: (point.x, point.y),
                }));
            }
            let ui = &page.state.ui;
            assert!(
                matches!(ui.selection.current, Some(Target::Message(..))),
                "{preset}"
            );
            assert_eq!(ui.tools.menu, Some(point), "{preset}");
        }
    }
}
