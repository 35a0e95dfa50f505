import { describe, expect, test } from 'vitest';
import { correctionsEnglish as said } from '../../../../../../src/ui/tutor/prompt/coach/correction-words-en.ts';
import type { Comparison } from '../../../../../../src/ui/tutor/prompt/coach/kubectl/call.ts';
import {
  fromDocker,
  nothingToCreate,
  otherVerb,
  unknownGenerator,
  unknownVerb,
} from '../../../../../../src/ui/tutor/prompt/coach/kubectl/verbs.ts';
import { compared, type Row, solvedBy } from './compare.ts';

const says = (typed: string, meant: string) => said.otherVerb(`\`${typed}\``, `\`${meant}\``);
const choosesNamespace = said.choosesNamespace('`-n NAMESPACE`', '`kubectl get pods -n NAMESPACE`');
const createForm = said.createForm('`kubectl create KIND NAME`');
const ofRollout = said.subcommands('`kubectl rollout`', '`history`, `pause`, `restart`, `resume`, `status`, `undo`');

describe.each<[string, Comparison, Row[]]>([
  [
    'a word in the place of the verb',
    unknownVerb,
    [
      ...['-A', 'help', 'xyzzy', 'create secret x', 'get list'].map((line): Row => [line, '']),
      ['rollout', '', ofRollout],
      ['rollout xyzzy', '', ofRollout],
      ['rollout use', '', ofRollout],
      ['rollout a.yaml', '', ofRollout],
      ['rollout deployment', '', ofRollout],
      ['rollout rm', '', ofRollout],
      ['kubectl get pods', 'get pods'],
      ['use staging', '', choosesNamespace],
      ['use-context a', 'config use-context a'],
      ['GET pods', 'get pods'],
      ['restart deploy/x', 'rollout restart deploy/x'],
      ['rollout revert deploy/x', 'rollout undo deploy/x', says('revert', 'rollout undo')],
      ['set replicas deploy/x 3', 'scale deploy/x 3', says('replicas', 'scale')],
      ['xyzzy delete x', 'delete xyzzy x', said.verbFirst],
      ['deploy x scale', 'scale deploy x', said.verbFirst],
      ['gte deploy', 'get deploy'],
      ['gte x logs', 'logs gte x', said.verbFirst],
      ['add label pod x', 'label pod x', said.ownVerb('`label`')],
      ['show label pod', 'get label pod', says('show', 'get')],
      ['add deploy x', 'create deploy x', says('add', 'create')],
      ['change set x', 'edit set x', says('change', 'edit')],
      ['ssh menu -n a', 'exec -it menu -n a -- sh'],
      ['ssh menu -- ls', 'exec menu -- ls', says('ssh', 'exec')],
      ['ssh pod menu', 'exec pod menu', says('ssh', 'exec')],
      ['stop deploy/till', 'scale deploy/till', said.noSwitch('`stop`')],
      ['stop pod till', 'delete pod till', says('stop', 'delete')],
      ['start till --image=a', 'run till --image=a', says('start', 'run')],
      ['kill till', 'delete till', says('kill', 'delete')],
      ['update pod x -n a --zzz', 'edit pod x -n a', said.editsObject('`edit`')],
      ['update pod a.yaml', 'apply pod a.yaml', says('update', 'apply')],
      ['update x y', 'apply x y', says('update', 'apply')],
      ['update pod', 'apply pod', says('update', 'apply')],
      ['a.yaml', 'apply a.yaml', said.verbFirst],
      ['pod/x', 'get pod/x', said.verbFirst],
      ['ann pod x', 'annotate pod x'],
      ['an', ''],
      ['get-deployments -A', 'get deployments -A'],
      ['getxyzzy', ''],
    ],
  ],
  [
    'create without an object',
    nothingToCreate,
    [
      ['create', '', createForm],
      ['create -n new', 'create namespace new', said.kindFirst],
      ['create', '', '', { hasFailed: false }],
      ...['create x', 'create -f a', 'create -n a --zzz', 'get'].map((line): Row => [line, '']),
    ],
  ],
  [
    'something that create cannot make',
    unknownGenerator,
    [
      ['create despliegue x', 'create deployment x'],
      ['create secret generik x', 'create secret generic x'],
      ['create xyzzy job', 'create job xyzzy', said.kindFirst],
      ['create secret xyzzy', 'create secret generic xyzzy', said.secretType],
      ['create service till', 'expose deployment till', said.exposes('`expose`')],
      ['create service hours', '', said.serviceForm('`kubectl expose deployment NAME --port=NUMBER`')],
      ['create pod x', 'run x', said.runsPod('`run`')],
      ['create pvc x', '', said.onlyManifest('`PersistentVolumeClaim`', '`kubectl apply -f FILE`')],
      [
        'create xyzzy',
        'run xyzzy',
        said.kindFirst,
        solvedBy('kubectl logs xyzzy', 'kubectl create job y', 'kubectl run xyzzy'),
      ],
      ['create xyzzy --image=a', 'create deployment xyzzy --image=a', said.kindFirst],
      ['create xyzzy', '', createForm],
      ['create x a.yaml', ''],
      ['create', ''],
    ],
  ],
  [
    'the rest of another verb',
    otherVerb,
    [
      ['run -f a', 'apply -f a', said.appliesFile('`apply`')],
      ['run a.yaml', 'apply a.yaml', said.appliesFile('`apply`')],
      ['run deploy x', 'create deployment x', said.runsOnePod],
      ['edit a.yaml', '', said.editsFile('`nano a.yaml`')],
      ['apply pod/x', '', said.applyForm('`kubectl apply -f FILE`')],
      ['explain pod x', 'describe pod x', said.explainsKinds],
      ['config use-context staging', '', choosesNamespace],
      ['describe all pods', 'describe pods'],
      ['get logs x', 'logs x', said.ownVerb('`logs`')],
      ['get pod x log', 'logs pod x', said.ownVerb('`logs`')],
      ['get labels', 'get pods --show-labels'],
      ['get label nodes', 'get nodes --show-labels'],
      ['get rollout deploy/x', 'rollout status deploy/x'],
      ...[
        'run deploy',
        'edit pod x',
        'apply x',
        'apply pod a.yaml',
        'apply pod -f a',
        'explain pod',
        'explain x y',
        'config use-context x',
        'delete staging',
        'delete all pods',
        'get all x',
        'get pod logs',
        'get rollout status',
        'get a.yaml',
        'get pods nodes',
      ].map((line): Row => [line, '']),
    ],
  ],
  [
    'the words of Docker',
    ({ words }, evidence) => fromDocker(words, evidence),
    [
      ['pull nginx', '', said.noImages('`kubectl run NAME --image=IMAGE`')],
      ['container ls', 'get pods', said.noDocker],
      ['rm -f x', 'rm x', said.noDocker],
      ['logs -f x', 'logs -f x', said.noDocker],
      ['service ls', 'service ls', said.noDocker],
      ['compose up', '', said.dockerWords],
    ],
  ],
])('%s', (_, comparison, rows) => {
  test.each(rows)('kubectl %s becomes %j (%#)', (...row) => {
    expect(compared(comparison, row)).toEqual([row[1], row[2] ?? '']);
  });
});
