/** Follows one task of a run: what the learner has lost, which solution still works, and how far `undo` must go back. */
import { isOnMachine, isSamePlace, laptopPlace } from '../../../shell/laptop/terminals/place.ts';
import { isCacheWrite, isChange, type World } from '../../../sim/cluster/world.ts';
import { hasGoals, type LessonTask, stepsBetween, tasksOf } from '../../format/lesson/tasks.ts';
import type { Fix } from '../../format/task/task.ts';
import { commandsEqualTo } from '../../texts/same-command.ts';
import { isSlowly } from '../../texts/slowly.ts';
import type { LessonPlay } from '../lesson-play.ts';
import { copyAt } from '../rewinds.ts';
import { unsolved } from '../run-state.ts';
import {
  commandsAt,
  movesShell,
  opensEditor,
  requiredCommandsAt,
  shellMovesUpTo,
  textCommandsAt,
} from '../script/demonstration.ts';
import { inventoryOf } from '../short-cuts/inventory.ts';
import { damageIn, unownedObjects } from './damage.ts';
import { fitAfterCleanUp, fitSolution } from './fit-solution.ts';
import { type Loss, LossFinder } from './loss-finder.ts';
import type { OpenTask } from './try-fix.ts';

/** A command that `undo` takes back, and the moment before it. */
export interface UndoPoint {
  readonly line: string;
  readonly atUs: number;
  readonly inputs: number;
}

export type WayBack = UndoPoint | 'restart';

export interface Setback extends Loss {
  readonly wayBack: WayBack;
}

export interface FittedSolution {
  readonly lines: Fix;
  /** Where the lines work; undefined if they work now. */
  readonly wayBack?: WayBack;
}

/** Files, keys and rows are no API objects, so only the command shows that some may be gone. */
const ERASING = /(^|[\s'";])(rm|del|drop|truncate|shred|flushall|flushdb|delete from|-delete)(\s|['"]|$)/i;
/** Each moment costs a replay and a trial. */
const MOST_MOMENTS = 3;

export class Setbacks {
  /** Number of the cluster's inputs when the task began. */
  readonly firstInput: number;
  readonly finder: LossFinder;
  readonly #run: LessonPlay;
  readonly #task: LessonTask & OpenTask;
  readonly #objects: ReturnType<typeof unownedObjects>;

  /** Call it when the task begins. */
  constructor(run: LessonPlay, task: LessonTask) {
    const { lesson } = run;
    const { world } = run.prepared;
    const start = { atUs: world.now, inputs: world.inputCount };
    const leadIn = leadInOf(run, task);
    const shellMoves = [...shellMovesUpTo(lesson, task.step), ...leadIn.filter(movesShell)];
    this.firstInput = start.inputs;
    this.#run = run;
    this.#task = { ...task, shellMoves, inventory: run.keep().inventory ?? inventoryOf(world.kernel.state) };
    this.#objects = unownedObjects(world);
    this.finder = new LossFinder(this.#task, {
      objects: this.#objects,
      leadIn: leadIn.filter((line) => !movesShell(line)),
      world: run.copyOfStart ?? (async () => copyAt(world, start)),
    });
  }

  /**
   * @param points  newest first
   * @param known   the last result, unless the learner has gone back to before it
   */
  async find(points: readonly UndoPoint[], known: Setback | undefined): Promise<Setback | undefined> {
    const scripted = [...this.#textCommands(), ...this.#task.solutions.flat()];
    const recent = points.filter(({ inputs }) => inputs >= this.firstInput);
    const own = recent.filter(({ line }) => commandsEqualTo(line, scripted).length === 0);
    if (own.length === 0 && recent.length > 0) return undefined;
    const erasing = own.find((point) => point === (known?.wayBack ?? recent[0]) && ERASING.test(point.line));
    if (!erasing && damageIn(this.#run.prepared.world, this.#objects, this.#task).length === 0) return undefined;
    const world = this.#run.prepared.world.fork();
    const loss = await this.finder.lostObject(world);
    if (!loss) return erasing && this.#erasedBy(erasing, world);
    if (known) return { ...loss, wayBack: known.wayBack };
    for (const point of recent)
      if (!(await this.finder.lostObject(copyAt(world, point))))
        return own.includes(point) ? { ...loss, wayBack: point } : undefined;
    return { ...loss, wayBack: 'restart' };
  }

  /** True if the learner has only followed the lesson. `verify` has proved the solution for that. */
  isOnScript(points: readonly UndoPoint[]): boolean {
    const { lesson, prepared } = this.#run;
    const earlier = tasksOf(lesson).flatMap(({ solutions, step }) => (step < this.#task.step ? solutions.flat() : []));
    const scripted = (inputs: number) => [...this.#textCommands(), ...(inputs < this.firstInput ? earlier : [])];
    if (this.#run.copyOfStart || this.#skipped().length > 0 || this.#wayHome().length > 0) return false;
    // The learner's own kubectl changes the cluster without a command here.
    if (points.length === 0)
      return !prepared.world.inputsSince(this.firstInput).some(({ input }) => isChange(input) && !isCacheWrite(input));
    return points.every(({ inputs, line }) => scripted(inputs).includes(line) && !opensEditor(line));
  }

  /** Tries the solution now, then before each of the last changes, then before the task's first change. */
  async fit(points: readonly UndoPoint[], setback: Setback | undefined): Promise<FittedSolution> {
    const world = this.#run.prepared.world.fork();
    const [skipped, wayHome] = [this.#skipped(), this.#wayHome()];
    const fitIn = async (copy: World) => {
      const done = points.filter(({ inputs }) => inputs < copy.inputCount).map(({ line }) => line);
      return fitSolution(copy, this.#task, { done, skipped, patienceSeconds: await this.finder.patienceIn(copy) });
    };
    const here = setback ? undefined : ((await fitIn(world)) ?? (await this.#fitAfterCleanUp(world)));
    if (here) return { lines: [...wayHome, ...here] };
    const latest = setback && setback.wayBack !== 'restart' ? setback.wayBack.inputs : world.inputCount;
    const earlier = points.filter(({ inputs }) => inputs <= latest);
    const first = earlier.filter(({ inputs }) => inputs >= this.firstInput).slice(-1);
    for (const wayBack of new Set([...earlier.slice(0, MOST_MOMENTS), ...first])) {
      const lines = await fitIn(copyAt(world, wayBack));
      if (lines) return { lines: [...wayHome, ...lines], wayBack };
    }
    const [lines = []] = this.#task.solutions;
    if (this.#run.copyOfStart) return { lines, wayBack: 'restart' };
    // A solution that fails even before the learner's first change would also fail after a restart.
    return first[0] && first[0] === points.at(-1) && skipped.length === 0 ? { lines } : { lines, wayBack: 'restart' };
  }

  /** Only for work that `undo` does not reach. */
  async #fitAfterCleanUp(world: World): Promise<Fix | undefined> {
    const start = await this.#run.copyOfStart?.();
    return start && fitAfterCleanUp(world, start, this.#task, await this.finder.patienceIn(world));
  }

  /** Data is lost if the solution worked before this command, and does not work now. */
  async #erasedBy(point: UndoPoint, world: World): Promise<Setback | undefined> {
    const failure = await this.finder.failureIn(world);
    if (!failure || (await this.finder.failureIn(copyAt(world, point)))) return undefined;
    return { how: 'erased', name: point.line, goal: failure.unmet, wayBack: point };
  }

  #textCommands(): string[] {
    const { lesson } = this.#run;
    return stepsBetween(-1, this.#task.step + 1).flatMap((step) => textCommandsAt(lesson, step, 'en'));
  }

  /** The commands of the texts and of the unsolved tasks that this task builds on, and that have not run. */
  #skipped(): string[] {
    const { lesson, state } = this.#run;
    const { needsEarlierSteps, step } = this.#task;
    const earlier = lesson.steps.slice(0, needsEarlierSteps ? step : 0).flatMap((each, index) => {
      const isSolved = hasGoals(each) && unsolved(each.goals, state).length === 0;
      return isSolved ? [] : commandsAt(lesson, index, 'en');
    });
    const own = leadInOf(this.#run, this.#task);
    return [...earlier, ...own].filter((line) => !isSlowly(line) && !this.#run.hasRun(line));
  }

  /** A solution names its files from the laptop's home directory. */
  #wayHome(): string[] {
    const place = this.#run.prepared.shell.place();
    const isAway = isOnMachine(place, 'laptop') && !isSamePlace(place, laptopPlace);
    return isAway && this.#task.shellMoves.length === 0 ? ['cd'] : [];
  }
}

/** The commands of the task's own text that its solution builds on. */
function leadInOf({ lesson }: LessonPlay, { solutions, step }: LessonTask): string[] {
  return requiredCommandsAt(lesson, step, 'en').filter((line) => !solutions[0]?.includes(line));
}
