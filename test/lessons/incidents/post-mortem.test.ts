/** The facts of a post-mortem, its strip and its pages. */
import { expect, test } from 'vitest';
import type { Cause } from '../../../src/lessons/incidents/incident.ts';
import { endOf } from '../../../src/lessons/incidents/post-mortem/end.ts';
import { postMortemOf, resultLine, roomPostMortem } from '../../../src/lessons/incidents/post-mortem/post-mortem.ts';
import { minutesOf, periodsOf, stripOf } from '../../../src/lessons/incidents/post-mortem/strip.ts';
import type { Course, Trail, TrailEnd } from '../../../src/lessons/incidents/trail.ts';
import { SECOND } from '../../../src/sim/lib/units.ts';
import { both } from '../../support/both-languages.ts';
import { cause, incidentWith } from './kiosk.ts';

const us = (seconds: number) => seconds * SECOND;
const trail: Trail = { beganAtUs: us(100), commands: 1, seen: {}, gone: ['selector'] };
const course: Course = {
  untilUs: us(188),
  periods: [{ cells: 2 }, { visit: 'failed', cells: 28 }, { visit: 'slow', cells: 4 }, { visit: 'ok', cells: 10 }],
  requestsSlow: 3,
  changesAtUs: [us(110), us(168)],
  fixes: [{ id: 'selector', ...both('typo → app') }],
};
const end: TrailEnd = { atUs: us(168), requestsLost: 4, help: 'none', course };

function endWith(nowSeconds: number, backAtSeconds: number | undefined, state: object = {}, work: object = {}) {
  const lines = [
    [90, 'failed /'],
    [102, 'failed /'],
    [103, 'started'],
    [104, 'ok / 1001ms'],
    [106, 'ok / 1000ms'],
  ] as const;
  const logs = new Map([['visitors.service', lines.map(([at, text]) => ({ at: us(at), text }))]]);
  const world = { now: us(nowSeconds), kernel: { state: { hosts: new Map([['laptop', { logs }]]) } } };
  const given = [
    world,
    { ...trail, backAtUs: backAtSeconds && us(backAtSeconds) },
    { hints: [], ...state },
    { edits: [], repairs: [], ...work },
  ];
  return endOf(...(given as unknown as Parameters<typeof endOf>));
}

test('the end counts the requests since the ticket, and has each change and each fix once', () => {
  const edits = [{ atUs: us(105) }, { atUs: us(105) }, { atUs: us(112) }, { atUs: us(300), isScratch: true }];
  const repair = (id: string, owner: string, text: string, at?: string) => ({
    id,
    repair: { at, owner, text: both(text) },
  });
  const repairs = [
    repair('a', 'app', '1 → 2', 'service/app'),
    repair('b', '', '3 → 4', 'x'),
    repair('c', '', '', 'service/kiosk/app'),
    repair('d', '', 'gone'),
    { id: 'e' },
  ];
  expect(endWith(999, 106, {}, { edits, repairs })).toMatchObject({
    atUs: us(106),
    requestsLost: 1,
    course: {
      untilUs: us(122),
      periods: [
        { visit: 'failed', cells: 4 },
        { visit: 'slow', cells: 4 },
        { visit: 'ok', cells: 36 },
      ],
      requestsSlow: 1,
      changesAtUs: [us(105), us(112)],
      fixes: [
        { id: 'a', en: 'app: 1 → 2' },
        { id: 'b', en: '3 → 4' },
        { id: 'c', en: expect.stringMatching(/^your change to .*app$/) },
      ],
    },
  });
});

test.each([
  [999, 400, 430],
  [405, 400, 405],
  [500, undefined, 500],
])('at %i s, with the service back at %s s, the strip ends at %i s', (now, back, until) => {
  expect(endWith(now, back).course?.untilUs).toBe(us(until));
});

test.each([
  [{}, '1 command, no help'],
  [{ hints: ['a', 'b'] }, '1 command, 2 hints'],
  [{ hints: ['a'], isSolutionShown: true }, '1 command, with help'],
  [{ cause: 'named' }, '1 command, with help'],
])('the line to share after %j', (state, help) => {
  const incident = incidentWith([cause('a')], { catalogueMark: 'beef' });
  expect(resultLine(incident, trail, endWith(999, 165, state), 'en').replace(/^npx \S+ /, '')).toBe(
    `incident --seed 7 --catalogue beef # 1:05, ${help}`,
  );
});

test('a cell shows the worst request in it, and nothing where the log does not reach', () => {
  const visits = [
    [10.2, 'ok'],
    [10.4, 'failed'],
    [10.6, 'slow'],
    [13, 'slow'],
    [20, 'ok'],
  ] as const;
  expect(
    periodsOf(
      visits.map(([at, visit]) => ({ at: at + 100, visit })),
      100,
      144,
    ),
  ).toEqual([{ cells: 10 }, { visit: 'failed', cells: 1 }, { visit: 'slow', cells: 2 }, { visit: 'ok', cells: 31 }]);
});

test('marks stay within the strip, and a screen reader hears only the ends of a mixed one', () => {
  const periods = (count: number) => Array.from({ length: count }, () => ({ visit: 'ok', cells: 5 }) as const);
  const linesWith = (count: number) =>
    stripOf(trail, us(999), { ...course, periods: periods(count), changesAtUs: [0] }, 'en').split('\n');
  expect(linesWith(7)[2]).toBe(`↑${' '.repeat(42)}✓`);
  expect(linesWith(7)[0]).toContain(
    'served until 0:10, served until 0:20, then mixed, served until 1:00, served until 1:10.',
  );
  expect(linesWith(6)[0]).not.toContain('mixed');
  expect([-1, 59.9, 247].map((seconds) => minutesOf(us(seconds)))).toEqual(['0:00', '0:59', '4:07']);
});

const selector = cause('selector', { breaks: 'break', look: 'look', cure: ['cure'], log: both('renamed') });

/** The first line of its log is harmless, although it has the words of a cause. */
const withLog = (...causes: Cause[]) =>
  incidentWith(causes, {
    changes: [
      { script: 'break', waitSeconds: 0 },
      { script: 'harmless', log: both('renamed'), waitSeconds: 0 },
      { script: 'break', log: both('renamed'), waitSeconds: 0 },
    ],
    changeLog: [both('09:10 renamed'), both('09:20 renamed')],
  });

test('the post-mortem of one cause', () => {
  const { text, appendix } = postMortemOf(withLog(selector), { ...trail, morning: both('It hung.') }, end, 'en');
  expect(text.replace(/@\S+/, '').split(/ *\n+/)).toEqual([
    '**Symptom:** the release does not finish. The visitors from 0:00 to 1:28:',
    '```strip Requests: unknown until 0:04, failed until 1:00, slow until 1:08, served until 1:28. Your changes: at 0:10, 1:08.',
    '··✗✗✗✗✗✗✗✗✗✗✗✗✗✗✗✗✗✗✗✗✗✗✗✗✗✗✗✗▲▲▲▲■■■■■■■■■■',
    '     ↑                            ↑✓',
    '■ ok ▲ slow ✗ failed ↑ your change ✓ back',
    '```',
    '✓ **Service was back** after 1:08. Requests: 4 failed, 3 slow.',
    '✓ **It holds** until the next morning. An earlier try did not. It hung.',
    '**Cause:** The selector was wrong.',
    '**Fix:** typo → app. In the log at 09:20.',
    'To learn more: `learn lesson-selector`.',
    'This line gives no cause away; type `copy` to share it:',
    '```',
    'npx k8s-descompuesto incident --seed 7 # 1:08, 1 command, no help',
    '```',
    '**The change log**',
    '- 09:10 renamed (harmless)',
    '- 09:20 renamed (**the cause**)',
    '**The shortest way**',
    '- `look`',
    '- `cure`',
  ]);
  expect(appendix).toBe('');
});

test('several causes are numbered, each with its fix and its origin, and what does not fit goes to the appendix', () => {
  const growing = cause('disk', {
    develops: { run: '', waitSeconds: 0 },
    source: { title: 'Full', url: 'https://example.com' },
  });
  const incident = withLog(cause('door'), selector, growing);
  const { text, appendix } = postMortemOf(incident, { ...trail, gone: ['door'] }, { ...end, course: undefined }, 'en');
  expect(text.split(/ *\n+/).slice(0, 9)).toEqual([
    '**Symptom:** the release does not finish.',
    '✓ **Service was back** after 1:08. Requests: 4 failed.',
    '1. **Cause:** The door was wrong.',
    '   **Fixed.** Not in the log.',
    '2. **Cause:** The selector was wrong.',
    '   **Fix:** you got around it. In the log at 09:20.',
    '3. **Cause:** The disk was wrong.',
    '   **Fix:** you got around it. Nothing in the log caused it.',
    '**A real case like cause 3:** Full, https://example.com',
  ]);
  expect(appendix).toMatch(/^\*\*The change log\*\*\n.*\n- 09:20 renamed \(\*\*cause 2\*\*\)\n\n\*\*The shortest way/);
});

test.each([
  ['fill the page', `${'x'.repeat(37)} `.repeat(26), false],
  ['need a row more', `${'x'.repeat(37)} `.repeat(27), true],
  ['are one word of too many rows', 'x'.repeat(75 * 13 + 1), true],
])('the longest cause is told in brief if its words do not fit: they %s', (_, words, isBrief) => {
  const long = cause('long', { ...both(`${'x'.repeat(60)} ${words}`), marks: [{ at: '', ...both('too long') }] });
  const { text, appendix } = postMortemOf(withLog(selector, long), trail, end, 'en');
  expect([text.includes('too long. `more` explains it.'), appendix.includes(long.en)]).toEqual([isBrief, isBrief]);
  expect(text).toContain(selector.en);
});

test('a room sees the chain of each cause, with how many have found each link', () => {
  const text = roomPostMortem(
    withLog(selector, cause('node', { subject: 'Node/node-1' })),
    'en',
    (link) => `link ${link}`,
  );
  expect(text.split('\n\n')[1]?.split('\n')).toEqual([
    '**Cause 2 of 2**',
    '1. Where the trouble showed. *(link 3)*',
    '2. The fault was in the Node `node-1`. *(link 4)*',
    '3. The node was wrong. *(link 5)*',
  ]);
});

test.each([
  [
    [selector],
    'none',
    [
      '4 fallidas, 3 lentas.',
      'Tus cambios: en 0:10',
      'sin datos hasta 0:04',
      '**Arreglo:** typo → app.',
      '(**la causa**)',
      '1 comando, sin ayuda',
    ],
  ],
  [[cause('door'), selector], 2, ['**Arreglado.**', '(**causa 2**)', '1 comando, 2 pistas']],
  [[selector], 'solution', ['1 comando, con ayuda']],
] as const)('the post-mortem in Spanish: case %#', (causes, help, parts) => {
  const { text, appendix } = postMortemOf(
    withLog(...causes),
    { ...trail, gone: ['door', 'selector'] },
    { ...end, help },
    'es',
  );
  expect(parts.filter((part) => !(text + appendix).includes(part))).toEqual([]);
});
