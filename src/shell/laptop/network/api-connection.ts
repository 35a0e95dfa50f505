/** The laptop's connection to an API server. Adds what needs a terminal to the connection that kubectl uses everywhere. */

import { outlookOfCall } from '../../../sim/cluster/observe/streams.ts';
import type { ApiConnection, ConnectionTarget, ExecRequest, ExecResult } from '../../../sim/k8s/kubectl/client.ts';
import {
  addressOf,
  type CallResult,
  connectionTo,
  execEnd,
  execRequest,
  responseOf,
  tlsOf,
  toWire,
} from '../../../sim/k8s/kubectl/connection.ts';
import type { CallId } from '../../../sim/kernel/io.ts';
import type { Outlook } from '../../../sim/lib/linux/outlook.ts';
import { KUBERNETES_VERSION } from '../../../sim/lib/versions/releases.ts';
import { type Gateway, keepConnections } from '../gateway/gateway.ts';
import { awaiting, streamOf } from '../gateway/perform.ts';
import { openPodTerminal, type PodTerminal } from '../terminals/pod-terminal.ts';
import { runForwarder } from './forwarding.ts';

export interface ConnectionOptions {
  readonly gateway: Gateway;
  readonly host: string;
  readonly signal: AbortSignal;
  /** User agent of the request (default kubectl). */
  readonly userAgent?: string | undefined;
  /** `kubectl exec -it POD -- sh`: attaches the terminal to the pod. @returns the last event of the call */
  readonly enterPod?: ((terminal: PodTerminal) => Promise<CallResult>) | undefined;
  /** As in `CommandIo`. */
  readonly expect?: ((outlook: () => Outlook) => void) | undefined;
}

export function connectToApi(target: ConnectionTarget, options: ConnectionOptions): ApiConnection {
  const { gateway, host, enterPod, expect, userAgent = `kubectl/${KUBERNETES_VERSION}` } = options;
  let { signal } = options;
  const address = addressOf(target.server);
  const tls = tlsOf(target);
  const connectionFor = keepConnections();
  let lastCall: CallId = 0;
  const onOpen = (call: CallId) => {
    lastCall = call;
  };
  const plain = connectionTo(
    target,
    {
      call: (to, body, given) =>
        streamOf(gateway.stream(to, body, { ...given, host, signal, onOpen, connection: connectionFor(to) })),
      now: () => gateway.now(host),
      sleep: (ms) => awaiting(gateway.sleep(ms, signal)),
    },
    userAgent,
  );

  async function typeInto(request: ExecRequest, enter: NonNullable<typeof enterPod>): Promise<ExecResult> {
    const body = execRequest(request, target.token, userAgent, true);
    const opened = gateway.inject({
      type: 'request',
      host,
      address,
      tls,
      timeoutMs: 0,
      body,
      connection: connectionFor(address),
    });
    if (!opened.ok || opened.call === undefined) return { error: opened.ok ? 'EOF' : opened.error };
    onOpen(opened.call);
    const entered = await openPodTerminal(gateway, opened.call, request.stdout, signal);
    // With a terminal, Ctrl-C is for the pod: kubectl goes on, and `run --rm` deletes the pod.
    if (signal.aborted) signal = new AbortController().signal;
    const end = 'end' in entered ? entered.end : await enter(entered.terminal);
    gateway.inject({ type: 'cancel', call: opened.call });
    return execEnd(responseOf(end), request);
  }

  return {
    ...plain,
    exec(request) {
      expect?.(() => outlookOfCall(gateway.world.kernel.state, lastCall, gateway.world.now));
      return enterPod === undefined || !request.tty ? plain.exec(request) : awaiting(typeInto(request, enterPod));
    },
    forward({ path, headers = {}, addresses, ports, ...output }) {
      expect?.(() => 'endless');
      const request = toWire({ method: 'POST', path, headers }, target.token, userAgent);
      const config = { server: address, tls, request, addresses, ports };
      return awaiting(runForwarder(output, { gateway, host, signal, config }));
    },
    proxy({ headers, args, stdout, stderr, ...rest }) {
      expect?.(() => 'endless');
      const { token, impersonate } = toWire({ method: 'GET', path: '/', headers }, target.token, userAgent);
      const config = { server: address, tls, as: { token, impersonate }, ...rest };
      return awaiting(runForwarder({ args, stdout, stderr }, { gateway, host, signal, config }));
    },
  };
}
