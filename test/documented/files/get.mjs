// Sends a GET request to the API server of a kubeconfig, like a user's own script: node get.mjs KUBECONFIG PATH
import { readFileSync } from 'node:fs';
import { get } from 'node:https';

const [file, path] = process.argv.slice(2);
const config = readFileSync(file, 'utf8');
const field = (name) => new RegExp(`${name}: *"?([^"\\s]+)`).exec(config)[1];
const pem = (name) => Buffer.from(field(`${name}-data`), 'base64');
const ca = pem('certificate-authority');
get(`${field('server')}${path}`, { ca, cert: pem('client-certificate'), key: pem('client-key') }, (answer) =>
  answer.pipe(process.stdout),
);
