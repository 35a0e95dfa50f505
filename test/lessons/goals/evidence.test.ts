import { expect, test } from 'vitest';
import type { Question, Step } from '../../../src/lessons/format/lesson/lesson.ts';
import { createEvidenceRecorder, forgetting } from '../../../src/lessons/goals/evidence.ts';

function lessonAsking(...evidence: string[]): { steps: readonly Step[] } {
  const ask: Question = { options: ['a', 'b'], answer: 'a', observeAt: undefined, evidence, shownBy: [], also: [] };
  return { steps: [{ id: 'suspect', show: [], goals: [], creates: [], ask }] };
}

test('evidence is found in a printed line regardless of chunks and padding', () => {
  const witness = createEvidenceRecorder(lessonAsking('Endpoints: <none>'));
  witness.hear('Name:        web\nEndp');
  expect(witness.seen(['Endpoints: <none>'])).toBeUndefined();
  witness.hear('oints:   <none>\nEvents:  <none>\n');
  expect(witness.seen(['Endpoints: <none>'])).toBe('Endpoints: <none>');
});

test('the first listed text takes precedence; an unfinished line counts', () => {
  const witness = createEvidenceRecorder(lessonAsking('no leader', 'timed out'));
  witness.hear('etcdserver: request timed out');
  expect(witness.seen(['no leader', 'timed out'])).toBe('etcdserver: request timed out');
  witness.hear('\netcdserver: no leader\n');
  expect(witness.seen(['no leader', 'timed out'])).toBe('etcdserver: no leader');
});

test('a very long line is shortened around the text', () => {
  const witness = createEvidenceRecorder(lessonAsking('Insufficient cpu'));
  const words = 'one two three four five six seven eight nine ten eleven twelve ';
  witness.hear(`${words}0/4 nodes are available: 3 Insufficient cpu. ${words}\n`);
  const seen = witness.seen(['Insufficient cpu']) ?? '';
  expect(seen).toBe('… 3 Insufficient cpu. …');
  expect(seen.length).toBeLessThan(110);
});

test('a message is not cut before its last word', () => {
  const witness = createEvidenceRecorder(lessonAsking('KubeletNotReady'));
  const time = 'Thu, 01 Jan 2026 18:50:21 +0000';
  witness.hear(`Ready False ${time} ${time} KubeletNotReady container runtime is down\n`);
  expect(witness.seen(['KubeletNotReady'])).toMatch(/KubeletNotReady container runtime is down$/);
});

test('a command that ran before a prediction must run again to show its outcome', () => {
  const witness = createEvidenceRecorder(lessonAsking());
  witness.ran('curl http://web/');
  witness.ran('kubectl get pods');
  witness.predicted([], 'curl  http://web/');
  expect(witness.hasRun('curl http://web/')).toBe(false);
  expect(witness.hasRun('kubectl get pods')).toBe(true);
  witness.ran('curl http://web/');
  expect(witness.hasRun('curl http://web/')).toBe(true);
});

test('a very long line is also shortened if no space follows the text, as in compact JSON', () => {
  const witness = createEvidenceRecorder(lessonAsking('/var/log/tickets.log'));
  const fields = '"name":"tickets",'.repeat(20);
  witness.hear(`{"command":"mkdir -p logs",${fields}"value":"/var/log/tickets.log",${fields}}\n`);
  expect(witness.seen(['/var/log/tickets.log'])).toBe('… /var/log/tickets.log …');
});

const FILLER = 'word '.repeat(30);

test.each([
  [`at first: the key, and more. Then, ${FILLER}`, 'at first: the key, and more. …'],
  [`the key is, as said, here: ${FILLER}`, 'the key is, as said, …'],
  [`the key of "web": ${FILLER}`, 'the key of "web": …'],
  [`${FILLER}first, and then the key`, '… and then the key'],
  [`${FILLER}the key`, `… ${'word '.repeat(8)}the key`],
])('a long line is cut at the ends of its clauses: %#', (line, excerpt) => {
  const witness = createEvidenceRecorder(lessonAsking('the key'));
  witness.hear(line);
  expect(witness.seen(['the key'])).toBe(excerpt);
});

test('saved evidence keeps its first line, and forgets only the outcomes and commands that are named', () => {
  const kept = { evidence: { a: 'first a' }, outcomes: { b: 'b', c: 'c' }, commands: ['ls -l', 'pwd'] };
  const witness = createEvidenceRecorder(lessonAsking('a'), forgetting(kept, ['b'], ['ls  -l']));
  witness.hear('second a\npod "web" deleted from shop namespace\n');
  expect(witness.keep()).toEqual({ ...kept, outcomes: { c: 'c' }, commands: ['pwd'], deletedPods: ['shop/web'] });
});

const pods =
  'NAME   READY   STATUS             RESTARTS\nweb    1/1     Running            0\ndb     0/1     CrashLoopBackOff   3 (5s ago)\n';

test.each([
  [pods, 'CrashLoopBackOff', 'NAME   STATUS\ndb     CrashLoopBackOff'],
  [pods, '1/1  Running', 'NAME   READY   STATUS\nweb    1/1     Running'],
  [pods, '(5s', 'NAME   RESTARTS\ndb     3 (5s ago)'],
  [pods, 'web', 'NAME   READY   STATUS    RESTARTS\nweb    1/1     Running   0'],
  [pods, 'STATUS', 'NAME READY STATUS RESTARTS'],
  [`${pods}error: the server is not there\n`, 'not there', 'error: the server is not there'],
  [`${pods}\nweb    0/0     0                  0\n`, '0/0', 'web 0/0 0 0'],
  [`NAME   NOTE\nweb    ${'long '.repeat(15)}end\n`, 'end', `web ${'long '.repeat(15)}end`],
])('a row keeps the header of its name and its evidence, and another line has none: %#', (output, text, quoted) => {
  const recorder = createEvidenceRecorder(lessonAsking(text));
  recorder.hear(output);
  expect(recorder.seen([text])).toBe(quoted);
});
