/** What a trial says about the learner's programs, from their logs. */
import { describe, expect, test } from 'vitest';
import { Crashes } from '../../../src/lessons/projects/crashes.ts';
import { lastSigns } from '../../../src/lessons/projects/last-signs.ts';
import { stopReasonOf } from '../../../src/lessons/projects/program-mistakes.ts';
import { remarksOn } from '../../../src/lessons/projects/remarks.ts';
import { longWaitText } from '../../../src/lessons/projects/start-wait.ts';
import { quoted, said } from '../../../src/lessons/projects/words.ts';
import type { ScriptLogEntry } from '../../../src/shell/laptop/background/script-log.ts';
import { SECOND } from '../../../src/sim/lib/units.ts';

const entry = (kind: string, seconds = 0, more: object = {}) =>
  ({ kind, atUs: seconds * SECOND, file: 'a.sh', host: 'laptop', ...more }) as ScriptLogEntry;
const line = (text: string, seconds = 0) => entry('line', seconds, { text, isError: false });
const error = (text: string, seconds = 0) => entry('line', seconds, { text, isError: true });
const request = (kind: string, line: string, status = 200, more = {}) => ({
  sender: 'a.sh',
  kind,
  line,
  status,
  answer: `${status}`,
  hasSucceeded: status < 300,
  ...more,
});

/** At second 100. The last request was at second 90. */
function signs(entries: ScriptLogEntry[], requests: object = {}) {
  const all = { entries: [], lastUs: 90 * SECOND, lastReadUs: 0, lastWriteUs: 0, ...requests };
  return lastSigns({ log: { entries }, requests: all } as never, 100 * SECOND);
}

describe('the last signs', () => {
  const silent = { entries: [request('read', 'GET')], lastUs: 85 * SECOND };
  const watching = { ...silent, isWatching: true, lastReadUs: 50 * SECOND };
  const wrote = (status: number, kind = 'write') => ({ ...silent, entries: [request(kind, 'PUT', status)] });
  const waited = (since: number, until: number) => ({
    leaseWait: { sender: 'a.sh', lease: 'lock', sinceUs: since * SECOND, untilUs: until * SECOND },
  });
  const [SILENT, WATCHES] = [
    'a.sh has sent no request for 15 s',
    'a.sh has an open watch, but has sent no request for 15 s',
  ];
  const REQUESTS = 'Last requests:';

  test.each<[ScriptLogEntry[], object, string | undefined]>([
    [[entry('started')], { lastUs: 0 }, undefined],
    [[entry('ended', 0, { status: 3 })], {}, 'a.sh had ended with status 3.'],
    [[entry('started'), entry('ended', 0, { status: 3, host: 'node-1' })], {}, 'a.sh (node-1) had ended'],
    [
      [entry('started', 0, { file: 'b.sh', host: 'node-1' }), entry('ended', 0, { status: 3, host: 'node-1' })],
      {},
      'a.sh (node-1) had ended',
    ],
    [[entry('ended', 0, { status: 3, host: 'node-1' })], {}, 'a.sh had ended'],
    [[entry('started'), line('hi', 99)], silent, SILENT],
    [[entry('resumed')], silent, SILENT],
    [[entry('paused')], silent, REQUESTS],
    [[entry('started', 86)], silent, REQUESTS],
    [[], { ...silent, lastUs: 86 * SECOND }, REQUESTS],
    [[], wrote(400), 'The last request of a.sh failed, and it has sent none in the 15 s since'],
    [[line('hi', 99)], { ...wrote(422), isWatching: true }, 'The last request of a.sh failed'],
    [[], wrote(409), SILENT],
    [[], wrote(201), SILENT],
    [[], wrote(500, 'read'), SILENT],
    [[], watching, WATCHES],
    [[line('hi', 51)], watching, 'a.sh has an open watch and printed "hi"'],
    [[line('hi', 50)], watching, WATCHES],
    [[error('no', 51)], watching, WATCHES],
    [[line('hi', 61)], { ...watching, lastWriteUs: 60 * SECOND }, WATCHES],
    [[], waited(65, 70), 'a.sh waited 5 s for the Lease lock'],
    [[], waited(66, 70), undefined],
    [[], waited(60, 69), undefined],
    [[error('no', 88), error("Try 'ls --help' for more", 99), line('hi', 99)], {}, 'Last error of a.sh: no'],
    [[error('no', 87), line('hi', 99)], {}, 'Last line of a.sh: hi'],
    [[line('hi', 99)], { entries: silent.entries }, REQUESTS],
  ])('begin with what says most (%#)', (entries, requests, start) => {
    expect(signs(entries, requests)?.en.slice(0, start?.length)).toBe(start);
  });

  const reads = ['a', 'b', 'c', 'd'].map((name) => request('read', name));
  const lease = request('routine', 'lease');

  test.each<[object[], string]>([
    [reads, 'b → 200|c → 200|d → 200'],
    [[request('write', 'put'), ...reads], 'put → 200|c → 200|d → 200'],
    [[...reads, request('write', 'put')], 'c → 200|d → 200|put → 200'],
    [[reads[0]!, request('routine', 'event', 403), lease], 'a → 200|event → 403'],
    [[lease], 'lease → 200'],
    [
      [request('watch', 'a', 0, { answer: undefined }), request('read', 'b', 0, { answer: '', sender: 'b.sh' })],
      'a.sh: a → still open|b.sh: b → no answer',
    ],
  ])('list three requests, with the last write (%#)', (entries, expected) => {
    expect(signs([], { entries })?.en.split('\n  ').slice(1).join('|')).toBe(expected);
  });

  test('mention the file of each program that they name', () => {
    const log = [entry('started'), entry('started', 0, { file: 'b.sh', host: 'node-1' })];
    const entries = [request('read', 'a', 200, { sender: 'b.sh (node-1)' }), request('read', 'b')];
    expect(signs(log, { entries })?.mentions).toEqual([{ file: 'b.sh' }]);
    expect(signs(log, { entries: entries.slice(1) })?.mentions).toEqual([]);
  });
});

test.each<[string, object, RegExp]>([
  ['ended', { status: 1 }, /^undefined$/],
  ['excess', { excess: 'command' }, /over 400 commands in 10 s/],
  ['excess', { excess: 'request' }, /over \d+ requests in 10 s/],
  ['excess', { excess: 'output' }, /floods its output/],
  ['excess', { excess: 'wait' }, /never rests/],
  ['unconnected', { status: 127 }, /was not found/],
  ['unconnected', { status: 126 }, /cannot be executed/],
  ['unconnected', { seconds: 9 }, /sent no request in 9 s.* may have used another cluster/],
  ['unconnected', { status: 0 }, /status 0 before its first request: it must connect/],
  [
    'unconnected',
    { status: 1, hasSourceError: true },
    /status 1 before its first request: look for the error in its output\.$/,
  ],
])('the reason not to start a program again after %s %j', (kind, more, reason) => {
  expect(`${stopReasonOf(entry(kind, 0, more))?.en}`).toMatch(reason);
});

const ended = (status: number, file = 'a.sh') => entry('ended', 0, { status, file });

test.each<[ScriptLogEntry[], boolean, string | undefined]>([
  [[entry('killed'), ended(0)], false, undefined],
  [[ended(0)], true, 'with status 0.'],
  [[error('old'), entry('started'), ended(1), ended(2, 'b.sh')], false, 'with status 1.'],
  [[error('no'), line('bye'), ended(1), ended(2)], false, '2 times, first with status 1. Its error: no'],
])('a pass names the first crash, with the error of that run (%#)', (entries, countsEveryEnd, expected) => {
  const crashes = new Crashes(countsEveryEnd);
  for (const each of entries) crashes.notice(each);
  expect(crashes.text?.en.replace('a.sh ended by itself during the trial, ', '')).toBe(expected);
});

test('a remark is made once in a try', () => {
  const [old, fresh] = ['old', 'new'].map((en) => ({ en, es: en }));
  const result = { remarks: [old, fresh], leftFiles: [{ home: '/home', names: ['cache'] }] };
  expect(remarksOn(result as never, [{ remarks: [old] }] as never).map(({ en }) => en)).toEqual([
    'new',
    expect.stringMatching(/^Your program has left cache in its home, \/home\./),
  ]);
});

test('a long wait names its limit in whole minutes, and the last line if there is one', () => {
  const linesOf = (lastLine?: string) =>
    longWaitText({ command: 'go', seconds: 30, limitSeconds: 90, lastLine }).en.split('\n');
  expect(linesOf()).toEqual([expect.stringContaining('up to 2 min'), expect.stringMatching(/^If it is not compiling/)]);
  expect(linesOf('downloading')[2]).toBe('Last line of go: downloading');
});

test('a long error is quoted with its beginning and its end', () => {
  const shown = (text: string) => said(quoted('lastEvent', text)[0]!).en.replace('Last event: ', '');
  expect(shown('a'.repeat(260))).toBe('a'.repeat(260));
  expect(shown(`${'a'.repeat(260)} cause`)).toBe(`${'a'.repeat(129)}… cause`);
});

test.each<[Parameters<typeof said>[0], RegExp, RegExp]>([
  [(words) => words.lost(1, 9, 0, ''), /was lost, and none may/, /perdió .* ninguna/],
  [(words) => words.lost(2, 9, 1, ''), /were lost, and at most 1 may/, /perdieron .* el máximo es 1/],
  [(words) => words.pod('pod/a', 'a', '0/1', ''), /^pod\/a shows/, /^pod\/a muestra/],
  [(words) => words.pod('job/b', 'a', '0/1', ''), /^Pod a of job\/b/, /^El pod a de job\/b/],
  [(words) => words.killedAfter('a', 2, ''), /number 2, and/, /número 2 y/],
  [(words) => words.killedAfter('a', 2, 'rm'), /number 2 \(rm\),/, /número 2 \(rm\) y/],
  [(words) => words.endedEarly('a', 0), /must connect/, /debe conectarse/],
  [(words) => words.endedEarly('a', 1), /look for the error/, /busca el error/],
  [(words) => words.crashed('a', 1, 3, ''), /trial, with status 3\.$/, /prueba, con el estado 3\.$/],
  [(words) => words.crashed('a', 2, 3, 'no'), /2 times.* error: no$/, /2 veces.* error: no$/],
])('a sentence follows its values in both languages (%#)', (sentence, en, es) => {
  expect(said(sentence)).toEqual({ en: expect.stringMatching(en), es: expect.stringMatching(es) });
});
