//! A step in the plain layout: one screen with a text, a stage and the step's own choices.
//!
//! The choices are few, so that the check can play every one.

use super::query::{Scope, Value as Found};
use super::{Node, Prose, Query, Step, Tag};
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::fault::behaviours::{SPLIT_CLIENTS, TWO_FACED};
use quorumscope_engine::model::knob::Value;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_export::source::{Fragment, SourceError};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The most listed choices, the most results, and the most servers that a traitor addresses.
pub(super) const MAX_CHOICES: usize = 6;
/// The most servers that fit on the stage.
const MAX_SERVERS: u16 = 8;

/// What a step in the plain layout offers.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Screen {
    /// Whether the step leaves the lesson, and opens its run in the full page.
    pub opens_full_page: bool,
    /// The text beside the controls; may be empty.
    pub prompt: String,
    /// The label of the button that leads on; may be empty.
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

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) enum Choices {
    /// Labelled changes to all runs of the step. Without any, the runs are played as they are.
    Listed(Vec<(String, Rc<Fragment>)>),
    /// Which of two requests the two-faced nodes show to each correct server. Bit i of a choice is
    /// set if the i-th of those servers is shown the second request.
    Camps,
}

/// One way in which a choice can end. Its text is the item of the explanation with its index.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Ending {
    pub(super) when: Query,
    pub(super) stop: Option<Query>,
}

fn is_two_faced(action: &FaultInjection) -> bool {
    action.args.name("behaviour") == Some(TWO_FACED.name)
}

impl Screen {
    /// The labels of its listed choices.
    pub fn labels(&self) -> impl Iterator<Item = &str> {
        let listed = match &self.choices {
            Choices::Listed(listed) => &listed[..],
            Choices::Camps => &[],
        };
        listed.iter().map(|(label, _)| label.as_str())
    }

    /// The servers whose message the learner chooses on the stage, in the order of their bits.
    #[must_use]
    pub fn addressed(&self, given: &Scenario) -> Vec<NodeId> {
        let is_correct = |node: &NodeId| given.script.iter().all(|it| it.corrupts(*node).is_none());
        match self.choices {
            Choices::Camps => (0..given.servers())
                .map(NodeId)
                .filter(is_correct)
                .collect(),
            Choices::Listed(_) => Vec::new(),
        }
    }

    /// The number of its choices.
    #[must_use]
    pub fn choice_count(&self, given: &Scenario) -> usize {
        match &self.choices {
            Choices::Listed(listed) => listed.len().max(1),
            Choices::Camps => 1 << self.addressed(given).len().min(MAX_CHOICES),
        }
    }

    /// The label of a choice, or else the request that each server is shown, as `1: m1, 2: m2`.
    #[must_use]
    pub fn described(&self, given: &Scenario, choice: usize) -> String {
        let told = self.addressed(given).into_iter().enumerate();
        let told = told.map(|(bit, node)| format!("{node}: m{}", 1 + (choice >> bit & 1)));
        let label = self.labels().nth(choice).map(String::from);
        label.unwrap_or_else(|| told.collect::<Vec<_>>().join(", "))
    }

    /// The index of the first result whose condition holds.
    pub(super) fn result(&self, scope: &Scope<'_>) -> Result<Option<usize>, SourceError> {
        let holding = self.results.iter();
        let holding = holding.map(|it| scope.read(&it.when, Found::truth));
        let holding = holding.collect::<Result<Vec<_>, _>>()?;
        Ok(holding.iter().position(|holds| *holds))
    }

    /// Divides the correct servers into the camps of a choice.
    fn divide(&self, scenario: &mut Scenario, choice: usize) -> Option<()> {
        let (addressed, servers) = (self.addressed(scenario), scenario.servers());
        let traitor = scenario.script.iter().find(|it| is_two_faced(it))?;
        let traitor = traitor.args.node("node").filter(|it| it.0 < servers)?;
        if scenario.clients() != 2 || !(1..=MAX_CHOICES).contains(&addressed.len()) {
            return None;
        }
        let mut camps = vec![Vec::new(), Vec::new()];
        for (bit, node) in addressed.into_iter().enumerate() {
            camps[choice >> bit & 1].push(node);
        }
        // A camp cannot be empty, and the first request needs the first camp.
        for camp in camps.iter_mut().filter(|camp| camp.is_empty()) {
            camp.push(traitor);
        }
        for action in scenario.script.iter_mut().filter(|it| is_two_faced(it)) {
            action.args.0.insert("camps", Value::Groups(camps.clone()));
            action.args.0.insert(SPLIT_CLIENTS, Value::Flag(true));
        }
        Some(())
    }
}

/// The items of a text that is one list.
pub(super) fn items(text: &Prose) -> &[Node] {
    match text.0.first() {
        Some(Node::Element(Tag::List(_), items)) => items,
        _ => &[],
    }
}

impl Step {
    /// What it offers, if it has the plain layout.
    #[doc(hidden)]
    #[must_use]
    pub const fn screen(&self) -> Option<&Screen> {
        self.screen.as_ref()
    }

    /// The scenarios of its runs after the choice with this index.
    ///
    /// # Errors
    /// Fails as [`Step::scenarios`] does, or if the run does not suit the plain layout.
    #[doc(hidden)]
    pub fn scenarios_of_choice(&self, choice: usize) -> Result<Vec<Scenario>, SourceError> {
        let mut scenarios = self.scenarios()?;
        let Some(screen) = &self.screen else {
            return Ok(scenarios);
        };
        match &screen.choices {
            Choices::Listed(listed) => {
                if let Some((_, changes)) = listed.get(choice) {
                    let changed = self.runs.iter().map(|it| it.changed_by(changes).scenario());
                    scenarios = changed.collect::<Result<_, _>>()?;
                }
            }
            Choices::Camps => screen.divide(&mut scenarios[0], choice).ok_or_else(|| {
                self.at.refuse(t!(
                    "\"choices: camps\" needs a two-faced server that is given by its number, two clients, and from 1 to {most} correct servers",
                    most = MAX_CHOICES
                ))
            })?,
        }
        if scenarios[0].servers() > MAX_SERVERS && !screen.opens_full_page {
            let most = MAX_SERVERS;
            let message = t!("the plain layout has room for {most} servers", most);
            return Err(self.at.refuse(message));
        }
        Ok(scenarios)
    }

    /// The text of the result with this index, or the whole explanation if there is none.
    #[doc(hidden)]
    #[must_use]
    pub fn result_text(&self, result: Option<usize>) -> Prose {
        match result.and_then(|index| items(&self.explanation).get(index)) {
            Some(Node::Element(_, content)) => Prose(content.clone()),
            _ => self.explanation.clone(),
        }
    }
}
