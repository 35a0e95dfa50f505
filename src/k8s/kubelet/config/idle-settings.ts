/** Finds the flags and fields that the kubelet accepts but does not act on, so that its log can say so. */
import type { ParsedFlags } from '../../../lib/flags/flag-table.ts';
import { DEFAULTS, fieldOfFlag } from './config-report.ts';
import { type Fields, fieldsOf } from './config-validation.ts';
import { KUBELET_HELP } from './help.ts';

/** Fields that work, and whose flag has another name or does not exist. */
const OTHER_FIELDS =
  'apiVersion kind authentication authorization providerID maxParallelImagePulls nodeStatusReportFrequency nodeLeaseDurationSeconds crashLoopBackOff';
/** Every cluster of kubeadm has these, and the runtime decides on the cgroup driver anyway. docs/fidelity/nodes.md lists them. */
const USUAL = 'cgroupDriver logging rotateCertificates v';

const KNOWN: ReadonlySet<string> = new Set([
  ...Object.keys(KUBELET_HELP).map(fieldOfFlag),
  ...`${OTHER_FIELDS} ${USUAL}`.split(' '),
]);

/** @returns names such as `--cpu-manager-policy` and `podPidsLimit`, unless their value is the default */
export function idleSettings(file: Fields, flags: ParsedFlags): string[] {
  const isIdle = (field: string, value: unknown) => !KNOWN.has(field) && !isDefault(value, DEFAULTS[field]);
  const idleFlags = [...flags.set].filter((name) => isIdle(fieldOfFlag(name), flags.values.get(name)));
  const idleFields = Object.keys(file).filter((field) => isIdle(field, file[field]));
  return [...idleFlags.map((name) => `--${name}`), ...idleFields];
}

/** Empty and zero values select the default. */
function isDefault(value: unknown, usual: unknown): boolean {
  if (value === null) return true;
  if (typeof value === 'object' && !Array.isArray(value))
    return Object.entries(fieldsOf(value)).every(([key, each]) => isDefault(each, fieldsOf(usual)[key]));
  return ['', '0', '0s', 'NoSwap', String(usual ?? false)].includes(String(value));
}
