//! Shared widgets: validated fields, icon buttons, collapsible sections, tabs and dialog helpers.

pub(crate) mod annotated;
pub(crate) mod audit;
pub(crate) mod clues;
pub(crate) mod committed;
mod context;
pub(crate) mod counterexample;
pub(crate) mod dialog;
pub(crate) mod dropdown;
pub(crate) mod encoding;
pub(crate) mod fields;
pub(crate) mod glossed;
pub(crate) mod lesson;
pub(crate) mod node_label;
pub(crate) mod preset;
pub(crate) mod published;
pub(crate) mod qr;
pub(crate) mod rules;
pub(crate) mod second_run;
pub(crate) mod stepper;
pub(crate) mod table_figure;
pub(crate) mod tabs;
pub(crate) mod tell;
pub(crate) mod timeline;
pub(crate) mod topic;
pub(crate) mod typed_text;
pub(crate) mod verdict;

pub(crate) use context::PageContext;
pub(crate) use glossed::{glossed, mention};

use crate::browser::icons::icon;
use crate::browser::window;
use gloo_timers::callback::Timeout;
use quorumscope_engine::t;
use quorumscope_model::action::{Action, UiAction};
use quorumscope_model::edit::number::parse_lenient;
use quorumscope_model::edit::stops::{self, Scale};
use quorumscope_model::ui::{PageRegion, Panel};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The height of a replica log row, in rem.
pub(crate) const ROW_REM: f32 = 2.75;

/// The properties of a number field.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct NumberProps {
    /// The id of the field's input element.
    pub(crate) id: AttrValue,
    /// The field's label.
    pub(crate) label: AttrValue,
    /// The current value. The field is empty if it is not finite; NaN stands for no limit.
    pub(crate) value: f64,
    /// The minimum.
    pub(crate) min: f64,
    /// The minimum of a typed number, if it may be below that of the slider.
    #[prop_or_default]
    pub(crate) typed_min: Option<f64>,
    /// The maximum.
    pub(crate) max: f64,
    /// The slider's maximum. At 0, the field has no slider.
    #[prop_or_default]
    pub(crate) reach: f64,
    /// Whether the slider moves through round numbers on a logarithmic scale.
    #[prop_or_default]
    pub(crate) logarithmic: bool,
    /// The smallest increment.
    #[prop_or(1.0)]
    pub(crate) step: f64,
    /// The unit that is shown after the number.
    #[prop_or_default]
    pub(crate) unit: AttrValue,
    /// A line of help.
    #[prop_or_default]
    pub(crate) hint: AttrValue,
    /// The value at which the algorithm's requirement, such as n ≥ 3f + 1, starts or stops holding.
    /// A [`stepper::Stepper`] marks this value.
    #[prop_or_default]
    pub(crate) threshold: Option<stepper::Threshold>,
    /// What a main setting shows beside its label.
    #[prop_or_default]
    pub(crate) note: Option<AttrValue>,
    /// Opens a sweep, which plots the results over a range of this value. `None` if the value
    /// cannot be swept.
    #[prop_or_default]
    pub(crate) plot: Option<Callback<MouseEvent>>,
    /// Called with a value that is in range.
    pub(crate) change: Callback<f64>,
    /// Called on blur, to end the undo step.
    #[prop_or_default]
    pub(crate) leave: Callback<()>,
}

/// Parses and validates the field's text. The error is a message for the user.
fn read(text: &str, props: &NumberProps) -> Result<f64, String> {
    let min = props.typed_min.unwrap_or(props.min);
    let max = props.max;
    let prompt = || t!("Type a number from {min} to {max}.", min, max);
    if text.trim().is_empty() {
        return Err(prompt());
    }
    let number = parse_lenient(text).map_err(|error| format!("{error} {}", prompt()))?;
    if !(min..=max).contains(&number) {
        return Err(t!(
            "{number} is out of range: {min} to {max}.",
            number,
            min,
            max
        ));
    }
    // The number must be a multiple of the step, apart from floating-point error.
    let steps_per_unit = (1.0 / props.step).max(1.0).round();
    if ((number * steps_per_unit).round() - number * steps_per_unit).abs() > 1e-6 {
        let message = match steps_per_unit as u32 {
            1 => t!("Type a whole number."),
            10 => t!("Type a number with at most one decimal."),
            _ => t!("Type a number with at most three decimals."),
        };
        return Err(message.into());
    }
    Ok(number)
}

/// How long the user must stop typing before the text takes effect, in milliseconds.
const DEBOUNCE_MS: u32 = 700;

/// The debounce timer, and whether it is still pending.
type Debounce = (Timeout, Rc<Cell<bool>>);

/// A field's uncommitted text, its debounce timer and its slider's scale.
#[derive(Clone)]
struct Typing {
    draft: UseStateHandle<Option<String>>,
    pause: Rc<RefCell<Option<Debounce>>>,
    scale: Rc<RefCell<Scale>>,
}

impl Typing {
    /// Returns the values up to `reach` through which a logarithmic field moves. Any other field
    /// has none.
    fn stops(&self, props: &NumberProps, reach: f64) -> Vec<f64> {
        if !props.logarithmic {
            return Vec::new();
        }
        let mut scale = self.scale.take();
        let stops = scale.stops(props.min, reach, props.value);
        self.scale.replace(scale);
        stops
    }

    /// Stores typed text and restarts the timer.
    fn typed(&self, text: String, props: &NumberProps) {
        let debounce = read(&text, props).ok().map(|number| {
            let change = props.change.clone();
            let is_pending = Rc::new(Cell::new(true));
            let pending_flag = Rc::clone(&is_pending);
            let debounce = Timeout::new(DEBOUNCE_MS, move || {
                pending_flag.set(false);
                change.emit(number);
            });
            (debounce, is_pending)
        });
        self.pause.replace(debounce);
        self.draft.set(Some(text));
    }

    /// Applies a valid number at once. Invalid text stays in the field, with its error.
    fn commit(&self, props: &NumberProps) {
        let was_pending = self
            .pause
            .take()
            .is_some_and(|(_, is_pending)| is_pending.get());
        if let Some(Ok(number)) = self.draft.as_ref().map(|text| read(text, props)) {
            // If the timer has fired, it has applied the number already.
            if was_pending {
                props.change.emit(number);
            }
            self.draft.set(None);
        }
    }

    /// Discards the uncommitted text.
    fn discard(&self) {
        self.pause.take();
        self.draft.set(None);
    }

    /// Returns the validation error of the uncommitted text, if it has one.
    fn error(&self, props: &NumberProps) -> Option<String> {
        read(self.draft.as_ref()?, props).err()
    }

    /// Returns an event handler that calls `then` with the typing state, the field's properties and
    /// the event.
    fn on<E: 'static>(
        &self,
        props: &NumberProps,
        then: impl Fn(&Self, &NumberProps, E) + 'static,
    ) -> Callback<E> {
        let typing = self.clone();
        let props = props.clone();
        Callback::from(move |event| then(&typing, &props, event))
    }
}

/// Returns the typing state of a field. Invalid text is discarded when the value changes by other
/// means.
#[hook]
fn use_typing(props: &NumberProps) -> Typing {
    let typing = Typing {
        draft: use_state(|| None),
        pause: use_mut_ref(|| None),
        scale: use_mut_ref(Scale::default),
    };
    use_effect_with(props.value.to_bits(), {
        let typing = typing.clone();
        let props = props.clone();
        move |_| {
            if typing.error(&props).is_some() {
                typing.discard();
            }
        }
    });
    typing
}

/// Returns the input element that an event came from.
fn input(event: &InputEvent) -> HtmlInputElement {
    event.target_unchecked_into()
}

/// Renders a slider and a number field for one value.
#[component]
pub(crate) fn NumberField(props: &NumberProps) -> Html {
    let typing = use_typing(props);
    html! {
        <div class="field">
            <label id={format!("{}-label", props.id)} for={props.id.clone()}>{ &props.label }</label>
            <span class="number">{ plot_button(props) }{ text_input(props, &typing) }{ &props.unit }</span>
            { slider(props, &typing) }
            { error_line(props, &typing) }
            <span class="hint" id={format!("{}-hint", props.id)} hidden={props.hint.is_empty()}>{ glossed(props.hint.clone()) }</span>
        </div>
    }
}

/// Renders the text field. A valid number takes effect on Enter, when the field is left, or after a
/// pause.
fn text_input(props: &NumberProps, typing: &Typing) -> Html {
    let error = typing.error(props);
    let oninput = typing.on(props, |typing, props, event| {
        typing.typed(input(&event).value(), props);
    });
    let onkeydown = typing.on(props, |typing, props, event: KeyboardEvent| {
        if event.key() == "Enter" {
            typing.commit(props);
        }
    });
    let onblur = typing.on(props, |typing, props, _: FocusEvent| {
        typing.commit(props);
        props.leave.emit(());
    });
    let shown = typing.draft.as_ref().cloned();
    let shown = shown.unwrap_or_else(|| {
        if props.value.is_finite() {
            props.value.to_string()
        } else {
            String::new()
        }
    });
    let described_by = format!(
        "{}-{}",
        props.id,
        if error.is_some() { "error" } else { "hint" }
    );
    html! {
        <input id={props.id.clone()} type="text" inputmode="decimal" autocomplete="off" value={shown} placeholder={(!props.value.is_finite()).then_some("–")}
            aria-invalid={error.is_some().to_string()} aria-describedby={described_by} {oninput} {onkeydown} {onblur} />
    }
}

fn error_line(props: &NumberProps, typing: &Typing) -> Html {
    let error = typing.error(props);
    html! { <span class="error" id={format!("{}-error", props.id)} role="alert" hidden={error.is_none()}>{ error.unwrap_or_default() }</span> }
}

/// Renders the button that opens a sweep. For screen readers, the field's label describes the
/// button.
fn plot_button(props: &NumberProps) -> Html {
    let Some(onclick) = props.plot.clone() else {
        return Html::default();
    };
    let name = t!("Plot against this");
    html! {
        <button type="button" class="button icon bare sweep-plot" aria-label={name} title={name}
            aria-describedby={format!("{}-label", props.id)} {onclick}>{ icon("plot") }</button>
    }
}

/// Renders the slider of a number field. A logarithmic slider moves through the indices of its
/// stops.
fn slider(props: &NumberProps, typing: &Typing) -> Html {
    let stops = typing.stops(props, props.reach);
    // Only a logarithmic field has stops.
    let (min, max, step, value) = match stops.len().checked_sub(1) {
        Some(last) => {
            let position = stops::position(&stops, props.value);
            (0.0, last as f64, 1.0, position as f64)
        }
        None => {
            let value = props.value.min(props.reach.max(props.min));
            (props.min, props.reach, props.step, value)
        }
    };
    let spoken = props.logarithmic && props.value.is_finite();
    let spoken = spoken.then(|| format!("{} {}", props.value, props.unit));
    let oninput = typing.on(props, move |typing, props, event| {
        typing.discard();
        let value = input(&event).value_as_number();
        let stop = stops.get(value as usize).copied();
        props.change.emit(stop.unwrap_or(value));
    });
    html! {
        <input type="range" hidden={props.reach <= 0.0} aria-label={t!("{label}, slider", label = props.label)} aria-valuetext={spoken}
            min={min.to_string()} max={max.to_string()} step={step.to_string()} value={value.to_string()}
            {oninput} onblur={props.leave.reform(|_: FocusEvent| ())} />
    }
}

/// The properties of a dropdown field.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ChoiceProps {
    /// The id of the `select` element.
    pub(crate) id: AttrValue,
    /// The field's label.
    pub(crate) label: AttrValue,
    /// The value and the title of each option.
    pub(crate) options: Rc<[(AttrValue, AttrValue)]>,
    /// The group of each option, if grouped; a group's options must be adjacent.
    #[prop_or_default]
    pub(crate) groups: Rc<[AttrValue]>,
    /// The current value.
    pub(crate) value: AttrValue,
    /// A line of help.
    #[prop_or_default]
    pub(crate) hint: AttrValue,
    /// Whether the dropdown is below its label.
    #[prop_or_default]
    pub(crate) stack: bool,
    /// Whether the chosen title may take several lines.
    #[prop_or_default]
    pub(crate) wraps: bool,
    /// Called with the chosen value.
    pub(crate) change: Callback<String>,
    /// Called on blur.
    #[prop_or_default]
    pub(crate) leave: Callback<()>,
}

/// Renders a labelled dropdown.
#[component]
pub(crate) fn Choice(props: &ChoiceProps) -> Html {
    let change = props.change.clone();
    let onchange = Callback::from(move |event: Event| {
        change.emit(
            event
                .target_unchecked_into::<web_sys::HtmlSelectElement>()
                .value(),
        );
    });
    let onblur = props.leave.reform(|_: FocusEvent| ());
    let hint_id = format!("{}-hint", props.id);
    let select = html! { <select id={props.id.clone()} aria-describedby={hint_id.clone()} {onchange} {onblur}>{ options(props) }</select> };
    let chosen = props
        .options
        .iter()
        .find(|(value, _)| *value == props.value);
    html! {
        <div class={classes!("field", props.stack.then_some("stack"))}>
            <label for={props.id.clone()}>{ &props.label }</label>
            if props.wraps { { wrapping(chosen.map_or("", |(_, title)| title), select) } } else { { select } }
            <span class="hint" id={hint_id} hidden={props.hint.is_empty()}>{ glossed(props.hint.clone()) }</span>
        </div>
    }
}

/// Renders the options, with each group under its name.
fn options(props: &ChoiceProps) -> Html {
    let option = |(value, title): &(AttrValue, AttrValue)| {
        html! { <option key={value.to_string()} value={value.clone()} selected={*value == props.value}>{ title }</option> }
    };
    let nameless = AttrValue::default();
    let group = |index: usize| props.groups.get(index).unwrap_or(&nameless);
    let mut rendered: Vec<Html> = Vec::new();
    let mut from = 0;
    // Each turn takes one run of adjacent options with the same group.
    while from < props.options.len() {
        let name = group(from);
        let end = (from..props.options.len()).find(|index| group(*index) != name);
        let end = end.unwrap_or(props.options.len());
        let group_options = props.options[from..end].iter().map(option);
        rendered.push(if name.is_empty() {
            html! { <>{ for group_options }</> }
        } else {
            html! { <optgroup key={name.to_string()} label={name.clone()}>{ for group_options }</optgroup> }
        });
        from = end;
    }
    html! { <>{ for rendered }</> }
}

/// Wraps a `select` whose options may be longer than a line. The wrapper shows the chosen option on
/// several lines, which a bare `<select>` cannot do.
pub(crate) fn wrapping(chosen: &str, select: Html) -> Html {
    html! { <span class="wrapping" data-chosen={chosen.to_string()}>{ select }</span> }
}

/// Renders content with a tooltip that appears on tap, focus or hover. `name` must be unique in the
/// page.
pub(crate) fn with_tooltip(name: &str, what: Html, tooltip: String) -> Html {
    let id = format!("means-{}", name.replace(' ', "-"));
    html! {
        <>
            <button type="button" class="defined" aria-describedby={id.clone()}>{ what }</button>
            <span class="definition" role="tooltip" {id}>{ tooltip }</span>
        </>
    }
}

/// Renders an icon button with an accessible name.
///
/// The button uses `aria-disabled`, because a `disabled` button would lose the keyboard focus.
pub(crate) fn icon_button(
    name: &str,
    label: &str,
    disabled: bool,
    onclick: Callback<MouseEvent>,
) -> Html {
    let onclick = if disabled { Callback::noop() } else { onclick };
    html! {
        <button type="button" class="button icon bare" data-does={name.to_string()} aria-label={label.to_string()} title={label.to_string()} aria-disabled={disabled.to_string()} {onclick}>
            { icon(name) }
        </button>
    }
}

/// Renders a section that starts collapsed, and remembers its state under `name`.
pub(crate) fn collapsible(
    context: &PageContext,
    name: &'static str,
    summary: impl Into<AttrValue>,
    content: Html,
) -> Html {
    let open = context.view.ui.side.expanded.contains(&name);
    let toggle = context.act.reform(move |event: MouseEvent| {
        event.prevent_default();
        Action::Ui(UiAction::Expand(name, !open))
    });
    html! { <details class={name} {open}><summary onclick={toggle}>{ summary.into() }</summary>{ content }</details> }
}

/// Returns a callback that opens the inspector, and scrolls it into view.
pub(crate) fn inspect(context: &PageContext) -> Callback<MouseEvent> {
    context.on_all(vec![
        UiAction::Menu(None).into(),
        UiAction::OpenPanel(Panel::Inspect).into(),
        UiAction::ScrollTo(PageRegion::Panel).into(),
    ])
}

/// Renders an embedded page's link to the full page. `link` is the query and the fragment.
pub(crate) fn home_link(link: &str) -> Html {
    html! {
        <a class="home" href={window::base_url() + link} target="_blank" rel="noopener" aria-label="Quorumscope ↗"><span>{ "Quorumscope\u{a0}" }</span>{ "↗\u{fe0e}" }</a>
    }
}
