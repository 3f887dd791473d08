//! The buttons with which the user chooses what a Byzantine node sends to each recipient.
//!
//! The node's message is held back, with one copy for each recipient. Each copy is a button that
//! cycles through the possible contents. The buttons lie on the links of the stage if there is
//! room, and are repeated in a row for the keyboard.

use crate::widgets::PageContext;
use crate::widgets::tell::content_button;
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::ui::Part;
use quorumscope_model::view::View;
use quorumscope_scene::geometry::Rect;
use quorumscope_scene::node_button::on_links;
use quorumscope_scene::text::hundredths;
use quorumscope_session::intercepted::first;
use yew::prelude::*;

/// The room for a button, in CSS pixels at the default text size.
const BUTTON: (f32, f32) = (92.0, 48.0);

/// Returns the content that is chosen for each recipient. At first, that is the genuine message.
pub(super) fn chosen(view: &View) -> Vec<&'static str> {
    let pending = first(view.pending_choices());
    let id = pending.first().map(|held| held.transit.message);
    // Another run may hold a message with the same number, so check that the stored choices fit
    // this message.
    let fits = |choices: &[&'static str]| {
        let mut pairs = pending.iter().zip(choices);
        choices.len() == pending.len() && pairs.all(|(held, choice)| held.choices.contains(choice))
    };
    match &view.ui.tools.chosen_contents {
        Some((message_id, choices)) if Some(*message_id) == id && fits(choices) => choices.clone(),
        _ => vec!["genuine"; pending.len()],
    }
}

/// Returns each recipient's short name and button. A click on the button moves to the next choice.
fn buttons(context: &PageContext) -> Vec<(String, Html)> {
    let view = &context.view;
    let pending = first(view.pending_choices());
    let chosen = chosen(view);
    let button = |index: usize| {
        let held = &pending[index];
        let current = chosen[index];
        let mut next = chosen.clone();
        // A click moves to the following choice, and from the last choice back to the first.
        let mut following = held
            .choices
            .iter()
            .skip_while(|choice| **choice != current)
            .skip(1);
        next[index] = following
            .next()
            .or(held.choices.first())
            .copied()
            .unwrap_or(current);
        let class = match current {
            "genuine" => "genuine",
            "withhold" => "withheld",
            _ => "forged",
        };
        let onclick = context.on(UiAction::ChooseContents((pending[0].transit.message, next)));
        let to = held.transit.to;
        let content = view.scenario.spec.title_of(current).unwrap_or(current);
        let button = content_button(&view.name(to), t(content), class.into(), onclick);
        (view.present.membership.short(to), button)
    };
    (0..pending.len()).map(button).collect()
}

/// Returns the position of each button on the stage, or `None` if the stage has no room for them.
fn places(view: &View) -> Option<Vec<Rect>> {
    let pending = first(view.pending_choices());
    let from = pending.first()?.transit.from;
    let to: Vec<_> = pending.iter().map(|held| held.transit.to).collect();
    // The buttons grow with the text, so their size is converted to scene units.
    let zoom = view.ui.viewport.scale / view.ui.viewport.text_scale;
    let size = (BUTTON.0 / zoom, BUTTON.1 / zoom);
    on_links(from, &to, size, &view.layout())
        .filter(|_| !view.ui.mode.hidden.contains(&Part::Stage))
}

/// Renders the buttons on the stage, for the pointer. The keyboard and screen readers use
/// [`in_row`].
pub(super) fn on_stage(context: &PageContext) -> Option<Html> {
    let view = &context.view;
    let places = places(&context.view)?;
    let placed = |((name, mut button), place): ((String, Html), Rect)| {
        if let Html::VTag(tag) = &mut button {
            std::rc::Rc::make_mut(tag).add_attribute("tabindex", "-1");
        }
        let middle = [place.center().x, place.center().y];
        let [x, y] = middle.map(|coordinate| hundredths(coordinate * view.ui.viewport.scale));
        html! { <div style={format!("left:{x}px;top:{y}px")} data-to={name}>{ button }</div> }
    };
    let placed_buttons = buttons(context).into_iter().zip(places).map(placed);
    Some(html! { <div class="told" aria-hidden="true">{ for placed_buttons }</div> })
}

/// Renders the buttons in a row. While the stage also shows them, the row appears only when it has
/// the focus.
pub(super) fn in_row(context: &PageContext) -> Html {
    let class = classes!("told", places(&context.view).map(|_| "spare"));
    let named = |(name, button)| html! { <div data-to={name}>{ button }</div> };
    html! { <div {class}>{ for buttons(context).into_iter().map(named) }</div> }
}
