//! Builds the field that chooses how far apart the nodes are. Spreading them over regions leads to
//! the world map.

use super::edit;
use crate::widgets::{ChoiceProps, PageContext};
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::edit::setup::Field;
use quorumscope_model::edit::setup::regions::{SPREADS, spread_of, with_spread};
use yew::prelude::*;

/// Returns the dropdown of distances. If the scenario has regions of its own, they are one more
/// entry.
pub(crate) fn distance(context: &PageContext) -> ChoiceProps {
    let id = "distance";
    let chosen = spread_of(&context.view.scenario);
    let titles = SPREADS.iter().map(|spread| t(spread.0));
    let titles = titles.chain(chosen.is_none().then(|| t!("Other regions")));
    let options = titles.enumerate();
    let options = options.map(|(index, title)| (AttrValue::from(index.to_string()), title.into()));
    let setting = Field::Latency.name(context.view.scenario.spec);
    let change = edit(context, setting, |scenario, index: &String| {
        let spread = index
            .parse()
            .ok()
            .and_then(|number: usize| SPREADS.get(number));
        spread.map_or_else(|| scenario.clone(), |spread| with_spread(scenario, *spread))
    });
    yew::props!(ChoiceProps {
        id,
        label: t!("Distance"),
        options: options.collect::<std::rc::Rc<[_]>>(),
        value: chosen.unwrap_or(SPREADS.len()).to_string(),
        change,
        leave: context.on(UiAction::LeaveField)
    })
}
