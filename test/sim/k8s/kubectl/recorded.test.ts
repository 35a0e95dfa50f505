/** Compares the output of commands with that of the real kubectl, recorded on a machine without a cluster. */

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { perform, streamOf } from '../../../../src/shell/laptop/gateway/perform.ts';
import type { ApiConnection, CommandContext } from '../../../../src/sim/k8s/kubectl/client.ts';
import { runKubectl } from '../../../../src/sim/k8s/kubectl/kubectl.ts';
import { done } from '../../../../src/sim/k8s/kubectl/task.ts';
import { words } from './words.ts';

const directory = new URL('./files/', import.meta.url);
const files = new Map(readdirSync(directory).map((name) => [`/files/${name}`, read(new URL(name, directory))]));
files.set('/etc/hosts', '127.0.0.1 localhost\n');

for (const name of ['commands', 'kubeconfig', 'local', 'refusals', 'templates', 'yaml']) {
  describe(`recorded ${name}`, () => {
    for (const transcript of transcriptsIn(read(new URL(`./recorded-${name}.txt`, import.meta.url)))) {
      test(transcript.line, async () => {
        expect(await typed(transcript.line)).toBe(transcript.printed);
      });
    }
  });
}

interface Transcript {
  readonly line: string;
  readonly printed: string;
}

function transcriptsIn(text: string): Transcript[] {
  return text
    .split(/^(?=\$ kubectl )/m)
    .slice(1)
    .map((part) => {
      const end = part.indexOf('\n');
      return { line: part.slice('$ kubectl '.length, end), printed: part.slice(end + 1).replace(/\n+$/, '\n') };
    });
}

/** Runs a line and formats its output like the recordings. */
async function typed(line: string): Promise<string> {
  const [command = '', input = ''] = line.split(' <<< ');
  let out = '';
  let err = '';
  const context: CommandContext = {
    fs: {
      readFile: (path) => done(files.get(path) ?? ''),
      writeFile: () => done(undefined),
      exists: (path) => done(files.has(path)),
      isDirectory: () => done(false),
      list: () => done([]),
    },
    env: { HOME: '/home' },
    cwd: '/files',
    readStdin: () => done(input.replaceAll('\\n', '\n')),
    stdout: (text) => {
      out += text;
    },
    stderr: (text) => {
      err += text;
    },
    connect: ({ server }) => refusingServer(server),
  };
  const code = await perform(runKubectl(words(command), context));
  const said = err.replace(/^[EW]\d{4} .*\n/gm, '').replace(/^(?=.|\n)/gm, '! ');
  return `${ended(out)}${ended(said)}[${code}]\n`;
}

const ended = (text: string): string => (text === '' || text.endsWith('\n') ? text : `${text}⏎\n`);

/** A server that refuses all connections. */
function refusingServer(server: string): ApiConnection {
  const refused = { error: 'dial tcp 127.0.0.1:8080: connect: connection refused' };
  async function* refusals() {
    yield refused;
  }
  return {
    server,
    request: () => done(refused),
    watch: () => streamOf(refusals()),
    stream: () => streamOf(refusals()),
    exec: () => done(refused),
    now: () => 0,
    sleep: () => done(undefined),
  };
}

function read(url: URL): string {
  return readFileSync(url, 'utf8');
}
