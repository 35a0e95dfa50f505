/** The versions of kubeadm's configuration files that a release of kubeadm reads. @source cmd/kubeadm/app/util/config/common.go */
import { KubectlError } from '../../../../sim/k8s/kubectl/errors.ts';
import { logPrefix } from '../../../../sim/k8s/kubectl/request-log.ts';
import { isKnownTo, removedIn } from '../../../../sim/lib/versions/releases.ts';
import type { CommandIo } from '../../context/command.ts';
import { versionOf } from './installed.ts';

const GROUP = 'kubeadm.k8s.io/';
const [DEPRECATED, CURRENT, EXPERIMENTAL] = [`${GROUP}v1beta3`, `${GROUP}v1beta4`, `${GROUP}v1`];
/** A version that went before the oldest simulated release → the last minor release that can migrate it. */
const LAST_READERS: Readonly<Record<string, number>> = {
  v1alpha1: 11,
  v1alpha2: 12,
  v1alpha3: 14,
  v1beta1: 15,
  v1beta2: 22,
};
const MIGRATE =
  "'kubeadm config migrate --old-config old-config-file --new-config new-config-file', which will write the new, similar spec using a newer API version.";

/** The kubeadm that reads a file. */
export interface Reader {
  readonly version: string;
  warn(source: string, problem: string): void;
}

export function readerOn(io: CommandIo): Reader {
  return {
    version: versionOf(io, 'kubeadm'),
    warn: (source, problem) => io.stderr(`${logPrefix('W', io.gateway.now(io.host))} ${source}] ${problem}\n`),
  };
}

/** @throws KubectlError if this kubeadm does not read that version */
export function checkApiVersion(apiVersion: string, kind: string, reader: Reader): void {
  if (!apiVersion.startsWith(GROUP) || apiVersion === CURRENT) return;
  const isKnown = isKnownTo(reader.version, apiVersion);
  const spec = `API spec: "${apiVersion}" (kind: "${kind}")`;
  const removal = isKnown ? undefined : removedIn(apiVersion);
  const lastReader = removal === undefined ? LAST_READERS[apiVersion.slice(GROUP.length)] : removal - 1;
  if (lastReader !== undefined)
    throw new KubectlError(
      `your configuration file uses an old ${spec}. Please use kubeadm v1.${lastReader} instead and run ${MIGRATE}`,
    );
  if (apiVersion === EXPERIMENTAL && isKnown)
    throw new KubectlError(
      `experimental ${spec} is not allowed. You can use the --allow-experimental-api flag if the command supports it.`,
    );
  if (apiVersion !== DEPRECATED)
    throw new KubectlError(
      `unknown configuration APIs: []schema.GroupVersionKind{schema.GroupVersionKind{Group:"kubeadm.k8s.io", Version:"${apiVersion.slice(GROUP.length)}", Kind:"${kind}"}}`,
    );
  reader.warn('common.go:100', `your configuration file uses a deprecated ${spec}. Please use ${MIGRATE}`);
}
