//! Tests that a host message is either parsed into a typed call, or has no effect.

use super::calls::{Call, CallError, response};
use super::*;
use crate::embed::notifications::Topic;
use crate::ui::Part;
use quorumscope_engine::base::time::Time;
use quorumscope_session::step::{StepDirection, StepUnit};
use serde_json::{Value, json};

fn parse_native(message: &Value) -> calls::NativeMessage {
    match read(&message.to_string()) {
        Some(HostMessage::Native(parsed)) => parsed,
        other => panic!("{other:?}"),
    }
}

fn call(method: &str, params: &Value) -> Result<Call, CallError> {
    parse_native(
        &json!({ "context": "quorumscope", "v": 1, "id": 1, "method": method, "params": params }),
    )
    .call
}

fn error_of(method: &str, params: &Value) -> (&'static str, String) {
    let error = call(method, params).unwrap_err();
    (error.code, error.problem.path.clone())
}

fn parse_player(method: &str, value: &Value) -> player::PlayerJsMessage {
    let message = json!({ "context": "player.js", "version": "0.0.11", "method": method, "value": value, "listener": "a" });
    match read(&message.to_string()) {
        Some(HostMessage::Player(parsed)) => parsed,
        other => panic!("{other:?}"),
    }
}

#[test]
fn every_method_parses() {
    let table = [
        ("getScenario", json!({}), Call::GetScenario),
        ("getState", json!({}), Call::GetState),
        (
            "step",
            json!({}),
            Call::Step(StepUnit::Event, StepDirection::Forward, 1),
        ),
        (
            "step",
            json!({ "unit": "phase", "count": -3 }),
            Call::Step(StepUnit::Phase, StepDirection::Back, 3),
        ),
        ("reset", json!({}), Call::Reset),
        ("play", json!({}), Call::Play(true)),
        ("pause", json!({}), Call::Play(false)),
        ("seek", json!({ "ms": 12.5 }), Call::Seek(Time(12_500))),
        ("screenshot", json!({}), Call::Screenshot),
        (
            "subscribe",
            json!({ "events": ["decision"] }),
            Call::Subscribe(vec![Topic::Decision]),
        ),
    ];
    for (method, params, expected) in table {
        assert_eq!(call(method, &params), Ok(expected));
    }
    let loads = [
        json!({ "scenario": { "nodes": 7 } }),
        json!({ "link": "https://a.example/?n=7" }),
    ];
    for params in loads {
        assert!(
            matches!(call("loadScenario", &params), Ok(Call::Load(scenario)) if scenario.servers() == 7)
        );
    }
    let crash = json!({ "do": "crash", "node": 1 });
    let inject = call("inject", &json!({ "action": crash }));
    assert_eq!(inject, Ok(Call::Inject(crash)));
    assert!(matches!(
        call("getMetrics", &json!({ "to_ms": 100 })),
        Ok(Call::GetMetrics(_))
    ));
    for &format in quorumscope_export::NAMES {
        let call = call("exportTrace", &json!({ "format": format })).unwrap();
        assert!(matches!(call, Call::Export(expected, _) if expected == format));
    }
}

#[test]
fn a_bad_call_is_refused_with_code_and_path() {
    let table = [
        ("fly", json!({}), ("unknown-method", "method")),
        (
            "step",
            json!({ "count": "many" }),
            ("bad-params", "params.count"),
        ),
        (
            "step",
            json!({ "count": 1_000_000 }),
            ("bad-params", "params.count"),
        ),
        (
            "step",
            json!({ "speed": 1 }),
            ("bad-params", "params.speed"),
        ),
        ("step", json!([]), ("bad-params", "params")),
        ("seek", json!({}), ("bad-params", "params.ms")),
        ("seek", json!({ "ms": -1 }), ("bad-params", "params.ms")),
        ("inject", json!({}), ("bad-params", "params.action")),
        (
            "inject",
            json!({ "action": {}, "order": {} }),
            ("bad-params", "params.order"),
        ),
        (
            "inject",
            json!({ "action": 7 }),
            ("bad-params", "params.action"),
        ),
        (
            "loadScenario",
            json!({ "scenario": { "nodes": 0 } }),
            ("bad-params", "params.scenario.nodes"),
        ),
        (
            "loadScenario",
            json!({ "link": "#s=9.abc" }),
            ("bad-params", "link"),
        ),
        (
            "exportTrace",
            json!({ "format": "gif" }),
            ("bad-params", "params.format"),
        ),
        (
            "subscribe",
            json!({ "events": ["weather"] }),
            ("bad-params", "params.events[0]"),
        ),
    ];
    for (method, params, (code, path)) in table {
        assert_eq!(error_of(method, &params), (code, path.to_owned()));
    }
}

#[test]
fn malformed_messages_get_an_error_and_foreign_ones_nothing() {
    for message in [
        json!({ "context": "quorumscope" }),
        json!({ "context": "quorumscope", "v": 2, "method": "getState" }),
        json!({ "context": "quorumscope", "v": 1, "method": 5 }),
        json!({ "context": "quorumscope", "v": 1, "method": "getState", "extra": true }),
    ] {
        assert!(parse_native(&message).call.is_err(), "{message}");
    }
    for text in [
        "",
        "quorumscope",
        "[\"quorumscope\"]",
        "{\"context\":\"other\",\"about\":\"quorumscope\"}",
        "{\"context\":\"player.js\"}",
        "{\"context\":\"player.js\",\"method\":{}}",
        "{\"type\":\"webpackOk\"}",
    ] {
        assert_eq!(read(text), None, "{text}");
    }
    let deep = format!(
        "{{\"context\":\"quorumscope\",\"id\":{}",
        "[".repeat(100_000)
    );
    // A malformed message whose `context` field is "quorumscope" gets an error response.
    for text in ["{\"context\":\"quorumscope\"", &deep] {
        let answered =
            matches!(read(text), Some(HostMessage::Native(parsed)) if parsed.call.is_err());
        assert!(answered, "{}", &text[..24]);
    }
}

#[test]
fn response_echoes_a_valid_request_id() {
    let id = |id: Value| {
        parse_native(&json!({ "context": "quorumscope", "v": 1, "id": id, "method": "reset" })).id
    };
    assert_eq!(id(json!(7)), json!(7));
    assert_eq!(id(json!("a")), json!("a"));
    assert_eq!(id(json!("a".repeat(1000))), Value::Null);
    assert_eq!(id(json!({ "deep": [] })), Value::Null);
    assert_eq!(
        response(&json!(7), Ok(json!(true))),
        json!({ "context": "quorumscope", "v": 1, "id": 7, "result": true })
    );
    let call_error = call("fly", &json!({})).unwrap_err();
    let error = response(&json!(7), Err(call_error));
    assert_eq!(error["error"]["code"], "unknown-method");
    assert!(error.get("result").is_none());
}

#[test]
fn player_js_calls_parse() {
    assert_eq!(
        parse_player("setCurrentTime", &json!(1.5)).call,
        player::PlayerJsCall::SetCurrentTime(Time(1_500_000))
    );
    assert_eq!(
        parse_player("addEventListener", &json!("ended")).call,
        player::PlayerJsCall::Listen("ended")
    );
    assert_eq!(
        parse_player("play", &Value::Null).listener.as_deref(),
        Some("a")
    );
    for (method, value) in [
        ("setCurrentTime", json!(-1)),
        ("setCurrentTime", json!("soon")),
        ("setVolume", json!(50)),
        ("addEventListener", json!("weather")),
        ("setLoop", json!(1)),
    ] {
        assert_eq!(
            parse_player(method, &value).call,
            player::PlayerJsCall::Unknown,
            "{method}"
        );
    }
    for method in player::METHODS {
        let values = [Value::Null, json!(0), json!(true), json!("play")];
        assert!(
            values
                .into_iter()
                .any(|value| parse_player(method, &value).call != player::PlayerJsCall::Unknown),
            "{method}"
        );
    }
}

#[test]
fn height_is_reported_in_three_formats() {
    let [embedly, plain, canvas] = height::messages("https://a.example/", 640, 417);
    let embedly: Value = serde_json::from_str(embedly.as_str().unwrap()).unwrap();
    assert_eq!(
        embedly,
        json!({ "context": "iframe.resize", "src": "https://a.example/", "height": 417 })
    );
    assert_eq!(
        plain,
        json!({ "type": "iframe-resized", "width": 640, "height": 417 })
    );
    assert_eq!(
        canvas,
        json!({ "subject": "lti.frameResize", "height": 417 })
    );
}

#[test]
fn docs_list_every_method_parameter_event_and_part() {
    let page = include_str!("../../../../docs/reference/embedding.md");
    let methods = calls::METHODS.iter().map(|(name, ..)| *name);
    let parameters = calls::METHODS.iter().flat_map(|(_, names, _)| *names);
    let events = Topic::ALL.iter().map(|(name, _)| *name);
    let names = methods.chain(parameters.copied()).chain(events);
    let names = names.chain(Part::all().into_iter().map(Part::name));
    for name in names.chain(player::METHODS).chain(player::EVENTS) {
        assert!(page.contains(&format!("`{name}`")), "{name}");
    }
}

#[test]
fn oversized_or_deeply_nested_message_gets_an_error() {
    let long = json!({ "link": "x".repeat(1_000_001) });
    let deep = format!("{}{}", "[".repeat(500), "]".repeat(500));
    let start = r#"{"context":"quorumscope","v":1,"id":"left","method":"inject","params":"#;
    let oversized = json!({ "context": "quorumscope", "v": 1, "id": "left", "params": long });
    for text in [oversized.to_string(), format!("{start}{deep}}}")] {
        let Some(HostMessage::Native(parsed)) = read(&text) else {
            panic!("no answer")
        };
        assert_eq!(parsed.id, "left");
        assert_eq!(parsed.call.unwrap_err().code, "bad-message");
    }
    assert_eq!(read("not ours: quorumscope"), None);
}
