/** What a member answers over HTTP. */
import { describe, expect, it } from 'vitest';
import { healthRequest, healthResponse } from '../../../../src/sim/k8s/api/protocols/grpc-health.ts';
import { handleHttp } from '../../../../src/sim/k8s/etcd/health.ts';
import { EtcdWorld, running } from './etcd-world.ts';

function probe(world: EtcdWorld, name: string, url: string): string {
  const [path = '', search] = url.split('?');
  const query = Object.fromEntries(new URLSearchParams(search));
  const { status, body } = handleHttp(world.server(name)!, { method: 'GET', path, query }, world.kernel.state.now);
  return `${status} ${body}`;
}

function metric(world: EtcdWorld, name: string, series: string): number {
  const lines = probe(world, name, '/metrics').split('\n');
  return Number(lines.find((line) => line.startsWith(`${series} `))?.slice(series.length));
}

const HEALTHY = '200 {"health":"true","reason":""}';
const unhealthy = (reason: string) => `503 {"health":"false","reason":"${reason}"}`;

describe('a member', () => {
  it.each([
    ['/health', HEALTHY],
    ['/readyz', '200 ok\n'],
    ['/livez?verbose', '200 [+]serializable_read ok\nok\n'],
    ['/readyz/non_learner?verbose', '200 [+]non_learner ok\nok\n'],
    ['/livez/non_learner', '404 404 page not found\n'],
    ['/version', '200 {"etcdserver":"3.7.0","etcdcluster":"3.7.0","storage":"3.7.0"}'],
  ])('answers %s', (url, answer) => {
    expect(probe(running(1), 'cp-1', url)).toBe(answer);
  });

  it('that loses its leader is alive, but neither ready nor healthy', () => {
    const world = running(3);
    const [leader, follower = ''] = [world.leader(), ...world.followers()];
    const roles = (name: string) =>
      ['has_leader', 'is_leader', 'is_learner'].map((what) => metric(world, name, `etcd_server_${what}`));
    expect([probe(world, follower, '/health'), roles(leader), roles(follower)]).toEqual([
      HEALTHY,
      [1, 1, 0],
      [1, 0, 0],
    ]);
    const { raft } = world.server(follower)!;
    world.cut(follower, true);
    world.run(0.01);
    world.kernel.runUntil(raft.lastHeardUs + 999_999);
    expect(probe(world, follower, '/health')).toBe(HEALTHY);
    world.kernel.runUntil(raft.lastHeardUs + 1_000_000);
    expect(probe(world, follower, '/health')).toBe(unhealthy('RANGE ERROR:etcdserver: request timed out'));
    world.run(2);
    expect([probe(world, follower, '/health'), roles(follower)]).toEqual([unhealthy('RAFT NO LEADER'), [0, 0, 0]]);
    expect(probe(world, follower, '/health?serializable=true')).toBe(HEALTHY);
    expect(probe(world, follower, '/livez')).toBe('200 ok\n');
    expect(probe(world, follower, '/readyz')).toMatch(/^503 .*\[-\]linearizable_read failed.*\[\+\]non_learner ok/s);
    expect(probe(world, follower, '/readyz?exclude=linearizable_read')).toBe('200 ok\n');
  });

  it('that is out of space is ready, but not healthy', () => {
    const world = running(1);
    world.good('cp-1', { method: 'Alarm', action: 'ACTIVATE', memberId: 'a', alarm: 'NOSPACE' });
    expect(probe(world, 'cp-1', '/readyz')).toBe('200 ok\n');
    expect(probe(world, 'cp-1', '/health?serializable=true')).toBe(unhealthy('ALARM NOSPACE'));
  });

  it('of 3.5 reports no storage version, and none knows the version of a cluster that has not formed', () => {
    const world = new EtcdWorld(0);
    const args = world.args('extra', ['extra', 'laptop']).filter((flag) => !/feature-gates|watch-progress/.test(flag));
    world.start('extra', args, '3.5.24-0');
    world.run(2);
    expect(probe(world, 'extra', '/version')).toBe('200 {"etcdserver":"3.5.24","etcdcluster":"not_decided"}');
  });

  it('answers the gRPC health check only for the empty service name', () => {
    const server = running(1).server('cp-1')!;
    const check = (service: string) => handleHttp(server, { ...healthRequest(service), method: 'POST' }, 0);
    expect([check(''), check('kv')]).toEqual([healthResponse('SERVING'), healthResponse(undefined)]);
  });

  it.each([
    [1, '0.512', '1.024', 0],
    [1.024, '0.512', '1.024', 1],
    [20, '8.192', '+Inf', 1],
  ])('counts an fsync of %f s above %s and up to %s, and warns %i times', (seconds, below, bucket, warnings) => {
    const world = running(1);
    world.slowDisk('cp-1', seconds);
    world.call('cp-1', { method: 'Put', key: 'a', value: '' });
    world.run(seconds + 1);
    const upTo = (limit: string) => metric(world, 'cp-1', `etcd_disk_wal_fsync_duration_seconds_bucket{le="${limit}"}`);
    expect(upTo(bucket) - upTo(below)).toBe(1);
    expect(world.logged('cp-1', 'slow fdatasync')).toHaveLength(warnings);
  });
});
