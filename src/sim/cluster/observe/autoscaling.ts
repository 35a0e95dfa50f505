/** What an autoscaler works with and the API does not store: the measurements of metrics-server, and the controller's past recommendations and samples. */
import { type Points, usageOf } from '../../addons/metrics-server/points.ts';
import { quantityMilliValue } from '../../k8s/api/quantity.ts';
import type { HorizontalPodAutoscaler, Pod } from '../../k8s/api/types.ts';
import { keyOf } from '../../k8s/client/informer.ts';
import { type AutoscalerHistory, scaleDownAtMs } from '../../k8s/controllers/workloads/autoscaler-limits.ts';
import { horizontalPodAutoscalerController } from '../../k8s/controllers/workloads/horizontal-pod-autoscaler.ts';
import type { KernelState } from '../../kernel/state.ts';
import { isRecord } from '../../lib/is-record.ts';
import { durationMs } from '../../lib/time/time.ts';
import { wallMs } from '../world.ts';
import { processesRunning } from './processes.ts';
import { settingAt, settingsOf } from './settings.ts';

export type { LoadSample } from '../../k8s/controllers/workloads/autoscaler-limits.ts';

/** @returns those of each metrics-server that runs */
export function measurementsOf(state: KernelState): Points[] {
  return processesRunning(state, 'metrics-server').flatMap(({ exitCode, memory }) =>
    exitCode === undefined ? [memory.points] : [],
  );
}

/** @returns what `kubectl top` prints, in millicores or thousandths of a byte; undefined until all its containers are measured */
export function measuredUseOf(points: Points, { metadata, spec }: Pod, resource: 'cpu' | 'memory'): number | undefined {
  let sum = 0;
  const sidecars = (spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always');
  for (const { name } of [...spec.containers, ...sidecars]) {
    const pair = points.get(`${metadata.namespace}/${metadata.name}/${name}`);
    const usage = pair && usageOf(pair)?.usage;
    if (!usage) return undefined;
    sum += quantityMilliValue(usage[resource]);
  }
  return sum;
}

/** @returns how long its stabilization window still keeps the present pods; undefined if its last recommendation was not fewer */
export function scaleDownWaitMs(state: KernelState, hpa: HorizontalPodAutoscaler): number | undefined {
  const kept = historyOf(state, hpa);
  if (!kept) return undefined;
  const flag = settingAt(settingsOf(kept.process) ?? {}, '--horizontal-pod-autoscaler-downscale-stabilization');
  const atMs = scaleDownAtMs(hpa, kept.history, durationMs(flag ?? '') ?? 0);
  return atMs === undefined ? undefined : Math.max(0, atMs - wallMs(state, kept.process.host));
}

/** @returns what the controller has measured lately, and the time on its clock. A controller that restarts begins without samples */
export function loadSamplesOf(state: KernelState, hpa: HorizontalPodAutoscaler) {
  const kept = historyOf(state, hpa);
  return { samples: kept?.history.samples ?? [], nowMs: kept ? wallMs(state, kept.process.host) : 0 };
}

function historyOf(state: KernelState, hpa: HorizontalPodAutoscaler) {
  for (const process of processesRunning(state, 'kube-controller-manager')) {
    const own = process.exitCode === undefined && process.memory.own.get(horizontalPodAutoscalerController.name);
    const history: unknown = own instanceof Map ? own.get(keyOf(hpa)) : undefined;
    if (isHistory(history)) return { history, process };
  }
  return undefined;
}

function isHistory(value: unknown): value is AutoscalerHistory {
  return isRecord(value) && Array.isArray(value['wishes']);
}
