/** The two gRPC streams besides watches: lease keep-alives and snapshots. */

import { createHash } from 'node:crypto';
import type { GrpcError } from '../../../shell/laptop/network/etcd-messages/codes.ts';
import type { SnapshotResponse } from '../../../sim/k8s/api/protocols/etcd-maintenance.ts';
import { ask, type Call, type Caller, type Line } from './caller.ts';
import { databaseOf } from './database.ts';
import { realHashOf } from './passwords.ts';

/** Answers every request until the client closes the stream. */
export function keepAlive(caller: Caller, line: Line): Call {
  const waiting = new Set<() => void>();
  let isFinished = false;
  const closeConnections = () => {
    for (const giveUp of waiting) giveUp();
  };
  return {
    take(request) {
      const giveUp = ask(caller, { ...request, method: 'LeaseKeepAlive' }, (received) => {
        if ('item' in received) return;
        waiting.delete(giveUp);
        if (received.ok) line.send(received.body);
        if (!received.ok) {
          closeConnections();
          line.end(received.error);
        } else if (isFinished && waiting.size === 0) line.end();
      });
      waiting.add(giveUp);
    },
    finish() {
      isFinished = true;
      if (waiting.size === 0) line.end();
    },
    closeConnections,
  };
}

const PIECE_BYTES = 32 * 1024;

/** Sends the database in chunks, then its checksum. */
export function takeSnapshot(caller: Caller, line: Line): Call {
  let closeConnections = () => {};
  let refusal: GrpcError | undefined;
  return {
    take() {
      closeConnections = ask(caller, { method: 'Snapshot' }, (received) => {
        if ('item' in received) refusal = sendPieces(caller, line, received.item as SnapshotResponse);
        else line.end(received.ok ? refusal : received.error);
      });
    },
    finish: () => {},
    closeConnections: () => closeConnections(),
  };
}

/** @returns the refusal of a snapshot that would lock a user out */
function sendPieces({ live }: Caller, line: Line, { header, blob, version }: SnapshotResponse): GrpcError | undefined {
  const unknown: string[] = [];
  const file = databaseOf(blob, (name, user) => {
    const hash = realHashOf(live, name, user);
    if (hash === undefined) unknown.push(name);
    return hash ?? '';
  });
  if (unknown.length > 0) {
    const message = `not simulated: a snapshot with passwords that were never sent to this port; first log in as ${unknown.join(', ')}`;
    return { code: 'FailedPrecondition', message };
  }
  for (let at = 0; at < file.length; at += PIECE_BYTES) {
    const piece = file.subarray(at, at + PIECE_BYTES);
    line.send({ header, remainingBytes: file.length - at - piece.length, blob: piece, version });
  }
  line.send({ header, remainingBytes: 0, blob: createHash('sha256').update(file).digest(), version });
  return undefined;
}
