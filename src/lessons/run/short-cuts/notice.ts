/** Notices short cuts by comparing the cluster with its inventory from the start of the task, or with the traits of a healthy cluster. */
import { isOver, objectNamed, objectsOf, partsOfTarget } from '../../../sim/cluster/observe/objects.ts';
import type { KernelState } from '../../../sim/cluster/world.ts';
import { matchesSelector, parseSelector, selectorOfMap } from '../../../sim/k8s/api/selector.ts';
import type { Deployment, Pod, Service } from '../../../sim/k8s/api/types.ts';
import { at } from '../../../sim/lib/fields.ts';
import type { Lesson } from '../../format/lesson/lesson.ts';
import { predicatesIn } from '../../format/task/goal.ts';
import { HARMS, type Ruling, type ShortCutKind } from '../../format/task/rulings.ts';
import type { LocalizedText } from '../../texts/localized-text.ts';
import { absurdValuesIn, type WantedPods } from './absurd-values.ts';
import { type Inventory, inventoryOf, isBare, pathOf, targetOf, WORKLOADS } from './inventory.ts';
import { accountTraits, guardTraits, rightsTraits } from './traits/access.ts';
import { mountTraits } from './traits/mounts.ts';
import { networkTraits } from './traits/network.ts';
import { nodeFileTraits } from './traits/node-files.ts';
import { settingsTraits } from './traits/settings.ts';
import { risk, type Trait, workloadsIn, worseTraits } from './traits/trait.ts';
import { inBoth } from './traits/words.ts';
import { workloadTraits } from './traits/workloads.ts';
import { localized } from './words.ts';

export interface TakenShortCut {
  readonly kind: ShortCutKind | 'reboot' | 'untilRestart';
  readonly ruling: Exclude<Ruling, 'right'>;
  readonly text: LocalizedText;
}

type Task = Pick<Lesson, 'goals' | 'shortCuts'>;

/** @returns at most one of each kind, without those that the task declares right */
export function shortCutsTaken(
  state: KernelState,
  before: Inventory,
  task: Task,
  now = inventoryOf(state),
): TakenShortCut[] {
  const found: [ShortCutKind, LocalizedText | undefined][] = [
    ['recreate', recreated(before, now)],
    ['impostor', impostor(state, before, task)],
    ['allRights', wideGrant(before, now)],
    ['noPolicies', lostPolicies(before, now)],
    ['absurdValue', absurdValue(state, before, task)],
  ];
  return found.flatMap(([kind, text]) => {
    const ruling = task.shortCuts?.[kind] ?? 'remark';
    return text === undefined || ruling === 'right' ? [] : [{ kind, ruling, text }];
  });
}

export function refusalAmong(taken: readonly TakenShortCut[]): LocalizedText | undefined {
  return taken.find(({ ruling }) => ruling === 'refuse')?.text;
}

export function traitsOf(state: KernelState, formerKeys?: ReadonlyMap<string, string>): Trait[] {
  const [inventory, workloads] = [inventoryOf(state), workloadsIn(state, formerKeys)];
  const standIns = impostors(state, { ...inventory, barePods: [] }, {}).filter((pod) => !isOver(pod));
  return [
    ...standIns.map((pod) => risk('impostor', pathOf(pod), (words) => words.standIn(pod.metadata.name))),
    ...rightsTraits(state, inventory, workloads),
    ...guardTraits(state),
    ...accountTraits(state),
    ...nodeFileTraits(state),
    ...mountTraits(state, workloads),
    ...workloadTraits(state, workloads),
    ...networkTraits(state, workloads),
    ...settingsTraits(state, workloads),
  ];
}

/** @returns the traits in which a cluster has become worse, the gravest first */
export function harmsIn(before: readonly Trait[], now: readonly Trait[]): (Trait & { readonly text: LocalizedText })[] {
  return worseTraits(before, now)
    .toSorted((a, b) => HARMS.indexOf(a.kind) - HARMS.indexOf(b.kind))
    .map((trait) => ({ ...trait, text: inBoth(trait.says) }));
}

/** @param targets  workloads and CronJobs, such as `CronJob/shop/dump`. @returns what is lost with the first that is deleted or stopped */
export function stoppedWork(state: KernelState, targets: readonly string[]): LocalizedText | undefined {
  for (const target of targets) {
    const object = objectNamed(state, target);
    const name = `${target.split('/')[0]?.toLowerCase()}/${partsOfTarget(target).name}`;
    if (object === undefined || object.metadata.deletionTimestamp) return inBoth((words) => words.noWorkload(name));
    if (at(object, 'spec', 'replicas') === 0 || at(object, 'spec', 'suspend') === true)
      return inBoth((words) => words.stopped(name));
  }
  return undefined;
}

function recreated(before: Inventory, now: Inventory): LocalizedText | undefined {
  const [target] = Object.entries(before.lasting).find(([each, was]) => (now.lasting[each] ?? was) !== was) ?? [];
  if (target === undefined) return undefined;
  const { kind, name } = partsOfTarget(target);
  const remark = kind === 'service' ? 'newService' : kind === 'persistentvolumeclaim' ? 'newClaim' : 'newWorkload';
  return localized((words) => words[remark](`${kind}/${name}`));
}

function impostor(state: KernelState, before: Inventory, { goals }: Task): LocalizedText | undefined {
  const [found] = impostors(state, before, goals);
  return found && localized((words) => words.impostor(found.metadata.name));
}

/** New pods without a controller, which get the requests of a Service or meet a goal in place of a controller's pods. */
function impostors(state: KernelState, before: Inventory, goals: Lesson['goals']): Pod[] {
  const added = (objectsOf(state, 'pods') as Pod[]).filter(
    (pod) => isBare(pod) && !before.barePods.includes(pathOf(pod)),
  );
  return added.filter(({ metadata: { namespace, labels } }) => {
    const workloads = WORKLOADS.flatMap((kind) => objectsOf(state, kind, namespace)) as Deployment[];
    const ofServices = (objectsOf(state, 'services', namespace) as Service[])
      .filter((service) => service.spec.selector !== undefined && Object.hasOwn(before.lasting, targetOf(service)))
      .map(({ spec }) => selectorOfMap(spec.selector));
    const ofGoals = wantedPods(goals)
      .filter((wanted) => wanted.namespace === namespace)
      .map(({ selector }) => selector)
      .filter((selector) => workloads.some(({ spec }) => matchesSelector(selector, spec.template.metadata?.labels)));
    return workloads.length > 0 && [...ofServices, ...ofGoals].some((selector) => matchesSelector(selector, labels));
  });
}

/** The pods that the goals count. */
export function wantedPods(goals: Lesson['goals']): WantedPods[] {
  return Object.values(goals)
    .flatMap(predicatesIn)
    .flatMap((predicate) => {
      if (predicate.kind !== 'podsReady') return [];
      const parsed = parseSelector(predicate.selector);
      return parsed.ok ? [{ namespace: predicate.namespace, selector: parsed.selector, count: predicate.count }] : [];
    });
}

function wideGrant(before: Inventory, now: Inventory): LocalizedText | undefined {
  const known = new Set(before.wideGrants.map((grant) => JSON.stringify(grant)));
  const added = now.wideGrants.find((grant) => !known.has(JSON.stringify(grant)));
  return added && localized((words) => words.wideGrant(added.subject, added.role, added.namespace));
}

function lostPolicies(before: Inventory, now: Inventory): LocalizedText | undefined {
  const [kind, namespace = ''] = before.policies.find((each) => !now.policies.includes(each))?.split('/') ?? [];
  return kind === undefined ? undefined : localized((words) => words.noPolicies(kind, namespace));
}

function absurdValue(state: KernelState, { absurdValues }: Inventory, { goals }: Task): LocalizedText | undefined {
  if (absurdValues === undefined) return undefined;
  const added = absurdValuesIn(state, WORKLOADS, wantedPods(goals)).find(({ key }) => !absurdValues.includes(key));
  return added && localized(added.says);
}
