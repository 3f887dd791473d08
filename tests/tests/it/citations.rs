//! Rules and properties cite only sections that exist, by each work's table of contents.

use quorumscope_engine::check::property::Property;
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::model::spec::Spec;
use quorumscope_systems::{pbft, raft};

/// A cited work: the names that citations use, and its section numbers.
struct Work {
    named: &'static [&'static str],
    sections: &'static [&'static str],
}

const WORKS: &[Work] = &[
    // Castro and Liskov, Practical Byzantine fault tolerance.
    Work {
        named: &["OSDI'99", "Castro & Liskov, OSDI 1999"],
        sections: &[
            "1", "2", "3", "4", "4.1", "4.2", "4.3", "4.4", "4.5", "4.5.1", "4.5.2", "4.6", "5",
            "5.1", "5.2", "6", "6.1", "6.2", "6.3", "7", "8", "9",
        ],
    },
    // Castro, Practical Byzantine fault tolerance, MIT 2001: cited whole.
    Work {
        named: &["Castro's thesis"],
        sections: &[],
    },
    // Ongaro and Ousterhout, In search of an understandable consensus algorithm, extended version.
    Work {
        named: &["Raft (extended version)"],
        sections: &[
            "1", "2", "3", "4", "5", "5.1", "5.2", "5.3", "5.4", "5.4.1", "5.4.2", "5.4.3", "5.5",
            "5.6", "6", "7", "8", "9", "9.1", "9.2", "9.3", "10", "11",
        ],
    },
    // Ongaro, Consensus: bridging theory and practice: chapters 3, 4, 6 and 9.
    Work {
        named: &["Raft thesis"],
        sections: &[
            "3.1", "3.2", "3.3", "3.4", "3.5", "3.6", "3.7", "3.8", "3.9", "3.10", "4.1", "4.2",
            "4.2.1", "4.2.2", "4.2.3", "4.3", "6.1", "6.2", "6.3", "6.4", "9.1", "9.2", "9.3",
            "9.4", "9.5", "9.6",
        ],
    },
    // The sections that the conference paper (USENIX ATC 2014) and its extended version share.
    Work {
        named: &["Raft"],
        sections: &[
            "1", "2", "3", "4", "5", "5.1", "5.2", "5.3", "5.4", "5.4.1", "5.4.2", "5.4.3", "5.5",
            "5.6", "6",
        ],
    },
];

/// Returns the error in a citation, if it names an unknown work or section.
fn citation_error(source: &str) -> Option<String> {
    let known = WORKS.iter().find_map(|work| {
        let rest = work
            .named
            .iter()
            .find_map(|name| source.strip_prefix(name))?;
        Some((work, rest))
    });
    let Some((work, rest)) = known else {
        return Some(format!(
            "\"{source}\" cites no work whose sections are known"
        ));
    };
    let number = |word: &&str| word.starts_with(|c: char| c.is_ascii_digit());
    let words = rest.split(|c: char| !(c.is_ascii_digit() || c == '.'));
    let cited: Vec<&str> = words
        .map(|word| word.trim_matches('.'))
        .filter(number)
        .collect();
    if work.sections.is_empty() {
        return cited
            .first()
            .map(|number| format!("\"{source}\": section {number} is not known"));
    }
    if cited.is_empty() {
        return Some(format!("\"{source}\" names no section"));
    }
    let missing = cited
        .iter()
        .find(|number| !work.sections.contains(number))?;
    Some(format!("\"{source}\": there is no section {missing}"))
}

#[test]
fn pbft_cites_only_existing_sections() {
    cites_sections_that_exist(pbft::SPEC);
}

#[test]
fn raft_names_the_extended_paper_for_compaction_and_clients() {
    cites_sections_that_exist(raft::SPEC);
    assert!(raft::SPEC.source.contains("extended version"));
    assert!(citation_error("Raft §7").is_some() && citation_error("Raft §8").is_some());
}

fn cites_sections_that_exist(spec: &Spec) {
    let rules = spec
        .rules
        .iter()
        .map(|rule: &&Rule| (rule.name, rule.source));
    let properties = spec.properties.iter();
    let properties = properties.map(|property: &&Property| (property.name, property.source));
    let errors: Vec<String> = rules
        .chain(properties)
        .filter_map(|(name, source)| Some(format!("{name}: {}", citation_error(source)?)))
        .collect();
    assert!(errors.is_empty(), "{errors:#?}");
}

#[test]
fn a_section_that_does_not_exist_is_noticed() {
    assert_eq!(citation_error("OSDI'99 §4.5.2"), None);
    assert_eq!(
        citation_error("Castro & Liskov, OSDI 1999, sections 3 (liveness) and 4.5.2"),
        None
    );
    for wrong in [
        "OSDI'99 §5.1.2",
        "OSDI'99 §4.3, §4.7",
        "OSDI'99",
        "A book §1",
        "Castro & Liskov, OSDI 1999, sections 2 and 10",
    ] {
        assert!(citation_error(wrong).is_some(), "{wrong}");
    }
}
