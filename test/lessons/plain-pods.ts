/** Pods whose container is in a given state, and a plain world with their logs and ports. */
import type { World } from '../../src/sim/cluster/world.ts';
import type { KubeObject } from '../../src/sim/k8s/api/types.ts';
import { isReady, podOf } from '../support/plain-objects.ts';
import { plainWorld } from '../support/plain-world.ts';

/** A pod on node-1 with the container `main`. Without a status of that container, it is Ready. */
export function pod(name: string, metadata: object = {}, container?: object, spec: object = {}): KubeObject {
  const containerStatuses = [{ name: 'main', ...(container ?? { ready: true, state: { running: {} } }) }];
  const phase = container && JSON.stringify(container).includes('waiting') ? 'Pending' : 'Running';
  return podOf(name, 'node-1', {
    metadata,
    spec: { restartPolicy: 'Always', containers: [{ name: 'main', image: 'nginx' }], ...spec },
    status: { phase, podIP: '10.244.1.2', ...isReady(container ? 'False' : 'True'), containerStatuses },
  });
}

export const waiting = (reason: string, message = '') => ({ state: { waiting: { reason, message } } });
export const CRASHED = { state: { terminated: { reason: 'Error', exitCode: 3 } } };
export const logOf = (name: string) => `/var/log/pods/default_${name}_uid/main/0.log`;

interface Around {
  /** The laptop's files, by their paths. */
  readonly files?: Record<string, string>;
  /** The last line of the log of each pod, by its name. */
  readonly logs?: Record<string, string>;
  /** The port on which each pod listens, by its name. */
  readonly ports?: Record<string, number>;
  readonly limits?: readonly object[];
}

/** Its time is 0. It has no getters, so a test can replace its members with `Object.assign`. */
export function worldWith(objects: readonly KubeObject[], around: Around = {}): World {
  const { files = {}, limits = [], logs = {}, ports = {} } = around;
  const { host, run, state, world } = plainWorld({ objects });
  for (const [path, content] of Object.entries(files)) host('laptop').files.set(path, { content });
  for (const [name, text] of Object.entries(logs)) host('node-1').logs.set(logOf(name), [{ text }]);
  for (const [name, port] of Object.entries(ports))
    run(`node-1/default/${name}/main`, {}, { ports: [`10.244.1.2:${port}`] });
  Object.assign(state, { now: 0, limits: new Map(limits.entries()) });
  return { ...world } as World;
}
