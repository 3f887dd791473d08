//! Resolves the parameter names of a hand-written link, and warns about parameters that have no
//! effect.
//!
//! A parameter may be given by its identifier, an alias, or the label that the page shows for it.
//! Names that control the page's display, or that trackers and other sites append, are skipped
//! silently. Any other name gets a warning, with a suggestion if one is close.

use super::query::{
    ATTACK, configured, general_parameters, is_parameter, known_behaviour, parameters,
};
use super::{find_in, query_of, read_query};
use crate::values::identifiers::{Confusable, takes_nodes};
use quorumscope_engine::base::json::{clipped, closest, quoted};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::{actions, names};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::scenario::{Scenario, top_level};
use quorumscope_engine::t;

/// The query parameters that control the page's display. These take precedence over settings with
/// the same label.
const OF_PAGE: &str = "autoplay,autoresize,beside,caption,case,chapter,chart,checker,controls,cost,course,tour,editable,editor,\
    embed,event,figure,hide,instance,keyboard,keyword,lang,lesson,lesson-editor,loop,metric,motion,origin,pace,\
    present,projector,rest,reveal,route,runonclick,s,seeds,speed,step,student,student_id,t,term,theme,then,twin,vary,view";

/// The parameters that trackers, caches and learning management systems append. `*` stands for any
/// text.
const APPENDED: &str = "_*,*clid,*_id,*braid,utm_*,mc_*,mkt_*,mtm_*,pk_*,gad_*,hsa_*,igsh*,si,ref,source,usp,\
    authuser,v,cb,ts,lti*,oauth_*,lis_*,custom_*,ext_*,launch_*,tool_consumer_*,aicc_*,d2l*,ou,roles,\
    endpoint,auth,actor,fetch,registration,activityid,grouping,scoid,attempt,sesskey,forcedownload,\
    download,wrap,verifier,wmode";

/// Aliases for the parameters that stand for actions: (alias, parameter).
const SYNONYMS: [(&str, &str); 5] = [
    ("traitors", "f"),
    ("byzantine", "f"),
    ("byzantine_nodes", "f"),
    ("behavior", "behaviour"),
    ("message_loss", "loss"),
];

/// Returns the aliases of all general parameters, as pairs of alias and parameter.
fn aliases() -> impl Iterator<Item = (&'static str, &'static str)> {
    let fields = top_level::ALL.iter();
    fields
        .flat_map(|field| field.aliases.iter().map(|alias| (*alias, field.words[0])))
        .chain(SYNONYMS)
}

/// Whether `name` matches `label`, ignoring case, separators and everything from the first comma.
fn spells(name: &str, label: &str) -> bool {
    fn letters(text: &str) -> impl Iterator<Item = u8> {
        let word = text.bytes().take_while(|byte| *byte != b',');
        word.filter(|byte| !b" -_".contains(byte))
            .map(|byte| byte.to_ascii_lowercase())
    }
    !label.is_empty() && letters(name).eq(letters(label))
}

fn identifiers(spec: &'static Spec) -> impl Iterator<Item = &'static str> {
    general_parameters()
        .iter()
        .copied()
        .chain(parameters(spec).map(|parameter| parameter.1.name))
}

/// Whether a name is that of a general parameter or of one of a system's settings.
pub(super) fn is_identifier(name: &str, spec: &'static Spec) -> bool {
    identifiers(spec).any(|known| known == name)
}

fn is_of_page(name: &str) -> bool {
    OF_PAGE
        .split(',')
        .any(|known| known.eq_ignore_ascii_case(name))
}

/// Returns the names of the parameters in an address that control the page's display, and are not
/// part of its scenario.
#[must_use]
pub fn page_parameters(address: &str) -> Vec<String> {
    let names = query_of(address).into_iter().map(|pair| pair.0);
    let names = names.filter(|name| is_of_page(name) && name != "s");
    names.map(|name| name.to_ascii_lowercase()).collect()
}

/// Resolves a name to the parameter that it stands for in a system: an identifier, or the plural of
/// a role.
pub(crate) fn parameter(name: &str, spec: &'static Spec) -> Option<&'static str> {
    let exact = identifiers(spec).find(|known| known.eq_ignore_ascii_case(name));
    if exact.is_some() || is_of_page(name) {
        return exact;
    }
    if let Some((_, known)) = aliases().find(|alias| spells(name, alias.0)) {
        return Some(known);
    }
    let role = spec
        .roles
        .iter()
        .find(|role| spells(name, role.title) || spells(name, role.plural));
    // Per-mille settings are not accepted by label: users could mistake the value for a percentage.
    role.map(|role| role.plural)
        .or(labelled(name, spec).filter(|identifier| !identifier.ends_with("per_mille")))
}

/// Returns the identifier of the setting whose label `name` spells.
fn labelled(name: &str, spec: &'static Spec) -> Option<&'static str> {
    parameters(spec)
        .find(|parameter| spells(name, parameter.1.title))
        .map(|parameter| parameter.1.name)
}

fn is_appended(name: &str) -> bool {
    APPENDED
        .split(',')
        .any(|pattern| match pattern.split_once('*') {
            Some((start, end)) => name.starts_with(start) && name.ends_with(end),
            None => name == pattern,
        })
}

/// Returns warnings about node numbers in a query's settings that look like another node's name.
fn confusable_nodes(pairs: &[(String, String)], spec: &'static Spec) -> Vec<String> {
    let mut warnings = Vec::new();
    for setting in spec
        .parameters
        .iter()
        .filter(|parameter| takes_nodes(parameter.value_type))
    {
        let names_setting =
            |pair: &&(String, String)| parameter(&pair.0, spec) == Some(setting.name);
        let Some((_, text)) = pairs.iter().rfind(names_setting) else {
            continue;
        };
        let membership = read_query(pairs).0.membership;
        let mut nodes = text.split([',', '|', '[', ']']);
        if let Some(found) = nodes.find_map(|node| Confusable::of(node, &membership)) {
            warnings.push(format!("{}: {}.", setting.name, found.warning()));
        }
    }
    warnings
}

/// Returns the warnings about a link. They cover the first few parameters that neither the system
/// nor the page recognises, node numbers that look like another node's name, and parameters that do
/// not have their stated effect.
#[must_use]
pub fn warnings(address: &str, spec: &'static Spec) -> Vec<String> {
    const MAX_WARNINGS: usize = 5;
    let is_known = |name: &str| match find_in(address) {
        Some(_) => is_parameter(name),
        None => parameter(name, spec).is_some(),
    };
    let known: Vec<&str> = identifiers(spec)
        .chain(aliases().map(|alias| alias.0))
        .chain(OF_PAGE.split(','))
        .collect();
    let sentence = |name: String| {
        if actions::accepted_by(spec).any(|action| action.name == name) {
            return t!(
                "The link's parameter {name} was ignored: an action needs a scenario file, with a line such as {example}.",
                name = quoted(&name),
                example = quoted("script: [{do: crash, node: 0}]")
            );
        }
        // Suggest a setting with that label, a parameter without the `_ms`, or a similar name.
        let meant = labelled(&name, spec)
            .or(name
                .strip_suffix("_ms")
                .and_then(|rest| parameter(rest, spec)))
            .or(closest(&name, &known).filter(|_| name.len() > 2))
            .map(quoted);
        let name = quoted(&clipped(&name));
        match meant {
            Some(meant) => t!(
                "The link's parameter {name} was ignored; did you mean {meant}?",
                name,
                meant
            ),
            None => t!(
                "The link's parameter {name} was ignored: this system has no such setting.",
                name
            ),
        }
    };
    let pairs = query_of(address);
    let names = pairs.iter().map(|pair| pair.0.to_ascii_lowercase());
    let mut warnings: Vec<String> = names
        .filter(|name| !(is_known(name) || is_of_page(name) || is_appended(name)))
        .take(MAX_WARNINGS)
        .map(sentence)
        .collect();
    if find_in(address).is_none() {
        warnings.extend(confusable_nodes(&pairs, spec));
        let found = overruled(&pairs, spec, &|| read_query(&pairs).0.clients());
        warnings.extend(found.map(|warning| warning.1));
        warnings.extend(
            unmet(&pairs, &read_query(&pairs).0)
                .into_iter()
                .map(|warning| warning.1),
        );
    }
    warnings
}

/// Returns warnings about an `f` or a `loss` that does not describe the resulting run, each with
/// the parameter's index.
pub(crate) fn unmet(pairs: &[(String, String)], run: &Scenario) -> Vec<(usize, String)> {
    let given = |name| {
        pairs
            .iter()
            .rposition(|pair| parameter(&pair.0, run.spec) == Some(name))
    };
    let mut warnings = Vec::new();
    if let Some(index) = given("f")
        && let Ok(f) = pairs[index].1.parse::<usize>()
    {
        if let Err(problem) = configured(run) {
            let problem = problem.to_string();
            warnings.push((index, t!("The algorithm is not configured for f = {f}, which is too large to simulate ({problem}).", f, problem)));
        }
        let traitor_count = run
            .byzantine_by(run.until)
            .filter(|node| !run.membership.is_client(*node))
            .count();
        if traitor_count > f && given(ATTACK).is_none() {
            warnings.push((index, t!("f is {f}, but with those of its script the run has {count:# traitor|# traitors}.", f, count = traitor_count)));
        }
        // An `f` above the number of servers is refused, so it needs no warning.
        let is_valid = f <= run.servers().into();
        if (1..f).contains(&traitor_count) && is_valid && given(ATTACK).is_none() {
            warnings.push((index, too_few(f, traitor_count)));
        }
    }
    // Warn if fewer nodes make the attack than `f` asks for.
    if let Some(index) = given(ATTACK)
        && let Ok(behaviour) = known_behaviour(&pairs[index].1, run.spec)
        && let Ok(f) = given("f")
            .map_or("1", |index| &pairs[index].1)
            .parse::<u16>()
    {
        let has_behaviour = |node: &_| run.behaviour_of(*node, Time::ZERO) == Some(behaviour);
        let traitor_count = run.byzantine_by(Time::ZERO).filter(has_behaviour).count();
        if (1..f.into()).contains(&traitor_count) {
            warnings.push((index, too_few(f.into(), traitor_count)));
        }
    }
    // Warn if the script has another general loss beside the link's own.
    let losses = run.script.iter().filter(|action| {
        action.fault.name == names::OMIT
            && action.at == Time::ZERO
            && action.args.0.keys().all(|name| *name == "per_mille")
    });
    if let Some(index) = given("loss")
        && losses.count() > 1
    {
        warnings.push((
            index,
            t!("The script already loses messages, and this loss adds to that.").into(),
        ));
    }
    warnings
}

fn too_few(f: usize, count: usize) -> String {
    t!(
        "f is {f}, but only {count:# node|# nodes} can make this attack.",
        f,
        count
    )
}

/// Finds a parameter that has no effect because of another, and returns its index with a warning.
///
/// There are two cases: a misspelt behaviour beside `f=0`, and a number of clients that the attack
/// replaces. `clients` returns the number that the run really has.
pub(crate) fn overruled(
    pairs: &[(String, String)],
    spec: &'static Spec,
    clients: &dyn Fn() -> u16,
) -> Option<(usize, String)> {
    let given = |name| {
        pairs
            .iter()
            .rposition(|pair| parameter(&pair.0, spec) == Some(name))
    };
    // Without `behaviour`, `f` sets up the preset's own attack again.
    let preset_attack = given("preset")
        .and(given("f"))
        .filter(|_| given("behaviour").is_none());
    if let Some(at) = given(ATTACK).or(preset_attack).and(given("clients")) {
        let requested_clients = pairs[at].1.parse::<u16>().ok()?;
        let count = clients();
        return (requested_clients != count).then(|| {
            (
                at,
                t!("The attack sets the number of clients to {count}.", count),
            )
        });
    }
    let at = given("f")
        .filter(|index| pairs[*index].1 == "0")
        .and(given("behaviour"))?;
    let message = known_behaviour(&pairs[at].1, spec).err()?;
    Some((at, format!("behaviour: {message}")))
}
