/** The healthy cluster of a system, described like that of a lesson so that it can come from a snapshot, and the log of its visitors. */

import type { World } from '../../sim/cluster/world.ts';
import type { LessonWorld } from '../lesson.ts';
import type { Journey, System } from './incident.ts';

const UNIT = 'visitors.service';

/** The journey that goes deepest without changing anything. */
export function mainJourney({ journeys }: System): Journey {
  return journeys.find(({ isOldData }) => isOldData) ?? journeys.findLast(({ send }) => send === '')!;
}

export function urlOf({ host }: System, { path }: Pick<Journey, 'path'>): string {
  return `http://${host}${path}`;
}

/** No manifest stays on the laptop or in an annotation, because applying it again would cure most causes unseen. */
export function healthyWorld(system: System): LessonWorld {
  const { namespace, host, roles, before, after } = system;
  const door = `kubectl -n ${roles['doorNamespace']?.[0]}`;
  const name = roles['door']?.[0];
  const setUp = [
    `${door} rollout status deployment ${name}`,
    'sleep 10',
    `echo "$(${door} get service ${name} -o jsonpath='{.status.loadBalancer.ingress[0].ip}') ${host}" >> /etc/hosts`,
    `kubectl create namespace ${namespace}`,
    `kubectl config set-context --current --namespace=${namespace}`,
    before,
    'kubectl create -f system.yaml',
    'kubectl rollout status deployment; kubectl rollout status statefulset',
    after,
    `rm system.yaml; mv ${UNIT} /etc/systemd/system`,
    `systemctl daemon-reload; systemctl enable --now ${UNIT}`,
    'sleep 10',
  ];
  return {
    cluster: system.cluster,
    seed: 1,
    manifests: [],
    files: { 'system.yaml': system.manifests, [UNIT]: visitorsUnit(system) },
    settleSeconds: 0,
    timeline: [{ atSeconds: 0, run: setUp.join('\n') }],
  };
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

/** The newest 2000 lines or so: `ok` or `failed` for each request. */
export function visitorsLog({ kernel }: World) {
  return kernel.state.hosts.get('laptop')?.logs.get(UNIT) ?? [];
}

export function requestsLost(world: World, afterUs: number): number {
  return visitorsLog(world).filter(({ at, text }) => at > afterUs && text.startsWith('failed')).length;
}
