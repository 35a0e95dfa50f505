import { describe, expect, test } from 'vitest';
import { correctionsEnglish as said } from '../../../../../../src/ui/tutor/prompt/coach/correction-words-en.ts';
import type { Comparison } from '../../../../../../src/ui/tutor/prompt/coach/kubectl/call.ts';
import {
  aboutEmptyList,
  unknownInFile,
  unknownNamespace,
  unknownObject,
  unknownReference,
  wildcard,
} from '../../../../../../src/ui/tutor/prompt/coach/kubectl/objects.ts';
import { takenName } from '../../../../../../src/ui/tutor/prompt/coach/kubectl/taken-name.ts';
import { clusterWith, notFound, object, ownedBy, task } from '../situations.ts';
import { afterSeeing, compared, having, type Row, searching, secret, solvedBy } from './compare.ts';

const lists = (what: string) => said.lists(`\`kubectl get ${what}\``);
const absent = (kind: string, name: string, namespace = 'default') =>
  said.absent(kind, `\`${name}\``, `\`${namespace}\``);
const misplaced = (kind: string, name: string, home: string, wanted: string) =>
  said.misplaced(kind, `\`${name}\``, `\`${home}\``, `\`${wanted}\``, `\`-n ${wanted}\``);
const inStaging = said.otherNamespace('`db`', '`staging`');
const exists = said.exists('Pod', '`menu`');
const editable = (kind: string, name: string) =>
  `${said.exists(kind, `\`${name}\``)} ${said.changeIt(`\`kubectl edit ${kind.toLowerCase()} ${name}\``)}`;
const inBakery = said.otherNamespace('`cakes`', '`bakery`');
const withWeb = having(
  object('deploy', 'web', 'default', { replicas: 1, template: { spec: { containers: [{ image: 'nginx' }] } } }),
  object('hpa', 'web', 'default'),
);
const withRoute = having(
  object('crd', 'httproutes.gateway.networking.k8s.io', undefined, {
    scope: 'Namespaced',
    names: { kind: 'HTTPRoute', plural: 'httproutes' },
  }),
  { apiVersion: 'gateway.networking.k8s.io/v1', kind: 'HTTPRoute', metadata: { name: 'cakes', namespace: 'bakery' } },
);

const template = { metadata: { labels: { app: 'cart', tier: 'a' } } };
const cart = object('deploy', 'cart', 'default', { template });
const replicaSet = ownedBy(cart, 'rs', '7c9');
const shop = having(
  ...[cart, replicaSet, ownedBy(replicaSet, 'pod', 'x2x9q')].map((each) => ({
    ...each,
    metadata: { ...each.metadata, uid: each.metadata.name },
  })),
  object('service', 'front', 'default', { selector: { app: 'cart' } }),
  object('service', 'half', 'default', { selector: { app: 'cart', tier: 'b' } }),
  object('service', 'cart', 'default'),
  object('configmap', 'opening-times', 'default'),
);
const withKubeconfig = { cluster: clusterWith({ 'laptop /root/.kube/config': '    namespace: staging\n' }) };
const elsewhere = having(
  object('pod', 'a', 'other'),
  object('pod', 'b', 'kube-system'),
  object('job', 'c', 'kube-system'),
);

describe.each<[string, Comparison, Row[]]>([
  [
    'a namespace that does not exist',
    unknownNamespace,
    [
      ['get pods -n stagin -o wide', 'get pods -o wide -n staging'],
      ['get pods -n stagin', '', said.noNamespace('stagin'), searching()],
      [
        'run x -n stagin',
        '',
        said.namespaceFirst('`stagin`', '`kubectl create namespace stagin`'),
        { task: task('stagin') },
      ],
      ['get pods -n x', '', '', { cluster: { ...clusterWith(), all: () => [] } }],
      ...['', '-n staging', '-n NAMESPACE', '-n $X'].map((flag): Row => [`get pods ${flag}`, '']),
    ],
  ],
  [
    'a pattern in the place of a name',
    wildcard,
    [
      ['get po a*-cart* -n x', '', said.noWildcard('`kubectl get pods -n x | grep cart`'), '"a*-cart*"'],
      ['get po *', '', said.noWildcard('`kubectl get pods`'), '"*"'],
      ['get po a*', ''],
      ['get po a', '', '', '"a"'],
    ],
  ],
  [
    'an object that does not exist',
    unknownObject,
    [
      ...[
        'get pods',
        'logs',
        'get x y',
        'get pod $X',
        'get pod NAME',
        'get pod menu',
        'describe pod me',
        'scale job x',
      ].map((line): Row => [line, '']),
      ['get pod db', '', '', withKubeconfig],
      ['get pod/qs8sz', 'get pod/web-5df-qs8sz', said.wholeName, searching()],
      ['logs web', 'logs web-5df-qs8sz', said.wholeName, searching()],
      ['logs me', 'logs menu', said.wholeName],
      ['logs me', '', `${absent('Pod', 'me')} ${lists('pods -A')}`, searching()],
      ['logs cart', 'logs cart-7c9-x2x9q', said.wholeName, shop],
      ['delete pod cart', '', said.podsOf('`cart`', '`cart-7c9-x2x9q`'), shop],
      ['delete pod web', 'delete pod web-5df-qs8sz', said.wholeName],
      ['logs db', 'logs db -n staging', inStaging],
      ['logs db', '', misplaced('Pod', 'db', 'staging', 'default'), solvedBy('kubectl run db')],
      [
        'logs db',
        'logs db -n staging',
        inStaging,
        solvedBy('kubectl run x', 'kubectl create job db', 'kubectl run db -n staging'),
      ],
      ['get cm opening', 'get cm opening-times', '', shop],
      ['get cm huors', 'get cm hours'],
      ['get cm huors', '', `${absent('ConfigMap', 'huors')} ${lists('configmaps')}`, afterSeeing('huors')],
      ['get cm huors', '', `${absent('ConfigMap', 'huors')} ${lists('configmaps')}`, { task: task('huors') }],
      ['get pod till', 'get deployment/till', said.otherKind('Pod', '`till`', 'Deployment')],
      ['delete pod till', '', said.otherKind('Pod', '`till`', 'Deployment')],
      ['get cm till', '', said.otherKind('ConfigMap', '`till`', 'Deployment')],
      ['get pod till', '', `${absent('Pod', 'till')} ${lists('pods -A')}`, secret()],
      ['get pod xyzzy -n staging', '', `${absent('Pod', 'xyzzy', 'staging')} ${lists('pods -n staging')}`],
      ['drain xyzzy -n staging', '', `${said.absent('Node', '`xyzzy`', undefined)} ${lists('nodes')}`],
      [
        'logs cart-7c9-aaaaa',
        '',
        `${said.gone('`cart-7c9-aaaaa`')} ${lists('pods')}`,
        { ...shop, ...afterSeeing('cart-7c9-aaaaa') },
      ],
      ['logs cart-7c9-aaaaa', '', `${absent('Pod', 'cart-7c9-aaaaa')} ${lists('pods')}`, shop],
      ['logs xyzzy', '', `${absent('Pod', 'xyzzy')} ${lists('pods')}`, { ...shop, ...afterSeeing('xyzzy') }],
      ['scale pod cart-7c9-x2x9q', 'scale deployment cart', said.needsDeployment('`scale`'), shop],
      ['scale service/front', 'scale deployment cart', said.needsDeployment('`scale`'), shop],
      ['scale service cart', 'scale deployment cart', said.needsDeployment('`scale`'), shop],
      ['scale service half', '', said.needsDeployment('`scale`'), shop],
      ['scale service api', '', said.needsDeployment('`scale`')],
      ['scale ds agent', '', said.noReplicas],
      ['rollout restart pod db -n staging', 'first kubectl delete pod db -n staging', said.noRestart],
      ['rollout restart pod till', 'rollout restart deployment till', said.needsDeployment('`rollout restart`')],
    ],
  ],
  [
    'an object that a flag refers to',
    unknownReference,
    [
      ...['cm/hours', 'cm', 'x/y'].map((from): Row => [`set env deploy/x --from=${from}`, '']),
      ['set env deploy/x --from=cm/huors', 'set env deploy/x --from=cm/hours'],
      ['set env deploy/x --from=cm/huors', '', `${absent('ConfigMap', 'huors')} ${said.createFirst}`, searching()],
      ['set env deploy/x --from=pod/db', '', misplaced('Pod', 'db', 'staging', 'default')],
      ['set env deploy/x --from=pod/db', '', misplaced('Pod', 'db', 'staging', 'default'), secret('staging')],
      ['set env deploy/x --from=pod/db', '', `${absent('Pod', 'db')} ${said.createFirst}`, secret()],
      ['set env deploy/x --from=cm/hours -n a', '', misplaced('ConfigMap', 'hours', 'default', 'a'), secret()],
    ],
  ],
  [
    'a name that is taken',
    takenName,
    [
      ['create -f a.yaml', 'apply -f a.yaml', said.createsOnce, 'already exists'],
      ...['create -f a.yaml', 'run x', 'run menu --dry-run=client', 'expose pod api --name=x'].map(
        (line): Row => [line, ''],
      ),
      ['run menu', 'first kubectl delete pod menu', exists, 'already exists'],
      ['run menu', '', '', 'pods "menu" not found\npod/menu created'],
      ['expose pod api', 'first kubectl delete service api', editable('Service', 'api')],
      ['create ns staging', '', `${said.exists('Namespace', '`staging`')} ${said.useIt}`],
      ['run menu', 'first kubectl delete pod menu', exists, solvedBy('kubectl get pods', 'kubectl run menu')],
      ['run menu', 'first kubectl delete pod menu', exists, solvedBy('kubectl apply -f a.yaml')],
      [
        'run menu',
        '',
        `${exists} ${said.checkName('`kubectl edit pod menu`')}`,
        solvedBy('kubectl run x', 'kubectl create job menu'),
      ],
      [
        'autoscale deploy/web --max=3',
        'first kubectl delete horizontalpodautoscaler web',
        editable('HorizontalPodAutoscaler', 'web'),
        withWeb,
      ],
      [
        'create deploy web --image=nginx --replicas=3 -n default',
        'scale deployment web -n default --replicas=3',
        said.exists('Deployment', '`web`'),
        withWeb,
      ],
      [
        'create deploy web --image=nginx --replicas=1',
        'first kubectl delete deployment web',
        editable('Deployment', 'web'),
        withWeb,
      ],
      [
        'create deploy web --image=httpd --replicas=3',
        'first kubectl delete deployment web',
        editable('Deployment', 'web'),
        withWeb,
      ],
      [
        'run menu',
        '',
        misplaced('Pod', 'menu', 'default', 'shop'),
        { task: task('shop', { solution: ['kubectl run menu -n shop'] }) },
      ],
    ],
  ],
  [
    'an object of a custom kind, or of a manifest of the solution',
    unknownObject,
    [
      ['describe httproute cakes', 'describe httproute cakes -n bakery', inBakery, withRoute],
      [
        'get httproutes.gateway.networking.k8s.io/cakes',
        'get httproutes.gateway.networking.k8s.io/cakes -n bakery',
        inBakery,
        withRoute,
      ],
      [
        'get httproute cakes',
        '',
        `${absent('HTTPRoute', 'cakes')} ${lists('httproutes -A')}`,
        { ...withRoute, ...secret() },
      ],
      ['get httproute cakes -n bakery', '', '', withRoute],
      [
        'expose deploy till -n staging',
        '',
        misplaced('Deployment', 'till', 'default', 'staging'),
        solvedBy(
          'cat > a.yaml <<EOF\nkind: Deployment\nmetadata:\n  name: till\nEOF',
          'kubectl apply -f a.yaml -n staging',
        ),
      ],
    ],
  ],
  [
    'an object of a file',
    unknownInFile,
    [
      ['delete -f a.yaml', 'delete -f a.yaml -n staging', inStaging, notFound('pods', 'db')],
      ['delete -f a.yaml', '', '', { ...secret(), output: notFound('pods', 'db') }],
      ['delete -f a.yaml', '', '', notFound('pods', 'gone')],
    ],
  ],
  [
    'an empty list',
    (call, evidence) => ({ reason: aboutEmptyList(call, evidence) }),
    [
      ['get pods', '', said.inOtherNamespace('`-n staging`')],
      ['get pods', '', said.inOtherNamespaces('`-A`'), elsewhere],
      ['get pods', '', said.inOtherNamespace('`-n other`'), { ...elsewhere, ...searching('other') }],
      ['get all', '', said.inOtherNamespace('`-n staging`')],
      ['get httproutes', '', said.inOtherNamespace('`-n bakery`'), withRoute],
      ['get jobs', '', '', elsewhere],
      ['get pods -l a=b', '', said.noLabels('`kubectl get pods --show-labels`')],
      ['get pods -l a=b -n staging', '', said.noLabels('`kubectl get pods -n staging --show-labels`')],
      ['get cm -l a=b -n staging', '', said.inOtherNamespace('`-n default`')],
      ...['get pods -A', 'get pods --field-selector=a=b', 'get ns -l a=b'].map((line): Row => [line, '']),
    ],
  ],
])('%s', (_, comparison, rows) => {
  test.each(rows)('kubectl %s becomes %j (%#)', (...row) => {
    expect(compared(comparison, row)).toEqual([row[1], row[2] ?? '']);
  });
});
