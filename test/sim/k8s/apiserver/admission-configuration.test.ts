import { expect, it } from 'vitest';
import { readAdmissionConfiguration } from '../../../../src/sim/k8s/apiserver/admit/admission-configuration.ts';

const HEAD = 'apiVersion: apiserver.config.k8s.io/v1\nkind: AdmissionConfiguration\n';
const SETTINGS = 'apiVersion: pod-security.admission.config.k8s.io/v1\nkind: PodSecurityConfiguration\n';

const read = (text: string, others: Readonly<Record<string, string>> = {}) => {
  const files: Readonly<Record<string, string>> = { '/etc/pss.yaml': text, ...others };
  return readAdmissionConfiguration('/etc/pss.yaml', { readFile: (path) => files[path], listFiles: () => [] });
};

it('reads the levels from another file, relative to its own', () => {
  const result = read(`${HEAD}plugins: [{name: PodSecurity, path: levels.yaml}, {name: EventRateLimit}]`, {
    '/etc/levels.yaml': `${SETTINGS}defaults: {enforce: baseline}\nexemptions: {namespaces: [kube-system]}`,
  });
  expect(result).toMatchObject({
    ok: true,
    podSecurity: { enforce: { level: 'baseline', version: 'latest' }, exempt: { namespaces: ['kube-system'] } },
    others: ['EventRateLimit'],
  });
});
