import { expect, it } from 'vitest';
import { autoscalerFlags } from '../../../src/sim/addons/cluster-autoscaler/options.ts';
import { splitKnownFlags } from '../../../src/sim/addons/shared/known-flags.ts';

it('an add-on starts without the flags that are not simulated, and without their values', () => {
  const args = ['-v=4', '--cores-total', '0:8', '--expendable-pods-priority-cutoff', '-5', '--force-ds=true'];
  expect(splitKnownFlags(autoscalerFlags, args)).toEqual({
    known: ['-v=4', '--expendable-pods-priority-cutoff', '-5'],
    others: ['--cores-total', '--force-ds'],
  });
});
