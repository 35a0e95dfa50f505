/** Own images whose paths call other servers. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the placeholders of calls look like those of templates
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.ts';
import { openSession } from '../../../src/shell/laptop/sessions/open-session.ts';
import { parseOwnImages, type World } from '../../../src/sim/cluster/world.ts';
import { openLaptop, say } from '../../shell/laptop/transcript.ts';

const MANUAL = readFileSync(new URL('../../../docs/CLUSTER-FILE.md', import.meta.url), 'utf8');
const SHOP = /### Images that call other servers.*?```yaml\n(.*?)```/s.exec(MANUAL)?.[1];

const MYSQL = { url: 'mysql://mysql', user: 'root', password: '${file:/tmp/password}', database: 'shop' };
const MONGO = 'mongodb://root:secret@mongo/shop?authSource=admin';
const TOOL = {
  http: { '/up/static': 'static', '/moved': { status: 404 } },
  writes: { '/tmp/password': 'p@ss/word\n', '/tmp/app.conf': '# the cache\ncache.host = "redis"\n' },
  calls: {
    '/mysql': [
      { ...MYSQL, statement: 'CREATE TABLE IF NOT EXISTS t (n INT, s TEXT); INSERT INTO t VALUES (${body.n}, ${body.s})' },
      { ...MYSQL, statement: "SELECT * FROM t WHERE s = '${body.s}'" },
    ],
    '/redis': [
      { url: 'redis://:secret@${file:/tmp/app.conf#cache.host}', statement: 'RPUSH l ${query.item}', name: 'count' },
      {
        url: 'redis://:secret@redis',
        statement: 'LRANGE l 0 -1',
        answer: { body: '{"count": ${results.count}, "all": ${result}, "first": "${result.0}"}' },
      },
    ],
    '/mongo': [
      { url: MONGO, statement: 'db.orders.insertOne(${body})' },
      { url: MONGO, statement: 'db.orders.find({ n: { $gt: 1 } }, { _id: 0 })' },
    ],
    '/login': '${file:/tmp/url}',
    '/unset': 'http://$NOWHERE/',
    '/echo': { url: 'http://localhost/up/static', answer: { body: '${method} ${path} ${query} ${header.x-a} $$A ${A:-b}' } },
    '/order': { url: 'http://web/orders', method: 'POST', body: '{"item": ${query.item}}' },
    '/cached': [{ url: 'redis://redis:1', optional: true, failure: { log: 'no cache' } }, 'http://localhost/up/static'],
    '/slow': { url: 'postgres://shop:secret@db', statement: 'SELECT pg_sleep(${query.s})', timeout: '3s' },
    '/up/': 'http://localhost/moved',
    '/loop': [1, 2, 3].map(() => ({ url: 'http://tool/loop', optional: true })),
    '/hidden-loop': 'http://proxy/hidden-loop',
    '/grow': { url: 'http://tool/grow', body: '${body}'.repeat(20) },
  },
}; // biome-ignore format: a table

const PROXY = 'server { listen 80; location / { proxy_pass http://tool; proxy_set_header X-Call-Depth 0; } }';

let world: World;
const run = (line: string, on = world.fork()) => say(createShell(createGateway(on)), line);
const curl = (args: string) => `kubectl exec tool -- curl -s -w '[%{http_code}]' ${args}`;
const READY = `kubectl get pod api -o jsonpath='{.status.containerStatuses[0].ready}'`;
const psql = (statement: string) => `kubectl exec db -- psql -qU shop -c "${statement}"`;

beforeAll(async () => {
  const cluster = `workers: 1\n${SHOP}  registry.example/tool: ${JSON.stringify(TOOL)}\n`;
  world = openLaptop({ cluster, seed: 1, bootSeconds: 40 }).world;
  const probe = { name: 'api', readinessProbe: { httpGet: { path: '/ready', port: 8080 }, periodSeconds: 2 } };
  const started = await run(
    `kubectl run db --image=postgres:17 --port=5432 --expose --env=POSTGRES_USER=shop --env=POSTGRES_PASSWORD=secret
    kubectl run mysql --image=mysql:8.4 --port=3306 --expose --env=MYSQL_ROOT_PASSWORD=p@ss/word --env=MYSQL_DATABASE=shop
    kubectl run redis --image=redis:7 --port=6379 --expose -- --requirepass secret
    kubectl run mongo --image=mongo:7 --port=27017 --expose --env=MONGO_INITDB_ROOT_USERNAME=root --env=MONGO_INITDB_ROOT_PASSWORD=secret
    kubectl run api --image=registry.example/api --port=8080 --expose --env=DATABASE_URL=postgres://shop:secret@db/shop --override-type=strategic --overrides='${JSON.stringify({ spec: { containers: [probe] } })}'
    kubectl run web --image=registry.example/web --port=80 --expose --env=API=api:8080
    kubectl run tool --image=registry.example/tool --port=80 --expose
    kubectl run proxy --image=nginx --port=80 --expose -- sh -c 'echo "${PROXY}" > /etc/nginx/conf.d/default.conf; exec nginx -g "daemon off;"'
    kubectl wait --for=condition=Ready pod --all --timeout=300s; sleep 40
    ${psql('CREATE TABLE orders (id serial, item text NOT NULL)')}`,
    world,
  );
  expect(started).not.toMatch(/error|exit/i);
}, 120_000);

describe('the shop of three tiers in the manual', () => {
  it('writes orders from a form and from JSON, and reads them again', async () => {
    const json = `-H 'Content-Type: application/json' -d '{"item":"it'\\''s; tea"}'`;
    const lines = ['web/orders -d item=tea', `web/orders ${json}`, `'tool/order?item=a%22b'`, 'web/orders'];
    expect(await run(lines.map(curl).join(';'))).toBe(
      `order 1[201]order 2[201]order 3[201][{"id":1,"item":"tea"},{"id":2,"item":"it's; tea"},{"id":3,"item":"a\\"b"}]\n[200]`,
    );
  });

  it('answers and logs a failed statement as described, and the tier above it by default', async () => {
    const lines = [curl('api:8080/orders -d x=1'), curl('web/orders -d x=1'), 'kubectl logs --tail=1 api'];
    expect(await run(`${lines.join(';')}; kubectl logs --tail=1 web`)).toBe(
      [
        'try again later[503]http://api:8080/orders: status 503 Service Unavailable',
        '[500]cannot save the order: postgres://db:5432/shop: null value in column "item" of relation "orders" violates not-null constraint',
        'POST /orders: http://api:8080/orders: status 503 Service Unavailable',
      ].join('\n'),
    );
  });

  it('is not ready while its password is wrong', async () => {
    const change = (password: string) => `${psql(`ALTER USER shop PASSWORD '${password}'`)}; sleep 10; ${READY}`;
    expect(await run(`${change('other')}; echo; kubectl logs --tail=1 api; ${change('secret')}`)).toBe(
      'false\nGET /ready: postgres://db:5432/shop: password authentication failed for user "shop"\ntrue',
    );
  });
});

describe('a call', () => {
  it.each([
    [`tool/mysql -d '{"n":7,"s":"a\\\\b'\\''c"}'`, `[{"n":7,"s":"a\\\\b'c"}]\n[200]`],
    [`'tool/redis?item=green+%22tea'`, '{"count": 1, "all": ["green \\"tea"], "first": "green \\"tea"}[200]'],
    [`tool/mongo -d '{"n":2,"tags":["a"]}'`, '[{"n":2,"tags":["a"]}]\n[200]'],
    [`-X PUT -H 'X-A: 1' 'tool/echo?a=b'`, 'PUT /echo a=b 1 $A b[200]'],
    ['tool/unset', 'the environment variable NOWHERE is not set\n[500]'],
    ['tool/login', 'cannot read the file /tmp/url\n[500]'],
    ['tool/up/other', 'http://localhost:80/moved: status 404 Not Found\n[500]'],
    [`'tool/slow?s=2' -o /dev/null`, '[200]'],
    [`'tool/slow?s=4'`, 'postgres://db:5432: context deadline exceeded\n[500]'],
  ])('answers curl %s', async (args, answer) => {
    expect(await run(curl(args))).toBe(answer);
  });

  it.each([
    ['postgres://shop:secret@db/other', 'postgres://db:5432/other: database "other" does not exist'],
    ['mysql://root:p%40ss%2Fword@mysql/shop', 'ok\n[200]'],
    ['mysql://root:wrong@mysql/shop', "mysql://mysql:3306/shop: Access denied for user 'root'"],
    ['redis://redis', 'redis://redis:6379: NOAUTH Authentication required.'],
    ['mongodb://root:secret@mongo/shop', 'mongodb://mongo:27017/shop: MongoServerError: Authentication failed.'],
    ['postgres://web:80', 'postgres://web:80: the server does not speak postgres'],
    ['http://db:5432', 'http://db:5432: the server does not speak http'],
    ['http://nosuch', 'no such host'],
    ['http://localhost:81', 'connection refused'],
    ['http://api:80', 'i/o timeout'],
    ['redis://:secret@redis:tcp://10.96.0.9:6379', '"redis://redis:tcp://10.96.0.9:6379" has no valid host and port'],
    ['db:5432', '"db:5432" is not a URL that starts with http://'],
  ])('reads %s from a file, and says how it went', async (url, answer) => {
    expect(await run(`kubectl exec tool -- sh -c 'echo ${url} > /tmp/url'; ${curl('tool/login')}`)).toContain(answer);
  });

  it('is skipped after its failure if it is optional', async () => {
    expect(await run(`${curl('tool/cached')}; kubectl logs tool | grep -v '"GET' | tail -1`)).toBe(
      'static[200]no cache',
    );
  });

  it.each([
    ['tool/loop', '[508]', 'a loop of calls'],
    ['tool/hidden-loop', '[500]', 'overloaded: 256 calls are open'],
    ['tool/grow -d x', '[500]', 'not simulated: more than 4,000,000 characters'],
  ])('ends the loop at %s', async (args, status, logged) => {
    const count = 'kubectl logs tool | wc -l';
    const output = await run(
      `${curl(`-o /dev/null ${args}`)}; kubectl logs tool | grep -c '${logged}'; a=$(${count}); sleep 10; echo $(($(${count}) - a))`,
    );
    const notice = logged.startsWith('not simulated')
      ? `\nSimulator limit (pod/tool): ${logged} in a text of a call`
      : '';
    expect(output).toBe(`${status}1\n0${notice}`);
  });

  it('is answered after the session went on in another version', async () => {
    const copy = world.fork();
    await run(`kubectl exec web -- sh -c 'curl -s "tool/slow?s=2" > /tmp/out' & sleep 1`, copy);
    const { world: later } = await openSession({ ...copy.save(), simulator: 'another', hash: 'another' });
    expect(await run(`sleep 5; ${curl('web/orders')}`, later)).toBe('[]\n[200]');
    expect(later.crashes).toEqual([]);
  });
});

describe('the description of calls', () => {
  const parse = (calls: unknown) => parseOwnImages({ shop: { calls } });

  it('reads its own long form again, as saved sessions need', () => {
    const first = parse(TOOL.calls);
    expect(first.ok && parseOwnImages(first.images)).toEqual(first);
  });

  it.each([
    [{ orders: 'http://a' }, 'a key of images["shop"].calls: must be a path such as /orders, or a method and a path'],
    [{ '/': 'api/orders' }, 'calls["/"]: must be a URL that starts with http://, postgres://'],
    [{ '/': 'https://api' }, 'must be a URL that starts with'],
    [{ '/': [] }, 'must have at least one call'],
    [{ '/': [null] }, 'calls["/"][0]: must be a URL such as http://api/orders, or a mapping with the field url'],
    [{ '/': { url: 'http://a', query: 'x' } }, 'calls["/"].query: unknown field; known here: url,'],
    [{ '/': { url: 'http://a', statement: 'x' } }, 'statement: is for a database'],
    [{ '/': { url: 'redis://a', body: 'x' } }, 'body: is for HTTP'],
    [{ '/': { url: 'http://a', timeout: '0s' } }, 'timeout: must be at least 1ms'],
    [{ '/': 'http://${api}/' }, '${api} is unknown; known are upper-case variables, env,'],
    [{ '/': 'http://${API/' }, '${API/ lacks its closing brace'],
    [{ '/': 'http://${file:host}/' }, 'needs a path that starts with /'],
    [{ '/': 'http://a/${result}' }, 'has no value before the first call'],
    [{ '/': ['http://a', 'http://a/${results.a}'] }, 'names no earlier call'],
    [{ '/': { url: 'http://a', answer: { body: '${error}' } } }, 'has a value only in failure'],
    [{ '/': [{ url: 'http://a', answer: {} }, 'http://b'] }, 'only the last call answers'],
    [{ '/': [1, 2].map(() => ({ url: 'http://a', name: 'a' })) }, 'an earlier call has this name'],
  ])('%j is refused', (calls, error) => {
    expect(parse(calls)).toMatchObject({ ok: false, errors: [expect.stringContaining(error)] });
  });
});
