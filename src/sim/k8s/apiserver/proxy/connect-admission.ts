/**
 * exec, attach, port-forward and proxy change no object, but admission webhooks may refuse them (operation CONNECT). The webhooks receive the
 * options of the connection.
 * @source staging/src/k8s.io/apiserver/pkg/endpoints/handlers/rest.go ConnectResource
 */
import type { Kind } from '../../api/kind.ts';
import type { KubeObject } from '../../api/types.ts';
import type { Admission } from '../admit/admission-plugin.ts';
import { consult, consulted } from '../admit/unstored-objects.ts';
import type { HookTag } from '../admit/webhooks.ts';
import { subresourceInfo } from '../discover/discovery-resources.ts';
import type { ApiRequest, Server } from '../memory.ts';
import { kindOf } from '../request.ts';
import { proxyRequest } from './kubelet-proxy.ts';

export function connect(server: Server, request: ApiRequest): undefined {
  const kind = kindOf(server, request);
  // Reading a log is not a CONNECT; and an open connection has been admitted already.
  if (kind === undefined || request.attributes.subresource === 'log' || isOpen(request))
    return proxyRequest(server, request);
  const admission = admissionOf(server, request, kind);
  goOn(admission, consult(admission, optionsOf(request, admission)));
}

/** A webhook has answered; when all have, the connection is opened or refused. */
export function connectAnswered(
  server: Server,
  request: ApiRequest,
  tag: HookTag,
  ok: boolean,
  bodyOrError: unknown,
): undefined {
  const kind = kindOf(server, request);
  if (kind === undefined) return;
  const admission = admissionOf(server, request, kind);
  goOn(admission, consulted(admission, tag, ok, bodyOrError));
}

function goOn({ server, request }: Admission, admitted: KubeObject | undefined): undefined {
  if (admitted !== undefined) proxyRequest(server, request);
  else if (request.hooks !== undefined) request.wait = { state: 'consultingWebhooks' };
}

function isOpen({ http }: ApiRequest): boolean {
  return typeof http.body === 'object' && http.body !== null && 'isOpen' in http.body;
}

function admissionOf(server: Server, request: ApiRequest, kind: Kind): Admission {
  const { user, subresource, namespace, name } = request.attributes;
  return {
    server,
    request,
    user,
    kind,
    operation: 'CONNECT',
    subresource,
    namespace,
    name,
    old: undefined,
    warnings: request.warnings,
  };
}

/** The connect options that webhooks review, such as `PodExecOptions`. */
function optionsOf({ http }: ApiRequest, admission: Admission): KubeObject {
  const { kind } = subresourceInfo(admission.kind, admission.subresource);
  const { container, command, stdin, tty } = { ...http.query, ...(http.body as Readonly<Record<string, unknown>>) };
  const isOn = (value: unknown) => (value === undefined || value === 'false' ? undefined : true);
  const options = {
    kind,
    apiVersion: 'v1',
    stdin: isOn(stdin),
    stdout: true,
    stderr: true,
    tty: isOn(tty),
    container,
    command: typeof command === 'string' ? [command] : command,
  };
  // These options are the only objects without metadata.
  return (kind.startsWith('Pod') ? options : { kind, apiVersion: 'v1' }) as unknown as KubeObject;
}
