// Students who share a computer: nobody sees a key, another student's work or another student's name.

import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, test } from 'node:test';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { theSite } from './chromium.mjs';
import { command } from './controls.mjs';
import { accessible, becomes, idle, openPage } from './harness.mjs';
import { LESSON, fragment } from './lessons.mjs';
import { native } from './native.mjs';
import { button } from './scenarios.mjs';

const quorumscope = native('--bin', 'quorumscope');
const LAB = '?chapter=lab-echo&step=1';
const ECHO = 'const node = require("quorumscope"); node.on("echo", (msg) => node.reply(msg, { echo: msg.body.echo }));';

afterEach(async () => (await theSite()).pages.clear());

const open = (path, options) => openPage({ path, calm: true, ...options });
const code = (page) => page.locator('.code textarea[readonly]').inputValue();
const words = (page) => page.locator('.question textarea');
const editor = (page) => page.getByRole('textbox', { name: 'Program' });
const shows = (page, text, isShown = true) => becomes(async () => (await editor(page).innerText()).includes(text), isShown, text);
const step = (page, number) => page.getByRole('button', { name: new RegExp(`^Step ${number} of`) }).click();
const hasKey = (link) => inflateRawSync(Buffer.from(link.split('#l=1.')[1], 'base64url')).includes('[x]');

async function go(page, path) {
  const { origin, below } = await theSite();
  await page.goto(origin + below + path);
}

async function start(page, name, id) {
  await page.getByLabel('Your name').fill(name);
  await page.getByLabel('Your student ID').fill(id);
  await button(page, 'Start the assignment').click();
}

async function choose(page, option) {
  await page.getByLabel(option).check();
  await button(page, 'Submit answer').click();
}

test('two students at one computer do the lessons of two weeks, and both gradebooks are right', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'weeks-'));
  t.after(() => rm(folder, { recursive: true }));
  const [page, students] = [await open('?autoplay=0'), ['A', 'B']];
  for (const week of [0, 1]) {
    const [lesson, codes] = [join(folder, `${week}.md`), []];
    quorumscope(['lesson', 'new', '--output', lesson]);
    const link = quorumscope(['lesson', 'link', lesson, '--page', '?keyword=ds27']).stdout.trim();
    assert.equal(hasKey(link), false);
    for (const [index, name] of students.entries()) {
      await go(page, link);
      assert.equal(await page.getByLabel('Your student ID').inputValue(), '');
      await start(page, `Student ${name}`, `s100${index}`);
      await step(page, 1);
      assert.doesNotMatch(await page.locator('.lesson').textContent(), new RegExp(`Student ${students[1 - index]}|Your first answer`));
      await choose(page, index === week ? 'All are answered' : 'None is answered');
      await page.getByText('Your first answer is saved').waitFor();
      await step(page, 4);
      assert.equal(await words(page).inputValue(), '');
      await words(page).fill(`${name} in week ${week}`);
      codes.push(await code(page));
    }
    const rows = quorumscope(['check', '-', '--lesson', lesson, '--gradebook'], codes.join('\n')).stdout.split('\r\n');
    assert.deepEqual(rows.slice(1, 3), [`s1000,Student A,${1 - week},${1 - week},`, `s1001,Student B,${week},${week},`]);
  }
});

test('lessons with the same ids keep their answers apart, also in two tabs', async () => {
  const later = LESSON.replace('Why are three servers enough?', 'Why are two too few?');
  const page = await open(`?step=4${fragment(LESSON)}`);
  await words(page).fill('First week');
  const tab = await page.context().newPage();
  await go(tab, `?step=4${fragment(later)}`);
  assert.equal(await words(tab).inputValue(), '');
  await words(tab).fill('Second week');
  await words(page).fill('First week, revised');
  await words(tab).fill('Second week, revised');
  for (const [each, text] of [[page, 'First week, revised'], [tab, 'Second week, revised']]) {
    await each.reload();
    await becomes(() => words(each).inputValue(), text);
  }
});

test('own words are saved as they are typed', async () => {
  const page = await open('?chapter=always-breaking&step=7');
  await words(page).pressSequentially('It may lie.');
  await page.reload();
  await becomes(() => words(page).inputValue(), 'It may lie.');
});

test('a withheld question shows the answer that counts', async () => {
  const link = quorumscope(['lesson', 'link', '-', '--withhold'], LESSON).stdout.trim();
  const page = await open(`?step=1${link}`);
  await choose(page, 'None is answered');
  await button(page, 'Restart step').click();
  await choose(page, 'All are answered');
  await page.getByText('Your first answer is saved').waitFor();
  assert.equal(await page.getByLabel('None is answered').isChecked(), true);
  await page.getByText('Your first answer: None is answered').waitFor();
});

test('drafts belong to their student, and those without an owner to the present one', async () => {
  const localStorage = Object.entries({
    'quorumscope.progress.v1': '{"version":1,"who":"Student A [s1]","course":"ds27","steps":{},"words":{}}',
    'quorumscope.program-drafts.v1': '[{"files":[["main.js","// old"]],"origin":"1","running":"","lesson":"An old lab","edited_ms":1767225600000}]',
  }).map(([name, value]) => ({ name, value }));
  const page = await open(`${LAB}&keyword=ds27`, { storageState: { cookies: [], origins: [{ origin: (await theSite()).origin, localStorage }] } });
  await start(page, 'Student A', 's1');
  await editor(page).fill('// by A');
  await page.locator('.code > summary').click();
  await button(page, 'Change name or student').click();
  await start(page, 'Student B', 's2');
  await shows(page, 'by A', false);
  await editor(page).fill('// by B');
  await button(page, 'Files').click();
  assert.equal(await page.locator('.lab-drafts').count(), 0);
  await go(page, '?chapter=lab-echo&keyword=ds27');
  await start(page, 'Student A', 's1');
  await shows(page, 'by A');
  await button(page, 'Files').click();
  await page.locator('.lab-drafts').getByText('An old lab').waitFor();
});

test('the editor follows another tab, and opens the submitted program', async () => {
  const page = await open(LAB);
  await editor(page).fill(ECHO);
  await button(page, 'Test it').click();
  await page.getByText('All tests pass').first().waitFor({ timeout: 60_000 });
  const tab = await page.context().newPage();
  await go(tab, LAB);
  await editor(tab).fill('// later');
  await shows(page, 'later');
  await button(page, 'Open the submitted program').click();
  await shows(page, 'node.reply');
  await button(page, 'Files').click();
  assert.equal(await page.locator('.lab-drafts li').count(), 1);
});

test('a personal link sends its name to no server, and leaves none in the address', async () => {
  for (const joint of ['#', '&']) {
    const [page, requests] = [await open('?autoplay=0'), []];
    page.on('request', (request) => request.isNavigationRequest() || requests.push(request.url() + request.headers().referer));
    await go(page, `?chapter=one-service&step=1&keyword=ds27${joint}student=Student%20A&student_id=s4711`);
    await page.waitForURL(/ds27#student=/);
    await page.reload();
    await button(page, 'Start the assignment').click();
    await page.waitForURL(/keyword=ds27$/);
    await page.reload();
    await page.locator('.account').getByText('Student A [s4711]').waitFor();
    assert.ok(requests.length > 0);
    assert.deepEqual(requests.filter((request) => request.includes('s4711')), []);
  }
});

test('a host gets a name only if it has the same origin, or was named and the name was given in its frame', async () => {
  const { origin, foreign, below, pages } = await theSite();
  const stored = '{"version":1,"who":"Stored","course":"","steps":{},"words":{}}';
  for (const [host, query, account] of [
    [origin, '', /^Stored$/], [foreign, '', /^anonymous-/], [foreign, `&origin=${foreign}`, /^anonymous-/],
    [foreign, '&keyword=ds27', /^anonymous-/], [foreign, `&keyword=ds27&origin=${foreign}`, /^Given$/], [foreign, `&origin=${foreign}/ds/`],
  ]) {
    const page = await open('?autoplay=0');
    // The test browser denies storage to a frame of another site, but not to one of another origin on the same site.
    await page.addInitScript((progress) => {
      const items = new Map([['quorumscope.progress.v1', progress]]);
      Object.defineProperty(globalThis, 'localStorage', { value: { getItem: (key) => items.get(key) ?? null, setItem: (key, text) => items.set(key, text) } });
    }, stored);
    pages.set('/host', `<!doctype html><link rel="icon" href="data:,"><script>const got = []; onmessage = ({ data }) => got.push(data);</script>
      <iframe width="1100" height="700" src="${origin}${below}?embed=1&chapter=one-service&step=2${query}"></iframe>`);
    await page.goto(`${host}/host`);
    const frame = page.frameLocator('iframe');
    if (query.includes('keyword')) await start(frame, 'Given', 's2');
    if (!account) await frame.getByText('No messages are exchanged').waitFor();
    await frame.getByRole('radio').first().check();
    await button(frame, 'Submit answer').click();
    await becomes(() => page.frames()[1].evaluate(() => localStorage.getItem('quorumscope.progress.v1').includes('tries')), true, query);
    await idle(page);
    const got = await page.evaluate('got');
    const actor = got.find(({ event }) => event === 'xapi')?.data.actor;
    if (account) assert.match(actor.name ?? actor.account.name, account, query);
    else assert.deepEqual(got, []);
    if (account?.source.includes('anonymous')) assert.doesNotMatch(JSON.stringify(got), /Stored|Given/);
  }
});

test('the editor withholds the key of an assignment, remembers that, and its draft is what the checker marks with', async () => {
  const page = await open('?lesson-editor');
  const [tab, source] = [(name) => page.getByRole('tab', { name }).click(), page.getByLabel('Lesson as Markdown')];
  const link = () => page.getByLabel('Link to the lesson').inputValue();
  const first = await source.inputValue();
  await tab('Files');
  await button(page, 'New lesson').click();
  assert.notEqual(await source.inputValue(), first);
  await source.fill(LESSON);
  await tab('Hand out');
  await page.getByLabel('Keyword of the assignment').fill('ds27');
  await tab('Preview');
  await page.reload();
  await tab('Hand out');
  assert.deepEqual([hasKey(await link()), (await link()).includes('keyword=ds27')], [false, true]);
  await page.getByLabel('Practice with feedback').check();
  await tab('Preview');
  await tab('Hand out');
  assert.equal(hasKey(await link()), true);
  await accessible(page);
  await button(page, 'Try it as a student').click();
  await step(page, 1);
  await choose(page, 'All are answered');
  await button(page, 'Key points').click();
  const answered = await code(page);
  await page.getByText('For instructors', { exact: true }).click();
  await page.getByLabel('Keyword of the assignment').fill('ds27');
  assert.equal(hasKey(await page.getByLabel('Assignment link').inputValue()), false);
  await button(page, 'Back to the editor').click();
  await source.fill(LESSON.replace('[x] All', '[ ] All').replace('[ ] None', '[x] None'));
  await button(page.getByRole('dialog'), 'Close').click();
  await command(page, 'Mark student work');
  await page.getByLabel('Or paste result codes').fill(answered);
  await button(page, 'Check codes').click();
  await page.locator('.checker-steps').getByText('Wrong answer').waitFor();
});

test('a file that is not Unicode opens once its encoding is chosen', async () => {
  const bytes = (text) => [...Buffer.from(text.replace('Ł', '£'), 'latin1')];
  const answered = `r=1.${deflateRawSync('{"version":1,"steps":{}}').toString('base64url')}`;
  for (const [path, target, name, text] of [
    ['?autoplay=0', 'body', 'a.yaml', 'nodes: 4\ntitle: Łukasz'],
    ['?autoplay=0', 'body', 'a.md', '# W\n## Łukasz\n\n```run\nnodes: 4\n```\n'],
    ['?checker', '.checker-body', 'a.csv', `ID number,Name,Code\ns101,Łukasz Nowak,${answered}`],
    ['?lesson-editor', 'dialog.draft', 'a.md', '# W\n## Łukasz {.no-run}\n\nText.\n'],
    [LAB, '.lab', 'main.js', '// A program\n// Łukasz'],
  ]) {
    const page = await open(path);
    await page.locator(target).evaluate((element, [file, contents]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([new Uint8Array(contents)], file));
      element.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    }, [name, bytes(text)]);
    await page.getByText('line 2 is not UTF-8').first().waitFor();
    assert.match(await page.locator('option[value=windows-1250]').textContent(), /Łukasz/);
    await page.getByLabel('Encoding').selectOption('windows-1250');
    await accessible(page);
    await button(page.locator('.encodings'), 'Open').click();
    await page.locator('.encodings').waitFor({ state: 'detached' });
    await becomes(() => page.evaluate(() => (document.title + document.body.innerText + document.querySelector('dialog[open] textarea')?.value).includes('Łukasz')), true, name);
  }
});
