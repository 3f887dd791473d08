//! URL parsing for links: finds the scenario code and decodes the query string.

/// Returns the encoded scenario in a URL (after `#s=` or `?s=`), or the whole text if it is just
/// that payload.
#[must_use]
pub fn find_in(text: &str) -> Option<&str> {
    let text = text.trim();
    let starts = |mark: &str| text.find(mark).map(|at| at + mark.len());
    if let Some(start) = ["#s=", "?s=", "&s="].into_iter().find_map(starts) {
        let rest = &text[start..];
        return rest.split(['&', '#']).next();
    }
    let (codec, _) = text.split_once('.')?;
    let has_codec = !codec.is_empty() && codec.bytes().all(|byte| byte.is_ascii_digit());
    (has_codec && !text.contains(['/', '?', '='])).then_some(text)
}

/// Whether the whole text is a URL or an encoded scenario, rather than merely containing one.
///
/// An encoded scenario may be wrapped over several lines, as in email.
#[must_use]
pub fn is_link(text: &str) -> bool {
    let text = text.trim();
    let code_start = find_in(text).and_then(|code| text.find(code));
    let (before, code) = text.split_at(code_start.unwrap_or(text.len()));
    let is_address = before.contains("://") || before.starts_with('?');
    let has_no_other_text =
        !before.contains(char::is_whitespace) && !before.contains(['<', '>', '{', '"']);
    let is_allowed =
        |c: char| c.is_ascii_alphanumeric() || c.is_whitespace() || "-_.=&%#".contains(c);
    has_no_other_text && code.chars().all(is_allowed) && (is_address || !code.is_empty())
}

/// Returns the parameters of a personal link that name its student. They stand at the end of the
/// fragment, which is never sent to a server.
#[must_use]
pub fn student_in(address: &str) -> Option<&str> {
    let fragment = address.split('#').nth(1)?;
    if fragment.starts_with("student") {
        Some(fragment)
    } else {
        Some(&fragment[fragment.find("&student")? + 1..])
    }
}

/// Returns the decoded names and values of a URL's query string. A bare name has an empty value.
#[must_use]
pub fn query_of(address: &str) -> Vec<(String, String)> {
    let query = address.split_once('?').map_or("", |(_, query)| query);
    let query = query.split('#').next().unwrap_or("");
    let pairs = form_urlencoded::parse(query.trim().as_bytes());
    pairs
        .map(|(name, value)| (name.into_owned(), value.into_owned()))
        .collect()
}
