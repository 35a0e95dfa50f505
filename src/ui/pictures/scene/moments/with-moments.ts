/** Adds to the present state of a scene the causes that are no secret, and the learner's changes that have fixed them. */

import type { Moment, Repair } from '../../../../lessons/run/moments/moment.ts';
import { isPartOf, programOf, shortName, spelledOut } from '../../../../lessons/run/moments/target.ts';
import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { isChange, type World } from '../../../../sim/cluster/world.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import type { Subject } from '../../subject/subject.ts';
import { isBefore } from '../../watched.ts';
import { type Note, thingsOf } from '../cluster-scene.ts';
import { isOfCluster, type Scene } from '../scene.ts';
import { sceneWordsIn } from '../spoken-words.ts';
import { type FoundPlace, placeFor } from './places.ts';
import { withoutRed } from './without-red.ts';

type PlaceOf = (target: string) => FoundPlace | undefined;

const order: readonly Note['moment'][] = ['beat', 'cause', 'mended', 'symptom', 'fact'];

/** A fix that takes at least this long to work gets a note that says to wait. */
const longWaitUs = 5 * SECOND;

export function withMoments(present: Scene, subject: Subject): Scene {
  const { focus, language, world } = subject;
  const isSolved = isJustAsSolved(subject);
  const scene = isSolved ? withoutRed(present) : present;
  const { moments = [], showsCauses = false } = focus ?? {};
  const placeOf = (target: string) => placeFor(scene, target, world);
  // The timeline may show a moment before a repair.
  const isMended = ({ repair }: Moment) => repair !== undefined && !isBefore(world, repair.atUs);
  const repairs = moments.flatMap((moment) =>
    moment.repair && isMended(moment) && (isSolved || !isDeletedSince(scene, moment, world))
      ? noteOfRepair(placeOf, moment, moment.repair, language)
      : [],
  );
  const open = moments.filter((moment) => !isMended(moment) && moment.words !== undefined);
  const shown = open.filter(({ isPresent, repair }) => repair !== undefined || (isPresent && showsCauses));
  const marks = shown.flatMap((moment) => noteOfCause(placeOf, moment, language));
  const causes = marks.filter(({ moment }) => moment === 'cause');
  const removed = open.find((moment) => !shown.includes(moment));
  const waits = removed && showsCauses && isComingLater(subject) ? [noteToWait(placeOf, removed, language)] : [];
  const isReplaced = ({ moment, at }: Note) =>
    moment === 'symptom' && at !== undefined && causes.some((cause) => cause.at === at);
  const notes = [
    ...marks,
    ...waits,
    ...withoutRepeats(repairs.filter(({ text }) => text !== '')),
    ...scene.notes.filter((note) => !isReplaced(note)),
  ];
  return withOpenPlane({ ...scene, notes: notes.sort((a, b) => order.indexOf(a.moment) - order.indexOf(b.moment)) });
}

/** A closed control plane has no place for a note about a component. */
function withOpenPlane(scene: Scene): Scene {
  if (scene.kind !== 'byNode' || !scene.isClosed) return scene;
  return scene.notes.some(({ at }) => at !== undefined && programOf(at)) ? { ...scene, isClosed: false } : scene;
}

/** All goals hold, and the learner has changed nothing since the last repair. */
function isJustAsSolved({ focus, world }: Subject): boolean {
  const { goals = {}, lesson, moments = [] } = focus ?? {};
  const endUs = Math.max(...moments.map(({ repair }) => repair?.atUs ?? Number.POSITIVE_INFINITY));
  if (!Number.isFinite(endUs) || Object.keys(lesson?.goals ?? {}).some((id) => !goals[id]?.met)) return false;
  return (world.inputs.findLast(({ at, input }) => at <= endUs || isChange(input))?.at ?? 0) <= endUs;
}

/** All goals will be met without a further command, but not at once. */
function isComingLater({ focus, world }: Subject): boolean {
  const goals = Object.keys(focus?.lesson.goals ?? {}).map((id) => focus?.goals[id]);
  const open = goals.filter((goal) => goal?.since === undefined).map((goal) => goal?.expectedAt ?? Number.NaN);
  return isBefore(world, Math.max(...open) - longWaitUs);
}

function noteToWait(placeOf: PlaceOf, { at = '' }: Moment, language: Language): Note {
  return { moment: 'fact', health: 'working', at: placeOf(at)?.key, text: sceneWordsIn[language].wait };
}

/** The learner has built something, and it is gone again. */
function isDeletedSince(scene: Scene, { repair, words }: Moment, { kernel }: World): boolean {
  if (!isOfCluster(scene) || words !== undefined) return false;
  const isPlaceEmpty = thingsOf(scene).some(({ isMissing, key }) => isMissing && spelledOut(key) === repair?.at);
  return isPlaceEmpty && !objectNamed(kernel.state, repair?.at ?? '');
}

/** The words of a cause are fixed, so they turn to the past once a change may have made them false. */
function noteOfCause(placeOf: PlaceOf, { at = '', isDated, repair, words }: Moment, language: Language): Note[] {
  if (words === undefined) return [];
  const place = placeOf(at);
  const [name, text] = [shortName(at), words[language]];
  // Words that stand at no place would be read as being about the place below which they happen to be.
  const isNamed =
    place !== undefined || [name, programOf(at)?.host].some((each) => each && text.toLowerCase().includes(each));
  const named = isNamed ? text : `${name}: ${text}`;
  return isDated && !repair
    ? [{ moment: 'fact', health: 'unrevealed', at: place?.key, text: sceneWordsIn[language].before(named) }]
    : [{ moment: 'cause', health: 'broken', at: place?.key, text: named }];
}

function noteOfRepair(placeOf: PlaceOf, { at: cause, words }: Moment, repair: Repair, language: Language): Note {
  const [own, ofCause] = [repair.at, cause].map((target) => (target === undefined ? undefined : placeOf(target)));
  const isAtCause = repair.at !== undefined && cause !== undefined && isPartOf(repair.at, cause);
  // A repair on a machine without a box falls back to the API server's box. The box of the cause is then the better place.
  const isStandIn = own?.key === 'kube-apiserver' && !own.isExact;
  // Without a change to name, only a cause that is gone is worth a note.
  const text = repair.text[language] || (words ? sceneWordsIn[language].mended : '');
  const isClear = repair.text[language] === '' || repair.owner === '' || own?.isExact || (own && isAtCause);
  return {
    moment: 'mended',
    health: 'good',
    at: (isStandIn ? (ofCause ?? own) : (own ?? ofCause))?.key,
    text: isClear ? text : `${repair.owner}: ${text}`,
  };
}

/** One change may meet several goals. */
function withoutRepeats(repairs: readonly Note[]): Note[] {
  const isSame = (a: Note, b: Note) => a.at === b.at && a.text === b.text;
  return repairs.filter((note, index) => repairs.findIndex((other) => isSame(note, other)) === index);
}
