/**
 * `kubectl scale` and `kubectl autoscale`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/scale, pkg/scale, pkg/cmd/autoscale
 */

import { integer, text, withField } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { parseQuantity } from '../../api/quantity.ts';
import { apiVersionOf, builtinResource, pathOf } from '../discovery.ts';
import { KubectlError, throwAll } from '../errors.ts';
import { deadlineAfter, waitFor } from '../read/waiting.ts';
import { collect, queryOf, type ResourceInfo, select } from '../resources.ts';
import type { Session } from '../session.ts';
import { FILE_FLAGS, PRINT_FLAGS, type Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';
import {
  dryRunOf,
  patchObject,
  recordCause,
  resultPrinter,
  withCause,
  withLastAppliedOfGenerated,
  writeQuery,
} from './changes.ts';

function* scale(session: Session): Task<undefined> {
  const { flags } = session;
  if (!flags.changed('replicas')) throw new KubectlError('required flag(s) "replicas" not set');
  const replicas = flags.number('replicas');
  if (replicas < 0)
    throw new KubectlError('The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0');
  const current = flags.number('current-replicas');
  if (current < -1) throw new KubectlError('The --current-replicas must specify an integer of -1 or greater');
  const print = yield* resultPrinter(session);
  const { infos, errors } = yield* select(session, queryOf(session, flags.args));
  const failures = [...errors];
  if (infos.length > 1 && flags.text('resource-version') !== '') {
    throw new KubectlError('cannot use --resource-version with multiple resources');
  }
  for (const info of infos) {
    yield* collect(failures, function* () {
      if (dryRunOf(session) !== 'client') yield* scaleOne(session, info, replicas, current);
      yield* recordCause(session, info.resource, info);
      // In other groups, the number of replicas may be in any field.
      const isKnown = info.resource.group === 'apps' || info.resource.group === '';
      print(isKnown ? withField(info.object, ['spec', 'replicas'], replicas) : info.object, 'scaled', info.resource);
    });
  }
  throwAll(failures);
  if (infos.length === 0) throw new KubectlError('no objects passed to scale');
  return undefined;
}

function* scaleOne(session: Session, info: ResourceInfo, replicas: number, current: number): Task<void> {
  const version = session.flags.text('resource-version');
  const query = writeQuery(session);
  if (current === -1 && version === '') {
    yield* patchObject(session, info.resource, info, {
      kind: 'merge',
      body: { spec: { replicas } },
      query,
      subresource: 'scale',
    });
  } else {
    const found = yield* session.get(info.resource, info.namespace, info.name, 'scale');
    const now = integer(found, 'spec', 'replicas');
    if (current !== -1 && now !== current) throw new KubectlError(`Expected replicas to be ${current}, was ${now}`);
    const actual = text(found, 'metadata', 'resourceVersion');
    if (version !== '' && actual !== version)
      throw new KubectlError(`Expected resource version to be ${version}, was ${actual}`);
    const body = { ...found, spec: { replicas } };
    yield* session.object({
      method: 'PUT',
      path: pathOf(info.resource, info.namespace, info.name, 'scale'),
      query,
      body,
    });
  }
  const timeoutMs = session.flags.durationMs('timeout');
  if (timeoutMs === 0 || dryRunOf(session) !== 'none') return;
  const deadlineMs = deadlineAfter(session, timeoutMs);
  const result = yield* waitFor(session, { ...info, deadlineMs }, (object) => {
    const seen = integer(object, 'status', 'observedGeneration') >= integer(object, 'metadata', 'generation');
    return seen && integer(object, 'status', 'replicas') === replicas ? 'done' : 'keep waiting';
  });
  if (result === 'timeout') throw new KubectlError(`timed out waiting for "${info.name}" to be synced`);
}

function* autoscale(session: Session): Task<undefined> {
  const { flags } = session;
  if (!flags.changed('max')) throw new KubectlError('required flag(s) "max" not set');
  const max = flags.number('max');
  const min = flags.number('min');
  if (max < 1) throw new KubectlError(`--max=MAXPODS is required and must be at least 1, max: ${max}`);
  if (max < min)
    throw new KubectlError(`--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${max}, min: ${min}`);
  if (flags.number('cpu-percent') > 0 && flags.text('cpu') !== '') {
    throw new KubectlError('--cpu-percent and --cpu are mutually exclusive');
  }
  const metrics = metricsOf(session);
  const print = yield* resultPrinter(session);
  const { infos, errors } = yield* select(session, { ...queryOf(session, flags.args), latest: true });
  const failures = [...errors];
  for (const info of infos) {
    yield* collect(failures, function* () {
      const { group, version, kind, name } = info.resource;
      if (!info.resource.subresources.includes('scale')) {
        const resource = `${group}/${version}, Resource=${name}`;
        throw new KubectlError(
          `cannot autoscale a ${kind}: could not find scale subresource for ${resource} in discovery information`,
        );
      }
      const object = withCause(session, autoscalerOf(session, info, metrics));
      if (dryRunOf(session) === 'client') print(object, 'created');
      else print(yield* createAutoscaler(session, info, object), 'autoscaled');
    });
  }
  throwAll(failures);
  return undefined;
}

/** If the server rejects autoscaling/v2, kubectl tries autoscaling/v1, which supports only a CPU target. */
function* createAutoscaler(session: Session, info: ResourceInfo, object: JsonObject): Task<JsonObject> {
  const { flags } = session;
  const path = pathOf(builtinResource(object), info.namespace);
  const body = flags.is('save-config') ? withLastAppliedOfGenerated(object) : object;
  try {
    return yield* session.object({ method: 'POST', path, query: writeQuery(session), body });
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    if (flags.text('cpu') === '') {
      throw new KubectlError(
        'failed to create autoscaling/v2 HPA and the configuration is incompatible with autoscaling/v1: empty input',
      );
    }
    throw error;
  }
}

function metricsOf({ flags }: Session): JsonObject[] {
  const metrics: JsonObject[] = [];
  const percent = flags.number('cpu-percent');
  if (flags.changed('cpu-percent') && percent >= 0)
    metrics.push(metric('cpu', { type: 'Utilization', averageUtilization: percent }));
  for (const name of ['cpu', 'memory']) {
    const written = flags.text(name);
    if (written === '') continue;
    if (written.endsWith('%')) {
      const digits = written.slice(0, -1);
      if (!/^\+?\d+$/.test(digits) || Number(digits) >= 2 ** 31)
        throw new KubectlError(`invalid percentage value: ${digits}`);
      metrics.push(metric(name, { type: 'Utilization', averageUtilization: Number(digits) }));
      continue;
    }
    const quantity = /^[\d.]+$/.test(written) ? `${Number(written)}${name === 'cpu' ? 'm' : 'Mi'}` : written;
    if (!parseQuantity(quantity).ok) throw new KubectlError(`invalid resource ${name} value: ${written}`);
    metrics.push(metric(name, { type: 'AverageValue', averageValue: quantity }));
  }
  return metrics;
}

function metric(name: string, target: JsonObject): JsonObject {
  return { type: 'Resource', resource: { name, target } };
}

function autoscalerOf(
  { flags, explicitNamespace, namespace }: Session,
  info: ResourceInfo,
  metrics: readonly JsonObject[],
): JsonObject {
  const min = flags.number('min');
  return {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: flags.text('name') || info.name, ...(explicitNamespace && { namespace }) },
    spec: {
      scaleTargetRef: { kind: info.resource.kind, name: info.name, apiVersion: apiVersionOf(info.resource) },
      ...(min > 0 ? { minReplicas: min } : {}),
      maxReplicas: flags.number('max'),
      metrics,
    },
    status: { currentMetrics: null, desiredReplicas: 0 },
  };
}

export const autoscaleCommand: Subcommand = {
  name: 'autoscale',
  short: 'Auto-scale a deployment, replica set, stateful set, or replication controller',
  usage:
    'kubectl autoscale (-f FILENAME | TYPE NAME | TYPE/NAME) [--min=MINPODS] --max=MAXPODS [--cpu=CPU] [--memory=MEMORY] [options]',
  examples: [
    [
      'Run 2 to 6 pods, aiming at 70% of the CPU that they request',
      'kubectl autoscale deployment web --min=2 --max=6 --cpu=70%',
    ],
    ['Aim at an amount of memory per pod', 'kubectl autoscale deployment web --max=4 --memory=300Mi'],
    [
      'Print the HorizontalPodAutoscaler, to add its behavior field',
      'kubectl autoscale deployment web --name=web-cpu --max=4 --cpu=50% --dry-run=client -o yaml',
    ],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...FILE_FLAGS,
    "cpu=''",
    "dry-run='none'",
    "field-manager='kubectl-autoscale'",
    'max=-1',
    "memory=''",
    'min=-1',
    "name=''",
    'save-config=false',
    '!cpu-percent=-1',
    '!record=false',
  ],
  flagHelp: {
    cpu: 'Target for CPU: a percentage of the request or a quantity.',
    max: 'Upper bound of the number of pods. Required.',
    memory: 'Target for memory: a percentage of the request or a quantity.',
    min: 'Lower bound of the number of pods.',
  },
  completes: 'resource',
  run: autoscale,
};

export const scaleCommand: Subcommand = {
  name: 'scale',
  short: 'Set a new size for a deployment, replica set, or replication controller',
  usage:
    'kubectl scale [--resource-version=version] [--current-replicas=count] --replicas=COUNT (-f FILENAME | TYPE NAME) [options]',
  examples: [
    ['Run four pods', 'kubectl scale deployment web --replicas=4'],
    ['Stop all pods, but only if replicas is now 1', 'kubectl scale deployment web --current-replicas=1 --replicas=0'],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...FILE_FLAGS,
    'all=false',
    'current-replicas=-1',
    "dry-run='none'",
    'replicas=0',
    "resource-version=''",
    "l selector=''",
    'timeout=0s',
    '!record=false',
  ],
  flagHelp: { 'current-replicas': 'Scale only when the resource has this many replicas now.' },
  completes: 'resource',
  run: scale,
};
