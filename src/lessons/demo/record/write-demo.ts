/** Writes what was typed in the sandbox as the Markdown file of a demo. */
import { dump } from 'js-yaml';
import { type ClusterSpec, NAMED_CLUSTERS, parseClusterSpec } from '../../../sim/cluster/world.ts';
import { piecesOfScript } from '../../format/demo/shell-text.ts';
import { DEMO_SEED } from '../../format/lesson/seeds.ts';
import type { TaskWorld } from '../../format/task/task.ts';
import { isUndoable } from '../../run/rewinds.ts';
import { entriesOf, type Recording } from './commands.ts';
import { fileCommand } from './edits.ts';
import type { Entry } from './typed-lines.ts';

export interface DemoWords {
  readonly title: string;
  /** Heads the commands that set up the website. */
  readonly start: string;
  readonly unknownStart: string;
  readonly otherSeed: string;
  leftOut(command: string): string;
}

export interface WrittenDemo {
  readonly markdown: string;
  /** Sentences about what the demo lacks. They are also notes in the file. */
  readonly gaps: readonly string[];
}

/** How a cluster that was not empty has begun: with the manifests of this world, and then this script. */
export interface RecordedStart {
  readonly world: TaskWorld;
  readonly script: string;
}

const MAX_HEADING_WORDS = 5;

/** @returns undefined if no command is left */
export function writeDemo(recording: Recording, words: DemoWords, start?: RecordedStart): WrittenDemo | undefined {
  const entries = entriesOf(recording);
  if (!entries.some(({ kind }) => kind === 'command')) return undefined;
  const aboutStart = [
    ...(!start && hasEarlierChanges(recording) ? [words.unknownStart] : []),
    ...(recording.world.seed === DEMO_SEED ? [] : [words.otherSeed]),
  ];
  const parts = [
    `---\n${dump({ cluster: clusterOf(recording.world.spec) }, { skipInvalid: true })}---`,
    `# ${words.title}`,
    ...aboutStart.map(note),
    ...bodyOf([...(start ? setUpOf(start, words) : []), ...withHeadings(entries)], words),
  ];
  const leftOut = entries.flatMap(({ kind, text }) => (kind === 'leftOut' ? words.leftOut(text) : []));
  return { markdown: `${parts.join('\n\n')}\n`, gaps: [...aboutStart, ...leftOut] };
}

/** A saved cluster keeps its history, but not the lines that were typed. */
function hasEarlierChanges({ lines, world }: Recording): boolean {
  return (
    Boolean(world.origin ?? world.forgotten ?? world.spec.copy) ||
    world.inputsSince(0, lines[0]?.inputs).some(isUndoable)
  );
}

/** @returns its name, or else the fields of a cluster file */
function clusterOf(spec: ClusterSpec): string | object {
  // Its fields hold all objects of a real cluster.
  if (spec.copy !== undefined) return NAMED_CLUSTERS.small.name;
  const sorted = (value: unknown) => dump({ value }, { skipInvalid: true, sortKeys: true, noRefs: true });
  const [name] = Object.entries(NAMED_CLUSTERS).find(([, named]) => sorted(named) === sorted(spec)) ?? [];
  if (name !== undefined) return name;
  const usual = new Map(Object.entries(NAMED_CLUSTERS.small));
  const own = Object.fromEntries(
    Object.entries(spec).filter(([key, value]) => sorted(value) !== sorted(usual.get(key))),
  );
  // The default of a field may depend on another field.
  const parsed = parseClusterSpec(JSON.stringify(own));
  return parsed.ok && sorted(parsed.spec) === sorted(spec) ? own : spec;
}

function setUpOf({ script, world: { manifests, settleSeconds } }: RecordedStart, words: DemoWords): Entry[] {
  const commands = manifests.flatMap(({ name, text }) => [fileCommand(name, text), `kubectl apply -f ${name}`]);
  const pieces = piecesOfScript({ lines: script.split('\n'), firstLine: 1 }, () => {});
  const later = pieces.flatMap((piece) => (piece.kind === 'command' ? piece.text : []));
  return [
    { kind: 'heading', text: words.start },
    ...[...commands, `sleep ${settleSeconds}`, ...later].map((text): Entry => ({ kind: 'offstage', text })),
  ];
}

/** Up to the first typed comment, each command that changes something begins a step. The commands that look at its effect stay with it. */
function withHeadings(entries: readonly Entry[]): Entry[] {
  const headed: Entry[] = [];
  let isHeaded = false;
  let hasComments = false;
  /** They prepare the next command, so they belong below its heading. */
  let leading: Entry[] = [];
  for (const entry of entries) {
    if (entry.kind === 'offstage' || entry.kind === 'leftOut') leading.push(entry);
    else if (entry.kind === 'heading') {
      if (entry.text === '') continue;
      hasComments = true;
      headed.push(entry);
    } else {
      // Leaving a container ends its shell, which is a change, but not the topic of a step.
      const isTopic = entry.isChange && !/^(?:exit|logout)\b/.test(entry.text);
      if (!hasComments && (isTopic || !isHeaded)) headed.push({ kind: 'heading', text: headingOf(entry.text) });
      isHeaded = true;
      headed.push(...leading, entry);
      leading = [];
    }
  }
  return [...headed, ...leading];
}

/** `kubectl drain node-1 --ignore-daemonsets` → `kubectl drain node-1` */
function headingOf(command: string): string {
  const [first = '', ...others] = command.split(/\s+/);
  const end = others.findIndex((word) => !/^(?:-[fkn]|[\w.][\w./:=-]*)$/.test(word));
  const words = [first, ...others.slice(0, end < 0 ? undefined : end)].slice(0, MAX_HEADING_WORDS);
  const manifest = /^kind: *(\w+).*?\bname: *([\w.-]+)/ms.exec(command);
  return words.join(' ').replace(/ -\w$/, '') + (manifest ? `: ${manifest[1]} ${manifest[2]}` : '');
}

function bodyOf(entries: readonly Entry[], words: DemoWords): string[] {
  const parts: string[] = [];
  let commands: string[] = [];
  for (const [index, { kind, text }] of entries.entries()) {
    if (kind === 'heading') parts.push(`## ${text.replaceAll('<!--', '<! --')}`);
    else if (kind === 'leftOut') parts.push(note(words.leftOut(text)));
    else {
      commands.push(text);
      if (entries[index + 1]?.kind === kind) continue;
      parts.push(`${kind === 'offstage' ? '<!-- offstage -->\n' : ''}${blockOf(commands)}`);
      commands = [];
    }
  }
  return parts;
}

/** Each command has a prompt, because the reader would take a line for psql, such as `SELECT 1;`, for pasted output. */
function blockOf(commands: readonly string[]): string {
  // The reader takes a `>` at the start of the second line for the shell's second prompt.
  const lines = commands.map((text) => `$ ${/^.*\n>( |\n)/.test(text) ? text.replaceAll('\n', '\n> ') : text}`);
  let fence = '```';
  while (lines.some((line) => line.includes(fence))) fence += '`';
  return [`${fence}sh`, ...lines, fence].join('\n');
}

function note(text: string): string {
  return `<!-- ${text.replaceAll('-->', '-- >')} -->`;
}
