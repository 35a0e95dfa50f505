/** The judge works from the laptop, which belongs to the learner. Visitors and the team would not see what is changed there. */

import type { Files } from '../../../platform/files.ts';
import { nextTurn } from '../../../platform/next-turn.ts';
import { fileOn, pathsOn } from '../../../sim/cluster/observe/machines.ts';
import { objectNamed, objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { KernelState, World } from '../../../sim/cluster/world.ts';
import { list, text } from '../../../sim/lib/fields.ts';
import { hostsEntry } from '../../../sim/lib/network/resolver.ts';
import { setUp } from '../../start/set-up.ts';
import { unseenCopyOf } from '../../start/unseen.ts';
import type { Draft, System } from '../incident.ts';
import { doorOf, startOf } from '../system-world.ts';

const LAPTOP = 'laptop';
const HOSTS = '/etc/hosts';
const KUBECONFIG = '/root/.kube/config';
const PROGRAMS = ['/usr/local/bin', '/usr/bin', '/bin'];
/** A backstory that names one of these may break the laptop on purpose, and its repair is then judged as it is. */
const ABOUT_LAPTOP = /\/etc\/hosts|\.kube\/|kubectl.* config |\.bashrc|\/usr\/local\/bin/;
/** A learner comes at least this long after the system's namespace was created. */
const BACKSTORY_MS = 120_000;

const healthyStates = new WeakMap<System, KernelState>();

/** Copying takes long, so it gets a task of its own. */
export async function copyOf(world: World): Promise<World> {
  const copy = unseenCopyOf(world);
  await nextTurn();
  return copy;
}

/** A copy in which the laptop has the names, the kubeconfig and the programs of the healthy system. */
export async function neutralCopyOf(
  world: World,
  { system, changes }: Draft,
  files: Files | undefined,
): Promise<World> {
  const copy = await copyOf(world);
  const paths = editedPaths(copy.kernel.state, system);
  if (paths.length === 0 || changes.some(({ script }) => ABOUT_LAPTOP.test(script))) return copy;
  const healthy = await healthyState(system, files);
  for (const path of paths) {
    const content = fileOn(healthy, LAPTOP, path);
    if (content === fileOn(copy.kernel.state, LAPTOP, path)) continue;
    const file = { host: LAPTOP, path };
    copy.inject(content === undefined ? { type: 'remove-file', ...file } : { type: 'write-file', ...file, content });
  }
  return copy;
}

/** The healthy system takes a second to load, so it is compared only with files that may have changed. */
function editedPaths(state: KernelState, system: System): string[] {
  const files = state.hosts.get(LAPTOP)?.files;
  const createdMs = Date.parse(objectNamed(state, `namespace/${system.namespace}`)?.metadata.creationTimestamp ?? '');
  const isNew = (path: string) => (files?.get(path)?.modifiedMs ?? 0) > createdMs + BACKSTORY_MS;
  const programs = PROGRAMS.flatMap((directory) => pathsOn(state, LAPTOP, directory));
  return [
    ...[KUBECONFIG, '/root/.bashrc', ...programs].filter(isNew),
    ...[KUBECONFIG, HOSTS].filter((path) => !files?.has(path)),
    ...(isNew(HOSTS) && !leadsToDoor(state, system) ? [HOSTS] : []),
  ];
}

/** The line in /etc/hosts stands for the site's DNS record, which may follow the door to a new address. */
function leadsToDoor(state: KernelState, system: System): boolean {
  const address = hostsEntry((path) => fileOn(state, LAPTOP, path), system.host);
  return objectsOf(state, 'services', doorOf(system).namespace).some((service) =>
    list(service, 'status', 'loadBalancer', 'ingress').some((each) => text(each, 'ip') === address),
  );
}

async function healthyState(system: System, files: Files | undefined): Promise<KernelState> {
  const state = healthyStates.get(system) ?? (await setUp(startOf(system), files)).world.kernel.state;
  healthyStates.set(system, state);
  return state;
}
