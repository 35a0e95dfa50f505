/** How an HTTP request from a machine is sent in the simulation, and how the reply becomes HTTP again. Kubernetes' components get their own kind of request. */

import { inGoOrder } from '../../../../sim/k8s/api/encoding/encode.ts';
import type { ClientTls, Timeouts } from '../../../../sim/kernel/io.ts';
import { joinHostPort } from '../../../../sim/lib/address.ts';
import type { AppRequest } from '../../../../sim/lib/network/http.ts';
import { NOT_HTTPS } from '../../../../sim/lib/network/http.ts';
import { formatDate } from '../../../../sim/lib/time/strftime.ts';
import { withAnswerLimit } from '../../../../sim/sh/tools/network/http-client.ts';
import { answerOf, type HttpAnswer, headerOf } from '../../../../sim/sh/tools/network/http-messages.ts';
import type { Gateway } from '../../gateway/gateway.ts';
import { isGatewayPath } from '../etcd-messages/json-gateway.ts';
import { type Caller, type ListenerResult, listenerAt, senderOf } from '../listener.ts';
import { type ComponentCall, componentCall, UNKNOWN_VERB } from './component-http.ts';
import { etcdGatewayCall } from './etcd-http.ts';

export interface OutgoingRequest extends Caller {
  readonly ip: string;
  readonly port: number;
  readonly request: AppRequest;
  /** Undefined for plain HTTP. */
  readonly tls: ClientTls | undefined;
  readonly timeouts: Timeouts;
}

export interface Exchange {
  readonly address: string;
  readonly body: object;
  readonly timeouts: Timeouts;
  /** Formats one item of a streamed reply. */
  pieceOf(item: unknown): string;
  answerOf(reply: unknown): HttpAnswer;
  /** The server closes the connection without an answer, as etcd does when its TLS port gets plain HTTP. */
  readonly isClosed?: boolean;
}

const ETCD_METRICS_PORT = 2381;
/** Programs that serve an API over HTTPS, or forward to one. */
const COMPONENTS = /^(kube-|kubelet|kubectl proxy|etcd|haproxy|metrics-server)/;
/** HTTP ports of Kubernetes components. */
const COMPONENT_PORTS = [2379, ETCD_METRICS_PORT, 6443, 10_248, 10_249, 10_250, 10_256, 10_257, 10_259];

/** @returns the answer, if it is known without a request; then only the connection has been made */
export function exchangeFor(gateway: Gateway, sending: OutgoingRequest): Exchange | HttpAnswer {
  const { host, ip, port, request, tls } = sending;
  const found = listenerAt(gateway, sending, ip, port);
  const listener = found.outcome === 'delivered' ? found.listener : undefined;
  const afterConnecting = (answer: HttpAnswer) => {
    gateway.inject({ type: 'packet', ...senderOf(sending), to: ip, port, protocol: 'tcp' });
    return answer;
  };
  if (tls === undefined && listener?.tls !== undefined && listener.process.program.startsWith('kube'))
    return afterConnecting({ status: 400, headers: {}, body: NOT_HTTPS });
  const component = isComponent(gateway, sending, found) ? componentOf(sending, listener?.process.program) : undefined;
  // Streamed responses may never end.
  const timeouts = component?.streams ? sending.timeouts : withAnswerLimit(sending.timeouts);
  const address = joinHostPort(ip, port);
  if (component === undefined) return { address, timeouts, body: request, pieceOf: String, answerOf: appAnswer };
  const withDate = (reply: unknown): HttpAnswer => {
    const answer = component.answerOf(reply);
    const date = formatDate(gateway.now(host), '%a, %d %b %Y %H:%M:%S GMT');
    return { ...answer, headers: { ...answer.headers, date } };
  };
  if (component.request === undefined) return afterConnecting(withDate(UNKNOWN_VERB));
  const isClosed = tls === undefined && listener?.tls !== undefined && listener.process.program === 'etcd';
  return { address, timeouts, body: component.request, pieceOf: component.pieceOf, answerOf: withDate, isClosed };
}

/** Whether the server is a Kubernetes component, not an application in a pod. */
function isComponent(gateway: Gateway, { host, port, tls }: OutgoingRequest, found: ListenerResult): boolean {
  const program = found.outcome === 'delivered' ? found.listener?.process.program : undefined;
  // A repeated SYN may still reach the server, of which only the port is known.
  if (found.outcome === 'dropped') return COMPONENT_PORTS.includes(port);
  if (tls !== undefined) return program === undefined || COMPONENTS.test(program);
  if (COMPONENT_PORTS.includes(port)) return true;
  return gateway.world.kernel.state.listeners.get(`${host}@127.0.0.1:${port}`)?.process.program === 'kubectl proxy';
}

function componentOf({ port, request }: OutgoingRequest, program = ''): ComponentCall {
  const { method, path, headers = {}, body } = request;
  const small = Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]));
  const isGateway = program.startsWith('etcd') && port !== ETCD_METRICS_PORT && isGatewayPath(path);
  return (isGateway ? etcdGatewayCall : componentCall)(method, path, small, body);
}

export function appAnswer(reply: unknown): HttpAnswer {
  const answer = answerOf(reply, inGoOrder);
  if (headerOf(answer, 'Content-Type') !== undefined) return answer;
  return { ...answer, headers: { 'Content-Type': 'text/plain; charset=utf-8', ...answer.headers } };
}
