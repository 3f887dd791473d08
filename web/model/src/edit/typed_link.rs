//! Finds the link that a person would type for a run, such as `?n=7&f=2&attack=silent&latency=200`.
//!
//! A typed link names an origin, which is a preset or a system's defaults, and lists the parameters
//! in which the run differs from that origin. Given the origin and the traitors, the link follows
//! from the run. A `Setup` knows both, and for any other run they are guessed. Either way, a link
//! is accepted only if reading it gives the same scenario.

use crate::edit::setup::{byzantine_nodes, current_behaviour, loss, with_loss, with_traitors};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::{Scenario, tolerance};
use quorumscope_export::link::{differences, read_query};
use quorumscope_systems::{self as systems, presets};

/// The parameters of a link, with their values.
pub(crate) type Words = Vec<(String, String)>;

/// Returns the value of the last parameter with this name.
pub(crate) fn get<'a>(words: &'a Words, name: &str) -> Option<&'a str> {
    words
        .iter()
        .rfind(|word| word.0 == name)
        .map(|word| &*word.1)
}

/// The run to which a link applies its parameters.
#[derive(Clone, Copy)]
pub(super) enum BaseRun {
    Defaults,
    Preset(&'static str),
}

impl BaseRun {
    pub(super) fn preset(name: &str) -> Option<Self> {
        presets::find(name).map(|preset| Self::Preset(preset.name))
    }

    fn words(self, spec: &Spec) -> Words {
        match self {
            Self::Preset(name) => vec![word("preset", &name)],
            Self::Defaults if spec == systems::first() => Vec::new(),
            Self::Defaults => vec![word("protocol", &spec.name)],
        }
    }
}

/// Which nodes become traitors.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum TraitorPlacement {
    /// `attack=`: the nodes that the behaviour needs, together with the situation that lets them
    /// act.
    Attack,
    /// `behaviour=`: the first nodes, with no other change to the run.
    FirstNodes,
}

/// The traitors of a link. There is a behaviour even if `count` is 0.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Traitors {
    pub(crate) count: usize,
    pub(super) behaviour: String,
    pub(super) placement: TraitorPlacement,
}

impl Traitors {
    /// Returns a run's traitors, assuming that they were placed as an attack.
    pub(super) fn of(run: &Scenario) -> Self {
        Self {
            count: byzantine_nodes(run).len(),
            behaviour: current_behaviour(run).into(),
            placement: TraitorPlacement::Attack,
        }
    }

    /// Returns the traitors that a query has given to its run, if the query names any.
    pub(crate) fn from_query(query: &Words, run: &Scenario) -> Option<Self> {
        let mut traitors = Self::of(run);
        let attack = get(query, "attack");
        let behaviour_name = attack.or(get(query, "behaviour"));
        if traitors.count == 0 {
            // The sliders count only servers, so they treat a client's attack as part of the
            // script.
            let behaviour = run.spec.behaviour(behaviour_name?);
            traitors.behaviour = behaviour
                .filter(|known| known.by != NodeFilter::Requesting)?
                .name
                .into();
        }
        // Without a behaviour, the parameter `f` keeps the attack of a preset.
        let preset = get(query, "preset").and_then(presets::find);
        let keeps_preset_attack = behaviour_name.is_none()
            && preset.is_some_and(|preset| !byzantine_nodes(&preset.scenario()).is_empty());
        if attack.is_none() && !keeps_preset_attack {
            traitors.placement = TraitorPlacement::FirstNodes;
        }
        (behaviour_name.is_some() || get(query, "f").is_some()).then_some(traitors)
    }

    /// Returns the link parameters for `count` traitors of this kind.
    pub(crate) fn words(&self, count: usize) -> Words {
        let name = match self.placement {
            TraitorPlacement::Attack => "attack",
            TraitorPlacement::FirstNodes => "behaviour",
        };
        vec![word("f", &count), word(name, &self.behaviour)]
    }
}

/// A link that is known to open its run.
pub(crate) struct TypedLink {
    pub(super) origin: BaseRun,
    /// The origin's run.
    pub(super) base: Scenario,
    pub(super) traitors: Option<Traitors>,
    /// The parameters other than the origin, the size, the traitors and the loss.
    pub(super) settings: Words,
    words: Words,
}

impl TypedLink {
    /// Returns the link to a run with this origin and these traitors, or `None` if parameters
    /// cannot express the rest of the run, such as a script or a text.
    pub(super) fn new(run: &Scenario, origin: BaseRun, traitors: Option<Traitors>) -> Option<Self> {
        let mut words = origin.words(run.spec);
        let (base, _) = read_query(&words);
        let without_traitors = with_traitors(run, 0, "");
        // Parameters can add only traitors and loss to the script of the base.
        if base.spec != run.spec || with_loss(&without_traitors, 0).script.len() > base.script.len()
        {
            return None;
        }
        // What an attack sets up needs no parameter.
        let target = &match traitors.as_ref().map(|traitor| traitor.placement) {
            Some(TraitorPlacement::Attack) => without_traitors,
            Some(TraitorPlacement::FirstNodes) => tolerance::lowered(run),
            None => run.clone(),
        };
        // The size comes first, because other settings follow it.
        words.extend(
            differences(&base, target)
                .into_iter()
                .find(|difference| difference.0 == "n"),
        );
        let (mut resized_base, _) = read_query(&words);
        // No parameter is needed either for what the attack removes from the base, such as the
        // clients of its occasion.
        if traitors.as_ref().map(|chosen| chosen.placement) == Some(TraitorPlacement::Attack) {
            resized_base = with_traitors(&resized_base, 0, "");
        }
        let settings = differences(&resized_base, target);
        if let Some(traitors) = &traitors {
            words.extend(traitors.words(byzantine_nodes(run).len()));
        }
        words.extend_from_slice(&settings);
        if loss(run) != loss(&base) {
            // The parameter is a percentage, and one per mille is 100,000 millionths of a percent.
            words.push(word("loss", &millionths(u64::from(loss(run)) * 100_000)));
        }
        // Accept the link only if it reads back as the same run and needs no escaping.
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b".,-_".contains(&byte);
        let (read_back, notices) = read_query(&words);
        let is_same = notices.is_empty() && read_back.canonical() == run.canonical();
        (is_same && words.iter().all(|word| word.1.bytes().all(is_plain))).then_some(Self {
            origin,
            base,
            traitors,
            settings,
            words,
        })
    }

    /// Guesses a link to a run. The link is based on `preset` if possible, and otherwise on the
    /// system's defaults or opening preset, whichever needs fewer parameters.
    pub(crate) fn guess(run: &Scenario, preset: Option<&str>) -> Option<Self> {
        let over = |origin| Self::guess_traitors(run, origin);
        preset.and_then(BaseRun::preset).and_then(over).or_else(|| {
            let opening = registry::system(run.spec.name)
                .opening()
                .preset
                .and_then(BaseRun::preset);
            let origins = [BaseRun::Defaults].into_iter().chain(opening);
            origins.filter_map(over).min_by_key(|link| link.words.len())
        })
    }

    /// Returns a link on top of `origin`, trying no traitor parameters first, then `attack=`, then
    /// `behaviour=`.
    fn guess_traitors(run: &Scenario, origin: BaseRun) -> Option<Self> {
        if let Some(link) = Self::new(run, origin, None) {
            return Some(link);
        }
        let mut traitors = Traitors::of(run);
        if traitors.count == 0 {
            // The link must take away the traitors of its preset.
            let (base, _) = read_query(&origin.words(run.spec));
            traitors.behaviour = byzantine_nodes(&base).pop()?.1.into();
        }
        Self::new(run, origin, Some(traitors.clone())).or_else(|| {
            traitors.placement = TraitorPlacement::FirstNodes;
            Self::new(run, origin, Some(traitors))
        })
    }

    pub(crate) fn query(&self) -> String {
        query(&self.words)
    }
}

/// Returns a link parameter as a pair of name and value.
pub(crate) fn word(name: &str, value: &dyn ToString) -> (String, String) {
    (name.into(), value.to_string())
}

/// Joins parameters into a query string.
pub(crate) fn query(words: &Words) -> String {
    let pairs = Vec::from_iter(words.iter().map(|(name, value)| format!("{name}={value}")));
    if pairs.is_empty() {
        // An address without a parameter opens another run.
        return format!("?protocol={}", systems::first().name);
    }
    format!("?{}", pairs.join("&"))
}

/// Formats a number of millionths as a decimal.
pub(crate) fn millionths(count: u64) -> String {
    let digits = format!("{}.{:06}", count / 1_000_000, count % 1_000_000);
    digits.trim_end_matches('0').trim_end_matches('.').into()
}
