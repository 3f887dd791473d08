//! Tests that a machine without memory gives no verdict on a lab, and takes no point away.

use super::{ECHO, attempt, lab};
use quorumscope_course::code::{self, Finding};
use quorumscope_course::lesson::Evaluation;
use quorumscope_course::progress::Progress;
use quorumscope_export::link::{self, ENGINE, LinkExtras};
use quorumscope_sandbox::{Host, Instance, install};
use std::rc::Rc;

/// A host that has no room for an instance.
struct Full;

impl Host for Full {
    fn instantiate(&self) -> Option<Box<dyn Instance>> {
        None
    }
}

#[test]
fn a_lab_is_neither_passed_nor_failed_without_memory() {
    // Use a new thread, because a thread keeps its host.
    let test = std::thread::spawn(|| {
        install(Rc::new(Full));
        let step = lab("echo");
        let run = attempt(&step, ECHO);
        let result = Evaluation::of_attempt(&step, &run).unwrap().finish();
        assert!(result.unwrap_err().to_string().contains("out of memory"));
        let mut progress = Progress::default();
        let stored = link::encode(&run, &LinkExtras::default());
        progress.record_attempt(&step.name, true, Some(stored));
        let record = progress.steps.get(&step.name).unwrap();
        code::check(&progress, &step.name, record, ENGINE)
    });
    assert_eq!(test.join().unwrap(), Finding::Unknown);
}
