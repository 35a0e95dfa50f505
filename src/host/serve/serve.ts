/** Serves a cluster to real clients: a port for each API server and one for their load balancer, certificates and a kubeconfig. */

import { existsSync, readdirSync, rmSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { explainSaveProblem } from '../../platform/save-problem.ts';
import { API_PORT, hostsOf } from '../../sim/cluster/spec/hosts.ts';
import { isRunning } from '../nodejs/is-running.ts';
import { saveFile } from '../nodejs/save-file.ts';
import { type Certificates, makeCertificates, type Subject } from './certificate.ts';
import { ENTRY_NAME } from './context-name.ts';
import { etcdctlSettings, openEtcdPorts, urlOf } from './etcd/serve.ts';
import { ADMIN, exchangeIdentities } from './identity.ts';
import { retireKubeconfig, type WrittenKubeconfig, writeKubeconfig } from './kubeconfig.ts';
import type { LiveWorld } from './live-world.ts';
import { isReached, type LocalPort, openLocalPort } from './local-port.ts';
import { certificateTranslator } from './signed-certificates.ts';

export interface ServeOptions {
  readonly live: LiveWorld;
  /** The first port; 0 for any free ones. */
  readonly port: number;
  /** Folder for keys and certificates while the cluster runs. */
  readonly directory: string;
  /** Default: in `directory`. */
  readonly kubeconfig?: string | undefined;
  /** Also serve the etcd members. */
  readonly etcd?: boolean | undefined;
}

export interface Endpoint {
  readonly name: string;
  /** `https://127.0.0.1:16443` */
  readonly server: string;
}

export interface ServedEtcd {
  readonly endpoints: readonly Endpoint[];
  /** Environment variables for etcdctl: `ETCDCTL_ENDPOINTS` and the paths of its certificates. */
  readonly settings: Readonly<Record<string, string>>;
}

export interface Served {
  readonly live: LiveWorld;
  readonly kubeconfig: string;
  /** What each port forwards to; first the address in the kubeconfig. */
  readonly endpoints: readonly Endpoint[];
  readonly etcd?: ServedEtcd | undefined;
  /** @returns what `WrittenKubeconfig.retire` does */
  close(): string | undefined;
}

const KUBECONFIG = 'kubeconfig';
const DAY_MS = 86_400_000;
const ETCD_CLIENT: Subject = { cn: 'kube-etcd-healthcheck-client' };

/** @returns an error message on failure */
export async function serve(options: ServeOptions): Promise<Served | string> {
  const { live, directory } = options;
  const { world } = live;
  const certificates = makeCertificates(ENTRY_NAME, { server: 'kube-apiserver', client: ADMIN });
  const identities = exchangeIdentities(world);
  const localPorts: { readonly name: string; readonly address: string; readonly localPort: LocalPort }[] = [];
  let written: WrittenKubeconfig | string | undefined;
  const close = () => {
    process.off('exit', close);
    live.stop();
    for (const { localPort } of localPorts) localPort.close();
    const previous = typeof written === 'object' ? written.retire() : undefined;
    removeKeys(directory);
    return previous;
  };
  // Also removes the keys when the process ends in another way.
  process.once('exit', close);
  const unsaved = saveCertificates(directory, certificates);
  if (unsaved !== undefined) {
    close();
    return unsaved;
  }
  const { authority, server, client } = certificates;
  const tls = { certificate: server.certificate, key: server.key, ca: authority.certificate };
  const translate = certificateTranslator(authority);
  for (const [index, { name, ip }] of hostsOf(world.spec).filter(isReached).entries()) {
    const address = `${ip}:${API_PORT}`;
    const port = options.port === 0 ? 0 : options.port + index;
    try {
      localPorts.push({
        name,
        address,
        localPort: await openLocalPort({ live, identities, address, port, tls, translate }),
      });
    } catch (error) {
      close();
      return `port ${port} of 127.0.0.1 cannot be opened (${codeOf(error)}); choose another with --port, or 0 for any that is free.`;
    }
  }
  const endpoints = localPorts.map(({ name, localPort }) => ({ name, server: `https://127.0.0.1:${localPort.port}` }));
  const etcd = options.etcd === true ? await serveEtcd(options) : undefined;
  if (typeof etcd === 'string') {
    close();
    return etcd;
  }
  localPorts.push(...(etcd?.localPorts ?? []));
  live.onMove((isElsewhere) => {
    for (const { address, localPort } of localPorts) {
      if (isElsewhere) localPort.closeConnections();
      localPort.setOpen(live.isShown() && world.kernel.state.listeners.has(address));
    }
  });
  const kubeconfig = options.kubeconfig ?? join(directory, KUBECONFIG);
  const { certificate, key } = client;
  written = writeKubeconfig(kubeconfig, {
    server: endpoints[0]?.server ?? '',
    ca: authority.certificate,
    certificate,
    key,
    keyFile: resolve(directory, 'client.key'),
  });
  if (typeof written === 'string') {
    close();
    return written;
  }
  return { live, kubeconfig, endpoints, etcd, close };
}

async function serveEtcd({ live, port, directory }: ServeOptions) {
  const certificates = makeCertificates('etcd-ca', { server: 'etcd', client: ETCD_CLIENT });
  const place = join(directory, 'etcd');
  const unsaved = saveCertificates(place, certificates);
  if (unsaved !== undefined) return unsaved;
  const localPorts = await openEtcdPorts(live, certificates, port === 0);
  const endpoints = localPorts.map((localPort) => ({ name: localPort.name, server: urlOf(localPort) }));
  return { localPorts, endpoints, settings: etcdctlSettings(localPorts, place) };
}

/** Writes the keys and certificates, including `ca.key` to sign certificates for other users. @returns an error message on failure */
function saveCertificates(directory: string, { authority, client }: Certificates): string | undefined {
  const files = {
    'ca.crt': authority.certificate,
    'ca.key': authority.key,
    'client.crt': client.certificate,
    'client.key': client.key,
  };
  for (const [name, content] of Object.entries(files)) {
    const problem = saveFile(join(directory, name), content, { mode: 0o600, makesFolders: true });
    if (problem) return explainSaveProblem(problem);
  }
  return undefined;
}

/** Removes everything except the kubeconfig, which still has the cluster's address. */
function removeKeys(directory: string): void {
  for (const name of existsSync(directory) ? readdirSync(directory) : [])
    if (name !== KUBECONFIG) rmSync(join(directory, name), { recursive: true, force: true });
}

/**
 * Cleans up after killed processes, each of which had a folder named after its PID: removes the keys at once, but the kubeconfig only after a
 * day, because a terminal may still use it.
 */
export function tidyUp(parent: string): void {
  for (const name of existsSync(parent) ? readdirSync(parent) : []) {
    const directory = join(parent, name);
    if (!/^\d+$/.test(name) || isRunning(Number(name))) continue;
    try {
      tidyFolder(directory);
    } catch (error) {
      // Parallel tests start several servers at once, and another one has removed the folder.
      if (codeOf(error) !== 'ENOENT') throw error;
    }
  }
}

function tidyFolder(directory: string): void {
  const kubeconfig = join(directory, KUBECONFIG);
  const { mtimeMs } = statSync(existsSync(kubeconfig) ? kubeconfig : directory);
  if (!existsSync(kubeconfig) || Date.now() - mtimeMs > DAY_MS) {
    rmSync(directory, { recursive: true, force: true });
    return;
  }
  if (existsSync(join(directory, 'client.key'))) retireKubeconfig(kubeconfig);
  removeKeys(directory);
}

function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : String(error);
}
