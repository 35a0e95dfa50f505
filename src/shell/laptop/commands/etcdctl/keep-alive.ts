/**
 * Renews a lease as etcd's Go client does: failures are retried silently, and `--command-timeout` does not apply.
 * @source vendor/go.etcd.io/etcd/client/v3/lease.go
 */
import type { LeaseKeepAliveResponse } from '../../../../sim/k8s/api/protocols/etcd.ts';
import { MILLISECOND, SECOND } from '../../../../sim/lib/units.ts';
import type { CommandIo } from '../../context/command.ts';
import { durationMs } from '../clock.ts';
import type { EtcdClient } from './client.ts';
import type { EtcdctlOptions } from './options.ts';

const RETRY_MS = 500;
/** The real client keeps a stream open. Here each renewal is a call, which is sent again after this time without an answer. */
const ANSWER_MS = 2_000;
/** How long the first answer may take without a dial timeout. */
const FIRST_ANSWER_MS = 5_000;

/** Yields each renewal. It ends when the lease is gone, or when etcd has not answered for the lease's TTL. */
export async function* renewals(
  client: EtcdClient,
  options: EtcdctlOptions,
  io: CommandIo,
  id: string,
): AsyncGenerator<LeaseKeepAliveResponse, void> {
  const { world } = io.gateway;
  const beganUs = world.now;
  const dialMs = durationMs(options.text('dial-timeout'));
  let deadlineUs = beganUs + (dialMs ? dialMs + 1_000 : FIRST_ANSWER_MS) * MILLISECOND;
  for (;;) {
    // The client checks its deadline once a second.
    const response = await renew(client, io, id, beganUs + Math.ceil((deadlineUs - beganUs) / SECOND) * SECOND);
    if (response === undefined || response.ttlSeconds <= 0) return;
    deadlineUs = world.now + response.ttlSeconds * SECOND;
    yield response;
    await io.gateway.sleep((response.ttlSeconds * 1_000) / 3, io.signal);
  }
}

/** Asks the endpoints in turn until one answers. @returns undefined at the deadline, or if the command is interrupted */
export async function renew(
  client: EtcdClient,
  { gateway, signal }: CommandIo,
  id: string,
  deadlineUs = Number.POSITIVE_INFINITY,
): Promise<LeaseKeepAliveResponse | undefined> {
  const leftMs = () => (signal.aborted ? 0 : Math.max(0, Math.ceil((deadlineUs - gateway.world.now) / MILLISECOND)));
  for (let attempt = 1; leftMs() > 0; attempt++) {
    const response = await client.renewLease(id, Math.min(ANSWER_MS, leftMs()));
    if (response !== undefined) return response;
    if (attempt % Math.max(1, client.endpoints.length) === 0) await gateway.sleep(Math.min(RETRY_MS, leftMs()), signal);
  }
  return undefined;
}
