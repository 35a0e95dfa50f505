/** Chooses the tasks of a practice exam, and their weights, by the curriculum of a certificate. */
import { nextInt, randomStream } from '../../sim/kernel/random.ts';
import { PROVED_SEEDS } from '../format/lesson/seeds.ts';
import { shuffle } from '../format/task/shuffle.ts';
import { type Certificate, curricula, type Domain, domainOf } from './certificates.ts';
import type { ExamTask, TaskTemplate } from './task.ts';

export interface ChosenTask {
  readonly task: ExamTask;
  readonly domain: Domain;
  /** Random seed of its values and its cluster. */
  readonly seed: number;
  /** Its share of the exam in whole per cent; all add up to 100. */
  readonly weight: number;
}

/**
 * Chooses up to `count` different tasks in random order; the same seed always gives the same exam.
 * @param onlyDomain  the first word of the domain of a drill
 */
export function composeExam(
  templates: readonly TaskTemplate[],
  certificate: Certificate,
  count: number,
  seed: number,
  onlyDomain?: string,
): ChosenTask[] {
  const random = randomStream(seed, 'exam');
  const shuffled = shuffle(templates, random);
  const groups = curricula[certificate].map((domain, index) => {
    const isAsked = onlyDomain === undefined || onlyDomain === domain.words[0];
    const own = shuffled.filter(({ certs }) => isAsked && domainOf(certs, certificate)?.order === index);
    return { domain, templates: interleaved(own, certificate), size: 0 };
  });
  // Each task goes to the domain that is furthest below its weight and still has tasks.
  for (let number = 1; number <= count; number++) {
    const lack = ({ domain, size }: (typeof groups)[number]) => (domain.weight * number) / 100 - size;
    const [group] = groups.filter(({ templates, size }) => size < templates.length).sort((a, b) => lack(b) - lack(a));
    if (group) group.size++;
  }
  const used = groups.filter(({ size }) => size > 0);
  const shares = apportion(
    100,
    used.map(({ domain }) => domain.weight),
  );
  const chosen = used.flatMap(({ domain, templates, size }, group) => {
    const drawn = templates.slice(0, size).map((template) => {
      const own = 1 + nextInt(random, 0, PROVED_SEEDS);
      return { task: template.draw(own, seed), domain, seed: own };
    });
    const weights = apportion(
      shares[group] ?? 0,
      drawn.map(({ task }) => task.weight),
    );
    return drawn.map((each, index) => ({ ...each, weight: weights[index] ?? 0 }));
  });
  return shuffle(chosen, random);
}

/** Orders tasks so that no competence comes twice before all others have come once. */
function interleaved(templates: readonly TaskTemplate[], certificate: Certificate): TaskTemplate[] {
  const competences = templates.map(({ certs }) => certs.find((cert) => cert.startsWith(`${certificate}/`)));
  const turnOf = (index: number) => competences.slice(0, index).filter((each) => each === competences[index]).length;
  return templates
    .map((template, index) => ({ template, turn: turnOf(index) }))
    .sort((a, b) => a.turn - b.turn)
    .map(({ template }) => template);
}

/** Splits a whole number in proportion to these sizes; the largest remainders are rounded up. */
function apportion(total: number, sizes: readonly number[]): number[] {
  const sum = (numbers: readonly number[]) => numbers.reduce((all, each) => all + each, 0);
  const exact = sizes.map((size) => (total * size) / sum(sizes));
  const roundedUp = exact
    .map((share, index) => ({ remainder: share % 1, index }))
    .sort((a, b) => b.remainder - a.remainder)
    .slice(0, total - sum(exact.map(Math.floor)));
  return exact.map((share, at) => Math.floor(share) + Number(roundedUp.some(({ index }) => index === at)));
}
