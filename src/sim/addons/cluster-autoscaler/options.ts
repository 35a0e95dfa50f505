/** The command line of cluster-autoscaler. @source autoscaler:cluster-autoscaler/config/flags/flags.go, config/dynamic/node_group_spec.go */
import { flagTableOf } from '../../lib/flags/settings.ts';
import type { Support } from '../../lib/flags/support.ts';

/** A flag that is not listed is not simulated either. Those under `notSimulated` are listed for their defaults. */
export const AUTOSCALER_FLAGS: Support = {
  works: `--cloud-provider=gce --kubeconfig --namespace=kube-system --nodes:strings --v:int=0 --scan-interval:duration=10s
    --leader-elect:bool=true --leader-elect-resource-name=cluster-autoscaler --kube-client-burst:int=10 --kube-client-qps:int=5
    --write-status-configmap:bool=true --status-config-map-name=cluster-autoscaler-status --expendable-pods-priority-cutoff:int=-10
    --initial-node-group-backoff-duration:duration=5m --max-node-group-backoff-duration:duration=30m --node-group-backoff-reset-timeout:duration=3h
    --max-node-provision-time:duration=15m --max-node-startup-time:duration=15m --max-pod-eviction-time:duration=2m --max-bulk-soft-taint-count:int=10
    --scale-down-enabled:bool=true --scale-down-delay-after-add:duration=10m --scale-down-delay-after-failure:duration=3m
    --scale-down-unneeded-time:duration=10m --scale-down-unready-time:duration=20m --scale-down-utilization-threshold=0.5
    --cordon-node-before-terminating:bool=true --node-delete-delay-after-taint:duration=5s --skip-nodes-with-local-storage:bool=true
    --skip-nodes-with-system-pods:bool=true`,
  harmless: {
    'they only shape the log and the requests': `--logtostderr:bool --alsologtostderr:bool --stderrthreshold --vmodule --logging-format --profiling:bool
      --user-agent --kube-api-content-type`,
  },
  notSimulated: `--address=:8085 --estimator=binpacking --expander=least-waste --balance-similar-node-groups:bool --enforce-node-group-min-size:bool
    --ignore-daemonsets-utilization:bool --scale-down-unready-enabled:bool=true --scale-up-from-zero:bool=true
    --skip-nodes-with-custom-controller-pods:bool=true --new-pod-scale-up-delay:duration --max-nodes-total:int --max-graceful-termination-sec:int=600`,
};

export const autoscalerFlags = flagTableOf(AUTOSCALER_FLAGS);

/** The minimum and maximum number of machines in a node group. */
export interface GroupLimits {
  readonly name: string;
  readonly minimum: number;
  readonly maximum: number;
}

/** @param text  of `--nodes`: `0:3:general`. @returns an error as text */
export function parseGroupLimits(text: string): GroupLimits | string {
  const [, minimum, maximum, name = ''] = /^([^:]*):([^:]*):(.*)$/.exec(text) ?? [];
  if (minimum === undefined || maximum === undefined) return `wrong nodes configuration: ${text}`;
  if (!/^\d+$/.test(minimum)) return `failed to set min size: ${minimum}, expected integer`;
  if (!/^\d+$/.test(maximum)) return `failed to set max size: ${maximum}, expected integer`;
  if (Number(maximum) < Number(minimum))
    return 'invalid node group spec: max size must be greater or equal to min size';
  if (name === '') return 'invalid node group spec: name must not be blank';
  return { name, minimum: Number(minimum), maximum: Number(maximum) };
}
