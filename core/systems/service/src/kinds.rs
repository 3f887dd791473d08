//! The message kinds of the load-balanced service, as the page, reports and narration name them.

use quorumscope_engine::model::protocol::About::{Request, View};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::text;

/// The message kinds of the normal case, with one load balancer [10].
pub(super) const PATH: &[&str] = &["request", "dispatch", "result", "answer"];

/// All message kinds, indexed by `Msg::kind`.
pub(super) const KINDS: &[Kind] = &[
    Kind::new(
        text!("request"),
        'R',
        Request,
        "asks the service to do some work",
    )
    .with_article("a request"),
    Kind::new(
        text!("dispatch"),
        'D',
        Request,
        "forwards a request from the load balancer to a server",
    )
    .with_article("a dispatch"),
    Kind::new(
        text!("result"),
        'E',
        Request,
        "returns a server's result to the load balancer",
    )
    .with_article("a result"),
    Kind::new(
        text!("answer"),
        'A',
        Request,
        "returns the result to the client",
    )
    .titled(text!("response"))
    .with_article("a response"),
    Kind::new(
        text!("busy"),
        'B',
        Request,
        "reports that a request will not be served",
    )
    .titled(text!("rejection"))
    .with_article("a rejection"),
    Kind::new(text!("probe"), 'P', View, "tests whether a server is alive")
        .titled(text!("health check"))
        .with_article("a health check"),
    Kind::new(text!("alive"), 'L', View, "shows that its sender is alive")
        .titled(text!("health check reply"))
        .with_article("a health check reply"),
    Kind::new(
        text!("call"),
        'C',
        Request,
        "asks an external provider for data that a request needs",
    )
    .titled(text!("provider call"))
    .with_article("a provider call"),
    Kind::new(
        text!("returned"),
        'T',
        Request,
        "returns the provider's data to the server",
    )
    .titled(text!("provider reply"))
    .with_article("a provider reply"),
    Kind::new(
        text!("share"),
        'S',
        Request,
        "informs another server of a processed request",
    )
    .titled(text!("state update"))
    .with_article("a state update"),
    Kind::new(text!("start"), 'U', View, "boots an additional server")
        .titled(text!("scale-out"))
        .with_article("a scale-out command"),
    Kind::new(
        text!("ready"),
        'Y',
        View,
        "reports that a new server has booted",
    )
    .with_article("a ready message"),
];
