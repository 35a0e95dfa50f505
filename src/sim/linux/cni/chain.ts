/**
 * Runs the configured plugins one after the other when a pod starts, and takes back what they did when it ends.
 * @source containernetworking/cni libcni/api.go (AddNetworkList)
 */
import type { StringMap } from '../../k8s/api/types.ts';
import { deleteInterface, hostLinks } from '../../k8s/client/netlink.ts';
import { podInterfaces } from '../../k8s/client/pod-interfaces.ts';
import type { Io } from '../../kernel/io.ts';
import { type Attached, attachToBridge } from './bridge.ts';
import { attachToCalico } from './calico.ts';
import type { CniConfig, PluginConfig } from './configuration.ts';
import { attachToFlannel } from './flannel.ts';
import { releaseReservation } from './host-local.ts';
import { ignoredSettings } from './ignored-settings.ts';
import { findPlugin } from './plugin-files.ts';

type Attach = (io: Io, network: string, config: PluginConfig, sandbox: string) => Attached;

/** Plugins that connect a pod and give it an address. */
const CONNECTING: Readonly<Record<string, Attach>> = {
  bridge: attachToBridge,
  calico: attachToCalico,
  flannel: attachToFlannel,
};
/** Plugins that only change the connection that another one made. Of them, only `portmap` has an effect (portmap.ts). */
const CHAINED: ReadonlySet<string> = new Set(['bandwidth', 'firewall', 'loopback', 'portmap', 'tuning']);

/** Connects a pod to the network. */
export function addToNetwork(io: Io, config: CniConfig, sandbox: string, annotations: StringMap): Attached {
  if (!config.ok) return { ok: false, error: 'cni plugin not initialized' };
  let ips: readonly string[] = [];
  for (const plugin of [{ type: 'loopback' }, ...config.plugins]) {
    const { type } = plugin;
    const result = findPlugin(io, type) ?? runPlugin(io, config.network, plugin, sandbox);
    if (typeof result !== 'string') {
      if (result !== undefined) ips = result;
      for (const what of ignoredSettings(plugin, annotations)) io.meetLimit(`not simulated: CNI plugin ${what}`);
      continue;
    }
    removeFromNetwork(io, ips[0] ?? '');
    return { ok: false, error: `plugin type="${type}" failed (add): ${result}` };
  }
  return ips.length === 0 ? { ok: false, error: 'failed to find network info' } : { ok: true, ips };
}

/** @returns the pod's addresses, if this plugin gives them; the error as text */
function runPlugin(
  io: Io,
  network: string,
  plugin: PluginConfig,
  sandbox: string,
): readonly string[] | string | undefined {
  if (CHAINED.has(plugin.type)) return undefined;
  const attach = CONNECTING[plugin.type];
  if (attach === undefined) return `not simulated: CNI plugin ${plugin.type}`;
  const attached = attach(io, network, plugin, sandbox);
  return attached.ok ? attached.ips : attached.error;
}

/** @param ip  the pod's main address */
export function removeFromNetwork(io: Io, ip: string): void {
  const interfaces = podInterfaces(io);
  const found = interfaces.get(ip);
  if (found === undefined) return;
  if (found.bridge === undefined) deleteInterface(hostLinks(io), found.device);
  else hostLinks(io).devices.delete(found.device);
  for (const each of found.addresses ?? [ip]) {
    interfaces.delete(each);
    releaseReservation(io, found.network, each);
  }
}
