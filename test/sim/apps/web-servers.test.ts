/** nginx and httpd answer as the real servers did for the same configuration. `web-servers/record.py` explains the files. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { gunzip } from '../../../src/sim/lib/archive/gzip.ts';
import { encodeBase64 } from '../../../src/sim/lib/base64.ts';
import type { AppRequest, AppResponse } from '../../../src/sim/lib/network/http.ts';
import { booted, runPod } from './run-pod.ts';

const fileOf = (name: string) => readFileSync(new URL(`web-servers/${name}`, import.meta.url), 'utf8');

function requestOf(host: string, line: string): AppRequest {
  const [first = '', ...parts] = line.split(' | ');
  const [method = '', path = ''] = first.split(' ');
  const pairs = parts.filter((part) => !part.startsWith('body=')).map((part) => part.split(': '));
  const { Login, ...headers } = Object.fromEntries([['Host', host], ...pairs]);
  if (Login !== undefined) headers['Authorization'] = `Basic ${encodeBase64(Login)}`;
  return { method, path, headers, body: parts.find((part) => part.startsWith('body='))?.slice(5) };
}

const SHOWN = /^(cache-control|content-(encoding|type)|location|vary|www-authenticate|x-.*?): |^server: (?!\w+\/\d\.)/;

function summaryOf({ status, headers = {}, body }: Partial<AppResponse>): string {
  if (body === undefined) return 'closed';
  const text = 'Content-Encoding' in headers ? (gunzip(body) ?? '') : body;
  const title = /<title>(.*)<\/title>/.exec(text)?.[1];
  const lines = Object.entries(headers).map(([name, value]) => `${name.toLowerCase()}: ${value}`);
  const shown = lines.filter((line) => SHOWN.test(line) && !(title && line.startsWith('content-type'))).sort();
  return [status, ...shown, title ? `<${title}>` : text.split('\n')[0]].join(' | ').trim();
}

function serve(image: string, name: string, command: string) {
  const node = booted();
  const config = fileOf(name);
  const script = `mkdir /tmp/site; cd /tmp/site; ${fileOf('site.sh')}printenv CONFIG > config; exec ${command} /tmp/site/config`;
  const pod = runPod(node, 'web', image, ['sh', '-c', script], { env: [{ name: 'CONFIG', value: config }] });
  node.run(0.5);
  let host = '';
  for (const [, named, line = '', mark, wanted = ''] of config.matchAll(
    /(?:server_name|ServerName) ([\w.]+)|#> (.*)\n *#([=!]) (.*)/g,
  )) {
    host = named ?? host;
    if (named !== undefined) continue;
    const summary = summaryOf(node.ask(`${pod.box.ip}:18080`, requestOf(host, line)) as Partial<AppResponse>);
    if (mark === '=') expect.soft(summary, `${host}: ${line}`).toBe(wanted);
    else
      expect.soft(summary, `${host}: ${line}`).toContain(`501 | content-type: text/plain | not simulated: ${wanted}`);
  }
  const accessLog = node.cri<'ExecSync'>({
    method: 'ExecSync',
    id: pod.id,
    command: ['head', '-1', '/tmp/site/access.log'],
  });
  return { log: node.log(pod.log), accessLog };
}

describe('a web server answers like the real one, or refuses the request', () => {
  it('nginx', () => {
    const { log, accessLog } = serve('nginx', 'nginx.conf', 'nginx -c');
    expect(log.flatMap((line) => /^not simulated: "(\w+)"/.exec(line)?.[1] ?? [])).toEqual([
      'geo',
      'fastcgi_pass',
      'auth_request',
    ]);
    expect(accessLog).toMatchObject({
      stdout: '{"line":"GET /a/x?q=1 HTTP/1.1","status":200,"agent":"\\"me\\"","to":"200"}\n',
    });
  });

  it('httpd', () => {
    const { log, accessLog } = serve('httpd:2.4', 'httpd.conf', 'httpd -DFOREGROUND -f');
    expect(log.map((line) => line.replace(/ on line.*/, ''))).toEqual([
      'not simulated: ExpiresActive',
      'not simulated: <If>',
    ]);
    expect(accessLog).toMatchObject({ stdout: 'GET /index.html 403 - me\n' });
  });
});
