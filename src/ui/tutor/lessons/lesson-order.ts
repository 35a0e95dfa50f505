/** Order of the lessons in the lists: the next one, paths through the lessons, or all of them by track. */
import { CERTIFICATES, type Certificate, domainOf } from '../../../lessons/exam/certificates.ts';
import { isBesideLessons, taughtStage } from '../project/route.ts';
import type { Text } from '../text/en.ts';
import type { LessonSummary } from '../view.ts';
import { type Arrangement, PATHS } from './arrangements.ts';

/** A search from a list that is no path finds all lessons. */
export function searchedIn(arrangement: Arrangement): Arrangement {
  return PATHS.some((path) => path === arrangement) ? arrangement : 'tracks';
}

/** A first repair in three minutes. The first steps follow it. */
const opener = 'first-look';

/** The talk's slides: number of the first bullet, and the track that names the slide. */
const slides = [
  [1, 'etcd'],
  [16, 'kubelet'],
  [35, 'proxy'],
  [46, 'apiserver'],
  [79, 'scheduler'],
  [94, 'controllers'],
  [106, 'addons'],
] as const;

export function arrange(
  lessons: readonly LessonSummary[],
  arrangement: Arrangement,
  text: Text,
): readonly LessonSummary[] {
  switch (arrangement) {
    case 'start':
      return [
        ...lessons.filter(({ isNext }) => isNext),
        ...lessons.filter((each) => !each.isNext && taughtStage(each)),
      ];
    case 'paths':
    case 'incidents':
      return [];
    case 'tracks':
      return lessons;
    case 'pack':
      return lessons.filter(({ isFromPack }) => isFromPack === true);
    case 'projects':
      return lessons.filter(({ stages }) => stages !== undefined);
    case 'first-steps':
      return inFirstSteps(lessons).map((lesson) => ({ ...lesson, heading: text.learning.arrangements[arrangement] }));
    case 'by-hand':
      return lessons
        .filter(({ track }) => track === arrangement)
        .map((lesson) => ({ ...lesson, heading: text.learning.arrangements[arrangement] }));
    case 'talk':
      return varied(forTalk(lessons, text));
    case 'on-call':
      return lessons
        .filter(({ mode }) => mode === 'incident')
        .map((lesson) => ({ ...lesson, heading: text.home.level(lesson.level) }))
        .sort((a, b) => a.level - b.level);
    default:
      return varied(forCertificate(lessons, arrangement));
  }
}

function forTalk(lessons: readonly LessonSummary[], text: Text): readonly LessonSummary[] {
  return lessons
    .flatMap((lesson) => {
      if (lesson.track === 'talk') return [{ bullet: 0, lesson: { ...lesson, heading: text.tracks['talk'] ?? '' } }];
      const bullet = Math.min(...lesson.talk);
      const [, track] = slides.findLast(([first]) => first <= bullet) ?? [];
      return track && bullet < Infinity
        ? [{ bullet, lesson: { ...lesson, heading: text.learning.afterTalk(text.tracks[track] ?? track) } }]
        : [];
    })
    .sort((a, b) => a.bullet - b.bullet)
    .map(({ lesson }) => lesson);
}

/** After two guided repairs comes a lesson that gives only the symptom, if their group has such a lesson left. Incidents keep their place at the end. */
function varied(path: readonly LessonSummary[]): readonly LessonSummary[] {
  const left = [...path];
  const ordered: LessonSummary[] = [];
  const isGuided = ({ mode }: LessonSummary) => mode === 'fix' || mode === 'faded';
  while (left.length > 0) {
    const isTime = ordered.slice(-2).filter(isGuided).length === 2;
    const alone = isTime
      ? left.findIndex(({ heading, mode }) => heading === left[0]?.heading && mode === 'symptom')
      : 0;
    ordered.push(...left.splice(Math.max(0, alone), 1));
  }
  return ordered;
}

function forCertificate(lessons: readonly LessonSummary[], certificate: Certificate): readonly LessonSummary[] {
  return lessons
    .flatMap((lesson) => {
      const domain = domainOf(lesson.certs, certificate);
      return domain ? [{ order: domain.order, lesson: { ...lesson, heading: domain.name } }] : [];
    })
    .sort((a, b) => a.order - b.order)
    .map(({ lesson }) => lesson);
}

export function inFirstSteps<L extends Pick<LessonSummary, 'id' | 'track'>>(lessons: readonly L[]): readonly L[] {
  return [...lessons.filter(({ id }) => id === opener), ...lessons.filter(({ track }) => track === 'basics')];
}

type Candidate = Pick<LessonSummary, 'heading' | 'id' | 'stages' | 'standing' | 'track'>;

/**
 * @param latest  ids of the lessons that the learner opened, the most recent last
 * @param isExperienced  the first steps are then the last resort
 * @returns the lesson to recommend
 */
export function nextLesson<L extends Candidate>(
  all: readonly L[],
  latest: readonly string[],
  isExperienced = false,
): L | undefined {
  const lessons = all.filter((lesson) => !isBesideLessons(lesson));
  const last = latestLesson(all, latest)?.id ?? '';
  const steps = inFirstSteps(lessons).map((lesson) => ({ ...lesson, heading: 'first-steps' }));
  const followed = followUp(steps, last) ?? followUp(lessons, last);
  const id = followed?.id ?? latest.findLast((each) => lessons.some((lesson) => lesson.id === each && isOpen(lesson)));
  const firstSteps = inFirstSteps(lessons);
  const preferred = isExperienced ? lessons.filter((lesson) => !firstSteps.includes(lesson)) : firstSteps;
  return lessons.find((lesson) => lesson.id === id) ?? [...preferred, ...lessons].find(isOpen);
}

/** An incident, or a project beside the lessons, does not take the learner off their route. */
export function latestLesson<L extends Candidate>(all: readonly L[], latest: readonly string[]): L | undefined {
  const byId = new Map(all.filter((lesson) => !isBesideLessons(lesson)).map((lesson) => [lesson.id, lesson]));
  return byId.get(latest.findLast((id) => byId.has(id)) ?? '');
}

/** @returns the open lesson that follows this one on the chosen path, or else the recommended one */
export function lessonAfter(
  lessons: readonly LessonSummary[],
  id: string,
  path: Arrangement,
  text: Text,
): LessonSummary | undefined {
  const others = lessons.filter((lesson) => lesson.id !== id && isOpen(lesson));
  const onPath = path === 'start' ? [] : arrange(lessons, path, text);
  const later = onPath.slice(onPath.findIndex((lesson) => lesson.id === id) + 1);
  return later.find((lesson) => lesson.id !== id && isOpen(lesson)) ?? others.find(({ isNext }) => isNext) ?? others[0];
}

/** @returns the lesson itself while it is unsolved, then the next open one of its group */
function followUp<L extends Candidate>(lessons: readonly L[], id: string): L | undefined {
  const at = lessons.findIndex((lesson) => lesson.id === id);
  const left = lessons[at];
  return left && lessons.slice(at).find((lesson) => groupOf(lesson) === groupOf(left) && isOpen(lesson));
}

function groupOf({ heading, track }: Candidate): string {
  return heading ?? track;
}

export function isOpen({ standing }: Pick<LessonSummary, 'standing'>): boolean {
  return standing === 'new' || standing === 'started';
}

const round: readonly Arrangement[] = ['start', ...CERTIFICATES];

/** Cycles through the certificates and back to the first list. */
export function nextCertificate(arrangement: Arrangement): Arrangement {
  return round[round.indexOf(arrangement) + 1] ?? 'start';
}
