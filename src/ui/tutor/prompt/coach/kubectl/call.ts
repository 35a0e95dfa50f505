/** A line of kubectl, read with kubectl's own tables. Unlike kubectl, this reads on after a mistake. */
import { type FlagSpec, globalFlags, parseSpecs } from '../../../../../sim/k8s/kubectl/flags.ts';
import { commandAt, fixedValuesOf, flagsOf, resolveCommand } from '../../../../../sim/k8s/kubectl/grammar.lazy.ts';
import { commandsOf, unquoted } from '../../shell/split-line.ts';
import type { Remark } from '../advice.ts';
import type { Evidence } from '../evidence.ts';

export interface Call {
  /** Without `kubectl`. */
  readonly words: readonly string[];
  /** `create configmap`; '' if the line has no verb. */
  readonly path: string;
  readonly operands: readonly string[];
  /** The words after the verb, in their order. */
  readonly rest: readonly string[];
  readonly flags: readonly Flag[];
  /** The words after `--`. */
  readonly command: readonly string[] | undefined;
}

export interface Flag {
  /** The flag's one or two words. `at` is the index of the first word. */
  readonly words: readonly string[];
  readonly at: number;
  /** Undefined if the command has no such flag. */
  readonly spec: FlagSpec | undefined;
  readonly value: string | undefined;
}

/** One step towards the line that was meant. Without `words`, no line can do what was asked, and `reason` says why. */
export interface Repair {
  readonly words?: readonly string[];
  /** Absent for a typo, which the corrected line explains. */
  readonly reason?: Remark | undefined;
  /** Another command that has to run first, and the sentence that proposes it. */
  readonly first?: { readonly line: string; readonly sentence: (line: string) => string };
}

/** Compares one part of a call with the grammar, the task or the cluster. @returns undefined if that part is right */
export type Comparison = (call: Call, evidence: Evidence) => Repair | undefined;

const globals = parseSpecs(globalFlags);
/** Their value must follow an equals sign. */
const optionalValues = ['dry-run', 'cascade', 'validate'];

export function specsOf(path: string): FlagSpec[] {
  return [...flagsOf(path), ...globals];
}

export function readCall(words: readonly string[]): Call {
  const operands: string[] = [];
  const flags: Flag[] = [];
  const verbsAt: number[] = [];
  let path = '';
  let command: string[] | undefined;
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? '';
    if (word === '--') {
      command = words.slice(at + 1);
      break;
    }
    if (/^-./.test(word)) {
      const flag = flagAt(words, at, path);
      flags.push(flag);
      at += flag.words.length - 1;
      continue;
    }
    const deeper = operands.length === 0 ? resolveCommand(path, word) : undefined;
    if (deeper === undefined) operands.push(word);
    else verbsAt.push(at);
    path = deeper ?? path;
  }
  return { words, path, operands, flags, command, rest: words.filter((_, at) => !verbsAt.includes(at)) };
}

function flagAt(words: readonly string[], at: number, path: string): Flag {
  const word = words[at] ?? '';
  const { spec, value } = word.startsWith('--') ? longFlag(word, specsOf(path)) : shortFlags(word, specsOf(path));
  const takesNext = spec && spec.kind !== 'switch' && value === undefined && !optionalValues.includes(spec.name);
  const next = takesNext ? words[at + 1] : undefined;
  return { words: next === undefined ? [word] : [word, next], at, spec, value: value ?? next };
}

function longFlag(word: string, specs: readonly FlagSpec[]): Pick<Flag, 'spec' | 'value'> {
  const [, name, value] = /^--([^=]*)(?:=(.*))?$/s.exec(word) ?? [];
  return { spec: specs.find((each) => each.name === name), value };
}

/** Of several letters, as in `-it`, the last one counts. */
function shortFlags(word: string, specs: readonly FlagSpec[]): Pick<Flag, 'spec' | 'value'> {
  const spec = specs.find(({ short }) => short === word[1]);
  const rest = word.slice(2);
  if (!spec || rest === '') return { spec, value: undefined };
  if (spec.kind === 'switch' && !rest.startsWith('=')) return shortFlags(`-${rest}`, specs);
  return { spec, value: rest.replace(/^=/, '') };
}

/** The calls of kubectl in these lines. */
export function callsIn(lines: readonly string[]): Call[] {
  return lines
    .flatMap(commandsOf)
    .flatMap(({ words: [program = '', ...words] }) => (/^(k|kubectl)$/.test(program) ? readCall(words) : []));
}

export function flagNamed({ flags }: Call, name: string): Flag | undefined {
  return flags.findLast(({ spec }) => spec?.name === name);
}

export function valueIn(call: Call, name: string): string | undefined {
  const value = flagNamed(call, name)?.value;
  return value === undefined ? undefined : unquoted(value);
}

export function isFileCall(call: Call): boolean {
  return flagNamed(call, 'filename') !== undefined || flagNamed(call, 'kustomize') !== undefined;
}

export function hasFlag(path: string, name: string): boolean {
  return specsOf(path).some((spec) => spec.name === name);
}

/** The values of a flag, if it takes no others. */
export function choicesOf(path: string, name: string): readonly string[] {
  return /^(output|dry-run|type|restart|cascade)$/.test(name) ? (fixedValuesOf(path, name) ?? []) : [];
}

/** @param added  flags to append. @returns the words of the call with these parts replaced */
export function rewritten(call: Call, parts: Partial<Call>, ...added: readonly string[]): string[] {
  const { command, flags, operands, path } = { ...call, ...parts };
  const isEarly = ({ words }: Flag) => /^-(it|ti|i|t)$/.test(words[0] ?? '');
  return [
    ...path.split(' ').filter(Boolean),
    ...flags.filter(isEarly).flatMap(({ words }) => words),
    ...operands,
    ...flags.filter((flag) => !isEarly(flag)).flatMap(({ words }) => words),
    ...added,
    ...(command ? ['--', ...command] : []),
  ];
}

/**
 * The order of the words is kept, because only the new command knows which of them are values of flags.
 * @param path     may end with a first operand
 * @param dropped  operands to leave out
 */
export function withVerb({ rest }: Call, path: string, dropped: readonly string[], reason?: Remark): Repair {
  const kept = dropped.reduce((words, word) => words.toSpliced(words.indexOf(word), 1), rest);
  return { words: [...path.split(' ').filter(Boolean), ...kept], reason };
}

/** A flag with its value, as people write it: `-n shop`, `--image=nginx`. */
export function flagWords(name: string, value: string): string[] {
  const short = { filename: '-f', namespace: '-n', output: '-o', selector: '-l' }[name];
  return short ? [short, value] : [`--${name}=${value}`];
}

/** The usage of a command without what is optional: `kubectl scale --replicas=COUNT TYPE NAME`. */
export function formOf(path: string): string {
  let form = (commandAt(path)?.usage ?? '').replace(/ -- \[.*/, '');
  while (/\[[^[\]]*\]/.test(form)) form = form.replace(/\[[^[\]]*\]/g, '');
  const chosen = (_: string, group: string) => {
    const choices = group.split('|').map((each) => each.trim());
    return choices.find((each) => /^[^-]/.test(each)) ?? choices[0] ?? '';
  };
  return form
    .replace(/\(([^()]*)\)/g, chosen)
    .replace(/ \.\.\. \S+|_1|\(/g, '')
    .replace(/ +/g, ' ')
    .trim();
}
