//! A second, independent auditor, written from the table of offences in `docs/reference/audit.md`.
//!
//! This auditor reads statements as JSON, knows the size of a quorum, and shares no code with the
//! real auditor.

mod blocks;

use quorumscope_engine::audit::Servers;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

pub(super) const OFFENCES: [&str; 7] = [
    "double-proposal",
    "double-vote",
    "hidden-certificate",
    "invalid-new-view",
    "double-order",
    "amnesia",
    "broken-lock",
];

fn number(value: &Value) -> u64 {
    value.as_u64().unwrap()
}

fn list(value: &Value) -> &[Value] {
    value.as_array().unwrap()
}

/// Returns the offence that exactly these statements show. A change of vote is reported as amnesia,
/// although a polka would excuse it.
pub(super) fn offence(statements: &[Value], scenario: &Scenario) -> Option<&'static str> {
    let (one, other) = match statements {
        [only] if only["kind"] == "new-view" => {
            return (!follows(only, scenario)).then_some("invalid-new-view");
        }
        [one, other] if one["signer"] == other["signer"] => (one, other),
        _ => return None,
    };
    if blocks::is_about_block(one) {
        return blocks::offence(one, other, scenario);
    }
    if one["kind"] == "commit" && other["kind"] == "view-change" {
        return hides(one, other).then_some("hidden-certificate");
    }
    if changes_vote(one, other) {
        return Some("amnesia");
    }
    let same = |fields: &[&str]| fields.iter().all(|field| one[field] == other[field]);
    if !same(&["kind", "view", "sequence", "path"]) || same(&["value", "digest"]) {
        return None;
    }
    match one["kind"].as_str()? {
        "pre-prepare" | "proposal" => Some("double-proposal"),
        "prepare" | "commit" | "prevote" | "precommit" => Some("double-vote"),
        "order" => Some("double-order"),
        _ => None,
    }
}

fn changes_vote(precommit: &Value, prevote: &Value) -> bool {
    (precommit["kind"] == "precommit" && prevote["kind"] == "prevote")
        && precommit["sequence"] == prevote["sequence"]
        && precommit["view"].as_i64() < prevote["view"].as_i64()
        && precommit["digest"] != prevote["digest"]
        && [precommit, prevote]
            .iter()
            .all(|vote| vote["value"] != "nil")
}

/// Returns the signers of a change of vote that no polka among these statements allows.
pub(super) fn amnesiacs(statements: &[Value], scenario: &Scenario) -> Servers {
    let vote = |statement: &Value, view: u64| {
        (
            number(&statement["sequence"]),
            view,
            statement["digest"].to_string(),
        )
    };
    let mut voters: BTreeMap<_, BTreeSet<u64>> = BTreeMap::new();
    let mut by_height: BTreeMap<_, BTreeMap<String, &Value>> = BTreeMap::new();
    for ballot in statements
        .iter()
        .filter(|statement| statement["kind"] == "prevote" || statement["kind"] == "precommit")
    {
        let signer = number(&ballot["signer"]);
        let own = by_height
            .entry((signer, number(&ballot["sequence"])))
            .or_default();
        own.insert(ballot.to_string(), ballot);
        if ballot["kind"] == "prevote" {
            voters
                .entry(vote(ballot, number(&ballot["view"])))
                .or_default()
                .insert(signer);
        }
    }
    voters.retain(|_, signers| signers.len() >= scenario.votes().quorum as usize);
    let is_amnesia = |precommit: &Value, prevote: &Value| {
        let mut rounds = number(&precommit["view"])..number(&prevote["view"]);
        changes_vote(precommit, prevote)
            && !rounds.any(|round| voters.contains_key(&vote(prevote, round)))
    };
    by_height.retain(|_, own| {
        own.values()
            .any(|one| own.values().any(|other| is_amnesia(one, other)))
    });
    by_height.keys().map(|key| NodeId(key.0 as u16)).collect()
}

fn hides(commit: &Value, change: &Value) -> bool {
    let covers = |value: &Value| {
        value["sequence"] == commit["sequence"] && number(&value["view"]) >= number(&commit["view"])
    };
    change["view"].as_i64() > commit["view"].as_i64()
        && number(&change["checkpoint"]) < number(&commit["sequence"])
        && !list(&change["certificates"]).iter().any(covers)
}

/// Returns whether a NEW-VIEW has a quorum of VIEW-CHANGEs, and proposes what they prescribe.
fn follows(new: &Value, scenario: &Scenario) -> bool {
    let changes = list(&new["view_changes"]);
    let for_view = changes
        .iter()
        .filter(|change| change["view"] == new["view"]);
    let signers: BTreeSet<_> = for_view.map(|change| number(&change["signer"])).collect();
    let low = changes
        .iter()
        .map(|change| number(&change["checkpoint"]))
        .max();
    let low = low.unwrap_or(0);
    let certificates: Vec<_> = changes
        .iter()
        .flat_map(|change| list(&change["certificates"]))
        .collect();
    let high = certificates
        .iter()
        .map(|certificate| number(&certificate["sequence"]))
        .max();
    let proposals = list(&new["proposals"]);
    let is_prescribed = |proposal: &Value| {
        let rivals = certificates.iter();
        let rivals = rivals.filter(|rival| rival["sequence"] == proposal["sequence"]);
        match rivals.clone().map(|rival| number(&rival["view"])).max() {
            None => proposal["value"] == "null",
            // If the newest view has several proposals, the first counts.
            Some(view) => {
                let mut newest = rivals.filter(|rival| rival["view"] == view);
                newest.next().unwrap()["digest"] == proposal["digest"]
            }
        }
    };
    let numbers = proposals
        .iter()
        .map(|proposal| number(&proposal["sequence"]));
    signers.len() >= scenario.votes().quorum as usize
        && numbers.eq(low + 1..=high.unwrap_or(low))
        && proposals.iter().all(is_prescribed)
}

/// Returns the signers of all other offences among these statements, by trying every statement and
/// every pair.
pub(super) fn offenders(statements: impl Iterator<Item = Value>, scenario: &Scenario) -> Servers {
    let mut by_signer: BTreeMap<u64, BTreeMap<String, Value>> = BTreeMap::new();
    for statement in statements {
        let own = by_signer.entry(number(&statement["signer"])).or_default();
        own.insert(statement.to_string(), statement);
    }
    by_signer.retain(|_, own| {
        let may_conflict = |one: &Value, other: &Value| {
            one["view"] == other["view"] && one["sequence"] == other["sequence"]
                || other["kind"] == "view-change"
                || blocks::follows_gap(other)
        };
        own.values().any(|one| {
            let mut others = own.values().filter(|other| may_conflict(one, other));
            offence(std::slice::from_ref(one), scenario).is_some()
                || others.any(|other| offence(&[one.clone(), other.clone()], scenario).is_some())
        })
    });
    by_signer.keys().map(|key| NodeId(*key as u16)).collect()
}
