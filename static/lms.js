// Tells a learning management system how far a learner is: SCORM 1.2 and SCORM 2004.
//
// It stands before the page in the packages that `cargo xtask release` makes. The page calls
// `quorumscopeLearnt` whenever something was done; what was done before is handed to it as a code.
//
// Its element describes the package: `data-scorm` is the version, `data-start` the query that opens
// the lessons, and `data-course` their identifier, unless they are the built-in course.

(() => {
  'use strict';

  // What both versions do, by the names that they have for it.
  const NAMES = {
    API_1484_11: ['Initialize', 'GetValue', 'SetValue', 'Commit', 'Terminate'],
    API: ['LMSInitialize', 'LMSGetValue', 'LMSSetValue', 'LMSCommit', 'LMSFinish'],
  };
  /** So many letters of what was done are kept, at most. */
  const ROOM = { API_1484_11: 64000, API: 4096 };
  /** The key in session storage of what one load of the page hands to the next. */
  const CARRIED = 'quorumscope.reload';

  const { scorm, course, start: home = '?course=1' } = document.currentScript.dataset;
  if (!location.search && !location.hash) history.replaceState(null, '', home);
  const [version, api] = find() ?? [];
  /** What the page reads; `problem` names the reason why progress is not being saved. */
  const lms = { course, home, found: Boolean(api), problem: api ? '' : 'absent' };
  globalThis.quorumscopeLms = lms;
  if (!api) return;

  const newer = version === 'API_1484_11';
  const status = newer ? 'cmi.completion_status' : 'cmi.core.lesson_status';
  const fresh = call(0, '') === 'true';
  const review = get(newer ? 'cmi.mode' : 'cmi.core.lesson_mode') === 'review';
  // A tab that is killed has no last word, and without this the next launch begins from nothing.
  const suspends = set(newer ? 'cmi.exit' : 'cmi.core.exit', 'suspend');
  // After a reload the session is still open: it refuses to begin again, but reads and writes.
  const running = fresh || ((suspends || review) && get(status) !== '');
  const learner = get(newer ? 'cmi.learner_id' : 'cmi.core.student_id');
  Object.assign(lms, { learner, name: get(newer ? 'cmi.learner_name' : 'cmi.core.student_name') });
  const carried = takeCarried();
  const began = carried?.began ?? Date.now();
  let over = !running;
  let reloading = false;

  const kept = carried?.code ?? (running ? get('cmi.suspend_data') : '');
  if (kept) globalThis.quorumscopeKept = kept;
  if (running) {
    if (!/^(incomplete|completed|passed|failed)$/.test(get(status))) set(status, 'incomplete');
    if (newer && get('cmi.success_status') !== 'passed') set('cmi.success_status', 'unknown');
  }
  if (!commit()) lms.problem = review ? 'review' : 'refused';

  /** The page says what was done: all of it, and the last thing. */
  globalThis.quorumscopeLearnt = (text) => {
    const { code, shorter, chapters, last, unreadable, typing } = JSON.parse(text);
    if (!unreadable) globalThis.quorumscopeKept = code;
    if (review) return;
    lms.problem = 'refused';
    if (over) return;
    const scored = report(...chapters.reduce(([a, b], [c, d]) => [a + c, b + d], [0, 0]));
    if (last) interaction(last);
    const problem = unreadable ? 'unreadable' : store([code, ...shorter]);
    // A commit is a request to the system. One follows when the field or the page is left.
    if ((typing || commit()) && scored) lms.problem = problem;
  };

  // A window may be closed at any time: what was said is said for good, and the end once.
  addEventListener('visibilitychange', () => document.hidden && commit());
  addEventListener('pagehide', () => {
    commit();
    if (reloading) return carry();
    if (!over) call(4, '');
    over = true;
  });

  // The session outlives the page where that is about to load again.
  addEventListener('QuorumscopeReloading', () => { reloading = true; });
  globalThis.navigation?.addEventListener('navigate', (event) => { reloading ||= event.navigationType === 'reload'; });
  addEventListener('click', (event) => {
    const link = event.target.closest?.('a[href]:not([target], [download])');
    if (!link || event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey) return;
    reloading ||= link.pathname === location.pathname && !(link.hash && link.search === location.search);
  });

  /** Sets the score and the status, neither of which ever falls; false if the score is refused. */
  function report(done, all) {
    const score = newer ? 'cmi.score' : 'cmi.core.score';
    const share = done === all ? 100 : Math.min(99, Math.round((100 * done) / all));
    const raw = Math.max(share, Number(get(`${score}.raw`)) || 0);
    if (newer) set('cmi.score.scaled', (raw / 100).toFixed(2));
    if (newer) set('cmi.progress_measure', (raw / 100).toFixed(2));
    set(`${score}.min`, '0');
    set(`${score}.max`, '100');
    if (done === all && get(status) !== 'passed') set(status, 'completed');
    if (done === all && newer) set('cmi.success_status', 'passed');
    return set(`${score}.raw`, String(raw));
  }

  /** Stores the first of these codes that the system takes; returns the problem, if there is one. */
  function store(codes) {
    const fitting = codes.filter((one) => one.length <= ROOM[version]);
    const stored = fitting.find((one) => set('cmi.suspend_data', one));
    if (stored) return stored === codes[0] ? '' : 'shortened';
    return fitting.length > 0 ? 'refused' : 'full';
  }

  function commit() {
    if (over || review) return false;
    set(newer ? 'cmi.session_time' : 'cmi.core.session_time', time(Math.floor((Date.now() - began) / 1000)));
    return call(3, '') === 'true';
  }

  /** Hands the session's start, and the work that the system may not have, to the next load. */
  function carry() {
    try {
      sessionStorage.setItem(CARRIED, JSON.stringify({ learner, place: location.pathname, began, code: globalThis.quorumscopeKept }));
    } catch { /* storage is blocked: the next load has the system's data */ }
  }

  /** What the last load handed on, if this one continues its session. */
  function takeCarried() {
    try {
      const found = JSON.parse(sessionStorage.getItem(CARRIED));
      sessionStorage.removeItem(CARRIED);
      return !fresh && found?.learner === learner && found.place === location.pathname ? found : undefined;
    } catch {
      return undefined;
    }
  }

  /** An answer, or a goal that was tried. */
  function interaction({ id, task, answer, typed, right }) {
    const place = `cmi.interactions.${Number(get('cmi.interactions._count')) || 0}`;
    const asked = answer !== null;
    set(`${place}.id`, id);
    set(`${place}.type`, asked ? 'choice' : typed ? 'fill-in' : newer ? 'other' : 'performance');
    set(`${place}.${newer ? 'learner_response' : 'student_response'}`, asked ? 'abcdefghij'[answer] : typed?.replace(/\s+/g, ' ').slice(0, 250) ?? (right ? 'reached' : 'tried'));
    set(`${place}.result`, task === 'own-words' || right === null ? 'neutral' : right ? 'correct' : newer ? 'incorrect' : 'wrong');
  }

  function time(seconds) {
    const [h, m, s] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
    if (newer) return `PT${h}H${m}M${s.toFixed(2)}S`;
    const two = (number) => String(number).padStart(2, '0');
    return `${String(h).padStart(4, '0')}:${two(m)}:${s.toFixed(2).padStart(5, '0')}`;
  }

  /** Its own window, those around it, then the one that opened it, and those around that. */
  function find() {
    const windows = [];
    for (const start of [self, opener, top.opener]) {
      let at = start;
      for (let up = 0; at && up < 20; up += 1) {
        windows.push(at);
        if (at.parent === at) break;
        at = at.parent;
      }
    }
    for (const name of scorm === '1.2' ? ['API', 'API_1484_11'] : Object.keys(NAMES)) {
      for (const place of windows) {
        try {
          if (place[name]?.[NAMES[name][0]]) return [name, place[name]];
        } catch { /* another site's window */ }
      }
    }
    return undefined;
  }

  function call(which, ...given) {
    try {
      return String(api[NAMES[version][which]](...given));
    } catch {
      return '';
    }
  }

  function get(name) { return call(1, name); }
  function set(name, value) { return !review && call(2, name, value) === 'true'; }
})();
