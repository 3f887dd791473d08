//! Prints the console output and the errors of users' programs in the system `own`, for example for
//! `run --log`.

use super::warnings;
use crate::commands::input::MainFile;
use crate::commands::style;
use quorumscope_engine::world::World;
use quorumscope_systems::own;
use std::io::{self, Write};

/// Warns of the errors that have stopped Byzantine servers, which violate no property.
pub(super) fn warn_of_stopped_traitors(world: &dyn World) {
    for error in own::errors(world).iter().take(warnings::MOST) {
        if world
            .scenario()
            .behaviour_of(error.node, error.at)
            .is_some()
        {
            let place = (error.file.as_ref().zip(error.line))
                .map(|(file, line)| format!(" at {file}:{line}"));
            let node = error.node;
            let place = place.unwrap_or_default();
            let message = &error.message;
            style::warn(&format!(
                "the Byzantine server n{node} stopped{place}: {message}"
            ));
        }
    }
}

/// Repeats the program's first error if it suggests a bundling command. The command needs the main
/// file's path, which the report does not contain.
pub(super) fn note_bundling(world: &dyn World, main: &MainFile) {
    if let Some(error) = own::errors(world).first() {
        let message = main.with_path(&error.message);
        if *message != *error.message {
            eprintln!("note: {}", style::plain(&message));
        }
    }
}

/// Prints what the servers' programs logged, without control characters.
pub(super) fn print(world: &dyn World, main: &MainFile) {
    let mut out = io::BufWriter::new(io::stderr().lock());
    for line in own::full_console(world) {
        let text = style::plain(&main.with_path(&line.text));
        if writeln!(out, "{:>10.3} ms  n{}  {text}", line.at.ms(), line.node).is_err() {
            return;
        }
    }
}
