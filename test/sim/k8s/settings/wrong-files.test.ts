/** Wrong configuration files, with the errors that the real kube-scheduler (`--config`) and kube-apiserver 1.34 logged for them. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readAdmissionConfiguration } from '../../../../src/sim/k8s/apiserver/admit/admission-configuration.ts';
import { readAuditPolicy } from '../../../../src/sim/k8s/apiserver/audit/audit-policy.ts';
import { readAuthenticationConfiguration } from '../../../../src/sim/k8s/apiserver/authenticate/anonymous-access.ts';
import { readAuthorizationConfiguration } from '../../../../src/sim/k8s/apiserver/start/authorization-configuration.ts';
import { readEncryptionConfiguration } from '../../../../src/sim/k8s/apiserver/store/encryption-configuration.ts';
import { klogValue } from '../../../../src/sim/k8s/client/klog.ts';
import { parseConfiguration } from '../../../../src/sim/k8s/scheduler/configuration-file.ts';
import { text } from '../../../../src/sim/lib/fields.ts';

const ERRORS = {
  config: (file) => text(parseConfiguration(file), 'error'),
  'admission-control-config-file': (file) =>
    text(readAdmissionConfiguration('file', { readFile: () => file, listFiles: () => [] }), 'error'),
  'audit-policy-file': (file) => `loading audit policy file: ${text(readAuditPolicy('file', file), 'error')}`,
  'authentication-config': (file) => text(readAuthenticationConfiguration('file', file, false)),
  'authorization-config': (file) => text(readAuthorizationConfiguration('file', file)),
  'encryption-provider-config': (file) => text(readEncryptionConfiguration('file', file)),
} satisfies Record<string, (file: string) => string>;

const RECORDED: { flag: keyof typeof ERRORS; file: string; logged: string }[] = JSON.parse(
  readFileSync(new URL('wrong-files.json', import.meta.url), 'utf8'),
);

it.each(RECORDED)('--$flag refuses file %# with the real error', ({ flag, file, logged }) => {
  expect(klogValue(ERRORS[flag](file))).toBe(logged);
});
