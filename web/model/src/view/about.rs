//! Describes the run for the visitor: its title, its description, the preset that introduces it,
//! and its author's notes.

use super::View;
use crate::edit::variation::Variation;
use crate::ui::{BottomPanel, Panel};
use crate::view::mode::Appearance;
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::fault::Family;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Note;
use quorumscope_engine::t;
use quorumscope_session::visibility::Fact;
use quorumscope_systems::Presentation;
use quorumscope_systems::comparison::{paired_with, short_title, title_alone};
use quorumscope_systems::presets;

impl View {
    /// Returns the preset whose title and viewing hint open the overview, instead of the system's
    /// own introduction.
    #[must_use]
    pub fn introduced_preset(&self) -> Option<&'static Preset> {
        if !self.ui.allows(Fact::GlobalState) {
            return None;
        }
        let opening = registry::system(self.scenario.spec.name).opening().preset;
        let is_chosen = |name| {
            self.ui.side.scenario_chosen
                || opening.map_or(!self.scenario.script.is_empty(), |opening| opening != name)
        };
        let of_presentation = || presets::find(Presentation::of(&self.scenario).preset?);
        self.preset
            .filter(|preset| is_chosen(preset.name) && self.shows_all_of(preset))
            .or_else(of_presentation)
    }

    /// Returns the preset of the run's topic, if its title and task stand above the stage.
    ///
    /// The title and task stand there in the one-column layout, where the side panel would put them
    /// below the first screen.
    #[must_use]
    pub fn topic_above_stage(&self) -> Option<&'static Preset> {
        let ui = &self.ui;
        let is_topic = Presentation::of(&self.scenario).preset.is_some();
        let is_shown = ui.is_column() && is_topic && ui.offers(Panel::Overview);
        self.introduced_preset()
            .filter(|_| is_shown && !self.has_commentary())
    }

    /// Returns whether the run has begun and is paused.
    #[must_use]
    pub fn is_still(&self) -> bool {
        !self.clock.playing && self.present.now.0 > 0
    }

    /// Returns whether to hint that nodes can be broken. The hint appears once the first request
    /// has been answered, in a run in which nothing has failed yet.
    #[must_use]
    pub fn hints_at_breaking(&self) -> bool {
        let ui = &self.ui;
        let actors = &self.present.actors;
        let has_shown_work = || match self.scenario.clients() {
            // Without clients, four message delays stand in for the first response.
            0 => self.present.now.0 > 4 * self.scenario.latency.sampled_mean().0,
            _ => actors
                .iter()
                .any(|actor| actor.client && actor.summary.done > 0),
        };
        let is_whole = || {
            actors.iter().all(|actor| {
                NodeCondition::runs_program(&actor.status) && actor.status.side.is_none()
            })
        };
        !ui.preferences.has_broken
            && ui.can_break()
            && ui.mode.appearance != Appearance::Figure
            && ui.place.study.is_none()
            && ui.selection.current.is_none()
            && self.comparison.is_none()
            && self.present.properties.iter().all(PropertyStatus::holds)
            && has_shown_work()
            && is_whole()
    }

    /// Returns the title that the author gave the scenario, if any.
    #[must_use]
    pub fn given_title(&self) -> Option<String> {
        Some(self.scenario.title()).filter(|title| !title.is_empty())
    }

    /// Returns whether the author's commentary is shown instead of the page's suggestions.
    #[must_use]
    pub fn has_commentary(&self) -> bool {
        self.ui.place.study.is_none() && !self.scenario.commentary.is_empty()
    }

    /// Returns the notes that are shown now. They all belong to the same moment.
    #[must_use]
    pub fn shown_notes(&self) -> &[Note] {
        let mut moments = self.notes.chunk_by(|one, next| one.at == next.at);
        let shown = moments.find(|notes| Some(notes[0].at) == self.note);
        shown.unwrap_or_default()
    }

    /// Returns the title of what the stage shows, which is either one run or the two runs of a
    /// preset.
    #[must_use]
    pub fn title(&self) -> String {
        match self.preset.filter(|preset| self.shows_all_of(preset)) {
            Some(preset) => (self.given_title()).unwrap_or_else(|| t(preset.title).into()),
            None => self.title_alone(),
        }
    }

    /// Returns false if the preset has a second run that the stage does not show.
    fn shows_all_of(&self, preset: &Preset) -> bool {
        paired_with(preset.name).is_none_or(|system| {
            matches!(self.ui.shown_comparison(), Some(Variation::System(other)) if **other == *system)
        })
    }

    /// Returns the title of the main run, for a picture without the runs beside it.
    #[must_use]
    pub fn title_alone(&self) -> String {
        let of_preset = || Some(t(title_alone(self.preset?)?).into());
        self.given_title().or_else(of_preset).unwrap_or_else(|| {
            let system = t(self.scenario.spec.title);
            format!("{system} · {}", self.membership_summary())
        })
    }

    /// Returns the name of the main run's system, while another system runs beside it outside a
    /// lesson.
    #[must_use]
    pub fn compared_system(&self) -> Option<&'static str> {
        let spec = self.present.spec;
        let differs = self.compared_runs().any(|run| run.present.spec != spec);
        (differs && self.ui.place.study.is_none()).then(|| short_title(spec))
    }

    /// Returns whether the space-time diagram can be replaced by one diagram for each compared run.
    #[must_use]
    pub fn can_align(&self) -> bool {
        let ui = &self.ui;
        self.comparison.is_some()
            && ui.bottom.panel == BottomPanel::SpaceTime
            && ui.place.study.is_none()
            && self.ui.allows(Fact::GlobalState)
    }

    /// Returns whether each compared run has its own diagram. Unless the user has chosen, that is
    /// the case for three runs.
    #[must_use]
    pub fn is_aligned(&self) -> bool {
        self.can_align() && self.ui.bottom.aligned.unwrap_or(self.third_run.is_some())
    }

    /// Returns a summary of the cluster, such as `4 replicas, 1 Byzantine node`.
    #[must_use]
    pub fn membership_summary(&self) -> String {
        self.membership_of(&self.scenario)
    }

    pub(super) fn membership_of(
        &self,
        scenario: &quorumscope_engine::scenario::Scenario,
    ) -> String {
        let roles = scenario.membership.role_ranges();
        let serving = roles.filter(|(role, nodes)| role.serves && !nodes.is_empty());
        let mut phrases: Vec<String> = serving
            .map(|(role, nodes)| role.counted(nodes.len() as u16))
            .collect();
        let byzantine_count = crate::edit::setup::byzantine_nodes(scenario).len();
        if byzantine_count > 0 && self.ui.allows(Fact::Faults) {
            phrases.push(t!(
                "{traitors:# Byzantine node|# Byzantine nodes}",
                traitors = byzantine_count
            ));
        }
        phrases.join(", ")
    }

    /// Returns the run's name, which is made from its trace hash, once its end is known.
    #[must_use]
    pub fn run_id(&self) -> Option<String> {
        let final_hash = self.final_hash?;
        // The name is the upper 32 bits of the hash, in hexadecimal.
        Some(t!("run {name}", name = format!("{:08x}", final_hash >> 32)))
    }

    /// Returns a short description of the run, with its title, nodes, faults and seed.
    #[must_use]
    pub fn description(&self) -> String {
        let scenario = &self.scenario;
        let mut phrases = vec![self.title()];
        let has_title = self.preset.is_some() || self.given_title().is_some();
        for (role, nodes) in scenario.membership.role_ranges() {
            // A title that is neither a preset's nor an author's already lists the servers.
            if has_title || !role.serves {
                phrases.push(role.counted(nodes.len() as u16));
            }
        }
        let families = scenario.script.iter().map(|action| action.fault.family);
        let faults = families.filter(|family| *family != Family::Control).count();
        if faults > 0 {
            phrases.push(t!("{faults:# scripted fault|# scripted faults}", faults));
        }
        let summary = t!(
            "{run}, seed {seed}.",
            run = phrases.join(", "),
            seed = scenario.seed
        );
        match scenario.description().as_str() {
            "" => summary,
            description => format!("{summary} {description}"),
        }
    }
}
