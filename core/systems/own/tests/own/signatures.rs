//! Tests the functions `node.sign`, `node.verify` and `node.intercept`.

use crate::traitors::{against, lines};
use quorumscope_testkit::{read, run};

/// The first server signs a value for the traitor, and prints whether each claim is valid.
const JUDGE: &str = "const node = require('quorumscope');
    const value = { a: 1, b: [{ c: 2, d: 3 }] };
    if (node.id === 'n0') node.send('n3', { type: 'signed', value, signature: node.sign(value) });
    node.on('claim', ({ body }) => console.log(node.verify(body.signer, body.value, body.signature)));";

/// What the judge prints when the traitor runs `attack` on the signed value.
fn verdicts(attack: &str) -> Vec<String> {
    let traitor = format!(
        "const claim = (signer, value, signature) => node.send('n1', {{ type: 'claim', signer, value, signature }});
        node.on('signed', ({{ body: {{ value, signature }} }}) => {{ {attack} }});"
    );
    let mut document = against("echo", JUDGE, &traitor);
    document["until_ms"] = 200.into();
    lines(&*run(&read(&document)))
}

#[test]
fn a_signature_convinces_a_third_server_whatever_the_order_of_keys() {
    for attack in [
        "claim('n0', value, signature)",
        "claim('n0', { b: [{ d: 3, c: 2 }], a: 1 }, signature)",
        "claim('n3', 'own', node.sign('own'))",
    ] {
        assert_eq!(verdicts(attack), ["true"], "{attack}");
    }
}

#[test]
fn a_traitor_cannot_forge_a_signature() {
    for attack in [
        "claim('n0', { ...value, a: 2 }, signature)",
        "claim('n0', { ...value, a: '1' }, signature)",
        "claim('n2', value, signature.replace('n0', 'n2'))",
        "claim('n0', 5, node.sign(5).replace('n3', 'n0'))",
        "node.id = 'n0'; claim('n0', 5, node.sign(5))",
        "claim('n0', value)",
        "claim('n0', undefined, signature)",
        "claim(['n0'], value, [signature])",
    ] {
        assert_eq!(verdicts(attack), ["false"], "{attack}");
    }
}

#[test]
fn replaced_built_in_functions_see_nothing_of_a_signature() {
    let attack = "let calls = 0;
        Math.imul = String.prototype.charCodeAt = Function.prototype.call = () => calls++;
        const valid = node.verify('n0', value, signature);
        console.log(valid, calls)";
    assert_eq!(verdicts(attack), ["true 0"]);
}

#[test]
fn signatures_follow_the_seed() {
    let signature = |seed: u64| {
        let mut document = against("echo", "", "console.log(node.sign(1));");
        (document["seed"], document["until_ms"]) = (seed.into(), 1.into());
        lines(&*run(&read(&document)))
    };
    assert_eq!(signature(1), signature(1));
    assert_ne!(signature(1), signature(2));
}

#[test]
fn an_interceptor_changes_drops_and_adds_messages_and_leaves_the_original() {
    let main = "const node = require('quorumscope');
        node.on('vote', (msg) => console.log(node.id, msg.body.value));
        const vote = { type: 'vote', value: 1 };
        if (node.id === 'n3') for (const peer of node.peers) node.send(peer, vote);";
    let traitor = "node.intercept((dest, body) => {
          if (dest === 'n0') { body.value++; return body; }
          if (dest === 'n2') node.send('n2', { ...body, value: body.value + 5 });
        });
        require('./main.js');";
    let mut document = against("echo", main, traitor);
    document["until_ms"] = 200.into();
    let mut lines = lines(&*run(&read(&document)));
    lines.sort();
    assert_eq!(lines, ["n0 2", "n2 6"]);
}
