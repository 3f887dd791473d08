//! The restored items, used as a program of version 0.1 used them, and stored data of version 0.3.

use crate::chronicle::Chronicle;
use crate::protocol::{Kept, NodeId, Voters};
use crate::protocols::pbft::Pbft;
use crate::quorum::Quorums;
use crate::scenario::{Scenario, Workload};
use crate::simulation::Simulation;
use crate::time::{Span, Time};
use crate::world::{World, open};
use crate::{behaviours, faults, presets, protocols};

const CRASH: &str = r#"{"script":[{"at_ms":0,"do":"crash","node":0}]}"#;

fn finish(world: &mut dyn World) -> u64 {
    world.run_until(Time::NEVER, u64::MAX);
    world.trace_hash()
}

#[test]
fn the_lists_hold_what_they_held() {
    assert_eq!(presets::ALL[0].name, "normal-case");
    assert_eq!(behaviours::find("equivocate").unwrap().name, "equivocate");
    assert!(behaviours::find("honest").is_none());
    assert_eq!(faults::CHOICES[..2], ["genuine", "withhold"]);
    assert!(faults::CHOICES.contains(&"empty-view"));
    assert_eq!(protocols::ALL[0].name, Pbft::NAME);
    assert_eq!((Quorums::of(7).f, Quorums::of(7).quorum), (2, 5));
}

#[test]
fn every_way_to_start_a_run_gives_the_same_trace() {
    let scenario = Scenario::parse(CRASH).unwrap();
    let expected = finish(open(&scenario).as_mut());
    let start = protocols::find("pbft").unwrap().start;
    assert_eq!(finish(start(&scenario).as_mut()), expected);
    assert_eq!(finish(&mut Simulation::<Pbft>::new(&scenario)), expected);
}

#[test]
fn a_command_is_appended_to_the_script_and_replays() {
    let crash = Scenario::parse(CRASH).unwrap().script.remove(0);
    let mut world = open(&Scenario::default());
    world.run_until(Time::ZERO + Span::from_ms(500), u64::MAX);
    let mut expired = crash.clone();
    expired.until = Some(world.now());
    assert_eq!(world.command(expired).unwrap_err().path, "until_ms");
    world.command(crash).unwrap();
    let hash = finish(world.as_mut());
    assert!(!world.condition(NodeId(0)).up);
    assert_eq!(world.scenario().script.len(), 1);
    assert_eq!(finish(open(world.scenario()).as_mut()), hash);
}

#[test]
fn two_byzantine_replicas_of_four_violate_a_property_that_is_not_guaranteed() {
    let scenario = presets::find("two-of-four").unwrap().scenario();
    assert_eq!(scenario.traitors().len(), 2);
    let mut world = open(&scenario);
    finish(world.as_mut());
    let promises: &[crate::property::Promise] = world.promises();
    let agreement = promises.iter().find(|it| it.name == "agreement").unwrap();
    assert!(!agreement.holds());
    assert!(agreement.given_with(Quorums::of(4), 1));
    assert!(!agreement.given_with(Quorums::of(4), 2));
}

#[test]
fn a_node_sees_its_own_events_up_to_the_given_one() {
    let mut world = open(&Scenario::default());
    world.record(true);
    finish(world.as_mut());
    let seen = |until| world.chronicle().seen_by(NodeId(1), until);
    let all: Vec<_> = seen(u64::MAX).collect();
    assert!(all.iter().all(|event| event.node == NodeId(1)));
    assert_eq!(seen(all[2].id).count(), 3);
    assert_eq!(Chronicle::default().seen_by(NodeId(1), 9).count(), 0);
}

#[test]
fn a_workload_converts_to_what_the_document_gives() {
    let document = r#"{"workload":{"requests":2,"gap_ms":7,"reads_per_mille":300}}"#;
    let workload = Workload {
        requests: 2,
        gap: Span::from_ms(7),
        reads_per_mille: 300,
    };
    assert_eq!(Scenario::parse(document).unwrap().workload, workload.into());
    assert_eq!(Scenario::default().workload, Workload::default().into());
}

#[test]
fn a_former_variant_is_a_pattern() {
    let image = crate::systems::pbft::SPEC.disks[0].name;
    assert!(matches!(Kept::Image(image), Kept::Checkpoint));
}

#[test]
fn voters_are_equal_in_any_order_of_votes() {
    let voters = |nodes: &[u16]| {
        let mut voters = Voters::default();
        for node in nodes {
            voters.insert(crate::protocol::Stamp::forged(NodeId(*node)));
        }
        voters
    };
    assert_eq!(voters(&[1, 200]), voters(&[200, 1]));
    assert_ne!(voters(&[1, 200]), voters(&[1, 2]));
}

#[test]
fn a_result_code_and_saved_progress_of_format_1_open_whole() {
    use crate::course::{code, progress::Progress};
    let handed_in = "#r=1.HYw7CoAwEAXv8uoQ_HTpPIroqguSyG6MheTubuzePIZ5saRblBCwKhwo7hwbdX70nR2a6VKEF0pSeCE_\
        NNhYNCP0DsL7YWubTyWHLExm97U6FBLlFH_rOZI1p3VG_QADvSPd";
    let mut saved = serde_json::json!({
        "version": 1, "who": "Ada", "course": "ds", "words": {},
        "steps": { "service.2": { "first": 1, "right": false, "tries": 1 } },
    });
    let (progress, engine) = code::decode(handed_in).unwrap();
    assert_eq!((&progress.to_value(), engine.as_str()), (&saved, "0.3.0"));
    saved["words"]["service"] = "One node fails.".into();
    assert_eq!(Progress::from_value(&saved).unwrap().to_value(), saved);
}
