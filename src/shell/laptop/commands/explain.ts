/**
 * `explain pod NAME` shows why the scheduler chose a node, `explain COMPONENT` what a component does, `explain SUBJECT` what replaced
 * something that was retired. For kinds it is `kubectl explain`.
 */

import type { DecisionRecord } from '../../../sim/cluster/observe/scheduler.ts';
import { allKinds, findKind } from '../../../sim/k8s/api/kinds.ts';
import { editDistance } from '../../../sim/lib/edit-distance.ts';
import {
  allRetired,
  describeRetired,
  type Retired,
  retiredByTopic,
  retiredCalled,
} from '../../why/retired/then-and-now.ts';
import { whyWords } from '../../why/words/words.ts';
import { type CommandIo, fail, type ShellCommand } from '../context/command.ts';
import { stateOf } from '../context/machine-state.ts';
import { COMPONENTS, componentCalled } from '../text/accounts/accounts.ts';
import { decisionText } from '../text/decision-text.ts';
import { ownWords } from '../text/own-words.ts';
import { explainComponent } from './explain-component.ts';
import { splitNamespace } from './shared/namespace-flag.ts';
import { usageLine } from './shared/own-help.ts';
import { moment } from './trace.ts';

export const explain: ShellCommand = {
  name: 'explain',
  async run(args, io) {
    if (args.length === 0) return subjects(io);
    const retired = retiredCalled(args.join(' '));
    const component = componentCalled(args.join(' '));
    if (component) {
      explainComponent(component, io);
      if (retired.length > 0) io.stdout('\n');
      return printRetired(retired, io);
    }
    const [asked = ''] = args;
    const isKind = findKind(asked.split('.')[0] ?? '') !== undefined;
    if (retired.length > 0 && !isKind) return printRetired(retired, io);
    const { words: rest, namespace = 'default' } = splitNamespace(args);
    const [first = '', second] = rest.flatMap((word) =>
      /^(pods?|po|scheduler)\/./.test(word) ? word.split('/') : [word],
    );
    if (first === '') {
      suggest(asked, io);
      return fail(io, usageLine('explain'), 2);
    }
    if (/^(pods?|po|scheduler)$/.test(first) && second !== undefined)
      return decision(second.includes('/') ? second : `${namespace}/${second}`, io);
    if (second === undefined && !isKind && decisionsOf(io).some(({ pod }) => pod === `${namespace}/${first}`))
      return decision(`${namespace}/${first}`, io);
    const exitCode = await io.runInPlace(`kubectl explain ${rest.join(' ')}`);
    if (exitCode !== 0) suggest(first, io);
    else if (retired.length > 0) printRetired(retired, io);
    return exitCode;
  },
  complete(words) {
    const typed = (words.at(-1) ?? '').toLowerCase();
    const names = [...new Set(['pod', ...COMPONENTS, ...allRetired.map(({ name }) => name)])];
    return names.filter((name) => !name.includes(' ') && name.toLowerCase().startsWith(typed));
  },
};

/** What can be asked, by topic. */
function subjects(io: CommandIo): number {
  const { usage, topics } = ownWords(io.memory.language()).explain;
  const { flags, ...others } = retiredByTopic;
  const groups: (readonly [topic: string, found: readonly Retired[]])[] = [
    ...flags,
    ...(['apis', 'annotations', 'fields', 'others'] as const).map((topic) => [topics[topic], others[topic]] as const),
  ];
  io.stdout(`${usage}\n`);
  io.stdout(`\n${topics.components}:\n${wrapped(COMPONENTS).join('')}`);
  for (const [topic, found] of groups) io.stdout(`\n${topic}:\n${wrapped(found.map(({ name }) => name)).join('')}`);
  return 0;
}

const LINE_WIDTH = 100;

function wrapped(names: readonly string[]): string[] {
  const lines: string[] = [];
  let line = ' ';
  for (const name of names) {
    if (line.length + name.length + 2 > LINE_WIDTH && line.trim() !== '') {
      lines.push(`${line}\n`);
      line = ' ';
    }
    line += ` ${name}${name === names.at(-1) ? '' : ','}`;
  }
  return [...lines, `${line}\n`];
}

function printRetired(retired: readonly Retired[], io: CommandIo): number {
  const words = whyWords[io.memory.language()];
  for (const each of retired)
    io.stdout(`${each.program === undefined ? '' : `${each.program} `}${describeRetired(each, words)}\n`);
  return 0;
}

/** Names that resemble a word that nobody knows. */
function similarNames(word: string): readonly string[] {
  const typed = word.toLowerCase().replace(/^-+/, '');
  const names = [
    ...new Set([...COMPONENTS, ...allRetired.map(({ name }) => name), ...allKinds.map(({ plural }) => plural)]),
  ];
  const far = (name: string) => editDistance(name.toLowerCase().replace(/^-+/, ''), typed);
  return names
    .filter(
      (name) => far(name) <= Math.max(2, typed.length / 4) || (typed.length > 3 && name.toLowerCase().includes(typed)),
    )
    .sort((a, b) => far(a) - far(b))
    .slice(0, 5);
}

function suggest(word: string, io: CommandIo): void {
  const names = similarNames(word);
  if (names.length > 0) io.stderr(`${ownWords(io.memory.language()).explain.near(names.join(', '))}\n`);
}

function decisionsOf(io: CommandIo): DecisionRecord[] {
  const found: DecisionRecord[] = [];
  for (const { program, memory } of stateOf(io).processes.values()) {
    if (
      program === 'kube-scheduler' &&
      typeof memory === 'object' &&
      memory !== null &&
      'decisions' in memory &&
      Array.isArray(memory.decisions)
    )
      found.push(...(memory.decisions as DecisionRecord[]));
  }
  return found.sort((a, b) => a.atUs - b.atUs);
}

function decision(pod: string, io: CommandIo): number {
  const record = decisionsOf(io)
    .filter((each) => each.pod === pod)
    .at(-1);
  const language = io.memory.language();
  const words = ownWords(language);
  if (record === undefined) return fail(io, words.undecided(pod));
  io.stdout(`${words.decided(pod, record.node, record.attempt, moment(record.atUs))}\n\n`);
  const { rejected, feasible, filters, scores } = record;
  const scored = feasible.map((node, i) => ({
    node,
    own: scores?.columns.map((column) => column[i] ?? 0) ?? [],
    total: scores?.totals[i] ?? 0,
  }));
  io.stdout(
    decisionText(
      {
        ...record,
        nodes: [...rejected, ...feasible.map((node) => [node, undefined] as const)],
        filters: filters.length,
        plugins: scores?.plugins ?? [],
        scores: scores === undefined ? [] : scored,
      },
      language,
    ),
  );
  return 0;
}
