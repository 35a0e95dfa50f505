/** Makes a hint from the cluster as it is now. The first hints say where a request fails, and later hints lead to a cause that is still there. */

import type { Files } from '../../../platform/files.ts';
import { runInTurns } from '../../../platform/next-turn.ts';
import { obstaclesIn, sentenceOf } from '../../../shell/why/answer/why.lazy.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { hasChangedSince } from '../../goals/last-change.ts';
import { code, literal } from '../../texts/inline-markdown.ts';
import type { LocalizedText } from '../../texts/localized-text.ts';
import type { Cause, Hop, Incident } from '../incident.ts';
import { type GivenHint, partsOfSubject } from '../trail.ts';
import { incidentWords } from '../words.ts';
import { causeMet } from './cause-met.ts';
import { localized } from './words.ts';

export interface HintSituation {
  readonly incident: Incident;
  readonly world: World;
  readonly files: Files | undefined;
  /** The time on the laptop's clock. */
  readonly clockMs: number;
  readonly given: readonly GivenHint[];
  /** The causes that are still there. */
  readonly left: readonly Cause[];
  /** Undefined if service is back. */
  readonly hop: Hop | undefined;
  /** The failure of the check "next morning", if that check has run. */
  readonly morning: LocalizedText | undefined;
}

const RUNGS = ['object', 'command', 'cure'] as const;
const NOW = 'now';

const keyOf = ({ id }: Cause, rung: (typeof RUNGS)[number]) => `${id} ${rung}`;
const openRung = (cause: Cause, given: readonly GivenHint[]) =>
  RUNGS.find((rung) => given.every(({ key }) => key !== keyOf(cause, rung)));
const isAboutNow = ({ key }: GivenHint) => key.startsWith(`${NOW} `);

/** False only if all was said about the causes that are left, and the learner has changed nothing since. */
export function hasNextHint({ given, left, world }: Pick<HintSituation, 'given' | 'left' | 'world'>): boolean {
  return left.length === 0 || left.some((cause) => openRung(cause, given)) || hasChangedAfter(world, given.at(-1));
}

export async function nextHint(situation: HintSituation): Promise<GivenHint> {
  const { given, hop, incident, left, world } = situation;
  const inputs = world.inputCount;
  const open = left.filter((cause) => openRung(cause, given));
  const begun = open.find((cause) => RUNGS.some((rung) => keyOf(cause, rung) === given.at(-1)?.key));
  const cause = isNews(situation)
    ? undefined
    : (begun ?? (await causeMet(world, incident, open, hop, situation.files)));
  const rung = cause && openRung(cause, given);
  if (cause && rung) return { key: keyOf(cause, rung), text: hintOn(cause, rung), inputs };
  const time = new Date(situation.clockMs).toISOString().slice(11, 19);
  const now = await stateNow(situation);
  const text = localized((words) => `(${time}) ${now[words.language]}`);
  return { key: `${NOW} ${given.length}`, text, inputs, state: keyOfState(situation) };
}

/** True if the next hint only says where the request fails, and so does not depend on which causes are left. */
export function isRequestHintNext(situation: HintSituation): boolean {
  return situation.hop !== undefined && situation.left.length > 0 && isNews(situation);
}

/** Times and flaky pods vary by themselves, so only a change of the learner makes the state news. */
function isNews(situation: HintSituation): boolean {
  const last = situation.given.findLast(isAboutNow);
  return hasChangedAfter(situation.world, last) && last?.state !== keyOfState(situation);
}

/** Leaves out the duration of a slow request, which differs each time. */
function keyOfState({ hop, morning }: HintSituation): string {
  if (hop === undefined) return morning ? 'refused' : 'served';
  return JSON.stringify(hop.kind === 'slow' ? { kind: hop.kind, at: hop.at } : hop);
}

function hasChangedAfter(world: World, hint: GivenHint | undefined): boolean {
  return hint === undefined || hasChangedSince(world, hint.inputs);
}

async function stateNow({ hop, incident, left, morning, world }: HintSituation): Promise<LocalizedText> {
  const waiting = hop && left.length === 0 ? await stillWaiting(world) : undefined;
  return localized((words) => {
    const { language } = words;
    const gone = left.length === 0 ? [words.allGone(incident.causes.length)] : [];
    if (hop) return [...gone, waiting?.[language] ?? incidentWords[language].hop(hop)].join(' ');
    const found = morning ? words.morningFound(literal(morning[language])) : undefined;
    return [...gone, words.serviceBack, found ?? (left.length > 0 ? words.causeStays : words.morningIsNext)].join(' ');
  });
}

/** @returns undefined if `why` finds nothing */
async function stillWaiting(world: World): Promise<LocalizedText | undefined> {
  const { findings, isLasting } = await runInTurns(obstaclesIn(world.fork()));
  if (findings.length === 0) return undefined;
  return localized((words) => {
    const sentences = literal(findings.map((found) => sentenceOf(found, words.language)).join(' '));
    return isLasting ? words.inTheWay(sentences) : words.onlyWait(sentences);
  });
}

function hintOn(cause: Cause, rung: (typeof RUNGS)[number]): LocalizedText {
  const { kind, name, namespace } = partsOfSubject(cause);
  return localized((words) => {
    if (rung === 'command') return words.command(code(cause.look));
    if (rung === 'cure') return words.cure(cause[words.language], code(cause.cure.join('; ')));
    if (kind === 'Node') return words.machine(name);
    return words.object(incidentWords[words.language].object(kind, name, namespace));
  });
}
