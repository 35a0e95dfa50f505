/**
 * Checks a write to the status of a PodCertificateRequest: the answer must be valid now, and its author must have the verb `sign` on the signer.
 * @source pkg/registry/certificates/podcertificaterequest/strategy.go
 */
import { goQuote } from '../../../lib/go-quote.ts';
import { semanticEqual } from '../../api/equal.ts';
import { type FieldError, forbiddenField } from '../../api/field-error.ts';
import { podcertificaterequests } from '../../api/kinds/access/podcertificaterequests.ts';
import type { KubeObject, PodCertificateRequest } from '../../api/types.ts';
import { validatePodCertificateStatus } from '../../api/validation/certificates/pod-certificate-status.ts';
import { mayUseSigner } from '../authorize/signers.ts';
import type { Server, User } from '../memory.ts';

/** @returns no errors for objects of other kinds */
export function podCertificateErrors(
  { me, io }: Server,
  user: User,
  object: KubeObject,
  old: KubeObject,
): readonly FieldError[] {
  if (!isRequest(object) || !isRequest(old)) return [];
  const errors = validatePodCertificateStatus(object, old, io.wallMs());
  const { signerName } = old.spec;
  if (errors.length > 0 || semanticEqual(object.status, old.status)) return errors;
  if (mayUseSigner(me, user, 'sign', signerName)) return [];
  const detail = `User ${goQuote(user.name)} is not permitted to "sign" for signer ${goQuote(signerName)}`;
  return [forbiddenField('spec.signerName', detail)];
}

function isRequest(object: KubeObject): object is PodCertificateRequest {
  return object.kind === podcertificaterequests.kind && object.apiVersion === podcertificaterequests.apiVersion;
}
