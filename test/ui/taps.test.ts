/** Taps on the tutor's real frames. */
import { afterAll, expect, test } from 'vitest';
import { withoutColours } from '../../src/tutor/line.ts';
import { openTutor } from './open-tutor.ts';

const tutor = await openTutor(1);
afterAll(tutor.close);
const rows = () => tutor.frame().map(withoutColours);
const sees = (text: string) => expect.poll(() => rows().join('\n'), { timeout: 60_000 }).toContain(text);

async function tap(text: string): Promise<void> {
  await sees(text);
  const row = rows().findLastIndex((line) => line.includes(text));
  tutor.pointer.tap({ rows: rows(), row, column: rows()[row]!.indexOf(text) + 1 });
}

test('taps open a lesson, take its commands, press the keys of the footer, confirm and answer', async () => {
  tutor.resize(44, 40);
  await tap('First steps');
  await tap('Nobody home');
  await tap('$ kubectl get pods');
  await sees('~$ kubectl get p');
  tutor.input([{ type: 'key', name: 'ctrl+u', text: '' }]);
  await tap('F6 next step');
  await sees('2/6 Nobody home');
  await tap('next step');
  await tap('▲');
  await tap('somebody chooses');
  await sees('(your answer)');
  await tap('next step');
  // The second row of a wrapped command.
  await tap('--replicas=3');
  await sees('~$ kubectl scale');
  await tap('2 Cluster');
  await sees('node-3');
});
