/**
 * `kubectl rollout status|history|undo|restart|pause|resume`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/rollout, pkg/polymorphichelpers
 */

import { at, text } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { formatTime } from '../../../lib/time/time.ts';
import { qualifiedName } from '../discovery.ts';
import { KubectlError, throwAll } from '../errors.ts';
import { outputPrinter, typeAndName } from '../output/printers.ts';
import { deadlineAfter, waitFor } from '../read/waiting.ts';
import { collect, queryOf, type ResourceInfo, select } from '../resources.ts';
import type { Session } from '../session.ts';
import { FILE_FLAGS, PRINT_FLAGS, type Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';
import {
  dryRunOf,
  lastApplied,
  type PatchKind,
  patchObject,
  type ResultPrinter,
  resultPrinter,
  writeQuery,
} from './changes.ts';
import {
  hasPodTemplate,
  historyOf,
  historyText,
  kindAndGroup,
  rollbackTarget,
  unsupportedKind,
} from './rollout-history.ts';
import { daemonSetStatus, deploymentStatus, type RolloutStatus, statefulSetStatus } from './rollout-status.ts';

function* targets(session: Session, each: (info: ResourceInfo) => Task<void>): Task<void> {
  const { flags } = session;
  if (flags.args.length === 0 && flags.list('filename').length === 0)
    throw new KubectlError('required resource not specified');
  const { infos, errors } = yield* select(session, { ...queryOf(session, flags.args), bareTypes: true, latest: true });
  const failures = [...errors];
  for (const info of infos) yield* collect(failures, () => each(info));
  throwAll(failures);
  if (infos.length === 0) session.err(`No resources found in ${session.namespace} namespace.\n`);
}

const statusViewers: Readonly<Record<string, (object: JsonObject, revision: number) => RolloutStatus>> = {
  Deployment: deploymentStatus,
  DaemonSet: daemonSetStatus,
  StatefulSet: statefulSetStatus,
};

function* rolloutStatus(session: Session): Task<undefined> {
  const { flags } = session;
  yield* targets(session, function* (info) {
    const viewer = statusViewers[info.resource.kind];
    if (viewer === undefined)
      throw new KubectlError(`no status viewer has been implemented for ${kindAndGroup(info.resource)}`);
    const deadlineMs = deadlineAfter(session, flags.durationMs('timeout'));
    // Only a Deployment has a deadline of its own.
    if (flags.durationMs('timeout') <= 0) session.context.expect?.('polls');
    const result = yield* waitFor(session, { ...info, deadlineMs }, (object) => {
      if (object === undefined) throw new KubectlError('object has been deleted');
      const status = viewer(object, flags.number('revision'));
      session.out(status.message);
      return status.done || !flags.is('watch') ? 'done' : 'keep waiting';
    });
    if (result === 'timeout') throw new KubectlError('timed out waiting for the condition');
  });
  return undefined;
}

function* rolloutHistory(session: Session): Task<undefined> {
  const revision = session.flags.number('revision');
  if (revision < 0) throw new KubectlError(`revision must be a positive integer: ${revision}`);
  const printer = yield* outputPrinter(session);
  yield* targets(session, function* (info) {
    const history = yield* historyOf(session, info);
    if (printer !== undefined) {
      const chosen = revision > 0 ? history.filter((each) => each.revision === revision) : history;
      if (revision > 0 && chosen.length === 0) throw new KubectlError('unable to find the specified revision');
      for (const each of chosen) session.out(printer(each.object));
      return;
    }
    const title = revision > 0 ? `with revision #${revision}` : '';
    session.out(`${typeAndName(info.object, info.resource)} ${title}\n${historyText(history, revision)}\n`);
  });
  return undefined;
}

function* rolloutUndo(session: Session): Task<undefined> {
  const print = yield* resultPrinter(session);
  const toRevision = session.flags.number('to-revision');
  yield* targets(session, function* (info) {
    const { resource } = info;
    const { kind } = resource;
    if (at(info.object, 'metadata', 'annotations', lastApplied) !== undefined) {
      session.err(
        `Warning: resource ${resource.name}/${info.name} was previously managed with 'kubectl apply'. Rolling back will not update the ${lastApplied} annotation, which may cause unexpected behavior on future 'kubectl apply' operations. Consider using 'kubectl apply' with your previous configuration file instead.\n`,
      );
    }
    if (!(kind in statusViewers)) {
      throw new KubectlError(
        hasPodTemplate(kind)
          ? `no rollbacker has been implemented for "${kindAndGroup(resource)}"`
          : `error retrieving rollbacker for ${unsupportedKind(resource)}`,
      );
    }
    const target = yield* rollbackTarget(session, info, toRevision);
    if (dryRunOf(session) === 'client') {
      const what = kind === 'Deployment' ? '' : 'will roll back to ';
      session.out(`${typeAndName(info.object, resource)} ${what}${target.preview} (dry run)\n`);
      return;
    }
    if (kind === 'Deployment' && at(info.object, 'spec', 'paused') === true) {
      throw new KubectlError(
        "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again",
      );
    }
    if (target.matches) {
      print(info.object, `skipped rollback (current template already matches revision ${toRevision})`, resource);
      return;
    }
    yield* patchObject(session, resource, info, { kind: target.kind, body: target.body, query: writeQuery(session) });
    print(info.object, 'rolled back', resource);
  });
  return undefined;
}

function* rolloutRestart(session: Session): Task<undefined> {
  const print = yield* resultPrinter(session);
  const restartedAt = formatTime(session.connection.now());
  yield* targets(session, function* (info) {
    const { resource } = info;
    if (resource.kind === 'Deployment' && at(info.object, 'spec', 'paused') === true) {
      const detail = "can't restart paused deployment (run rollout resume first)";
      throw new KubectlError(`${qualifiedName(resource)} "${info.name}" ${detail}`);
    }
    if (!(resource.kind in statusViewers))
      throw new KubectlError(`${qualifiedName(resource)} "${info.name}" restarting is not supported`);
    if (
      text(info.object, 'spec', 'template', 'metadata', 'annotations', 'kubectl.kubernetes.io/restartedAt') ===
      restartedAt
    ) {
      throw new KubectlError(
        `failed to create patch for ${info.name}: if restart has already been triggered within the past second, please wait before attempting to trigger another`,
      );
    }
    const body = {
      spec: { template: { metadata: { annotations: { 'kubectl.kubernetes.io/restartedAt': restartedAt } } } },
    };
    yield* send(session, info, body, 'strategic', print, 'restarted');
  });
  return undefined;
}

function* rolloutPause(session: Session): Task<undefined> {
  return yield* setPaused(session, true);
}

function* rolloutResume(session: Session): Task<undefined> {
  return yield* setPaused(session, false);
}

function* setPaused(session: Session, paused: boolean): Task<undefined> {
  const print = yield* resultPrinter(session);
  const word = paused ? 'paused' : 'resumed';
  yield* targets(session, function* (info) {
    if (info.resource.kind !== 'Deployment') {
      throw new KubectlError(
        `${qualifiedName(info.resource)} "${info.name}" ${paused ? 'pausing' : 'resuming'} is not supported`,
      );
    }
    const current = at(info.object, 'spec', 'paused') === true;
    if (current === paused) {
      throw new KubectlError(`${qualifiedName(info.resource)} "${info.name}" is ${paused ? 'already' : 'not'} paused`);
    }
    yield* send(session, info, { spec: { paused: paused ? true : null } }, 'strategic', print, word);
  });
  return undefined;
}

function* send(
  session: Session,
  info: ResourceInfo,
  body: JsonObject,
  kind: PatchKind,
  print: ResultPrinter,
  operation: string,
): Task<void> {
  const patched = yield* patchObject(session, info.resource, info, {
    kind,
    body,
    query: writeQuery(session, { manager: 'kubectl-rollout' }),
  });
  print(patched, operation, info.resource);
}

const rolloutHistoryCommand: Subcommand = {
  name: 'history',
  short: 'View rollout history',
  usage: 'kubectl rollout history (TYPE NAME | TYPE/NAME) [flags] [options]',
  examples: [
    ['List the revisions', 'kubectl rollout history deployment/web'],
    ['Show the pod template of one revision', 'kubectl rollout history deployment/web --revision=1'],
  ],
  flags: [...PRINT_FLAGS, ...FILE_FLAGS, 'revision=0', "l selector=''"],
  completes: 'resource',
  run: rolloutHistory,
};

const rolloutPauseCommand: Subcommand = {
  name: 'pause',
  short: 'Mark the provided resource as paused',
  usage: 'kubectl rollout pause RESOURCE [options]',
  examples: [['Hold back rollouts while you make several changes', 'kubectl rollout pause deployment/web']],
  flags: [...PRINT_FLAGS, ...FILE_FLAGS, "field-manager='kubectl-rollout'", "l selector=''"],
  completes: 'resource',
  run: rolloutPause,
};

const rolloutRestartCommand: Subcommand = {
  name: 'restart',
  short: 'Restart a resource',
  usage: 'kubectl rollout restart RESOURCE [options]',
  examples: [
    ['Replace the pods, for example after a ConfigMap has changed', 'kubectl rollout restart deployment/web'],
    ['Do so for every Deployment with a label', 'kubectl rollout restart deployment -l app=web'],
  ],
  flags: [...PRINT_FLAGS, ...FILE_FLAGS, "field-manager='kubectl-rollout'", "l selector=''"],
  completes: 'resource',
  run: rolloutRestart,
};

const rolloutResumeCommand: Subcommand = {
  name: 'resume',
  short: 'Resume a paused resource',
  usage: 'kubectl rollout resume RESOURCE [options]',
  examples: [['Roll out the changes made during a pause', 'kubectl rollout resume deployment/api']],
  flags: [...PRINT_FLAGS, ...FILE_FLAGS, "field-manager='kubectl-rollout'", "l selector=''"],
  completes: 'resource',
  run: rolloutResume,
};

const rolloutStatusCommand: Subcommand = {
  name: 'status',
  short: 'Show the status of the rollout',
  usage: 'kubectl rollout status (TYPE NAME | TYPE/NAME) [flags] [options]',
  examples: [
    [
      'Wait until the new pods are available, for at most 90 seconds',
      'kubectl rollout status deployment/web --timeout=90s',
    ],
    ['Show the progress without waiting', 'kubectl rollout status daemonset/kube-proxy -n kube-system --watch=false'],
  ],
  flags: [...FILE_FLAGS, 'revision=0', "l selector=''", 'timeout=0s', 'w watch=true'],
  completes: 'resource',
  run: rolloutStatus,
};

const rolloutUndoCommand: Subcommand = {
  name: 'undo',
  short: 'Undo a previous rollout',
  usage: 'kubectl rollout undo (TYPE NAME | TYPE/NAME) [flags] [options]',
  examples: [
    ['Return to the revision before this one', 'kubectl rollout undo deployment/web'],
    ['Return to a revision that rollout history lists', 'kubectl rollout undo deployment/web --to-revision=1'],
  ],
  flags: [...PRINT_FLAGS, ...FILE_FLAGS, "dry-run='none'", "l selector=''", 'to-revision=0'],
  flagHelp: { 'to-revision': 'The revision to roll back to; 0 is the one before.' },
  completes: 'resource',
  run: rolloutUndo,
};

export const rolloutCommand: Subcommand = {
  name: 'rollout',
  short: 'Manage the rollout of a resource',
  usage: 'kubectl rollout SUBCOMMAND [options]',
  examples: [
    ['Wait until the new pods are available', 'kubectl rollout status deployment/web'],
    ['Return to the revision before this one', 'kubectl rollout undo deployment/web'],
  ],
  subcommands: [
    rolloutHistoryCommand,
    rolloutPauseCommand,
    rolloutRestartCommand,
    rolloutResumeCommand,
    rolloutStatusCommand,
    rolloutUndoCommand,
  ],
};
