//! Chooses the violation that the stage shows, and asks the system for the facts of that violation.
//! If the system supplies none, the facts are built from the values that the checker recorded.

#[cfg(test)]
mod tests;

use super::{Conflict, ConflictFact, Look};
use crate::present::{FlashKind, Present};
use quorumscope_engine::check::property::{ClaimFilter, Witness};
use quorumscope_engine::declarations::facts::Violation;
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

/// Returns whether a witness says that two nodes have different values.
fn is_disagreement(witness: &Witness) -> bool {
    match (&witness.nodes[..], &witness.values[..]) {
        ([a, b], [one, other]) => a != b && one != other,
        _ => false,
    }
}

/// Returns the witness of the most severe violation in which two nodes have different values.
pub(super) fn disagreement(present: &Present) -> Option<&Witness> {
    let first_witnesses = present.properties.iter();
    let first_witnesses = first_witnesses
        .filter_map(|entry| Some((entry.promise.severity, entry.witnesses.first()?)));
    let gravest = first_witnesses
        .filter(|entry| is_disagreement(entry.1))
        .max_by_key(|entry| entry.0);
    Some(gravest?.1)
}

/// Returns the indices of the property and of the witness to show.
///
/// A violation that has just happened is preferred, as in the caption. Otherwise the choice is the
/// first violation of the most severe property, as in the verdict.
fn chosen(present: &Present) -> Option<(usize, usize)> {
    let mut flashes = present.flashes.iter();
    let violation_flash = flashes.find(|flash| matches!(flash.kind, FlashKind::Violation(_)));
    // The properties are reversed because `max_by_key` returns the last of equal maxima.
    let candidates = present.properties.iter().enumerate().rev();
    let candidates = candidates
        .filter(|entry| !entry.1.holds())
        .map(|(property, status)| {
            let mut times = status.witnesses.iter().map(|witness| witness.at);
            let recent_witness =
                violation_flash.and_then(|flash| times.position(|at| at == flash.at));
            let rank = (recent_witness.is_some(), status.promise.severity);
            (rank, (property, recent_witness.unwrap_or(0)))
        });
    Some(candidates.max_by_key(|ranked| ranked.0)?.1)
}

impl Conflict {
    /// Adds the facts of the violation to show, if there is one.
    pub(super) fn add_facts(&mut self, world: &dyn World, present: &Present) -> Option<()> {
        let (property, index) = chosen(present)?;
        let violation = Violation::new(world, property, index)?;
        self.at = violation.witness.at;
        let Some(facts) = registry::system(present.spec.name).facts()(&violation) else {
            let observed_claims = present.properties[property].promise.claims;
            return self.add_values(&violation, observed_claims == [ClaimFilter::Applied]);
        };
        self.is_pair = facts.is_pair;
        self.facts
            .extend(facts.all.into_iter().map(|fact| ConflictFact {
                node: fact.node,
                look: Look::Other,
                text: fact.text,
                votes: None,
            }));
        Some(())
    }

    /// Adds a fact for each of the two values of a witness, under the names that the witness gives
    /// them. `is_logged` says whether the values were executed as entries of a log.
    fn add_values(&mut self, violation: &Violation<'_>, is_logged: bool) -> Option<()> {
        let nodes = [violation.node(0)?, violation.node(1)?];
        let values = [violation.value(0)?, violation.value(1)?];
        let spec = violation.world.scenario().spec;
        let slot = violation.witness.sequence;
        for index in [0, 1] {
            let value = match values[index] {
                // Each system has its own term for an empty value, such as a no-op.
                "null" => t(spec.sentences.null).into(),
                name => violation.operations().compact(t(name)),
            };
            let short = if values[index] == "null" {
                t!("empty").into()
            } else {
                String::clone(&value)
            };
            // The value whose name sorts first gets the first look. The index breaks a tie.
            let is_first = (values[index], index) < (values[1 - index], 1 - index);
            self.facts.push(ConflictFact {
                node: nodes[index],
                votes: None,
                look: if is_first { Look::First } else { Look::Second },
                text: match () {
                    // Entries of different rounds can have the same contents.
                    () if index == 1 && values == ["null"; 2] => t!("another").into(),
                    () if index == 1 && values[0] == values[1] => {
                        Text::from(t!("another entry with {value}", value)).or(t!("another"))
                    }
                    () if is_logged && slot > 0 => {
                        Text::from(t!("position {slot}: {value}", slot, value)).or(short)
                    }
                    () => Text::from(value).or(short),
                },
            });
        }
        (self.is_pair, self.replaces_rows) = (true, is_disagreement(violation.witness));
        Some(())
    }
}
