/** `why OBJECT` traces a symptom to its cause, and `why URL` follows a request. Without either, it lists everything unhealthy. */

import { objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { type Answer, why, whyAnything, whyRequest } from '../../why/answer/why.ts';
import { finding, isOfSecondCluster } from '../../why/core/finding.ts';
import { asData } from '../../why/print/json.ts';
import { linesOf, type WhyLine } from '../../why/print/lines.ts';
import { looksLikeUrl, requestOfUrl } from '../../why/rules/requests/url.ts';
import { whyWords } from '../../why/words/words.ts';
import type { WhyWords } from '../../why/words/words-en.ts';
import { type CommandIo, notSimulated } from '../context/command.ts';
import { INTERRUPTED } from '../terminals/ctrl-c.ts';
import { splitNamespace } from './shared/namespace-flag.ts';
import { moment } from './trace.ts';

interface Options {
  isJson: boolean;
  from: string | undefined;
  readonly headers: Record<string, string>;
  /** The object or URL, and `-n`. */
  readonly rest: string[];
}

export interface UnmetGoal {
  readonly sentence: string;
  readonly found: string;
  /** The request that the goal sends, if that is what fails. */
  readonly request: { readonly client: string; readonly namespace: string; readonly url: string } | undefined;
}

/** @param findUnmet  gives the goals of a task that `why` alone reports before the cluster's faults */
export async function runWhy(
  args: readonly string[],
  io: CommandIo,
  findUnmet?: () => Promise<readonly UnmetGoal[]>,
): Promise<number> {
  const words = whyWords[io.memory.language()];
  const options = readOptions(args, io, words);
  if (typeof options !== 'string' && (await isAboutSecondCluster(options, io)))
    return notSimulated(io, 'why in the second cluster');
  const found = typeof options === 'string' ? options : await answer(options, io, words, findUnmet);
  if (typeof found === 'string') {
    io.stderr(`${found}\n`);
    return 1;
  }
  const isJson = typeof options !== 'string' && options.isJson;
  const lines: WhyLine[] = [];
  for (const line of found) {
    if (line !== undefined && isJson) lines.push(line);
    else if (line !== undefined) io.stdout(asText(line, words));
    if (line?.isRoot) io.memory.whyOrigin ??= line.text;
    await io.gateway.takeTurn();
    if (io.signal.aborted) return INTERRUPTED;
    if (io.isOutputClosed()) return 0;
  }
  if (isJson) io.stdout(`${JSON.stringify({ lines: lines.map(asData) }, undefined, 2)}\n`);
  return 0;
}

/** The rules read only the first cluster's objects. The way of a request from outside needs none. */
async function isAboutSecondCluster({ rest, from }: Options, io: CommandIo): Promise<boolean> {
  const { spec, kernel } = io.gateway.world;
  if (spec.secondCluster === undefined || (from === undefined && rest.some(looksLikeUrl))) return false;
  const machines = [io.host, ...rest.flatMap((word) => word.split('/'))].filter((name) => kernel.state.hosts.has(name));
  if (machines.some((name) => isOfSecondCluster(spec, name))) return true;
  return (await io.run('kubectl config current-context')).stdout.trim() === spec.secondCluster;
}

/** @returns an error message for bad input */
function readOptions(args: readonly string[], io: CommandIo, words: WhyWords): Options | string {
  const options: Options = { isJson: false, from: undefined, headers: {}, rest: [] };
  for (let at = 0; at < args.length; at++) {
    const arg = args[at] ?? '';
    const [, flag, joined] = /^(--from|--header|-H)(?:=(.*))?$/s.exec(arg) ?? [];
    const value = flag === undefined ? '' : (joined ?? args[++at] ?? '');
    const [, name, text = ''] = /^([\w-]+):\s*(.*)$/.exec(value) ?? [];
    if (flag !== undefined && value === '') return words.needsValue(flag);
    if (/^(-n|--namespace)$/.test(arg) && at === args.length - 1) return words.needsValue(arg);
    if (flag === '--from') options.from = value;
    else if (flag !== undefined && name === undefined) return words.badHeader(value);
    else if (name !== undefined) options.headers[/^host$/i.test(name) ? 'Host' : name] = text;
    else if (arg === '--json') options.isJson = true;
    else if (/^-(?!n|-namespace)/.test(arg)) io.stderr(`${words.unknownFlag(arg)}\n`);
    else options.rest.push(arg);
  }
  return options;
}

/** @returns an error message for bad input */
async function answer(
  { from, headers, rest }: Options,
  { gateway: { world }, host }: CommandIo,
  words: WhyWords,
  findUnmet: (() => Promise<readonly UnmetGoal[]>) | undefined,
): Promise<Answer | string> {
  const { words: given, namespace } = splitNamespace(rest);
  const url = given.join(' ');
  if (from === undefined && Object.keys(headers).length === 0 && !(given.length === 1 && looksLikeUrl(url)))
    return given.length === 0
      ? aboutCluster(world, (await findUnmet?.()) ?? [], words)
      : why(world, given.join(' '), words, namespace);
  const request = requestOfUrl(url, headers);
  if (request === undefined) return url === '' ? words.needsUrl : words.badUrl(url);
  return whyRequest(world, { client: from ?? host, namespace }, request, words) ?? words.noClient(from ?? host);
}

function aboutCluster(world: World, unmet: readonly UnmetGoal[], words: WhyWords): Answer {
  return unmet.length === 0 ? whyAnything(world, words) : aboutGoals(world, unmet, words);
}

function* aboutGoals(world: World, unmet: readonly UnmetGoal[], words: WhyWords): Answer {
  for (const { found, sentence } of unmet) {
    const cause = found === '' ? undefined : finding({ kind: 'goalFound', found });
    yield* linesOf(finding({ kind: 'goalUnmet', goal: sentence }, cause), words, 0);
  }
  yield* whyAnything(world, words, withoutFault(world, unmet, words));
}

/** Follows only the first request, because its way fills a small screen. */
function* withoutFault(world: World, unmet: readonly UnmetGoal[], words: WhyWords): Answer {
  const [first] = unmet.flatMap(({ request }) => request ?? []);
  const request = first && requestOfUrl(first.url, {});
  yield* (first && request && whyRequest(world, first, request, words)) ??
    linesOf(finding({ kind: 'goalsUnmet' }), words, 0);
}

function asText({ depth, text, atUs, isRoot, hop, command }: WhyLine, words: WhyWords): string {
  const mark = hop === undefined ? '└─ ' : hop.kind === 'call' ? '→ ' : hop.isOk ? '✓ ' : '✗ ';
  const before = depth === 0 ? '' : `${(hop === undefined ? '   ' : '  ').repeat(depth - 1)}${mark}`;
  const time = atUs === undefined ? '' : `${moment(atUs)} `;
  const shown = command === undefined ? '' : `${' '.repeat(before.length + 2)}$ ${command}\n`;
  return `${before}${time}${text}${isRoot ? `  ← ${words.root}` : ''}\n${shown}`;
}

export function completeWhy(words: readonly string[], io: CommandIo): readonly string[] {
  const typed = words.at(-1) ?? '';
  const { state } = io.gateway.world.kernel;
  return ['node', 'deployment', 'service', 'pod']
    .flatMap((kind) => objectsOf(state, kind).map(({ metadata }) => `${kind}/${metadata.name}`))
    .filter((name) => name.startsWith(typed));
}
