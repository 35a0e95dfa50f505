import type { CapabilityRules } from './capabilities.ts';

/** What a process in a container can find out about itself. The container runtime passes more; see `ContainerProcessConfig`. */
export interface ProcessConfig {
  /** Tag of the image, from which programs take their version. */
  readonly tag: string;
  /** Whether this is the container's main process. */
  readonly isInit: boolean;
  /** Pid in its PID namespace; default 1. */
  readonly pid?: number;
  readonly user?: { readonly uid: number; readonly gid: number; readonly groups: readonly number[] };
  readonly confinement?: {
    readonly capabilities?: readonly string[];
    readonly appArmor?: CapabilityRules | 'unconfined';
    readonly noNewPrivs?: true;
    readonly guardsPings?: true;
  };
}

/** Whether this is process 1 of its PID namespace, for which Linux ignores signals without a handler. */
export function isFirstProcess(config: ProcessConfig | undefined): boolean {
  return config?.isInit === true && (config.pid ?? 1) === 1;
}
