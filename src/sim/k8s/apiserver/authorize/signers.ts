/** Rights on a signer, which is no real resource. @source pkg/certauthorization/certauthorization.go */
import type { ApiServer, User } from '../memory.ts';
import { authorize } from './authorization.ts';

/** Whether a rule gives the user this verb on the signer, or on all signers of its domain. */
export function mayUseSigner(me: ApiServer, user: User, verb: 'approve' | 'sign' | 'attest', signer: string): boolean {
  const attributes = {
    user,
    verb,
    group: 'certificates.k8s.io',
    version: 'v1',
    resource: 'signers',
    subresource: '',
    namespace: '',
    path: '',
    fields: [],
  };
  return [signer, `${signer.split('/')[0]}/*`].some((name) => authorize(me, { ...attributes, name }).allowed);
}
