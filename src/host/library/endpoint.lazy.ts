/** A port on 127.0.0.1 and a kubeconfig for a cluster. Unlike `serve`, it opens at once, because `cluster.kubeconfig` is a property. */
import { mkdtempSync, rmSync } from 'node:fs';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { API_PORT, hostsOf } from '../../sim/cluster/spec/hosts.ts';
import { makeCertificates } from '../serve/certificate.ts';
import { ENTRY_NAME } from '../serve/context-name.ts';
import { HOST, isBun } from '../serve/host.ts';
import { ADMIN, exchangeIdentities } from '../serve/identity.ts';
import { writeKubeconfig } from '../serve/kubeconfig.ts';
import type { LiveWorld } from '../serve/live-world.ts';
import { createLocalServer, isReached, localPortOf } from '../serve/local-port.ts';
import { certificateTranslator } from '../serve/signed-certificates.ts';
import { type Connections, trackConnections } from './connections.ts';
import { takePort } from './ports.ts';

export interface Endpoint {
  /** The path of the file. */
  readonly kubeconfig: string;
  readonly connections: Connections;
  close(): void;
}

export interface EndpointOptions {
  readonly onConnection?: () => void;
  /** While the API server is down, the port takes each request and breaks its connection. Otherwise it is closed. */
  readonly staysOpen?: boolean;
}

/** The folders of clusters that are still open. They contain keys, so they are removed when the process exits. */
const folders = new Set<string>();

export function openEndpoint(
  live: LiveWorld,
  { onConnection = () => {}, staysOpen = false }: EndpointOptions,
): Endpoint {
  if (isBun())
    throw new Error(
      'kubeconfig: real clients cannot connect on Bun; run this test with Node, or use run, apply, get and list.',
    );
  const { world } = live;
  const address = `${hostsOf(world.spec).find(isReached)?.ip}:${API_PORT}`;
  const { authority, server: own, client } = makeCertificates(ENTRY_NAME, { server: 'kube-apiserver', client: ADMIN });
  const ca = authority.certificate;
  const server = createLocalServer({
    live,
    address,
    identities: exchangeIdentities(world),
    tls: { certificate: own.certificate, key: own.key, ca },
    translate: certificateTranslator(authority),
  });
  const folder = createFolder();
  const port = takePort();
  if (port === undefined) {
    removeFolder(folder);
    throw new Error(`kubeconfig: no port can be opened on ${HOST}.`);
  }
  const localPort = localPortOf(port.listener, port.number);
  // A cluster that was not closed does not keep the process alive, even if a client keeps an idle connection.
  port.listener.on('connection', (socket: Socket) => server.emit('connection', socket.unref()));
  const connections = trackConnections(server, onConnection);
  const close = () => {
    connections.stop();
    localPort.close();
    port.release();
    removeFolder(folder);
  };
  const kubeconfig = join(folder, 'kubeconfig');
  const { certificate, key } = client;
  const written = writeKubeconfig(kubeconfig, { server: `https://${HOST}:${localPort.port}`, ca, certificate, key });
  if (typeof written === 'string') {
    close();
    throw new Error(`kubeconfig: ${written}`);
  }
  const followApiServer = () =>
    folders.has(folder) && localPort.setOpen(staysOpen || world.kernel.state.listeners.has(address));
  live.onMove(followApiServer);
  followApiServer();
  return { kubeconfig, connections, close };
}

function createFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'k8s-descompuesto-'));
  if (folders.size === 0) process.on('exit', removeFolders);
  folders.add(folder);
  return folder;
}

function removeFolder(folder: string): void {
  rmSync(folder, { recursive: true, force: true });
  folders.delete(folder);
  if (folders.size === 0) process.off('exit', removeFolders);
}

function removeFolders(): void {
  for (const folder of folders) removeFolder(folder);
}
