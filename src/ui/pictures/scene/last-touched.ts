/** Which scene shows the user's last change. It is read from the cluster's log of inputs, so it also follows `undo`. */
import { isUndoable } from '../../../lessons/run/rewinds.ts';
import type { Input, World } from '../../../sim/cluster/world.ts';
import { isOfSystem } from '../subject/workloads.ts';
import type { ClusterSceneKind } from './scene.ts';

/** @returns undefined if the user has changed nothing that a scene shows */
export function lastTouchedIn({ inputs }: World): ClusterSceneKind | undefined {
  const last = inputs.findLast((logged) => !logged.refused && isUndoable(logged) && sceneOfInput(logged.input));
  return last && sceneOfInput(last.input);
}

function sceneOfInput(input: Input): ClusterSceneKind | undefined {
  if (input.type === 'request') return sceneOfRequest(input.body);
  if (input.type === 'fault' || input.type === 'signal') return 'machines';
  return 'host' in input && input.host !== 'laptop' ? 'machines' : undefined;
}

function sceneOfRequest(body: unknown): ClusterSceneKind | undefined {
  if (typeof body !== 'object' || body === null || !('method' in body)) return undefined;
  // The requests to etcd and to containerd have no path.
  if (!('path' in body)) return 'machines';
  const path = String(body.path);
  const namespace = /^\/api.*?\/namespaces\/([^/?]+)\//.exec(path)?.[1];
  // A drain cordons its node, and then evicts the pods.
  const isOfNode = /^\/api\/v1\/(nodes\b|namespaces\/[^/]+\/pods\/[^/]+\/eviction)/.test(path);
  return isOfNode || (namespace !== undefined && isOfSystem(namespace)) ? 'machines' : 'path';
}
