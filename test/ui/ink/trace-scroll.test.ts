/** Scrolling back in the trace while new rows arrive. */
import { expect, test } from 'vitest';
import type { TraceRow } from '../../../src/sim/cluster/observe/trace.ts';
import { lastChange, moveTrace, traceInSight } from '../../../src/ui/tutor/live-cluster/trace-scroll.ts';

/** A trace with two numbered rows per moment. */
function createTalk(length: number) {
  const said: TraceRow[] = [];
  const say = (what: string, kind: TraceRow['kind'] = 'call') =>
    said.push({ atUs: Math.floor(said.length / 2), from: 'a', to: 'b', what, kind });
  for (let row = 0; row < length; row++) say(`${row}`);
  return { say, trace: (count: number) => said.slice(-count) };
}
const words = (rows: readonly TraceRow[]) => rows.map(({ what }) => what);

test('the visible rows stay in place while new ones arrive; at the end, new rows are followed again', () => {
  const talk = createTalk(10);
  expect(words(traceInSight(talk, undefined, 3).rows)).toEqual(['7', '8', '9']);
  let top = moveTrace(talk, undefined, 3, -2);
  const read = { rows: ['5', '6', '7'], below: 2 };
  const seen = () => {
    const { rows, below } = traceInSight(talk, top, 3);
    return { rows: words(rows), below };
  };
  expect(seen()).toEqual(read);
  talk.say('10');
  expect(seen()).toEqual({ ...read, below: 3 });
  top = moveTrace(talk, top, 3, -100);
  expect(seen().rows).toEqual(['0', '1', '2']);
  top = moveTrace(talk, top, 3, 100);
  expect(top).toBeUndefined();
  expect(seen()).toEqual({ rows: ['8', '9', '10'], below: 0 });
});

test("a step about the trace begins at the learner's last change", () => {
  const talk = createTalk(3);
  expect(lastChange(talk)).toBeUndefined();
  talk.say('PATCH deployments default/web', 'input');
  talk.say('PUT replicasets default/web');
  talk.say('GET pods', 'input');
  expect(words(traceInSight(talk, lastChange(talk), 2).rows)).toEqual([
    'PATCH deployments default/web',
    'PUT replicasets default/web',
  ]);
});
