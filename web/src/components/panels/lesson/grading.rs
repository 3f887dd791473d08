//! Grading for teachers: verifies many result codes by running them again.

use gloo_timers::callback::Timeout;
use quorumscope_core::course::code::{check, decode};
use quorumscope_core::course::progress::{Progress, Record};
use quorumscope_core::t;
use std::rc::Rc;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// One step of one learner, and what came of it once it was run again.
#[derive(Clone, PartialEq)]
struct Row {
    whose: Rc<Progress>,
    step: String,
    record: Record,
    engine: Rc<str>,
    found: Option<String>,
}

/// A field for codes, and a table of what they hold.
#[component]
pub(super) fn Judge() -> Html {
    let field = use_node_ref();
    let rows = use_state(Vec::<Row>::new);
    // One run after another, so that the page stays alive meanwhile.
    use_effect_with((*rows).clone(), {
        let rows = rows.clone();
        move |known| {
            let next = known.iter().position(|row| row.found.is_none());
            let timer = next.map(|next| {
                let mut all = known.clone();
                Timeout::new(0, move || {
                    let row = &mut all[next];
                    let finding = check(&row.whose, &row.step, &row.record, &row.engine);
                    row.found = Some(t(finding.name()).into());
                    rows.set(all);
                })
            });
            move || drop(timer)
        }
    });
    let onclick = {
        let (field, rows) = (field.clone(), rows.clone());
        Callback::from(move |_: MouseEvent| {
            let text = field
                .cast::<HtmlTextAreaElement>()
                .map(|field| field.value());
            rows.set(read(&text.unwrap_or_default()));
        })
    };
    let row = |(at, row): (usize, &Row)| {
        html! {
            <tr key={at.to_string()}>
                <td>{ row.whose.who.clone() }</td><td>{ row.step.clone() }</td>
                <td>{ row.found.clone().unwrap_or_else(|| "…".into()) }</td>
            </tr>
        }
    };
    html! {
        <details>
            <summary>{ t!("For teachers: check codes") }</summary>
            <label>{ t!("Result codes, one per line") }<textarea ref={field} rows="3" /></label>
            <p class="hint">{ t!("Every run that claims to reach a goal is replayed. Answers to questions cannot be verified, \
                and a code does not prove who made a run.") }</p>
            <button type="button" class="button" {onclick}>{ t!("Check codes") }</button>
            <table hidden={rows.is_empty()}>
                <thead><tr><th>{ t!("Who") }</th><th>{ t!("Step") }</th><th>{ t!("Result") }</th></tr></thead>
                <tbody>{ for rows.iter().enumerate().map(row) }</tbody>
            </table>
        </details>
    }
}

/// The steps in all codes; what is none is said in its place.
fn read(text: &str) -> Vec<Row> {
    let lines = text.lines().filter(|line| !line.trim().is_empty());
    lines
        .flat_map(|line| match decode(line.trim()) {
            Ok((progress, engine)) => {
                let (whose, engine) = (Rc::new(progress.clone()), Rc::<str>::from(engine));
                let steps = progress.steps.iter();
                let row = |(step, record): (&String, &Record)| Row {
                    whose: Rc::clone(&whose),
                    step: step.clone(),
                    record: record.clone(),
                    engine: Rc::clone(&engine),
                    found: None,
                };
                steps.map(row).collect()
            }
            Err(problem) => vec![Row {
                whose: Rc::default(),
                step: String::new(),
                record: Record::default(),
                engine: "".into(),
                found: Some(problem.to_string()),
            }],
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_core::course::code::encode;

    #[test]
    fn each_step_of_each_code_is_a_row_and_no_code_is_said() {
        let mut progress = Progress::default();
        progress.answer(0, 1, 0, true);
        progress.answer(0, 2, 0, true);
        let rows = read(&format!("{}\n\nnonsense\n", encode(&progress)));
        assert_eq!(rows.len(), 3);
        assert!(rows[1].found.is_none() && rows[2].found.is_some());
    }
}
