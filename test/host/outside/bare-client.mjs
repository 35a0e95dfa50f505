/** A client of the cluster in KUBECONFIG that starts faster than the official one. */
import { readFileSync } from 'node:fs';
import { Agent, request } from 'node:https';

const kubeconfig = readFileSync(process.env.KUBECONFIG, 'utf8');
const field = (name) => new RegExp(`${name}: (\\S+)`).exec(kubeconfig)[1];
const [ca, cert, key] = ['certificate-authority', 'client-certificate', 'client-key'].map((name) =>
  atob(field(`${name}-data`)),
);
const agent = new Agent({ ca, cert, key, keepAlive: true, maxSockets: 20 });

/** @returns the response, as soon as its head is there */
export function open(method, path, body) {
  return new Promise((resolve, reject) => {
    const options = { method, agent, headers: { 'content-type': 'application/json' } };
    request(field('server') + path, options, resolve)
      .on('error', reject)
      .end(body && JSON.stringify(body));
  });
}

/** @returns the status, or the code of the error */
export function send(method, path, body) {
  return open(method, path, body).then(
    (response) => new Promise((resolve) => response.resume().on('close', () => resolve(response.statusCode))),
    ({ code }) => code,
  );
}

export const get = (resource) => send('GET', `/api/v1/${resource}`);
export const create = (name) => send('POST', '/api/v1/namespaces/default/configmaps', { metadata: { name } });
export { setTimeout as sleep } from 'node:timers/promises';
