/** Explains single controllers that do not work although the controller manager does. */

import { switchedOffControllers } from '../../../../sim/cluster/observe/components.ts';
import { componentRef } from '../../../../sim/diagnosis/refs.ts';
import { lastChangeToFile } from '../../changes/past-inputs.ts';
import { type Finding, finding, type Investigation, processesOf } from '../../core/finding.ts';
import { whyDenied } from './denied.ts';

/**
 * Controllers that run by default, but are left out of `--controllers`.
 * @param among  tests their names
 */
export function whySwitchedOff(context: Investigation, among = /./): Finding | undefined {
  for (const process of processesOf(context, 'kube-controller-manager')) {
    const { host } = process;
    const names = switchedOffControllers(process).filter((name) => among.test(name));
    if (names.length > 0)
      return finding(
        {
          kind: 'switchedOff',
          subject: componentRef('kube-controller-manager', host),
          controllers: names,
        },
        lastChangeToFile(context, host, (path) => path.includes('/kube-controller-manager.')),
      );
  }
  return undefined;
}

/** A controller tries again and again to write something that the API server refuses. @param among  tests the controllers' names */
export function whyWriteFails(context: Investigation, among = /./): Finding | undefined {
  for (const { memory } of processesOf(context, 'kube-controller-manager'))
    for (const [key, { status, message }] of memory.failures) {
      const [name = ''] = key.split('|');
      const [, user] = /User "([^"]+)" cannot/.exec(message) ?? [];
      const cause = status === 403 && user !== undefined && among.test(name) ? whyDenied(context, user) : undefined;
      if (cause !== undefined) return cause;
    }
  return undefined;
}
