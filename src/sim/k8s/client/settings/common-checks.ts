/** What the controller manager and the scheduler both check when they start. */
import type { Io } from '../../../kernel/io.ts';
import { flagInt, flagText, type ParsedFlags } from '../../../lib/flags/flag-table.ts';

/** @source staging/src/k8s.io/apiserver/pkg/server/options/{authentication,authorization}.go */
export function delegationProblem(io: Pick<Io, 'readFile'>, flags: ParsedFlags): string | undefined {
  // Without a port there are no clients to check.
  if (flagInt(flags, 'secure-port') === 0) return undefined;
  const missing = (name: string) => {
    const path = flagText(flags, name);
    return path !== '' && io.readFile(path) === undefined ? `${path}: no such file or directory` : undefined;
  };
  for (const [name, problem] of [
    ['authentication-kubeconfig', 'failed to get delegated authentication kubeconfig: '.repeat(2).concat('stat')],
    ['client-ca-file', 'unable to load client CA provider: open'],
    ['requestheader-client-ca-file', 'unable to create request header authentication config: open'],
    ['authorization-kubeconfig', 'failed to get delegated authorization kubeconfig: stat'],
  ] as const) {
    const error = missing(name);
    if (error !== undefined) return `${problem} ${error}`;
  }
  return undefined;
}
