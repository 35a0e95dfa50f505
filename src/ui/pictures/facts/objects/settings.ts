/** The values of a ConfigMap and the keys of a Secret, and the copies of them that pods hold. */
import {
  type HeldValue,
  liveContainersOf,
  valuesHeldBy,
  valuesOfSetting,
} from '../../../../sim/cluster/observe/pod-contents.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';
import { targetOf, textAt } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { type Detail, type State, type Thing, unrevealed, warning, working } from '../thing.ts';
import { endOfPath, excerptOf, firstRows, publicExcerptOf, shortValueOf } from './excerpt.ts';
import { usersOf } from './references.ts';
import { isBuilding, neutral } from './status.ts';
import { type ObjectWords, objectWordsIn } from './words.ts';

/** Looking for old values reads the containers of each pod. */
const mostChecked = 12;

export function contentOfSetting(subject: Subject, setting: KubeObject): Pick<Thing, 'details'> & State {
  const { language, world } = subject;
  const words = objectWordsIn[language];
  const target = targetOf(setting);
  const rows = [...valuesOfSetting(setting)].map(
    ([key, value]): Detail => ({
      kind: 'value',
      name: excerptOf(key),
      value: setting.kind === 'ConfigMap' ? shortValueOf(world, value, words) : '',
      isMasked: setting.kind !== 'ConfigMap',
    }),
  );
  const details = firstRows(rows, words);
  const users = usersOf(world, target);
  const held = users.slice(0, mostChecked).flatMap((pod) => valuesHeldByPod(world, pod));
  const copies = stateOfCopies(
    held.filter(({ source }) => source === target),
    words,
  );
  if (copies.health === 'warning') return { ...warning(words.outdated), details };
  // A certificate is read by a controller, and no pod need name it.
  const isForPods = (!subject.focus || isBuilding(subject)) && /^(Opaque)?$/.test(textAt(setting, 'type'));
  return { ...neutral(users.length === 0 && isForPods ? words.notUsed : ''), details };
}

export function valuesHeldByPod({ kernel: { state } }: World, pod: Pod): HeldValue[] {
  return liveContainersOf(state, pod).flatMap((container) => valuesHeldBy(state, container));
}

/** A mounted file follows its source within about a minute. Any other old copy stays until its container starts again. */
export function stateOfCopies(held: readonly HeldValue[], words: ObjectWords): State {
  const old = held.filter(({ isCurrent }) => !isCurrent);
  if (old.length === 0) return unrevealed;
  return old.every(({ form }) => form === 'file') ? working(words.notUpdated) : warning(words.old);
}

/** The old values come first. */
export function valueDetailsOf(subject: Subject, pod: Pod): Detail[] {
  const words = objectWordsIn[subject.language];
  const held = valuesHeldByPod(subject.world, pod).toSorted((a, b) => Number(a.isCurrent) - Number(b.isCurrent));
  // A whole file that is up to date has nothing to show in one row.
  const isTelling = ({ form, isCurrent, value = '' }: HeldValue) =>
    form === 'variable' || !isCurrent || excerptOf(value) === value.trim();
  const rows = held.filter(isTelling).map((each): Detail => {
    const { form, isCurrent, isOrphan, name, value } = each;
    const row = {
      kind: 'value',
      name: endOfPath(name),
      value: shortValueOf(subject.world, value ?? '', words),
      isMasked: value === undefined,
    } as const;
    if (isCurrent) return value === undefined ? { ...row, word: words.current } : row;
    if (isOrphan && form !== 'file') return { ...row, word: words.copied };
    const word = form === 'file' ? words.notUpdated : words.oldCopy;
    return { ...row, word, health: stateOfCopies([each], words).health };
  });
  const isFirst = (row: Detail, index: number) =>
    rows.findIndex(({ name, value }) => name === row.name && value === row.value) === index;
  return firstRows([...askedVariablesOf(subject, pod), ...rows.filter(isFirst)], words);
}

/** The entry `env/board/MENU_URL` asks for a variable that is written in the pod itself. */
function askedVariablesOf({ entries, world }: Subject, { metadata, spec }: Pod): Detail[] {
  return entries.flatMap((entry): Detail[] => {
    if (entry.kind !== 'variable' || !metadata.name.startsWith(`${entry.deployment}-`)) return [];
    const variable = spec.containers.flatMap(({ env = [] }) => env).find(({ name }) => name === entry.name);
    return variable?.value === undefined
      ? []
      : [{ kind: 'value', name: variable.name, value: publicExcerptOf(world, variable.value) }];
  });
}
