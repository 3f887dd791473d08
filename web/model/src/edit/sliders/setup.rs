//! The main settings as one value, which the sliders edit and the address prints.
//!
//! Editing a scenario loses information: a smaller cluster drops faults, and a scaled latency is
//! rounded. So a [`Setup`] keeps its base unchanged, and applies all its values to it again after each
//! move. The run then depends on the values, and not on the way to them. The reader of links does the
//! applying, so that a slider and its parameter mean the same.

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
    /// The run beneath the values. Its latency model is the one that is scaled.
    base: Scenario,
    /// What a link calls the base; `None` for a whole scenario, such as a file's.
    origin: Option<BaseRun>,
    /// The size of the main role, n.
    pub(super) size: u16,
    /// The traitors, unless they are those of the base.
    traitors: Option<Traitors>,
    /// The behaviour that a link gave to the first nodes. Choosing it again puts it back there.
    of_first_nodes: Option<String>,
    /// The mean latency.
    pub(super) latency: Span,
    /// The probability of message loss, per mille.
    pub(super) loss: u16,
    /// The parameters for all other settings.
    others: Words,
    /// A size at which all of those are valid.
    others_size: u16,
    pub(crate) limit: Limit,
}

impl Setup {
    /// The setup of the query that has opened `run`, if it describes all of it.
    pub(crate) fn from_query(query: &Words, run: &Scenario) -> Option<Self> {
        let origin = get(query, "preset").map_or(Some(BaseRun::Defaults), BaseRun::preset)?;
        let link = TypedLink::new(run, origin, Traitors::from_query(query, run))?;
        Self::from_link(link, run)
    }

    /// A setup for a run that came without one: from a packed link, a file or another edit.
    pub(super) fn guess(run: &Scenario, preset: Option<&str>) -> Self {
        let linked = TypedLink::guess(run, preset).and_then(|it| Self::from_link(it, run));
        linked.unwrap_or_else(|| Self::whole(run))
    }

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

    fn from_link(link: TypedLink, run: &Scenario) -> Option<Self> {
        let mut base = with_limit(&link.base, run.until);
        // The base's own model is preferred, since scaling back from a rounded one may miss it.
        if with_mean(&base.latency, mean(&run.latency)) != run.latency {
            base.latency = run.latency.clone();
        }
        let mut others = link.settings;
        others.retain(|(name, _)| name != "latency" && name != "until");
        let first_nodes = link
            .traitors
            .as_ref()
            .filter(|traitor| traitor.placement == TraitorPlacement::FirstNodes);
        let setup = Self {
            base: base.with_timeouts_following(&link.base),
            origin: Some(link.origin),
            of_first_nodes: first_nodes.map(|it| it.behaviour.clone()),
            traitors: link.traitors,
            others,
            limit: Limit::of(run, link.base.until),
            ..Self::whole(run)
        };
        setup.gives(run).then_some(setup)
    }

    /// The query that opens its run, if parameters on top of its base can express that.
    pub(crate) fn to_query(&self) -> Option<String> {
        let origin = self.origin?;
        let link = TypedLink::new(&self.scenario().ok()?, origin, self.own_traitors().cloned())?;
        Some(link.query())
    }

    /// Its run, or why a value is invalid beside the others.
    pub(super) fn scenario(&self) -> Result<Scenario, Problem> {
        // No parameter has every latency model, or replaces a preset's loss.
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
            // With an origin, the run is what its link says.
            let may_stay = self.origin.is_none() && traitors.behaviour == current_behaviour(&run);
            // Alone, `f` adds to the traitors that a preset has placed by hand.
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

    fn gives(&self, run: &Scenario) -> bool {
        self.scenario()
            .is_ok_and(|it| it.canonical() == run.canonical())
    }

    /// The traitors that were chosen, even if their number is 0.
    pub(crate) const fn traitors(&self) -> Option<&Traitors> {
        self.traitors.as_ref()
    }

    /// The same, unless the base has as many of that kind. It may have placed them by hand.
    fn own_traitors(&self) -> Option<&Traitors> {
        self.traitors()
            .filter(|traitor| **traitor != Traitors::of(&self.base))
    }

    /// Sets f. If neither the setup nor its base has traitors, they are of the kind `next`.
    pub(super) fn set_traitor_count(&mut self, count: usize, next: Option<&Traitors>) {
        let of_base = Traitors::of(&self.base);
        let next = next
            .filter(|it| of_base.count == 0 && self.base.spec.behaviour(&it.behaviour).is_some());
        let traitors = self
            .traitors
            .get_or_insert(next.cloned().unwrap_or(of_base));
        traitors.count = count;
    }

    /// Sets the behaviour, of at least one traitor.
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

    /// Takes the other settings from a run.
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
        // The change went beyond parameters, as when a data type converts the script.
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
