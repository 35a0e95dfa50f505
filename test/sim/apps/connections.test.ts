/** Limits on the clients of databases, the pools of own images, and the request metrics of the ingress controllers. */
import { beforeAll, describe, expect, it } from 'vitest';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.ts';
import { parseOwnImages, type World } from '../../../src/sim/cluster/world.ts';
import { openLaptop, say } from '../../shell/laptop/transcript.ts';

const CLUSTER = `workers: 1
addons: { ingressNginx: true, traefik: true }
images:
  registry.example/api:
    listens: [80]
    pool: { url: $URL, size: $SIZE, leaksPerMinute: $LEAKS }
    calls: { /: $URL }
`;

const SET_UP = `
kubectl run pg --image=postgres:17 --env=POSTGRES_PASSWORD=x --expose --port=5432 -- -c superuser_reserved_connections=1 -N 3
kubectl run my --image=mysql:8.4 --env=MYSQL_ROOT_PASSWORD=x --env=MYSQL_USER=u --env=MYSQL_PASSWORD=x -- --max-connections=2
kubectl run redis --image=redis:7.4 --expose --port=6379 -- --maxclients 3
sleep 40`;

let world: World;
const run = (line: string, on = world.fork()) => say(createShell(createGateway(on)), line);
const inPod = (pod: string, script: string) => run(`kubectl exec ${pod} -- bash -c '${script}'`);
const times = (text: string, part: string) => text.split(part).length - 1;
const api = (name: string, url: string, variable: string) =>
  `kubectl run ${name} --image=registry.example/api --env=URL=${url} --env=${variable}; sleep 8`;
const ask = (pod: string) => `kubectl exec ${pod} -- curl -s localhost`;

beforeAll(async () => {
  world = openLaptop({ cluster: CLUSTER, seed: 1, bootSeconds: 60 }).world;
  await run(SET_UP, world);
});

it.each([
  ['pg -- psql -U postgres', 'pg -- psql -U postgres -c "select pid from pg_stat_activity"'],
  ['my -- mysql -px', 'my -- mysql -px -e "show processlist"'],
  ['redis -- redis-cli', 'redis -- redis-cli client list'],
])('tells that a list of clients lacks the prompt of %s', async (prompt, list) => {
  const copy = world.fork();
  expect(await run(`kubectl exec ${list}`, copy)).not.toContain('not simulated');
  const shell = createShell(createGateway(copy));
  await say(shell, `kubectl exec -it ${prompt}`);
  expect(await run(`kubectl exec ${list}`, copy)).toContain(
    'not simulated: counting a client that waits at its prompt',
  );
  await say(shell, 'exit');
});

describe('PostgreSQL', () => {
  const sleepers = (count: number, user: string) =>
    `for i in $(seq ${count}); do psql -U ${user} postgres -Atc "select pg_sleep(3), 4711" & done`;

  it('serves three of six clients with max_connections=3, and others when those have gone', async () => {
    const said = await inPod('pg', `${sleepers(6, 'postgres')}; wait; ${sleepers(1, 'postgres')}; wait`);
    expect([times(said, '|4711'), times(said, 'FATAL:  sorry, too many clients already')]).toEqual([4, 3]);
  });

  it('keeps the last connection for a superuser, who sees and ends the others', async () => {
    const end = 'select count(pg_terminate_backend(pid)) from pg_stat_activity where pid <> pg_backend_pid()';
    const said = await inPod(
      'pg',
      `psql -qU postgres -c "create user u"; ${sleepers(3, 'u')}; sleep 1; psql -U postgres -Atc "${end}"; wait`,
    );
    expect(times(said, 'reserved for roles with the SUPERUSER attribute')).toBe(1);
    expect(times(said, 'terminating connection due to administrator command')).toBe(2);
  });

  it('does not start if the reserve takes all connections', async () => {
    const start = 'kubectl run few --image=postgres:17 --env=POSTGRES_PASSWORD=x -- -c max_connections=3';
    expect(await run(`${start}; sleep 8; kubectl logs few`)).toContain('must be less than "max_connections" (3)');
  });

  it('takes max_connections from ALTER SYSTEM at its next start', async () => {
    const volume = `--overrides='{"spec":{"volumes":[{"name":"d","emptyDir":{}}],"containers":[{"name":"own","volumeMounts":[{"name":"d","mountPath":"/var/lib/postgresql/data"}]}]}}' --override-type=strategic`;
    const sql = (text: string) => `kubectl exec own -- psql -U postgres -Atc '${text}'`;
    const said = await run(
      `kubectl run own --image=postgres:17 --env=POSTGRES_PASSWORD=x ${volume}; sleep 10
      ${sql('alter system set max_connections = 200')}; ${sql('show max_connections')}
      kubectl exec own -- kill 1; sleep 20; ${sql('show max_connections')}`,
    );
    expect(said).toContain('ALTER SYSTEM\n100\n200');
  });
});

it('MySQL refuses a user with 1040, and lets in one administrator more', async () => {
  const said = await inPod(
    'my',
    `export MYSQL_PWD=x; for i in 1 2 3; do mysql -uu -Ne "select sleep(3)" & done; sleep 1
    mysql -Ne "show status like \\"Threads_connected\\"; show processlist; set global max_connections = 9"
    mysql -uu -Ne "select @@max_connections + 4000"; wait`,
  );
  expect([times(said, 'ERROR 1040 (08004): Too many connections'), times(said, 'User sleep')]).toEqual([1, 2]);
  expect(said).toMatch(/Threads_connected\t3\n.*4009/s);
});

it('redis counts blocked clients, and refuses one too many', async () => {
  const said = await inPod(
    'redis',
    `redis-cli blpop jobs 0 & redis-cli brpop none 3 & sleep 1; redis-cli info clients
    redis-cli blpop none 1 & sleep 0.5; redis-cli ping; sleep 1; redis-cli rpush jobs first; wait`,
  );
  expect(said).toContain('connected_clients:3\nmaxclients:3\nblocked_clients:2');
  expect(said).toMatch(/ERR max number of clients reached.*jobs\nfirst/s);
});

describe('a pool', () => {
  const PG = 'postgres://postgres:x@pg';

  it('serves its own calls, and leaves nothing for another pod until it ends', async () => {
    const said = await run(
      `${api('a', PG, 'SIZE=5')}; ${api('b', PG, 'SIZE=5')}; kubectl logs a; ${ask('a')}; ${ask('b')}
      kubectl delete pod a; sleep 6; ${ask('b')}`,
    );
    expect(said).toMatch(/3 of 5 connections.*\nok\n[^\n]*too many clients already\n.*deleted.*\nok/s);
  });

  it('leaks until the server is full, unless that closes idle connections', async () => {
    const leak = `${api('a', 'redis://redis', 'LEAKS=6')}; ${ask('a')}; sleep 30; ${ask('a')}`;
    expect(await run(leak)).toMatch(/PONG\n.*max number of clients/s);
    expect(await run(`kubectl exec redis -- redis-cli config set timeout 12; ${leak}`)).toContain('PONG\nPONG');
  });

  it.each([
    [{ url: 'http://web', size: 1 }, 'needs a url that starts with postgres://, mysql:// or redis://'],
    [{ url: 'redis://cache' }, 'needs size or leaksPerMinute'],
    [{ url: 'redis://cache', size: -1 }, 'must be a number from 0 to 100000'],
  ])('is refused as %j', (pool, problem) => {
    expect(JSON.stringify(parseOwnImages({ 'registry.example/a': { pool } }))).toContain(problem);
  });
});

it.each([
  ['nginx', 'ingress-nginx', 'ingress-nginx-controller', '--enable-metrics', 10_254, /nginx_ingress_controller_requests\{.*host="a.example",ingress="a",method="GET",namespace="default",path="\/",service="a",status="200"\} 2$/m],
  ['traefik', 'traefik', 'traefik', '--log.level=INFO', 9_100, /traefik_service_request_duration_seconds_bucket\{code="200",method="GET",protocol="http",service="default-a-80@kubernetes",le="0.1"\} 2\n/],
])('%s counts requests by status and duration', async (ingressClass, namespace, name, flag, port, line) => {
  const patch = `[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"${flag}"}]`;
  const said = await run(
    `${api('a', 'redis://redis', 'SIZE=0')}; kubectl expose pod a --port=80
    kubectl create ingress a --class=${ingressClass} --rule='a.example/*=a:80'
    kubectl -n ${namespace} patch deployment ${name} --type=json -p '${patch}'; sleep 50
    ip=$(kubectl -n ${namespace} get endpoints ${name} -o jsonpath='{.subsets[0].addresses[0].ip}')
    kubectl exec a -- curl -s -H 'Host: a.example' $ip $ip $ip:${port}/metrics`,
  );
  expect(said).toMatch(line);
}); // biome-ignore format: a table
