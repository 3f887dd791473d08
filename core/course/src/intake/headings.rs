//! Recognizes the columns that identify a student, by their headings in common exports.

use super::person::Person;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    /// The institution's number. Identifiers are listed in the order in which they are preferred.
    StudentNumber,
    Login,
    /// The number within the LMS.
    Id,
    Mail,
    FirstName,
    LastName,
    FullName,
}

/// The headings of each kind in English, German and Spanish, as [`folded`] writes them.
const HEADINGS: [(Kind, &str); 7] = [
    (
        Kind::StudentNumber,
        "idnumber sisid sisuserid studentid studentnumber studentno matriculationnumber \
         matrikelnummer matrikelnr matrikel matrnr matnr idnummer studierendenid numerodeid \
         numeroid matricula numerodematricula iddeestudiante iddelestudiante iddealumno \
         iddelalumno idsis iddeusuariosis nia niu dni",
    ),
    (
        Kind::Login,
        "username login loginid sisloginid netid benutzername anmeldename kennung \
         nombredeusuario usuario",
    ),
    (
        Kind::Id,
        "id userid identifier benutzerid identificador iddeusuario",
    ),
    (
        Kind::Mail,
        "email emailaddress mail emailadresse direcciondecorreo correo correoelectronico \
         direcciondecorreoelectronico direccionemail",
    ),
    (
        Kind::FirstName,
        "firstname givenname forename vorname nombre nombres",
    ),
    (
        Kind::LastName,
        "lastname surname familyname nachname familienname apellido apellidos",
    ),
    (
        Kind::FullName,
        "name fullname student studentname learner participant vollstandigername \
         vollstaendigername teilnehmer teilnehmerin studierender nombrecompleto \
         nombreyapellidos apellidosynombre estudiante alumno",
    ),
];

/// The labels of the rows that exports add among the students.
const SUMMARIES: &str = "overallaverage groupaverage average mean total totals sum pointspossible \
    gesamtdurchschnitt gruppendurchschnitt durchschnitt mittelwert gesamt summe moglichepunkte \
    promediogeneral promediodelgrupo promedio puntosposibles";

/// The letters and digits of a short text, in lower case and without accents.
fn folded(text: &str) -> String {
    let plain = |c| match c {
        'á' | 'ä' => 'a',
        'é' => 'e',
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

/// Whether a cell labels a row of averages or totals.
pub(super) fn is_summary(cell: &str) -> bool {
    is_among(SUMMARIES, &folded(cell))
}

/// The identifying columns of a table: the index, kind and heading of each.
pub(super) struct Header(Vec<(usize, Kind, String)>);

impl Header {
    /// The header in these cells, if they are one.
    pub(super) fn of(cells: &[String]) -> Option<Self> {
        cells.iter().filter(|cell| !cell.is_empty()).nth(1)?;
        let column = |(index, cell): (usize, &String)| {
            let folded = folded(cell);
            let (kind, _) = HEADINGS.iter().find(|(_, all)| is_among(all, &folded))?;
            Some((index, *kind, cell.clone()))
        };
        let columns: Vec<_> = cells.iter().enumerate().filter_map(column).collect();
        (!columns.is_empty()).then_some(Self(columns))
    }

    /// The number of identifying columns.
    pub(super) const fn known(&self) -> usize {
        self.0.len()
    }

    pub(super) fn has_id(&self) -> bool {
        self.0.iter().any(|(_, kind, _)| *kind <= Kind::Mail)
    }

    /// The student in a row below this header.
    pub(super) fn person(&self, cells: &[String]) -> Person {
        let cell = |index: usize| cells.get(index).cloned().unwrap_or_default();
        let value = |wanted: Kind| {
            let columns = self.0.iter().filter(|(_, kind, _)| *kind == wanted);
            let mut values = columns.map(|(index, ..)| cell(*index));
            values.find(|value| !value.is_empty() && value != "-")
        };
        let [first, last, full] = [Kind::FirstName, Kind::LastName, Kind::FullName].map(value);
        let name = match (first, last, full) {
            (Some(first), None, Some(full)) if full.contains(&first) => Some(full),
            // Beside a first name, "Name" is the last name.
            (Some(first), Some(last), _) | (Some(first), None, Some(last)) => {
                Some(format!("{first} {last}"))
            }
            (first, last, full) => full.or(last).or(first),
        };
        let ids = [Kind::StudentNumber, Kind::Login, Kind::Id, Kind::Mail];
        let columns = self.0.iter();
        Person {
            id: ids.into_iter().find_map(value),
            name,
            columns: columns
                .map(|(index, _, heading)| (heading.clone(), cell(*index)))
                .collect(),
        }
    }
}
