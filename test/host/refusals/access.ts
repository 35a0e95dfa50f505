/** Admission policies, webhooks, signing requests and the objects of priority and fairness that the API server refuses. */
import {
  type Changes,
  create,
  differs,
  says,
  signingRequest,
  type Table,
  update,
  vary,
} from '../admission/requests.ts';

const matchConstraints = {
  resourceRules: [
    { apiGroups: ['refused.example.com'], apiVersions: ['v1'], resources: ['a'], operations: ['CREATE'] },
  ],
};
const POLICY = create('validatingadmissionpolicies', 'refused', {
  spec: { matchConstraints, validations: [{ expression: 'true' }] },
});
const policy = (text: string, changes: Changes) => says(text, vary(POLICY, changes));
const MUTATING = create('mutatingadmissionpolicies', 'refused', {
  spec: {
    matchConstraints,
    reinvocationPolicy: 'Never',
    mutations: [{ patchType: 'ApplyConfiguration', applyConfiguration: { expression: 'Object{}' } }],
  },
});
const mutating = (text: string, changes: Changes) =>
  differs('1.34 has no stable mutating policies', says(text, vary(MUTATING, changes)));
const WEBHOOK = create('validatingwebhookconfigurations', 'refused', {
  webhooks: [
    {
      name: 'a.example.com',
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
      clientConfig: { url: 'https://a.example.com' },
    },
  ],
});
const webhook = (text: string, path: string, value: unknown) =>
  says(text, vary(WEBHOOK, { [`webhooks.0.${path}`]: value }));
const many = <T>(length: number, make: (name: string) => T) => Array.from({ length }, (_item, i) => make(`a${i}`));
const REQUEST = signingRequest('refused', 'developers');
const LEVEL = create('prioritylevelconfigurations', 'refused', {
  spec: { type: 'Limited', limited: { limitResponse: { type: 'Queue' } } },
});
const queuing = (text: string, value: object) =>
  says(text, vary(LEVEL, { 'spec.limited.limitResponse.queuing': value }));

export const ACCESS: Table = {
  'admission policies': [
    policy('valid CEL identifier', { 'spec.variables.0': { name: 'namespace', expression: '1' } }),
    policy("undefined field 'a'", {
      'spec.variables.0': { name: 'a' },
      'spec.validations.0.expression': 'variables.a',
    }),
    policy('must be non-empty', { 'spec.validations.0.messageExpression': ' ', 'spec.validations.0.message': ' ' }),
    policy('line breaks', { 'spec.validations.0.message': 'a\rb' }),
    policy('at most 64', { 'spec.matchConditions': many(65, (name) => ({ name, expression: 'true' })) }),
    policy('more than 20', { 'spec.auditAnnotations': many(21, (key) => ({ key, valueExpression: 'null' })) }),
    policy('5120 bytes', { 'spec.auditAnnotations.0': { key: 'a', valueExpression: `'${'a'.repeat(5_120)}'` } }),
    mutating('"*", "CONNECT", "CREATE", "UPDATE"', { 'spec.matchConstraints.resourceRules.0.operations': ['DELETE'] }),
    mutating('"IfNeeded", "Never"', { 'spec.reinvocationPolicy': 'Always' }),
    mutating('must evaluate to Object but got map(string, int)', {
      'spec.mutations.0.applyConfiguration.expression': "{'a': 1}",
    }),
    mutating('must evaluate to list(JSONPatch) but got list(int)', {
      'spec.mutations.0': { patchType: 'JSONPatch', jsonPatch: { expression: '[1]' } },
    }),
  ],
  webhooks: [
    webhook('url must be a valid URL', 'clientConfig.url', 'https://a b'),
    webhook('segment[0] may not be empty', 'clientConfig', { service: { name: 'a', namespace: 'a', path: '//' } }),
  ],
  'signing requests': [
    says('571 bytes', vary(REQUEST, { 'spec.signerName': `${'a.'.repeat(130)}a/${'a.'.repeat(160)}a` })),
  ],
  'priority and fairness': [
    queuing('required entropy bits', { queues: 20, handSize: 14 }),
    says('must equal the fixed value', update('flowschemas/catch-all', { 'spec.matchingPrecedence': 9_000 })),
    says(
      'must equal the fixed value',
      update('prioritylevelconfigurations/catch-all', { 'spec.limited.lendablePercent': 1 }),
    ),
    update('prioritylevelconfigurations/exempt', { 'spec.exempt.lendablePercent': 1 }),
    update('flowschemas/exempt', { 'metadata.labels.a': 'b' }),
  ],
};
