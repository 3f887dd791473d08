//! Tests that wasmi and wasmtime give the same runs. Run it with `cargo xtask weekly hosts`.

use quorumscope_course::{labs, library};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::code::Code;
use quorumscope_export::report::report;
use quorumscope_sandbox::{Host, compiler, install, interpreter, ticks_spent};
use quorumscope_systems::own;
use quorumscope_testkit::{read, run};
use serde_json::Value;
use std::rc::Rc;
use std::thread;

/// Runs the documents on a host. Returns each report, which includes the trace hash, with the ticks
/// so far. A thread can have only one host.
fn results(host: Option<fn() -> Rc<dyn Host>>, documents: &[Value]) -> Vec<(Value, u64)> {
    if let Some(host) = host {
        install(host());
    }
    let result = |document| (report(&*run(&read(document))), ticks_spent());
    documents.iter().map(result).collect()
}

/// Asserts that three hosts agree: the interpreter, the compiler, and the default, which switches
/// from the first to the second.
fn assert_hosts_agree(documents: &[Value]) {
    assert!(!documents.is_empty());
    let hosts: [Option<fn() -> _>; 3] = [Some(interpreter), Some(compiler), None];
    let [interpreted, others @ ..] = thread::scope(|scope| {
        let threads = hosts.map(|host| scope.spawn(move || results(host, documents)));
        threads.map(|thread| thread.join().expect("the runs end"))
    });
    for (index, document) in documents.iter().enumerate() {
        let (report, ticks) = &interpreted[index];
        assert!(report["trace_hash"].is_string() && *ticks > 0, "{document}");
        for other in &others {
            assert!(other[index] == interpreted[index], "{document}");
        }
    }
}

#[test]
fn the_presets_run_alike() {
    let documents = own::SYSTEM
        .presets
        .iter()
        .map(|preset| preset.document.parse().unwrap());
    assert_hosts_agree(&Vec::from_iter(documents));
}

#[test]
fn the_labs_run_alike_with_their_starters_and_solutions() {
    let text = |file: &str| quorumscope_tidy::read(&format!("tests/tests/it/labs/{file}"));
    let solutions: Vec<Value> = serde_json::from_str(&text("solutions.json")).unwrap();
    for name in labs::names() {
        let step = library::step(&format!("lab-{name}.program")).unwrap();
        let runs = step.scenarios().unwrap();
        let mut documents = Vec::from_iter(runs.iter().map(Scenario::canonical));
        for solution in solutions.iter().filter(|solution| solution["lab"] == name) {
            let starter = runs[0].code().unwrap();
            let goal = step.goal().unwrap();
            let mut files = starter.files().to_vec();
            let own = files
                .iter_mut()
                .find(|file| !goal.is_given(&file.0))
                .unwrap();
            own.1 = text(solution["file"].as_str().unwrap());
            let code = Code::new(starter.main(), files);
            documents.extend(
                runs.iter()
                    .map(|run| run.with_code(&code).unwrap().canonical()),
            );
        }
        assert!(documents.len() > runs.len(), "no program for {name}");
        assert_hosts_agree(&documents);
    }
}
