import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runInContainer } from './container-shell.ts';

/** Files that `record.py` created for the real busybox. */
const FILES = {
  '/data/one.txt': 'one\n',
  '/data/words.txt': 'one two\nthree four five\nsix\n',
  '/data/empty': '',
  '/data/sub/deep.txt': 'deep\n',
  '/etc/passwd': 'root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/home:/bin/false\n',
  '/etc/group': 'root:x:0:\nnobody:x:65534:\n',
  '/etc/hostname': 'box\n',
  '/etc/hosts': '127.0.0.1\tlocalhost\n',
};

function marked(text: string, prefix = ''): string[] {
  const lines = text.split('\n');
  const last = lines.pop()!;
  return [...lines.map((line) => prefix + line), ...(last === '' ? [] : [`${prefix}${last}⏎`])];
}

/** Runs a command and formats its result like the recorded tables. */
function answer(command: string, table: string): string {
  const isBash = table === 'bash.txt';
  const { stdout, stderr, status } =
    table === 'answers.txt'
      ? runInContainer(['sh', '-c', command], { files: FILES })
      : runInContainer([isBash ? 'bash' : 'sh', '-c', `cd /tmp\n${command}`], {
          files: isBash ? SCRIPT_FILES : { ...FILES, ...SCRIPT_FILES },
          ...(isBash ? { image: 'docker.io/library/debian:12' } : {}),
        });
  const lines = [...marked(stdout), ...marked(stderr.split('BusyBox v')[0]!, '! '), `= ${status}`];
  return [`$ ${command.replaceAll('\n', '\n> ')}`, ...lines].join('\n');
}

const read = (name: string) => readFileSync(new URL(`busybox/${name}`, import.meta.url), 'utf8');
const SCRIPT_FILES: Record<string, string> = JSON.parse(read('scripts.json'));

describe.each(['answers.txt', 'scripts.txt', 'bash.txt'])('output equals that of the real programs: %s', (table) => {
  const entries = `\n${read(table).trimEnd()}`.split(/\n\n?\$ /).slice(1);

  for (const entry of entries) {
    const lines = entry.split('\n');
    const length = lines.findIndex((line, index) => index > 0 && !line.startsWith('> '));
    const command = lines.slice(0, length).map((line, index) => (index === 0 ? line : line.slice(2)));
    it(command[0]!.slice(0, 80), () => {
      expect(answer(command.join('\n'), table)).toBe(`$ ${entry}`);
    });
  }
});
