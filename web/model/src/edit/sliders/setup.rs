//! Represents a run as a base scenario plus the values of its main settings, which the sliders edit
//! and the address shows.
//!
//! Editing a scenario directly loses information: a smaller cluster drops faults, and a scaled
//! latency is rounded. A [`Setup`] therefore keeps its base unchanged, and applies all of its
//! values to the base again after each move. The run then depends only on the values, and not on
//! the order in which they were set.
//!
//! The values are applied by the code that reads links, so that a slider and its link parameter
//! mean the same.

use super::limit::{Limit, with_limit};
use crate::edit::setup::latency::{mean, with_mean};
use crate::edit::setup::{
    byzantine_nodes, current_behaviour, loss, opening_run, traitors, with_loss,
};
use crate::edit::typed_link::{BaseRun, TraitorPlacement, Traitors, TypedLink, Words, get, word};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{differences, read_over};

/// A run, as a base and the values of the main settings.
#[derive(Clone)]
pub(crate) struct Setup {
    /// The scenario to which the values are applied. Its latency model is scaled to the mean
    /// `latency`.
    base: Scenario,
    /// How a link names the base. `None` for a base that a link cannot name, such as a file's
    /// scenario.
    origin: Option<BaseRun>,
    /// The size of the main role, n.
    pub(super) size: u16,
    /// The traitors, unless they are those of the base.
    traitors: Option<Traitors>,
    /// The behaviour that a link gave to the first nodes. Choosing this behaviour again puts the
    /// traitors back on those nodes.
    of_first_nodes: Option<String>,
    /// The mean latency.
    pub(super) latency: Span,
    /// The probability of message loss, per mille.
    pub(super) loss: u16,
    /// The parameters for all other settings.
    others: Words,
    /// A cluster size at which all parameters in `others` are valid.
    others_size: u16,
    pub(crate) limit: Limit,
}

impl Setup {
    /// Returns the setup for the query that opened `run`, if the query describes the whole run.
    pub(crate) fn from_query(query: &Words, run: &Scenario) -> Option<Self> {
        let origin = get(query, "preset").map_or(Some(BaseRun::Defaults), BaseRun::preset)?;
        let link = TypedLink::new(run, origin, Traitors::from_query(query, run))?;
        Self::from_link(link, run)
    }

    /// Guesses a setup for a run that came without one: from a packed link, a file or another kind
    /// of edit.
    pub(super) fn guess(run: &Scenario, preset: Option<&str>) -> Self {
        let from_typed_link =
            TypedLink::guess(run, preset).and_then(|link| Self::from_link(link, run));
        from_typed_link.unwrap_or_else(|| Self::whole(run))
    }

    /// Returns a setup whose base is the run itself.
    fn whole(run: &Scenario) -> Self {
        Self {
            base: run.clone(),
            origin: None,
            size: size_of(run),
            traitors: None,
            of_first_nodes: None,
            latency: mean(&run.latency),
            loss: loss(run),
            others: Vec::new(),
            others_size: size_of(run),
            limit: Limit::of(run, opening_run(run.spec).until),
        }
    }

    /// Returns the setup that corresponds to a typed link, if that setup reproduces `run`.
    fn from_link(link: TypedLink, run: &Scenario) -> Option<Self> {
        let mut base = with_limit(&link.base, run.until);
        // The base's own model is preferred, since scaling back from a rounded one may miss it.
        if with_mean(&base.latency, mean(&run.latency)) != run.latency {
            base.latency = run.latency.clone();
        }
        let mut other_settings = link.settings;
        other_settings.retain(|(name, _)| name != "latency" && name != "until");
        let on_first_nodes = link
            .traitors
            .as_ref()
            .filter(|chosen| chosen.placement == TraitorPlacement::FirstNodes);
        let setup = Self {
            base: base.with_timeouts_following(&link.base),
            origin: Some(link.origin),
            of_first_nodes: on_first_nodes.map(|traitors| traitors.behaviour.clone()),
            traitors: link.traitors,
            others: other_settings,
            limit: Limit::of(run, link.base.until),
            ..Self::whole(run)
        };
        setup.gives(run).then_some(setup)
    }

    /// Returns the query that opens the setup's run, if parameters on top of the base can express
    /// the run.
    pub(crate) fn to_query(&self) -> Option<String> {
        let origin = self.origin?;
        let link = TypedLink::new(&self.scenario().ok()?, origin, self.own_traitors().cloned())?;
        Some(link.query())
    }

    /// Builds the setup's scenario, or fails if a value is invalid in combination with the others.
    pub(super) fn scenario(&self) -> Result<Scenario, Problem> {
        // Link parameters cannot express every latency model or replace a preset's loss, so set
        // both directly.
        let mut base = self.base.clone();
        if loss(&base) != self.loss {
            base = with_loss(&base, self.loss);
        }
        base.latency = with_mean(&base.latency, self.latency);
        let base = base.with_timeouts_following(&self.base);
        // The size may rule out a setting, as n = 2 does a quorum of 3. Resizing last adapts it.
        let mut run = read_at(&base, self.size, &self.others).or_else(|_| {
            let valid = read_at(&base, self.others_size, &self.others)?;
            read_at(&valid, self.size, &[])
        })?;
        if let Some(traitors) = self.own_traitors() {
            let count = traitors.count.min(run.servers().into());
            // Hand-picked traitors can stay only without an origin. With an origin, the run must
            // match its link.
            let may_stay = self.origin.is_none() && traitors.behaviour == current_behaviour(&run);
            // Without a behaviour, the parameter `f` adds to the traitors that a preset has placed
            // by hand.
            let is_increase = traitors.placement == TraitorPlacement::Attack
                && traitors.behaviour == current_behaviour(&run)
                && (1..count).contains(&byzantine_nodes(&run).len());
            run = match may_stay
                .then(|| traitors::with_count(&run, count))
                .flatten()
            {
                Some(kept) => kept,
                None if is_increase => read_at(&run, self.size, &[word("f", &count)])?,
                None => read_at(&run, self.size, &traitors.words(count))?,
            };
        }
        run.until = self.limit.until;
        Ok(run)
    }

    /// Returns whether the setup builds exactly `run`.
    fn gives(&self, run: &Scenario) -> bool {
        self.scenario()
            .is_ok_and(|built| built.canonical() == run.canonical())
    }

    /// Returns the traitors that were chosen, even if their number is 0.
    pub(crate) const fn traitors(&self) -> Option<&Traitors> {
        self.traitors.as_ref()
    }

    /// Returns the chosen traitors, unless the base has as many of that kind. The base may have
    /// placed its traitors by hand.
    fn own_traitors(&self) -> Option<&Traitors> {
        self.traitors()
            .filter(|traitor| **traitor != Traitors::of(&self.base))
    }

    /// Sets f. If neither the setup nor its base has traitors, they are of the kind `next`.
    pub(super) fn set_traitor_count(&mut self, count: usize, next: Option<&Traitors>) {
        let base_traitors = Traitors::of(&self.base);
        let next = next.filter(|traitors| {
            base_traitors.count == 0 && self.base.spec.behaviour(&traitors.behaviour).is_some()
        });
        let traitors = self
            .traitors
            .get_or_insert(next.cloned().unwrap_or(base_traitors));
        traitors.count = count;
    }

    /// Sets the traitors' behaviour, and ensures that there is at least one traitor.
    pub(super) fn set_behaviour(&mut self, name: &str) {
        let traitors = self.traitors.get_or_insert(Traitors::of(&self.base));
        traitors.count = traitors.count.max(1);
        traitors.behaviour = name.into();
        traitors.placement = if self.of_first_nodes.as_deref() == Some(name) {
            TraitorPlacement::FirstNodes
        } else {
            TraitorPlacement::Attack
        };
    }

    /// Takes all settings without a field of their own from the scenario `wanted`.
    pub(super) fn set_others(
        &mut self,
        wanted: &Scenario,
        preset: Option<&str>,
    ) -> Result<(), Problem> {
        let wanted = with_limit(wanted, self.limit.until);
        let changes = differences(&self.scenario()?, &wanted);
        self.others_size = self.size;
        self.others
            .retain(|(name, _)| get(&changes, name).is_none());
        // A setting that is back at the base's value follows the size and the latency again.
        if self.gives(&wanted) {
            return Ok(());
        }
        self.others.extend(changes);
        // Parameters cannot express the change, as when a data type converts the script, so guess a
        // new setup.
        if !self.gives(&wanted) {
            *self = Self {
                limit: self.limit.clone(),
                ..Self::guess(&with_limit(&wanted, self.base.until), preset)
            };
        }
        Ok(())
    }
}

fn size_of(run: &Scenario) -> u16 {
    run.membership.count(run.spec.main_role())
}

/// Applies a size and then further parameters to a run.
fn read_at(run: &Scenario, size: u16, words: &[(String, String)]) -> Result<Scenario, Problem> {
    let mut words = words.to_vec();
    if size != size_of(run) {
        words.push(word("n", &size));
    }
    let (run, problems) = read_over(run, &words);
    problems.into_iter().next().map_or(Ok(run), Err)
}
