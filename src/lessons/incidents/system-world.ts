/** The healthy cluster of a system, described like that of a lesson so that it can come from a snapshot, and the log of its visitors. */

import { objectsOf } from '../../sim/cluster/observe/objects.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { Service } from '../../sim/k8s/api/types.ts';
import { emptyWorld, type Start, type TaskWorld } from '../format/task/task.ts';
import type { Journey, System } from './incident.ts';

const UNIT = 'visitors.service';

/** The journey that goes deepest without changing anything. */
export function mainJourney({ journeys }: System): Journey {
  return journeys.find(({ isOldData }) => isOldData) ?? journeys.findLast(({ send }) => send === '')!;
}

export function urlOf({ host }: System, { path }: Pick<Journey, 'path'>): string {
  return `http://${host}${path}`;
}

export function doorOf({ roles }: System): { readonly namespace: string; readonly name: string } {
  return { namespace: roles['doorNamespace']?.[0] ?? '', name: roles['door']?.[0] ?? '' };
}

export function doorService({ kernel }: World, system: System): Service | undefined {
  const { namespace, name } = doorOf(system);
  return (objectsOf(kernel.state, 'services', namespace) as Service[]).find(({ metadata }) => metadata.name === name);
}

/** By their namespaces. */
const DOOR_ADD_ONS = new Map([
  ['ingress-nginx', 'ingressNginx'],
  ['traefik', 'traefik'],
]);

/**
 * The script that sets it up, with the field of the system that each part is about. No manifest stays on the laptop or in an annotation, because
 * applying it again would cure most causes unseen.
 */
export function setUpOf(system: System): readonly { readonly field: string; readonly script: string }[] {
  const { cluster, namespace, host, before, after } = system;
  const part = (field: string, ...lines: string[]) => ({ field, script: lines.join('\n') });
  const { namespace: doorNamespace, name } = doorOf(system);
  const door = part(
    'roles.door',
    `kubectl -n ${doorNamespace} rollout status deployment ${name}`,
    'sleep 10',
    `echo "$(kubectl -n ${doorNamespace} get service ${name} -o jsonpath='{.status.loadBalancer.ingress[0].ip}') ${host}" >> /etc/hosts`,
  );
  const objects = [
    part(
      'namespace',
      `kubectl create namespace ${namespace}`,
      `kubectl config set-context --current --namespace=${namespace}`,
    ),
    part('before', before),
    part(
      'manifests',
      'kubectl create -f system.yaml',
      'kubectl rollout status deployment; kubectl rollout status statefulset',
    ),
  ];
  const addOn = DOOR_ADD_ONS.get(doorNamespace);
  return [
    // An add-on must run before the objects that it admits. Any other door may be one of them.
    ...(addOn !== undefined && cluster.includes(addOn) ? [door, ...objects] : [...objects, door]),
    part('after', after),
    part(
      'journeys',
      `rm system.yaml; mv ${UNIT} /etc/systemd/system`,
      `systemctl daemon-reload; systemctl enable --now ${UNIT}`,
      'sleep 10',
    ),
  ];
}

export function healthyWorld(system: System): TaskWorld {
  const setUp = setUpOf(system).map(({ script }) => script);
  return {
    ...emptyWorld(system.cluster, 1),
    files: { 'system.yaml': system.manifests, [UNIT]: visitorsUnit(system) },
    timeline: [{ atSeconds: 0, run: setUp.join('\n') }],
  };
}

/** The healthy system, and then these changes. */
export function startOf(system: System, changes: Start['changes'] = []): Start {
  return { id: system.id, world: healthyWorld(system), isWorldShared: true, changes };
}

function visitorsUnit(system: System): string {
  const { path, says } = mainJourney(system);
  return `[Unit]
Description=Stands in for the visitors of ${system.host}

[Service]
ExecStart=/usr/bin/visitors ${system.host} ${path} ${says}
Restart=always

[Install]
WantedBy=multi-user.target
`;
}

/** The newest 2000 lines or so: `ok shop.example/orders 12ms` or `failed …` for each request. */
export function visitorsLog({ kernel }: World) {
  return kernel.state.hosts.get('laptop')?.logs.get(UNIT) ?? [];
}

/** An answer that takes longer is slow. */
export const SLOW_MS = 1_000;

/** Reads a line of that log. Those of release 1.1.0 have no time. */
export function visitOf(line: string): 'ok' | 'slow' | 'failed' {
  if (line.startsWith('failed')) return 'failed';
  return Number(/ (\d+)ms$/.exec(line)?.[1] ?? 0) > SLOW_MS ? 'slow' : 'ok';
}

export function requestsLost(world: World, afterUs: number): number {
  return visitorsLog(world).filter(({ at, text }) => at > afterUs && visitOf(text) === 'failed').length;
}
