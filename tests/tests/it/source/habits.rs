//! Lenient parsing of node lists, algorithm names, punctuation in texts, and UI labels used in
//! links.

use super::{assert_rejected, read};
use quorumscope_course::lesson::Lesson;
use quorumscope_export::{link, source};

#[test]
fn a_list_of_nodes_repeats_its_action() {
    for (protocol, short, long) in [
        (
            "raft",
            "{do: crash, node: [B, S2]}",
            "{do: crash, node: 1}, {do: crash, node: 2}",
        ),
        (
            "raft",
            "{do: cut, from: [0, 1], to: [0, 1]}",
            "{do: cut, from: 0, to: 1}, {do: cut, from: 1, to: 0}",
        ),
        (
            "logical",
            "{do: event, node: 0, to: [1, 2]}",
            "{do: event, node: 0, recipients: [1, 2]}",
        ),
    ] {
        let with = |script| {
            read(&format!(
                "protocol: {protocol}\nnames: [A, B]\nscript: [{script}]"
            ))
        };
        assert_eq!(with(short), with(long));
    }
    let many = vec!["1"; 2000].join(", ");
    assert_rejected(&[
        (
            "script:\n- {do: crash, node: [0, 1]}\n- {do: crash, node: [2, 99]}",
            3,
            "script[1].node",
        ),
        ("script:\n- {do: crash, node: []}", 2, "must be"),
        (
            &format!("script:\n- {{do: cut, from: [{many}], to: [{many}]}}"),
            2,
            "expand to more than",
        ),
    ]);
}

#[test]
fn an_algorithm_names_its_system() {
    for (name, meant) in [
        ("2PC", "commit"),
        ("3pc", "commit\nsettings: {phases: 3}"),
        ("flp", "vote"),
    ] {
        let meant = read(&format!("protocol: {meant}"));
        assert_eq!(read(&format!("--- {{protocol: {name}}}")), meant);
        assert_eq!(link::open(&format!("?protocol={name}")).unwrap().0, meant);
    }
}

#[test]
fn punctuation_that_ends_a_text_is_named() {
    assert_rejected(&[(
        "seed: 1\nnotes:\n- { text: B waits, and holds its locks. }",
        3,
        "a comma ends a text",
    )]);
    let hidden = source::scenario("seed: 1\nnotes:\n- { text: Message #3 is lost }\n").unwrap_err();
    assert!(
        hidden.to_string().contains("# begins a comment"),
        "{hidden}"
    );
    let text = "title: 'Run #1'\ndescription: Loss # a comment\nnotes:\n- text: Message #3 is lost\nseed: 1_000\n";
    let warnings = Vec::from_iter(source::warnings(text).iter().map(ToString::to_string));
    assert_eq!(warnings.len(), 2, "{warnings:?}");
    assert!(
        warnings[0].starts_with("\"#3 is lost\" is a comment") && warnings[0].contains("line 4")
    );
    assert!(warnings[1].contains("write 1000"));
    let lesson = Lesson::parse(&format!("# Test\n## Step\n```run\n{text}```")).unwrap();
    assert_eq!(lesson.warnings[0].position.unwrap().line, 7);
}

#[test]
fn a_link_takes_the_words_of_the_page() {
    for (words, identifiers) in [
        ("replicas=7&Traitors=2&message-loss=5", "n=7&f=2&loss=5"),
        ("system=store&read-quorum=1", "protocol=store&r=1"),
        (
            "preset=crashed-primary&replicas=7",
            "preset=crashed-primary&n=7",
        ),
    ] {
        let open = |query| link::open(&format!("?{query}")).unwrap().0;
        assert_eq!(open(words), open(identifiers));
    }
    assert_eq!(
        link::open("?protocol=paxos&acceptors=5").unwrap().0,
        read("protocol: paxos\ncast: {acceptors: 5}")
    );
}

#[test]
fn an_unknown_parameter_gets_a_warning_unless_others_append_it() {
    let address = "?n=7&traiters=2&pre_vote=true&embed=1&utm_source=a&fbclid=b&lti_version=1&module_item_id=3";
    let warnings = link::warnings(address, link::open(address).unwrap().0.spec);
    assert_eq!(warnings.len(), 2, "{warnings:?}");
    assert!(
        warnings[0].ends_with("did you mean \"traitors\"?") && warnings[1].contains("\"pre_vote\"")
    );
}

#[test]
fn each_action_beyond_the_limit_of_node_lists_is_reported() {
    let many = ["0"; 200].join(", ");
    let large = format!("- {{do: cut, from: [{many}], to: [{many}]}}\n");
    let text = format!("script:\n{large}{large}- {{do: crash, node: 0}}\n{large}");
    let errors = source::errors(&text);
    let lines = errors.iter().map(|error| error.position.unwrap().line);
    assert_eq!(Vec::from_iter(lines), [2, 3, 5]);
}
