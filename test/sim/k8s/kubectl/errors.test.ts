/** An answer that only a webhook sends. The expected text is from the source of kubectl. */
import { expect, test } from 'vitest';
import { errorText, StatusError } from '../../../../src/sim/k8s/kubectl/errors.ts';

test('prints the message of an Invalid status without details', () => {
  const error = new StatusError({ kind: 'Status', reason: 'Invalid', code: 422, message: 'no owner' });
  expect(errorText(error)).toBe('The request is invalid: no owner\n');
});
