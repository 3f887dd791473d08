//! The build steps that `cargo xtask` shares with the release tools in `xtask/release/`.
//!
//! Every newcomer compiles this package first. A dependency that only the shipped page needs belongs
//! to the release tools.

pub mod binaryen;
pub mod boot;
pub mod browser;
pub mod costs;
mod imports;
pub mod incremental;
pub mod lab;
mod lessons;
pub mod manual;
pub mod module;
pub mod policy;
pub mod primer;
pub mod project;
pub mod site;
pub mod stamp;
pub mod tools;
pub mod typeface;
pub mod words;
