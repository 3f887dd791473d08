//! Compiles a system's folder `presets/` into Rust constants.
//!
//! Each YAML file is a scenario with one extra field, `preset`, which
//! `docs/maintainers/system-crates.md` describes. This module checks that field and turns it into
//! two expressions: a `Preset` for the gallery, and a `PresetPoint`, which says what the preset is
//! meant to show. The rest of the file is embedded as JSON, because only the system can judge the
//! scenario.

use crate::yaml::{Field, Fields};
use crate::{Mistake, files, generate};
use saphyr::{LoadableYamlNode, MarkedYaml};
use std::path::{Path, PathBuf};

/// Maps each chapter's name in a preset file to its variant of `Chapter`.
const CHAPTERS: &[(&str, &str)] = &[
    ("normal", "Normal"),
    ("crashes", "Crashes"),
    ("omissions", "Omissions"),
    ("timing", "Timing"),
    ("partitions", "Partitions"),
    ("byzantine", "Byzantine"),
    ("beyond-the-bound", "BeyondTheBound"),
];
/// Maps each drop reason's name in reports to its variant of `DropReason`.
const DROPS: &[(&str, &str)] = &[
    ("crashed", "Crashed"),
    ("silent", "Silent"),
    ("partition", "Partition"),
    ("router-queue-overflow", "RouterQueueOverflow"),
    ("corruption", "Corruption"),
    ("receive-buffer-overflow", "ReceiveBufferOverflow"),
    ("chosen", "Chosen"),
    ("withheld", "Withheld"),
];
/// Maps each view's name in links to its variant of `Picture`.
const VIEWS: &[(&str, &str)] = &[
    ("stage", "Stage"),
    ("votes", "Votes"),
    ("spacetime", "Diagram"),
];
const PRESET_FIELDS: &[&str] = &[
    "title",
    "description",
    "watch",
    "chapter",
    "position",
    "counterpart",
    "expects",
    "point",
];
const POINT_FIELDS: &[&str] = &[
    "control",
    "then",
    "at_ms",
    "sentence",
    "proof",
    "violation",
    "nodes",
    "messages",
    "view",
    "chart",
    "twin",
];

/// The parsed file of one preset.
#[derive(Clone, Debug)]
pub struct PresetFile {
    /// The path of the YAML file.
    pub path: PathBuf,
    /// The preset's name, which is the file's name without its extension.
    pub name: String,
    /// The preset's texts that need translation.
    pub texts: Vec<String>,
    source: String,
    position: u32,
    /// The Rust expression of the `Preset`. The field `point` holds the expression of the
    /// `PresetPoint`.
    preset: String,
    point: String,
}

/// Generates the code that `include_presets!` includes. A system's build script only calls this
/// function.
pub fn build() {
    generate("presets", |folder| Ok(module(&read(folder)?)));
}

/// Reads all presets in a folder, and returns them in the order of the gallery.
///
/// # Errors
/// Reports the first mistake. Only the system can judge the scenario: see [`PresetFile::mistake`].
pub fn read(folder: &Path) -> Result<Vec<PresetFile>, Mistake> {
    let mut presets = Vec::new();
    for (path, source) in files(folder, "yaml")? {
        presets.push(with_root(&path, &source, |root| parse(root, &source))?);
    }
    presets.sort_by_key(|file| file.position);
    Ok(presets)
}

impl PresetFile {
    /// Creates a mistake that points to the line of `field`, which is a path such as
    /// `script[2].node`.
    #[must_use]
    pub fn mistake(&self, field: &str, message: &str) -> Mistake {
        let line = with_root(&self.path, &self.source, |root| Ok(root.line_of(field)));
        Mistake::new(&self.path, line.unwrap_or(1), format!("{field} {message}"))
    }

    /// Returns the name of the preset's Rust constant, which cannot begin with a digit.
    fn constant(&self) -> String {
        let name = self.name.to_uppercase().replace('-', "_");
        if name.starts_with(char::is_numeric) {
            format!("_{name}")
        } else {
            name
        }
    }
}

/// Parses `source` as a single YAML document, and passes its root to `read`.
fn with_root<T>(
    file: &Path,
    source: &str,
    read: impl FnOnce(Field<'_>) -> Result<T, Mistake>,
) -> Result<T, Mistake> {
    let documents = MarkedYaml::load_from_str(source)
        .map_err(|error| Mistake::new(file, error.marker().line(), error.info()))?;
    let [node] = &documents[..] else {
        return Err(Mistake::new(file, 1, "the file must hold one scenario"));
    };
    read(Field {
        file,
        name: "the file",
        line: 1,
        node,
    })
}

/// Splits a preset's file into the field `preset` and the scenario, and generates the code for
/// both.
fn parse(root: Field<'_>, source: &str) -> Result<PresetFile, Mistake> {
    let name = root.file.file_stem().unwrap_or_default().to_string_lossy();
    if !(name.chars()).all(|character| matches!(character, 'a'..='z' | '0'..='9' | '-')) {
        return Err(root.refuse("may have only a to z, digits and hyphens in its name"));
    }
    let mut scenario = root.fields()?;
    let mut fields = scenario.required("preset")?.fields()?.only(PRESET_FIELDS)?;
    let title = fields.required("title")?.text()?;
    let story = fields.required("description")?.text()?;
    let watch = fields.required("watch")?.text()?;
    let chapter = fields.required("chapter")?.choice(CHAPTERS)?;
    let counterpart = fields.optional("counterpart", Field::text)?;
    let expects = expects(fields.required("expects")?)?;
    // Taking `preset` has removed that field, so only the scenario is left.
    let document = scenario.json()?.to_string();
    let mut texts = Vec::from([title, story, watch].map(String::from));
    let point = point(&name, fields.required("point")?, &mut texts)?;
    Ok(PresetFile {
        path: root.file.into(),
        texts,
        source: source.into(),
        position: (fields.optional("position", Field::number)?).unwrap_or(u32::MAX),
        preset: format!(
            "Preset {{ name: {name:?}, title: {title:?}, chapter: Chapter::{chapter}, \
             story: {story:?}, watch: {watch:?}, document: {document:?}, \
             counterpart: {counterpart:?}, expects: {expects} }}"
        ),
        point,
        name: name.into(),
    })
}

/// Returns the Rust expression of the `Expect`, which describes the run's expected result.
fn expects(field: Field<'_>) -> Result<String, Mistake> {
    let names = ["violated", "answered", "views", "drops"];
    let mut fields = field.fields()?.only(&names)?;
    let breaks = fields.required("violated")?.list(Field::text)?;
    let answered = fields.optional("answered", range)?.unwrap_or(ANY);
    let view = fields.optional("views", range)?.unwrap_or(ANY);
    let reason = |item: Field<'_>| Ok(format!("DropReason::{}", item.choice(DROPS)?));
    let drops = fields.optional("drops", |list| list.list(reason))?;
    let drops = drops.unwrap_or_default().join(", ");
    Ok(format!(
        "Expect {{ breaks: &{breaks:?}, answered: {answered:?}, view: {view:?}, drops: &[{drops}] }}"
    ))
}

/// The range that accepts any count. Applies when a file does not state the count.
const ANY: (u32, u32) = (0, u32::MAX);

/// Reads an inclusive range, which is written as one number or as a mapping with `min` and `max`.
fn range(field: Field<'_>) -> Result<(u32, u32), Mistake> {
    let Ok(bounds) = field.fields() else {
        return field.number().map(|exact| (exact, exact));
    };
    let mut bounds = bounds.only(&["min", "max"])?;
    let min = bounds.optional("min", Field::number)?.unwrap_or(ANY.0);
    Ok((min, bounds.optional("max", Field::number)?.unwrap_or(ANY.1)))
}

/// Returns the Rust expression of the `PresetPoint` for the preset `name`. Adds the point's
/// sentence, if any, to `texts`.
fn point(name: &str, field: Field<'_>, texts: &mut Vec<String>) -> Result<String, Mistake> {
    let mut fields = field.fields()?.only(POINT_FIELDS)?;
    let setting = fields.required("control")?.text()?;
    let then = fields.optional("then", Field::text)?;
    let statement = statement(&mut fields, texts)?;
    let nodes = fields.optional("nodes", |list| list.list(Field::number::<u16>))?;
    let nodes = nodes.unwrap_or_default();
    let messages = fields.optional("messages", Field::text)?;
    let twin = fields.optional("twin", Field::text)?;
    let picture = match (fields.take("view"), fields.take("chart")) {
        (Some(view), Some(_)) => return Err(view.refuse("cannot stand beside chart")),
        (Some(view), None) => view.choice(VIEWS)?.into(),
        (None, Some(chart)) => format!("Chart({:?})", chart.text()?),
        (None, None) => "Stage".into(),
    };
    Ok(format!(
        "PresetPoint {{ preset: {name:?}, statement: {statement}, nodes: &{nodes:?}, \
         messages: {messages:?}, picture: Picture::{picture}, setting: {setting:?}, \
         then: {then:?}, twin: {twin:?} }}"
    ))
}

/// Returns the Rust expression of a point's optional `PointStatement`. The fields `at_ms`, `proof`
/// and `violation` are only allowed together with a `sentence`.
fn statement(fields: &mut Fields<'_>, texts: &mut Vec<String>) -> Result<String, Mistake> {
    let Some(sentence) = fields.optional("sentence", Field::text)? else {
        let mut dependent_fields = ["at_ms", "proof", "violation"].into_iter();
        return match dependent_fields.find_map(|name| fields.take(name)) {
            Some(field) => Err(field.refuse("needs a sentence")),
            None => Ok("None".into()),
        };
    };
    texts.push(sentence.into());
    let ms: u32 = fields.required("at_ms")?.number()?;
    let proof = fields.required("proof")?.text()?;
    let is_violation = fields.optional("violation", Field::flag)? == Some(true);
    Ok(format!(
        "Some(PointStatement::new({ms}, {sentence:?}, {proof:?}, {is_violation}))"
    ))
}

/// Returns the generated code: a constant for each preset, and the lists `ALL` and `POINTS`.
fn module(files: &[PresetFile]) -> String {
    let mut code = String::new();
    for file in files {
        let name = file.constant();
        let preset = &file.preset;
        code += &format!("pub(crate) const {name}: Preset = {preset};\n");
    }
    let references =
        Vec::from_iter(files.iter().map(|file| format!("&{}", file.constant()))).join(", ");
    let points = Vec::from_iter(files.iter().map(|file| file.point.as_str())).join(",\n");
    code + &format!("pub(crate) const ALL: &[&Preset] = &[{references}];\n")
        + &format!("pub(crate) const POINTS: &[PresetPoint] = &[{points}];\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILE: &str = "\
preset:
  title: A title
  description: >
    Two
    lines.
  watch: This.
  chapter: crashes
  expects: { violated: [], answered: { min: 2 } }
  point:
    control: n
    at_ms: 5
    sentence: It says so.
    proof: all_answered
script:
  - { do: heal }
  - do: crash
    node: 7
";

    fn parsed(source: &str) -> Result<PresetFile, Mistake> {
        with_root(Path::new("a-1.yaml"), source, |root| parse(root, source))
    }

    #[test]
    fn the_document_is_the_file_without_its_preset() {
        let file = parsed(FILE).unwrap();
        let document = r#"{"script":[{"do":"heal"},{"do":"crash","node":7}]}"#;
        assert!(file.preset.contains(&format!("document: {document:?}")));
        assert!(file.preset.contains("answered: (2, 4294967295)"));
        let texts = ["A title", "Two lines.", "This.", "It says so."];
        assert_eq!(
            (&*file.name, &file.texts[..]),
            ("a-1", &texts.map(String::from)[..])
        );
        let saved_on_windows = parsed(&FILE.replace('\n', "\r\n")).unwrap();
        assert_eq!(saved_on_windows.preset, file.preset);
    }

    #[test]
    fn a_mistake_has_its_file_and_line() {
        for (right, wrong, expected) in [
            ("watch:", "wach:", "6: wach is not one of: title, "),
            ("watch:", "title: B\n  watch:", "6: "),
            ("crashes", "crash", "7: chapter must be one of: normal, "),
            ("min: 2", "min: -2", "8: min must be a whole number"),
            (
                "    proof: all_answered\n",
                "",
                "9: point lacks the field proof",
            ),
            (
                "    sentence: It says so.\n",
                "",
                "11: at_ms needs a sentence",
            ),
            ("It says so.", "It says: so.", "12: "),
            ("preset:", "Preset:", "1: the file lacks the field preset"),
        ] {
            let mistake = parsed(&FILE.replace(right, wrong)).unwrap_err().to_string();
            assert!(
                mistake.starts_with(&format!("a-1.yaml:{expected}")),
                "{mistake}"
            );
        }
        let file = parsed(FILE).unwrap();
        assert_eq!(file.mistake("script[1].node", "is wrong").line, 17);
        assert_eq!(file.mistake("script[1].at_ms", "is missing").line, 16);
    }
}
