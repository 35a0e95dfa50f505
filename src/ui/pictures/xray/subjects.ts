/** Lists the ids of everything that the X-ray can open: parts (`cp-1/etcd`) and objects (`node/node-1`, `pod/default/web-…`). */

import { lastChangeOf } from '../../../sim/cluster/observe/changes.ts';
import { objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { allKinds } from '../../../sim/k8s/api/kinds.ts';
import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { createClusterReader } from '../../cluster/cluster-view.ts';
import { subjectId } from '../subject/objects.ts';

/** Not listed, because there are many and they are shown with the object they refer to. */
const unlisted = /^(events|leases)$/;

const remember = memoizeLast<readonly string[]>();

/** @param like  an id, to list only subjects of the same kind */
export function subjectsOf(world: World, like?: string): readonly string[] {
  const { state } = world.kernel;
  return remember([state, lastChangeOf(state), like], () => findSubjects(world, like));
}

function findSubjects(world: World, like: string | undefined): string[] {
  const { state } = world.kernel;
  const kindName = like?.slice(0, like.indexOf('/'));
  const kind = allKinds.find(({ singular, stored }) => stored && singular === kindName);
  if (kind) return objectsOf(state, kind.plural).map((object) => subjectId(kind, object));
  const parts = createClusterReader(() => world)().nodes.flatMap((node) => node.parts.map(({ id }) => id));
  if (like !== undefined) return parts;
  const kinds = allKinds.filter(({ stored, plural }) => stored && !unlisted.test(plural));
  return [...parts, ...kinds.flatMap((each) => objectsOf(state, each.plural).map((object) => subjectId(each, object)))];
}
