//! The tests of the command line, linked as one program: `cargo test --test cli sweep::`.

mod check;
mod commands;
mod compatibility;
mod costs;
mod defaults;
mod describe;
mod failures;
mod figures;
mod input;
#[cfg(unix)]
mod interrupt;
mod lab;
mod lesson;
mod notes;
mod output;
mod programs;
mod run;
mod search;
mod sweep;
mod timeline;
mod variants;
