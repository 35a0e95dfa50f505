/**
 * Service account token controller: fills Secrets of type kubernetes.io/service-account-token with a token that does not expire, and
 * deletes those whose ServiceAccount is gone. Always writes as the controller manager itself. Models
 * pkg/controller/serviceaccount/tokens_controller.go.
 */

import { encodeBase64 } from '../../../lib/base64.ts';
import { signingKeyOf } from '../../../lib/certificates/certificate.ts';
import { flagText } from '../../../lib/flags/flag-table.ts';
import { signSecretToken } from '../../api/certificates/service-account-token.ts';
import { semanticEqual } from '../../api/equal.ts';
import type { KubeObject, Secret } from '../../api/types.ts';
import { defineController, NOTHING_TO_DO, type ReconcileResult, type View } from '../controller.ts';
import { objectPath } from '../resources.ts';
import { rootCaProblem } from './service-account.ts';

const TYPE = 'kubernetes.io/service-account-token';
const ACCOUNT = 'kubernetes.io/service-account.name';
const ACCOUNT_UID = 'kubernetes.io/service-account.uid';

export const serviceAccountTokenController = defineController({
  name: 'serviceaccount-token-controller',
  account: '',
  flagProblem(flags, readFile) {
    const path = flagText(flags, 'service-account-private-key-file');
    if (path === '') return undefined;
    if (readFile(path) !== undefined) return rootCaProblem(flags, readFile);
    return `error reading key for service account token controller: open ${path}: no such file or directory`;
  },
  watches: ['secrets', 'serviceaccounts'],
  workers: 5,
  workersFlag: 'concurrent-serviceaccount-token-syncs',
  keysOf({ resource, type, key, object }, view) {
    if (resource === 'secrets') return type !== 'deleted' && object.type === TYPE ? [key] : [];
    if (type !== 'deleted') return [];
    const { namespace, name } = object.metadata;
    return [...view.list('secrets')]
      .filter((secret) => secret.metadata.namespace === namespace && secret.type === TYPE)
      .filter(({ metadata }) => metadata.annotations?.[ACCOUNT] === name)
      .map(({ metadata }) => `${namespace}/${metadata.name}`);
  },
  reconcile(key, view) {
    const secret = view.get('secrets', key);
    if (secret === undefined || secret.type !== TYPE) return NOTHING_TO_DO;
    const { namespace = '', annotations = {} } = secret.metadata;
    const path = `/api/v1/namespaces/${namespace}/serviceaccounts/${annotations[ACCOUNT]}`;
    const isMeant = (account: KubeObject | undefined) =>
      account !== undefined && (annotations[ACCOUNT_UID] ?? account.metadata.uid) === account.metadata.uid;
    const known = view.get('serviceaccounts', `${namespace}/${annotations[ACCOUNT]}`);
    if (known !== undefined && isMeant(known)) return fill(secret, known, view);
    // The cache may be stale: ask the API server.
    const answer = view.readReply;
    if (answer === undefined) return { writes: [], read: { method: 'GET', path } };
    const account = answer.ok ? (answer.body as KubeObject) : undefined;
    if (account !== undefined && isMeant(account)) return fill(secret, account, view);
    if (!answer.ok && answer.status !== 404) return { writes: [], requeueAfterMs: 1_000 };
    const body = { preconditions: { uid: secret.metadata.uid } };
    return {
      writes: [{ request: { method: 'DELETE', path: objectPath('secrets', secret), body }, tolerate: [404, 409] }],
    };
  },
});

function fill(secret: Secret, account: KubeObject, view: View): ReconcileResult {
  const [ca, key] = ['root-ca-file', 'service-account-private-key-file'].map((flag) => view.readFile(view.flag(flag)));
  const signingKey = signingKeyOf(key ?? '');
  const { namespace = '', name, annotations } = secret.metadata;
  const { name: accountName, uid = '' } = account.metadata;
  if (signingKey === undefined) return NOTHING_TO_DO;
  const token = () => signSecretToken({ namespace, account: { name: accountName, uid }, secret: name }, signingKey);
  const data = {
    ...secret.data,
    ...(ca !== undefined && { 'ca.crt': encodeBase64(ca) }),
    namespace: secret.data?.['namespace'] || encodeBase64(namespace),
    token: secret.data?.['token'] || encodeBase64(token()),
  };
  if (semanticEqual(data, secret.data ?? {})) return NOTHING_TO_DO;
  const metadata = { ...secret.metadata, annotations: { ...annotations, [ACCOUNT]: accountName, [ACCOUNT_UID]: uid } };
  const body = { ...secret, metadata, data };
  return { writes: [{ request: { method: 'PUT', path: objectPath('secrets', secret), body }, tolerate: [404, 409] }] };
}
