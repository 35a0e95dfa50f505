/**
 * Decides whether the learner has destroyed something that a task needs. No task lists such things. An object has to stay if every solution
 * keeps it, and if the solved task or the solution fails without it. All this is tried in copies, and only once an object is damaged.
 */
import { isTrue } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import type { Fix } from '../../format/task/task.ts';
import { kindAndName } from '../../goals/cluster-view.ts';
import { runIn } from '../../start/unseen.ts';
import { targetOf } from '../short-cuts/inventory.ts';
import { type Damage, damageIn, haveSameContent, isUnchanged, successorIn } from './damage.ts';
import { type FixResult, type OpenTask, PATIENCE_SECONDS, tryFix } from './try-fix.ts';

export interface Loss {
  /** `missing`: the solution reads or changes the object, so a new one may do as well. `erased`: data that is no API object. */
  readonly how: 'changed' | 'deleted' | 'erased' | 'missing';
  /** The object, such as `pod/web`; for erased data, the command. */
  readonly name: string;
  /** Undefined if no goal notices the loss. */
  readonly goal: string | undefined;
}

interface TaskStart {
  readonly objects: readonly KubeObject[];
  /** The commands of the task's own text that its solutions build on. */
  readonly leadIn: Fix;
  readonly world: () => Promise<World>;
}

/** Time for an object to come back by itself. */
const RETURN_SECONDS = 15;
/** One command may delete hundreds of objects, and each costs a copy. */
const MOST_TRIED = 8;

export class LossFinder {
  readonly #task: OpenTask;
  readonly #start: TaskStart;
  readonly #solved = new Map<Fix, Promise<FixResult>>();
  readonly #without = new Map<KubeObject, Pick<FixResult, 'isSolved' | 'unmet'>>();
  readonly #missed = new Map<KubeObject, Loss | undefined>();

  constructor(task: OpenTask, start: TaskStart) {
    this.#task = task;
    this.#start = start;
  }

  /** @param world  must not change meanwhile */
  async lostObject(world: World): Promise<Loss | undefined> {
    let tried = 0;
    for (const damage of damageIn(world, this.#start.objects, this.#task)) {
      const solved = await this.#solvedBy();
      if (!solved.isSolved || !this.#keeps(solved.world, damage)) continue;
      if (++tried > MOST_TRIED) break;
      const loss = await this.#lossBy(damage, solved.world, world);
      if (loss && (await this.#isKeptByAll(damage))) return loss;
    }
    return undefined;
  }

  /** @returns the result of the first solution in this world, if neither a solution nor waiting solves the task */
  async failureIn(world: World): Promise<FixResult | undefined> {
    const patienceSeconds = await this.patienceIn(world);
    let first: FixResult | undefined;
    for (const fix of [...this.#task.solutions.map((each) => this.#withLeadIn(each)), []]) {
      const result = await tryFix(world, this.#task, fix, fix.length > 0 ? patienceSeconds : RETURN_SECONDS);
      if (result.isSolved) return undefined;
      first ??= result;
    }
    return first;
  }

  /** How long the solution may need in this world. Back-offs grow while the learner thinks. */
  async patienceIn(world: World): Promise<number> {
    const solved = await this.#solvedBy();
    const laterSeconds = Math.max(0, world.now - solved.world.now) / SECOND;
    return Math.min(PATIENCE_SECONDS, 2 * (solved.waitedSeconds + RETURN_SECONDS) + laterSeconds);
  }

  async #lossBy({ how, object }: Damage, solved: World, world: World): Promise<Loss | undefined> {
    const without = await this.#solvedWithout(object, solved);
    if (without.isSolved) return how === 'deleted' ? this.#missedBySolution(object) : undefined;
    const name = kindAndName(object);
    const isUntouched = isUnchanged(object, successorIn(solved, object) ?? object);
    const mayBeNew = !isUntouched && this.#task.shortCuts?.recreate !== 'refuse';
    if (how === 'deleted') return { how: mayBeNew ? 'missing' : how, name, goal: without.unmet };
    const failure = mayBeNew ? undefined : await this.failureIn(world);
    return failure && { how: how === 'changed' ? how : 'deleted', name, goal: failure.unmet };
  }

  /** The solved task can do without an object that is needed on the way, such as a Secret that holds the answer. */
  async #missedBySolution(object: KubeObject): Promise<Loss | undefined> {
    const fix = this.#withLeadIn(this.#task.solutions[0] ?? []);
    const isNamed = fix.some((line) => line.split(/[^\w.-]+/).includes(object.metadata.name));
    if (!isNamed || this.#missed.has(object)) return this.#missed.get(object);
    const start = await this.#start.world();
    await runIn(start, removalOf(object));
    const result = await tryFix(start, this.#task, fix, await this.patienceIn(start));
    const failuresIn = ({ typed }: FixResult) => typed.filter(({ exitCode }) => exitCode !== 0).length;
    const isMissed = !result.isSolved || failuresIn(result) > failuresIn(await this.#solvedBy());
    this.#missed.set(object, isMissed ? { how: 'missing', name: kindAndName(object), goal: result.unmet } : undefined);
    return this.#missed.get(object);
  }

  /** False if the damage may be a step towards this solved cluster. */
  #keeps(solved: World, { how, object }: Damage): boolean {
    const after = successorIn(solved, object);
    if (after === undefined || after.metadata.uid !== object.metadata.uid) return false;
    if (how === 'changed') return isUnchanged(object, after);
    // To delete a pod, a ConfigMap or a Role and create it again is a usual way to repair it.
    const isRepaired = !haveSameContent(object, after) || isTrue(object, 'Ready') !== isTrue(after, 'Ready');
    const { inventory, shortCuts } = this.#task;
    return !isRepaired || (Object.hasOwn(inventory.lasting, targetOf(object)) && shortCuts?.recreate !== 'right');
  }

  async #isKeptByAll(damage: Damage): Promise<boolean> {
    for (const solution of this.#task.solutions) {
      const { isSolved, world } = await this.#solvedBy(solution);
      if (isSolved && !this.#keeps(world, damage)) return false;
    }
    return true;
  }

  #solvedBy(solution = this.#task.solutions[0] ?? []): Promise<FixResult> {
    const result =
      this.#solved.get(solution) ??
      this.#start.world().then((start) => tryFix(start, this.#task, this.#withLeadIn(solution), PATIENCE_SECONDS));
    this.#solved.set(solution, result);
    return result;
  }

  #withLeadIn(solution: Fix): Fix {
    return [...this.#start.leadIn.filter((line) => !solution.includes(line)), ...solution];
  }

  async #solvedWithout(object: KubeObject, solved: World) {
    const { isSolved, unmet } =
      this.#without.get(object) ??
      (await tryFix(solved, { ...this.#task, shellMoves: [] }, [removalOf(object)], RETURN_SECONDS));
    this.#without.set(object, { isSolved, unmet });
    return { isSolved, unmet };
  }
}

function removalOf(object: KubeObject): string {
  return `kubectl delete ${kindAndName(object)} -n ${object.metadata.namespace ?? 'default'} --now --timeout=10s`;
}
