import { expect, test } from 'vitest';
import { shortPodName } from '../../../src/ui/words/pod-name.ts';

test.each([
  ['my-web-7d4b9c6f5-jw7zc', 20, 'my-web-…-jw7zc'],
  ['backup-29100015-jw7zc', 20, 'backup-…-jw7zc'],
  ['kube-proxy-jw7zc', 20, 'kube-proxy-jw7zc'],
  ['db-0', 20, 'db-0'],
  ['kube-apiserver-cp-1', 16, 'kube-apiserver-…'],
  ['ingress-nginx-controller-7d4b9c6f5-jw7zc', 16, 'ingress-ng…jw7zc'],
])('%s in %i columns is %s', (name, width, short) => {
  expect(shortPodName(name, width)).toBe(short);
});
