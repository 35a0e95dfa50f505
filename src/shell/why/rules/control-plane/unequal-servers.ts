/** Finds differences between the API servers of one cluster, which make the answer depend on the server that gets a request. */

import type { Memories } from '../../../../sim/cluster/observe/processes.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { machineRef } from '../../../../sim/diagnosis/refs.ts';
import { privateKeyIdOf } from '../../../../sim/lib/certificates/certificate.ts';
import { inputFinding } from '../../changes/input-finding.ts';
import { lastChangeToFile } from '../../changes/past-inputs.ts';
import { deepest } from '../../core/deepest.ts';
import { type Finding, finding, type Investigation, processesOf, proven } from '../../core/finding.ts';

interface Server {
  readonly host: string;
  readonly me: Memories['kube-apiserver'];
}

/** Flags that decide what a request is answered. */
const REQUEST_FLAGS: Readonly<Record<string, (options: Server['me']['options']) => unknown>> = {
  '--allow-privileged': ({ allowPrivileged }) => allowPrivileged,
  '--anonymous-auth': ({ anonymousAuth }) => anonymousAuth,
  '--authorization-mode': ({ authorizationModes }) => authorizationModes,
  '--enable-admission-plugins, --disable-admission-plugins': ({ admissionPlugins }) => admissionPlugins,
  '--enable-bootstrap-token-auth': ({ bootstrapTokens }) => bootstrapTokens,
  '--runtime-config': ({ runtimeConfig }) => [...runtimeConfig].sort(),
  '--service-account-issuer': ({ serviceAccountIssuers }) => [...serviceAccountIssuers].sort(),
  '--api-audiences': ({ apiAudiences }) => [...apiAudiences].sort(),
  '--service-cluster-ip-range': ({ serviceClusterIpRanges }) => serviceClusterIpRanges,
  '--service-node-port-range': ({ nodePorts }) => nodePorts,
};

export function whyServersDiffer(context: Investigation): Finding | undefined {
  const servers = processesOf(context, 'kube-apiserver')
    .map(({ host, memory }) => ({ host, me: memory }))
    .filter(({ me }) => me.cache.synced);
  const pairs = servers.flatMap((one) =>
    servers.filter((other) => other !== one).map((other) => [one, other] as const),
  );
  return deepest(
    ...[whyOtherKeys, whyOtherAuthority, whyOtherFlags].map((compare) =>
      latestOf(pairs.map(([one, other]) => compare(context, one, other))),
    ),
  );
}

/** Each pair is compared in both directions, and the server that was changed last is the odd one. */
function latestOf(findings: readonly (Finding | undefined)[]): Finding | undefined {
  const changed = latest(...findings.map((each) => each?.because[0]));
  return findings.find((each) => each !== undefined && each.because[0] === changed);
}

function whyOtherKeys(context: Investigation, one: Server, other: Server): Finding | undefined {
  const refuses = (verifier: Server, signer: Server) =>
    !verifier.me.credentials.serviceAccountKeys.includes(privateKeyIdOf(signer.me.credentials.signingKey) ?? '');
  const [verifier, signer] = refuses(one, other) ? [one, other] : [other, one];
  if (!refuses(verifier, signer)) return undefined;
  const { serviceAccountKeyFiles, serviceAccountSigningKeyFile } = one.me.options;
  const isKey = (path: string) => [...serviceAccountKeyFiles, serviceAccountSigningKeyFile].includes(path);
  return finding(
    { kind: 'otherTokenKeys', subject: machineRef(verifier.host), signer: signer.host },
    lastChangeToKeys(context, one.host, isKey) ?? lastChangeToFlags(context, one.host),
  );
}

/** kubeadm makes new keys only where somebody has removed the old ones. */
function lastChangeToKeys(context: Investigation, host: string, isKey: (path: string) => boolean): Finding | undefined {
  const made = context.inputs.findLastIndex(
    ({ input }) => input.type === 'write-file' && 'by' in input && input.host === host && isKey(input.path),
  );
  const own = lastChangeToFile(context, host, isKey);
  if (own !== undefined || made < 0) return own;
  return proven(inputFinding(context, made, { kind: 'newTokenKeys', host }));
}

function whyOtherAuthority(context: Investigation, one: Server, other: Server): Finding | undefined {
  const [own, others] = [one.me.credentials.clientCa.trim(), other.me.credentials.clientCa.trim()];
  // During a rotation, one file holds both certificates.
  if (own.includes(others) || others.includes(own)) return undefined;
  return finding(
    { kind: 'serversDiffer', subject: machineRef(one.host), other: other.host, flag: '--client-ca-file' },
    lastChangeToFile(context, one.host, (path) => path === one.me.options.clientCaFile) ??
      lastChangeToFlags(context, one.host),
  );
}

function whyOtherFlags(context: Investigation, one: Server, other: Server): Finding | undefined {
  const [flag] =
    Object.entries(REQUEST_FLAGS).find(
      ([, read]) => JSON.stringify(read(one.me.options)) !== JSON.stringify(read(other.me.options)),
    ) ?? [];
  if (flag === undefined) return undefined;
  return finding(
    { kind: 'serversDiffer', subject: machineRef(one.host), other: other.host, flag },
    lastChangeToFlags(context, one.host),
  );
}

function lastChangeToFlags(context: Investigation, host: string): Finding | undefined {
  return lastChangeToFile(context, host, (path) => /\/kube-apiserver\.(yaml|service)$/.test(path));
}
