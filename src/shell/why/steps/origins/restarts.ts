/** Many changes also restart something. This tells which do, and makes that restart alone in a copy of the world. */

import type { Input, LoggedInput, World } from '../../../../sim/cluster/world.ts';
import { deepEqual } from '../../../../sim/k8s/api/equal.ts';
import { isRecord } from '../../../../sim/lib/is-record.ts';
import { storedVersions } from '../../changes/changed-fields.ts';
import { apiRequestOf, isCreation, restartPatch } from '../../changes/changes.ts';
import type { Investigation } from '../../core/finding.ts';

const ROLLED_OUT = new Set(['deployments', 'statefulsets', 'daemonsets']);
const COMPONENT_MANIFEST = /^\/etc\/kubernetes\/manifests\/(etcd|kube-[a-z-]+)\.yaml$/;

/** The inputs that restart something in this world. */
export type Restart = (copy: World) => readonly Input[];

/**
 * `rollout restart` for a change of a pod template, and a signal for an edit of a component's manifest. A unit needs none: the
 * `systemctl restart` after an edit is an input of its own, which stays in every history.
 * @returns undefined if the input restarts nothing
 */
export function restartBy(context: Investigation, index: number): Restart | undefined {
  const { input } = context.inputs[index]!;
  if (input.type === 'request') return rolloutBy(context, index, input);
  const edit = editedFileOf(input);
  const component = COMPONENT_MANIFEST.exec(edit?.path ?? '')?.[1];
  if (component === undefined) return undefined;
  return (copy) =>
    [...copy.kernel.state.processes.values()]
      .filter(({ host, program, exitCode }) => host === edit?.host && program === component && exitCode === undefined)
      .map(({ id }) => ({ type: 'signal', process: id, signal: 'SIGTERM' }));
}

function editedFileOf(input: Input): { readonly host: string; readonly path: string } | undefined {
  if (input.type === 'fault') return input.fault.kind === 'edit-file' ? input.fault : undefined;
  if (input.type === 'rename-file') return { host: input.host, path: input.to };
  return input.type === 'write-file' ? input : undefined;
}

function rolloutBy(
  context: Investigation,
  index: number,
  input: Extract<Input, { type: 'request' }>,
): Restart | undefined {
  const api = apiRequestOf(input);
  if (api === undefined || !ROLLED_OUT.has(api.resource) || api.subresource !== '') return undefined;
  if (api.request.method === 'DELETE' || isCreation(context.inputs, index)) return undefined;
  const [before, after] = storedVersions(context, index, api) ?? [undefined, api.request.body];
  const isNewTemplate = Array.isArray(after)
    ? after.some((operation) => isRecord(operation) && String(operation['path']).startsWith('/spec/template'))
    : !deepEqual(templateOf(before), templateOf(after));
  if (!isNewTemplate) return undefined;
  const patch = {
    method: 'PATCH',
    contentType: 'application/merge-patch+json',
    query: {},
    body: restartPatch(String(index)),
  };
  return () => [{ ...input, body: { ...api.request, ...patch } }];
}

function templateOf(workload: unknown): unknown {
  return isRecord(workload) && isRecord(workload['spec']) ? workload['spec']['template'] : undefined;
}

/** A reboot or a killed process, which is a plain restart itself. */
export function isRestart(inputs: readonly LoggedInput[], index: number): boolean {
  const { input } = inputs[index]!;
  if (input.type !== 'fault') return input.type === 'signal' && input.signal !== 'SIGSTOP';
  if (input.fault.kind !== 'power') return input.fault.kind === 'kill';
  return inputs.slice(index).some((later) => deepEqual(later.input, { ...input, heal: true }));
}
