/** A namespace that stands for its pods, so that one can compare what runs in it with what an overlay builds. */
import { isTrue, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import { baseName } from '../../../../sim/lib/paths.ts';
import { all } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { isRecent, oldestFirst } from '../ages.ts';
import { type Detail, good, type Thing, warning, working } from '../thing.ts';
import { excerptOf } from './excerpt.ts';
import { objectWordsIn } from './words.ts';

/** Its state counts the pods that are Ready, and its detail is the image of the newest pod. */
export function withRunningPods({ language, world }: Subject, namespace: Thing): Thing {
  const words = objectWordsIn[language];
  const pods = all(world, 'Pod', partsOfTarget(namespace.key).name)
    .filter(({ metadata, status }) => !metadata.deletionTimestamp && status?.phase !== 'Succeeded')
    .sort(oldestFirst);
  const image = pods.at(-1)?.spec.containers[0]?.image;
  if (image === undefined) return namespace;
  const details: Detail[] = [{ kind: 'field', name: 'image', value: excerptOf(baseName(image)) }];
  const unready = pods.filter((pod) => !isTrue(pod, 'Ready'));
  if (unready.length === 0) return { ...namespace, ...good(words.readyPods(pods.length)), details };
  const isStarting = unready.every(({ metadata }) => isRecent(world, metadata.creationTimestamp));
  const word = words.readyOf(pods.length - unready.length, pods.length);
  return { ...namespace, ...(isStarting ? working : warning)(word), details };
}
