/** Responses that nginx finds in its configuration. */
import { expect, it } from 'vitest';
import { readNginxConfig } from '../../../src/sim/apps/nginx/config.ts';
import { answerNginx, serversOf } from '../../../src/sim/apps/nginx/serve.ts';

const page = '/site/index.html';

function statusFor(rules: string, ip: string): number | undefined {
  const text = `http { server { listen 80; root /site; ${rules} } }`;
  const files = {
    read: (path: string) => ({ '/nginx.conf': text, [page]: 'hello' })[path],
    isForbidden: () => false,
    isDirectory: (path: string) => path === '/site',
    match: (path: string) => (path === page ? [page] : []),
  };
  const config = readNginxConfig('/nginx.conf', files);
  if (!config.ok) throw new Error(config.error);
  const me = { servers: serversOf(config.directives), hostname: 'web', version: '1.27' };
  const caller = { port: 80, ip, turn: 0, serverIp: '10.244.1.2', time: '', newId: () => '' };
  const answer = answerNginx(me, { method: 'GET', path: '/index.html' }, caller, files);
  return answer.kind === 'answers' ? answer.response.status : undefined;
}

it('the first allow or deny that matches decides, and those of a location replace those of its server', () => {
  const pods = 'allow 10.244.0.0/16; deny all;';
  expect(statusFor(pods, '10.244.3.7')).toBe(200);
  expect(statusFor(pods, '192.168.56.21')).toBe(403);
  expect(statusFor('deny 10.244.3.7; allow all;', '10.244.3.7')).toBe(403);
  expect(statusFor('allow 10.0.0.1;', '192.168.56.21')).toBe(200);
  expect(statusFor(`${pods} location / { allow all; }`, '192.168.56.21')).toBe(200);
});
