/**
 * Feature gates that old guides set, and that no longer exist. A component that is given one of them does not start.
 * @source staging/src/k8s.io/component-base/featuregate/feature_gate.go
 */

/** Name → the version that removed it. */
export const REMOVED_GATES: Readonly<Record<string, string>> = {
  IPv6DualStack: 'v1.25',
  TTLAfterFinished: 'v1.25',
  DynamicKubeletConfig: 'v1.26',
  CSIMigration: 'v1.27',
  EphemeralContainers: 'v1.27',
  SeccompDefault: 'v1.29',
  RemoveSelfLink: 'v1.30',
  ServerSideApply: 'v1.32',
};

/** @param gates  `Name=true`, or only the names */
export function gateProblem(gates: readonly string[]): string | undefined {
  const name = gates.map((gate) => gate.replace(/=.*/, '').trim()).find((each) => Object.hasOwn(REMOVED_GATES, each));
  return name === undefined ? undefined : `unrecognized feature gate: ${name}`;
}
