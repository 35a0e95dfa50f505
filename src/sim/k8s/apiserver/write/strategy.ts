/**
 * Runs the strategy of a kind on an admitted object: sets the fields that belong to the server, allocates addresses and ports, and validates.
 * @source staging/src/k8s.io/apiserver/pkg/registry/rest/{create,update}.go
 */
import { formatTime } from '../../../lib/time/time.ts';
import { type FieldError, fieldErrorText } from '../../api/field-error.ts';
import type { Kind } from '../../api/kind.ts';
import { withTaintTime } from '../../api/kinds/cluster/devicetaintrules.ts';
import { invalidObject, notSimulated } from '../../api/status.ts';
import type { KubeObject, Status } from '../../api/types.ts';
import { validateAdminAccess } from '../../api/validation/devices/admin-access.ts';
import type { ApiRequest, Change, Server } from '../memory.ts';
import { isDryRun, kindOf, warn } from '../request.ts';
import { cached } from '../watch/watch-cache.ts';
import { claimStatusErrors } from './claim-status-rights.ts';
import { podCertificateErrors } from './pod-certificate-answer.ts';
import { privilegedContainers } from './privileged-containers.ts';
import { allocateService } from './service-allocation.ts';
import { SUBRESOURCE_STRATEGIES } from './subresource-strategies.ts';

type Prepared = Pick<Change, 'object' | 'also'> & { readonly refused?: Status | undefined };

export function prepare(server: Server, request: ApiRequest, kind: Kind, change: Change): Prepared {
  const { operation, subresource, object, old } = change;
  const { me, io } = server;
  // Another version of a built-in kind may validate the stored form more strictly.
  const asked = kindOf(server, request);
  const rules = asked?.conversion === undefined ? kind : asked;
  const adminAccessErrors = (claim: KubeObject, before?: KubeObject) =>
    kind.group === 'resource.k8s.io'
      ? validateAdminAccess(cached(me, '/registry/namespaces', claim.metadata.namespace ?? ''), claim, before)
      : [];
  const timed = (wanted: KubeObject) => withTaintTime(wanted, old, io.wallMs());
  const addWarning = (text: string) => warn(request, text);
  const allocated = (wanted: KubeObject) => allocateService(server, kind, wanted, old, isDryRun(request));
  const validated = (prepared: Prepared, errorsOf: (object: KubeObject) => readonly FieldError[]): Prepared => {
    if (prepared.refused !== undefined) return prepared;
    let errors = errorsOf(prepared.object);
    if (!me.options.allowPrivileged && subresource !== 'status')
      errors = [...errors, ...privilegedContainers(kind, prepared.object, old)];
    if (errors.length === 0) return prepared;
    // An object whose only fault is a limit of the simulator may be valid.
    const [limit, ...others] = errors.map(({ body }) => /: not simulated: ([^"]*)$/.exec(body)?.[1]);
    if (limit !== undefined && !others.includes(undefined)) return { object, refused: notSimulated(limit) };
    if (kind.custom === undefined && !EXTENSION_GROUPS.includes(kind.group)) errors = withoutRepeats(errors);
    return { object, refused: invalidObject(kind, (old ?? prepared.object).metadata.name, errors) };
  };
  if (operation === 'CREATE')
    return validated(allocated(kind.prepareCreate(requestedBy(request, kind, timed(object)))), (created) => [
      ...adminAccessErrors(created),
      ...rules.validate(created),
    ]);
  if (operation === 'DELETE' || old === undefined || change.remove) return { object };
  switch (subresource) {
    case '':
    case 'scale':
      return validated(allocated(kind.prepareUpdate(timed(object), old)), (updated) =>
        rules.validateUpdate(updated, old, addWarning),
      );
    case 'status':
      return validated({ object: kind.prepareStatusUpdate(object, old, formatTime(io.wallMs())) }, (updated) => [
        ...adminAccessErrors(updated, old),
        ...claimStatusErrors(me, request, updated, old),
        ...kind.validateStatusUpdate(updated, old, addWarning),
        ...podCertificateErrors(server, request.attributes.user, updated, old),
      ]);
    default: {
      const strategy = SUBRESOURCE_STRATEGIES.get(subresource);
      if (strategy === undefined) return { object };
      return validated({ object: strategy.prepare(object, old, io.wallMs()) }, (updated) =>
        strategy.validate(updated, old),
      );
    }
  }
}

/** Other built-in kinds pass through declarative validation, which reports each error once. */
const EXTENSION_GROUPS = ['apiextensions.k8s.io', 'apiregistration.k8s.io'];

function withoutRepeats(errors: readonly FieldError[]): readonly FieldError[] {
  return [...new Map(errors.map((error) => [fieldErrorText(error), error])).values()];
}

/** The server sets the requesting user in a CertificateSigningRequest, so that nobody can request in another's name. */
function requestedBy(request: ApiRequest, { plural }: { readonly plural: string }, object: KubeObject): KubeObject {
  if (plural !== 'certificatesigningrequests') return object;
  const { name, uid, groups, extra } = request.attributes.user;
  const asked = object['spec'] as object | undefined;
  const spec = { ...asked, username: name, uid: uid === '' ? undefined : uid, groups, extra };
  return { ...object, spec };
}
