//! Recognises the columns that identify a student, by their headings in common exports.
//!
//! The headings are known in English, German, Spanish and French. They are compared in a folded
//! form, without case, accents or punctuation. A [`Header`] records which columns hold identifiers
//! and names, and reads the student from each row below it. This module also recognises Moodle's
//! grading worksheet, and the summary rows that exports add.

use super::id_column::Decision;
use super::person::Person;
use super::record::Worksheet;
use super::table::TableRow;

/// What an identifying column holds.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum ColumnKind {
    /// The institution's number for the student. The kinds of identifier are listed in order of
    /// preference.
    StudentNumber,
    Login,
    /// The number within the LMS.
    Id,
    Mail,
    FirstName,
    LastName,
    FullName,
}

/// The headings of each kind in English, German, Spanish and French, as [`folded`] writes them.
const HEADINGS: [(ColumnKind, &str); 7] = [
    (
        ColumnKind::StudentNumber,
        "idnumber sisid sisuserid studentid studentnumber studentno matriculationnumber \
         matrikelnummer matrikelnr matrikel matrnr matnr idnummer studierendenid numerodeid \
         numeroid matricula numerodematricula iddeestudiante iddelestudiante iddealumno \
         iddelalumno idsis iddeusuariosis nia niu dni orgdefinedid numerodidentification \
         numerodetudiant numeroetudiant netudiant matricule",
    ),
    (
        ColumnKind::Login,
        "username login loginid sisloginid netid benutzername anmeldename kennung \
         nombredeusuario usuario nomdutilisateur",
    ),
    (
        ColumnKind::Id,
        "id userid identifier benutzerid identificador iddeusuario identifiant",
    ),
    (
        ColumnKind::Mail,
        "email emailaddress mail emailadresse direcciondecorreo correo correoelectronico \
         direcciondecorreoelectronico direccionemail adressedecourriel courriel adressecourriel \
         adresseemail adressemail adressedemessagerie",
    ),
    (
        ColumnKind::FirstName,
        "firstname givenname forename vorname nombre nombres prenom",
    ),
    (
        ColumnKind::LastName,
        "lastname surname familyname nachname familienname apellido apellidos nomdefamille",
    ),
    (
        ColumnKind::FullName,
        "name fullname student studentname learner participant vollstandigername \
         vollstaendigername teilnehmer teilnehmerin studierender nombrecompleto \
         nombreyapellidos apellidosynombre estudiante alumno nom nomcomplet etudiant",
    ),
];

/// The labels of the rows that exports add among the students.
const SUMMARIES: &str = "overallaverage groupaverage average mean total totals sum pointspossible \
    gesamtdurchschnitt gruppendurchschnitt durchschnitt mittelwert gesamt summe moglichepunkte \
    promediogeneral promediodelgrupo promedio puntosposibles moyenne moyennegenerale \
    moyenneglobale moyennedugroupe pointspossibles";

const IDS: [ColumnKind; 4] = [
    ColumnKind::StudentNumber,
    ColumnKind::Login,
    ColumnKind::Id,
    ColumnKind::Mail,
];

/// Headings that identify a Microsoft Forms export, whose `ID` column is a row number, not a
/// student id.
const FORMS: [&str; 2] = [
    "starttime startzeit horadeinicio heurededebut",
    "completiontime fertigstellungszeit horadefinalizacion heuredefin",
];

/// Reduces the start of a text to its letters and digits, in lower case and without accents.
fn folded(text: &str) -> String {
    let plain = |c| match c {
        'á' | 'ä' => 'a',
        'é' | 'è' => 'e',
        'í' => 'i',
        'ó' | 'ö' => 'o',
        'ú' | 'ü' => 'u',
        other => other,
    };
    let letters = text.chars().take(60).flat_map(char::to_lowercase);
    letters.filter(|c| c.is_alphanumeric()).map(plain).collect()
}

fn is_among(list: &str, folded: &str) -> bool {
    list.split(' ').any(|word| word == folded)
}

/// Returns whether a cell labels a row of averages or totals.
pub(super) fn is_summary(cell: &str) -> bool {
    is_among(SUMMARIES, &folded(cell))
}

/// Returns whether a cell is empty, or has a word that exports write in place of a value.
pub(super) fn is_blank(cell: &str) -> bool {
    ["", "-", "anonymous", "anonym", "anónimo", "anonyme"].contains(&&*cell.to_lowercase())
}

/// Strips the `#` that Brightspace puts before an id. Spreadsheet errors such as `#N/A` are
/// unchanged.
pub(super) fn without_hash(id: &str) -> &str {
    let bare = id.strip_prefix('#');
    bare.filter(|bare| !bare.contains(['/', '!', '?']))
        .unwrap_or(id)
}

/// Returns the index of the first cell that is one of the folded `headings`.
fn position(cells: &[String], headings: &str) -> Option<usize> {
    cells
        .iter()
        .position(|cell| is_among(headings, &folded(cell)))
}

/// Returns the positions of the columns of Moodle's grading worksheet, if these cells are its
/// headings.
pub(super) fn worksheet(cells: &[String]) -> Option<Worksheet> {
    let modified = "lastmodifiedgrade zuletztgeandertbewertung ultimamodificacioncalificacion \
        dernieremodificationnote";
    let maximum = "maximumgrade bestwertung maximalebewertung calificacionmaxima notemaximale";
    let grade = position(cells, "grade bewertung calificacion note")?;
    Some(Worksheet {
        id: position(cells, "identifier id identificador identifiant")?,
        grade,
        // Moodle puts the maximum after the grade, under a heading that varies with the translation.
        maximum: position(cells, maximum).unwrap_or(grade + 1),
        modified: position(cells, modified)?,
        status: position(cells, "status estado estatus statut"),
    })
}

/// Returns whether a worksheet's status, such as `Draft (not submitted) - Graded`, marks a draft.
pub(super) fn is_draft(status: &str) -> bool {
    let first_word = status.split_whitespace().next().unwrap_or_default();
    is_among("draft entwurf borrador brouillon", &folded(first_word))
}

/// The identifying columns of a table: the index, kind and heading of each.
pub(super) struct Header(Vec<(usize, ColumnKind, String)>);

impl Header {
    /// Parses these cells as a header row. Returns `None` unless at least two cells are filled and
    /// one is a known heading.
    pub(super) fn of(cells: &[String]) -> Option<Self> {
        cells.iter().filter(|cell| !cell.is_empty()).nth(1)?;
        let column = |(index, cell): (usize, &String)| {
            let folded = folded(cell);
            let (kind, _) = HEADINGS
                .iter()
                .find(|(_, known_headings)| is_among(known_headings, &folded))?;
            Some((index, *kind, cell.clone()))
        };
        let mut columns: Vec<_> = cells.iter().enumerate().filter_map(column).collect();
        // In a Microsoft Forms export, the column `ID` only numbers the rows.
        if !columns.is_empty()
            && FORMS
                .iter()
                .all(|headings| position(cells, headings).is_some())
        {
            let row_number_column = position(cells, "id");
            columns.retain(|(index, ..)| Some(*index) != row_number_column);
        }
        (!columns.is_empty()).then_some(Self(columns))
    }

    /// Returns the number of identifying columns.
    pub(super) const fn known(&self) -> usize {
        self.0.len()
    }

    pub(super) fn has_id(&self) -> bool {
        self.0.iter().any(|(_, kind, _)| *kind <= ColumnKind::Mail)
    }

    /// Returns the columns of each kind of identifier, with the preferred kind first.
    pub(super) fn id_columns(&self) -> [Vec<usize>; 4] {
        IDS.map(|wanted| {
            let columns = self.0.iter().filter(|(_, kind, _)| *kind == wanted);
            columns.map(|(index, ..)| *index).collect()
        })
    }

    /// Returns whether a column is headed just `ID`, which does not say what it identifies.
    pub(super) fn is_plain_id(&self, column: usize) -> bool {
        let mut columns = self.0.iter();
        columns.any(|(index, _, heading)| *index == column && folded(heading) == "id")
    }

    /// Drops the columns that `decision` ignores, and adds its chosen id column if that is missing.
    pub(super) fn apply(&mut self, decision: &Decision, headings: &TableRow) {
        self.0
            .retain(|(index, ..)| !decision.ignored.contains(index));
        let is_new = |used: &usize| self.0.iter().all(|(index, ..)| index != used);
        if let Some(used) = decision.used.filter(is_new) {
            self.0
                .push((used, ColumnKind::Id, headings.cell(used).into()));
        }
    }

    /// Reads the student from a row below this header.
    pub(super) fn person(&self, cells: &[String]) -> Person {
        let cell = |index: usize| {
            let cell = cells.get(index).filter(|cell| !is_blank(cell));
            cell.map_or("", |id| without_hash(id)).to_owned()
        };
        let value = |wanted: ColumnKind| {
            let columns = self.0.iter().filter(|(_, kind, _)| *kind == wanted);
            let mut values = columns.map(|(index, ..)| cell(*index));
            values.find(|value| !value.is_empty())
        };
        let [first, last, full] = [
            ColumnKind::FirstName,
            ColumnKind::LastName,
            ColumnKind::FullName,
        ]
        .map(value);
        let name = match (first, last, full) {
            (Some(first), None, Some(full)) if full.contains(&first) => Some(full),
            // Beside a first name, "Name" is the last name.
            (Some(first), Some(last), _) | (Some(first), None, Some(last)) => {
                Some(format!("{first} {last}"))
            }
            (first, last, full) => full.or(last).or(first),
        };
        let columns = self.0.iter();
        Person {
            id: IDS.into_iter().find_map(value),
            name,
            columns: columns
                .map(|(index, _, heading)| (heading.clone(), cell(*index)))
                .collect(),
        }
    }
}
