/** Commands that take the learner's work back where `undo` cannot, as after an exam. They are only candidates: try them in a copy. */

import { quote } from '../../../shell/laptop/text/bash-text.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { REVISION } from '../../../sim/k8s/api/deployment-annotations.ts';
import { LAST_APPLIED } from '../../../sim/k8s/api/managed-fields/apply.ts';
import { createMergePatch } from '../../../sim/k8s/api/patch/patch.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { text } from '../../../sim/lib/fields.ts';
import type { Fix } from '../../format/task/task.ts';
import { isCordoned, viewOf } from '../../goals/cluster-view.ts';
import { successorIn, unownedObjects } from './damage.ts';

/** A longer patch hides the solution on a small screen, so a restart is better. */
const LONGEST_PATCH = 200;

/** Removes the objects and Helm releases that were created since the start. */
export function removalsSince(start: World, world: World): Fix {
  const isInOldNamespace = ({ metadata: { namespace } }: KubeObject) =>
    !namespace || viewOf(start).named(`namespace/${namespace}`) !== undefined;
  return unownedObjects(world)
    .filter((object) => object.kind !== 'Node' && !successorIn(start, object) && isInOldNamespace(object))
    .flatMap((object) => {
      const { labels, namespace } = object.metadata;
      if (text(object, 'type') === 'helm.sh/release.v1')
        return labels?.['version'] === '1' ? `helm -n ${namespace} uninstall ${labels['name']}` : [];
      return isOfHelm(object) ? [] : kubectl('delete', object);
    });
}

/** Gives changed objects their content from the start. A solution may read a value that the learner has replaced. */
export function reversalsSince(start: World, world: World): Fix {
  return unownedObjects(start).flatMap((before) => {
    const now = successorIn(world, before);
    if (!now || isOfHelm(now)) return [];
    if (now.kind === 'Node' && isCordoned(now) && !isCordoned(before)) return [`kubectl uncordon ${now.metadata.name}`];
    const revision = revisionOfStart(before, start, world);
    if (revision !== undefined && revision !== revisionOf(now))
      return [`${kubectl('rollout undo', now)} --to-revision=${revision}`];
    const patch = JSON.stringify(createMergePatch(contentOf(now), contentOf(before)) ?? {});
    return patch === '{}' || patch.length > LONGEST_PATCH
      ? []
      : [`${kubectl('patch', now)} --type=merge -p ${quote(patch)}`];
  });
}

/** A rollback gives a revision a new number, so it is found by its ReplicaSet. */
function revisionOfStart(deployment: KubeObject, start: World, world: World): string | undefined {
  const { namespace, uid } = deployment.metadata;
  const replicaSet = viewOf(start)
    .all('replicasets', namespace)
    .find((each) => each.metadata.ownerReferences?.[0]?.uid === uid && revisionOf(each) === revisionOf(deployment));
  return revisionOf(replicaSet && successorIn(world, replicaSet));
}

function revisionOf(object: KubeObject | undefined): string | undefined {
  return object?.metadata.annotations?.[REVISION];
}

function contentOf(object: KubeObject) {
  const { annotations = {}, labels = {} } = object.metadata;
  const own = Object.entries(annotations).filter(([key]) => key !== REVISION && key !== LAST_APPLIED);
  return { ...object, status: {}, metadata: { labels, annotations: Object.fromEntries(own) } };
}

function isOfHelm({ metadata: { annotations, labels } }: KubeObject): boolean {
  return annotations?.['meta.helm.sh/release-name'] !== undefined || labels?.['owner'] === 'helm';
}

function kubectl(verb: string, { kind, metadata: { name, namespace } }: KubeObject): string {
  return `kubectl ${namespace ? `-n ${namespace} ` : ''}${verb} ${kind.toLowerCase()} ${quote(name)}`;
}
