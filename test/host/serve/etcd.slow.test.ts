import { readFileSync } from 'node:fs';
import { connect } from 'node:tls';
import { credentials, Client as GrpcClient, Metadata, type ServiceError } from '@grpc/grpc-js';
import { Etcd3 } from 'etcd3';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { replaySession } from '../../../src/sim/cluster/world.ts';
import { VARIATION } from '../../support/sweep.ts';
import { ask } from './https-client.ts';
import { type ServedCluster, serveCluster } from './served-cluster.ts';

let cluster: ServedCluster;
let tls: Record<'ca' | 'cert' | 'key', Buffer>;
let url: string;
beforeAll(async () => {
  cluster = await serveCluster('ha', { etcd: true });
  const settings = cluster.etcd?.settings ?? {};
  const read = (name: string) => readFileSync(settings[`ETCDCTL_${name}`] ?? '');
  tls = { ca: read('CACERT'), cert: read('CERT'), key: read('KEY') };
  url = cluster.etcd?.endpoints[0]?.server ?? '';
});
afterAll(() => cluster.end());

/** Sends a request as `curl` would. */
async function curl(path: string, body?: unknown, server = url) {
  const client = { cert: String(tls.cert), key: String(tls.key) };
  const content = typeof body === 'string' ? body : JSON.stringify(body);
  const { status, text } = await ask(server, path, {
    client,
    ...(body === undefined ? {} : { method: 'POST', body: content }),
  });
  return { status, text };
}

const base64 = (text: string) => Buffer.from(text).toString('base64');

describe('the npm client etcd3', () => {
  it('supports put, get, watch, leases, locks and elections', async () => {
    const hosts = cluster.etcd?.endpoints.map(({ server }) => server) ?? [];
    const client = new Etcd3({
      hosts,
      credentials: { rootCertificate: tls.ca, certChain: tls.cert, privateKey: tls.key },
    });
    const watcher = await client.watch().prefix('shop/').create();
    const seen: string[] = [];
    watcher.on('put', ({ key, value }) => seen.push(`${key}=${value}`));
    watcher.on('delete', ({ key }) => seen.push(`${key} gone`));
    await client.put('shop/ñandú').value('¿qué?');
    expect(await client.get('shop/ñandú').string()).toBe('¿qué?');
    expect(await client.getAll().prefix('shop/').keys()).toEqual(['shop/ñandú']);
    const won = await client.if('shop/x', 'Version', '==', 0).then(client.put('shop/x').value('1')).commit();
    expect(won.succeeded).toBe(true);
    await client.delete().prefix('shop/');

    const lease = client.lease(60);
    await lease.put('lease/me').value('here');
    await lease.revoke();
    expect(await client.get('lease/me').string()).toBeNull();
    expect(await client.lock('localPort').do(async () => 'inside')).toBe('inside');
    const election = client.election('boss', 10);
    const campaign = election.campaign('me');
    await new Promise((elected) => campaign.once('elected', () => elected(undefined)));
    expect(await election.leader()).toBe('me');
    await campaign.resign();

    expect(seen).toEqual(['shop/ñandú=¿qué?', 'shop/x=1', 'shop/x gone', 'shop/ñandú gone']);
    await watcher.cancel();
    client.close();
  });

  it('keeps binary keys and values, and the order of the keys', async () => {
    const credentialsOfEtcd3 = { rootCertificate: tls.ca, certChain: tls.cert, privateKey: tls.key };
    const client = new Etcd3({ hosts: url, credentials: credentialsOfEtcd3 });
    const value = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));
    const keys = [
      [1, 0xc3],
      [1, 0xc3, 0xb1],
      [1, 0xe4],
      [1, 0xff],
    ].map((bytes) => Buffer.from(bytes));
    for (const key of keys) await client.put(key).value(value);
    const { kvs } = await client
      .getAll()
      .inRange({ start: Buffer.of(1), end: Buffer.of(1, 0xff) })
      .exec();
    expect(kvs.map(({ key }) => [...key])).toEqual(keys.slice(0, 3).map((key) => [...key]));
    expect(kvs[0]?.value.equals(value)).toBe(true);
    await client.put('0').value('0');
    expect(await client.getAll().prefix('0').strings()).toEqual({ 0: '0' });
    await client.delete().key('0');
    client.close();
  });
});

describe('JSON over HTTP', () => {
  it('accepts and returns gRPC messages as JSON', async () => {
    await curl('/v3/kv/put', { key: base64('a'), value: base64('1') });
    await curl('/v3/kv/put', { key: base64('0'), value: base64('0') });
    const zero = JSON.parse((await curl('/v3/kv/range', { key: base64('0') })).text);
    expect(zero).toMatchObject({ kvs: [{ key: base64('0'), value: base64('0') }] });
    const got = JSON.parse((await curl('/v3/kv/range', { key: base64('a') })).text);
    expect(got).toMatchObject({ header: { raft_term: '2' }, kvs: [{ version: '1', value: base64('1') }], count: '1' });
    const txn = {
      compare: [{ key: base64('a'), target: 'VALUE', result: 'EQUAL', value: base64('1') }],
      success: [{ request_delete_range: { key: base64('a') } }],
    };
    expect(JSON.parse((await curl('/v3/kv/txn', txn)).text)).toMatchObject({
      succeeded: true,
      responses: [{ response_delete_range: { deleted: '1' } }],
    });
  });

  it('reports a downgrade in progress', async () => {
    const begun = await curl('/v3/maintenance/downgrade', { action: 'ENABLE', version: '3.6.0' });
    expect(JSON.parse(begun.text)).toMatchObject({ version: expect.stringContaining('3.7') });
    const { downgradeInfo } = JSON.parse((await curl('/v3/maintenance/status', {})).text);
    expect(downgradeInfo).toEqual({ enabled: true, targetVersion: '3.6.0' });
    expect((await curl('/v3/maintenance/downgrade', { action: 'CANCEL' })).status).toBe(200);
  });

  it('returns the errors of etcd and its gateway', async () => {
    expect(await curl('/v3/kv/range', {})).toEqual({
      status: 400,
      text: '{"code":3,"message":"etcdserver: key is not provided"}',
    });
    expect((await curl('/v3/kv/range', '{"key":')).status).toBe(400);
    expect((await curl('/v3/kv/range', { key: 7 })).text).toContain('invalid value for bytes field key: 7');
    expect((await curl('/v3/kv/lease/leases', {})).status).toBe(200);
    expect((await curl('/v3/kv/nothing', {})).status).toBe(404);
    expect((await curl('/v3/kv/range')).status).toBe(501);
    expect((await curl('/v3/lock/lock', {})).status).toBe(501);
    expect((await curl('/v3/nothing', {})).status).toBe(404);
  });

  it('serves health, version and metrics', async () => {
    expect((await curl('/health')).text).toBe('{"health":"true","reason":""}');
    expect(JSON.parse((await curl('/version')).text)).toEqual({
      etcdserver: '3.7.0',
      etcdcluster: '3.7.0',
      storage: '3.7.0',
    });
    expect((await curl('/metrics')).text).toContain('\netcd_server_has_leader 1\n');
  });
});

/** Sends raw bytes to any gRPC method. */
function callRaw(path: string, message: Buffer): Promise<ServiceError | undefined> {
  const client = new GrpcClient(url.replace('https://', ''), credentials.createSsl(tls.ca, tls.key, tls.cert));
  const same = (bytes: Buffer) => bytes;
  return new Promise((resolve) => {
    client.makeUnaryRequest(path, same, same, message, (error) => {
      client.close();
      resolve(error ?? undefined);
    });
  });
}

describe('bad input', () => {
  it('gets the errors of a real etcd, and does not stop the server', async () => {
    const huge = await callRaw('/etcdserverpb.KV/Put', Buffer.alloc(3_000_000));
    expect(huge?.details).toBe('grpc: received message larger than max (3000000 vs. 2097152)');
    const damaged = await callRaw('/etcdserverpb.KV/Put', Buffer.of(0x0a, 0xff));
    expect(damaged).toMatchObject({ code: 13, details: expect.stringContaining('error unmarshalling request') });
    expect(await callRaw('/etcdserverpb.KV/Nothing', Buffer.alloc(0))).toMatchObject({
      code: 12,
      details: expect.stringContaining('/etcdserverpb.KV/Nothing'),
    });
    expect(await callRaw('/etcdserverpb.Maintenance/Hash', Buffer.alloc(0))).toMatchObject({
      code: 12,
      details: 'not simulated: Hash of etcd',
    });
    const nested = (depth: number): string =>
      depth === 0 ? '{}' : `{"success":[{"request_txn":${nested(depth - 1)}}]}`;
    expect((await curl('/v3/kv/txn', nested(150))).text).toContain('too many operations in txn request');
    expect((await curl('/v3/kv/txn', nested(2_000))).text).toContain('exceeded maximum recursion depth');
    expect((await curl('/%zz?%')).status).toBe(404);
    expect((await curl('/health')).status).toBe(200);
  });

  it('rejects clients without a certificate of the served CA', async () => {
    const port = Number(new URL(url).port);
    const error = await new Promise<Error>((resolve) => {
      const socket = connect({ port, host: '127.0.0.1', ca: tls.ca, ALPNProtocols: ['h2'] });
      socket.on('error', resolve);
      socket.on('data', () => undefined);
    });
    expect(error.message).toMatch(/certificate required|handshake failure/);
  });
});

it('closes the port of a member that loses power, while the other members keep serving', VARIATION, async () => {
  const last = cluster.etcd?.endpoints[2]?.server;
  expect((await curl('/health', undefined, last)).status).toBe(200);
  cluster.world.inject({ type: 'fault', fault: { kind: 'power', host: 'cp-3' }, heal: false });
  await expect.poll(() => curl('/health', undefined, last).catch(({ code }) => code)).toBe('ECONNREFUSED');
  // If that member was the leader, requests on their way to it time out.
  const put = async () => (await curl('/v3/kv/put', { key: base64('still'), value: base64('here') })).status;
  await expect.poll(put, { timeout: 30_000 }).toBe(200);
});

it('ends watches that require a leader when there is none', VARIATION, async () => {
  const client = new GrpcClient(url.replace('https://', ''), credentials.createSsl(tls.ca, tls.key, tls.cert));
  const insisting = new Metadata();
  insisting.set('hasleader', 'true');
  const same = (bytes: Buffer) => bytes;
  const stream = client.makeBidiStreamRequest('/etcdserverpb.Watch/Watch', same, same, insisting);
  const ended = new Promise((resolve) => stream.on('error', resolve));
  await new Promise((created) => {
    stream.once('data', created);
    stream.write(Buffer.of(0x0a, 3, 0x0a, 1, 0x61));
  });
  cluster.world.inject({ type: 'fault', fault: { kind: 'power', host: 'cp-2' }, heal: false });
  expect(await ended).toMatchObject({ code: 14, details: 'etcdserver: no leader' });
  client.close();
});

it('logs the requests of real clients, and a replay gives the same hash', () => {
  const session = cluster.world.save();
  expect(replaySession(JSON.parse(JSON.stringify(session))).hashChain()).toBe(session.hash);
});
