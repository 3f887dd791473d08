//! The view state stored in a link: panels, narration level and selection.
//!
//! Defaults are omitted, so that the same view gives the same link. Unknown values are ignored.

use super::options::COMPARISON;
use crate::ui::{BottomPanel, Level, Panel, Target};
use crate::view::Ui;
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::trace::MessageId;
use serde_json::{Map, Value, json};

const LEVELS: [(&str, Level); 3] = [
    ("first", Level::Summary),
    ("course", Level::Steps),
    ("paper", Level::Paper),
];
/// The side panels, by the names under which links and the browser store them. These never change,
/// and differ from those of `view=`.
pub(crate) const SIDE_PANELS: [(&str, Panel); Panel::ALL.len()] = [
    ("setup", Panel::Settings),
    ("break", Panel::Faults),
    ("story", Panel::Log),
    ("inspect", Panel::Inspect),
    ("gallery", Panel::Presets),
];
/// The panels below the stage, by their stored names.
pub(crate) const BOTTOM_PANELS: [(&str, BottomPanel); 13] = [
    ("spacetime", BottomPanel::SpaceTime),
    ("ledger", BottomPanel::Table),
    ("hidden", BottomPanel::Hidden),
    ("both", BottomPanel::Both),
    ("path", BottomPanel::Path),
    ("chart-1", BottomPanel::Chart(0)),
    ("chart-2", BottomPanel::Chart(1)),
    ("chart-3", BottomPanel::Chart(2)),
    ("chart-4", BottomPanel::Chart(3)),
    ("chart-5", BottomPanel::Chart(4)),
    ("chart-6", BottomPanel::Chart(5)),
    ("chart-7", BottomPanel::Chart(6)),
    ("chart-8", BottomPanel::Chart(7)),
];

/// Encodes the layout for a link; `None` if it is this scenario's default.
#[must_use]
pub fn encode_panels(ui: &Ui, scenario: &Scenario) -> Option<Value> {
    let mut view = Map::new();
    insert_name(
        &mut view,
        "panel",
        &SIDE_PANELS,
        [ui.side.panel, Panel::Overview],
    );
    insert_name(
        &mut view,
        "level",
        &LEVELS,
        [ui.preferences.level, Level::Summary],
    );
    insert_name(
        &mut view,
        "deck",
        &BOTTOM_PANELS,
        [ui.bottom.panel, BottomPanel::of(scenario)],
    );
    if let Some(node) = ui.selection.viewpoint {
        view.insert("through".into(), node.0.into());
    }
    if let (BottomPanel::Path, Some((client, number))) = (ui.bottom.panel, ui.bottom.request) {
        view.insert("request".into(), json!([client.0, number]));
    }
    if ui.mode.audits {
        let is_pooled = |node: &u16| ui.selection.witnesses >> node & 1 == 1;
        view.insert("audit".into(), (0..64).filter(is_pooled).collect());
    }
    if let Some(variation) = &ui.comparison {
        view.insert("beside".into(), variation.to_string().into());
        if ui.side.panel == Panel::Comparison {
            view.insert("panel".into(), COMPARISON.into());
        }
        if let Some(aligned) = ui.bottom.aligned {
            view.insert("aligned".into(), aligned.into());
        }
    }
    (!view.is_empty()).then(|| view.into())
}

/// What remains of an encoded layout in a link without the open tabs: the runs that are compared.
#[must_use]
pub fn comparison_of(layout: &Value) -> Option<Value> {
    layout.get("beside").map(|it| json!({ "beside": it }))
}

/// Encodes the selection for a link.
#[must_use]
pub fn encode_selection(ui: &Ui) -> Option<Value> {
    Some(match ui.selection.current? {
        Target::Node(node) => json!(["node", node.0]),
        Target::Message(message, to) => json!(["message", message.0, to.0]),
        Target::Cell(node, sequence) => json!(["cell", node.0, sequence]),
        Target::Event(event) => json!(["event", event]),
        Target::Link(from, to) => json!(["link", from.0, to.0]),
    })
}

/// Merges the encoded layout and selection.
#[must_use]
pub fn merge(layout: Option<Value>, selected: Option<Value>) -> Option<Value> {
    let Some(selected) = selected else {
        return layout;
    };
    let mut view = layout.unwrap_or_else(|| json!({}));
    view["selected"] = selected;
    Some(view)
}

/// Inserts the value's name under `key`, unless it is the default.
fn insert_name<T: PartialEq>(
    view: &mut Map<String, Value>,
    key: &str,
    names: &[(&str, T)],
    [value, default]: [T; 2],
) {
    let found = names
        .iter()
        .find(|(_, item)| *item == value && value != default);
    if let Some((name, _)) = found {
        view.insert(key.into(), (*name).into());
    }
}

/// Restores a link's view state, in a run of `nodes` nodes.
pub fn restore(view: &Value, nodes: u16, ui: &mut Ui) {
    set_by_name(&mut ui.side.panel, &SIDE_PANELS, &view["panel"]);
    set_by_name(&mut ui.preferences.level, &LEVELS, &view["level"]);
    set_by_name(&mut ui.bottom.panel, &BOTTOM_PANELS, &view["deck"]);
    let number = view["request"][1]
        .as_u64()
        .and_then(|it| it.try_into().ok());
    ui.bottom.request = node(&view["request"][0], nodes).zip(number);
    ui.selection.viewpoint = node(&view["through"], nodes);
    if let Some(pooled) = view["audit"].as_array() {
        let pooled = pooled.iter().filter_map(|it| node(it, nodes.min(64)));
        ui.selection.witnesses = pooled.fold(0, |all, node| all | 1 << node.0);
        ui.side.panel = Panel::Audit;
    }
    ui.selection.current = target(&view["selected"], nodes);
    ui.comparison = view["beside"].as_str().and_then(|text| text.parse().ok());
    ui.bottom.aligned = view["aligned"].as_bool();
    if view["panel"].as_str() == Some(COMPARISON) {
        ui.side.panel = Panel::Comparison;
    }
}

/// A node by its number, if there is one.
fn node(value: &Value, nodes: u16) -> Option<NodeId> {
    let number = u16::try_from(value.as_u64()?).ok();
    number.filter(|number| *number < nodes).map(NodeId)
}

/// Decodes a link's selection, if it is valid in this run.
fn target(selection: &Value, nodes: u16) -> Option<Target> {
    let number = |index: usize| selection[index].as_u64();
    Some(match selection[0].as_str()? {
        "node" => Target::Node(node(&selection[1], nodes)?),
        "message" => Target::Message(MessageId(number(1)?), node(&selection[2], nodes)?),
        "cell" => Target::Cell(node(&selection[1], nodes)?, number(2)?),
        "event" => Target::Event(number(1)?),
        "link" => Target::Link(node(&selection[1], nodes)?, node(&selection[2], nodes)?),
        _ => return None,
    })
}

fn set_by_name<T: Copy>(field: &mut T, names: &[(&str, T)], value: &Value) {
    let found = names.iter().find(|(name, _)| value.as_str() == Some(name));
    if let Some((_, item)) = found {
        *field = *item;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bottom_panel_names_round_trip() {
        for (name, expected) in BOTTOM_PANELS {
            let mut panel = BottomPanel::Hidden;
            set_by_name(&mut panel, &BOTTOM_PANELS, &json!(name));
            assert_eq!(panel, expected);
        }
        let mut written = Map::new();
        super::insert_name(
            &mut written,
            "deck",
            &BOTTOM_PANELS,
            [BottomPanel::Chart(0); 2],
        );
        assert!(written.is_empty());
        let non_default = [BottomPanel::SpaceTime, BottomPanel::Chart(0)];
        super::insert_name(&mut written, "deck", &BOTTOM_PANELS, non_default);
        assert_eq!(written["deck"], "spacetime");
    }
}
