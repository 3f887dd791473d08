//! A step in the plain layout: one screen with a text, a stage and the step's own choices.
//!
//! The learner makes a choice, either with rows of buttons or by deciding what a two-faced traitor
//! tells each server. The choice changes the step's runs, and the first result whose condition
//! holds selects the text that follows. Each choice is identified by a single number. The choices
//! are few, so that the lesson's check can play every one.
//!
//! Where it can, the screen draws the nodes as simple cards instead of the ordinary stage.

use super::query::{Scope, Value as Found};
use super::{Node, Prose, Query, Step, Tag};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::behaviours::{SPLIT_CLIENTS, TWO_FACED};
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_export::source::{Fragment, SourceError};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The maximum number of choices in a row, of results, and of servers that a traitor addresses.
pub(super) const MAX_CHOICES: usize = 6;
/// The maximum number of servers that the cards can show.
const MAX_SERVERS: u16 = 8;

/// The controls and results of a step in the plain layout.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Screen {
    /// Whether the step leaves the lesson, and opens its run in the full page.
    pub opens_full_page: bool,
    /// Whether the button to the next step appears only after the first result.
    pub is_required: bool,
    /// The text beside the controls, unless the rows have their own. May be empty.
    pub prompt: String,
    /// The label of the button to the next step. May be empty.
    pub next: String,
    /// What the cards of the nodes show, besides names and decisions.
    pub details: Vec<Detail>,
    pub(super) choices: Choices,
    pub(super) results: Vec<Ending>,
}

/// Something that the cards of a plain stage can show.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Detail {
    /// The word "traitor" on Byzantine nodes.
    Traitors,
    /// The votes that a server holds.
    Votes,
    /// A server's pending timeout.
    Timer,
}

/// The kinds of choice that a screen can offer, and how each is numbered.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) enum Choices {
    /// Rows of buttons. A choice takes one entry of each row, and its number has one digit per row,
    /// with the first row as the lowest digit. Without rows, the runs are played unchanged.
    Listed(Vec<ButtonRow>),
    /// The learner decides which of two requests the two-faced nodes show to each correct server.
    /// Bit i of a choice is set if the i-th of those servers is shown the second request.
    Camps,
}

/// A row of buttons.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct ButtonRow {
    pub(super) prompt: String,
    /// The label of each button, and the changes that it makes to all runs of the step. There is at
    /// least one.
    pub(super) entries: Vec<(String, Rc<Fragment>)>,
}

/// A way in which a choice can end. The ending's text is the item with the same index in the step's
/// explanation.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Ending {
    pub(super) when: Query,
    pub(super) stop: Option<Query>,
    /// For each of two shown runs, a few words on how the run ended, and whether that is a failure.
    pub(super) verdicts: Vec<(String, bool)>,
}

/// Returns whether the cards can show a run faithfully. Cards can only show votes for requests,
/// crashes, and servers that are traitors for the whole run.
fn fits_cards(run: &Scenario) -> bool {
    let is_drawn = |action: &FaultInjection| {
        let is_traitor = (0..run.servers()).any(|node| action.corrupts(NodeId(node)).is_some());
        action.fault.name == names::CRASH
            || is_traitor && action.at == Time::ZERO && action.until.is_none()
    };
    run.spec.has_votings
        && run.spec.values.is_some()
        && run.servers() <= MAX_SERVERS
        && run.script.iter().all(is_drawn)
}

fn is_two_faced(action: &FaultInjection) -> bool {
    action.args.name("behaviour") == Some(TWO_FACED.name)
}

impl Screen {
    /// Returns whether the step opens the full page without being shown first. That does not apply
    /// to a lesson in a frame.
    #[must_use]
    pub const fn leaves_at_once(&self) -> bool {
        self.opens_full_page && self.next.is_empty()
    }

    /// Splits the number of a choice into its digits. Yields each row, the index of the chosen
    /// entry in that row, and the row's place value.
    fn digits(&self, choice: usize) -> impl Iterator<Item = (&ButtonRow, usize, usize)> {
        let rows = match &self.choices {
            Choices::Listed(rows) => &rows[..],
            Choices::Camps => &[],
        };
        rows.iter().scan(1, move |next_place_value, row| {
            let place_value = *next_place_value;
            *next_place_value *= row.entries.len();
            Some((row, choice / place_value % row.entries.len(), place_value))
        })
    }

    /// Returns the labels of the first row of buttons.
    pub fn labels(&self) -> impl Iterator<Item = &str> {
        let entries = self.digits(0).take(1).flat_map(|digit| &digit.0.entries);
        entries.map(|(label, _)| label.as_str())
    }

    /// Returns the prompt and the buttons of each row. Each button has its label, and the choice
    /// that pressing it makes when the choice is `current`.
    #[must_use]
    pub fn rows(&self, current: usize) -> Vec<(&str, Vec<(&str, usize)>)> {
        let rows = self.digits(current).map(|(row, digit, place_value)| {
            let labels = row.entries.iter().map(|entry| entry.0.as_str());
            // Set this row's digit to zero, and then count through its values.
            let choices = (current - digit * place_value..).step_by(place_value);
            (row.prompt.as_str(), labels.zip(choices).collect())
        });
        rows.collect()
    }

    /// Returns what a result says about each shown run, and whether that run has failed.
    #[must_use]
    pub fn verdicts(&self, result: usize) -> &[(String, bool)] {
        self.results
            .get(result)
            .map_or(&[], |result| &result.verdicts)
    }

    /// Returns the servers whose message the learner chooses on the stage, in the order of their
    /// bits. The list is empty unless the choices are camps.
    #[must_use]
    pub fn addressed(&self, given: &Scenario) -> Vec<NodeId> {
        let is_correct = |node: &NodeId| {
            given
                .script
                .iter()
                .all(|action| action.corrupts(*node).is_none())
        };
        match self.choices {
            Choices::Camps => (0..given.servers())
                .map(NodeId)
                .filter(is_correct)
                .collect(),
            Choices::Listed(_) => Vec::new(),
        }
    }

    /// Returns the number of possible choices.
    #[must_use]
    pub fn choice_count(&self, given: &Scenario) -> usize {
        match &self.choices {
            Choices::Listed(rows) => rows.iter().map(|row| row.entries.len()).product(),
            Choices::Camps => 1 << self.addressed(given).len().min(MAX_CHOICES),
        }
    }

    /// Describes a choice by its labels, or by the request that each server is shown, as in
    /// `1: m1, 2: m2`.
    #[must_use]
    pub fn described(&self, given: &Scenario, choice: usize) -> String {
        let shown_requests = self.addressed(given).into_iter().enumerate();
        let shown_requests =
            shown_requests.map(|(bit, node)| format!("{node}: m{}", 1 + (choice >> bit & 1)));
        let labels = self
            .digits(choice)
            .map(|(row, digit, _)| row.entries[digit].0.clone());
        labels.chain(shown_requests).collect::<Vec<_>>().join(", ")
    }

    /// Returns the index of the first result whose condition holds.
    pub(super) fn result(&self, scope: &Scope<'_>) -> Result<Option<usize>, SourceError> {
        let holding = self.results.iter();
        let holding = holding.map(|ending| scope.read(&ending.when, Found::truth));
        let holding = holding.collect::<Result<Vec<_>, _>>()?;
        Ok(holding.iter().position(|holds| *holds))
    }

    /// Divides the correct servers into the two camps of a choice, by changing the script's
    /// two-faced actions. Returns `None` if the scenario does not suit camps.
    fn divide(&self, scenario: &mut Scenario, choice: usize) -> Option<()> {
        let addressed = self.addressed(scenario);
        let servers = scenario.servers();
        let traitor = scenario.script.iter().find(|action| is_two_faced(action))?;
        let traitor = traitor.args.node("node").filter(|node| node.0 < servers)?;
        if scenario.clients() != 2 || !(1..=MAX_CHOICES).contains(&addressed.len()) {
            return None;
        }
        let mut camps = vec![Vec::new(), Vec::new()];
        for (bit, node) in addressed.into_iter().enumerate() {
            camps[choice >> bit & 1].push(node);
        }
        // A camp cannot be empty, and cannot be dropped either, because the first request needs the
        // first camp. So the traitor fills an empty camp.
        for camp in camps.iter_mut().filter(|camp| camp.is_empty()) {
            camp.push(traitor);
        }
        for action in scenario
            .script
            .iter_mut()
            .filter(|action| is_two_faced(action))
        {
            action.args.0.insert("camps", Value::Groups(camps.clone()));
            action.args.0.insert(SPLIT_CLIENTS, Value::Flag(true));
        }
        Some(())
    }
}

/// Returns the items of a text that begins with a list, and no items for any other text.
pub(super) fn items(text: &Prose) -> &[Node] {
    match text.0.first() {
        Some(Node::Element(Tag::List(_), items)) => items,
        _ => &[],
    }
}

impl Step {
    /// Returns the step's screen, if the step has the plain layout.
    #[must_use]
    pub const fn screen(&self) -> Option<&Screen> {
        self.screen.as_ref()
    }

    /// Returns whether the step has the plain layout, and the cards can show every run of every
    /// choice. Any other screen uses the ordinary stage.
    #[must_use]
    pub fn has_cards(&self) -> bool {
        let Some(screen) = &self.screen else {
            return false;
        };
        // Camps change neither the system nor the kinds of fault, so one choice of camps stands for
        // all.
        let count: usize = screen
            .digits(0)
            .map(|digit| digit.0.entries.len())
            .product();
        let mut choices = (0..count).map(|choice| self.scenarios_of_choice(choice));
        choices.all(|runs| runs.is_ok_and(|run| run.iter().all(fits_cards)))
    }

    /// Returns the scenarios of the step's runs after the choice with this number.
    ///
    /// # Errors
    /// Fails as [`Step::scenarios`] does, or if the run does not suit the plain layout.
    pub fn scenarios_of_choice(&self, choice: usize) -> Result<Vec<Scenario>, SourceError> {
        let Some(screen) = &self.screen else {
            return self.scenarios();
        };
        let changed = self.runs.iter().map(|run| {
            let changes = screen
                .digits(choice)
                .map(|(row, digit, _)| &row.entries[digit].1);
            changes
                .fold(run.clone(), |run, change| run.changed_by(change))
                .scenario()
        });
        let mut scenarios = changed.collect::<Result<Vec<_>, _>>()?;
        if matches!(screen.choices, Choices::Camps) {
            screen.divide(&mut scenarios[0], choice).ok_or_else(|| {
                self.at.refuse(t!(
                    "\"choices: camps\" needs a two-faced server that is given by its number, two clients, and from 1 to {most} correct servers",
                    most = MAX_CHOICES
                ))
            })?;
        }
        Ok(scenarios)
    }

    /// Returns the text of the result with this index, or the whole explanation if there is no such
    /// result.
    #[must_use]
    pub fn result_text(&self, result: Option<usize>) -> Prose {
        match result.and_then(|index| items(&self.explanation).get(index)) {
            Some(Node::Element(_, content)) => Prose(content.clone()),
            _ => self.explanation.clone(),
        }
    }
}
