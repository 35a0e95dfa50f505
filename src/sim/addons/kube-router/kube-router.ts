/**
 * kube-router: a firewall, and the routes between nodes (`router.machine.ts`) unless another plugin connects the pods.
 * Models cloudnativelabs/kube-router v2.
 */

import { createApiClient } from '../../k8s/client/api-client.ts';
import { klog } from '../../k8s/client/klog.ts';
import { reportUnsimulated } from '../../k8s/client/settings/unsimulated.ts';
import type { Io } from '../../kernel/io.ts';
import { defineEnforcer } from '../network-policy/enforcer.machine.ts';
import type { PolicyStyle } from '../network-policy/policy-chains.ts';
import { usedCniConfig } from '../shared/cni-directory.ts';
import { childName, clientConfig } from '../shared/program.ts';
import { readOptions } from './options.ts';
import type { RouterSettings } from './router.machine.ts';

const CNI_DIRECTORY = '/etc/cni/net.d';

export const KUBE_ROUTER_STYLE: PolicyStyle = {
  pod: 'KUBE-POD-FW-',
  policy: 'KUBE-NWPLCY-',
  hook: 'KUBE-ROUTER-',
  refusal: 'REJECT --reject-with icmp-port-unreachable',
  allowsPings: true,
};

export const kubeRouterProgram = defineEnforcer({
  name: 'kube-router',
  style: KUBE_ROUTER_STYLE,
  health: ['/healthz'],
  begin(me, io) {
    const read = readOptions(me.args);
    if (!read.ok) {
      io.log(read.error);
      io.exit(read.status);
      return undefined;
    }
    const { kubeconfig, hostname, syncPeriodMs, healthPort, runsFirewall, runsRouter, hasIpv6 } = read.options;
    reportUnsimulated(io, 'kube-router', read.options.ignored);
    const found = clientConfig(io, kubeconfig, me.env, 'kube-router');
    if (!found.ok) {
      io.log(`Failed to parse kube-router config: ${found.error}`);
      io.exit(1);
      return undefined;
    }
    me.node = me.env['NODE_NAME'] ?? (hostname || io.host);
    me.syncPeriodMs = syncPeriodMs;
    me.filtersIpv6 = hasIpv6;
    io.listen(healthPort);
    const cniFile = me.env['KUBE_ROUTER_CNI_CONF_FILE'] ?? '/etc/cni/net.d/10-kuberouter.conf';
    if (runsRouter && usedCniConfig(io, CNI_DIRECTORY).includes('"kube-bridge"')) {
      if (hasIpv6) reportUnsimulated(io, 'kube-router', ['IPv6 in the pod network']);
      startRouter(io, { api: found.config, node: me.node, cniFile });
    }
    if (!runsFirewall) return undefined;
    klog(io, 'I', 'npc_iptables.go:52', 'Starting network policy controller');
    return createApiClient(found.config);
  },
  failed(io, error) {
    klog(io, 'E', 'npc_iptables.go:225', `Aborting sync. Failed to run iptables-restore: ${error}`);
  },
});

function startRouter(io: Io, settings: RouterSettings): void {
  const name = childName(io, 'routes');
  const config = Object.freeze(settings);
  io.spawn({ name, program: 'kube-router-routes', args: [], log: '', isInside: true, config });
}
