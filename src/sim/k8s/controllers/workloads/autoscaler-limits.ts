/**
 * Turns the replica count that the metrics ask for into the one the HPA sets: stabilization window, scaling policies, min and max.
 * @source pkg/controller/podautoscaler/horizontal.go normalizeDesiredReplicas…
 */
import type { HorizontalPodAutoscaler, ScalingRules } from '../../api/types.ts';

/** Past recommendations and scaling events of one HorizontalPodAutoscaler, kept between syncs. */
export interface AutoscalerHistory {
  readonly wishes: { readonly replicas: number; readonly atMs: number }[];
  /** Positive: replicas added. */
  readonly changes: { readonly replicas: number; readonly atMs: number }[];
  /** The real controller keeps no such record, and no decision reads it. The scene draws it. Older saved states lack it. */
  samples?: LoadSample[];
}

/** What one sync has found, before it scales. */
export interface LoadSample {
  /** As a multiple of the target. */
  readonly load: number;
  readonly replicas: number;
  readonly atMs: number;
}

export interface NewCondition {
  readonly type: string;
  readonly status: 'True' | 'False';
  readonly reason: string;
  readonly message: string;
}

export interface Limited {
  readonly replicas: number;
  readonly newConditions: readonly NewCondition[];
}

const HOUR_MS = 3_600_000;
const SAMPLED_MS = 600_000;

export function limitReplicas(
  { spec }: HorizontalPodAutoscaler,
  current: number,
  wanted: number,
  history: AutoscalerHistory,
  stabilizationMs: number,
  nowMs: number,
): Limited {
  const { behavior } = spec;
  const upMs = windowOf(behavior?.scaleUp, 0);
  const downMs = windowOf(behavior?.scaleDown, stabilizationMs);
  const since = (ms: number) => history.wishes.filter(({ atMs }) => atMs > nowMs - ms).map(({ replicas }) => replicas);
  const least = Math.min(wanted, ...since(upMs));
  const most = Math.max(wanted, ...since(downMs));
  const stable = behavior == null ? most : Math.min(Math.max(current, least), most);
  while ((history.wishes[0]?.atMs ?? nowMs) < nowMs - Math.max(upMs, downMs)) history.wishes.shift();
  history.wishes.push({ replicas: wanted, atMs: nowMs });
  const { replicas, reason, message } = within(spec, current, stable, history, nowMs);
  const limited: NewCondition = {
    type: 'ScalingLimited',
    status: replicas === stable ? 'False' : 'True',
    reason,
    message,
  };
  return { replicas, newConditions: [stabilized(wanted, stable), limited] };
}

function windowOf(rules: ScalingRules | null | undefined, fallbackMs: number): number {
  return rules?.stabilizationWindowSeconds == null ? fallbackMs : rules.stabilizationWindowSeconds * 1_000;
}

/** @returns when the last recommendation of the present size leaves the window; undefined if the newest one is not for fewer pods */
export function scaleDownAtMs(
  { spec, status }: HorizontalPodAutoscaler,
  { wishes }: AutoscalerHistory,
  stabilizationMs: number,
): number | undefined {
  const present = status?.desiredReplicas ?? 0;
  const rules = spec.behavior?.scaleDown;
  if (present <= (spec.minReplicas ?? 1) || rules?.selectPolicy === 'Disabled') return undefined;
  const last = wishes.findLast(({ replicas }) => replicas >= present);
  return last === undefined || last === wishes.at(-1) ? undefined : last.atMs + windowOf(rules, stabilizationMs);
}

function stabilized(wanted: number, stable: number): NewCondition {
  const condition = (reason: string, message: string): NewCondition => ({
    type: 'AbleToScale',
    status: 'True',
    reason,
    message,
  });
  if (stable === wanted) return condition('ReadyForNewScale', 'recommended size matches current size');
  const [which, how] = wanted > stable ? ['lower', 'lowest'] : ['higher', 'highest'];
  const message = `recent recommendations were ${which} than current one, applying the ${how} recent recommendation`;
  return condition(wanted > stable ? 'ScaleUpStabilized' : 'ScaleDownStabilized', message);
}

function within(
  { minReplicas, maxReplicas, behavior }: HorizontalPodAutoscaler['spec'],
  current: number,
  wanted: number,
  history: AutoscalerHistory,
  nowMs: number,
) {
  const least = minReplicas ?? 1;
  // Default scale-up limit: double the replicas, or grow to four.
  const highest =
    behavior?.scaleUp == null ? Math.max(2 * current, 4) : limitOf(behavior.scaleUp, current, history, nowMs, 1);
  const lowest = behavior?.scaleDown == null ? 0 : limitOf(behavior.scaleDown, current, history, nowMs, -1);
  const answer = (replicas: number, reason: string, what: string) => ({
    replicas,
    reason,
    message: `the desired ${what}`,
  });
  if (wanted > Math.min(maxReplicas, highest)) {
    return highest < maxReplicas
      ? answer(highest, 'ScaleUpLimit', 'replica count is increasing faster than the maximum scale rate')
      : answer(maxReplicas, 'TooManyReplicas', 'replica count is more than the maximum replica count');
  }
  if (wanted < Math.max(least, lowest)) {
    return lowest > least
      ? answer(lowest, 'ScaleDownLimit', 'replica count is decreasing faster than the maximum scale rate')
      : answer(least, 'TooFewReplicas', 'replica count is less than the minimum replica count');
  }
  return answer(wanted, 'DesiredWithinRange', 'count is within the acceptable range');
}

/** The replica limit that the scaling policies set in one direction; never past the current count. */
function limitOf(
  { policies, selectPolicy }: ScalingRules,
  current: number,
  { changes }: AutoscalerHistory,
  nowMs: number,
  direction: 1 | -1,
): number {
  if (selectPolicy === 'Disabled') return current;
  const limits = (policies ?? []).map(({ type, value, periodSeconds }) => {
    const recent = changes.filter(({ atMs }) => atMs > nowMs - periodSeconds * 1_000);
    const before = current - recent.reduce((sum, { replicas }) => sum + replicas, 0);
    if (type === 'Pods') return before + direction * value;
    const share = before * (1 + (direction * value) / 100);
    return direction === 1 ? Math.ceil(share) : Math.floor(share);
  });
  const takesMost = (selectPolicy !== 'Min') === (direction === 1);
  const chosen = takesMost ? Math.max(...limits) : Math.min(...limits);
  return direction === 1 ? Math.max(current, chosen) : Math.min(current, chosen);
}

export function rememberSample(history: AutoscalerHistory, sample: LoadSample): void {
  history.samples = [...(history.samples ?? []).filter(({ atMs }) => atMs > sample.atMs - SAMPLED_MS), sample];
}

export function rememberChange({ changes }: AutoscalerHistory, replicas: number, atMs: number): void {
  while ((changes[0]?.atMs ?? atMs) < atMs - HOUR_MS) changes.shift();
  changes.push({ replicas, atMs });
}
