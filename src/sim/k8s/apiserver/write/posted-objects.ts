/**
 * Admits a Binding, an Eviction or a TokenRequest before the server acts on it, so that a denied eviction takes nothing from a budget.
 * @source staging/src/k8s.io/apiserver/pkg/endpoints/handlers/create.go
 */
import { text } from '../../../lib/fields.ts';
import type { Kind } from '../../api/kind.ts';
import type { KubeObject } from '../../api/types.ts';
import { runMutatingPlugins } from '../admit/admission.ts';
import { type Admission, isRefusal } from '../admit/admission-plugin.ts';
import { postedKind } from '../admit/reviewed-request.ts';
import { consult, consulted } from '../admit/unstored-objects.ts';
import type { HookTag } from '../admit/webhooks.ts';
import { beginCheck } from '../gates.ts';
import type { ApiRequest, Server } from '../memory.ts';
import { kindOf, refuse } from '../request.ts';
import { decodeInNamespace } from './proposal.ts';

/** Sets `request.posted`, unless the request is refused or waits for a webhook. */
export function admitPosted(server: Server, request: ApiRequest, kind: Kind): undefined {
  const decoded = decodeInNamespace(request, postedKind(request) ?? kind);
  if (!decoded.ok) return refuse(request, decoded.status);
  const admission = admissionOf(server, request, kind);
  beginCheck(request, 'mutation');
  const object = runMutatingPlugins(admission, decoded.object);
  if (isRefusal(object)) return refuse(request, object.refused);
  goOn(request, consult(admission, object));
}

export function postedAnswered(
  server: Server,
  request: ApiRequest,
  tag: HookTag,
  ok: boolean,
  body: unknown,
): undefined {
  const kind = kindOf(server, request);
  if (kind !== undefined) goOn(request, consulted(admissionOf(server, request, kind), tag, ok, body));
}

function goOn(request: ApiRequest, admitted: KubeObject | undefined): undefined {
  request.posted = admitted;
  request.wait = request.hooks && { state: 'reviewingPosted' };
}

function admissionOf(server: Server, request: ApiRequest, kind: Kind): Admission {
  const { attributes, http, warnings } = request;
  const { user, subresource, namespace } = attributes;
  const name = attributes.name || text(http.body, 'metadata', 'name');
  return { server, request, user, kind, operation: 'CREATE', subresource, namespace, name, old: undefined, warnings };
}
