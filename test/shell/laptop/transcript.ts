/**
 * Golden tests: a command, `----`, its output, an empty line. Lines starting with `#` before a command are comments; at the top of the file,
 * `# cluster: ha`, `# seed: 3` and `# boot: 90s` configure the world. UPDATE_GOLDEN=1 rewrites the output.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell, type Shell } from '../../../src/shell/laptop/prompt/shell.ts';
import { sessionFromJson } from '../../../src/shell/laptop/sessions/session-text.ts';
import { createWorld, parseClusterSpec, type World } from '../../../src/sim/cluster/world.ts';

export interface Scene {
  /** Comment lines, including `#`. */
  readonly comment: string;
  readonly command: string;
  readonly output: string;
}

export interface Transcript {
  readonly heading: string;
  readonly cluster: string;
  readonly seed: number;
  readonly bootSeconds: number;
  readonly scenes: readonly Scene[];
}

const RULE = '----';

export function parseTranscript(text: string): Transcript {
  const setting = (name: string) => new RegExp(`^# ${name}: *(\\S+)$`, 'm').exec(text)?.[1];
  const lines = text.split('\n');
  const rules = lines.flatMap((line, index) => (line === RULE ? [index] : []));
  const scenes: Scene[] = [];
  let heading = '';
  rules.forEach((rule, i) => {
    // A command is the paragraph before its rule; the previous output ends before that paragraph.
    let start = rule;
    while (start > 0 && lines[start - 1] !== '') start--;
    const paragraph = lines.slice(start, rule);
    const firstLine = paragraph.findIndex((line) => !line.startsWith('#'));
    if (i === 0) heading = lines.slice(0, start).join('\n').trim();
    const next = rules[i + 1];
    let end = next ?? lines.length;
    while (next !== undefined && end > rule + 1 && lines[end - 1] !== '') end--;
    scenes.push({
      comment: paragraph.slice(0, firstLine).join('\n'),
      command: paragraph.slice(firstLine).join('\n'),
      output: lines
        .slice(rule + 1, end)
        .join('\n')
        .replace(/\n+$/, ''),
    });
  });
  return {
    heading,
    cluster: setting('cluster') ?? 'single',
    seed: Number(setting('seed') ?? 1),
    bootSeconds: Number.parseInt(setting('boot') ?? '60', 10),
    scenes,
  };
}

export function formatTranscript({ heading, scenes }: Transcript): string {
  const parts = scenes.map(
    ({ comment, command, output }) =>
      `${comment === '' ? '' : `${comment}\n`}${command}\n${RULE}\n${output}${output === '' ? '' : '\n'}`,
  );
  return `${heading === '' ? '' : `${heading}\n\n`}${parts.join('\n')}`;
}

export interface Laptop {
  readonly world: World;
  readonly shell: Shell;
  /** Stops the time, so that background jobs no longer run and the memory can be freed. */
  end(): void;
}

/** Most transcripts start with one of these clusters: they are booted once, and each transcript gets a fork. Others are not kept, to save memory. */
const USUAL = ['single 1 60', 'small 1 60'];
const booted = new Map<string, World>();

/** Creates a booted cluster with a shell on its laptop. */
export function openLaptop({
  cluster,
  seed,
  bootSeconds,
}: Pick<Transcript, 'cluster' | 'seed' | 'bootSeconds'>): Laptop {
  const key = `${cluster} ${seed} ${bootSeconds}`;
  const original = booted.get(key) ?? boot(cluster, seed, bootSeconds);
  if (USUAL.includes(key)) booted.set(key, original);
  const world = booted.has(key) ? original.fork() : original;
  const gateway = createGateway(world);
  const end = () => {
    gateway.pace = { limit: () => world.now, turn: () => new Promise(() => {}) };
  };
  return { world, shell: createShell(gateway), end };
}

function boot(cluster: string, seed: number, seconds: number): World {
  const parsed = parseClusterSpec(cluster);
  if (!parsed.ok) throw new Error(`no cluster ${cluster}: ${parsed.errors.join(', ')}`);
  const world = createWorld(parsed.spec, seed);
  world.advance(seconds * 1_000_000);
  return world;
}

/** @returns the output of a line in this shell, with the exit status if it is not 0 */
export async function say(shell: Shell, line: string): Promise<string> {
  let output = '';
  const status = await shell.run(
    line,
    (text) => {
      output += text;
    },
    new AbortController().signal,
  );
  if (status !== 0) output += `${output === '' || output.endsWith('\n') ? '' : '\n'}[exit ${status}]\n`;
  // An empty line would end the output in the file.
  const kept = output.replace(/\n+$/, '').replace(/^\s*$/gm, ' ').trimEnd();
  // The pid of a job depends on how many subshells have run before it.
  return kept.replace(/^(\[\d+\]) \d+$/gm, '$1 PID');
}

/** Runs a transcript from a file. @returns the expected and the actual text */
export async function playTranscript(path: string): Promise<{ readonly wanted: string; readonly said: string }> {
  const wanted = readFileSync(path, 'utf8');
  const transcript = parseTranscript(wanted);
  const { shell, world, end } = openLaptop(transcript);
  const scenes: Scene[] = [];
  for (const scene of transcript.scenes) scenes.push({ ...scene, output: await say(shell, scene.command) });
  end();
  const [crash] = world.crashes;
  if (crash !== undefined) throw new Error(`${crash.process}: ${crash.error}`);
  // Whatever a user has done, the saved session must not count as damaged.
  const read = sessionFromJson(JSON.stringify(world.save()));
  if (!read.ok) throw new Error(`the saved session does not open: ${JSON.stringify(read)}`);
  const said = formatTranscript({ ...transcript, scenes });
  if (process.env['UPDATE_GOLDEN'] === '1' && said !== wanted) {
    writeFileSync(path, said);
    return { wanted: said, said };
  }
  return { wanted, said };
}
