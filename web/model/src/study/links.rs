//! Builds the links to a page of the course.
//!
//! A link's query names the lesson, the step and any assignment. For an instructor's own lessons,
//! the fragment may also contain the lessons themselves.

use super::{CoursePage, ROUTE, Study};
use quorumscope_course::assignment::KEYWORD;

fn parameter(name: &str, value: &str) -> String {
    let encoded: String = form_urlencoded::byte_serialize(value.as_bytes()).collect();
    format!("{name}={}", encoded.replace('+', "%20").replace("%2F", "/"))
}

impl Study {
    /// Updates `page_query` and `link` to match the open page.
    pub(crate) fn update_links(&mut self) {
        self.page_query = self.page_parameters().join("&").into();
        let unlinked = || format!("{} {}", self.curriculum.id, self.page_query);
        let assignment = self.ownership.assignment.as_ref();
        let student = assignment.and_then(|assignment| assignment.student.clone());
        let link = self
            .shared_link()
            .map(|link| student.unwrap_or_default().add_to_link(&link));
        self.link = link.unwrap_or_else(unlinked).into();
    }

    /// Returns the query and the fragment for sharing with others, without the student's name and
    /// ID. Returns `None` if the lessons do not fit in a link.
    #[must_use]
    pub fn shared_link(&self) -> Option<String> {
        let assignment = self.ownership.assignment.as_ref();
        let mut pairs = self.page_parameters();
        pairs.extend(assignment.map(|assignment| parameter(KEYWORD, &assignment.keyword)));
        Some(format!("?{}{}", pairs.join("&"), self.fragment.as_ref()?))
    }

    /// Returns the parameters that name the open page.
    fn page_parameters(&self) -> Vec<String> {
        let path = self.own.as_ref().and_then(|own| own.path.as_ref());
        let mut pairs = Vec::from_iter(path.map(|path| parameter("lesson", path)));
        let route = self.route().map(|_| ROUTE.into());
        let Some(index) = self.page.lesson() else {
            let list_parameter = if self.is_labs() {
                "chapter=labs"
            } else {
                "course"
            };
            pairs.extend(self.own.is_none().then(|| list_parameter.into()));
            pairs.extend(route);
            return pairs;
        };
        let lesson = &self.curriculum.lessons[index].lesson;
        if self.is_tour() {
            pairs.push(lesson.id.clone());
        } else if !self.is_single() {
            pairs.push(format!("chapter={}", lesson.id));
        }
        match self.page {
            CoursePage::Step(_, step) => pairs.push(format!("step={}", step + 1)),
            CoursePage::Recap(_) => pairs.push(format!("step={}", lesson.steps.len() + 1)),
            // Without a step, the link would open the first one.
            CoursePage::Introduction(_) if !lesson.opens_with_introduction() => {
                pairs.push("step=0".into());
            }
            CoursePage::Contents | CoursePage::Introduction(_) => {}
        }
        pairs.extend(route);
        pairs
    }
}
