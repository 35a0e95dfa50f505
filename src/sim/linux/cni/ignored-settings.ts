/** The settings of CNI plugins, and the annotations of pods for them, that have no effect here. The pod gets its network without them. */
import type { StringMap } from '../../k8s/api/types.ts';
import { fieldsOf, type PluginConfig } from './configuration.ts';

const COMMON = 'type name cniVersion capabilities';

/** The settings that work, or that nobody could observe. */
const KNOWN: Readonly<Record<string, string>> = {
  bridge: 'bridge isGateway isDefaultGateway forceAddress ipMasq mtu hairpinMode promiscMode ipam dns',
  calico: 'log_level log_file_path datastore_type nodename mtu ipam policy kubernetes',
  firewall: 'backend',
  flannel: 'subnetFile dataDir delegate',
  portmap: 'snat externalSetMarkChain',
};

/** The annotations that each plugin reads. */
const ANNOTATIONS: Readonly<Record<string, RegExp>> = {
  bandwidth: /^kubernetes\.io\/(in|e)gress-bandwidth$/,
  calico: /^cni\.projectcalico\.org\/(ipAddrs|ipv[46]pools|floatingIPs|hwAddr|allowedSourcePrefixes)/,
};

export function ignoredSettings(plugin: PluginConfig, annotations: StringMap): string[] {
  const { type } = plugin;
  const known = `${COMMON} ${KNOWN[type] ?? ''}`.split(' ');
  const ignored = [
    ...Object.keys(plugin).filter((name) => !known.includes(name)),
    ...Object.keys(annotations).filter((name) => ANNOTATIONS[type]?.test(name)),
    ...otherRoutes(plugin).map((destination) => `a route to ${destination}`),
  ].map((setting) => `${type} with ${setting}, which has no effect`);
  return type === 'bridge' && !hasDefaultRoute(plugin)
    ? [...ignored, 'bridge without a default route; pods get one']
    : ignored;
}

/** Every pod gets one here. */
function hasDefaultRoute(bridge: PluginConfig): boolean {
  return bridge['isDefaultGateway'] === true || routesOf(bridge).some(({ dst }) => String(dst).endsWith('/0'));
}

/** Routes through another gateway than the bridge. The rest lead where the default route does. */
function otherRoutes(plugin: PluginConfig): string[] {
  return routesOf(plugin).flatMap(({ dst, gw }) => (gw === undefined || String(dst).endsWith('/0') ? [] : String(dst)));
}

function routesOf(plugin: PluginConfig): ReturnType<typeof fieldsOf>[] {
  const { routes } = fieldsOf(plugin['ipam']);
  return Array.isArray(routes) ? routes.map(fieldsOf) : [];
}
