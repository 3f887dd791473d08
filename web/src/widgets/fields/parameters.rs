//! Builds the fields for the parameters of the workload and the system, the seed, and the end of
//! the run.
//!
//! No field here names a system. Each is derived from a declared `Parameter`, whose type decides
//! between a number field, a dropdown, a text and a set of switches. A dropdown offers only the
//! values with which the scenario can run, and the range of a main setting is narrowed in the same
//! way.

use super::byzantine::switches;
use super::{edit, lists, ms, plot};
use crate::widgets::typed_text::TypedText;
use crate::widgets::{Choice, ChoiceProps, NumberField, NumberProps, PageContext};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::parameter::{self, Args, Parameter, ParameterType, Value};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::model::workload::{self, ARRIVALS, RATE};
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::edit::setup::limits::{MAX_SPAN_MS, scale};
use quorumscope_model::edit::setup::{Field, can_run, with_quorum};
use quorumscope_model::edit::stops::stops;
use quorumscope_scene::text::capital;
use std::rc::Rc;
use yew::prelude::*;

/// The maximum of a logarithmic slider for a count. The next two constants do the same for rates
/// and for milliseconds. Text fields accept larger values.
const SLIDER_COUNT: f64 = 1_000.0;
const SLIDER_RATE: f64 = 10_000.0;
const SLIDER_MS: f64 = 60_000.0;

/// The value of the arrival rate's field in a closed-loop workload, which has no rate.
const NO_RATE: f64 = f64::NEG_INFINITY;

/// Writes a field's value to the scenario.
type Setter = dyn Fn(&mut Scenario, f64);

/// A number in the scenario, with the description of its field and the function that sets it.
struct Setting {
    id: &'static str,
    label: &'static str,
    unit: &'static str,
    hint: String,
    value: f64,
    /// Minimum, maximum, slider maximum and step.
    bounds: (f64, f64, f64, f64),
    logarithmic: bool,
    set: Rc<Setter>,
    /// The number's path in the scenario, if a sweep can vary it.
    path: Option<String>,
}

impl Setting {
    /// Creates a setting for a whole number. `reach` is the slider's maximum, or 0 for no slider.
    fn integer(
        id: &'static str,
        label: &'static str,
        value: f64,
        min: f64,
        max: f64,
        reach: f64,
        set: impl Fn(&mut Scenario, f64) + 'static,
    ) -> Self {
        Self {
            id,
            label,
            unit: "",
            hint: String::new(),
            value,
            bounds: (min, max, reach, 1.0),
            logarithmic: false,
            set: Rc::new(set),
            path: None,
        }
    }

    /// Creates a setting for a duration in milliseconds.
    fn span(
        id: &'static str,
        label: &'static str,
        value: f64,
        min: f64,
        max: f64,
        reach: f64,
        set: impl Fn(&mut Scenario, f64) + 'static,
    ) -> Self {
        Self {
            unit: "ms",
            bounds: (min, max, reach, 0.001),
            ..Self::integer(id, label, value, min, max, reach, set)
        }
    }

    fn hint(self, hint: impl Into<String>) -> Self {
        Self {
            hint: hint.into(),
            ..self
        }
    }

    fn at(self, path: String) -> Self {
        Self {
            path: Some(path),
            ..self
        }
    }

    /// Gives the field a logarithmic slider whose maximum is `reach`.
    fn log_scale(mut self, reach: f64) -> Self {
        self.bounds.2 = reach.min(self.bounds.1);
        self.logarithmic = true;
        self
    }

    /// Narrows the range, so that it leaves out the values at its ends that the system refuses.
    fn narrow(&mut self, scenario: &Scenario) {
        let is_valid = |value: &f64| {
            let mut changed = scenario.clone();
            (self.set)(&mut changed, *value);
            can_run(changed, self.id)
        };
        let (min, max, reach, _) = &mut self.bounds;
        // Raise the minimum to the first valid stop.
        if !is_valid(min) {
            *min = stops(*min, *reach)
                .into_iter()
                .find(is_valid)
                .unwrap_or(*min);
        }
        // Lower the maximum one by one, but not below the present value.
        while !self.logarithmic && *reach > self.value && !is_valid(reach) {
            *reach -= 1.0;
            *max = *reach;
        }
    }

    /// Converts the setting into the properties of a number field.
    fn props(self, context: &PageContext) -> NumberProps {
        let set = self.set;
        let (min, max, reach, step) = self.bounds;
        let change = edit(context, self.id, move |scenario, value: &f64| {
            let mut changed = scenario.clone();
            set(&mut changed, *value);
            changed
        });
        yew::props!(NumberProps {
            id: self.id,
            plot: self.path.and_then(|path| sweep(context, path)),
            label: self.label,
            unit: self.unit,
            hint: self.hint,
            value: self.value,
            note: (self.value == NO_RATE).then(|| AttrValue::from(t!("closed loop"))),
            min,
            max,
            reach,
            step,
            logarithmic: self.logarithmic,
            change,
            leave: context.on(UiAction::LeaveField)
        })
    }
}

/// Returns a callback that opens a sweep of the field at `path`. Sweeping the arrival rate makes
/// the workload open-loop, as setting the rate does.
fn sweep(context: &PageContext, path: String) -> Option<Callback<MouseEvent>> {
    plot::prepared(context, move |scenario| {
        let mut scenario = scenario.clone();
        if path == ParameterGroup::Workload.path(RATE.name)
            && !workload::applies(&scenario.workload, RATE.name)
        {
            ParameterGroup::Workload.set(
                &mut scenario,
                ARRIVALS.name,
                Some(Value::Name("poisson")),
            );
        }
        (scenario, path.clone())
    })
}

/// Returns the title of the collapsed section, which lists the kinds of fields in it.
pub(crate) fn names(spec: &Spec, fields: &[Field]) -> String {
    let takes = |these: fn(ParameterType) -> bool| {
        let fits = |field| matches!(field, Field::System(index) if these(spec.parameters[index].value_type));
        fields.iter().copied().any(fits)
    };
    let names = [
        (t!("workload"), !spec.workload.is_empty()),
        (
            t!("timeouts"),
            takes(|takes| matches!(takes, ParameterType::Period | ParameterType::Span)),
        ),
        (t!("seed"), true),
        (t!("quorum"), takes(|takes| takes == ParameterType::Votes)),
    ];
    let present = names.iter().filter(|(_, present)| *present);
    capital(
        &present
            .map(|(name, _)| *name)
            .collect::<Vec<_>>()
            .join(", "),
    )
}

/// Adapts a setting to be the arrival rate. `open` says whether the workload is open-loop. A
/// closed-loop workload has no rate, so setting one switches to Poisson arrivals.
fn rate(mut setting: Setting, open: bool) -> Setting {
    let set = Rc::clone(&setting.set);
    setting.unit = "/s";
    setting.set = Rc::new(move |scenario, rate| {
        if !workload::applies(&scenario.workload, RATE.name) {
            ParameterGroup::Workload.set(scenario, ARRIVALS.name, Some(Value::Name("poisson")));
        }
        set(scenario, rate);
    });
    if !open {
        setting.value = NO_RATE;
        setting.hint =
            t!("Each client now waits for a response. Set a rate for Poisson arrivals instead.")
                .into();
    }
    setting.log_scale(SLIDER_RATE)
}

/// Renders the fields of the random seed and of the end of the run.
pub(crate) fn seed_and_end(context: &PageContext) -> Html {
    html! {
        <>
            { for seed_and_end_settings(&context.view.scenario).into_iter().map(|setting| html! { <NumberField ..setting.props(context) /> }) }
            <button key="draw" type="button" class="button" onclick={random_seed(context)}>{ t!("New random seed") }</button>
        </>
    }
}

/// The largest integer that JavaScript represents safely.
const MAX_SEED: u64 = (1 << 53) - 1;

/// Returns a callback that picks a random seed. The current seed stays if the browser has no source
/// of randomness.
fn random_seed(context: &PageContext) -> Callback<MouseEvent> {
    edit(context, "seed", |scenario, _: &MouseEvent| {
        let random_seed = getrandom::u64().map(|random_seed| random_seed & MAX_SEED);
        Scenario {
            seed: random_seed.unwrap_or(scenario.seed),
            ..scenario.clone()
        }
    })
}

fn seed_and_end_settings(scenario: &Scenario) -> [Setting; 2] {
    [
        Setting::integer(
            "seed",
            t!("Random seed"),
            scenario.seed as f64,
            0.0,
            MAX_SEED as f64,
            0.0,
            |scenario, value| scenario.seed = value as u64,
        )
        .hint(t!("Same seed, same run.")),
        Setting::span(
            "until",
            t!("The run ends at"),
            scenario.until.ms(),
            1.0,
            1e9,
            0.0,
            |scenario, value| scenario.until = Time::ZERO + ms(value),
        )
        .at("until_ms".into()),
    ]
}

/// Whether a parameter belongs to the workload or the system.
#[derive(Clone, Copy)]
pub(crate) enum ParameterGroup {
    Workload,
    System,
}

impl ParameterGroup {
    /// Returns the path of a parameter in the scenario.
    fn path(self, name: &str) -> String {
        match self {
            Self::Workload => format!("workload.{name}"),
            Self::System => format!("settings.{name}"),
        }
    }

    /// Returns the values that the scenario sets in this group.
    fn args(self, scenario: &Scenario) -> &Args {
        match self {
            Self::Workload => &scenario.workload,
            Self::System => &scenario.settings,
        }
    }

    /// Sets a parameter, or resets it to its default for `None`.
    fn set(self, scenario: &mut Scenario, name: &'static str, value: Option<Value>) {
        let spec = scenario.spec;
        match self {
            Self::Workload => {
                scenario.workload = parameter::with(spec.workload, &scenario.workload, name, value);
            }
            Self::System => {
                let value = value.or_else(|| scenario.default_timeout(name));
                scenario.settings = spec.with(&scenario.settings, name, value);
            }
        }
    }

    /// Returns a callback that sets the parameter `name` from its field's input, converted by
    /// `value`.
    fn edit<T: 'static>(
        self,
        context: &PageContext,
        name: &'static str,
        value: impl Fn(&T) -> Option<Value> + 'static,
    ) -> Callback<T> {
        edit(context, name, move |scenario, typed: &T| {
            let mut changed = scenario.clone();
            self.set(&mut changed, name, value(typed));
            changed
        })
    }
}

/// Renders the field of a parameter. `leading` says whether the parameter is a main setting.
pub(crate) fn field(
    context: &PageContext,
    of: ParameterGroup,
    parameter: &'static Parameter,
    leading: bool,
) -> Html {
    match (
        control(context, of, parameter, leading),
        parameter.value_type,
    ) {
        (Some(Control::Number(props)), _) => html! { <NumberField ..props /> },
        (Some(Control::Choice(props)), _) => html! { <Choice ..props /> },
        (None, ParameterType::Nodes) => nodes(context, of, parameter),
        (None, ParameterType::TEXT) => free_text(
            context,
            of,
            parameter,
            parameter.name,
            t(parameter.description),
        ),
        (None, ParameterType::Numbers { .. } | ParameterType::Paths) => {
            lists::field(context, parameter)
        }
        (None, _) => Html::default(),
    }
}

/// A field's properties, independent of the widget that renders them.
pub(crate) enum Control {
    Number(NumberProps),
    Choice(ChoiceProps),
}

/// Returns the control for a numeric or choice parameter, if the parameter applies.
///
/// `leading` marks a main setting. The slider of a main setting covers even a wide range, and an
/// arrival rate is then shown even for a closed-loop workload.
pub(crate) fn control(
    context: &PageContext,
    of: ParameterGroup,
    parameter: &'static Parameter,
    leading: bool,
) -> Option<Control> {
    let scenario = &context.view.scenario;
    let name = parameter.name;
    let args = of.args(scenario);
    let applies = matches!(of, ParameterGroup::System) || workload::applies(args, name);
    let number = |mut setting: Setting| {
        if leading {
            setting.narrow(scenario);
        }
        Control::Number(setting.props(context))
    };
    let runs = |value| {
        let mut changed = Scenario::clone(scenario);
        of.set(&mut changed, name, Some(value));
        can_run(changed, name)
    };
    Some(match parameter.value_type {
        ParameterType::Number { min, max } if name == RATE.name && (applies || leading) => number(
            rate(number_setting(scenario, of, parameter, min, max), applies),
        ),
        _ if !applies => return None,
        ParameterType::Votes => number(quorum_setting(context, parameter)?),
        ParameterType::Number { min, max } => {
            let mut setting = number_setting(scenario, of, parameter, min, max);
            // A main setting whose maximum is the cluster's maximum size counts nodes, so its
            // slider ends at the present number of servers.
            if leading && max == i64::from(scenario.spec.roles[scenario.spec.main_role()].bounds.1)
            {
                setting.bounds.2 = scenario.servers().into();
            }
            // A wide range gets a logarithmic slider, unless the number is a share in thousandths.
            if leading && max >= 1000 && !name.ends_with("per_mille") {
                number(setting.log_scale(SLIDER_COUNT))
            } else {
                number(setting)
            }
        }
        ParameterType::Span | ParameterType::Period => {
            if leading {
                number(duration_setting(scenario, of, parameter).log_scale(SLIDER_MS))
            } else {
                number(duration_setting(scenario, of, parameter))
            }
        }
        ParameterType::Flag => {
            let options = [("false", t!("No")), ("true", t!("Yes"))];
            let options = (options.into_iter())
                .filter(|(value, _)| runs(Value::Flag(*value == "true")))
                .map(|(value, title)| (value.into(), title.into()));
            let value = if args.flag(name) { "true" } else { "false" };
            let change = of.edit(context, name, |on: &String| Some(Value::Flag(on == "true")));
            choice(context, parameter, options.collect(), value, change)
        }
        ParameterType::Choice(names) => {
            let label = |value| scenario.spec.choice_label(name, value);
            let title = |value: &&'static str| ((*value).into(), label(value).into());
            let options = names.iter().filter(|value| runs(Value::Name(value)));
            let options = options.map(title).collect();
            let chosen = |text: &String| names.iter().find(|known| *known == text).copied();
            let change = of.edit(context, name, move |text: &String| {
                chosen(text).map(Value::Name)
            });
            let value = args.name(name).unwrap_or_default();
            choice(context, parameter, options, value, change)
        }
        _ => return None,
    })
}

/// Renders the field of a text setting. The text takes effect after a pause in typing or when the
/// field is left, and a blank text unsets the setting.
pub(crate) fn free_text(
    context: &PageContext,
    of: ParameterGroup,
    parameter: &'static Parameter,
    id: &'static str,
    hint: &str,
) -> Html {
    let name = parameter.name;
    let value = of
        .args(&context.view.scenario)
        .name(name)
        .unwrap_or_default();
    let change = of.edit(context, name, |text: &String| {
        (!text.trim().is_empty()).then(|| Value::text(text))
    });
    let leave = context.on(UiAction::LeaveField);
    html! {
        <div key={name} class="field stack">
            <label for={id}>{ t(parameter.title) }</label>
            <TypedText {id} {value} {change} {leave} />
            <span class="hint" id={format!("{id}-hint")}>{ hint }</span>
        </div>
    }
}

/// Renders the field of a setting that is a set of nodes, with a switch for each node.
fn nodes(context: &PageContext, of: ParameterGroup, parameter: &'static Parameter) -> Html {
    let scenario = &context.view.scenario;
    let name = parameter.name;
    let chosen = move |scenario: &Scenario| match effective_value(scenario, of, name) {
        Some(Value::Nodes(nodes)) => nodes,
        _ => Vec::new(),
    };
    let is_valid = |node: &NodeId| {
        let mut with_only_this_node = Scenario::clone(scenario);
        of.set(
            &mut with_only_this_node,
            name,
            Some(Value::Nodes(vec![*node])),
        );
        (with_only_this_node.spec.check)(
            &with_only_this_node.settings,
            &with_only_this_node.membership,
        )
        .is_ok()
    };
    let candidates = scenario
        .membership
        .matching(NodeFilter::Any)
        .filter(is_valid);
    let candidates: Vec<NodeId> = candidates.collect();
    let toggle = Rc::new(move |scenario: &Scenario, node: NodeId| {
        let selected = chosen(scenario);
        let mut changed = scenario.clone();
        let all_nodes = scenario.membership.matching(NodeFilter::Any);
        // Flip the membership of `node`, and keep the set in the order of the nodes.
        let toggled: Vec<NodeId> = all_nodes
            .filter(|other| selected.contains(other) != (*other == node))
            .collect();
        // An empty set means the default, so the last node cannot be deselected unless the default
        // is empty.
        of.set(&mut changed, name, None);
        if !toggled.is_empty() {
            of.set(&mut changed, name, Some(Value::Nodes(toggled)));
        } else if !chosen(&changed).is_empty() {
            return scenario.clone();
        }
        changed
    });
    html! {
        <div class="field" id={name} tabindex="-1">
            <span class="label">{ t(parameter.title) }</span>
            { switches(context, t(parameter.title), &candidates, &chosen(scenario), toggle) }
            <span class="hint">{ t(parameter.description) }</span>
        </div>
    }
}

/// Returns the value of a setting, or its default if it is unset.
fn effective_value(scenario: &Scenario, of: ParameterGroup, name: &str) -> Option<Value> {
    let args = of.args(scenario);
    let explicit = args.0.get(name).cloned();
    explicit.or_else(|| (scenario.spec.derived_default)(name, args, &scenario.membership))
}

/// Returns the setting for a numeric parameter, in the unit that the field shows.
fn number_setting(
    scenario: &Scenario,
    of: ParameterGroup,
    parameter: &'static Parameter,
    min: i64,
    max: i64,
) -> Setting {
    let name = parameter.name;
    let (stored_per_shown, unit) = scale(name);
    // An unset value without a numeric default, such as no limit, leaves the field empty.
    let value = match effective_value(scenario, of, name) {
        Some(Value::Number(number)) => number as f64 / stored_per_shown,
        _ => f64::NAN,
    };
    let has_derived_default =
        (scenario.spec.derived_default)(name, of.args(scenario), &scenario.membership).is_some();
    // The slider ends at 50 for a wide range, and at the number of servers for a count whose
    // default is derived.
    let reach = match max {
        1001.. if !name.ends_with("per_mille") => 50.0,
        max if has_derived_default && !name.ends_with("percent") => {
            max.min(scenario.servers().into()) as f64
        }
        max => max as f64,
    };
    let [lowest, highest, reach] =
        [min as f64, max as f64, reach].map(|bound| bound / stored_per_shown);
    let change = move |target: &mut Scenario, shown: f64| {
        of.set(
            target,
            name,
            Some(Value::Number((shown * stored_per_shown).round() as i64)),
        );
    };
    let setting = Setting::integer(
        name,
        t(parameter.title),
        value,
        lowest,
        highest,
        reach,
        change,
    );
    let (min, max, reach, _) = setting.bounds;
    let setting = Setting {
        unit,
        bounds: (min, max, reach, 1.0 / stored_per_shown),
        ..setting
    };
    setting.at(of.path(name)).hint(t(parameter.description))
}

/// Returns the setting for a parameter that is a length of time.
fn duration_setting(
    scenario: &Scenario,
    of: ParameterGroup,
    parameter: &'static Parameter,
) -> Setting {
    let name = parameter.name;
    let min = if parameter.value_type == ParameterType::Period {
        0.001
    } else {
        0.0
    };
    let value = match effective_value(scenario, of, name) {
        Some(Value::Span(span)) => span.ms(),
        _ => f64::NAN,
    };
    let setting = Setting::span(
        name,
        t(parameter.title),
        value,
        min,
        MAX_SPAN_MS,
        0.0,
        move |target, millis| {
            of.set(target, name, Some(Value::Span(ms(millis))));
        },
    );
    setting.at(of.path(name)).hint(t(parameter.description))
}

fn choice(
    context: &PageContext,
    parameter: &'static Parameter,
    options: Rc<[(AttrValue, AttrValue)]>,
    value: &'static str,
    change: Callback<String>,
) -> Control {
    Control::Choice(yew::props!(ChoiceProps {
        id: parameter.name,
        label: t(parameter.title),
        options,
        value,
        hint: t(parameter.description),
        change,
        leave: context.on(UiAction::LeaveField)
    }))
}

/// Returns the setting for the quorum size, or `None` if the system has no quorums. The hint names
/// the size that theory says is safe.
fn quorum_setting(context: &PageContext, parameter: &'static Parameter) -> Option<Setting> {
    let scenario = &context.view.scenario;
    let spec = scenario.spec;
    let count = spec.quorums?;
    let defaults = spec.with(&scenario.settings, parameter.name, None);
    let theory = count(&defaults, &scenario.membership).quorum;
    let servers = f64::from(scenario.servers());
    let value = f64::from(count(&scenario.settings, &scenario.membership).quorum);
    let is_fixed = context.view.has_fixed_quorum();
    let change =
        move |run: &mut Scenario, size: f64| *run = with_quorum(run, size as u32, is_fixed);
    let setting = Setting::integer(
        parameter.name,
        t(parameter.title),
        value,
        1.0,
        servers,
        servers.min(64.0),
        change,
    );
    Some(setting.at(parameter.name.into()).hint(t!(
        "Safe with {theory} or more. Try fewer and see which property is violated.",
        theory
    )))
}
