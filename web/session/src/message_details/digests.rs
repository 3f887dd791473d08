//! Replaces the digests in a message's contents with the requests that they stand for, since a hash
//! tells a reader nothing.

use quorumscope_engine::model::protocol::value_name;
use quorumscope_engine::trace::event_log::EventLog;
use serde_json::Value;

/// The number of hexadecimal digits in a digest. The first `SHOWN_DIGITS` of them are enough to
/// tell two digests apart.
const DIGITS: usize = 16;
const SHOWN_DIGITS: usize = 6;

fn digest(value: &Value) -> Option<u64> {
    let text = value.as_str().filter(|text| text.len() == DIGITS)?;
    u64::from_str_radix(text, 16).ok()
}

/// Returns the contents with requests in place of their digests.
///
/// Any other digest is shortened if it is part of the message itself, as in a CHECKPOINT, and is
/// removed if it is in a certificate inside the message.
pub(super) fn fold(contents: &Value, log: &EventLog) -> Value {
    let mut folded = contents.clone();
    fold_in(&mut folded, log, true);
    folded
}

/// Replaces the digests in `value` and everything inside it. `is_outermost` says whether `value` is
/// the message itself.
fn fold_in(value: &mut Value, log: &EventLog, is_outermost: bool) {
    let fields = match value {
        Value::Object(fields) => fields,
        Value::Array(parts) => {
            return parts.iter_mut().for_each(|part| fold_in(part, log, false));
        }
        _ => return,
    };
    // A digest whose requests are known adds a field `value` that names them.
    let batch = (fields.get("digest").and_then(digest)).and_then(|digest| log.value(digest));
    if let Some(batch) = batch {
        fields.entry("value").or_insert(value_name(batch).into());
    }
    let is_named = fields.contains_key("value");
    fields.retain(|name, field| {
        let Some(digest) = digest(field) else {
            fold_in(field, log, false);
            return true;
        };
        *field = format!("{}…", &format!("{digest:016x}")[..SHOWN_DIGITS]).into();
        is_outermost && !(is_named && name == "digest")
    });
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::world::open;
    use quorumscope_systems::presets;
    use serde_json::json;

    /// Returns the first message of a kind in a run with a view change, before and after folding.
    fn first(kind: &str) -> (Value, Value) {
        let mut world = open(&presets::find("hidden-certificate").unwrap().scenario());
        world.record(true);
        loop {
            assert!(world.step(), "{kind}");
            let mut found = None;
            world.in_flight(&mut |flight| {
                if world.kinds()[usize::from(flight.transit.kind)].name == kind {
                    found = world.contents(flight.transit.message);
                }
            });
            if let Some(contents) = found {
                let folded = fold(&contents, world.event_log());
                return (contents, folded);
            }
        }
    }

    #[test]
    fn a_vote_names_its_request() {
        let (contents, folded) = first("prepare");
        assert!(digest(&contents["digest"]).is_some() && contents.get("value").is_none());
        assert_eq!(folded["value"], first("pre-prepare").0["value"]);
        assert_eq!(folded.get("digest"), None);
    }

    #[test]
    fn the_certificates_of_a_new_view_have_no_digests() {
        let (contents, folded) = first("new-view");
        let request = &contents["proposals"][0]["value"];
        assert_eq!(
            folded["proposals"],
            json!([{ "sequence": 1, "value": request }])
        );
        let text = folded.to_string();
        assert!(!text.contains("digest") && !text.contains('…'), "{text}");
    }

    #[test]
    fn a_digest_that_names_nothing_is_shortened() {
        let world = open(&presets::find("normal-case").unwrap().scenario());
        let vote = json!({ "digest": "591e1980a6f798e9", "operation": "sixteen letters!" });
        assert_eq!(
            fold(&vote, world.event_log()),
            json!({ "digest": "591e19…", "operation": "sixteen letters!" })
        );
    }
}
