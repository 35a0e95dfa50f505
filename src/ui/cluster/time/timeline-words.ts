/** The words of the timeline, and of going back in time. */

import type { Bilingual } from '../../../sim/lib/language.ts';
import type { MarkKind } from './history-view.ts';

/** Texts about time: the timeline, differences between moments, upcoming events. */
const english = {
  title: 'Timeline',
  now: 'now',
  ago: (time: string) => `${time} ago`,
  asItWas: (time: string) => `The cluster as it was at ${time}`,
  goingTo: (time: string) => `On the way to ${time}`,
  onTheWay: (percent: number) => `on the way: ${percent} %`,
  asItIs: 'The cluster now',
  noMarks: 'Nothing worth a mark has happened yet.',
  marks: {
    command: 'you',
    ended: 'ended',
    fault: 'fault',
    goal: 'goal met',
    healed: 'fixed',
    leader: 'leader',
    node: 'node',
    pod: 'pod',
    warning: 'warning',
  } satisfies Record<MarkKind, string> as Record<MarkKind, string>,
  differences: (time: string) => `What is different now, compared with ${time}`,
  why: {
    title: (name: string) => `Why: ${name}`,
    all: 'what is not well',
    trying: 'Still trying things in copies of the cluster…',
    beforeYou: 'That happened before you came: there is no going back so far.',
    answerAhead: (key: string) => `This gives the whole answer away, and counts as help. ${key} again shows it.`,
    answerInShell:
      'This gives the whole answer away, and counts as help. Type hint for less, or the same command again.',
  },
  noDifferences: 'Nothing that matters is different.',
  pickMoment: 'This is now. Go back with ← and compare from there.',
  change: { added: 'new', changed: 'changed', removed: 'gone' },
  more: (count: number) => `… ${count} more`,
  forked: (time: string) =>
    `Time goes on from ${time}. What came after is kept: B in the timeline takes you back to it.`,
  cannotFork: 'Go back with ← first: from now, time goes on by itself.',
  otherCourse: (end: string) => `This is the branch that had reached ${end}. B changes back.`,
  noOther: 'There is no other branch yet: g makes one, from an earlier moment.',
  others: (count: number) => (count === 1 ? '1 other branch' : `${count} other branches`),
  seeking: 'looking ahead…',
  quiet: 'Ten quiet minutes: nothing worth stopping for happened.',
};

type TimelineWords = typeof english;

const spanish: TimelineWords = {
  title: 'Cronología',
  now: 'ahora',
  ago: (time) => `hace ${time}`,
  asItWas: (time) => `El clúster tal como estaba en ${time}`,
  goingTo: (time) => `De camino a ${time}`,
  onTheWay: (percent) => `de camino: ${percent} %`,
  asItIs: 'El clúster ahora',
  noMarks: 'Todavía no pasó nada que merezca una marca.',
  marks: {
    command: 'tú',
    ended: 'acabó',
    fault: 'avería',
    goal: 'objetivo',
    healed: 'reparado',
    leader: 'líder',
    node: 'nodo',
    pod: 'pod',
    warning: 'aviso',
  },
  differences: (time) => `Qué ha cambiado desde ${time} hasta ahora`,
  why: {
    title: (name) => `El porqué: ${name}`,
    all: 'lo que no va bien',
    trying: 'Haciendo pruebas en copias del clúster…',
    beforeYou: 'Eso pasó antes de que llegaras: hasta allí no se puede volver.',
    answerAhead: (key) => `Esto muestra la respuesta completa y cuenta como ayuda. Pulsa ${key} otra vez para verla.`,
    answerInShell:
      'Esto muestra la respuesta completa y cuenta como ayuda. Escribe pista para ver menos, o repite el comando.',
  },
  noDifferences: 'No ha cambiado nada que importe.',
  pickMoment: 'Estás en el presente. Retrocede con ← y compara desde allí.',
  change: { added: 'nuevo', changed: 'cambiado', removed: 'ya no está' },
  more: (count) => `… ${count} más`,
  forked: (time) =>
    `El tiempo sigue desde ${time}. Lo que vino después se guarda: con B vuelves a ello desde la cronología.`,
  cannotFork: 'Retrocede antes con ←: desde ahora el tiempo ya sigue solo.',
  otherCourse: (end) => `Esta es la rama que había llegado hasta ${end}. Con B cambias otra vez.`,
  noOther: 'Todavía no hay otra rama: con g abres una desde un momento anterior.',
  others: (count) => (count === 1 ? '1 rama más' : `${count} ramas más`),
  seeking: 'mirando más adelante…',
  quiet: 'Diez minutos tranquilos: no pasó nada por lo que valga la pena parar.',
};

export const timelineWords: Bilingual<TimelineWords> = { en: english, es: spanish };
