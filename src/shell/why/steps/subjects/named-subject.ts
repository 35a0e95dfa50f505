/** Finds the component, machine or object that the user has named, and the rules that judge it. */

import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { hostsOf } from '../../../../sim/cluster/spec/hosts.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { componentRef, machineRef, type Ref } from '../../../../sim/diagnosis/refs.ts';
import type { KubeObject, Pod, Service } from '../../../../sim/k8s/api/types.ts';
import {
  type Finding,
  finding,
  hasLeft,
  type Investigation,
  machineOfNode,
  nodeOfMachine,
} from '../../core/finding.ts';
import { objectOf, objectsLike, refTo } from '../../core/object-refs.ts';
import type { Inquiry, Question } from '../../core/question.ts';
import { podsOf, whyNamedObject } from '../../inquiry/objects.ts';
import { isReplaced, leftoversIn, withoutFloods } from '../../readers/floods.ts';
import { lastChangesToPodData, lastChangeToOwner } from '../../readers/owners.ts';
import { type Retired, retiredIn } from '../../retired/then-and-now.ts';
import { whyOldCaches } from '../../rules/beliefs/caches.ts';
import { belongsTo, type Holder } from '../../rules/beliefs/holders.ts';
import { componentsOf, isNode, whyStaticPod } from '../../rules/cluster/parts.ts';
import { retiredInUse, whyComponent, whyNode } from '../../rules/control-plane/components.ts';
import { whyControlPlanesDiffer } from '../../rules/control-plane/differences.ts';
import { whyUndecryptable } from '../../rules/control-plane/encryption.ts';
import { whyEmptyData } from '../../rules/control-plane/etcd-data.ts';
import { whyServersDiffer } from '../../rules/control-plane/unequal-servers.ts';
import { limitsOf } from '../../rules/network/policies.ts';
import { limitsOfService } from '../../rules/network/services.ts';
import { aboutController } from '../evidence/controllers.ts';
import { fewOf } from '../evidence/evidence.ts';
import { holdingsOf, lastLineOf, oddsOf } from '../evidence/holdings.ts';
import { danglingIn } from '../evidence/references.ts';
import { unreadSettings } from '../restarts/beliefs.ts';
import { objectCalled, objectNameIn } from './called-object.ts';
import { errorsOf } from './examined.ts';

/** What the user has asked about. */
export interface Subject {
  readonly inquiry: Inquiry;
  /** The answer if the inquiry finds nothing. */
  healthy(): Finding;
  readonly retired: readonly Retired[];
  readonly object?: KubeObject;
  readonly parts?: Question['parts'];
}

/** @param namespace  the value of `-n`, with which the name can only be that of an object */
export function subjectCalled(context: Investigation, name: string, namespace?: string): Subject | undefined {
  const object = () => objectSubject(context, objectCalled(context, objectNameIn(context, name, namespace)));
  if (namespace !== undefined) return object();
  const components = componentsOf(context).filter(
    ([host, program]) => name === program || name === `${host}/${program}`,
  );
  const [host = ''] = name.split('/');
  return (
    componentSubject(context, components) ??
    (hasLeft(context, host) ? machineSubject(context, host) : undefined) ??
    machineSubject(context, name.replace(/^nodes?[ /]/, '')) ??
    object()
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
    objectSubject(context, objectNamed(context.state, `node/${nodeOfMachine(context, host)}`)) ?? {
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
