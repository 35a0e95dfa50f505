/** Reads the flags and files of kube-controller-manager, and chooses its controllers. @source cmd/kube-controller-manager/app/controllermanager.go */

import type { Io } from '../../../kernel/io.ts';
import {
  flagBool,
  flagInt,
  flagList,
  flagMs,
  flagText,
  type ParsedFlags,
  parseFlags,
} from '../../../lib/flags/flag-table.ts';
import { unsimulatedFlags } from '../../../lib/flags/settings.ts';
import { aggregateText } from '../../api/field-error.ts';
import { uuidOf } from '../../api/hash.ts';
import { createApiClient, loadKubeconfig } from '../../client/api-client.ts';
import { klog } from '../../client/klog.ts';
import { createElection, electionProblem } from '../../client/leader-election.ts';
import { delegationProblem } from '../../client/settings/common-checks.ts';
import { checkGates } from '../../client/settings/feature-gates.ts';
import { programVersion } from '../../client/settings/program-version.ts';
import { reportUnsimulated } from '../../client/settings/unsimulated.ts';
import type { Controller } from '../controller.ts';
import { controllers } from '../controllers.ts';
import { addController } from './controller.machine.ts';
import { enabledControllers, unknownControllers } from './controller-names.ts';
import { CONTROLLER_MANAGER_FLAGS, controllerManagerFlags } from './flags.ts';
import type { ControllerManager } from './memory.ts';
import { viewOf } from './view.ts';

export function readFlags(me: ControllerManager, io: Io): void {
  const version = programVersion(me.imageTag, io);
  const parsed = parseFlags(controllerManagerFlags(version), me.args);
  if (!parsed.ok) {
    exitWithError(io, parsed.error);
    return;
  }
  const { flags, warnings } = parsed;
  for (const warning of warnings) io.log(warning);
  me.flags = flags;
  const gates = checkGates(flagList(flags, 'feature-gates'), version);
  if (typeof gates === 'string') {
    commandFailed(io, gates);
    return;
  }
  reportUnsimulated(io, 'kube-controller-manager', [...unsimulatedFlags(CONTROLLER_MANAGER_FLAGS, flags), ...gates]);
  const errors = optionErrors(flags);
  if (errors.length > 0) {
    commandFailed(io, aggregateText(errors));
    return;
  }
  const path = flagText(flags, 'kubeconfig');
  const config = loadKubeconfig(io, path, 'kube-controller-manager');
  if (!config.ok) {
    exitWithError(io, config.error);
    return;
  }
  const problem = delegationProblem(io, flags);
  if (problem !== undefined) {
    commandFailed(io, problem);
    return;
  }
  const ip = flagText(flags, 'bind-address');
  io.listen(flagInt(flags, 'secure-port'), ip === '0.0.0.0' || ip === '::' ? undefined : { ip });
  for (const controller of enabledControllers(flags)) addController(me, io, controller);
  const server = flagText(flags, 'master').replace(/^https?:\/\//, '') || config.config.server;
  me.client = createApiClient(
    { ...config.config, server },
    flagInt(flags, 'kube-api-qps'),
    flagInt(flags, 'kube-api-burst'),
  );
  if (flagBool(flags, 'leader-elect')) {
    const id = `${io.hostname}_${uuidOf(`${io.random()}`)}`;
    const election = createElection(
      flagText(flags, 'leader-elect-resource-name'),
      id,
      flagMs(flags, 'leader-elect-lease-duration'),
      flagMs(flags, 'leader-elect-renew-deadline'),
      flagMs(flags, 'leader-elect-retry-period'),
    );
    me.election = { ...election, namespace: flagText(flags, 'leader-elect-resource-namespace') };
    const unfit = electionProblem(election);
    if (unfit === undefined) return;
    io.log(`panic: ${unfit}`);
    io.exit(2);
  }
}

/** @source staging/src/k8s.io/controller-manager/options/generic.go Validate */
function optionErrors(flags: ParsedFlags): string[] {
  const hasOldLock = flagBool(flags, 'leader-elect') && flagText(flags, 'leader-elect-resource-lock') !== 'leases';
  const cloud = flagText(flags, 'cloud-provider');
  const advice = 'Please set --cloud-provider=external and migrate to an external cloud provider';
  const disabled = `cloud provider "${cloud}" was specified, but built-in cloud providers are disabled. ${advice}`;
  return [
    ...(hasOldLock ? ['resourceLock value must be "leases"'] : []),
    ...unknownControllers(flags).map((name) => `"${name}" is not in the list of known controllers`),
    ...(cloud === '' || cloud === 'external' ? [] : [disabled]),
  ];
}

/** Ends the process if a controller refuses the flags. */
export function canBuildControllers(me: ControllerManager, io: Io): boolean {
  const { flags } = me;
  if (flags?.set.has('configure-cloud-routes') === true) {
    const why = 'no cloud provider functionality is available in kube-controller-manger (KEP-2395)';
    const text = `Warning: configure-cloud-routes is set, but ${why}. Will not configure cloud provider routes.`;
    klog(io, 'I', 'core.go:267', JSON.stringify(text));
  }
  return !exitsOnProblem(me, io, ({ flagProblem }) => flags && flagProblem?.(flags, (path) => io.readFile(path)));
}

/** Ends the process if a controller finds that the flags contradict the cluster's objects. */
export function canRunControllers(me: ControllerManager, io: Io): boolean {
  return !exitsOnProblem(me, io, (controller) => controller.cacheProblem?.(viewOf(me, io, controller)));
}

function exitsOnProblem(
  me: ControllerManager,
  io: Io,
  problemOf: (controller: Controller) => string | undefined,
): boolean {
  for (const controller of controllers) {
    const { name } = controller;
    const problem = me.controllers.has(name) ? problemOf(controller) : undefined;
    if (problem === undefined) continue;
    const error = JSON.stringify(problem);
    klog(io, 'E', 'controllermanager.go:683', `"Error initializing a controller" err=${error} controller="${name}"`);
    klog(io, 'E', 'controllermanager.go:296', `"Error building controllers" err=${error}`);
    io.exit(1);
    return true;
  }
  return false;
}

function commandFailed(io: Io, error: string): void {
  klog(io, 'E', 'run.go:72', `"command failed" err=${JSON.stringify(error)}`);
  io.exit(1);
}

function exitWithError(io: Io, error: string): void {
  io.log(`Error: ${error}`);
  io.exit(1);
}
