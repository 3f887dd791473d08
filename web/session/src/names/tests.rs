//! Tests of the names in sentences.

use super::*;
use quorumscope_engine::world::open;

/// Returns the texts as the stage of a scenario would word them.
fn said(document: &str, texts: &[&str]) -> Vec<String> {
    let scenario = Scenario::parse(document).unwrap();
    let arrangement = open(&scenario).visuals().arrangement();
    let names = Names::of(&scenario, &arrangement);
    Vec::from_iter(texts.iter().map(|text| names.sentence(text)))
}

fn assert_says(document: &str, cases: &[(&str, &str)]) {
    let (texts, expected): (Vec<&str>, Vec<&str>) = cases.iter().copied().unzip();
    assert_eq!(said(document, &texts), expected);
    assert_eq!(said(document, &expected), expected);
}

#[test]
fn the_only_node_of_a_role_has_no_number() {
    assert_says(
        r#"{"protocol": "hadoop", "cast": {"workers": 2, "clients": 1}}"#,
        &[
            (
                "Client 3 submits job 1 of C3.",
                "The client submits the job.",
            ),
            (
                "Timeout. NameNode 0 declares DataNode 2 dead.",
                "Timeout. The NameNode declares DataNode 2 dead.",
            ),
            ("Map: NameNode 0 waits.", "Map: the NameNode waits."),
            (
                "C3: no response from NN0",
                "Client: no response from the NameNode",
            ),
            (
                "It reaches a client 3.5 s later.",
                "It reaches a client 3.5 s later.",
            ),
        ],
    );
}

#[test]
fn clients_in_one_box_are_not_told_apart() {
    assert_says(
        r#"{"protocol": "service", "cast": {"servers": 2, "providers": 2, "clients": 9}}"#,
        &[
            (
                "Client 5 gives up on request 4 of C5.",
                "A client gives up on a request.",
            ),
            (
                "Wait: Request 4 of C12 is open.",
                "Wait: A request is open.",
            ),
            (
                "Client 5 is ahead of client 6.",
                "A client is ahead of another client.",
            ),
            (
                "Clients 5 and 7 wait for servers 1 and 2.",
                "2 clients wait for servers 1 and 2.",
            ),
            (
                "It cuts off clients 5 to 11 and 13.",
                "It cuts off 8 clients.",
            ),
            ("Failed: C5, C6, C8.", "Failed: 3 clients."),
            ("External provider 4 crashes.", "Provider 4 crashes."),
        ],
    );
}

#[test]
fn a_given_name_stays() {
    assert_says(
        r#"{"names": {"0": "C4", "4": "Alice"}}"#,
        &[("Alice waits for C4.", "Alice waits for C4.")],
    );
}

#[test]
fn caches_and_their_readers_are_called_by_their_regions() {
    assert_says(
        r#"{"protocol": "cache", "cast": {"edges": 1, "clients": 3}, "latency": {"model": "regions",
            "places": ["virginia", "tokyo"],
            "of": ["virginia", "tokyo", "tokyo", "virginia", "virginia"]}}"#,
        &[
            (
                "Client 2 asks edge cache 1.",
                "The client in Tokyo asks the Tokyo cache.",
            ),
            (
                "Client 3 asks origin server 0.",
                "A client in Virginia asks the origin.",
            ),
        ],
    );
}

#[test]
fn a_sentence_has_rounded_times() {
    let cases = [(
        "Client 4 waited until 3796.667 ms.",
        "The client waited until 3.8 s.",
    )];
    assert_says("{}", &cases);
}
