/** Requests of the shell's HTTP clients to etcd's JSON gateway. Each is one call to the member. */
import type { EtcdResult } from '../../../../sim/k8s/api/protocols/etcd.ts';
import type { GrpcError } from '../etcd-messages/codes.ts';
import {
  completed,
  GATEWAY_HEADERS,
  gatewayErrorLine,
  gatewayFailure,
  gatewayRequest,
  gatewayText,
} from '../etcd-messages/json-gateway.ts';
import type { ComponentCall } from './component-http.ts';

/** @param headers  names in lower case */
export function etcdGatewayCall(
  method: string,
  url: string,
  headers: Readonly<Record<string, string>>,
  body = '',
): ComponentCall {
  const parsed = gatewayRequest(method, url.split('?')[0] ?? '', body);
  if ('code' in parsed) return refused(parsed);
  const { rpc, messages } = parsed;
  const [message, ...more] = messages;
  if (rpc.isAbsent || rpc.method === 'Snapshot')
    return refused({ code: 'Unimplemented', message: `not simulated: ${rpc.method} through etcd's gateway` });
  if (message?.['method'] !== rpc.method || more.length > 0)
    return refused({ code: 'Unimplemented', message: 'not simulated: anything but one request that opens the stream' });
  const token = headers['authorization'];
  let hasBegun = false;
  return {
    request: { ...message, isGateway: true, ...(token !== undefined && { token }) },
    streams: rpc.method === 'Watch',
    pieceOf(item) {
      hasBegun = true;
      return gatewayText(rpc, item as object);
    },
    answerOf(reply) {
      const result = reply as EtcdResult;
      if (!result.ok && !hasBegun) return gatewayFailure(result.error);
      const last = !result.ok
        ? gatewayErrorLine(result.error)
        : hasBegun
          ? ''
          : gatewayText(rpc, completed(result.body));
      return { status: 200, headers: GATEWAY_HEADERS, body: last };
    },
  };
}

/** The member is still asked for something, so that a failed connection comes before the refusal. */
function refused(error: GrpcError): ComponentCall {
  return {
    request: { method: 'GET', path: '/version' },
    streams: false,
    pieceOf: String,
    answerOf: () => gatewayFailure(error),
  };
}
