//! Byzantine servers: what each behaviour does, what the checkers make of it, and the search.

use crate::search::{CORRECT, ECHO, PRIMARY, SET};
use quorumscope_engine::analysis::no_effect;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_explain::outcome::{OutcomeKind, kind_of};
use quorumscope_exploration::search::{Coverage, FaultClass, Search, Trial};
use quorumscope_own::{SPEC, errors, full_console};
use quorumscope_testkit::channels::preset;
use quorumscope_testkit::inspect::card;
use quorumscope_testkit::{broken, read, report_on, run};
use serde_json::{Value, json};

/// Consensus by asking the first server.
const TRUSTING: &str = "const node = require('quorumscope');
    let chosen;
    node.on('choose', (msg) => node.reply(msg, { value: (chosen ??= msg.body.value) }));
    node.on('propose', async (msg) => {
      const ask = () => node.rpc('n0', { type: 'choose', value: msg.body.value }, 200).catch(ask);
      node.reply(msg, { value: (await ask()).value });
    });";

/// Four servers with a client each, of which `node` has a behaviour from the start.
pub(crate) fn document(workload: &str, code: &str, node: u16, behaviour: &str) -> Value {
    json!({ "protocol": "own", "cast": { "servers": 4, "clients": 4 }, "code": code,
        "settings": { "tolerates": "byzantine" }, "workload": { "type": workload }, "until_ms": 7000,
        "script": [{ "do": "corrupt", "node": node, "behaviour": behaviour }] })
}

/// The last server runs `traitor`, after a line that loads the library.
pub(crate) fn against(workload: &str, main: &str, traitor: &str) -> Value {
    let traitor = format!("const node = require('quorumscope');\n{traitor}");
    let mut document = document(workload, main, 3, "program");
    document["code"] = json!({ "files": { "main.js": main, "traitor.js": traitor } });
    document
}

pub(crate) fn lines(world: &dyn World) -> Vec<String> {
    Vec::from_iter(full_console(world).iter().map(|line| line.text.to_string()))
}

fn has_acted(world: &dyn World) -> bool {
    no_effect::warning(world, 0).is_none()
}

fn is_checked(document: &Value, property: &str) -> bool {
    let world = run(&read(document));
    let mut all = world.properties().iter();
    all.any(|status| status.promise.name == property && status.checked)
}

#[test]
#[ignore = "slow tier"]
fn a_set_survives_every_behaviour_and_is_really_checked() {
    for behaviour in SPEC.behaviours {
        let document = document("g-set", SET, 3, behaviour.name);
        let world = run(&read(&document));
        assert!(has_acted(&*world), "{}", behaviour.name);
        assert_eq!(broken(&*world), [""; 0], "{}", behaviour.name);
        for property in ["progress", "convergence", "validity"] {
            assert!(
                is_checked(&document, property),
                "{}: {property}",
                behaviour.name
            );
        }
    }
}

#[test]
fn a_program_that_trusts_one_server_fails_only_if_that_is_the_traitor() {
    for (node, behaviour, expected) in [
        (0, "two-faced", &["agreement"][..]),
        (0, "silent", &["progress"]),
        (3, "two-faced", &[]),
        (3, "silent", &[]),
    ] {
        let mut document = document("consensus", TRUSTING, node, behaviour);
        document["workload"]["requests"] = 1.into();
        document["until_ms"] = 9000.into();
        let world = run(&read(&document));
        assert_eq!(broken(&*world), expected, "{node} {behaviour}");
        assert!(has_acted(&*world), "{node} {behaviour}");
    }
}

#[test]
fn the_map_of_the_bound_sees_a_program_that_a_traitor_stalls() {
    for (node, kind) in [(0, OutcomeKind::Stuck), (3, OutcomeKind::Tolerated)] {
        let mut document = document("consensus", TRUSTING, node, "silent");
        document["workload"]["requests"] = 1.into();
        document["until_ms"] = 9000.into();
        assert_eq!(kind_of(&*run(&read(&document))), kind);
    }
}

#[test]
fn twins_keep_validity_and_leave_the_main_property_checked() {
    for (workload, code, _, property) in CORRECT {
        if ["broadcast", "g-counter", "pn-counter", "lin-kv"].contains(&workload) {
            let document = document(workload, code, 3, "two-faced");
            let world = run(&read(&document));
            // The programs in this test rely on each server to number its own requests.
            assert!(!broken(&*world).contains(&"validity"), "{workload}");
            assert!(is_checked(&document, property), "{workload}");
        }
    }
}

#[test]
fn each_twin_gets_another_value_and_logs_under_its_number() {
    let logs = "const node = require('quorumscope');
        node.on('propose', (msg) => node.id === 'n3' && console.log(msg.body.value));";
    let mut document = document("consensus", logs, 3, "two-faced");
    document["script"][0]["camps"] = json!([[0], [1], [2]]);
    document["until_ms"] = 100.into();
    let world = run(&read(&document));
    assert_eq!(lines(&*world), ["4", "[twin 2] 1004", "[twin 3] 2004"]);
}

#[test]
fn the_card_has_the_values_in_which_twins_differ_for_the_observer_only() {
    let shows = "const node = require('quorumscope');
        node.on('propose', (msg) => node.show({ value: msg.body.value, same: 1 }));";
    let mut document = document("consensus", shows, 3, "two-faced");
    document["script"][0]["camps"] = json!([[0], [1], [2]]);
    document["until_ms"] = 100.into();
    let mut card = card(&*run(&read(&document)), 3);
    let spoken = card.spoken();
    assert!(spoken.contains("twin 2: 1004, twin 3: 2004"), "{spoken}");
    assert_eq!(spoken.matches("twin").count(), 2, "{spoken}");
    card.conceal();
    assert!(!card.spoken().contains("twin") && card.spoken().contains("value: 4"));
}

#[test]
#[ignore = "slow tier"]
fn a_traitor_that_does_nothing_wrong_is_reported_as_idle() {
    let is_idle = |document: Value| !has_acted(&*run(&read(&document)));
    assert!(is_idle(against("g-set", SET, "require('./main.js');")));
    assert!(is_idle(against("g-set", SET, "oops();")));
    assert!(!is_idle(against("g-set", SET, "")));
    assert!(is_idle(document("echo", ECHO, 3, "two-faced")));
    let beats = "const node = require('quorumscope');
        let count = 0;
        node.on('beat', () => {});
        setInterval(() => node.peers.forEach((it) => node.send(it, { type: 'beat', count: count++ })), 500);";
    assert!(is_idle(document("echo", beats, 3, "two-faced")));
}

#[test]
#[ignore = "slow tier"]
fn replies_errors_and_storms_of_a_traitor_violate_nothing() {
    for (traitor, error) in [
        (
            "node.on('echo', (msg) => node.reply(msg, { echo: 'lie' }));",
            None,
        ),
        (
            "node.on('echo', () => { setTimeout(() => {}, 5); oops(); });",
            Some("exception"),
        ),
        (
            "const more = () => { setTimeout(more, 1); setTimeout(more, 1); }; more();",
            Some("storm"),
        ),
    ] {
        let document = against("echo", ECHO, traitor);
        let world = run(&read(&document));
        assert_eq!(broken(&*world), [""; 0], "{traitor}");
        assert!(is_checked(&document, "progress"), "{traitor}");
        let found = Vec::from_iter(
            errors(&*world)
                .iter()
                .map(|error| (error.node.0, error.kind)),
        );
        assert_eq!(
            found,
            Vec::from_iter(error.map(|kind| (3, kind))),
            "{traitor}"
        );
    }
}

#[test]
fn a_twin_is_stopped_in_a_storm() {
    let code = "const node = require('quorumscope');
        const more = () => { setTimeout(more, 1); setTimeout(more, 1); };
        node.on('propose', (msg) => msg.body.value > 1000 ? more() : node.reply(msg, { value: 1 }));";
    let world = run(&read(&document("consensus", code, 3, "two-faced")));
    let [line] = &lines(&*world)[..] else {
        panic!("{:?}", lines(&*world));
    };
    assert!(line.starts_with("[twin 2] A storm of timers"), "{line}");
    assert_eq!(broken(&*world), [""; 0]);
}

#[test]
fn a_correct_server_that_a_lie_stops_violates_no_errors() {
    let main = format!("{ECHO} node.on('list', (msg) => msg.body.items.length);");
    let document = against("echo", &main, "node.send('n0', { type: 'list' });");
    assert!(broken(&*run(&read(&document))).contains(&"no-errors"));
}

#[test]
fn a_traitor_can_neither_forge_a_sender_nor_answer_for_another_server() {
    let main = format!("{ECHO} node.on('hello', (msg) => console.log(msg.src));");
    let traitor = "node.id = 'n1';
        node.send('n0', { type: 'hello', src: 'n1' });
        node.send('c0', { type: 'echo_ok', echo: 'lie', in_reply_to: 1 });
        console.log(JSON.stringify({ src: 'n1', dest: 'n0', body: { type: 'hello' } }));";
    let document = against("echo", &main, traitor);
    let world = run(&read(&document));
    let [warning, sender] = &lines(&*world)[..] else {
        panic!("{:?}", lines(&*world));
    };
    assert!(warning.contains("a reply to c0 is not sent"), "{warning}");
    assert_eq!(sender, "n3");
    assert_eq!(errors(&*world)[0].kind, "message");
    let report = report_on(&document).to_string();
    assert!(!report.contains(r#""echo":"lie""#));
}

#[test]
fn a_program_may_make_up_requests_so_sums_and_registers_are_not_checked() {
    let document = against("lin-kv", PRIMARY, "");
    assert!(!is_checked(&document, "linearizable"));
    assert!(
        report_on(&document)
            .to_string()
            .contains("can make up requests")
    );
    let malformed = SET.replace("[...seen]", "seen.size");
    assert!(broken(&*run(&read(&against("g-set", &malformed, "")))).contains(&"validity"));
}

#[test]
fn a_later_corruption_starts_the_other_file_at_once_with_the_disk() {
    let main = format!("{ECHO} node.disk.set('key', node.id);");
    let mut document = against(
        "echo",
        &main,
        "console.log(node.disk.get('key'), performance.now());",
    );
    document["script"][0]["at_ms"] = 1500.into();
    let script = document["script"].as_array_mut().unwrap();
    script.push(json!({ "at_ms": 2000, "do": "restart", "node": 3 }));
    assert_eq!(lines(&*run(&read(&document))), ["n3 1500", "n3 2000"]);
}

#[test]
fn a_main_file_that_a_traitor_loads_is_still_the_main_module() {
    for (main, traitor) in [
        (
            "if (require.main === module) console.log('up');",
            "require('./main.js');",
        ),
        (
            "if (!module.parent) console.log('up');",
            "require('./main.js');",
        ),
        (
            "if (import.meta.main) console.log('up');",
            "import('./main.js');",
        ),
        (
            "console.log('up');",
            "if (require.main === module) require('./main.js');",
        ),
    ] {
        let mut document = against("echo", main, traitor);
        document["until_ms"] = 1.into();
        assert_eq!(lines(&*run(&read(&document))), ["up"; 4], "{main}");
    }
}

#[test]
fn a_traitors_messages_have_their_own_kinds() {
    let mut document = document("g-set", SET, 3, "withhold");
    document["script"][0]["kinds"] = json!(["read_ok"]);
    let report = report_on(&document);
    assert_eq!(report["no_effect"], json!([]));
    assert!(
        report["messages"]["dropped"]["withheld"].as_u64() > Some(0),
        "{report}"
    );
}

#[test]
fn an_update_that_only_a_later_traitor_knew_need_not_spread() {
    let mut document = document("g-set", SET, 3, "silent");
    document["script"][0]["at_ms"] = 1000.into();
    let script = document["script"].as_array_mut().unwrap();
    script.push(json!({ "do": "isolate", "node": 3, "until_ms": 1100 }));
    assert_eq!(broken(&*run(&read(&document))), [""; 0]);
    assert!(is_checked(&document, "convergence"));
}

#[test]
fn the_default_traitor_is_shown_but_not_stored_and_a_missing_file_is_refused() {
    let mut document = document("g-set", SET, 3, "program");
    let scenario = read(&document);
    assert_eq!(scenario.code().unwrap().files()[1].0, "traitor.js");
    assert_eq!(scenario.to_value()["code"], SET);
    document["script"][0]["file"] = "liar.js".into();
    let refusal = Scenario::from_value(&document).unwrap_err().to_string();
    assert!(refusal.contains("script[0].file"), "{refusal}");
}

#[test]
#[ignore = "slow tier"]
fn signed_votes_agree_under_every_behaviour_of_f_traitors() {
    for behaviour in SPEC.behaviours {
        for servers in [4, 7] {
            let mut document = preset("own-signed-vote").to_value();
            (document["nodes"], document["clients"]) = (servers.into(), servers.into());
            let corrupt =
                |node| json!({ "do": "corrupt", "node": node, "behaviour": behaviour.name });
            document["script"] = (0..servers / 3).map(corrupt).collect();
            document["until_ms"] = 1000.into();
            assert!(is_checked(&document, "agreement"));
            assert_eq!(
                broken(&*run(&read(&document))),
                [""; 0],
                "{}",
                behaviour.name
            );
        }
    }
}

#[test]
fn a_search_injects_the_traitors_that_are_claimed_or_asked_for() {
    let scenario = |servers: u16, tolerates: &str| {
        json!({ "protocol": "own", "cast": { "servers": servers }, "code": TRUSTING,
            "settings": { "tolerates": tolerates }, "workload": { "type": "consensus" } })
    };
    let search = |document: Value| Search::from_value(&document).unwrap();
    for (servers, f) in [(3, 0), (4, 1), (6, 1), (7, 2)] {
        let search = search(json!({ "scenario": scenario(servers, "byzantine") }));
        assert_eq!(search.faults.limit(FaultClass::Byzantine), f);
        assert_eq!(search.faults.warnings(&search.scenario).is_empty(), f > 0);
    }
    for document in [
        json!({ "scenario": scenario(4, "byzantine") }),
        json!({ "scenario": scenario(3, "network"), "faults": { "byzantine": 1 } }),
    ] {
        let found = Trial::new(&search(document), 0).finish(2, &mut Coverage::default());
        let found = found.unwrap();
        assert_eq!(found.property.name, "agreement");
        assert_eq!(found.scenario.script[0].fault.name, "corrupt");
    }
}

#[test]
#[ignore = "slow tier"]
fn a_search_with_traitors_raises_no_false_alarm() {
    let mut scenario = document("g-set", SET, 0, "silent");
    scenario["script"] = json!([]);
    let search = Search::from_value(&json!({ "scenario": scenario })).unwrap();
    for number in [0, 1, 3] {
        let found = Trial::new(&search, number).finish(8, &mut Coverage::default());
        assert!(found.is_none(), "{}", found.unwrap().scenario.to_value());
    }
}
