/** Compares a failing container's fields with what the cluster has, and says in plain words which value does not fit. */
import type { KubeObject } from '../../sim/k8s/api/types.ts';
import { list, objects, text } from '../../sim/lib/fields.ts';
import type { TrialSentence } from './words.ts';

export interface ContainerCause {
  /** Below the container: `readinessProbe.httpGet.port`. Absent if the event tells the field. */
  readonly field?: string;
  readonly sentence: TrialSentence;
}

/** @param open  the ports on which the pod listens */
export function probeCause(container: unknown, event: string, open: readonly string[]): ContainerCause | undefined {
  const probe = /^Unhealthy: (Readiness|Liveness|Startup)/.exec(event)?.[1]?.toLowerCase().concat('Probe');
  if (probe === undefined) return undefined;
  const path = text(container, probe, 'httpGet', 'path');
  if (event.endsWith('statuscode: 404'))
    return { field: `${probe}.httpGet.path`, sentence: (words) => words.probePath(path) };
  const port = /:(\d+): connect: connection refused/.exec(event)?.[1];
  if (port === undefined || open.length === 0 || open.includes(port)) return undefined;
  const field = `${probe}.${path === '' ? 'tcpSocket' : 'httpGet'}.port`;
  return { field, sentence: (words) => words.probePort(port, open.join(', ')) };
}

export function memoryCause(container: unknown): ContainerCause | undefined {
  const limit = text(container, 'resources', 'limits', 'memory');
  if (limit === '') return undefined;
  const sentence: TrialSentence = (words) => (/^\d{1,4}$/.test(limit) ? words.bytes(limit) : words.limit(limit));
  return { field: 'resources.limits.memory', sentence };
}

export function imageCause(container: unknown, event: string): ContainerCause | undefined {
  const isUnknown = /Failed to pull image.*(does not exist|not found)/.test(event);
  return isUnknown ? { sentence: (words) => words.noImage(text(container, 'image')) } : undefined;
}

/** @param own  the objects of the learner's files */
export function referenceCause(event: string, own: readonly KubeObject[]): ContainerCause | undefined {
  const missing = /(\w+) "[^"]*" not found/.exec(event)?.[1];
  const others = own.filter(({ kind }) => kind.toLowerCase() === missing);
  const names = others.map(({ metadata }) => metadata.name).join(', ');
  const [first] = others;
  return first && { sentence: (words) => words.ownNames(first.kind, names) };
}

/** No shell reads these values, so `$NAME` stays as it is. */
export function variableCause(container: unknown): ContainerCause | undefined {
  const args = list(container, 'args').map((value, index) => [`args[${index}]`, String(value)]);
  const hasShell = [...list(container, 'command'), ...list(container, 'args')].some((word) =>
    /^-\w*c$/.test(String(word)),
  );
  const values = objects(container, 'env').map((each, index) => [`env[${index}].value`, text(each, 'value')]);
  for (const [field = '', value = ''] of hasShell ? [] : [...values, ...args]) {
    const [typed, name] = /\$\{?([A-Z][A-Z\d_]{2,})\}?/.exec(value) ?? [];
    if (typed && name) return { field, sentence: (words) => words.variable(typed, `$(${name})`) };
  }
  return undefined;
}
