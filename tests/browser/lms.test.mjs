// The course in a learning management system: a runtime that behaves as SCORM says hears of each answer.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { afterEach, test } from 'node:test';
import { theSite } from './chromium.mjs';
import { openPage } from './harness.mjs';

const file = (name) => readFile(new URL(`../../${name}`, import.meta.url), 'utf8');

afterEach(async () => (await theSite()).pages.clear());

/** A page around the course that has such an API, and remembers all that it is told. */
const host = (name, words, kept = '') => `<!doctype html><title>A system</title><link rel="icon" href="data:,"><script>
  const [initialize, get, set, commit, finish] = ${JSON.stringify(words)};
  const data = { 'cmi.suspend_data': ${JSON.stringify(kept)} }, calls = [];
  const told = (what, answer) => (...given) => { calls.push([what, ...given]); return answer(...given); };
  const count = () => new Set(Object.keys(data).map((key) => /^cmi\\.interactions\\.(\\d+)/.exec(key)?.[1]).filter(Boolean)).size;
  window.${name} = {
    [initialize]: told('initialize', () => 'true'),
    [get]: (key) => (key === 'cmi.interactions._count' ? String(count()) : data[key] ?? ''),
    [set]: (key, value) => { if (typeof value !== 'string') throw new TypeError(key); data[key] = value; return 'true'; },
    [commit]: told('commit', () => 'true'),
    [finish]: told('finish', () => 'true'),
  };
</script><iframe src="/some/where/sco.html?chapter=1&step=3&motion=0" width="1200" height="760" title="The course"></iframe>`;

const OLD = ['LMSInitialize', 'LMSGetValue', 'LMSSetValue', 'LMSCommit', 'LMSFinish'];
const NEW = ['Initialize', 'GetValue', 'SetValue', 'Commit', 'Terminate'];

async function opened(document) {
  const { origin, below, pages } = await theSite();
  const page = await (await fetch(origin + below)).text();
  pages.set(`${below}sco.html`, page.replace('<script', '<script src="lms.js"></script><script'));
  pages.set(`${below}lms.js`, await file('static/lms.js'));
  pages.set('/system.html', document);
  const around = await openPage({ url: `${origin}/system.html`, started: false });
  const frame = around.frameLocator('iframe');
  await frame.locator('.lesson').waitFor();
  return [around, frame];
}

for (const [name, words, keys] of [
  ['API', OLD, { status: 'cmi.core.lesson_status', raw: 'cmi.core.score.raw', said: 'student_response', time: 'cmi.core.session_time', form: /^\d{4}:\d\d:\d\d\.\d\d$/ }],
  ['API_1484_11', NEW, { status: 'cmi.completion_status', raw: 'cmi.score.raw', said: 'learner_response', time: 'cmi.session_time', form: /^PT\d+H\d+M[\d.]+S$/ }],
]) {
  test(`a system with ${name} hears of each answer, with a score, and of the end once`, async () => {
    const [around, frame] = await opened(host(name, words));
    await frame.getByRole('radio').first().check();
    await frame.getByRole('button', { name: 'Submit answer' }).click();
    await frame.locator('.answer.right').waitFor();
    const data = await around.evaluate(() => data);
    assert.equal(data[keys.status], 'incomplete');
    assert.equal(data['cmi.interactions.0.result'] === 'correct', await frame.locator('.reply.good').isVisible());
    await frame.getByRole('button', { name: 'Course', exact: true }).click();
    const steps = await frame.locator('.overall progress').getAttribute('max');
    assert.equal(data[keys.raw], String(Math.round(100 / steps)));
    assert.match(data['cmi.interactions.0.id'], /^one-service\./);
    assert.equal(data[`cmi.interactions.0.${keys.said}`], 'a');
    assert.match(data['cmi.suspend_data'], /^1\./);
    await around.evaluate(() => document.querySelector('iframe').remove());
    const [ends, time] = await around.evaluate((key) => [calls.filter(([what]) => what === 'finish').length, data[key]], keys.time);
    assert.equal(ends, 1);
    assert.match(time, keys.form);
  });
}

test('what a system has kept is there again, and without one the course goes on alone', async () => {
  const [around, frame] = await opened(host('API', OLD));
  await frame.getByRole('radio').first().check();
  await frame.getByRole('button', { name: 'Submit answer' }).click();
  await frame.locator('.answer.right').waitFor();
  const kept = await around.evaluate(() => data['cmi.suspend_data']);
  const [, again] = await opened(host('API', OLD, kept));
  await again.getByRole('button', { name: /^Step 3 of \d+, (done|answered)/ }).waitFor();
  const [, alone] = await opened(host('Nothing', OLD));
  await alone.getByRole('button', { name: /^Step 3 of \d+, open/ }).waitFor();
});
