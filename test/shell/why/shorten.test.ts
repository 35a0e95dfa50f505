import { expect, test } from 'vitest';
import { shorten } from '../../../src/shell/why/words/shorten.ts';

test.each([
  [
    'rpc error: code = NotFound desc = failed to pull and unpack image "docker.io/library/nginx:1.72": failed to resolve reference "docker.io/library/nginx:1.72": docker.io/library/nginx:1.72: not found',
    '… docker.io/library/nginx:1.72: not found',
  ],
  [
    'failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: exec: "/bin/bash": stat /bin/bash: no such file or directory: unknown',
    '… exec: "/bin/bash": stat /bin/bash: no such file or directory: unknown',
  ],
  [
    'pods "a" is forbidden: violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "nginx" must set securityContext.allowPrivilegeEscalation=false), runAsNonRoot != true (pod or container "nginx" must set securityContext.runAsNonRoot=true)',
    'pods "a" is forbidden: violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false (…), runAsNonRoot != true (…)',
  ],
  ['failed to start: no such file', 'failed to start: no such file'],
])('a long error loses its wrappers and asides: %s', (error, short) => expect(shorten(error)).toBe(short));

test('a shortened message keeps whole words, and the reason wherever it stands', () => {
  const filler = 'while doing something else '.repeat(8);
  const refusal = 'User "ana" cannot get resource "leases"';
  for (const reason of ['not simulated: image a', 'permission denied', 'no such host', refusal])
    for (let offset = 0; offset < filler.length; offset += 9) {
      const words = shorten(`${filler.slice(0, offset)}x ${reason} ${filler}`);
      expect(words).toContain(reason);
    }
  expect(shorten(`${filler}access denied ${filler}`)).toMatch(/^(\w+ )+… access denied … (\w+ )+else$/);
});

test('an inner error in parentheses stays', () => {
  const path = '/etc/kubernetes/manifests/kube-scheduler.yaml';
  const inner = 'yaml: line 12: did not find expected key';
  expect(shorten(`${path}: ${path}: couldn't parse as pod(${inner}), please check config file`)).toContain(inner);
});

test.each([
  'pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed',
  'failed to authorize: failed to fetch anonymous token: unexpected status from GET request to https://ghcr.io/token: 403 Forbidden',
])('a failed pull keeps the name of its image: %s', (answer) => {
  for (const image of ['docker.io/library/busybx:latest', `registry.example.com/${'team/'.repeat(16)}app:1`]) {
    const pull = `failed to pull and unpack image "${image}": failed to resolve reference "${image}": ${answer}`;
    for (const error of [pull, `Back-off pulling image "${image}": ErrImagePull: ${pull}`])
      expect(shorten(error).split(image)).toHaveLength(2);
  }
});
