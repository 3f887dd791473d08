//! A file takes the words of a link, and reports all its mistakes at once.

use super::{assert_rejected, read};
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_exploration::sweep::written;
use quorumscope_export::link::{query_of, read_query};
use quorumscope_export::source;
use quorumscope_systems as systems;

#[test]
fn a_file_and_a_link_agree_on_every_word_in_every_system() {
    let general = "n=7 n=7&f=2&latency=50 behaviour=silent&loss=2.5&Traitors=2 requests=2&gap=70 \
        until=900 timeout=7000 clients=2&seed=x&fifo=true latency=20..60 quorum=2 f=999 f=0&behaviour=silent";
    for spec in systems::known() {
        let mut words = Vec::from_iter(general.split(' ').map(String::from));
        words.extend(
            spec.roles
                .iter()
                .map(|role| format!("{}={}", role.plural, role.default_count + 1)),
        );
        words.extend(
            spec.behaviours
                .iter()
                .map(|behaviour| format!("behaviour={}", behaviour.name)),
        );
        let document = Scenario::of(spec).to_value();
        for (name, value) in ["settings", "workload"]
            .iter()
            .filter_map(|section| document[section].as_object())
            .flatten()
        {
            words.extend(
                value
                    .as_i64()
                    .map(|number| format!("{name}={}", number + 1)),
            );
            words.extend(value.as_bool().map(|flag| format!("{name}={}", !flag)));
            words.extend(
                value
                    .is_string()
                    .then(|| format!("{name}={}", written(value))),
            );
        }
        let mut queries = Vec::from_iter(
            words
                .iter()
                .map(|word| format!("system={}&{word}", spec.name)),
        );
        if let Some(preset) = registry::system(spec.name)
            .presets()
            .first()
            .map(|preset| preset.name)
        {
            queries.extend(
                words[..6]
                    .iter()
                    .map(|word| format!("preset={preset}&{word}")),
            );
        }
        for query in queries {
            let (linked, notices) = read_query(&query_of(&format!("?{query}")));
            let file = source::scenario(&query.replace('=', ": ").replace('&', "\n"));
            let expected = notices.is_empty().then(|| linked.canonical());
            assert_eq!(
                file.as_ref().ok().map(Scenario::canonical),
                expected,
                "{query}: {:?}",
                file.as_ref().err()
            );
        }
    }
}

#[test]
fn short_forms_equal_their_long_forms() {
    for (short, long) in [
        (
            "n: 7\nscript: [{do: crash, node: 6, until: 2s}]",
            "nodes: 7\nscript: [{do: crash, node: 6}, {at_ms: 2000, do: restart, node: 6}]",
        ),
        (
            "faults: {do: crash, node: leader, until_ms: 9}",
            "script: [{do: crash, node: leader}, {at_ms: 9, do: restart, node: crashed}]",
        ),
        (
            "script: [{do: drop, kind: commit, to: 3}]",
            "script: [{do: omit, kinds: [commit], peer: 3}]",
        ),
        (
            "script: [{do: delay, from: 0, by_ms: 300}]",
            "script: [{do: slow, from: 0, extra_ms: 300}]",
        ),
        (
            "traitors: [2]\nbehaviour: Two faced",
            "script: [{do: corrupt, node: 2, behaviour: two-faced}]",
        ),
        (
            "behaviour: two-faced\nscript: [{do: corrupt, node: 3, behaviour: silent}]",
            "script: [{do: corrupt, node: 3, behaviour: silent}, {do: corrupt, node: 0, behaviour: two-faced}]",
        ),
        ("f: 0\nbehaviour: silent", "nodes: 4"),
        ("preset: two-of-four\nscript:", "preset: two-of-four"),
        ("settings.batch: 3", "settings: {batch: 3}"),
        (
            "n: 5\nseed: 1\nnetwork: {latency: {min: 1, max: 9}, loss: 5%}\nduration: 10s",
            "nodes: 5\nseed: 1\nlatency: 1..9\nuntil_ms: 10000\nscript: [{do: omit, per_mille: 50}]",
        ),
    ] {
        assert_eq!(read(short).canonical(), read(long).canonical(), "{short}");
    }
    assert_rejected(&[
        ("nodes: 4\nn: 7", 2, "given twice"),
        ("f: 1\ntraitors: 2", 2, "given twice"),
        ("n: 4\ntraitors: [9]", 2, "not 9"),
        (
            "script: [{at_ms: 5, do: crash, node: 1, until_ms: 5}]",
            1,
            "later than",
        ),
        (
            "script:\n- {do: crash, node: leader, until_ms: 9}\n- {at_ms: 1, do: crash, node: 2}",
            2,
            "ambiguous",
        ),
    ]);
}

#[test]
fn all_mistakes_are_reported_in_order_and_none_that_only_follows() {
    // Each line with a mistake ends in a comment.
    for text in [
        "n: 4\nsede: 4 #\nlatency: {model: uniform, min_ms: x, max_ms: 4} #\nscript:\n- {do: crash, nod: 1} #\n\
         - {do: explode, node: 1} #\n- at_ms: soon #\n  do: crash\n  node: 99 #\n  colour: red #\nbehavour: silent #\nloss: 200 #",
        "nodes: seven #\nf: 6\nscript: [{do: crash, node: 6}]\nfifo: maybe #",
        "seed: 1\nsetings: #\n  batch: many #\nnotes:\n- {at_ms: 1} #\n- {text: a, pause: 7} #",
        "n: 5\nprotocol: nothing #\npre_vote: true",
        "n: 5",
    ] {
        let errors = source::errors(text);
        let lines = errors.iter().map(|error| error.position.unwrap().line);
        let marked = (1..)
            .zip(text.lines())
            .filter(|numbered| numbered.1.ends_with('#'))
            .map(|numbered| numbered.0);
        assert_eq!(Vec::from_iter(lines), Vec::from_iter(marked), "{errors:#?}");
    }
}
