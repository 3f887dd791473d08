//! The message kinds of the load-balanced service, as the page, reports and narration name them.

use crate::stage::{FIRST, ROUTINE, UPDATE};
use quorumscope_engine::drawing::shape;
use quorumscope_engine::drawing::stage::Hue;
use quorumscope_engine::model::protocol::About::{Request, View};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, t, text};

/// The message kinds of the normal case, with one load balancer [10].
pub(super) const PATH: &[&str] = &[REQUEST.name, DISPATCH.name, RESULT.name, ANSWER.name];

declare!(
    /// All message kinds of the service. A request keeps its colour and shape from hop to hop, and
    /// so does its response.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const REQUEST: Kind = Kind::new(
        text!("request"),
        'R',
        Request,
        "asks the service to do some work",
    )
    .with_article("a request")
    .hue(FIRST)
    .shape(shape::DOT);

    pub(crate) const DISPATCH: Kind = Kind::new(
        text!("dispatch"),
        'D',
        Request,
        "forwards a request from the load balancer to a server",
    )
    .with_article("a dispatch")
    .hue(FIRST)
    .shape(shape::DOT)
    .purpose(|_| {
        t!(
            "The client knows only the load balancer, which picks a server for each request. So \
             servers can be added, removed or crash without clients changing the address they use."
        )
        .into()
    });

    pub(crate) const RESULT: Kind = Kind::new(
        text!("result"),
        'E',
        Request,
        "returns a server's result to the load balancer",
    )
    .with_article("a result")
    .hue(FIRST)
    .shape(shape::DIAMOND);

    pub(crate) const ANSWER: Kind = Kind::new(
        text!("answer"),
        'A',
        Request,
        "returns the result to the client",
    )
    .titled(text!("response"))
    .with_article("a response")
    .hue(FIRST)
    .shape(shape::DIAMOND)
    .purpose(|_| {
        t!(
            "Response time is network delay plus queueing delay plus service time. Watch the \
             queueing delay grow when the load exceeds the servers' capacity."
        )
        .into()
    });

    pub(crate) const BUSY: Kind = Kind::new(
        text!("busy"),
        'B',
        Request,
        "reports that a request will not be served",
    )
    .titled(text!("rejection"))
    .with_article("a rejection")
    // A red cross would look like the mark of a failed request.
    .hue(Hue::PURPLE)
    .shape(shape::TRIANGLE_DOWN);

    pub(crate) const PROBE: Kind =
        Kind::new(text!("probe"), 'P', View, "tests whether a server is alive")
            .titled(text!("health check"))
            .with_article("a health check")
            .hue(ROUTINE)
            .shape(shape::PENTAGON);

    pub(crate) const ALIVE: Kind =
        Kind::new(text!("alive"), 'L', View, "shows that its sender is alive")
            .titled(text!("health check reply"))
            .with_article("a health check reply")
            .hue(ROUTINE)
            .shape(shape::STAR);

    pub(crate) const CALL: Kind = Kind::new(
        text!("call"),
        'C',
        Request,
        "asks an external provider for data that a request needs",
    )
    .titled(text!("provider call"))
    .with_article("a provider call")
    .hue(FIRST)
    .shape(shape::DOT);

    pub(crate) const RETURNED: Kind = Kind::new(
        text!("returned"),
        'T',
        Request,
        "returns the provider's data to the server",
    )
    .titled(text!("provider reply"))
    .with_article("a provider reply")
    .hue(FIRST)
    .shape(shape::DIAMOND);

    pub(crate) const SHARE: Kind = Kind::new(
        text!("share"),
        'S',
        Request,
        "informs another server of a processed request",
    )
    .titled(text!("state update"))
    .with_article("a state update")
    .hue(UPDATE)
    .shape(shape::DOT);

    pub(crate) const START: Kind =
        Kind::new(text!("start"), 'U', View, "boots an additional server")
            .titled(text!("scale-out"))
            .with_article("a scale-out command")
            .hue(ROUTINE)
            .shape(shape::TRIANGLE_UP);

    pub(crate) const READY: Kind = Kind::new(
        text!("ready"),
        'Y',
        View,
        "reports that a new server has booted",
    )
    .with_article("a ready message")
    .hue(ROUTINE)
    .shape(shape::HEXAGON);
);
