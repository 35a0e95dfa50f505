/** Edits that leave out one optional field. */

import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { text } from '../../../../sim/lib/fields.ts';
import { type Sign, showsAny } from '../evidence/clues.ts';
import { type Edit, type Field, fieldsOf, valueAt } from './edit.ts';
import type { Scope } from './scope.ts';

/** Without one of these, or one of their parents, a fault would go together with the work or with the check that shows it. */
const KEPT = [
  /(Probe|\.(initC|c)ontainers(\.\*)?|\.volumes\.\*(\.\w+)?|\.volumeMounts\.\*|\.ports\.\*)$/,
  /\.(command|args|lifecycle|envFrom|valueFrom|readinessGates|schedulingGates|projected|volumeClaimTemplates)\b/,
  /\.(replicas|completions|parallelism|minReplicas|metrics|dataSource(Ref)?|env\.\*\.\w+)\b/,
  /^spec\.(type|selector|clusterIPs?|externalName|rules|tls|defaultBackend|hostnames|listeners|parentRefs(\.\*)?)$/,
  /^spec\.((rules|tls|hostnames|listeners|selector\.match\w+)\.|parentRefs\.\*$)/,
  // Security measures.
  /securityContext|[sS]erviceAccount|hostUsers|runtimeClassName|readOnly$|SourceRanges/,
  /annotations\..*(auth|list|ssl|tls|limit|secur|middleware)/,
];
const NEVER_AT_FAULT =
  /^(kind|apiVersion|metadata(?!\.annotations\.))|\.metadata\b|\.kubernetes\.io\/(rev|last|change)|kubectl\.|meta\.helm|[cC]ontainers\.\*\.ports$|containerPort$|\.name$|\.(tolerations|priority$|preemptionPolicy)|(Limit|GracePeriodSeconds|\.nodePort)$/;
const ONLY_RULES = /Role|Policy$/;
const CREDENTIAL = /PASS|SECRET|TOKEN|AUTH|KEY|TLS|SSL|SECUR/i;

/** Errors that point at fields without using their names. */
const HINTS: readonly (readonly [signs: readonly Sign[], place: RegExp])[] = [
  [[/probe/i], /Probe\.\w+\.(host|scheme|httpHeaders)$/],
  [[/statuscode: 404/], /Probe\.httpGet\.path$/],
  [[/Insufficient cpu|quota|cpu usage/], /resources(\.\w+\.cpu)?$/],
  [[/Insufficient memory|quota|memory usage/], /resources(\.\w+\.memory)?$/],
  [[/OOM|memory limit/], /limits\.memory$/],
  [[/affinity|selector/, 'fitsNoNode'], /(nodeSelector\..*|Affinity)$/],
  [[/topology spread/], /topologySpreadConstraints\.\*$/],
  [[/free ports|already in use/i, 'portTaken'], /host(Port|Network)$/],
  [[/NeverPull/], /imagePullPolicy$/],
  [
    [
      /resolve|bad address|no such host|not found in upstream/i,
      'noLookups',
      'usesNodeDns',
      'usesOwnDns',
      'hopNoName',
      'hopNoNameServer',
    ],
    /dns(Policy|Config)$/,
  ],
  [[/no such file|not found|directory|\b40[34]\b/i], /(subPath|items|workingDir|hostPath\.type|rewrite-target)$/],
  [[/permission denied/i], /([mM]ode)$/],
  [[/\b50[23]\b|refused/, 'wrongPort', 'wrongProtocol', 'noLocalPod'], /(targetPort|protocol|TrafficPolicy)$/],
  [['unbound'], /^spec\.(storageClassName|volumeName|volumeMode|selector)$/],
  [[/Deadline|deadline/], /activeDeadlineSeconds$/],
];

export function removals(scope: Scope, object: KubeObject): readonly Edit[] {
  const { error } = scope;
  if (ONLY_RULES.test(object.kind)) return [];
  const words = new Set(error.toLowerCase().match(/[\w-]+/g));
  const isQuoted = (value: unknown) => text(value).length > 3 && error.includes(text(value));
  return fieldsOf(object).flatMap((field) => {
    const { path, place, value } = field;
    const inner = fieldsOf(value, path);
    const isVariable = place.endsWith('.env.*');
    const isAllowed = isVariable
      ? isPlainVariable(value) && isQuoted(text(value, 'name'))
      : ![field, ...inner].some((each) => isKept(object, each));
    // A page that exists and reports an error is the check at work.
    const hidesError = place.endsWith('Probe.httpGet.path') && !error.includes('statuscode: 404');
    if (!isAllowed || hidesError || NEVER_AT_FAULT.test(place)) return [];
    const clues = [
      isVariable || HINTS.some(([signs, meant]) => showsAny(scope, signs) && meant.test(place)),
      words.has(path.at(-1)?.toLowerCase() ?? ''),
      isQuoted(value),
    ];
    return { object, changes: [{ path }], likelihood: clues.filter(Boolean).length + 1 / (2 + inner.length) };
  });
}

function isKept(object: KubeObject, { path, place }: Field): boolean {
  if (object.kind === 'PersistentVolumeClaim' && place.startsWith('spec.selector')) return false;
  // Only a Job can show that its work ends without the deadline.
  if (place.endsWith('activeDeadlineSeconds')) return !object.kind.endsWith('Job');
  const isLastLabel = /^spec\.selector\./.test(place) && fieldsOf(valueAt(object, path.slice(0, 2))).length === 1;
  return isLastLabel || KEPT.some((pattern) => pattern.test(place));
}

function isPlainVariable(variable: unknown): boolean {
  return valueAt(variable, ['valueFrom']) === undefined && !CREDENTIAL.test(text(variable, 'name'));
}
