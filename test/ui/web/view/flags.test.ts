import { isValidElement } from 'react';
import { expect, test } from 'vitest';
import { withWholeFlags } from '../../../../src/ui/web/view/parts/flags.tsx';

test.each([
  ['--', ['--']],
  ['kubectl exec my-pod -it --as=sam -- sh', ['-it', '--as', '--']],
])('no line ends inside the flags of `%s`', (command, flags) => {
  const whole = withWholeFlags(command).filter((part) => isValidElement<{ children: string }>(part));
  expect(whole.map(({ props }) => props.children)).toEqual(flags);
});
