/**
 * agnhost, the image of Kubernetes' end-to-end tests: one binary with many programs, selected by the first argument.
 * @source test/images/agnhost/agnhost.go
 */

import { end, endNotSimulated, print, type Server, type ServerRun } from '../shared/server.ts';
import { vishStress } from '../stress/vish-stress.ts';
import { crdConversionWebhook } from './conversion.ts';
import { grpcHealthChecking } from './grpc.ts';
import { guestbook } from './guestbook.ts';
import { issuerDiscovery } from './issuer-discovery.ts';
import { mtlsClient, mtlsServer } from './mtls.ts';
import { netexec } from './netexec.ts';
import { nettest } from './nettest.ts';
import { AGNHOST_SERVERS } from './servers.ts';
import { AGNHOST_TOOLS, setuidProgram } from './tools.ts';
import { webhook } from './webhook.ts';

const COMMANDS: Readonly<Record<string, Server>> = {
  'crd-conversion-webhook': crdConversionWebhook,
  'grpc-health-checking': grpcHealthChecking,
  guestbook,
  mtlsclient: mtlsClient,
  mtlsserver: mtlsServer,
  netexec,
  nettest,
  stress: vishStress,
  'test-service-account-issuer-discovery': issuerDiscovery,
  webhook,
  ...AGNHOST_SERVERS,
  ...AGNHOST_TOOLS,
};

/** Subcommands that exist, but are not simulated. */
const NOT_SIMULATED = [
  'audit-proxy',
  'completion',
  'external-metrics',
  'fake-registry-server',
  'h2c-server',
  'net',
  'podcertificatesigner',
  'port-forward-tester',
  'resource-consumer-controller',
];

/** Name such as `agnhost netexec` → program. */
export const AGNHOST: Readonly<Record<string, Server>> = {
  agnhost: { holdsData: true, init: () => ({}), withoutRootFlags, start: (run) => explain(run) },
  nnp: setuidProgram,
  ...Object.fromEntries(Object.entries(COMMANDS).map(([name, server]) => [`agnhost ${name}`, server])),
};

/** klog's flags, which every subcommand accepts. They only add lines for debugging. @source k8s.io/component-base/logs AddFlags */
const LOG_FLAG = /^(?:-v=?|--(?:v|vmodule|log[-_]flush[-_]frequency)(?:=|$))(.*)$/;

function withoutRootFlags(args: readonly string[]): string[] {
  const takesNext = (arg = '') => LOG_FLAG.exec(arg)?.[1] === '' && !arg.endsWith('=');
  return args.filter((arg, at) => !LOG_FLAG.test(arg) && !takesNext(args[at - 1]));
}

/** Prints the usage, or an error for an unknown command. */
function explain(run: ServerRun): void {
  const [command = '--help'] = run.me.args;
  if (NOT_SIMULATED.includes(command)) endNotSimulated(run, `agnhost ${command}`);
  else if (command === 'help' && run.me.args.length > 1) endNotSimulated(run, `agnhost ${run.me.args.join(' ')}`);
  else if (command === '--version') end(run, 0, `app version ${run.me.config?.tag ?? ''}`, 'stdout');
  else if (command === '--help' || command === '-h' || command === 'help') {
    const names = [...Object.keys(COMMANDS), ...NOT_SIMULATED].sort();
    print(run, `Usage:\n  app [command]\n\nAvailable Commands:\n${names.map((name) => `  ${name}\n`).join('')}`);
    end(run, 0);
  } else if (command.startsWith('-')) end(run, 1, `Error: unknown flag: ${command}`);
  else end(run, 1, `Error: unknown command "${command}" for "app"`);
}
