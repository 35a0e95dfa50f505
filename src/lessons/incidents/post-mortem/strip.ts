/** The visitors' strip of a whole incident: one row of signs, and below it the learner's changes and the return of the service. */
import type { Language } from '../../../sim/lib/language.ts';
import { STRIP_SIGNS, stripBlock, type Visit } from '../../texts/strip-block.ts';
import type { Course, Period, Trail } from '../trail.ts';
import { postMortemWords } from './words.ts';

/** A strip of this length fits beside the scene of a wide screen. */
const CELLS = 44;
const WORST_FIRST: readonly Visit[] = ['failed', 'slow', 'ok'];
/** A screen reader hears this many periods. */
const MAX_SPOKEN = 6;

/**
 * Divides the time into cells of equal length. Each shows the worst request that was under way or due in it.
 * @param visits  oldest first, each with the time of its end
 * @returns       neighbouring cells that are alike as one period; without `visit` where the log no longer reaches
 */
export function periodsOf(visits: readonly { at: number; visit: Visit }[], fromUs: number, toUs: number): Period[] {
  const cellUs = (toUs - fromUs) / CELLS;
  const periods: Period[] = [];
  for (let cell = 0; cell < CELLS; cell++) {
    const [startUs, endUs] = [fromUs + cell * cellUs, fromUs + (cell + 1) * cellUs];
    const own = visits.filter(
      ({ at }, index) => (at > startUs || index === visits.length - 1) && (visits[index - 1]?.at ?? at) < endUs,
    );
    const visit = WORST_FIRST.find((worst) => own.some((each) => each.visit === worst));
    const last = periods.at(-1);
    if (last && last.visit === visit) periods[periods.length - 1] = { visit, cells: last.cells + 1 };
    else periods.push({ visit, cells: 1 });
  }
  return periods;
}

/** @param atUs  when the service came back. @returns Markdown */
export function stripOf({ beganAtUs }: Trail, atUs: number, course: Course, language: Language): string {
  const words = postMortemWords[language].strip;
  const cellUs = Math.max(1, course.untilUs - beganAtUs) / CELLS;
  const cellOf = (us: number) => Math.min(CELLS - 1, Math.max(0, Math.floor((us - beganAtUs) / cellUs)));
  const marks = Array.from({ length: CELLS }, () => ' ');
  const changed = course.changesAtUs.map(cellOf);
  for (const cell of changed) marks[cell] = STRIP_SIGNS.change;
  // The change that brought the service back stays visible.
  marks[cellOf(atUs) + Number(changed.includes(cellOf(atUs)))] = STRIP_SIGNS.back;
  let cells = 0;
  const spoken = course.periods.map(({ visit, cells: own }) => {
    cells += own;
    return words.until(visit, minutesOf(cells * cellUs));
  });
  const rows = [
    course.periods.map(({ visit, cells: own }) => STRIP_SIGNS[visit ?? 'unknown'].repeat(own)).join(''),
    marks.join('').trimEnd(),
    words.legend(STRIP_SIGNS),
  ];
  const times = [...new Set(course.changesAtUs.map((us) => minutesOf(us - beganAtUs)))];
  const told = spoken.length > MAX_SPOKEN ? [...spoken.slice(0, 2), words.mixed, ...spoken.slice(-2)] : spoken;
  return stripBlock(rows, words.spoken(told.join(', '), times.slice(-MAX_SPOKEN).join(', ')));
}

/** `4:07` */
export function minutesOf(us: number): string {
  const seconds = Math.max(0, Math.floor(us / 1_000_000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
