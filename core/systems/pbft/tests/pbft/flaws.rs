//! Tests that each deliberate bug of pBFT violates a property, in a run in which the correct
//! protocol violates none.

use quorumscope_engine::audit;
use quorumscope_engine::scenario::Scenario;
use quorumscope_pbft::flaw;
use quorumscope_pbft::flaw::REMOVABLE;
use quorumscope_testkit::assertions::assert_flaw_detected;

/// A flaw, the property that it violates, and a scenario that shows it.
struct Fixture {
    flaw: &'static str,
    breaks: &'static str,
    document: &'static str,
}

const FIXTURES: &[Fixture] = &[
    Fixture {
        flaw: flaw::COUNTS_PRIMARY,
        breaks: "prepared-uniqueness",
        document: r#"{ "nodes": 4, "script": [
            { "do": "corrupt", "node": 0, "behaviour": "two-faced", "camps": [[1, 2], [3]] } ] }"#,
    },
    Fixture {
        flaw: flaw::IGNORES_DIGESTS,
        breaks: "agreement",
        document: r#"{ "nodes": 4, "seed": 212, "script": [
            { "do": "corrupt", "node": 0, "behaviour": "two-faced" } ] }"#,
    },
    Fixture {
        flaw: flaw::TAKES_SECOND,
        breaks: "prepared-uniqueness",
        document: r#"{ "nodes": 4, "clients": 2, "seed": 688,
            "workload": { "requests": 4, "gap_ms": 36 },
            "script": [{ "do": "corrupt", "node": 0, "behaviour": "equivocate" }] }"#,
    },
    Fixture {
        flaw: flaw::FORGETS_PREPARED,
        breaks: "agreement",
        document: r#"{ "nodes": 4, "seed": 4113, "workload": { "requests": 16, "gap_ms": 105 },
            "settings": { "checkpoint_interval": 3 }, "until_ms": 60000, "script": [
                { "at_ms": 1028, "until_ms": 3280, "do": "partition",
                  "groups": [[0, 1], [2, 3]] } ] }"#,
    },
    Fixture {
        flaw: flaw::LAST_VIEW_ONLY,
        breaks: "agreement",
        document: r#"{ "nodes": 4, "clients": 2, "seed": 9369,
            "workload": { "requests": 19, "gap_ms": 101 },
            "settings": { "checkpoint_interval": 5 }, "until_ms": 60000, "script": [
                { "at_ms": 839, "do": "crash", "node": 1 },
                { "at_ms": 2511, "until_ms": 2678, "do": "silence", "node": 0 } ] }"#,
    },
    Fixture {
        flaw: flaw::VOTES_ON,
        breaks: "agreement",
        document: r#"{ "latency": { "model": "constant", "ms": 20 },
            "workload": { "requests": 0 }, "until_ms": 60000, "script": [
                { "do": "isolate", "node": 1, "until_ms": 100 },
                { "do": "slow", "kinds": ["prepare"], "extra_ms": 550, "until_ms": 100 },
                { "do": "slow", "to": 1, "kinds": ["view-change"], "extra_ms": 300 },
                { "do": "write" }, { "at_ms": 1050, "do": "write" } ] }"#,
    },
    Fixture {
        flaw: flaw::EXECUTES_EARLY,
        breaks: "agreement",
        document: r#"{ "nodes": 4, "clients": 2, "seed": 13109,
            "workload": { "requests": 18, "gap_ms": 123 },
            "settings": { "checkpoint_interval": 5 }, "until_ms": 60000, "script": [
                { "do": "corrupt", "node": 0, "behaviour": "equivocate" },
                { "at_ms": 35, "until_ms": 1405, "do": "silence", "node": 2 } ] }"#,
    },
    Fixture {
        flaw: flaw::BELIEVES_ONE,
        breaks: "answer",
        document: r#"{ "nodes": 4, "script": [
            { "do": "corrupt", "node": 1, "behaviour": "corrupt-reply" } ] }"#,
    },
    Fixture {
        flaw: flaw::NEVER_REPEATS,
        breaks: "progress",
        document: r#"{ "nodes": 4, "clients": 2, "seed": 751,
            "workload": { "requests": 15, "gap_ms": 6 },
            "settings": { "checkpoint_interval": 4 }, "until_ms": 60000, "script": [
                { "at_ms": 2186, "until_ms": 4948, "do": "partition",
                  "groups": [[0, 1], [2, 3]] } ] }"#,
    },
    Fixture {
        flaw: flaw::TRUSTS_PRIMARY,
        breaks: "progress",
        document: r#"{ "nodes": 4, "until_ms": 60000,
            "script": [{ "do": "crash", "node": 0 }] }"#,
    },
    Fixture {
        flaw: flaw::NEVER_ASKS,
        breaks: "progress",
        document: r#"{ "nodes": 4, "clients": 2, "seed": 2397,
            "workload": { "requests": 7, "gap_ms": 159 },
            "settings": { "checkpoint_interval": 4 }, "until_ms": 60000, "script": [
                { "at_ms": 310, "do": "crash", "node": 3 },
                { "at_ms": 838, "until_ms": 2623, "do": "silence", "node": 1 } ] }"#,
    },
    Fixture {
        flaw: flaw::OWN_START,
        breaks: "progress",
        document: r#"{ "nodes": 4, "clients": 2, "seed": 2444,
            "workload": { "requests": 27, "gap_ms": 64 },
            "settings": { "checkpoint_interval": 3 }, "until_ms": 60000, "script": [
                { "at_ms": 1014, "do": "crash", "node": 0 },
                { "at_ms": 891, "until_ms": 2045, "do": "silence", "node": 1 },
                { "at_ms": 675, "until_ms": 2770, "do": "slow", "from": 0, "to": 1,
                  "extra_ms": 884 },
                { "at_ms": 278, "until_ms": 2136, "do": "slow", "from": 3, "to": null,
                  "extra_ms": 452 } ] }"#,
    },
    Fixture {
        flaw: flaw::JOINS_ONE,
        breaks: "unmoved",
        document: r#"{ "nodes": 4, "until_ms": 2000, "script": [
            { "do": "corrupt", "node": 3, "behaviour": "false-view-change" } ] }"#,
    },
    Fixture {
        flaw: flaw::READS_WEAK,
        breaks: "reads",
        document: r#"{ "nodes": 4, "clients": 2, "latency": { "model": "constant", "ms": 1 },
            "workload": { "requests": 0 }, "settings": { "read_only": true }, "script": [
                { "do": "corrupt", "node": 3, "behaviour": "two-faced", "camps": [[0, 4], [5]] },
                { "do": "slow", "from": 0, "to": 1, "kinds": ["commit"], "extra_ms": 50 },
                { "do": "slow", "from": 3, "to": 1, "kinds": ["commit"], "extra_ms": 50 },
                { "do": "slow", "from": 0, "to": 5, "kinds": ["reply"], "extra_ms": 5 },
                { "do": "request", "client": 4 },
                { "at_ms": 6, "do": "request", "client": 5, "read": true } ] }"#,
    },
    Fixture {
        flaw: flaw::READS_EARLY,
        breaks: "reads",
        document: r#"{ "nodes": 4, "latency": { "model": "constant", "ms": 1 },
            "workload": { "requests": 0 }, "settings": { "tentative": true, "read_only": true },
            "script": [
                { "do": "slow", "kinds": ["commit"], "extra_ms": 10 },
                { "do": "request", "client": 4 },
                { "at_ms": 4, "do": "request", "client": 4, "read": true } ] }"#,
    },
    Fixture {
        flaw: flaw::REUSES_NUMBER,
        breaks: "no-false-accusation",
        document: r#"{ "nodes": 4, "clients": 2, "settings": { "audit": true } }"#,
    },
    Fixture {
        flaw: "mixes-views",
        breaks: "answer",
        document: include_str!("../cases/tentative-views.json"),
    },
    Fixture {
        flaw: "mixes-views",
        breaks: "answer",
        document: include_str!("../cases/tentative-no-traitor.json"),
    },
];

#[test]
fn every_flaw_is_caught_and_the_correct_protocol_passes() {
    for Fixture {
        flaw,
        breaks,
        document,
    } in FIXTURES
    {
        assert_flaw_detected(
            REMOVABLE,
            flaw,
            breaks,
            &Scenario::parse(document).expect(flaw),
        );
    }
}

#[test]
fn each_offence_exposes_a_planted_bug_of_a_replica_that_is_not_byzantine() {
    let bugs = [
        ("double-proposal", flaw::REUSES_NUMBER),
        ("double-vote", flaw::TAKES_SECOND),
        ("hidden-certificate", flaw::FORGETS_PREPARED),
        ("invalid-new-view", flaw::OWN_START),
    ];
    let declared = quorumscope_pbft::SYSTEM.accountability.unwrap().offences;
    assert!(
        declared
            .iter()
            .map(|offence| offence.name)
            .eq(bugs.map(|bug| bug.0))
    );
    for (offence, flaw) in bugs {
        let fixture = FIXTURES
            .iter()
            .find(|fixture| fixture.flaw == flaw)
            .unwrap();
        let mut scenario = audit::enabled(&Scenario::parse(fixture.document).unwrap()).unwrap();
        assert_flaw_detected(REMOVABLE, flaw, "no-false-accusation", &scenario);
        scenario.flaw = Some(flaw);
        let world = quorumscope_testkit::run(&scenario);
        let audit = audit::run_audit(&*world).unwrap();
        let mut proofs = audit.proofs(audit.correct()).into_iter();
        assert!(
            proofs
                .any(|proof| proof.offence.name == offence
                    && audit.correct().contains(proof.culprit)),
            "{flaw} is no {offence}"
        );
    }
}

#[test]
fn every_flaw_has_a_fixture() {
    for flaw in flaw::ALL {
        assert!(FIXTURES.iter().any(|f| f.flaw == *flaw), "{flaw}");
    }
}
