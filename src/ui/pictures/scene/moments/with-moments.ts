/** Adds to the present state of a scene the causes that are no secret, and the learner's changes that have fixed them. */

import type { Moment, Repair } from '../../../../lessons/run/moments/moment.ts';
import { isPartOf, programOf, shortName, spelledOut } from '../../../../lessons/run/moments/target.ts';
import { isChange } from '../../../../sim/cluster/world.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import type { Subject } from '../../subject/subject.ts';
import { type Note, thingsOf } from '../cluster-scene.ts';
import { isOfCluster, type Scene } from '../scene.ts';
import { sceneWordsIn } from '../spoken-words.ts';
import { placeFor } from './places.ts';

const order: readonly Note['moment'][] = ['beat', 'cause', 'mended', 'symptom', 'fact'];

export function withMoments(scene: Scene, subject: Subject): Scene {
  const { focus, language, world } = subject;
  const isSolved = isJustAsSolved(subject);
  const { moments = [], showsCauses = false } = focus ?? {};
  // The timeline may show a moment before a repair.
  const isMended = ({ repair }: Moment) => repair !== undefined && repair.atUs <= world.now;
  const repairs = moments.flatMap((moment) =>
    moment.repair && isMended(moment) && (isSolved || !isDeletedSince(scene, moment))
      ? noteOfRepair(scene, moment, moment.repair, language)
      : [],
  );
  const open = moments.filter((moment) => !isMended(moment) && moment.words !== undefined);
  const shown = open.filter(({ isPresent, repair }) => repair !== undefined || (isPresent && showsCauses));
  const causes = shown.flatMap((moment) => noteOfCause(scene, moment, language));
  const isReplaced = ({ moment, at }: Note) =>
    moment === 'symptom' && at !== undefined && causes.some((cause) => cause.at === at);
  const notes = [
    ...causes,
    ...withoutRepeats(
      repairs.filter(({ text }) => text !== ''),
      language,
    ),
    ...scene.notes.filter((note) => !isReplaced(note)),
  ];
  return { ...scene, notes: notes.sort((a, b) => order.indexOf(a.moment) - order.indexOf(b.moment)) };
}

/** All goals hold, and the learner has changed nothing since the last repair. */
function isJustAsSolved({ focus, world }: Subject): boolean {
  const { goals = {}, lesson, moments = [] } = focus ?? {};
  const endUs = Math.max(...moments.map(({ repair }) => repair?.atUs ?? Number.POSITIVE_INFINITY));
  if (!Number.isFinite(endUs) || Object.keys(lesson?.goals ?? {}).some((id) => !goals[id]?.met)) return false;
  return (world.inputs.findLast(({ at, input }) => at <= endUs || isChange(input))?.at ?? 0) <= endUs;
}

/** The learner has built something, and it is gone again. */
function isDeletedSince(scene: Scene, { repair, words }: Moment): boolean {
  if (!isOfCluster(scene) || words !== undefined) return false;
  return thingsOf(scene).some(({ isMissing, key }) => isMissing && spelledOut(key) === repair?.at);
}

function noteOfCause(scene: Scene, { at = '', words }: Moment, language: Language): Note[] {
  if (words === undefined) return [];
  const place = placeFor(scene, at);
  const [name, text] = [shortName(at), words[language]];
  // Words that stand at no place would be read as being about the place below which they happen to be.
  const isNamed =
    place !== undefined || [name, programOf(at)?.host].some((each) => each && text.toLowerCase().includes(each));
  return [{ moment: 'cause', health: 'broken', at: place?.key, text: isNamed ? text : `${name}: ${text}` }];
}

function noteOfRepair(scene: Scene, { at: cause, words }: Moment, repair: Repair, language: Language): Note {
  const [own, ofCause] = [repair.at, cause].map((target) =>
    target === undefined ? undefined : placeFor(scene, target),
  );
  const isAtCause = repair.at !== undefined && cause !== undefined && isPartOf(repair.at, cause);
  // A repair on a machine without a box falls back to the API server's box. The box of the cause is then the better place.
  const isStandIn = scene.kind === 'byNode' && own?.key === scene.plane.apiServer.key && !own.isExact;
  // Without a change to name, only a cause that is gone is worth a note.
  const text = repair.text[language] || (words ? sceneWordsIn[language].mended : '');
  const isClear = repair.text[language] === '' || repair.owner === '' || own?.isExact || (own && isAtCause);
  return {
    moment: 'mended',
    health: 'good',
    at: (isStandIn ? (ofCause ?? own) : (own ?? ofCause))?.key,
    text: isClear ? text : `${repair.owner}: ${text}`,
    was: words?.[language],
  };
}

/** One change may meet several goals. */
function withoutRepeats(repairs: readonly Note[], language: Language): Note[] {
  const isSame = (a: Note, b: Note) =>
    a.at === b.at && a.text === b.text && (a.text !== sceneWordsIn[language].mended || a.was === b.was);
  return repairs.filter((note, index) => repairs.findIndex((other) => isSame(note, other)) === index);
}
