/**
 * etcd's gateway, which translates gRPC messages from and to JSON below `/v3`. `serve --etcd` and the shell's `curl` share it.
 * @source etcd:api/etcdserverpb/gw/rpc.pb.gw.go, etcd:server/embed/serve.go
 */
import { etcdErrors } from '../../../../sim/k8s/api/protocols/etcd.ts';
import { GRPC_CODES, type GrpcError } from './codes.ts';
import type { Fields } from './fields.ts';
import { fromJson, toJson, WrongJson } from './json.ts';
import { type Rpc, rpcs } from './schema.ts';

export interface GatewayAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

export const GATEWAY_HEADERS = { 'content-type': 'application/json', 'grpc-metadata-content-type': 'application/grpc' };

export function isGatewayPath(path: string): boolean {
  return /^\/v3(beta)?\//.test(path);
}

/** Parses a request. A stream can take several messages. */
export function gatewayRequest(
  method: string,
  path: string,
  body: string,
): { readonly rpc: Rpc; readonly messages: readonly Fields[] } | GrpcError {
  // Three calls for leases have a second path below `kv`.
  const plain = path.replace('/v3beta/', '/v3/').replace(/^\/v3\/kv(?=\/lease\/(revoke|timetolive|leases)$)/, '/v3');
  const rpc = rpcs.find(({ httpPath }) => httpPath === plain);
  if (/^\/v3\/(lock|election)\//.test(plain))
    return { code: 'Unimplemented', message: 'not simulated: the services Lock and Election of etcd' };
  if (rpc === undefined) return { code: 'NotFound', message: 'Not Found' };
  if (method !== 'POST') return { code: 'Unimplemented', message: 'Method Not Allowed' };
  try {
    return { rpc, messages: documentsOf(body).map((json) => fromJson(json, rpc.request, rpc.method) as Fields) };
  } catch (error) {
    if (!(error instanceof WrongJson)) throw error;
    return { code: 'InvalidArgument', message: `proto: ${error.message}` };
  }
}

/** The whole body of a response, or one line of a stream. */
export function gatewayText({ response, isStream }: Rpc, answer: object): string {
  const json = toJson(answer, response);
  return isStream ? `${JSON.stringify({ result: json })}\n` : JSON.stringify(json);
}

export function gatewayFailure(error: GrpcError): GatewayAnswer {
  if (error.message === etcdErrors.commonNameAtGateway.message)
    return { status: 400, headers: { 'content-type': 'text/plain; charset=utf-8' }, body: `${error.message}\n` };
  const headers = { 'content-type': 'application/json' };
  return { status: GRPC_CODES[error.code].httpStatus, headers, body: JSON.stringify(errorJson(error)) };
}

/** The last line of a stream that fails after it has begun. */
export function gatewayErrorLine(error: GrpcError): string {
  return `${JSON.stringify({ error: errorJson(error) })}\n`;
}

/** Adds the fields that the simulation keeps in another form. */
export function completed(answer: object): object {
  if (!('downgradeTarget' in answer)) return answer;
  const { downgradeTarget: targetVersion } = answer;
  return { ...answer, downgradeInfo: { enabled: targetVersion !== '', targetVersion } };
}

/** Parses one JSON document, or for a stream any number of them, each within one line. */
function documentsOf(body: string): unknown[] {
  const text = body.trim() || '{}';
  const whole = parsed(text);
  if (whole !== undefined) return [whole];
  const lines = text.split(/\n|(?<=\}) ?(?=\{)/).map(parsed);
  if (lines.includes(undefined)) throw new WrongJson(`syntax error: ${JSON.stringify(text.slice(0, 40))} is not JSON`);
  return lines;
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function errorJson({ code, message }: GrpcError) {
  return { code: GRPC_CODES[code].number, message };
}
