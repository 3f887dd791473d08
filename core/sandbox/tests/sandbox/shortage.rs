//! Tests that a machine without memory is distinguished from a program that needs too much.

use crate::{SMALL, launch};
use quorumscope_sandbox::{FailureKind, Host, Instance, install, interpreter, shortages};
use std::rc::Rc;

/// A host that has no room for an instance.
struct Full;

impl Host for Full {
    fn instantiate(&self) -> Option<Box<dyn Instance>> {
        None
    }
}

#[test]
fn a_shortage_is_counted_and_does_not_stick_to_the_program() {
    // A thread keeps its host and its instances, so the test runs on a thread of its own.
    std::thread::scope(|scope| drop(scope.spawn(run_out_of_memory)));
}

fn run_out_of_memory() {
    let kind = |code| {
        launch(&[("main.js", code)], SMALL)
            .1
            .failure
            .as_ref()
            .map(|failure| failure.kind)
    };
    install(Rc::new(Full));
    assert_eq!((kind(""), shortages()), (Some(FailureKind::Machine), 1));
    install(interpreter());
    assert_eq!(kind(""), None);
    assert_eq!(
        (kind("new ArrayBuffer(5e6)"), shortages()),
        (Some(FailureKind::Memory), 1)
    );
}
