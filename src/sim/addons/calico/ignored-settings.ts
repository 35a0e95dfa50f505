/** The variables of calico-node and the fields of IP pools that have no effect here. */
import type { KubeObject } from '../../k8s/api/types.ts';
import { isIpv6 } from '../../lib/address.ts';
import { text } from '../../lib/fields.ts';

const SETTING = /^(FELIX_|CALICO_|IP6|NO_DEFAULT_POOLS$)/;
/** They work, or only concern logs. */
const KNOWN =
  /^(CALICO_(NETWORKING_BACKEND|IPV4POOL_(CIDR|IPIP|VXLAN|BLOCK_SIZE)|\w*LOG\w*)|FELIX_(IPV6SUPPORT|HEALTHENABLED|\w+MTU|LOG\w+))$/;
/** Values that ask for what happens anyway. */
const USUAL: Readonly<Record<string, string>> = {
  CALICO_IPV6POOL_VXLAN: 'Never',
  FELIX_DEFAULTENDPOINTTOHOSTACTION: 'ACCEPT',
  IP6: 'none',
};

export function ignoredVariables(env: Readonly<Record<string, string>>): string[] {
  // The kubelet adds variables for the Services of the namespace, such as CALICO_TYPHA_PORT.
  const isOfService = (name: string) => /_(SERVICE_HOST|SERVICE_PORT\w*|PORT(_\d+_\w+)?)$/.test(name);
  return Object.keys(env).filter(
    (name) => SETTING.test(name) && !KNOWN.test(name) && USUAL[name] !== env[name] && !isOfService(name),
  );
}

export function ignoredOfPool(pool: KubeObject): string[] {
  const { name } = pool.metadata;
  return [
    ...(isIpv6(text(pool, 'spec', 'cidr')) ? [`the IPv6 pool ${name}`] : []),
    ...(['', 'all()'].includes(text(pool, 'spec', 'nodeSelector')) ? [] : [`nodeSelector of the pool ${name}`]),
    ...(text(pool, 'spec', 'namespaceSelector') === '' ? [] : [`namespaceSelector of the pool ${name}`]),
  ];
}
