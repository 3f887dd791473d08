//! Compares a name that a student typed with a name that an LMS lists, or writes into a path.
//!
//! The same name can be spelled very differently. Moodle removes `'`, ``
//! ` ``, `&` and a few other signs from a name, and turns `_` into a space. Canvas puts the surname
//! first, in lower case, and keeps only letters and digits.
//!
//! Both names are therefore reduced to lower-case words without accents. They match if the words of
//! one can be found in the other, in any order.

/// Apostrophes, and the signs that are typed for one. Unicode counts some of them as letters.
const APOSTROPHES: &str = "'`´‘’‛′＇ʹʻʼʽʾʿꞌ";

/// Latin letters, each with its accented forms.
const ACCENTED: [(&str, &str); 23] = [
    ("a", "àáâãäåāăąǎạảấầẩẫậắằẳẵặ"),
    ("ae", "æ"),
    ("c", "çćĉċč"),
    ("d", "ðďđ"),
    ("e", "èéêëēĕėęěəẹẻẽếềểễệ"),
    ("g", "ĝğġģ"),
    ("h", "ĥħḥ"),
    ("i", "ìíîïĩīĭįıǐỉị"),
    ("j", "ĵ"),
    ("k", "ķ"),
    ("l", "ĺļľŀł"),
    ("n", "ñńņňṅṇ"),
    ("o", "òóôõöøōŏőơǒọỏốồổỗộớờởỡợ"),
    ("oe", "œ"),
    ("r", "ŕŗřṛ"),
    ("s", "śŝşšșṣ"),
    ("ss", "ß"),
    ("t", "ţťŧțṭ"),
    ("th", "þ"),
    ("u", "ùúûüũūŭůűųưǔụủứừửữự"),
    ("w", "ŵ"),
    ("y", "ýÿŷỳỵỷỹ"),
    ("z", "źżž"),
];

/// Only this many characters of a name are compared.
const MAX_LENGTH: usize = 120;

/// Returns whether one name has all the words of the other, ignoring order, accents and
/// punctuation.
pub(super) fn agree(one: &str, other: &str) -> bool {
    compare(one, other, false)
}

/// Returns whether two names [`agree`], but also accepts a word that is cut short, such as an
/// initial or "Alex".
pub(super) fn resemble(one: &str, other: &str) -> bool {
    compare(one, other, false) || compare(one, other, true)
}

/// Returns whether both names are given, and do not [`agree`].
pub(super) fn differ(one: &str, other: &str) -> bool {
    let is_given = |name: &str| name.contains(char::is_alphanumeric);
    is_given(one) && is_given(other) && !agree(one, other)
}

/// Matches two names in both directions, and with both spellings of umlauts.
fn compare(one: &str, other: &str, may_be_short: bool) -> bool {
    [false, true].into_iter().any(|with_e| {
        let [one, other] = [one, other].map(|name| words(name, with_e));
        fit(&one, &other, may_be_short) || fit(&other, &one, may_be_short)
    })
}

/// Splits a name into lower-case words without accents or apostrophes. If `with_e` is set, ü
/// becomes ue instead of u.
fn words(name: &str, with_e: bool) -> Vec<String> {
    let mut unaccented = String::new();
    for character in name.chars().take(MAX_LENGTH).flat_map(char::to_lowercase) {
        // This range holds the combining accents. U+0308, below, is the combining umlaut.
        let is_accent = ('\u{300}'..='\u{36f}').contains(&character);
        match ACCENTED.iter().find(|(_, forms)| forms.contains(character)) {
            Some((letters, _)) => unaccented += letters,
            None if is_accent || APOSTROPHES.contains(character) => {}
            None => unaccented.push(character),
        }
        if with_e && "äöüø\u{308}".contains(character) && unaccented.ends_with(['a', 'o', 'u'])
        {
            unaccented.push('e');
        }
    }
    let words = unaccented.split(|character: char| !character.is_alphanumeric());
    words
        .filter(|word| !word.is_empty())
        .map(Into::into)
        .collect()
}

/// Returns whether each of `words` has a place of its own in the `full` name, or some of them cover
/// that name completely.
///
/// A word may span several words of `full`. If `full` is a single word, it may be a whole name run
/// together. With `may_be_short`, a word need only match the start of a word.
fn fit(words: &[String], full: &[String], may_be_short: bool) -> bool {
    // Join the full name without spaces, and record the offsets at which its words begin and end.
    let text = full.concat();
    let mut word_boundaries = vec![0];
    for word in full {
        word_boundaries.push(word_boundaries[word_boundaries.len() - 1] + word.len());
    }
    let is_run_together = full.len() == 1 && words.len() > 1;
    let is_edge = |offset: usize| is_run_together || word_boundaries.contains(&offset);
    // Place the longest words first, each at the first free offset at which it matches.
    let mut longest_first: Vec<&String> = words.iter().collect();
    longest_first.sort_by_key(|word| std::cmp::Reverse(word.len()));
    let mut taken = vec![false; text.len()];
    let mut placed_count = 0;
    for word in longest_first {
        let is_place = |offset: &usize| {
            text[*offset..].starts_with(word.as_str())
                && is_edge(*offset)
                && (may_be_short || is_edge(offset + word.len()))
                && !taken[*offset..offset + word.len()].contains(&true)
        };
        if let Some(offset) = text.char_indices().map(|(offset, _)| offset).find(is_place) {
            taken[offset..offset + word.len()].fill(true);
            placed_count += 1;
        }
    }
    placed_count > 0 && (placed_count == words.len() || !taken.contains(&false))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_agrees_with_what_each_lms_makes_of_it() {
        for apostrophe in APOSTROPHES.chars() {
            let typed = format!("Test O{apostrophe}Student");
            for listed in [
                "Test OStudent",
                "Test Middle OStudent",
                "Test O_Student",
                "O'Student, Test",
                "ostudenttest",
            ] {
                assert!(agree(&typed, listed), "{typed}, {listed}");
            }
        }
        for (typed, listed) in [
            ("Élève Müßig", "Mussig, Eleve"),
            ("Élève Müßig", "Eleve Muessig"),
            ("Eleve Muessig", "E\u{301}le\u{300}ve Mu\u{308}ßig"),
            ("Élève Müßig", "müßigélève"),
            ("Học Sinh Đức", "Duc Hoc Sinh"),
            ("Test-Name de la Student", "delastudenttestname"),
            ("Testname Student", "Test-Name Student, Jr."),
            ("Test M. Student", "studenttest"),
            ("学 生", "生学"),
        ] {
            assert!(agree(typed, listed), "{typed}, {listed}");
            assert!(agree(listed, typed), "{listed}, {typed}");
        }
    }

    #[test]
    fn other_names_do_not() {
        for (one, other) in [
            ("Student A", "Student B"),
            ("Student E", "studentb"),
            ("Student S", "Student B"),
            ("Den", "Student"),
            ("学生", "老师"),
            ("Student", "'"),
        ] {
            assert!(!resemble(one, other), "{one}, {other}");
        }
        assert!(resemble("T. Stud", "Test Student") && differ("T. Stud", "Test Student"));
        assert!(!differ("", "Student"));
    }
}
