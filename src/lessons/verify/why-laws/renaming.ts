/** The law Y4 of docs/INVARIANTS.md: two cases get the same whole answer with plain names and with awkward ones. */

import { allLines, why, whyAnything } from '../../../shell/why/answer/why.ts';
import { objectsLike } from '../../../shell/why/core/object-refs.ts';
import { groupOf } from '../../../shell/why/core/topics.ts';
import type { WhyLine } from '../../../shell/why/print/lines.ts';
import { whyEnglish } from '../../../shell/why/words/words-en.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { letPass } from '../../start/unseen.ts';
import { AWKWARD_NAMES, CASES, type Case, FAULTY_CASES, type Names, type Naming, PLAIN_NAMES } from './cases.ts';
import { inTurn, type LawResult, succeeds } from './laws.ts';

/** Tests pass one with a planted bug. */
export type Answerer = typeof wholeAnswer;

export function wholeAnswer(world: World, subject: string | undefined): readonly WhyLine[] {
  return allLines(subject === undefined ? whyAnything(world, whyEnglish) : why(world, subject, whyEnglish));
}

export interface Renaming {
  readonly cases: readonly [Case, Case];
  readonly naming: Naming;
  /** Whether the question names the workload of the second case. */
  readonly isAskedByName: boolean;
}

export function renamingOf(turn: number): Renaming {
  return {
    cases: [inTurn(FAULTY_CASES, turn), inTurn(CASES, turn)],
    naming: inTurn(AWKWARD_NAMES, turn),
    isAskedByName: turn % 5 === 4,
  };
}

const START_SECONDS = 30;
/** Names also seed the random delays, so a pod that keeps failing may be at another point of its cycle. */
const PAUSES_SECONDS = [0, 3, 7];

export async function ignoresNames(
  healthy: World,
  renaming: Renaming,
  answer: Answerer = wholeAnswer,
): Promise<LawResult> {
  const plain = await play(healthy, { ...renaming, naming: PLAIN_NAMES });
  const awkward = await play(healthy, renaming);
  if (plain === undefined || awkward === undefined) return { law: 'Y4', problem: 'the cluster refuses a story' };
  let difference: string | undefined;
  for (const seconds of PAUSES_SECONDS) {
    for (const { world } of [plain, awkward]) await letPass(world, seconds);
    const expected = outlineOf(plain, answer);
    const actual = outlineOf(awkward, answer);
    const changes = [
      ...onlyIn(actual, expected).map((text) => `adds: ${text}`),
      ...onlyIn(expected, actual).map((text) => `omits: ${text}`),
    ];
    if (changes.length === 0) return { law: 'Y4', problem: undefined };
    difference ??= changes.join(' It ');
  }
  const cast = renaming.naming.map(({ namespace, name }, i) => `${renaming.cases[i]?.title} in ${namespace}/${name}`);
  const question = awkward.subject === undefined ? 'why' : `why ${awkward.subject}`;
  return { law: 'Y4', problem: `with ${cast.join(' and ')}, ${question} ${difference}` };
}

interface Played {
  readonly world: World;
  /** When each step began. */
  readonly stepsUs: readonly number[];
  readonly subject: string | undefined;
}

async function play(healthy: World, { cases, naming, isAskedByName }: Renaming): Promise<Played | undefined> {
  const [first, second] = cases;
  const asFirst = variablesOf('first', naming[0]);
  const asSecond = variablesOf('second', naming[1]);
  const namespaces = new Set(naming.map(({ namespace }) => `kubectl create namespace ${namespace}`));
  const steps = [
    `${[...namespaces].join('; ')}; sleep 1`,
    `${asFirst}; ${first.before}; sleep 1`,
    `${asSecond}; ${second.before}; sleep ${START_SECONDS}`,
    `${asFirst}; ${first.change}; sleep ${first.seconds}`,
    `${asSecond}; ${second.change}; sleep ${second.seconds}`,
  ];
  const world = healthy.fork();
  const stepsUs: number[] = [];
  for (const step of steps) {
    stepsUs.push(world.now);
    if (!(await succeeds(world, step))) return undefined;
  }
  const { namespace, name } = naming[1];
  return { world, stepsUs, subject: isAskedByName ? `${second.kind.toLowerCase()} ${namespace}/${name}` : undefined };
}

function variablesOf(app: string, { namespace, name, part }: Names): string {
  return `app=${app}; namespace=${namespace}; name=${name}; part=${part}`;
}

/** The text of each line, by what it and the lines above it say apart from names. The order of the faults follows their names, and does not count. */
type Outline = ReadonlyMap<string, string>;

function outlineOf({ world, stepsUs, subject }: Played, answer: Answerer): Outline {
  const outline = new Map<string, string>();
  const path: string[] = [];
  for (const line of answer(world, subject)) {
    const { depth, ref, atUs = -1, isRoot, text } = line;
    const app = objectsLike(world.kernel.state, ref)[0]?.metadata.labels?.['app'];
    const step = stepsUs.findLastIndex((startUs) => startUs <= atUs);
    // The hint that a missing object exists in another namespace rightly depends on names.
    const group = line.kind === 'namesake' ? 'pointsNowhere' : groupOf(line);
    path.length = depth;
    path.push(JSON.stringify([group, ref?.type === 'object' && ref.kind, app, step, isRoot]));
    outline.set(path.join(), text);
  }
  return outline;
}

function onlyIn(one: Outline, other: Outline): readonly string[] {
  return [...one].filter(([key]) => !other.has(key)).map(([, text]) => text);
}
