/** Explains why nodes lack the rules of a Service. */

import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import type { Ref } from '../../../../sim/diagnosis/refs.ts';
import {
  componentsStartedByHand,
  distinct,
  type Finding,
  finding,
  type Investigation,
  machinesOf,
} from '../../core/finding.ts';
import { whyComponent } from './components.ts';
import { whyNoTable } from './machines.ts';

export function whyNoRules(context: Investigation, subject: Ref): Finding | undefined {
  // A control plane that was built by hand need not be a node.
  const lacksKubelet = (components: readonly string[]) => components.length > 0 && !components.includes('kubelet');
  const nodes = machinesOf(context)
    .filter(({ name }) => !lacksKubelet(componentsStartedByHand(context, name)))
    .filter(
      ({ role, name }) => (role === 'worker' || role === 'controlPlane') && context.state.hosts.get(name)?.powered,
    )
    .map(({ name }) => name);
  const broken = nodes.flatMap((name) => {
    const cause = whyComponent(context, name, 'kube-proxy');
    return cause === undefined ? [] : [{ name, cause }];
  });
  if (broken.length === 0) return nodes.map((name) => whyNoTable(context, name)).find((each) => each !== undefined);
  const proxies = objectsOf(context.state, 'daemonsets', 'kube-system').find(
    ({ metadata }) => metadata.name === 'kube-proxy',
  );
  const names = broken.map(({ name }) => name).join(', ');
  const pods = proxies && context.examine(context, proxies);
  return finding(
    { kind: 'noRules', subject, nodes: names },
    ...(pods ? [pods] : distinct(broken.map(({ cause }) => cause))),
  );
}
