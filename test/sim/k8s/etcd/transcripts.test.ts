import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { noteText } from '../../../../src/sim/cluster/observe/note-words.ts';
import { newestFirst } from '../../../../src/sim/kernel/trace.ts';
import { parseDuration } from '../../../../src/sim/lib/time/time.ts';
import { EtcdWorld } from './etcd-world.ts';

const file = fileURLToPath(new URL('transcripts.txt', import.meta.url));

/** The commands that a transcript can use. */
const commands: Readonly<Record<string, (world: EtcdWorld, ...words: string[]) => void>> = {
  advance: (world, time) => world.run(parseDuration(time!)! / 1e6),
  put: (world, key, value) => world.good<'Put'>('cp-1', { method: 'Put', key: key!, value: value! }),
  kill: (world, member) => world.kill(member!),
  start: (world, ...members) => members.forEach((member) => void world.start(member)),
};

function run(world: EtcdWorld, line: string): void {
  for (const command of line.split('; ')) {
    const [verb = '', ...words] = command.split(' ');
    commands[verb]!(world, ...words);
  }
}

/** State changes and notes in the event trace after the row `seen`. */
function newsSince(world: EtcdWorld, seen: number): string[] {
  const lines: string[] = [];
  for (const { row, before, after, notes } of newestFirst(world.kernel.trace)) {
    if (row.seq === seen) break;
    const who = `${(row.at / 1e6).toFixed(3)}s  ${row.to === '' ? String(row.event['process'] ?? '') : row.to}`;
    const what = [
      ...(before === after ? [] : [`${before === '' ? '' : `${before} → `}${after}`]),
      ...notes.map((note) => noteText(note)),
    ];
    for (const line of what.reverse()) lines.push(`${who}  ${line}`);
  }
  return lines.reverse();
}

it('reports elections and lost members in the event trace', () => {
  const transcript = readFileSync(file, 'utf8');
  const world = new EtcdWorld(3);
  const entries = transcript.trimEnd().split('\n\n');
  const told = entries.map((entry) => {
    const [commandLines = ''] = entry.split('\n----\n');
    const [{ row: { seq = -1 } = {} } = {}] = [...newestFirst(world.kernel.trace)];
    for (const line of commandLines.split('\n')) if (!line.startsWith('#')) run(world, line);
    return `${commandLines}\n----\n${newsSince(world, seq).join('\n')}\n`;
  });
  if (process.env['UPDATE_GOLDEN']) writeFileSync(file, told.join('\n'));
  expect(told.join('\n')).toBe(transcript);
});
