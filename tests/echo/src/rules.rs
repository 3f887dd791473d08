//! Declares Echo's rules, by the names under which traces cite them.

use quorumscope_core::engine::model::protocol::{About, Rule};

pub(crate) const ALL: &[&Rule] = &[ASK, ECHO, ACCEPT];

pub(crate) const ASK: &Rule = &Rule::new("ask", About::Request)
    .description("{Who} sends its request to a server, and to the next one after a timeout.")
    .source("Echo");

pub(crate) const ECHO: &Rule = &Rule::new("echo", About::Request)
    .description("{Who} returns the value that it received.")
    .source("RFC 862");

pub(crate) const ACCEPT: &Rule = &Rule::new("accept", About::Request)
    .description("{Who} accepts the first echo that it receives.")
    .source("Echo");
