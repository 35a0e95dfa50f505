/**
 * The subresources, besides `status`, that take the whole object and change one part of it.
 * @source pkg/registry/core/{pod,namespace}/strategy.go, pkg/registry/certificates/certificates/strategy.go
 */
import { record } from '../../../lib/fields.ts';
import { formatTime } from '../../../lib/time/time.ts';
import { semanticEqual } from '../../api/equal.ts';
import type { FieldError } from '../../api/field-error.ts';
import { withConditions } from '../../api/kinds/access/certificatesigningrequests.ts';
import { pushComplaints, validateKubeFinalizers, validateMetadataUpdate } from '../../api/metadata.ts';
import { isQualifiedName } from '../../api/names.ts';
import type { CertificateSigningRequest, KubeObject, Pod } from '../../api/types.ts';
import { validateSigningStatus } from '../../api/validation/certificate-validation.ts';
import { withDeclaredErrors } from '../../api/validation/declared/declared-errors.ts';
import { textsIn } from '../../api/validation/fields.ts';
import { prepareResize, validateResize } from '../../api/validation/pods/pod-resize.ts';
import { validateEphemeralUpdate } from '../../api/validation/pods/pod-update.ts';

interface Strategy<T extends KubeObject = KubeObject> {
  /** The old object with the wanted part. It runs before and after the mutating plugins, so it is idempotent. */
  prepare(wanted: T, old: T, nowMs: number): T;
  validate(object: T, old: T): readonly FieldError[];
}

const finalize: Strategy = {
  prepare: ({ metadata, spec }, old) => ({ ...old, metadata, spec }),
  validate(namespace, old) {
    const errors = [...validateMetadataUpdate(namespace.metadata, old.metadata)];
    const finalizers = textsIn(record(namespace['spec'])['finalizers']);
    for (const [i, name] of finalizers.entries())
      pushComplaints(errors, `spec.finalizers[${i}]`, name, isQualifiedName(name));
    validateKubeFinalizers(errors, finalizers, (i) => `spec.finalizers[${i}]`);
    return errors;
  },
};

const approval: Strategy<CertificateSigningRequest> = {
  prepare: ({ metadata, status }, old, nowMs) => ({
    ...withConditions(old, status?.conditions, formatTime(nowMs)),
    metadata,
  }),
  validate(request, old) {
    const errors = [
      ...validateSigningStatus(request, old, true),
      ...validateMetadataUpdate(request.metadata, old.metadata),
    ];
    return withDeclaredErrors(errors, 'certificates.CertificateSigningRequest', request, old);
  },
};

const ephemeralContainers: Strategy<Pod> = {
  prepare({ spec: { ephemeralContainers = [] } }, old) {
    if (semanticEqual(ephemeralContainers, old.spec.ephemeralContainers ?? [])) return old;
    const generation = (old.metadata.generation ?? 0) + 1;
    return { ...old, metadata: { ...old.metadata, generation }, spec: { ...old.spec, ephemeralContainers } };
  },
  validate: validateEphemeralUpdate,
};

const resize: Strategy<Pod> = { prepare: prepareResize, validate: validateResize };

export const SUBRESOURCE_STRATEGIES: ReadonlyMap<string, Strategy> = new Map<string, Strategy>([
  ['finalize', finalize],
  ['approval', approval],
  ['ephemeralcontainers', ephemeralContainers],
  ['resize', resize],
]);
