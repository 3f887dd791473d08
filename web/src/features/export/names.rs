//! Builds export file names from the run, the content and the time range.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::Stretch;
use quorumscope_model::edit::setup::byzantine_nodes;
use quorumscope_model::view::View;

/// Returns the file name, without an extension, for the format `kind` and a time range.
pub(super) fn file_name(view: &View, kind: &str, range: Stretch) -> String {
    let title = view
        .given_title()
        .map(|title| slug(&title))
        .filter(|title| !title.is_empty());
    let run = match (title, view.preset) {
        (Some(title), _) => title,
        (None, Some(preset)) => preset.name.to_owned(),
        (None, None) => slug(&format!(
            "{} {}",
            view.scenario.spec.name,
            membership(&view.scenario)
        )),
    };
    // The upper half of the final hash identifies the run.
    let hash_suffix = view
        .final_hash
        .map(|hash| format!("-run-{:08x}", hash >> 32));
    let content = content_label(kind);
    let when = when(view, content, range);
    format!(
        "quorumscope-{run}-{content}{when}{}",
        hash_suffix.unwrap_or_default()
    )
}

/// Describes the number of nodes in each role. The text is always in English, so that file names do
/// not depend on the language.
fn membership(scenario: &Scenario) -> String {
    let serving = scenario
        .membership
        .role_ranges()
        .filter(|(role, _)| role.serves);
    let mut groups: Vec<(usize, &str, &str)> = serving
        .map(|(role, nodes)| (nodes.len(), role.name, role.plural))
        .collect();
    groups.push((byzantine_nodes(scenario).len(), "traitor", "traitors"));
    groups.retain(|(count, ..)| *count > 0);
    let counted = groups
        .into_iter()
        .map(|(count, singular, plural)| match count {
            1 => format!("1 {singular}"),
            _ => format!("{count} {plural}"),
        });
    counted.collect::<Vec<_>>().join(" ")
}

/// Returns the word that stands for a format in file names.
fn content_label(kind: &str) -> &str {
    match kind.split('-').next().unwrap_or_default() {
        "diagram" | "svg" | "tikz" => "space-time",
        "mermaid" => "sequence",
        "gif" | "film" => "animation",
        "story" => "steps",
        other => other,
    }
}

/// Returns the part of the name that gives the instant or the time range. The part is empty for a
/// whole run.
fn when(view: &View, content: &str, range: Stretch) -> String {
    let end = if view.clock.complete {
        view.clock.horizon
    } else {
        view.scenario.until
    };
    match content {
        "scenario" | "reason" | "steps" => String::new(),
        "stage" | "chart" => format!("-at-{}", ms(view.present.now)),
        _ if range.from == Time::ZERO && range.to >= end => String::new(),
        _ => format!("-{}-to-{}", ms(range.from), ms(range.to)),
    }
}

/// Formats an instant for a file name.
fn ms(at: Time) -> String {
    format!("{:.0}ms", at.ms())
}

/// Reduces a text to lowercase alphanumeric words joined by hyphens.
fn slug(text: &str) -> String {
    /// File systems allow 255 bytes, and the other parts of the name need room too.
    const MAX_BYTES: usize = 120;
    let end = (0..=MAX_BYTES).rfind(|end| text.is_char_boundary(*end));
    let text = &text[..end.unwrap_or_default()];
    let words = text.split(|letter: char| !letter.is_alphanumeric());
    let words: Vec<String> = words
        .filter(|word| !word.is_empty())
        .map(str::to_lowercase)
        .collect();
    words.join("-")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slugifies_text() {
        assert_eq!(
            slug("Run f42d · 4 replicas, 1 traitor"),
            "run-f42d-4-replicas-1-traitor"
        );
        assert_eq!(ms(Time(12_300)), "12ms");
    }
}
