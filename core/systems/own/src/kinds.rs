//! The kinds of message that are declared in advance, in the order in which traces number them. A
//! program's own messages get their kinds from their `type` during the run.

use quorumscope_engine::declare;
use quorumscope_engine::model::protocol::{About, Kind};

declare!(
    /// All kinds.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const ECHO: Kind =
        Kind::new("echo", 'E', About::View, "asks a server to return a value")
            .with_article("“echo”");

    pub(crate) const ECHO_OK: Kind =
        Kind::new("echo_ok", 'e', About::View, "answers a request").with_article("“echo_ok”");
);
