//! Converts a `LinkView` to and from the JSON object that a link packs with its run.
//!
//! Shared links must keep working, so the keys and names in this file never change, even where the
//! code now uses other words. Unknown values are ignored when a link is read.

use super::{LinkView, Tabs, zoom};
use crate::ui::{BottomPanel, Panel, RestPoint};
use crate::view::ReasonMode;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::MessageId;
use quorumscope_explain::narrator::Level;
use quorumscope_export::link::{LinkExtras, decode, find_in, fragment};
use quorumscope_scene::spacetime::Window;
use quorumscope_session::target::Target;
use quorumscope_systems::bound_map::Cost;
use serde_json::{Map, Value, json};

const LEVELS: [(&str, Level); 3] = [
    ("first", Level::Summary),
    ("course", Level::Steps),
    ("paper", Level::Paper),
];
const REASONS: [(&str, ReasonMode); 2] = [
    ("open", ReasonMode::Asked),
    ("closed", ReasonMode::Dismissed),
];
/// An upper bound on the length of any run, in microseconds.
const MAX_MICROS: u64 = 1 << 50;

impl LinkView {
    /// Returns the fragment `run` with this view packed into it.
    pub(crate) fn fragment(&self, run: &str) -> Result<String, Problem> {
        let (scenario, mut extras) = decode(find_in(run).unwrap_or_default())?;
        let mut view = match extras.view {
            Some(Value::Object(existing)) => existing,
            _ => Map::new(),
        };
        view.extend(self.pack());
        extras.view = (!view.is_empty()).then(|| view.into());
        extras.moment = self.moment;
        fragment(&scenario, &extras)
    }

    /// Converts the view to a JSON object, omitting everything that has its default value.
    pub(super) fn pack(&self) -> Map<String, Value> {
        let tabs = self.tabs;
        let mut view = Map::new();
        let mut put = |key: &str, value: Option<Value>| {
            if let Some(value) = value {
                view.insert(key.into(), value);
            }
        };
        let node_list = |mask: u64| (0..64u16).filter(|node| mask >> node & 1 == 1).collect();
        // A zoom is `[span, left edge]`. The left edge is null if the window follows the playhead.
        let zoom_value = |window: Window| {
            json!([
                window.span as u64,
                (!window.follow).then_some(window.from as u64)
            ])
        };
        // A rest is the index of its script action, or `true` if it has none.
        let rest_value = |rest_value: RestPoint| rest_value.action.map_or(true.into(), Value::from);
        put("panel", tabs.side.and_then(Panel::code).map(Value::from));
        put("level", name(&LEVELS, tabs.level));
        put(
            "deck",
            tabs.bottom.and_then(BottomPanel::code).map(Value::from),
        );
        put(
            "through",
            tabs.viewpoint.map(|viewpoint| viewpoint.0.into()),
        );
        put(
            "request",
            tabs.request.map(|request| json!([request.0.0, request.1])),
        );
        put("failing", tabs.failing.map(|node| node.0.into()));
        put("cost", tabs.cost.map(|cost| cost.name().into()));
        put("audit", tabs.witnesses.map(node_list));
        put(
            "beside",
            self.comparison
                .as_ref()
                .map(|comparison| comparison.to_string().into()),
        );
        put("aligned", tabs.aligned.map(Value::from));
        put("selected", self.selected.map(selection));
        put("reason", name(&REASONS, Some(tabs.reason)));
        put("zoom", tabs.zoom.map(zoom_value));
        put("timestamps", tabs.timestamps.map(Value::from));
        put("event", self.event.map(Value::from));
        put("rest", self.rest.map(rest_value));
        put("plays", self.plays.then_some(true.into()));
        put("rate", self.rate.map(Value::from));
        put("sweep", self.sweep.clone());
        put("case", self.case.map(Value::from));
        view
    }

    /// Reads the view that a link to `scenario` has packed. Packed values take precedence over
    /// those from the query.
    pub(in crate::address) fn unpack(&mut self, extras: &LinkExtras, scenario: &Scenario) {
        if extras.moment.is_some() {
            (self.moment, self.event, self.rest) = (extras.moment, None, None);
        }
        let Some(view) = &extras.view else {
            return;
        };
        let request_number = view["request"][1]
            .as_u64()
            .and_then(|request_number| request_number.try_into().ok());
        let micros = |index: usize| Some(view["zoom"][index].as_u64()?.min(MAX_MICROS) as f64);
        self.tabs = Tabs {
            side: view["panel"].as_str().and_then(Panel::from_code),
            bottom: view["deck"].as_str().and_then(BottomPanel::from_code),
            reason: named(&REASONS, &view["reason"]).unwrap_or_default(),
            zoom: micros(0).map(|span| zoom(span, micros(1))),
            timestamps: view["timestamps"].as_bool(),
            aligned: view["aligned"].as_bool(),
            request: node(&view["request"][0]).zip(request_number),
            failing: node(&view["failing"]),
            cost: (view["cost"].as_str().and_then(Cost::named)).or(self.tabs.cost),
            level: named(&LEVELS, &view["level"]),
            viewpoint: node(&view["through"]),
            witnesses: view["audit"].as_array().map(|pooled| {
                let pooled = pooled
                    .iter()
                    .filter_map(node)
                    .filter(|node| node.0 < scenario.total_nodes().min(64));
                pooled.fold(0, |mask, node| mask | 1 << node.0)
            }),
        };
        // Accept only an index that exists in the script.
        let action =
            (0..scenario.script.len()).find(|index| view["rest"].as_u64() == Some(*index as u64));
        if action.is_some() || view["rest"].as_bool() == Some(true) {
            self.rest = Some(RestPoint { action });
        }
        self.event = view["event"].as_u64().or(self.event);
        self.plays = view["plays"].as_bool() == Some(true);
        self.selected = target(&view["selected"]);
        self.comparison = view["beside"].as_str().and_then(|text| text.parse().ok());
        self.sweep = view.get("sweep").filter(|view| view.is_object()).cloned();
        (self.rate, self.case) = (view["rate"].as_f64(), view["case"].as_u64());
    }
}

fn name<T: Copy + PartialEq>(names: &[(&str, T)], value: Option<T>) -> Option<Value> {
    Some(names.iter().find(|name| Some(name.1) == value)?.0.into())
}

fn named<T: Copy>(names: &[(&str, T)], name: &Value) -> Option<T> {
    Some(names.iter().find(|entry| name.as_str() == Some(entry.0))?.1)
}

/// Encodes a selection as an array of its kind and its ids.
fn selection(target: Target) -> Value {
    match target {
        Target::Node(node) => json!(["node", node.0]),
        Target::Message(message, to) => json!(["message", message.0, to.0]),
        Target::Cell(node, sequence) => json!(["cell", node.0, sequence]),
        Target::Event(event) => json!(["event", event]),
        Target::Link(from, to) => json!(["link", from.0, to.0]),
    }
}

fn node(value: &Value) -> Option<NodeId> {
    value.as_u64()?.try_into().ok().map(NodeId)
}

/// Decodes an array written by `selection`. Returns `None` if the array is malformed.
fn target(selection: &Value) -> Option<Target> {
    let number = |index: usize| selection[index].as_u64();
    Some(match selection[0].as_str()? {
        "node" => Target::Node(node(&selection[1])?),
        "message" => Target::Message(MessageId(number(1)?), node(&selection[2])?),
        "cell" => Target::Cell(node(&selection[1])?, number(2)?),
        "event" => Target::Event(number(1)?),
        "link" => Target::Link(node(&selection[1])?, node(&selection[2])?),
        _ => return None,
    })
}
