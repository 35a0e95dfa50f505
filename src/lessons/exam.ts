/** A practice exam: lessons as unlabelled tasks, chosen by the weights of a certificate's domains and graded by their goals. */
import { nextTurn } from '../platform/next-turn.ts';
import { createGateway, type Gateway } from '../shell/gateway.ts';
import { nextInt, randomStream } from '../sim/kernel/random.ts';
import type { World } from '../sim/world.ts';
import { type Certificate, curricula, type Domain } from './certificates.ts';
import { firstShortCut, stableSeconds, unmetIn } from './goals-in-copy.ts';
import type { Lesson } from './lesson.ts';
import { shuffle } from './shuffle.ts';

export interface ExamTask {
  readonly lesson: Lesson;
  readonly domain: Domain;
  /** Random seed of its cluster. */
  readonly seed: number;
}

export interface Grade {
  /** Share of the task that is done, 0…1. */
  readonly credit: number;
  /** Goals that are not met. */
  readonly unmet: readonly string[];
  /** A forbidden short cut was taken, which makes the task worthless. */
  readonly isShortCut: boolean;
}

const SECOND = 1_000_000;
/** Simulated time that the last change may take to have its effect. */
const PATIENCE_SECONDS = 300;
const LOOK_SECONDS = 5;

/** Chooses `count` different tasks in random order; the same seed always gives the same exam. */
export function composeExam(
  lessons: readonly Lesson[],
  certificate: Certificate,
  count: number,
  seed: number,
): ExamTask[] {
  const random = randomStream(seed, 'exam');
  const domains = curricula[certificate];
  const left = shuffle(
    lessons.filter(({ goals, mode }) => Object.keys(goals).length > 0 && mode !== 'worked'),
    random,
  );
  const tasks: ExamTask[] = [];
  // Each task goes to the domain that is furthest below its weight and still has lessons.
  while (tasks.length < count) {
    const choices = domains
      .map((domain) => ({
        domain,
        lesson: left.find((lesson) => isFor(lesson, certificate, domain)),
        lack: (domain.weight * (tasks.length + 1)) / 100 - tasks.filter((task) => task.domain === domain).length,
      }))
      .sort((a, b) => b.lack - a.lack);
    const chosen = choices.find(({ lesson }) => lesson !== undefined);
    if (chosen?.lesson === undefined) break;
    left.splice(left.indexOf(chosen.lesson), 1);
    tasks.push({ lesson: chosen.lesson, domain: chosen.domain, seed: nextInt(random, 1, 1_000_000) });
  }
  return shuffle(tasks, random);
}

function isFor({ certs }: Lesson, certificate: Certificate, { competences, words }: Domain): boolean {
  return certs.some((cert) => {
    const [name, word = ''] = cert.split('/');
    return name === certificate && (word in competences || words.includes(word));
  });
}

/** @returns the ids of the unmet goals; the world does not change */
export function unmetGoals(world: World, lesson: Lesson): Promise<string[]> {
  return allUnmetIn(createGateway(world.fork()), lesson);
}

async function allUnmetIn(copy: Gateway, lesson: Lesson): Promise<string[]> {
  const unmet = new Set<string>();
  for await (const id of unmetIn(copy, lesson)) unmet.add(id);
  return Object.keys(lesson.goals).filter((id) => unmet.has(id));
}

/**
 * Grades a task on a copy of its cluster, after the last change had time to take effect.
 * @param unmetAtStart  goals that were unmet when the task began; nobody gets credit for the others
 */
export async function grade(left: World, lesson: Lesson, unmetAtStart: readonly string[]): Promise<Grade> {
  const world = left.fork();
  const copy = createGateway(world);
  const end = world.now + PATIENCE_SECONDS * SECOND;
  let unmet = await allUnmetIn(copy, lesson);
  let since = world.now;
  while (world.now < end && (unmet.length > 0 || world.now - since < stableSeconds(lesson) * SECOND)) {
    world.advance(LOOK_SECONDS * SECOND);
    await nextTurn();
    unmet = await allUnmetIn(copy, lesson);
    if (unmet.length > 0) since = world.now;
  }
  const counted = new Set([...unmetAtStart, ...unmet]);
  const isShortCut = (await firstShortCut(world, lesson)) !== undefined;
  return { credit: isShortCut ? 0 : 1 - unmet.length / Math.max(1, counted.size), unmet, isShortCut };
}
