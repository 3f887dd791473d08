//! The checker's table, with a row for each student. The table can be searched and sorted, and a
//! row unfolds to show the student's steps.

use super::report::MarkingReport;
use super::steps::steps;
use crate::browser::language;
use js_sys::{Array, Intl, Object, Reflect};
use quorumscope_engine::t;
use quorumscope_model::study::Shared;
use std::cmp::Ordering;
use std::collections::BTreeSet;
use wasm_bindgen::JsValue;
use web_sys::HtmlInputElement;
use yew::html::Scope;
use yew::prelude::*;

/// The number of rows on a page.
const PAGE: usize = 100;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) report: Shared<MarkingReport>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum GradeColumn {
    Name,
    Id,
    /// A column of points: 0 is the total, and n is the nth chapter.
    Points(usize),
    Flags,
}

pub(super) enum Message {
    Sort(GradeColumn),
    Find(String),
    SetPage(usize),
    Unfold(usize),
}

pub(super) struct Table {
    /// The indices of all students, in the order of the rows.
    order: Vec<usize>,
    /// The sort column, and whether the order is descending.
    sorted: Option<(GradeColumn, bool)>,
    /// The lowercase search text for names and identifiers.
    query: String,
    page: usize,
    /// The row of an only student starts unfolded.
    unfolded: BTreeSet<usize>,
}

impl Component for Table {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let count = ctx.props().report.book.students.len();
        Self {
            order: (0..count).collect(),
            sorted: None,
            query: String::new(),
            page: 0,
            unfolded: (count == 1).then_some(0).into_iter().collect(),
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        *self = <Self as Component>::create(ctx);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Sort(column) => self.sort(&ctx.props().report, column),
            Message::Find(text) => (self.query, self.page) = (text.trim().to_lowercase(), 0),
            Message::SetPage(page) => self.page = page,
            Message::Unfold(index) => {
                if !self.unfolded.remove(&index) {
                    self.unfolded.insert(index);
                }
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let report = &*ctx.props().report;
        let link = ctx.link();
        let is_wanted = |index: &usize| {
            let student = &report.book.students[*index];
            let texts = [student.name(), student.id(), student.who()];
            texts
                .iter()
                .any(|text| text.to_lowercase().contains(&self.query))
        };
        let matching: Vec<usize> = self.order.iter().copied().filter(is_wanted).collect();
        let rows = matching.iter().skip(self.page * PAGE).take(PAGE);
        let oninput = link.callback(|event: InputEvent| {
            Message::Find(event.target_unchecked_into::<HtmlInputElement>().value())
        });
        html! {
            <>
                <div class="checker-bar">
                    <input type="search" aria-label={t!("Find a name or ID")} placeholder={t!("Find a name or ID")} {oninput} />
                    { self.pages(matching.len(), link) }
                </div>
                <div key={self.page} class="checker-table">
                    <table aria-label={t!("Students")}>
                        <thead>{ self.head(report, link) }</thead>
                        { for rows.map(|index| self.student(report, *index, link)) }
                    </table>
                </div>
            </>
        }
    }
}

impl Table {
    /// Sorts by a column, or reverses its order. Points and flags sort descending at first.
    fn sort(&mut self, report: &MarkingReport, column: GradeColumn) {
        let descends = match self.sorted {
            Some((sorted, descends)) if sorted == column => !descends,
            _ => matches!(column, GradeColumn::Points(_) | GradeColumn::Flags),
        };
        let students = &report.book.students;
        let alphabet = collator();
        let compare = |one: usize, other: usize| match column {
            GradeColumn::Name => alphabet(students[one].name(), students[other].name()),
            GradeColumn::Id => alphabet(students[one].id(), students[other].id()),
            GradeColumn::Points(at) => report.points[one][at].cmp(&report.points[other][at]),
            GradeColumn::Flags => students[one].flags.len().cmp(&students[other].flags.len()),
        };
        self.order.sort_by(|one, other| {
            if descends {
                compare(*other, *one)
            } else {
                compare(*one, *other)
            }
        });
        (self.sorted, self.page) = (Some((column, descends)), 0);
    }

    fn pages(&self, row_count: usize, link: &Scope<Self>) -> Html {
        let page = self.page;
        let last_page = row_count.saturating_sub(1) / PAGE;
        let first_row = page * PAGE + 1;
        let last_row = row_count.min((page + 1) * PAGE);
        let page_button = |label: &'static str, to: usize| {
            html! { <button type="button" class="button" hidden={last_page == 0} aria-disabled={(to == page).to_string()} onclick={link.callback(move |_| Message::SetPage(to))}>{ label }</button> }
        };
        let range_label = match row_count {
            0 => t!("No student matches.").into(),
            _ => t!(
                "Rows {first} to {end} of {all}",
                first = first_row,
                end = last_row,
                all = row_count
            ),
        };
        html! {
            <div class="checker-row">
                <span class="hint" aria-live="polite">{ range_label }</span>
                { page_button(t!("Previous page"), page.saturating_sub(1)) }
                { page_button(t!("Next page"), last_page.min(page + 1)) }
            </div>
        }
    }

    fn head(&self, report: &MarkingReport, link: &Scope<Self>) -> Html {
        let cell = |column: GradeColumn, title: &str, max: Option<usize>| {
            let sorted = self.sorted.filter(|(sorted, _)| *sorted == column);
            let order =
                sorted.map(|(_, descends)| if descends { "descending" } else { "ascending" });
            html! {
                <th scope="col" class={classes!(max.map(|_| "points"))} aria-sort={order}>
                    <button type="button" onclick={link.callback(move |_| Message::Sort(column))}>
                        <span>
                            { title.to_owned() }
                            if let Some(max) = max { { " " }<span class="hint">{ t!("out of {most}", most = max) }</span> }
                        </span>
                    </button>
                </th>
            }
        };
        let book = &report.book;
        let chapters = book.chapters.iter().enumerate();
        html! {
            <tr>
                { cell(GradeColumn::Name, t!("Name"), None) }
                { cell(GradeColumn::Id, t!("ID"), None) }
                { cell(GradeColumn::Points(0), t!("Total"), Some(book.possible())) }
                { for chapters.map(|(at, chapter)| cell(GradeColumn::Points(at + 1), report.title(&chapter.id), Some(chapter.possible))) }
                { cell(GradeColumn::Flags, t!("Flags"), None) }
            </tr>
        }
    }

    fn student(&self, report: &MarkingReport, index: usize, link: &Scope<Self>) -> Html {
        let student = &report.book.students[index];
        let points = &report.points[index];
        let is_unfolded = self.unfolded.contains(&index);
        let name = match student.name() {
            "" => t!("No name").to_owned(),
            name => name.into(),
        };
        let cell = |(at, earned): (usize, &Option<usize>)| {
            let text = earned.map_or_else(|| "–".into(), |earned| earned.to_string());
            html! { <td class={classes!("points", (at == 0).then_some("total"))}>{ text }</td> }
        };
        html! {
            <tbody key={index}>
                <tr class="student">
                    <th scope="row">
                        <button type="button" aria-expanded={is_unfolded.to_string()} onclick={link.callback(move |_| Message::Unfold(index))}><bdi>{ name }</bdi></button>
                    </th>
                    <td>{ student.id().to_owned() }</td>
                    { for points.iter().enumerate().map(cell) }
                    <td class="flags">{ for student.flags.iter().map(|flag| html! { <p>{ flag.to_string() }</p> }) }</td>
                </tr>
                if is_unfolded {
                    <tr><td colspan={(points.len() + 3).to_string()}>{ steps(report, student) }</td></tr>
                }
            </tbody>
        }
    }
}

/// Returns a function that orders texts by the rules of the page's language, and numbers within
/// them by value.
fn collator() -> impl Fn(&str, &str) -> Ordering {
    let options = Object::new();
    let _ = Reflect::set(&options, &"numeric".into(), &JsValue::TRUE);
    let compare = Intl::Collator::new(&Array::of1(&language::current().into()), &options).compare();
    move |one, other| {
        let sign = compare.call2(&JsValue::NULL, &one.into(), &other.into());
        let sign = sign.ok().and_then(|sign| sign.as_f64()?.partial_cmp(&0.0));
        sign.unwrap_or(Ordering::Equal)
    }
}
