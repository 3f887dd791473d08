//! The latency settings: the model, its parameters and a plot of its distribution.

use super::regions::region_fields;
use crate::widgets::fields::distance::distance;
use crate::widgets::fields::{edit, ms, plot};
use crate::widgets::{Choice, NumberField, PageContext};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::network::latency::{Latency, Regions};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{t, text};
use quorumscope_model::action::UiAction;
use quorumscope_model::edit::setup::check;
use std::rc::Rc;
use yew::prelude::*;

/// Renders the menu of latency models, and the fields of the selected model.
pub(super) fn latency_fields(context: &PageContext) -> Html {
    let latency = &context.view.scenario.latency;
    let options: Rc<[(AttrValue, AttrValue)]> = [
        ("constant", t!("Constant")),
        ("uniform", t!("Uniform")),
        ("normal", t!("Normal")),
        ("exponential", t!("Exponential")),
        ("pareto", t!("Heavy tail (Pareto)")),
        ("regions", t!("By region")),
    ]
    .map(|(value, title)| (value.into(), title.into()))
    .into();
    let earlier_models = context.view.ui.side.latencies.clone();
    let choose = edit(
        context,
        "latency-model",
        move |scenario, chosen: &String| with_model(scenario, chosen, &earlier_models),
    );
    let leave = context.on(UiAction::LeaveField);
    html! {
        <>
            <Choice key="model" id="latency-model" label={t!("Latency")} {options} value={name(latency)} change={choose} {leave} />
            <Choice key="distance" ..distance(context) />
            <div key="numbers">{ numbers(context, latency) }</div>
            <div key="sketch">{ density_plot(latency) }</div>
            <div key="places">{ region_fields(context, latency) }</div>
        </>
    }
}

fn name(latency: &Latency) -> &'static str {
    match latency {
        Latency::Constant(_) => "constant",
        Latency::Uniform { .. } => "uniform",
        Latency::Normal { .. } => "normal",
        Latency::Exponential { .. } => "exponential",
        Latency::Pareto { .. } => "pareto",
        Latency::Regions(_) => "regions",
    }
}

/// Switches the latency model, restoring its last parameters or else keeping the typical delay.
fn with_model(scenario: &Scenario, chosen: &str, earlier_models: &[Latency]) -> Scenario {
    let with = |latency: Latency| Scenario {
        latency,
        ..scenario.clone()
    };
    if name(&scenario.latency) == chosen {
        return scenario.clone();
    }
    let restored = earlier_models
        .iter()
        .find(|latency| name(latency) == chosen);
    let restored = restored.map(|latency| with(latency.clone()));
    // Saved regions may not fit the current nodes.
    restored
        .filter(|restored| check(restored).is_ok())
        .unwrap_or_else(|| {
            let typical = scenario.latency.sampled_mean();
            with(model(chosen, typical, scenario.servers()))
        })
}

/// Returns the latency model with the given name, with a typical delay of `middle`.
fn model(name: &str, middle: Span, nodes: u16) -> Latency {
    // Take a percentage of the typical delay, rounded down to whole milliseconds but at least 1 ms.
    let part = |percent: u64| Span((middle.0 * percent / 100 / 1000).max(1) * 1000);
    match name {
        "constant" => Latency::Constant(part(100)),
        "normal" => Latency::Normal {
            mean: part(100),
            sd: part(25),
        },
        "exponential" => Latency::Exponential {
            min: part(50),
            mean: part(50),
        },
        "pareto" => Latency::Pareto {
            min: part(50),
            shape: 2000,
            max: part(2000),
        },
        "regions" => Latency::Regions(Rc::new(Regions::known(nodes.into(), Span::from_ms(2)))),
        _ => Latency::Uniform {
            min: part(50),
            max: part(150),
        },
    }
}

/// A number field of a latency model: its id, label and value, and the function that sets the
/// value.
type LatencyField = (&'static str, &'static str, Span, fn(&mut Latency, Span));

/// Returns the fields of a latency model. A minimum and a maximum push each other along, so that
/// the range stays valid.
fn fields(latency: &Latency) -> Vec<LatencyField> {
    match latency {
        Latency::Constant(span) => {
            vec![("latency", text!("One-way delay"), *span, |model, value| {
                *model = Latency::Constant(value);
            })]
        }
        Latency::Uniform { min, max } => vec![
            ("latency-min", text!("Minimum"), *min, |model, value| {
                if let Latency::Uniform { min, max } = model {
                    (*min, *max) = (value, (*max).max(value));
                }
            }),
            ("latency-max", text!("Maximum"), *max, |model, value| {
                if let Latency::Uniform { min, max } = model {
                    (*min, *max) = ((*min).min(value), value);
                }
            }),
        ],
        Latency::Normal { mean, sd } => vec![
            ("latency-mean", text!("Mean"), *mean, |model, value| {
                if let Latency::Normal { mean, .. } = model {
                    *mean = value;
                }
            }),
            (
                "latency-sd",
                text!("Standard deviation"),
                *sd,
                |model, value| {
                    if let Latency::Normal { sd, .. } = model {
                        *sd = value;
                    }
                },
            ),
        ],
        Latency::Exponential { min, mean } => vec![
            ("latency-min", text!("Minimum"), *min, |model, value| {
                if let Latency::Exponential { min, .. } = model {
                    *min = value;
                }
            }),
            (
                "latency-mean",
                text!("Mean extra delay"),
                *mean,
                |model, value| {
                    if let Latency::Exponential { mean, .. } = model {
                        *mean = value;
                    }
                },
            ),
        ],
        Latency::Pareto { min, max, .. } => vec![
            ("latency-min", text!("Minimum"), *min, |model, value| {
                if let Latency::Pareto { min, max, .. } = model {
                    (*min, *max) = (value, (*max).max(value));
                }
            }),
            ("latency-max", text!("Maximum"), *max, |model, value| {
                if let Latency::Pareto { min, max, .. } = model {
                    (*min, *max) = ((*min).min(value), value);
                }
            }),
        ],
        Latency::Regions(regions) => {
            vec![(
                "latency-jitter",
                text!("Maximum jitter"),
                regions.jitter,
                |model, value| {
                    if let Latency::Regions(regions) = model {
                        Rc::make_mut(regions).jitter = value;
                    }
                },
            )]
        }
    }
}

fn numbers(context: &PageContext, latency: &Latency) -> Html {
    let field = |(id, label, span, set): LatencyField| {
        let path = format!("latency.{id}");
        let change = edit(context, &path, move |scenario, value: &f64| {
            let mut changed = scenario.clone();
            set(&mut changed.latency, ms(*value));
            changed
        });
        let name = id.strip_prefix("latency-").map(|name| format!("{name}_"));
        let plot = plot::against(context, format!("latency.{}ms", name.unwrap_or_default()));
        // The slider moves in whole milliseconds, while the field accepts microseconds.
        html! {
            <NumberField key={format!("{id}-{label}")} {id} {plot} label={t(label)} unit="ms" value={span.ms()} min={if id == "latency-sd" || id == "latency-mean" { 0.001 } else { 0.0 }}
                max=1e6 reach={(span.ms() * 1.5).max(200.0).ceil()} step=0.001 {change} leave={context.on(UiAction::LeaveField)} />
        }
    };
    html! { <>{ for fields(latency).into_iter().map(field) }</> }
}

/// Draws the latency's distribution as a small curve, on a time axis that starts at zero.
fn density_plot(latency: &Latency) -> Html {
    const W: f64 = 320.0;
    const H: f64 = 48.0;
    let points = density_points(latency);
    let peak = points.iter().map(|(_, weight)| *weight).fold(0.0, f64::max);
    let (Some((first, _)), Some((last, _)), true) = (points.first(), points.last(), peak > 0.0)
    else {
        return html! { <p class="hint">{ t!("Every message takes {span}.", span = latency.sampled_mean()) }</p> };
    };
    // The axis centres a constant latency, and otherwise ends a little beyond the curve.
    let axis_end_ms = if first == last {
        (last * 2.0).max(1.0)
    } else {
        last * 1.04
    };
    let x = |ms: f64| ms / axis_end_ms * W;
    let mut path = format!("M{:.1},{H}", x(*first));
    for (ms, weight) in &points {
        path.push_str(&format!(
            "L{:.1},{:.1}",
            x(*ms),
            H - weight / peak * (H - 4.0)
        ));
    }
    path.push_str(&format!("L{:.1},{H}Z", x(*last)));
    html! {
        <figure class="sketch">
            <svg viewBox={format!("0 0 {W} {H}")} width="100%" height="48" preserveAspectRatio="none" aria-hidden="true">
                <path d={format!("M0,{H}H{W}")} stroke="var(--line)" stroke-width="1.5" vector-effect="non-scaling-stroke" />
                <path d={path} fill="var(--wash)" stroke="var(--accent)" stroke-width="1.5" vector-effect="non-scaling-stroke" />
            </svg>
            <figcaption>
                <span>{ "0 ms" }</span><span>{ t!("about {ms} ms on average", ms = format!("{:.0}", latency.sampled_mean().ms())) }</span><span>{ format!("{axis_end_ms:.0} ms") }</span>
            </figcaption>
        </figure>
    }
}

/// Returns the density curve as (milliseconds, weight) points. A constant latency has a single
/// point.
fn density_points(latency: &Latency) -> Vec<(f64, f64)> {
    match latency {
        Latency::Constant(span) => vec![(span.ms(), 1.0)],
        Latency::Uniform { min, max } if min == max => vec![(min.ms(), 1.0)],
        Latency::Uniform { min, max } => vec![(min.ms(), 1.0), (max.ms(), 1.0)],
        other => {
            let bins = other.histogram(48).into_iter();
            bins.map(|(span, weight)| (span.ms(), weight)).collect()
        }
    }
}
