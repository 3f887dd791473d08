//! Tests of the evidence that the logs of presets yield.

use super::*;
use quorumscope_systems::presets;

fn servers(nodes: &[u16]) -> Servers {
    nodes.iter().copied().map(NodeId).collect()
}

fn evidence(preset: &str, witnesses: &[u16]) -> Evidence {
    let scenario = presets::find(preset).unwrap().scenario();
    Evidence::at_end(&scenario, servers(witnesses)).unwrap()
}

#[test]
fn a_proof_cites_its_cells_and_names_values_as_the_tables_do() {
    assert_eq!(evidence("two-faced-held", &[1]).findings, []);
    let pooled = evidence("two-faced-held", &[1, 3]);
    let finding = &pooled.findings[0];
    assert_eq!(
        (finding.culprit, finding.witnesses),
        (NodeId(0), Servers::NONE)
    );
    for message in &finding.messages {
        assert!(
            finding.explanation.contains(&message.value.name),
            "{}",
            finding.explanation
        );
        let table = pooled
            .tables
            .shown
            .iter()
            .find(|table| table.heading == message.heading);
        let mut rows = table.unwrap().rows.iter();
        assert!(rows.any(|(holder, cells)| message.held_by.contains(*holder)
            && cells[0] == [message.value.clone()]));
    }
    assert_ne!(
        finding.messages[0].value.place,
        finding.messages[1].value.place
    );
}

#[test]
fn a_byzantine_node_hands_in_no_log() {
    let evidence = evidence("double-vote", &[2]);
    assert!(evidence.witnesses.is_empty() && evidence.tables.shown.is_empty());
}

#[test]
fn a_fork_needs_the_logs_of_both_sides() {
    assert_eq!(evidence("two-of-four", &[2]).fork, None);
    let overlap = |preset, witnesses| evidence(preset, witnesses).fork.unwrap().overlap();
    assert_eq!(overlap("two-of-four", &[2, 3]), servers(&[0, 1]));
    assert_eq!(overlap("six-wrong", &[0, 5]), Servers::NONE);
}

#[test]
fn amnesia_needs_the_logs_of_all_correct_validators() {
    let culprits = |preset, witnesses| {
        let findings = evidence(preset, witnesses).findings;
        Vec::from_iter(findings.iter().map(|finding| finding.culprit.0))
    };
    assert_eq!(culprits("tendermint-amnesia", &[0, 1]), [2, 3]);
    assert_eq!(culprits("tendermint-amnesia", &[1, 2, 3]), [0; 0]);
    assert_eq!(culprits("tendermint-unlock", &[0, 1, 2, 3]), [0; 0]);
    let explanation = &evidence("tendermint-amnesia", &[0, 1]).findings[0].explanation;
    assert!(
        explanation.contains("could not show a polka for m2"),
        "{explanation}"
    );
}

#[test]
fn the_messages_of_a_finding_are_a_proof_and_no_others_are() {
    let mut proofs = 0;
    for key in ["pbft", "generals"]
        .into_iter()
        .flat_map(|system| (1..=9).map(move |number| (system, number)))
    {
        let file = case::File::open(key).unwrap();
        let evidence = Evidence::at_end(&file.run.scenario, file.witnesses).unwrap();
        for finding in &evidence.findings {
            let mut picked = Vec::from_iter(
                finding
                    .messages
                    .iter()
                    .map(|message| message.value.statement.clone()),
            );
            assert_eq!(file.unproved(&picked).is_empty(), file.is_signed, "{key:?}");
            picked[0].sequence += 1000;
            assert_eq!(
                file.unproved(&picked),
                Servers::of(finding.culprit),
                "{key:?}"
            );
            proofs += usize::from(file.is_signed);
        }
    }
    assert!(proofs > 5, "{proofs}");
}

#[test]
fn a_fork_of_hotstuff_shows_its_two_quorums_in_both_variants() {
    use quorumscope_engine::model::protocol::NodeId;
    let fork = quorumscope_systems::presets::find("hotstuff-fork").unwrap();
    for variant in ["basic", "chained"] {
        let mut document = fork.scenario().to_value();
        document["settings"]["variant"] = variant.into();
        let scenario = Scenario::from_value(&document).unwrap();
        let evidence = Evidence::at_end(&scenario, (0..4).map(NodeId).collect()).unwrap();
        assert_eq!(
            names(
                &scenario.membership,
                evidence.fork.expect(variant).overlap()
            ),
            "R0, R1"
        );
    }
}
