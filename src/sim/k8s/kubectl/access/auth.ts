/**
 * `kubectl auth can-i` and `kubectl auth whoami`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/auth
 */

import { objects, record, sortedEntries, text, texts } from '../../../lib/fields.ts';
import { alignTabs } from '../../../lib/tabwriter.ts';
import { authReconcileCommand } from '../change/reconcile.ts';
import { compactRules, ruleCells } from '../create/rbac-rules.ts';
import { KubectlError, RawExit } from '../errors.ts';
import { outputPrinter } from '../output/printers.ts';
import type { Session } from '../session.ts';
import { PRINT_FLAGS, type Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';

const authorization = '/apis/authorization.k8s.io/v1';
const resourceVerbs = [
  'get',
  'list',
  'watch',
  'create',
  'update',
  'patch',
  'delete',
  'deletecollection',
  'use',
  'bind',
  'impersonate',
  '*',
  'approve',
  'sign',
  'escalate',
  'attest',
];
const urlVerbs = ['get', 'put', 'post', 'head', 'options', 'delete', 'patch', '*'];

function* canI(session: Session): Task<number> {
  const { flags } = session;
  if (flags.is('list')) {
    if (flags.args.length > 0) throw new KubectlError('list option must be specified with no arguments');
    return yield* accessList(session);
  }
  const [verb, target, ...more] = flags.args;
  if (verb === undefined || target === undefined || more.length > 0) {
    throw new KubectlError(
      "you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples.",
    );
  }
  if (flags.is('no-headers')) throw new KubectlError('--no-headers cannot be set without --list specified');
  const spec = target.startsWith('/')
    ? urlQuestion(session, verb, target)
    : yield* resourceQuestion(session, verb, target);
  const body = { kind: 'SelfSubjectAccessReview', apiVersion: 'authorization.k8s.io/v1', metadata: {}, spec };
  const answer = yield* session.object({ method: 'POST', path: `${authorization}/selfsubjectaccessreviews`, body });
  const allowed = record(answer, 'status')['allowed'] === true;
  if (!flags.is('quiet')) {
    const reasons = allowed
      ? []
      : [text(answer, 'status', 'reason'), text(answer, 'status', 'evaluationError')].filter((each) => each !== '');
    session.out(`${[allowed ? 'yes' : 'no', ...reasons].join(' - ')}\n`);
  }
  if (!allowed) throw new RawExit('', 1);
  return 0;
}

function urlQuestion(session: Session, verb: string, path: string): Record<string, unknown> {
  if (session.flags.text('subresource') !== '')
    throw new KubectlError('--subresource can not be used with NonResourceURL');
  if (!urlVerbs.includes(verb)) session.warn(`verb '${verb}' is not a known verb\n`);
  return { nonResourceAttributes: { verb, path } };
}

function* resourceQuestion(session: Session, verb: string, target: string): Task<Record<string, unknown>> {
  const { flags } = session;
  const slash = target.indexOf('/');
  const word = slash === -1 ? target : target.slice(0, slash);
  const name = slash === -1 ? '' : target.slice(slash + 1);
  const discovery = word === '*' ? undefined : yield* session.discovery();
  const found = discovery?.find(word);
  let namespace = flags.is('all-namespaces') ? '' : session.namespace;
  const [bare = '', ...group] = word.split('.');
  if (word !== '*' && found === undefined && !['users', 'groups', 'userextras', 'uids'].includes(word)) {
    session.warn(
      `the server doesn't have a resource type '${bare}'${group.length === 0 ? '' : ` in group '${group.join('.')}'`}\n`,
    );
  }
  if (found !== undefined && !found.namespaced) {
    session.warn(
      `resource '${found.name}' is not namespace scoped${found.group === '' ? '' : ` in group '${found.group}'`}\n`,
    );
    namespace = '';
  }
  if (!resourceVerbs.includes(verb)) session.warn(`verb '${verb}' is not a known verb\n`);
  return {
    resourceAttributes: {
      ...(namespace === '' ? {} : { namespace }),
      verb,
      group: word === '*' ? '*' : (found?.group ?? ''),
      resource: found?.name ?? word,
      ...(flags.text('subresource') === '' ? {} : { subresource: flags.text('subresource') }),
      ...(name === '' ? {} : { name }),
    },
  };
}

function* accessList(session: Session): Task<number> {
  const body = {
    kind: 'SelfSubjectRulesReview',
    apiVersion: 'authorization.k8s.io/v1',
    metadata: {},
    spec: { namespace: session.namespace },
  };
  const answer = yield* session.object({ method: 'POST', path: `${authorization}/selfsubjectrulesreviews`, body });
  const status = record(answer, 'status');
  if (status['incomplete'] === true) session.warn(`the list may be incomplete: ${text(status, 'evaluationError')}`);
  const rules = [...objects(status, 'resourceRules'), ...objects(status, 'nonResourceRules')];
  const rows = compactRules(rules).map((rule) => ruleCells(rule).join('\t'));
  if (!session.flags.is('no-headers')) rows.unshift('Resources\tNon-Resource URLs\tResource Names\tVerbs');
  session.out(`${alignTabs(rows.join('\n'))}\n`);
  return 0;
}

function* whoAmI(session: Session): Task<undefined> {
  const body = { kind: 'SelfSubjectReview', apiVersion: 'authentication.k8s.io/v1', metadata: {} };
  const answer = yield* session.object({
    method: 'POST',
    path: '/apis/authentication.k8s.io/v1/selfsubjectreviews',
    body,
  });
  const printer = yield* outputPrinter(session, { typed: true });
  if (printer !== undefined) {
    session.out(printer(answer));
    return undefined;
  }
  const user = record(answer, 'status', 'userInfo');
  const rows = ['ATTRIBUTE\tVALUE'];
  if (text(user, 'username') !== '') rows.push(`Username\t${text(user, 'username')}`);
  if (text(user, 'uid') !== '') rows.push(`UID\t${text(user, 'uid')}`);
  if (texts(user, 'groups').length > 0) rows.push(`Groups\t[${texts(user, 'groups').join(' ')}]`);
  for (const [key] of sortedEntries(record(user, 'extra')))
    rows.push(`Extra: ${key}\t[${texts(user, 'extra', key).join(' ')}]`);
  session.out(`${alignTabs(rows.join('\n'))}\n`);
  return undefined;
}

const authCanICommand: Subcommand = {
  name: 'can-i',
  short: 'Check whether an action is allowed',
  usage: 'kubectl auth can-i VERB [TYPE | TYPE/NAME | NONRESOURCEURL] [options]',
  examples: [
    ['Ask whether you may do something in a namespace', 'kubectl auth can-i delete deployments -n kube-system'],
    ['Ask for another user', 'kubectl auth can-i list pods --as=ana'],
    [
      'Ask for a service account, about one object',
      'kubectl auth can-i get configmap/settings --as=system:serviceaccount:default:robot',
    ],
    ['Ask about a subresource', 'kubectl auth can-i create pods --subresource=exec'],
    ['Show all that a user may do in a namespace', 'kubectl auth can-i --list --as=ana -n default'],
  ],
  flags: ['A all-namespaces=false', 'list=false', 'no-headers=false', 'q quiet=false', "subresource=''"],
  completes: 'verb',
  run: canI,
};

const authWhoamiCommand: Subcommand = {
  name: 'whoami',
  short: 'Experimental: Check self subject attributes',
  usage: 'kubectl auth whoami [options]',
  examples: [['Show your user name and groups', 'kubectl auth whoami']],
  flags: [...PRINT_FLAGS],
  run: whoAmI,
};

export const authCommand: Subcommand = {
  name: 'auth',
  short: 'Inspect authorization',
  usage: 'kubectl auth [flags] [options]',
  examples: [
    ['Ask whether a user may do something', 'kubectl auth can-i list pods --as=ana'],
    ['Show your user name and groups', 'kubectl auth whoami'],
  ],
  subcommands: [authCanICommand, authReconcileCommand, authWhoamiCommand],
};
