/** Finds the component, machine or object that the user has named, and the rules that judge it. */

import { latest } from '../../sim/addons/finding.ts';
import { componentRef, machineRef, type Ref } from '../../sim/addons/refs.ts';
import { currentNamespace } from '../../sim/cluster/observe/machines.ts';
import { customObjects, objectsOf } from '../../sim/cluster/observe/objects.ts';
import { hostsOf } from '../../sim/cluster/spec/hosts.ts';
import { allKinds, findKind } from '../../sim/k8s/api/kinds.ts';
import type { KubeObject, Pod, Service } from '../../sim/k8s/api/types.ts';
import { unreadSettings } from './beliefs/beliefs.ts';
import { whyOldCaches } from './beliefs/caches.ts';
import { belongsTo, type Holder } from './beliefs/holders.ts';
import { retiredInUse, whyComponent, whyNode } from './control-plane/components.ts';
import { whyControlPlanesDiffer } from './control-plane/differences.ts';
import { whyUndecryptable } from './control-plane/encryption.ts';
import { whyEmptyData } from './control-plane/etcd-data.ts';
import { whyServersDiffer } from './control-plane/unequal-servers.ts';
import { aboutController } from './evidence/controllers.ts';
import { fewOf } from './evidence/evidence.ts';
import { holdingsOf, lastLineOf, oddsOf } from './evidence/holdings.ts';
import { danglingIn } from './evidence/references.ts';
import { errorsOf } from './examined.ts';
import { type Finding, finding, hasLeft, type Investigation, machineOfNode, nodeOfMachine } from './finding.ts';
import { whyGone } from './gone/gone.ts';
import { limitsOf } from './network/policies.ts';
import { limitsOfService } from './network/services.ts';
import { objectOf, objectsLike, refTo } from './object-refs.ts';
import { podsOf, whyNamedObject } from './objects.ts';
import { componentsOf, isNode, whyStaticPod } from './parts.ts';
import type { Inquiry, Question } from './question.ts';
import { type Retired, retiredIn } from './then-and-now.ts';
import { isReplaced, leftoversIn, withoutFloods } from './workloads/floods.ts';
import { lastChangesToPodData, lastChangeToOwner } from './workloads/owners.ts';

/** What the user has asked about. */
export interface Subject {
  readonly inquiry: Inquiry;
  /** The answer if the inquiry finds nothing. */
  healthy(): Finding;
  readonly retired: readonly Retired[];
  readonly object?: KubeObject;
  readonly parts?: Question['parts'];
}

export function subjectCalled(context: Investigation, name: string): Subject | undefined {
  const components = componentsOf(context).filter(
    ([host, program]) => name === program || name === `${host}/${program}`,
  );
  const [host = ''] = name.split('/');
  return (
    componentSubject(context, components) ??
    (hasLeft(context, host) ? machineSubject(context, host) : undefined) ??
    machineSubject(context, name.replace(/^nodes?[ /]/, '')) ??
    objectSubject(context, objectCalled(context, name))
  );
}

/** The subject of a finding, if the rules can be asked about it. */
export function subjectAt(context: Investigation, ref: Ref): Subject | undefined {
  if (ref.type === 'machine') return machineSubject(context, machineOfNode(context, ref.name));
  if (ref.type !== 'component') return objectSubject(context, objectOf(context.state, ref));
  const components = componentsOf(context).filter(
    ([host, program]) => program === ref.name && host === (ref.host ?? host),
  );
  return componentSubject(context, components);
}

/** @param components  instances of one program */
function componentSubject(context: Investigation, components: NonNullable<Question['parts']>): Subject | undefined {
  const [first] = components;
  if (first === undefined) return undefined;
  const [firstHost, program] = first;
  const isMeant = ({ process }: Holder) =>
    process.program === program && components.some(([host]) => host === process.host);
  return {
    inquiry: (each) => [
      program === 'kube-apiserver' ? (whyUndecryptable(each) ?? whyServersDiffer(each)) : undefined,
      ...components.map(([host]) => whyComponent(each, host, program) ?? whyStaticPod(each, host, program)),
      program === 'etcd' ? whyEmptyData(each) : undefined,
      ...whyOldCaches(each, isMeant),
      ...whyControlPlanesDiffer(each, program),
    ],
    healthy: () =>
      finding(
        { kind: 'well', subject: componentRef(program, components.length === 1 ? firstHost : undefined) },
        ...unreadSettings(context, isMeant),
      ),
    retired: components.length === 1 ? retiredInUse(context, ...first) : [],
    parts: components,
  };
}

function machineSubject(context: Investigation, host: string): Subject | undefined {
  if (!hostsOf(context.spec).some((each) => isNode(each) && each.name === host)) return undefined;
  return (
    objectSubject(context, objectCalled(context, `node/${nodeOfMachine(context, host)}`)) ?? {
      inquiry: (each) => [whyNode(each, host)],
      healthy: () => finding({ kind: 'well', subject: machineRef(host) }),
      retired: [],
      parts: componentsOf(context).filter(([each]) => each === host),
    }
  );
}

function objectSubject(context: Investigation, object: KubeObject | undefined): Subject | undefined {
  if (object === undefined) return undefined;
  const ref = refTo(context, object);
  return {
    inquiry: (each) =>
      (each === context ? [object] : counterpartsOf(each, ref)).map((one) => whyNamedObject(each, one)),
    healthy: () => healthyFinding(context, object),
    retired: retiredIn(object),
    object,
  };
}

/** The same object in a copy of the world, where generated names differ. */
function counterpartsOf({ state }: Investigation, ref: Ref): readonly KubeObject[] {
  const same = objectOf(state, ref);
  return same === undefined ? objectsLike(state, ref).filter((each) => !isReplaced(each)) : [same];
}

/** The kinds for which the rules know what working means. */
const JUDGED =
  /^(Node|Namespace|Pod|Deployment|(Replica|Stateful|Daemon)Set|(Cron)?Job|Service|Ingress|HTTPRoute|HorizontalPodAutoscaler|PersistentVolume(Claim)?|APIService)$/;

/** An object without a fault has no cause, only remarks: what it holds, what limits it, recent errors, and its last change. */
function healthyFinding(context: Investigation, object: KubeObject): Finding {
  const all = podsOf(context, object);
  const pods = withoutFloods(all);
  const input = latest(
    lastChangeToOwner(context, object),
    ...pods.slice(0, 1).flatMap((pod) => lastChangesToPodData(context, pod)),
  );
  const isJudged = JUDGED.test(object.kind ?? '');
  const facts = isJudged
    ? [
        ...pods
          .slice(0, 1)
          .flatMap((pod) => [...oddsOf(context, pod), ...(isAtWork(pod) ? lastLineOf(context, pod) : [])]),
        ...danglingIn(context, object),
        ...aboutController(context, object),
      ]
    : holdingsOf(context, object, pods);
  return finding(
    { kind: isJudged ? 'well' : 'noVerdict', subject: refTo(context, object) },
    ...fewOf(facts),
    ...unreadSettings(context, belongsTo(context, object)),
    ...(object.kind === 'Service' ? limitsOfService(context, object as Service) : []),
    ...(object.kind === 'Pod' ? limitsOf(context, object as Pod) : []),
    ...leftoversIn(context, all),
    ...errorsOf(context, pods),
    input && { ...input, isRemark: true },
  );
}

/** No status tells whether a program that should end makes progress. */
function isAtWork({ spec, status }: Pod): boolean {
  return spec.restartPolicy !== 'Always' && status?.phase === 'Running';
}

/** For a name without a kind: the kinds that users ask about most. */
const KINDS_SEARCHED_FIRST = ['nodes', 'namespaces', 'deployments', 'services', 'statefulsets', 'daemonsets', 'pods'];

/** The object that the user means has gone, although a pod whose name begins alike, or a namesake in another namespace, may exist. */
export function goneCalled(context: Investigation, query: string, found: Subject | undefined): Finding | undefined {
  const words = query.trim().split(/[\s/]+/);
  const name = words.at(-1) ?? '';
  const namespace = words.length > 2 ? words.at(-2) : undefined;
  const kind = words.length > 1 ? words[0] : undefined;
  const { object } = found ?? {};
  if (found === undefined || (object?.kind === 'Pod' && object.metadata.name !== name)) {
    // Of two words, the first may also be a namespace.
    const inside = words.length === 2 ? whyGone(context, { kind: undefined, namespace: kind, name }) : undefined;
    const isInside = inside?.subject?.type === 'object' && inside.subject.namespace === kind;
    return whyGone(context, { kind, namespace, name }) ?? (isInside ? inside : undefined);
  }
  const meant = namespace ?? currentNamespace(context.state);
  const isElsewhere = kind !== undefined && (object?.metadata.namespace ?? meant) !== meant;
  return isElsewhere ? whyGone(context, { kind, namespace: meant, name }) : undefined;
}

export function objectCalled(context: Investigation, query: string): KubeObject | undefined {
  const words = query.trim().split(/[\s/]+/);
  const name = words.at(-1) ?? '';
  const kind = words.length > 1 ? findKind(words[0] ?? '') : undefined;
  const namespace = words.length - (kind === undefined ? 0 : 1) > 1 ? words.at(-2) : undefined;
  const kinds = kind === undefined ? [...KINDS_SEARCHED_FIRST, ...allKinds.map(({ plural }) => plural)] : [kind.plural];
  for (const isExactName of [true, false]) {
    const namesakes = kinds.flatMap((each) =>
      objectsOf(context.state, each, namespace).filter(({ metadata }) =>
        isExactName ? metadata.name === name : each === 'pods' && metadata.name.startsWith(`${name}-`),
      ),
    );
    if (namesakes.length > 0) return nearestOf(context, namesakes);
  }
  const custom = customObjects(context.state, words.length > 1 ? (words[0] ?? '') : '').filter(
    ({ metadata }) => metadata.name === name && (words.length < 3 || metadata.namespace === words.at(-2)),
  );
  return nearestOf(context, custom);
}

/** Of several namesakes, the one that kubectl would mean. */
function nearestOf({ state }: Investigation, namesakes: readonly KubeObject[]): KubeObject | undefined {
  const [first] = namesakes;
  if (namesakes.length < 2 || first?.metadata.namespace === undefined) return first;
  const current = currentNamespace(state);
  return namesakes.find(({ metadata }) => metadata.namespace === current) ?? first;
}
