/** Translates a real client's gRPC call into simulated requests to an etcd member, and their responses back. */

import { completed } from '../../../shell/laptop/network/etcd-messages/json-gateway.ts';
import type { Rpc } from '../../../shell/laptop/network/etcd-messages/schema.ts';
import type { EtcdMember } from '../../../sim/k8s/api/protocols/etcd-maintenance.ts';
import { ask, type Call, type Caller, type Line, notSimulated } from './caller.ts';
import { rememberPassword } from './passwords.ts';
import { keepAlive, takeSnapshot } from './streams.ts';
import { watch } from './watch.ts';

export function openCall(rpc: Rpc, caller: Caller, line: Line): Call {
  if (rpc.method === 'Watch') return watch(caller, line);
  if (rpc.method === 'LeaseKeepAlive') return keepAlive(caller, line);
  if (rpc.method === 'Snapshot') return takeSnapshot(caller, line);
  let closeConnections = () => {};
  return {
    take(request) {
      if (rpc.isAbsent) {
        line.end(notSimulated(rpc.method));
        return;
      }
      closeConnections = ask(caller, request, (received) => {
        if ('item' in received) return;
        if (received.ok) rememberPassword(caller.live, request);
        if (received.ok) line.send(asClientsSee(received.body, caller));
        line.end(received.ok ? undefined : received.error);
      });
    },
    finish: () => {},
    closeConnections: () => closeConnections(),
  };
}

/** Replaces what differs outside the simulation. */
function asClientsSee(body: object, { reachable }: Caller): object {
  if (!('members' in body)) return completed(body);
  // Clients that sync their endpoints with the member list must get local addresses.
  const ofMember = (member: EtcdMember) => ({ ...member, clientUrls: member.clientUrls.map(reachable) });
  return { ...body, members: (body.members as readonly EtcdMember[]).map(ofMember) };
}
