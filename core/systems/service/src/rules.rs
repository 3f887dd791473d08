//! The named rules of the load-balanced service, as traces and narration cite them.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/service.md`.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::protocol::About::{Request, View};
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

const HAPROXY: &str = "HAProxy configuration manual";
const SRE: &str = "Beyer et al., Site Reliability Engineering, 2016, chapters 20-22";
const TAIL_AT_SCALE: &str = "Dean & Barroso, The tail at scale, CACM 2013";
const NYGARD: &str = "Nygard, Release It!, 2007";
const KUBERNETES: &str = "Kubernetes, Horizontal pod autoscaling";
const TANENBAUM: &str = "Tanenbaum & van Steen, Distributed systems, chapter 1";
const FAILOVER: &str =
    "A simplification: clients fail over themselves, in place of DNS or a virtual IP address";
const GUNTHER: &str = "Gunther, Guerrilla capacity planning, 2007";
const HARCHOL_BALTER: &str =
    "Harchol-Balter, Performance modeling and design of computer systems, 2013";
const BIRRELL: &str = "Birrell & Nelson, Implementing remote procedure calls, TOCS 1984";

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const ASK: &Rule = Rule::new(text!("ask"), Request)
        .description("{Who} sends a request.")
        .source(TANENBAUM)
        .term("Request");

    pub(crate) const CHOOSE: &Rule = Rule::new(text!("choose"), Request)
        .description("{Who} dispatches the request according to its load balancing policy.")
        .source(HARCHOL_BALTER)
        .term("Request dispatch");

    pub(crate) const NOBODY: &Rule = Rule::new(text!("nobody"), Request)
        .description("{Who} has too few healthy servers and rejects the request.")
        .source(HAPROXY)
        .term("Too few healthy servers");

    pub(crate) const LINE_UP: &Rule = Rule::new(text!("line-up"), Request)
        .description("{Who} queues the request until a server is idle.")
        .source(HARCHOL_BALTER)
        .term("Queueing");

    pub(crate) const BUSY: &Rule = Rule::new(text!("busy"), Request)
        .description("{Who} has a full queue and rejects the request (load shedding).")
        .source(SRE)
        .term("Load shedding");

    pub(crate) const TOO_OLD: &Rule = Rule::new(text!("too-old"), Request)
        .description("{Who} rejects a request that exceeded the queue timeout.")
        .source(HAPROXY)
        .term("Queue timeout");

    pub(crate) const WORKED: &Rule = Rule::new(text!("worked"), Request)
        .description("{Who} has processed the request.")
        .source(HARCHOL_BALTER)
        .term("Request processing");

    pub(crate) const TELL_ON: &Rule = Rule::new(text!("tell-on"), Request)
        .description(
            "{Who} relays a state update to all other servers, our model of the coherency cost.",
        )
        .source(GUNTHER)
        .term("Coherency update");

    pub(crate) const CALL: &Rule = Rule::new(text!("call"), Request)
        .description("{Who} calls the external provider and frees its core while it waits.")
        .source(NYGARD)
        .term("Provider call");

    pub(crate) const RETURN: &Rule = Rule::new(text!("return"), Request)
        .description("{Who} replies to a server's call.")
        .source(NYGARD)
        .term("Provider reply");

    pub(crate) const OPEN: &Rule = Rule::new(text!("open"), Request)
        .description(
            "{Who} {who:opens its|open their} circuit breaker: {who:it makes|they make} no calls \
             to the provider for a while.",
        )
        .source(NYGARD)
        .narrated(true)
        .term("Circuit breaker opening")
        .cue(Cue::recovery(
            "{Who} {who:stops|stop} calling the provider: the circuit breaker opens.",
        ));

    pub(crate) const CLOSE: &Rule = Rule::new(text!("close"), Request)
        .description(
            "{Who} {who:closes its|close their} circuit breaker: the trial call succeeded.",
        )
        .source(NYGARD)
        .narrated(true)
        .term("Circuit breaker closing")
        .cue(Cue::recovery(
            "{Who} {who:calls|call} the provider again: the circuit breaker closes.",
        ));

    pub(crate) const FALL_BACK: &Rule = Rule::new(text!("fall-back"), Request)
        .description("{Who} has no reply from a provider and sends a fallback response.")
        .source(NYGARD)
        .term("Graceful degradation")
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for the provider.",
            "{Who} {who:has|have} no reply from the provider, and {who:sends|send} a fallback.",
        ));

    pub(crate) const NO_PROVIDER: &Rule = Rule::new(text!("no-provider"), Request)
        .description("{Who} has no reply from a provider and rejects the request.")
        .source(NYGARD)
        .term("Provider failure")
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for the provider.",
            "{Who} {who:has|have} no reply from the provider, and {who:rejects|reject} the \
             request.",
        ));

    pub(crate) const HEDGE: &Rule = Rule::new(text!("hedge"), Request)
        .description(
            "{Who} has no result yet and sends a hedged request to a second server; unlike in the \
             paper, the slower request is not cancelled.",
        )
        .source(TAIL_AT_SCALE)
        .term("Hedged request")
        .cue(Cue::detection(
            "{Who} {who:has|have} no result yet.",
            "{Who} {who:sends|send} a hedged request to a second server.",
        ));

    pub(crate) const PASS_ON: &Rule = Rule::new(text!("pass-on"), Request)
        .description("{Who} has every result it needs and responds to the client.")
        .source(HAPROXY)
        .term("Response forwarding");

    pub(crate) const PASS_BUSY: &Rule = Rule::new(text!("pass-busy"), Request)
        .description("{Who} forwards the rejection to the client.")
        .source(HAPROXY)
        .term("Rejection forwarding");

    pub(crate) const ACCEPT: &Rule = Rule::new(text!("accept"), Request)
        .description("{Who} accepts the first response and ignores duplicates.")
        .source(SRE)
        .term("Duplicate reply filtering");

    pub(crate) const DEFAULT: &Rule = Rule::new(text!("default"), Request)
        .description("{Who} receives a fallback response.")
        .source(NYGARD)
        .term("Fallback response");

    pub(crate) const AGAIN: &Rule = Rule::new(text!("again"), Request)
        .description("{Who} {who:retries|retry} the request.")
        .source(SRE)
        .narrated(true)
        .term("Client retry")
        .caption(text!("Retry: {who} {who:asks|ask} again."))
        .cue(Cue::detection(
            "{Who} {who:has|have} no reply yet.",
            "{Who} {who:sends its|send their} request again.",
        ));

    pub(crate) const OTHER_DOOR: &Rule = Rule::new(text!("other-door"), Request)
        .description(
            "{Who} {who:times|time} out and {who:fails|fail} over to the other load balancer.",
        )
        .source(FAILOVER)
        .narrated(true)
        .term("Client failover")
        .cue(Cue::detection(
            "{Who} {who:has|have} no reply yet.",
            "Timeout. {Who} {who:tries|try} the other load balancer.",
        ));

    pub(crate) const GIVE_UP: &Rule = Rule::new(text!("give-up"), Request)
        .description("{Who} has no retries left and gives up.")
        .source(SRE)
        .term("Retry limit")
        .cue(
            Cue::detection(
                "{Who} {who:has|have} no reply yet.",
                "{Who} {who:has|have} no reply, and no retries left.",
            )
            .minor(),
        );

    pub(crate) const PROBE: &Rule = Rule::new(text!("probe"), View)
        .description("{Who} sends a health check to every server.")
        .source(HAPROXY)
        .term("Health check");

    pub(crate) const OUT: &Rule = Rule::new(text!("out"), View)
        .description(
            "{Who} takes a server out of rotation: it missed too many health checks in a row.",
        )
        .source(HAPROXY)
        .term("Removal from rotation")
        .caption(text!("Health check: a server leaves the rotation."));

    pub(crate) const IN: &Rule = Rule::new(text!("in"), View)
        .description("{Who} puts a server back into rotation: it passes health checks again.")
        .source(HAPROXY)
        .term("Return to rotation");

    pub(crate) const GROW: &Rule = Rule::new(text!("grow"), View)
        .description(
            "{Who} {who:scales|scale} out: the request rate needs more servers. Unlike in \
             Kubernetes, any number can be added at once.",
        )
        .source(KUBERNETES)
        .narrated(true)
        .term("Scale-out");

    pub(crate) const SHRINK: &Rule = Rule::new(text!("shrink"), View)
        .description(
            "{Who} {who:scales|scale} in: fewer servers were enough throughout the cooldown.",
        )
        .source(KUBERNETES)
        .narrated(true)
        .term("Scale-in");

    pub(crate) const READY: &Rule = Rule::new(text!("ready"), View)
        .description("{Who} has booted and reports that it is ready.")
        .source(KUBERNETES)
        .term("Readiness report");

    pub(crate) const RESEND_REPLY: &Rule = Rule::new(text!("resend-reply"), Request)
        .description(
            "{Who} {who:finds|find} the call in the duplicate table, and {who:replies|reply} \
             without executing it again.",
        )
        .source(BIRRELL)
        .narrated(true)
        .term("Duplicate request filtering");

    pub(crate) const AWAIT_CALL: &Rule = Rule::new(text!("await-call"), Request)
        .description(
            "{Who} {who:finds|find} that the call is still in progress, and {who:lets|let} the \
             retry wait for its result.",
        )
        .source(BIRRELL)
        .narrated(true)
        .term("Call in progress");
);
