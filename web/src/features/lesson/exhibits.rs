//! Exhibits: measured values that support a lesson step's answer, shown in large type below the
//! runs.

use quorumscope_course::lesson::Exhibit;
use quorumscope_engine::t;
use quorumscope_model::study::Study;
use quorumscope_model::view::View;
use yew::prelude::*;

/// Renders the exhibits. Two compared runs get a column each, followed by the exhibits of neither
/// run.
pub(crate) fn exhibits(view: &View, study: &Study) -> Html {
    let step_exhibits = study.exhibits();
    let Some(step) = study.step().filter(|_| !step_exhibits.is_empty()) else {
        return Html::default();
    };
    let mut columns = match step.beside() {
        Some(second) => [0, second].into_iter().zip(&study.runs.labels).collect(),
        None => Vec::new(),
    };
    if study.is_second_before() {
        columns.reverse();
    }
    let column_of = |exhibit: &Exhibit| {
        columns
            .iter()
            .position(|(run, _)| exhibit.run == Some(*run))
    };
    let list = |column| {
        let in_column = step_exhibits
            .iter()
            .filter(|exhibit| column_of(exhibit) == column);
        html! { <dl>{ for in_column.map(|exhibit| tile(view, exhibit, step_exhibits)) }</dl> }
    };
    let run = |index: usize| html! { <div class="of-run"><p>{ columns[index].1.to_string() }</p>{ list(Some(index)) }</div> };
    html! {
        <div class="exhibits" role="group" aria-label={t!("Evidence from the run")}>
            if step_exhibits.iter().any(|exhibit| column_of(exhibit).is_some()) { { for (0..columns.len()).map(run) } }
            { list(None) }
        </div>
    }
}

/// Renders an exhibit's label and value, with a bar if `all` has another exhibit to compare it
/// with.
fn tile(view: &View, exhibit: &Exhibit, all: &[Exhibit]) -> Html {
    let value = exhibit.value.clone().unwrap_or_else(|| exhibit.text());
    let stage = match exhibit.run {
        Some(0) => Some(&view.present),
        _ if exhibit.is_off_stage => None,
        _ => view.comparison.as_ref().map(|other| &other.present),
    };
    let value = stage
        .map(|present| present.names().sentence_with_exact_times(&value))
        .unwrap_or(value);
    let has_unit = exhibit.value.is_some() && !exhibit.unit.is_empty();
    let bar = share(exhibit, all)
        .map(|fraction| html! { <i style={format!("--share:{:.0}%", fraction * 100.0)}></i> });
    html! {
        <div class={classes!(exhibit.is_off_stage.then_some("off-stage"))}>
            <dt>{ exhibit.label.clone() }if exhibit.is_off_stage { { " " }<small>{ t!("from another run") }</small> }</dt>
            <dd><b>{ value }</b>if has_unit { { " " }{ exhibit.unit.clone() } }{ bar }</dd>
        </div>
    }
}

/// Returns the exhibit's value as a fraction of the largest value in the same unit. Returns `None`
/// unless another exhibit has the same label.
fn share(exhibit: &Exhibit, exhibits: &[Exhibit]) -> Option<f64> {
    let is_compared = exhibits
        .iter()
        .filter(|other| other.label == exhibit.label)
        .count()
        > 1;
    let comparable = exhibits.iter().filter(|other| {
        other.unit == exhibit.unit && (other.label == exhibit.label || !other.unit.is_empty())
    });
    // The fold starts just above zero, which prevents a division by zero.
    let largest = comparable
        .filter_map(|other| other.number)
        .fold(f64::MIN_POSITIVE, f64::max);
    exhibit
        .number
        .filter(|number| is_compared && *number >= 0.0)
        .map(|number| number / largest)
}
