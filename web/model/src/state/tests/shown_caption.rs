//! Tests which text stands below the stage: an opening, a line with its title, an activity or a
//! reason.

use super::*;
use crate::action::Navigation;
use crate::edit::by_hand::Intervention;
use crate::view::caption::{CaptionKind, ShownCaption, choose};
use quorumscope_engine::model::protocol::NodeId;

fn shown(page: &Page) -> ShownCaption {
    choose(&page.state.view)
}

/// Returns a page whose primary has crashed before the first request.
fn crashed(query: &str) -> Page {
    let mut page = Page::open(query);
    page.finish(Change::ByHand(Intervention::Toggle(Some(NodeId(0)))));
    page
}

fn paused_at(page: &mut Page, ms: u64) -> ShownCaption {
    page.finish(Navigation::PauseAt(Time(ms * 1000)));
    shown(page)
}

#[test]
fn the_page_opens_with_an_invitation_and_a_frame_with_its_question() {
    let invitation = ShownCaption {
        text: "Press play: a client is about to send a request.".into(),
        ..ShownCaption::default()
    };
    assert_eq!(shown(&Page::open("?latency=40&autoplay=0")), invitation);
    let framed = shown(&Page::open("?latency=40&embed=1"));
    assert!(framed.text.ends_with('?'), "{framed:?}");
}

#[test]
fn a_beat_has_its_title_apart_from_its_text() {
    let mut page = crashed("?latency=40&autoplay=0");
    let caption = paused_at(&mut page, 300);
    assert_eq!(caption.title, Some("Wait"));
    assert_eq!(
        caption.text,
        "The client has no reply: it has sent m1 to the crashed primary."
    );
    assert_eq!(caption.effect, None);
}

#[test]
fn beside_another_system_the_caption_names_its_own() {
    let mut page = Page::open("?latency=40&autoplay=0&beside=hotstuff");
    let caption = paused_at(&mut page, 50);
    assert!(caption.text.starts_with("pBFT: "), "{caption:?}");
    assert_eq!(
        (caption.title, caption.when.as_deref()),
        (None, Some("40 ms"))
    );
}

#[test]
fn a_line_that_is_long_past_gives_way_to_what_is_under_way() {
    let mut page = Page::open("?protocol=raft&latency=1&autoplay=0");
    let mut captions = (200..400).step_by(7).map(|ms| {
        let caption = paused_at(&mut page, ms);
        (caption, page.state.view.caption.clone())
    });
    let found = captions.find(|(caption, line)| line.is_some() && caption.when.is_none());
    let (caption, line) = found.unwrap();
    assert_ne!(caption.text, line.unwrap().text);
    assert!(caption.text.contains("time"), "{caption:?}");
}

#[test]
fn above_sliders_a_violation_has_its_reason_and_offers_the_rest() {
    let query =
        "?latency=40&f=2&behaviour=two-faced&autoplay=1&motion=0&embed=1&view=stage,overview";
    let mut page = Page::open(query);
    page.finish(Navigation::End);
    let caption = shown(&page);
    let outcome = &page.state.view.explanation.as_ref().unwrap().outcome;
    assert_eq!(caption.kind, CaptionKind::ReasonAboveSliders);
    assert_eq!(caption.text, outcome.main_sentence());
    assert!(caption.is_violation && caption.offers_reason, "{caption:?}");
}
