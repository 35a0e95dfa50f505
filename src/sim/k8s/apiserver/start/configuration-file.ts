/** Decodes the configuration files that kube-apiserver reads strictly. */
import type { Support } from '../../../lib/flags/support.ts';
import { strictDecodingError } from '../../api/encoding/decode.ts';
import { type DecodedDocument, decodeDocument } from '../../api/encoding/document.ts';

/** Where Go creates the scheme of each kind. */
const SCHEMES = {
  AdmissionConfiguration: 'pkg/server/options/admission.go:50',
  AuthenticationConfiguration: 'pkg/kubeapiserver/options/authentication.go:853',
  AuthorizationConfiguration: 'pkg/apis/apiserver/load/load.go:32',
  PodSecurityConfiguration: 'k8s.io/pod-security-admission/admission/api/scheme/scheme.go:31',
};

/** Refuses unknown fields and repeated keys. @returns the fields and which of them are not simulated, or an error message */
export function decodeConfiguration(
  content: string,
  wanted: keyof typeof SCHEMES,
  support: Support,
  group = 'apiserver.config.k8s.io',
): DecodedDocument | string {
  const has = (apiVersion: string, kind: string) =>
    kind === wanted && ['v1', 'v1beta1', 'v1alpha1'].some((version) => apiVersion === `${group}/${version}`);
  const file = decodeDocument(content, { source: SCHEMES[wanted], has }, support);
  return typeof file === 'string' || file.complaints.length === 0 ? file : strictDecodingError(file.complaints);
}
