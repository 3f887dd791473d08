//! Builds the messages that ask a host page to resize the iframe, in three common formats.

use serde_json::{Value, json};

/// Returns the resize request in each format. A JSON string must be posted as a string, and an
/// object as an object.
#[must_use]
pub fn messages(src: &str, width: u32, height: u32) -> [Value; 3] {
    let embedly = json!({ "context": "iframe.resize", "src": src, "height": height });
    [
        Value::String(embedly.to_string()),
        json!({ "type": "iframe-resized", "width": width, "height": height }),
        json!({ "subject": "lti.frameResize", "height": height }),
    ]
}
