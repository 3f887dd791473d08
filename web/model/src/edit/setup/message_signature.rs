//! Adds a message's attributes to actions that refer to it by id.

use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::trace::Transit;
use serde_json::{Value, json};

/// Records the message's sender, kind and label in the action, so that it still matches if an
/// earlier edit changes its id.
pub(crate) fn add_message_signature(
    action: &mut Value,
    transits: impl IntoIterator<Item = Transit>,
    kinds: &[Kind],
) {
    let (Some(message), Some(to)) = (action["message"].as_u64(), action["to"].as_u64()) else {
        return;
    };
    // The action has its signature already.
    if action.get("from").is_some() {
        return;
    }
    let mut transits = transits.into_iter();
    let Some(transit) = transits
        .find(|candidate| candidate.message.0 == message && u64::from(candidate.to.0) == to)
    else {
        return;
    };
    action["from"] = json!(transit.from);
    action["view"] = json!(transit.label.view);
    action["sequence"] = json!(transit.label.sequence);
    if let Some(kind) = kinds.get(usize::from(transit.kind)) {
        action["kinds"] = json!([kind.name]);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::edit::setup::parse_actions;
    use quorumscope_engine::base::time::{Span, Time};
    use quorumscope_engine::scenario::Scenario;
    use quorumscope_session::session::Session;

    #[test]
    fn signature_matches_the_message_in_flight() {
        let mut session = Session::open(&Scenario::default());
        session.seek(Time(100_000));
        session.continue_move(&mut || true);
        let present = session.present(Span::ZERO);
        let transit = present.flights[0].transit;
        let all = || present.flights.iter().map(|flight| flight.transit);
        let mut action =
            json!({ "do": "tamper", "message": transit.message, "to": transit.to, "how": "drop" });
        add_message_signature(&mut action, all(), present.kinds);
        assert_eq!(action["from"], json!(transit.from));
        assert_eq!(action["sequence"], json!(transit.label.sequence));
        assert!(parse_actions(&[action], &Scenario::default()).is_ok());
        let mut crash = json!({ "do": "crash", "node": 2 });
        add_message_signature(&mut crash, all(), present.kinds);
        assert_eq!(crash, json!({ "do": "crash", "node": 2 }));
    }
}
