/** Who is meant to call whom. It follows from settings, and from real requests. */

import type { Entry } from '../../../../lessons/run/picture-entry.ts';
import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { Way } from '../../../../sim/cluster/observe/requests/ways.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { targetOf, textAt, textsAt, valuesAt } from '../../subject/objects.ts';
import { serviceNamed } from '../../subject/services.ts';
import { templateOf, workloadNamed } from '../../subject/workloads.ts';
import { boxOfSender, recentWays, samplesOf, targetsOfWay } from './requests.ts';
import { gatewaysOf, isRoute, routesIn, rulesOf, targetsOfUrl } from './routes.ts';
import { picks } from './services.ts';

const mostHosts = 24;
const longestText = 8_000;

/** A host in a URL, before a port, after curl or wget, or as the value of a setting that names one. */
const hostInText =
  /(?:\/\/|@|(?:curl|wget)(?: +-\S+)* +|(?:HOST|ADDR|SERVER|SERVICE|ENDPOINT|URL)\w*[=:] ?)(?!\w+:\/\/)([a-z\d][a-z\d.-]*)|\b([a-z][a-z\d.-]*):\d/gi;

const settingFields = [
  'spec.volumes.configMap.name',
  'spec.volumes.projected.sources.configMap.name',
  'spec.containers.envFrom.configMapRef.name',
  'spec.containers.env.valueFrom.configMapKeyRef.name',
];

/**
 * @returns the routes of a Gateway; the Services that a route leads to, which need not exist; or the other Services that a workload or a pod calls
 * or names in its settings
 */
export function calleesOf(world: World, target: string): string[] {
  if (target.startsWith('gateway/'))
    return routesIn(world)
      .filter((route) => gatewaysOf(route).includes(target))
      .map(targetOf);
  const object = objectNamed(world.kernel.state, target);
  if (object && isRoute(target)) return [...new Set(rulesOf(object).map(({ service }) => service))];
  const workload = workloadNamed(world, target);
  const pod = workload ? templateOf(workload) : object?.kind === 'Pod' ? object : undefined;
  if (!object || !pod) return [];
  const isOther = (callee: string) => {
    const service = serviceNamed(world, callee);
    return service !== undefined && !picks(service, pod.metadata?.labels);
  };
  const inSettings = hostsNamedBy(world, object, pod).flatMap((host) => targetsOfUrl(world, host, target).slice(0, 1));
  const called = samplesOf(recentWays(world).flatMap(withCalls))
    .filter((way) => way.from.pod?.namespace === object.metadata.namespace && boxOfSender(world, way) === target)
    .flatMap((way) => targetsOfWay(world, way).slice(0, 1));
  return [...new Set([...inSettings, ...called.sort()])].filter(isOther);
}

/** The URL in the variable that an entry `env/DEPLOYMENT/NAME` names, with the target of that Deployment. */
export function urlOfVariable(world: World, entry: Entry): Readonly<Record<'from' | 'url', string>> | undefined {
  if (entry.kind !== 'variable') return undefined;
  const workload = workloadNamed(world, `deployment/${entry.deployment}`);
  const found = valuesAt(workload && templateOf(workload), 'spec.containers.env').find(
    (each) => textAt(each, 'name') === entry.name,
  );
  return workload && found ? { from: targetOf(workload), url: textAt(found, 'value') } : undefined;
}

function withCalls(way: Way): Way[] {
  return [way, ...way.calls.flatMap(withCalls)];
}

/** In the variables, the command and the ConfigMaps of a pod or a template. */
function hostsNamedBy({ kernel }: World, { metadata }: KubeObject, pod: unknown): string[] {
  const maps = new Set(settingFields.flatMap((field) => textsAt(pod, field)));
  const dataOf = (map: string) => valuesAt(objectNamed(kernel.state, `configmap/${metadata.namespace}/${map}`), 'data');
  const texts = [
    ...valuesAt(pod, 'spec.containers.env').map((each) => `${textAt(each, 'name')}=${textAt(each, 'value')}`),
    [...textsAt(pod, 'spec.containers.command'), ...textsAt(pod, 'spec.containers.args')].join(' '),
    ...[...maps].flatMap((map) => Object.entries(dataOf(map)[0] ?? {}).map((pair) => pair.join('='))),
  ];
  const found = [...texts.join('\n').slice(0, longestText).matchAll(hostInText)];
  return [...new Set(found.map(([, one, other]) => one ?? other ?? ''))].slice(0, mostHosts);
}
