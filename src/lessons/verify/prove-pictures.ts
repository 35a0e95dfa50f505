/** Checks that the scene knows each entry of a lesson's pictures. It would leave an unknown one out, or draw the machines in its place. */

import type { World } from '../../sim/cluster/world.ts';
import { similarTo } from '../../sim/lib/schema/did-you-mean.ts';
import type { Lesson } from '../format/lesson/lesson.ts';
import { CLOSE_UPS, INNER_CHARTS, namesMechanism, pictureAt } from '../format/lesson/pictures.ts';
import { ENTRY_WORDS, type Entry, parseEntry } from '../run/picture-entry.ts';
import { type CheckResult, result } from './proving.ts';

export const KNOWN_PICTURES = [
  ...CLOSE_UPS.map((name) => `close-up/${name}`),
  ...INNER_CHARTS.map((name) => `chart/${name}`),
];

const NO_SUCH_PICTURE = `there is no such picture; use ${KNOWN_PICTURES.join(', ')} or chart/PROGRAM`;

/** @returns only the checks that fail */
export function provePictures(lesson: Lesson, world: World): CheckResult[] {
  const unplayed = lesson.steps.filter(({ slowly }, index) => slowly && !pictureAt(lesson, index).some(namesMechanism));
  return [
    ...unknownMechanisms(lesson, world).map((entry) => result(`picture ${entry}`, false, NO_SUCH_PICTURE)),
    ...unknownEntries(lesson, world).map(({ text }) => {
      const meant = entryMeantBy(text);
      return result(`picture ${text}`, false, `there is no such entry${meant ? `, did you mean ${meant}?` : ''}`);
    }),
    ...unplayed.map(({ id }) =>
      result(`step ${id}: slowly`, false, 'it has no effect; add a close-up or a chart to the picture'),
    ),
  ];
}

/** The entries of the lesson's picture and of those of its steps, each once. */
export function allEntriesOf(lesson: Lesson): Entry[] {
  const entries = [lesson, ...lesson.steps].flatMap(({ picture = [] }) => picture).map(parseEntry);
  return [...new Map(entries.map((entry) => [entry.text, entry])).values()];
}

export function unknownMechanisms(lesson: Lesson, { kernel }: World): string[] {
  const isUnknown = (entry: Entry) =>
    (entry.kind === 'closeUp' || (entry.kind === 'chart' && !kernel.programs.get(entry.name)?.machine)) &&
    !KNOWN_PICTURES.includes(entry.text);
  return allEntriesOf(lesson)
    .filter(isUnknown)
    .map(({ text }) => text);
}

/** A word that is not listed has to be a machine of the cluster. */
function unknownEntries(lesson: Lesson, { kernel }: World): Entry[] {
  return allEntriesOf(lesson).filter(
    (entry) => entry.kind === 'unknown' || (entry.kind === 'client' && !kernel.state.hosts.has(entry.name)),
  );
}

export function entryMeantBy(text: string): string | undefined {
  const known = [...ENTRY_WORDS, ...CLOSE_UPS.map((name) => `close-up/${name}`)];
  return similarTo(known.includes(`close-up/${text}`) ? `close-up/${text}` : text, known);
}
