/** Questions about single components of the control plane, which only their own code can answer. */

import { violations } from '../../k8s/api/pods/pod-security-checks.ts';
import type { Pod, PolicyRule } from '../../k8s/api/types.ts';
import { ruleAllows } from '../../k8s/apiserver/authorize/rbac.ts';
import type { Attributes } from '../../k8s/apiserver/memory.ts';
import { attributesOf } from '../../k8s/apiserver/request.ts';
import { hasUnsyncedInformer } from '../../k8s/apiserver/store/unreadable.ts';
import { controllers } from '../../k8s/controllers/controllers.ts';
import { enabledControllers } from '../../k8s/controllers/manager/controller-names.ts';
import type { KernelState, Process } from '../../kernel/state.ts';
import { text } from '../../lib/fields.ts';
import { memoryOf, runs } from './processes.ts';

/** The names of the controllers that run by default, but that a controller manager's `--controllers` leaves out. */
export function switchedOffControllers(process: Process): string[] {
  const flags = memoryOf(process, 'kube-controller-manager')?.flags;
  if (flags === undefined) return [];
  const enabled = enabledControllers(flags);
  return controllers.filter((each) => each.onlyWhenNamed !== true && !enabled.includes(each)).map(({ name }) => name);
}

/** Whether it is an API server that is not ready because it cannot list a resource. */
export function hasUnsyncedCache(process: Process): boolean {
  return runs(process, 'kube-apiserver') && hasUnsyncedInformer(process.memory);
}

/** Whether one of a role's rules allows a request. Without a name, that is for a whole resource. */
export function rulesAllow(
  rules: readonly PolicyRule[],
  request: Pick<Attributes, 'verb' | 'group' | 'resource' | 'subresource' | 'namespace' | 'name'>,
): boolean {
  const user = { name: '', groups: [], uid: '', extra: {} };
  return rules.some((rule) => ruleAllows(rule, { ...request, user, version: '', path: '', fields: [] }));
}

/** Whether Pod Security admits a pod, or a template, at the level `baseline`. */
export function isBaseline({ metadata, spec }: Pod): boolean {
  const pod = { annotations: metadata?.annotations ?? {}, spec };
  return violations(pod, { level: 'baseline', version: 'latest' }).length === 0;
}

/** Whether a copy of this program has a watch on an API server, and neither of the two is frozen. */
export function hasWatch({ calls, processes }: KernelState, program: string): boolean {
  return [...processes.values()].some((server) => {
    const watchers =
      server.exitCode === undefined && !server.paused ? memoryOf(server, 'kube-apiserver')?.watchers : undefined;
    const callers = Array.from(watchers?.values() ?? [], ({ call }) => calls.get(call)?.caller);
    return callers.some((caller) => caller?.program === program && !caller.paused);
  });
}

/** The verb by which RBAC judges an HTTP request; empty if it is none. */
export function verbOfRequest(request: unknown): string {
  const method = (['GET', 'POST', 'PUT', 'PATCH', 'DELETE'] as const).find((each) => each === text(request, 'method'));
  const watch = text(request, 'query', 'watch');
  return method ? attributesOf({ method, path: text(request, 'path'), query: watch === '' ? {} : { watch } }).verb : '';
}
