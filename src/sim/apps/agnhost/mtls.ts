/**
 * `agnhost mtlsserver` and `agnhost mtlsclient`: the client calls every ten seconds, and the server answers with the SPIFFE identity in the
 * client's certificate.
 * @source test/images/agnhost/mtlsserver, test/images/agnhost/mtlsclient
 */
import { klog } from '../../k8s/client/klog.ts';
import { checkKeyPair, onlyPrivateKey, parseCertificates, verify } from '../../lib/certificates/certificate.ts';
import { urisOf } from '../../lib/certificates/x509.ts';
import { flagTable, flagText } from '../../lib/flags/flag-table.ts';
import { type AppRequest, type AppResponse, statusText } from '../../lib/network/http.ts';
import { SECOND } from '../../lib/units.ts';
import { cobraFlags } from '../shared/cobra.ts';
import { getResult } from '../shared/go-client.ts';
import { goLog, type HandlerResponse, httpError, serveRoutes } from '../shared/go-http.ts';
import { end, type Server, type ServerRun } from '../shared/server.ts';

const POLL_US = 10 * SECOND;

const missingFile = (path: string) => `open ${path}: no such file or directory`;

/** @returns the values of the flags; undefined after exiting, because one of them is missing */
function requiredFlags(run: ServerRun, names: string): string[] | undefined {
  const flags = cobraFlags(run, flagTable({ string: names }));
  const values = flags && names.split(' ').map((name) => flagText(flags, name));
  if (values?.includes('') !== true) return values;
  end(run, 1, 'Error: missing required flags');
  return undefined;
}

export const mtlsServer: Server<{ trustBundle: string }> = {
  init: () => ({ trustBundle: '' }),
  start(run) {
    const [address, credentials = '', trustBundle = ''] =
      requiredFlags(run, 'listen server-creds spiffe-trust-bundle') ?? [];
    if (address === undefined) return;
    run.state.trustBundle = trustBundle;
    const problem = listen(run, address, credentials, trustBundle);
    if (problem !== undefined) end(run, 1, `Error: error while serving: ${problem}`);
  },
  onRequest: (run, incoming) =>
    serveRoutes(run, incoming, {
      '/spiffe-echo': (_, { request }) =>
        ['GET', 'HEAD'].includes(request.method)
          ? echoIdentity(run, incoming.clientCertificate)
          : httpError('Method Not Allowed', 405),
    }),
};

/** @returns the error, if any */
function listen({ io }: ServerRun, address: string, credentialsPath: string, trustPath: string): string | undefined {
  const [roots, bundle] = [io.readFile(trustPath), io.readFile(credentialsPath)];
  if (roots === undefined) return `while reading SPIFFE trust anchors: ${missingFile(trustPath)}`;
  if (parseCertificates(roots).length === 0) return 'failed to append client certs from PEM';
  if (bundle === undefined) return `while loading server key pair: ${missingFile(credentialsPath)}`;
  const problem = checkKeyPair(bundle, bundle);
  if (problem !== undefined) return `while loading server key pair: ${problem}`;
  const [, ip = '', port] = /^\[?(.*?)\]?:(\d+)$/.exec(address) ?? [];
  if (port === undefined) return `while listening: listen tcp: address ${address}: missing port in address`;
  if (Number(port) > 65_535) return `while listening: listen tcp: address ${port}: invalid port`;
  const tls = { ...splitBundle(bundle), clientAuth: 'request' } as const;
  const isListening = io.listen(Number(port), { tls, ...(!['', '0.0.0.0', '::'].includes(ip) && { ip }) });
  return isListening ? undefined : `while listening: listen tcp ${address}: bind: address already in use`;
}

/** Only the certificates of a credential bundle are shown to the peer. */
function splitBundle(bundle: string): { readonly certificate: string; readonly key: string } {
  const key = onlyPrivateKey(bundle);
  return { certificate: bundle.replace(key, ''), key };
}

function echoIdentity(run: ServerRun<{ trustBundle: string }>, chain = ''): HandlerResponse {
  const refused = httpError('SPIFFE client certificate authentication required', 401);
  const [leaf] = parseCertificates(chain);
  if (leaf === undefined) return refused;
  const roots = run.io.readFile(run.state.trustBundle);
  if (roots === undefined) {
    goLog(run, `Error while reading SPIFFE trust anchors: ${missingFile(run.state.trustBundle)}`);
    return httpError('Internal Error', 500);
  }
  // The real server names no usage, and Go's default is that of a server.
  const problem = verify(chain, { roots, nowMs: run.io.wallMs(), usage: 'server auth' });
  if (problem !== undefined) {
    goLog(run, `Error while verifying SPIFFE client certificate: ${problem}`);
    return refused;
  }
  const uris = urisOf(leaf);
  if (uris.length === 1) return { body: `Client Identity: ${uris[0]}` };
  goLog(run, `SPIFFE client certificate did not have 1 URI SAN, count: ${uris.length}`);
  return httpError('Malformed SPIFFE certificate', 401);
}

interface Client {
  url: string;
  trustBundle: string;
  credentials: string;
}

export const mtlsClient: Server<Client, 'poll', AppResponse> = {
  init: () => ({ url: '', trustBundle: '', credentials: '' }),
  start(run) {
    const [url, trustBundle, credentials] =
      requiredFlags(run, 'fetch-url server-trust-bundle client-cred-bundle') ?? [];
    if (url === undefined) return;
    if (!/^(\/|[a-z][a-z\d+.-]*:)/i.test(url))
      return end(run, 1, `Error: invalid --fetch-url: parse "${url}": invalid URI for request`);
    Object.assign(run.state, { url, trustBundle, credentials });
    armPoll(run);
  },
  onTimer(run) {
    armPoll(run);
    const problem = poll(run);
    if (problem !== undefined) logFailure(run, problem);
  },
  onReply(run, reply) {
    const result = getResult(reply, run.state.url);
    if (!result.ok) logFailure(run, `while getting URL: ${result.error}`);
    else if (result.status >= 300)
      logFailure(run, `non-2xx status ${result.status} "${result.status} ${statusText(result.status)}"`);
    else goLog(run, `Got response body: ${result.body}`);
  },
};

function armPoll({ io }: ServerRun): void {
  io.setTimer('poll', POLL_US, { type: 'TIMER', name: 'poll' });
}

/** Reads its files for each request, so it follows a renewal. @returns the error, if it cannot send the request */
function poll({ io, state: { url, trustBundle, credentials } }: ServerRun<Client>): string | undefined {
  const [ca, bundle] = [io.readFile(trustBundle), io.readFile(credentials)];
  if (ca === undefined) return `while reading service trust bundle: ${missingFile(trustBundle)}`;
  if (bundle === undefined) return `while reading client credential bundle: ${missingFile(credentials)}`;
  const identity = splitBundle(bundle);
  if (identity.key === '') return 'client credential bundle had no private key';
  if (parseCertificates(bundle).length === 0) return 'client credential bundle had no certificates';
  const [, scheme = '', host = '', path] = /^([^:/]*):?(?:\/\/([^/]*))?(.*)$/.exec(url) ?? [];
  if (scheme !== 'http' && scheme !== 'https')
    return `while getting URL: Get "${url}": unsupported protocol scheme "${scheme}"`;
  const address = /:\d+$/.test(host) ? host : `${host}:${scheme === 'https' ? 443 : 80}`;
  const request: AppRequest = {
    method: 'GET',
    path: path || '/',
    headers: { Host: host, 'User-Agent': 'Go-http-client/1.1' },
  };
  io.request(address, request, { tag: 'poll', ...(scheme === 'https' && { tls: { ca, ...identity } }) });
  return undefined;
}

function logFailure({ io }: ServerRun, error: string): void {
  klog(io, 'E', 'client.go:71', `while sending requests to the server: ${error}`);
}
