//! Iframe resize requests, in three common formats.

use serde_json::{Value, json};

/// The resize messages. JSON strings are posted as strings, and objects as objects.
#[must_use]
pub fn messages(src: &str, width: u32, height: u32) -> [Value; 3] {
    let embedly = json!({ "context": "iframe.resize", "src": src, "height": height });
    [
        Value::String(embedly.to_string()),
        json!({ "type": "iframe-resized", "width": width, "height": height }),
        json!({ "subject": "lti.frameResize", "height": height }),
    ]
}
