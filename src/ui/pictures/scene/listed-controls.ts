/** The controls that a lesson lists: which of a thing's own are among them, and its labelled buttons. */

import { commandForPod, type ListedControl } from '../../../lessons/format/lesson/controls.ts';
import { spelledOut } from '../../../lessons/run/moments/target.ts';
import { objectNamed } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { asVerb, type PictureControl, type Press } from '../controls/control.ts';
import type { Thing } from '../facts/thing.ts';
import { podSuffixOf } from '../subject/pods.ts';
import type { Subject } from '../subject/subject.ts';
import { matchesPattern, partsOfEntry, topOwnerOf } from '../subject/workloads.ts';

/** A workload's own controls include those of its pods. */
export function isListed({ at }: PictureControl, listed: readonly ListedControl[], world: World): boolean {
  const key = at.includes('/') ? at : `node/default/${at}`;
  const owner = topOwnerOf(world, key);
  return listed.some((each) => !each.button && (names(each.at, key, world) || names(each.at, owner, world)));
}

/** A pod that is gone or being deleted has none. */
export function buttonsOn(thing: Thing, listed: readonly ListedControl[], { language, world }: Subject): Press[] {
  const { key, kind, name, shape } = thing;
  const pod = shape === 'pod' ? objectNamed(world.kernel.state, key)?.metadata : undefined;
  if (shape === 'pod' && (!pod || pod.deletionTimestamp !== undefined)) return [];
  const [at, label] = [shape === 'node' ? name : key, `${kind} ${pod?.name ?? name}`.trim()];
  return listed.flatMap(({ at: entry, button }): Press[] => {
    if (!button || !names(entry, key, world)) return [];
    const line = key.startsWith('pod/') ? commandForPod(button.run, partsOfEntry(key).name) : button.run;
    const text = button.label[language];
    // Away from its thing, a single word could be read as a state, and the button of a pattern must say which pod it means.
    const isNamed = entry.startsWith('pods/') || !text.includes(' ');
    const verb = asVerb(isNamed ? `${text} ${pod ? podSuffixOf(pod.name) : name}` : text);
    return [{ kind: 'send', at, name: text, label, verb, line, ...(pod && { pod: name }) }];
  });
}

function names(entry: string, key: string, world: World): boolean {
  if (!entry.startsWith('pods/')) return entry === key || spelledOut(entry) === key;
  const { namespace, name: pattern } = partsOfEntry(entry);
  const pod = key.startsWith(`pod/${namespace}/`) ? objectNamed(world.kernel.state, key)?.metadata : undefined;
  return pod !== undefined && matchesPattern(pattern, pod.name, pod.labels);
}
