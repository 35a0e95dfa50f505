/**
 * NodeRestriction lets a kubelet request a certificate only for one of its pods, from a signer that the pod names.
 * @source plugin/pkg/admission/noderestriction/admission.go admitPodCertificateRequest
 */
import { certificateSources } from '../../../api/pods/certificate-sources.ts';
import { unknownError } from '../../../api/status.ts';
import type { Pod, PodCertificateRequest, Status } from '../../../api/types.ts';
import { authorize } from '../../authorize/authorization.ts';
import { cached } from '../../watch/watch-cache.ts';
import { type Admission, forbid } from '../admission-plugin.ts';

const NAMED = 'named in the PodCertificateRequest';

/** What may only be a lag of the server's caches is a server error, so that the kubelet tries again. */
export function refuseNodeCertificate(
  admission: Admission,
  nodeName: string,
  request: PodCertificateRequest | undefined,
): Status | undefined {
  const { server, namespace, operation } = admission;
  if (request === undefined || operation !== 'CREATE') return forbid(admission, `unexpected operation ${operation}`);
  const { spec } = request;
  const [podKey, accountKey] = [`${namespace}/${spec.podName}`, `${namespace}/${spec.serviceAccountName}`];
  const about = `PodCertificateRequest for pod "${podKey}"`;
  const missing = (what: string, key: string, name: string) =>
    unknownError(`while retrieving ${what} "${key}" ${NAMED}: ${what.replace(' ', '')} "${name}" not found`);
  if (spec.nodeName !== nodeName)
    return forbid(
      admission,
      `PodCertificateRequest.Spec.NodeName="${spec.nodeName}", which is not the requesting node "${nodeName}"`,
    );
  const node = cached(server.me, '/registry/minions', nodeName);
  if (node === undefined) return missing('node', nodeName, nodeName);
  if (node.metadata.uid !== spec.nodeUID)
    return unknownError(
      `${about} names node UID "${spec.nodeUID}", inconsistent with the running node ("${node.metadata.uid}")`,
    );
  const pod = cached(server.me, '/registry/pods', podKey) as Pod | undefined;
  if (pod === undefined) return missing('pod', podKey, spec.podName);
  if (pod.metadata.uid !== spec.podUID)
    return unknownError(
      `${about} contains pod UID ("${spec.podUID}") which differs from running pod "${pod.metadata.uid}"`,
    );
  if (pod.spec.nodeName !== nodeName)
    return forbid(admission, `pod "${podKey}" is not running on node "${nodeName}" ${NAMED}`);
  if (pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined)
    return forbid(admission, `pod "${podKey}" is a mirror pod`);
  const { serviceAccountName = '' } = pod.spec;
  if (serviceAccountName !== spec.serviceAccountName)
    return forbid(
      admission,
      `${about} contains serviceAccountName ("${spec.serviceAccountName}") that differs from running pod ("${serviceAccountName}")`,
    );
  const account = cached(server.me, '/registry/serviceaccounts', accountKey);
  if (account === undefined) return missing('service account', accountKey, serviceAccountName);
  if (account.metadata.uid !== spec.serviceAccountUID)
    return unknownError(
      `${about} names service account UID "${spec.serviceAccountUID}", which differs from the running service account ("${account.metadata.uid}")`,
    );
  if (mayAskSigner(admission, pod, request)) return undefined;
  return forbid(
    admission,
    `pod "${podKey}" does not mount a podCertificate projected volume for signer "${spec.signerName}"`,
  );
}

function mayAskSigner({ server, request }: Admission, pod: Pod, { spec }: PodCertificateRequest): boolean {
  const sources = (pod.spec.volumes ?? []).flatMap(certificateSources);
  if (sources.some(({ podCertificate }) => podCertificate?.signerName === spec.signerName)) return true;
  return authorize(server.me, {
    ...request.attributes,
    verb: 'request-serviceaccounts-podcertificate-signer',
    resource: spec.signerName.replaceAll('/', ':'),
    name: spec.serviceAccountName,
  }).allowed;
}
