//! `quorumscope failures`: makes one node fail in each possible way, and prints a table with the
//! outcome of each run.
//!
//! Each row also has a small timeline of the messages that a witness heard from the failing node.
//! The timeline shows when a failure looks the same as a crash. The table can be printed as text,
//! JSON, CSV or SVG.

use super::input::Input;
use super::link::Page;
use super::{Outcome, limits, print, style};
use console::{Alignment, measure_text_width, pad_str};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome::OutcomeKind;
use quorumscope_export::Size;
use quorumscope_export::link::{ENGINE, LinkExtras, fragment};
use quorumscope_model::edit::variation::{Variation, apply_variation};
use quorumscope_model::failure_table::{Cell, FailureTable, Question, Row, TableLine};
use serde_json::{Value, json};
use std::process::ExitCode;

/// The width of a row's timeline, in characters.
const STRIP: usize = 30;

#[derive(clap::Args)]
pub(crate) struct Args {
    #[command(flatten)]
    input: Input,
    /// The number of the server that fails. The default is the leader, or server 0 if there is no leader
    #[arg(long, value_name = "NUMBER")]
    node: Option<u16>,
    /// Add a column for comparison. Give a system (raft), two systems (raft,paxos), or a change of the scenario (nodes:7)
    #[arg(long, value_name = "SYSTEM")]
    beside: Option<String>,
    /// Print JSON, with a link to the run of each row
    #[arg(long, group = "format")]
    json: bool,
    /// Print CSV
    #[arg(long, group = "format")]
    csv: bool,
    /// Print the table as an SVG picture
    #[arg(long, group = "format")]
    svg: bool,
    /// Lay the picture out for a slide or for an A4 column. The default layout is for a page of notes
    #[arg(long, conflicts_with_all = ["json", "csv"], requires = "svg", value_parser = super::export::sizes())]
    size: Option<Size>,
    #[command(flatten)]
    page: Page,
}

impl Args {
    pub(super) fn perform(mut self) -> Outcome {
        let (scenario, view) = self.input.read_with_view()?;
        // The link supplies the values of `--node` and `--beside` where those options are absent.
        match view.tabs.failing.filter(|_| self.node.is_none()) {
            Some(NodeId(node)) if node < scenario.servers() => self.node = Some(node),
            Some(NodeId(node)) => style::warn(&format!(
                "the link's failing node {node} has no effect: it is no server"
            )),
            None => {}
        }
        match view.comparison.filter(|_| self.beside.is_none()) {
            Some(Variation::Without(_) | Variation::WithoutCauses(_)) => {
                style::warn(
                    "the link's comparison has no effect: the first row already is the run without faults",
                );
            }
            Some(column) => self.beside = Some(column.to_string()),
            None => {}
        }
        let beside = self.check(&scenario)?;
        let question = Question::new(&scenario, self.node.map(NodeId), beside.as_ref());
        let table = match finish(question.answer()) {
            Ok(table) => table,
            Err(reason) => {
                eprintln!("{}", style::refusal(&reason));
                return Ok(ExitCode::from(limits::STATUS));
            }
        };
        let left_out = table.left_out(&scenario);
        left_out.iter().for_each(|warning| style::warn(warning));
        let text = match (self.json, self.csv, self.svg) {
            (true, ..) => format!("{:#}\n", self.document(&table, left_out.as_deref())?),
            (_, true, _) => table.csv(),
            (.., true) => self
                .size
                .map_or_else(|| table.svg(), |size| table.svg_for(size)),
            _ => text(&table),
        };
        print(|out| out.write_all(text.as_bytes()))?;
        Ok(ExitCode::SUCCESS)
    }

    /// Validates the options against the scenario, and returns the parsed value of `--beside`, if
    /// it was given.
    fn check(&self, scenario: &Scenario) -> Result<Option<Variation>, String> {
        let servers = scenario.servers();
        if let Some(node) = self.node.filter(|node| *node >= servers) {
            return Err(format!(
                "--node {node}: the servers are 0 to {}",
                servers - 1
            ));
        }
        if !self.json && !self.page.address.is_empty() {
            style::warn("--page has no effect: only --json has links");
        }
        let Some(text) = &self.beside else {
            return Ok(None);
        };
        match text
            .parse()
            .map_err(|expected| format!("--beside: {text:?} is not {expected}"))?
        {
            Variation::Without(_) | Variation::WithoutCauses(_) => {
                Err("--beside: the first row already is the run without faults".into())
            }
            variation => match apply_variation(scenario, &variation) {
                Ok(_) => Ok(Some(variation)),
                Err(problem) => Err(format!("--beside: {problem}")),
            },
        }
    }

    /// Returns the link that opens a row's run on the page, with this table below it.
    fn link(&self, scenario: &Scenario) -> Result<String, String> {
        let mut view = json!({ "deck": "failures" });
        if let Some(node) = self.node {
            view["failing"] = node.into();
        }
        if let Some(beside) = &self.beside {
            view["beside"] = beside.as_str().into();
        }
        let extras = LinkExtras {
            engine: Some(ENGINE.into()),
            view: Some(view),
            ..LinkExtras::default()
        };
        let fragment = fragment(scenario, &extras).map_err(|problem| problem.to_string())?;
        Ok(format!("{}{fragment}", self.page.address))
    }

    /// Returns the table as JSON. `left_out` is the warning about what the table ignores in the
    /// scenario.
    fn document(&self, table: &FailureTable, left_out: Option<&str>) -> Result<Value, String> {
        let result = |cell: &Cell| {
            json!({ "sign": cell.look().icon, "says": cell.words, "story": cell.story,
                "outcome": cell.kind.map(OutcomeKind::name) })
        };
        let mut rows = Vec::new();
        for row in &table.rows {
            let link = row
                .scenario
                .as_ref()
                .map(|scenario| self.link(scenario))
                .transpose()?;
            let heard_ms = Value::from_iter(row.heard.iter().map(|message| message.at.ms()));
            rows.push(
                json!({ "failure": row.class.name(), "title": row.class.title(),
                "fault": row.fault, "heard_ms": heard_ms, "like_crash": row.is_like_crash,
                "results": Value::from_iter(row.cells.iter().map(result)), "link": link }),
            );
        }
        let crash_like_ms = table
            .same
            .as_ref()
            .map(|period| [period.start.ms(), period.end.ms()]);
        Ok(
            json!({ "node": table.node, "at_ms": table.at.ms(), "witness": table.witness,
            "same_ms": crash_like_ms, "seed": table.base.seed, "left_out": left_out,
            "columns": table.columns, "rows": rows }),
        )
    }
}

/// Draws a row's timeline as text. `|` marks a message, `!` a traitor's message, and `~` the period
/// in which the failure looks like a crash.
fn strip(table: &FailureTable, row: &Row) -> String {
    if row.scenario.is_none() {
        return String::new();
    }
    let place = |at| ((table.place(at) * STRIP as f32) as usize).min(STRIP - 1);
    let mut signs = ['.'; STRIP];
    if let Some(crash_like) = table.same.as_ref()
        && row.is_like_crash
    {
        signs[place(crash_like.start)..=place(crash_like.end)].fill('~');
    }
    for heard in &row.heard {
        // Several messages can share a character, and then a traitor's message takes precedence.
        let sign = &mut signs[place(heard.at)];
        *sign = if heard.is_from_traitor || *sign == '!' {
            '!'
        } else {
            '|'
        };
    }
    String::from_iter(signs)
}

/// Formats the table as aligned text, followed by its notes.
fn text(table: &FailureTable) -> String {
    let head = [table.subject(), String::new(), table.hearing()].into_iter();
    let mut lines = vec![Vec::from_iter(head.chain(table.columns.clone()))];
    for line in table.lines() {
        let row = match line {
            TableLine::Row(row) => row,
            TableLine::Heading(group) => {
                lines.push(vec![format!("{}:", group.title())]);
                continue;
            }
        };
        let leading_cells = [
            format!("  {}", row.class.title()),
            row.fault.clone(),
            strip(table, row),
        ];
        let results = row.cells.iter().map(Cell::text);
        lines.push(leading_cells.into_iter().chain(results).collect());
    }
    // Pad each cell to the width of its column.
    let widest = |column: usize| {
        lines
            .iter()
            .filter_map(|line| Some(measure_text_width(line.get(column)?)))
            .max()
    };
    let mut out = String::new();
    for line in &lines {
        let cells = line.iter().enumerate();
        let cells = cells.map(|(column, cell)| {
            pad_str(cell, widest(column).unwrap_or(0), Alignment::Left, None)
        });
        out += Vec::from_iter(cells).join("  ").trim_end();
        out.push('\n');
    }
    // Append the legend and the notes.
    let [from, to] = table.axis();
    out +=
        &format!("\nThe pictures go from {from} to {to}: | is a message, ! one from a traitor.\n");
    let marked_stretch_note = table.marked_stretch_note().map(|note| format!("~ {note}"));
    for note in marked_stretch_note
        .into_iter()
        .chain(table.reasons())
        .chain([table.caveat()])
    {
        out += &(note + "\n");
    }
    out
}
