/**
 * Compares the ServiceCIDR `kubernetes` with --service-cluster-ip-range. The flag only creates a missing object, so a changed flag takes
 * effect after the old object has been deleted.
 * @source pkg/controlplane/controller/defaultservicecidr/default_servicecidr_controller.go
 */

import { deepEqual } from '../../api/equal.ts';
import type { ServiceCIDR } from '../../api/kinds/network/servicecidrs.ts';
import { klog } from '../../client/klog.ts';
import type { Server } from '../memory.ts';
import { requestSelf, SELF } from '../serving.ts';
import { RANGES_PATH, serviceRanges } from '../write/service-ranges.ts';
import { recordWarning } from './own-event.ts';

const CONTROLLER = 'kubernetes-service-cidr-controller';
const NAME = 'kubernetes';

/** Runs when the server has started, and then every ten seconds. */
export function reviewDefaultRange(server: Server): undefined {
  const { me, io } = server;
  if (me.terminating || me.etcd.error !== '') return;
  const cidrs = me.options.serviceClusterIpRanges;
  const found = serviceRanges(me).find(({ metadata }) => metadata.name === NAME);
  if (found === undefined) {
    klog(
      io,
      'I',
      'default_servicecidr_controller.go:169',
      `"Creating default ServiceCIDR" CIDRs=${JSON.stringify(cidrs)}`,
    );
    const body = { apiVersion: 'networking.k8s.io/v1', kind: 'ServiceCIDR', metadata: { name: NAME }, spec: { cidrs } };
    return requestSelf(server, { method: 'POST', path: RANGES_PATH, body }, SELF);
  }
  if (me.hasReportedOtherRange || found.metadata.deletionTimestamp !== undefined) return;
  if (!deepEqual(found.spec?.cidrs, cidrs)) reportOtherRange(server, found);
}

function reportOtherRange(server: Server, range: ServiceCIDR): undefined {
  const { me, io } = server;
  me.hasReportedOtherRange = true;
  const [stored = [], flag] = [range.spec?.cidrs, me.options.serviceClusterIpRanges];
  const values = `serviceCIDR="${NAME}" controllerCIDRs=${JSON.stringify(flag)} serviceCIDRs=${JSON.stringify(stored)}`;
  klog(io, 'I', 'default_servicecidr_controller.go:205', `"Inconsistent ServiceCIDR status" ${values}`);
  const message = `The default ServiceCIDR [${stored.join(' ')}] does not match the controller flag configurations [${flag.join(' ')}]`;
  recordWarning(server, CONTROLLER, range, 'KubernetesDefaultServiceCIDRInconsistent', message);
}
