//! The Settings panel, with all of the scenario's parameters.
//!
//! The system's main settings come first, followed by a comparison of its properties in theory and
//! in this run, the other settings by section, and the metrics. The fields are generated from the
//! system's declarations. Lessons embed some of the same fields as an inset.

mod latency;
mod metrics;
mod overlap;
mod regions;
mod removed_rule;
mod theory;

use crate::features::{Feature, Inset, Slot};
use crate::widgets::fields::parameters::{self, ParameterGroup};
use crate::widgets::fields::{byzantine, count, forecast, links, loss_field};
use crate::widgets::{Choice, NumberField, PageContext, collapsible};
use quorumscope_engine::model::removable;
use quorumscope_engine::t;
use quorumscope_model::action::{Action, Change, UiAction};
use quorumscope_model::edit::setup::Field;
use quorumscope_model::ui::Panel;
use quorumscope_systems as systems;
use std::rc::Rc;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Panel(Panel::Settings)).then(|| settings(context))
    }

    fn inset(&self, inset: Inset<'_>) -> Option<Html> {
        let Inset::Fields(fields, context) = inset else {
            return None;
        };
        Some(field_list(context, fields, false))
    }
}

/// Renders the panel: the system's main settings first, and then all others by section.
fn settings(context: &PageContext) -> Html {
    let spec = context.view.scenario.spec;
    let main_fields = Field::first(spec);
    let [mut rule, mut cluster, mut network, mut byzantine, mut more] = [const { Vec::new() }; 5];
    for setting in Field::all(spec) {
        let section = match setting {
            _ if main_fields.contains(&setting) => continue,
            _ if setting.sizes_the_cluster(spec) => &mut cluster,
            _ if setting.name(spec) == removable::SETTING => &mut rule,
            Field::Latency | Field::Loss | Field::Fifo | Field::Processing | Field::Bandwidth => {
                &mut network
            }
            Field::Byzantine => &mut byzantine,
            _ => &mut more,
        };
        section.push(setting);
    }
    let fields = |these: &[Field], leading| field_list(context, these, leading);
    let more_section = html! { <>{ fields(&more, false) }{ parameters::seed_and_end(context) }</> };
    html! {
        <>
            <section key="first" class="first" aria-label={t!("Main settings")}>{ fields(&main_fields, true) }</section>
            <div key="extent">{ forecast::size_warning(context) }</div>
            <div key="theory">{ theory::theory(context) }</div>
            <div key="rule">{ fields(&rule, false) }</div>
            <h2 key="cluster">{ t!("Cluster") }</h2>
            <div key="system">{ system(context) }</div>
            <div key="counts">{ fields(&cluster, false) }</div>
            <h2 key="network" hidden={network.is_empty()}>{ t!("Network") }</h2>
            <div key="links">{ fields(&network, false) }</div>
            <div key="byzantine" hidden={byzantine.is_empty()}>{ collapsible(context, "byzantine", t!("Byzantine faults"), fields(&byzantine, false)) }</div>
            <div key="more">{ collapsible(context, "more", parameters::names(spec, &more), more_section) }</div>
            <div key="metrics">{ metrics::metrics(context) }</div>
        </>
    }
}

/// Renders several fields. `leading` marks them as main settings.
fn field_list(context: &PageContext, these: &[Field], leading: bool) -> Html {
    let scenario = &context.view.scenario;
    let spec = scenario.spec;
    let shown = these
        .iter()
        .filter(|setting| !setting.is_replaced_by_text(scenario));
    let rendered = shown.map(|setting| {
        html! { <div key={format!("{} {}", spec.name, setting.name(spec))}>{ field(context, *setting, leading) }</div> }
    });
    html! { <div class="fields">{ for rendered }</div> }
}

/// Renders a field. `leading` marks it as a main setting.
fn field(context: &PageContext, field: Field, leading: bool) -> Html {
    let spec = context.view.scenario.spec;
    match field {
        Field::Count(index) => html! { <NumberField ..count(context, index) /> },
        Field::Workload(index) => parameters::field(
            context,
            ParameterGroup::Workload,
            &spec.workload[index],
            leading,
        ),
        Field::System(index) if field.name(spec) == removable::SETTING => {
            removed_rule::field(context, &spec.parameters[index])
        }
        Field::System(index) => parameters::field(
            context,
            ParameterGroup::System,
            &spec.parameters[index],
            leading,
        ),
        Field::Latency => latency::latency_fields(context),
        Field::Loss => html! { <NumberField ..loss_field(context) /> },
        Field::Fifo => html! { <Choice ..links::fifo(context) /> },
        Field::Processing => html! { <NumberField ..links::processing(context) /> },
        Field::Bandwidth => html! { <NumberField ..links::bandwidth(context) /> },
        Field::Byzantine => byzantine::byzantine_fields(context),
        Field::Script(_) => Html::default(),
    }
}

/// Renders the menu of systems, if there are several.
fn system(context: &PageContext) -> Html {
    let listed = systems::titles();
    if listed.len() < 2 {
        return Html::default();
    }
    let titles = listed
        .into_iter()
        .map(|(name, title)| (name.into(), t(title).into()));
    let options: Rc<[(AttrValue, AttrValue)]> = titles.collect();
    let spec = context.view.scenario.spec;
    let act = context.act.clone();
    let change = Callback::from(move |name: String| {
        act.emit(Action::Change(Change::System(name.into())));
    });
    html! {
        <Choice id="system" stack=true wraps=true label={t!("System")} {options} value={spec.name} hint={t(spec.description)} {change} leave={context.on(UiAction::LeaveField)} />
    }
}
