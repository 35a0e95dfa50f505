/** Generates Deployments, Jobs and CronJobs for `kubectl create`. */

import { nameOf, record, text } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { KubectlError } from '../errors.ts';
import type { Session } from '../session.ts';
import { CREATE_FLAGS, type ObjectGenerator, PRINT_FLAGS } from '../subcommand.ts';
import type { Task } from '../task.ts';
import { containerOf } from './generated-parts.ts';
import { generatedSuffix } from './generated-suffix.ts';

function deploymentOf({ flags }: Session, name: string, command: readonly string[]): JsonObject {
  const images = flags.list('image');
  if (images.length > 1 && command.length > 0)
    throw new KubectlError('cannot specify multiple --image options and command');
  const containers = images.map((image) => containerOf(containerName(image), image, command));
  const port = flags.number('port');
  const [first] = containers;
  if (first !== undefined && flags.changed('port') && port >= 0) {
    const { resources, ...rest } = first;
    containers[0] = { ...rest, ports: [{ containerPort: port }], resources };
  }
  const labels = { app: name };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, labels },
    spec: {
      replicas: flags.number('replicas'),
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers } },
      strategy: {},
    },
    status: {},
  };
}

/** `docker.io/library/nginx:1.27@sha256:…` → `nginx`. */
function containerName(image: string): string {
  const name = (image.split('/').at(-1) ?? image).split(/[:@]/)[0] ?? '';
  return /[_.]/.test(name) ? `${name.replace(/[_.]/g, '-')}-${generatedSuffix(image)}` : name;
}

function* jobOf(session: Session, name: string, command: readonly string[]): Task<JsonObject> {
  const { flags } = session;
  const image = flags.text('image');
  const from = flags.text('from');
  if ((image === '') === (from === '')) throw new KubectlError('either --image or --from must be specified');
  if (from === '')
    return {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: { name },
      spec: { template: jobTemplate(name, image, command, 'Never') },
      status: {},
    };
  if (command.length > 0) throw new KubectlError('cannot specify --from and command');
  const [type = '', source = ''] = from.split('/');
  const resource = yield* session.mapping(type);
  const cronJob = yield* session.get(resource, session.namespace, source);
  if (resource.kind !== 'CronJob') {
    throw new KubectlError(`unknown object type *${resource.version}.${resource.kind}`);
  }
  return jobFrom(cronJob, name);
}

function jobFrom(cronJob: JsonObject, name: string): JsonObject {
  const template = record(cronJob, 'spec', 'jobTemplate');
  const labels = record(template, 'metadata', 'labels');
  const annotations = { ...record(template, 'metadata', 'annotations'), 'cronjob.kubernetes.io/instantiate': 'manual' };
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name,
      ...(Object.keys(labels).length === 0 ? {} : { labels }),
      annotations,
      ownerReferences: [
        {
          apiVersion: 'batch/v1',
          kind: 'CronJob',
          name: nameOf(cronJob),
          uid: text(cronJob, 'metadata', 'uid'),
          controller: true,
        },
      ],
    },
    spec: template['spec'],
    status: {},
  };
}

function jobTemplate(name: string, image: string, command: readonly string[], restartPolicy: string): JsonObject {
  return { metadata: {}, spec: { containers: [containerOf(name, image, command)], restartPolicy } };
}

function cronJobOf({ flags }: Session, name: string, command: readonly string[]): JsonObject {
  const template = jobTemplate(name, flags.text('image'), command, flags.text('restart') || 'OnFailure');
  return {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name },
    spec: { schedule: flags.text('schedule'), jobTemplate: { metadata: { name }, spec: { template } } },
    status: {},
  };
}

export const cronjobGenerator: ObjectGenerator = {
  name: 'cronjob',
  aliases: ['cj'],
  short: 'Create a cron job with the specified name',
  usage: "kubectl create cronjob NAME --image=image --schedule='0/5 * * * ?' -- [COMMAND] [args...] [flags] [options]",
  examples: [
    [
      'Run a command every 15 minutes',
      "kubectl create cronjob tick --image=busybox --schedule='*/15 * * * *' -- echo tick",
    ],
    [
      'Print the manifest for a run at 02:30 each night; flags go before --',
      "kubectl create cronjob nightly --image=busybox --schedule='30 2 * * *' --restart=Never --dry-run=client -o yaml -- sh -c 'date; echo done'",
    ],
  ],
  flags: [...PRINT_FLAGS, ...CREATE_FLAGS, "image=''", "restart=''", "schedule=''"],
  flagHelp: { schedule: 'A schedule in the Cron format the job should be run with.' },
  requiredFlags: ['image', 'schedule'],
  failureName: 'cronjob:',
  generate: cronJobOf,
};

export const deploymentGenerator: ObjectGenerator = {
  name: 'deployment',
  aliases: ['deploy'],
  short: 'Create a deployment with the specified name',
  usage: 'kubectl create deployment NAME --image=image -- [COMMAND] [args...] [options]',
  examples: [
    [
      'Keep three pods of nginx running, and declare their port',
      'kubectl create deployment shop --image=nginx:1.29 --replicas=3 --port=80',
    ],
    ['Run your own command in the container', 'kubectl create deployment worker --image=busybox -- sleep 3600'],
    [
      'Write a manifest to edit, and create nothing',
      'kubectl create deployment shop --image=nginx --dry-run=client -o yaml > shop.yaml',
    ],
  ],
  flags: [...PRINT_FLAGS, ...CREATE_FLAGS, 'image=[]', 'port=-1', 'r replicas=1'],
  requiredFlags: ['image'],
  failureName: 'deployment:',
  generate: deploymentOf,
};

export const jobGenerator: ObjectGenerator = {
  name: 'job',
  short: 'Create a job with the specified name',
  usage: 'kubectl create job NAME --image=image [--from=cronjob/name] -- [COMMAND] [args...] [options]',
  examples: [
    ['Run a command until it succeeds once', 'kubectl create job greet --image=busybox -- echo hello'],
    ['Run the CronJob report now', 'kubectl create job report-now --from=cronjob/report'],
    [
      'Print the manifest, to add completions or parallelism; flags go before --',
      "kubectl create job batch --image=busybox --dry-run=client -o yaml -- sh -c 'sleep 5'",
    ],
  ],
  flags: [...PRINT_FLAGS, ...CREATE_FLAGS, "from=''", "image=''"],
  failureName: 'job:',
  generate: jobOf,
};
