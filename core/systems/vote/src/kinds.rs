//! The message kinds of the vote: REPORT and PROPOSE, one kind for each value.

use crate::spec;
use quorumscope_engine::drawing::stage::Hue;
use quorumscope_engine::model::protocol::About::View;
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, t, text};

/// The message kinds of the normal case.
pub(super) const PATH: &[&str] = &[REPORT_0.name, REPORT_1.name, PROPOSE_1.name];

declare!(
    /// All kinds. A value has one colour in reports, in proposals and in the chart.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const REPORT_0: Kind = Kind::new(
        text!("report-0"),
        '0',
        View,
        "says that the sender's current value is 0",
    )
    .titled(text!("REPORT(0)"))
    .with_article("a REPORT(0)")
    .hue(Hue::BLUE)
    .caption(REPORT_CAPTION)
    .reason(REPORT_REASON);

    pub(crate) const REPORT_1: Kind = Kind::new(
        text!("report-1"),
        '1',
        View,
        "says that the sender's current value is 1",
    )
    .titled(text!("REPORT(1)"))
    .with_article("a REPORT(1)")
    .hue(Hue::ORANGE)
    .caption(REPORT_CAPTION)
    .reason(REPORT_REASON);

    pub(crate) const PROPOSE_0: Kind = Kind::new(
        text!("propose-0"),
        'O',
        View,
        "says that a majority reported 0",
    )
    .titled(text!("PROPOSE(0)"))
    .with_article("a PROPOSE(0)")
    .hue(Hue::BLUE)
    .caption(PROPOSE_CAPTION)
    .reason(PROPOSE_REASON);

    pub(crate) const PROPOSE_1: Kind = Kind::new(
        text!("propose-1"),
        'I',
        View,
        "says that a majority reported 1",
    )
    .titled(text!("PROPOSE(1)"))
    .with_article("a PROPOSE(1)")
    .hue(Hue::ORANGE)
    .caption(PROPOSE_CAPTION)
    .reason(PROPOSE_REASON)
    .purpose(|scenario| {
        let settings = spec::settings(&scenario.settings, &scenario.membership);
        let n = u32::from(scenario.membership.total());
        t!(
            "Each process waits for only {some} of {all} reports, because the rest may have \
             crashed. Processes can therefore see different reports, so a second phase asks \
             whether any saw a majority.",
            some = n - settings.f,
            all = n
        )
    });

    pub(crate) const PROPOSE_NONE: Kind = Kind::new(
        text!("propose-none"),
        '?',
        View,
        "says that it saw no majority",
    )
    .titled(text!("PROPOSE(?)"))
    .with_article("a PROPOSE(?)")
    .hue(Hue::SLATE)
    .caption(PROPOSE_CAPTION)
    .reason(PROPOSE_REASON);
);

const REPORT_CAPTION: &str = text!("the processes exchange their values in round {round}.");
const REPORT_REASON: &str = text!("Each must find out whether one value has a majority.");
const PROPOSE_CAPTION: &str = text!("each says whether it saw a majority.");
const PROPOSE_REASON: &str =
    text!("They must compare again, because each may have heard different reports.");
