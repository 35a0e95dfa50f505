import { expect, test } from 'vitest';
import { accessAskedBy } from '../../../../src/ui/pictures/scene/attention/access-asked.ts';

const impersonate = { user: 'ines' };
const review = '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews';
const spec = { resourceAttributes: { verb: 'delete', resource: 'pods', namespace: 'shop' } };

test.each([
  [
    { method: 'GET', path: '/apis/apps/v1/namespaces/shop/deployments', impersonate },
    'ines list deployments.apps shop',
  ],
  [{ method: 'GET', path: '/api/v1/namespaces/shop/pods/web/log', impersonate }, 'ines get pods/log shop web'],
  [{ method: 'GET', path: '/api/v1/pods', query: { watch: 'true' }, impersonate }, 'ines watch pods'],
  [{ method: 'POST', path: review, body: { spec }, impersonate }, 'ines delete pods shop'],
  [{ method: 'POST', path: '/apis/authentication.k8s.io/v1/selfsubjectreviews', impersonate }, ''],
  [{ method: 'GET', path: '/api/v1/pods', impersonate: { user: 'ines', groups: ['cooks'] } }, ''],
  [{ method: 'GET', path: '/apis', impersonate }, ''],
  [{ method: 'GET', path: '/api/v1/pods' }, ''],
])('%j asks for "%s"', (request, asked) => {
  expect(
    Object.values(accessAskedBy(request) ?? {})
      .join(' ')
      .trim(),
  ).toBe(asked);
});
