/** The post-mortem of an incident has two pages, whatever its causes are. */

import { expect, onTestFinished, test } from 'vitest';
import { draftOfCause } from '../../../../src/lessons/incidents/draft.ts';
import type { Cause, Incident } from '../../../../src/lessons/incidents/incident.ts';
import { postMortemOf } from '../../../../src/lessons/incidents/post-mortem/post-mortem.ts';
import { periodsOf } from '../../../../src/lessons/incidents/post-mortem/strip.ts';
import type { Language } from '../../../../src/sim/lib/language.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { stepPages } from '../../../../src/ui/ink/work/step-text.ts';
import { spoken } from '../../../../src/ui/plain/plain-screen.ts';
import { richOf, textOf } from '../../../../src/ui/web/frame/rich.ts';
import { withoutColours } from '../../../../src/ui/words/line.ts';
import { filesWith, fixedCatalogue, wholeCatalogue } from '../../../lessons/incidents/fixed-catalogue.ts';
import { openTutor } from '../open-tutor.ts';

const drafts = wholeCatalogue.causes.flatMap((cause) =>
  [0, 1, 2].map((seed) => draftOfCause(wholeCatalogue, cause, seed)!),
);
const drawn = drafts.flatMap(({ causes }) => causes);
const both = (text: string) => ({ en: text, es: text });
const visits = [
  ...[-2, 4, 10, 16, 22].map((at) => ({ at, visit: 'failed' as const })),
  ...[26, 30, 33].map((at) => ({ at, visit: 'slow' as const })),
  ...[35, 37, 39, 41, 43].map((at) => ({ at, visit: 'ok' as const })),
].map(({ at, visit }) => ({ at: at * SECOND, visit }));

/** With a long ticket, long fixes and a night that has failed. */
function postMortemWith(causes: readonly Cause[], language: Language) {
  const changes = causes.map(({ breaks, log }) => ({ script: breaks, log, waitSeconds: 5 }));
  const fence = wholeCatalogue.systems.flatMap(({ fences }) => fences).sort((a, b) => b.es.length - a.es.length)[0];
  const incident: Incident = {
    ...drafts[0]!,
    causes,
    changes,
    plan: { seed: 999_999, level: causes.length },
    symptom: { kind: 'open', of: fence },
    changeLog: changes.flatMap(({ log }) => (log ? { en: `09:13 ${log.en}`, es: `09:13 ${log.es}` } : [])),
  };
  const course = {
    untilUs: 44 * SECOND,
    periods: periodsOf(visits, 0, 44 * SECOND),
    requestsSlow: 3,
    changesAtUs: [20 * SECOND, 33 * SECOND],
    fixes: causes.map(({ id }) => ({ id, ...both('catalog: memory 128Mi → 512Mi') })),
  };
  const morning = both('word '.repeat(44));
  const trail = { beganAtUs: 0, commands: 120, seen: {}, gone: causes.map(({ id }) => id), morning };
  return postMortemOf(incident, trail, { atUs: 33 * SECOND, requestsLost: 4, help: 'none', course }, language);
}

test('the strip shows failed, slow and served requests with the changes, and a screen reader hears the same', () => {
  const { text } = postMortemWith(drawn.slice(0, 1), 'en');
  expect(text).toContain(
    `\n${'✗'.repeat(22)}${'▲'.repeat(11)}${'■'.repeat(11)}\n${' '.repeat(20)}↑${' '.repeat(12)}↑✓\n`,
  );
  expect(spoken(text)).toContain(
    'Requests: failed until 0:22, slow until 0:33, served until 0:44. Your changes: at 0:20, 0:33.',
  );
  expect(spoken(text).join()).not.toContain('■');
  expect(richOf(text)[1]).toMatchObject({ attributes: { role: 'img', 'aria-label': spoken(text)[1] } });
  expect(textOf(richOf(text))).toContain('✗▲▲▲▲▲▲▲▲▲▲▲■');
});

test('where the log of the visitors no longer reaches, the strip claims nothing', () => {
  expect(periodsOf(visits.slice(-3), 0, 44 * SECOND)).toEqual([{ cells: 39 }, { visit: 'ok', cells: 5 }]);
});

test('the longest texts of the catalogue fit two pages of 80×24, and nothing is lost', async () => {
  const app = await openTutor(
    1,
    'en',
    { lessonId: 'incident-1-1' },
    {},
    filesWith(fixedCatalogue('shop', 'ingress-host')),
  );
  onTestFinished(app.close);
  await app.settled();
  const model = app.app.model();
  for (const language of ['en', 'es'] as const) {
    const longest = drawn.toSorted((a, b) => b[language].length - a[language].length);
    const withSource = longest.filter(({ source }) => source);
    const sets = [longest, withSource].flatMap((all) => [1, 2, 3].map((level) => all.slice(0, level)));
    for (const causes of [...sets, ...withSource.map((cause) => [cause])].filter(({ length }) => length > 0)) {
      const { appendix, text } = postMortemWith(causes, language);
      const pages = stepPages({ ...model, lesson: { ...model.lesson!, kind: 'debrief', goals: [], text } });
      const shown = pages.map(({ rows }) => rows.map((row) => withoutColours(row.text)).join('\n')).join('\n---\n');
      expect(pages.length, shown).toBe(2);
      for (const cause of causes) expect(text + appendix).toContain(cause[language]);
      for (const { source } of causes)
        if (source) expect(causes.length > 1 ? text + appendix : text).toContain(source.url);
    }
  }
});
