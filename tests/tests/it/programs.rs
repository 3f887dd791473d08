//! What the engine adds for the user's program: `code`, message kinds, client links and errors.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::code::Code;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::world::{World, open};
use quorumscope_exploration::search::{FaultClass, FaultModel};
use quorumscope_export::link::{self, LinkExtras};
use quorumscope_export::report::report;
use quorumscope_export::{source, yaml};
use quorumscope_systems::own;
use serde_json::{Value, json};

/// Returns a scenario with two servers that run `code` from line 2, and a client without requests.
fn scenario(code: &str, script: &Value) -> Scenario {
    let code = format!("const node = require('quorumscope');\n{code}\n");
    let document = json!({ "protocol": "own", "nodes": 2, "clients": 1, "until_ms": 900,
        "workload": { "requests": 0 }, "code": code, "script": script });
    Scenario::from_value(&document).expect("a valid scenario")
}

fn run(scenario: &Scenario) -> Box<dyn World> {
    let mut world = open(scenario);
    world.run_until(Time::NEVER, u64::MAX);
    world
}

#[test]
fn code_and_calls_survive_links_and_yaml() {
    let script = json!([{ "do": "omit", "kinds": ["Echo", "1"] },
        { "do": "call", "node": 2, "body": { "type": "x", "n": [1, "2", null, {}] } }]);
    let base = scenario("", &script);
    for text in [
        "",
        "1",
        "a\n\n  # b \n  \nc\n",
        " a\nb",
        "a\nb\n\n",
        "a\r\n\tb",
        "a\n```\nb",
        "a\n---\nb",
    ] {
        let files = vec![
            ("z.js".into(), text.into()),
            ("lib/a b.js".into(), text.into()),
        ];
        for code in [Code::single(text), Code::new("z.js", files)] {
            let scenario = base.with_code(&code).unwrap();
            assert_eq!(scenario.code(), Some(code));
            assert_eq!(
                link::decode(&link::encode(&scenario, &LinkExtras::default()))
                    .unwrap()
                    .0,
                scenario
            );
            assert_eq!(source::scenario(&yaml::write(&scenario)), Ok(scenario));
        }
    }
    assert_eq!(base.canonical()["script"], script);
}

#[test]
fn invalid_code_is_rejected_at_its_field() {
    for (protocol, code, path) in [
        ("raft", json!("1"), "code"),
        ("own", json!(1), "code"),
        ("own", json!("x".repeat(Code::MAX_BYTES + 1)), "code"),
        (
            "own",
            json!({ "main": "b.js", "files": { "a.js": "" } }),
            "code.main",
        ),
        (
            "own",
            json!({ "files": { "lib/../../a.js": "" } }),
            "code.files.lib/../../a.js",
        ),
        (
            "own",
            json!({ "files": { "/a.js": "" } }),
            "code.files./a.js",
        ),
        ("own", json!({ "files": { "C:/a": "" } }), "code.files.C:/a"),
    ] {
        let problem = Scenario::from_value(&json!({ "protocol": protocol, "code": code }));
        assert_eq!(problem.unwrap_err().path, path);
    }
}

#[test]
fn computed_types_are_kinds_that_faults_can_select() {
    let code =
        "for (let i = 0; i < 70; i++) node.send(node.peers[0], { type: 't' + i, in_reply_to: 0 });";
    let world = run(&scenario(code, &json!([{ "do": "cut", "kinds": ["t5"] }])));
    let messages = &report(&*world)["messages"];
    assert_eq!(world.kinds().len(), 64);
    assert_eq!(messages["sent"]["t62"], 2);
    assert_eq!(messages["sent"]["other"], 14);
    assert_eq!(messages["dropped"], json!({ "partition": 2 }));
}

#[test]
fn a_fork_forgets_the_kinds_of_its_parents_future() {
    let code =
        "setTimeout(() => node.send(node.peers[0], { type: node.id, in_reply_to: 0 }), 100);";
    let base = scenario(code, &json!([]));
    let mut parent = open(&base);
    parent.run_until(Time(10_000), u64::MAX);
    let snapshot = parent.save();
    parent.run_until(Time::NEVER, u64::MAX);
    parent.load(&snapshot);
    assert_eq!(parent.kinds().len(), 2);
    let crash = json!({ "at_ms": 50, "do": "crash", "node": 0 });
    let mut fork = parent
        .fork(vec![action_from_value(&crash, &base, "").unwrap()])
        .unwrap();
    fork.run_until(Time::NEVER, u64::MAX);
    assert_eq!(fork.kinds().len(), 1);
    assert_eq!(report(&*fork), report(&*run(fork.scenario())));
}

#[test]
fn client_links_and_messages_to_oneself_are_never_lost() {
    let code = "node.on('inner', (m) => node.reply(m, { at: performance.now() }));
        node.on('outer', async (m) => {
          const start = performance.now();
          const { at } = await node.rpc(node.id, { type: 'inner' });
          node.reply(m, { took: Math.round(at - start) });
        });";
    let script = json!([{ "do": "omit" }, { "do": "isolate", "node": 0 },
        { "do": "call", "node": 2, "body": { "type": "outer" } }]);
    let report = report(&*run(&scenario(code, &script)));
    assert_eq!(
        report["clients"][0]["state"]["history"][0]["reply"]["took"],
        1
    );
}

#[test]
fn an_error_stops_its_server_at_true_time() {
    let code = "if (node.id == 'n1') setInterval(() => { console.log('a', 1); null.x; }, 100);";
    let world = run(&scenario(
        code,
        &json!([{ "do": "drift", "node": 1, "ppm": 1_000_000 }]),
    ));
    let report = report(&*world);
    assert_eq!(report["servers"][0]["up"], true);
    assert_eq!(report["servers"][1]["up"], false);
    assert_eq!(report["servers"][1]["state"]["log"], json!(["a 1"]));
    assert_eq!(report["servers"][1]["state"]["error"]["kind"], "exception");
    assert!(
        world.properties()[0].witnesses[0]
            .says
            .starts_with("n1 stopped at main.js:2: ")
    );
    assert_eq!(own::console(&*world)[0].at, Time(50_000));
    assert_eq!(own::errors(&*world)[0].at, Time(50_000));
}

#[test]
fn a_restart_keeps_the_surviving_writes() {
    let code = "node.show({ found: node.disk.get('x') ?? 0 });
        for (const x of [1, 2, 3]) node.disk.set('x', x);";
    for (keeps, found) in [("everything", 3), ("stale", 2), ("nothing", 0)] {
        let mut restart = json!({ "at_ms": 10, "do": "restart", "node": 0, "keeps": keeps });
        if keeps == "stale" {
            restart["lost_writes"] = 1.into();
        }
        let report = report(&*run(&scenario(code, &json!([restart]))));
        assert_eq!(report["servers"][0]["state"]["shown"]["found"], found);
    }
}

#[test]
fn each_topology_gives_its_neighbours() {
    let code = "const node = require('quorumscope');
        node.on('topology', (m) => console.log(m.body.topology.n1.join()));";
    for (shape, neighbours) in [
        ("grid", "n0,n2,n4"),
        ("line", "n0,n2"),
        ("tree", "n0,n3,n4"),
        ("total", "n0,n2,n3,n4"),
    ] {
        let document = json!({ "protocol": "own", "nodes": 5, "clients": 0, "code": code,
            "workload": { "type": "broadcast" }, "settings": { "topology": shape } });
        assert_eq!(
            &*own::console(&*run(&Scenario::from_value(&document).unwrap()))[0].text,
            neighbours
        );
    }
}

#[test]
fn the_setting_tolerates_is_the_fault_model() {
    for (tolerates, down) in [("network", 0), ("crashes", 2)] {
        let document =
            json!({ "protocol": "own", "nodes": 5, "settings": { "tolerates": tolerates } });
        let model = FaultModel::tolerated(&Scenario::from_value(&document).unwrap());
        let classes = [
            FaultClass::Crashes,
            FaultClass::Partitions,
            FaultClass::Clocks,
        ];
        assert_eq!(classes.map(|class| model.limit(class)), [down, 1, 0]);
    }
}
