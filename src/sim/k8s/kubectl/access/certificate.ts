/**
 * `kubectl certificate approve|deny`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/certificates
 */

import { objects, record, text } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { formatTime } from '../../../lib/time/time.ts';
import { resultPrinter } from '../change/changes.ts';
import { pathOf } from '../discovery.ts';
import { KubectlError, throwAll } from '../errors.ts';
import { collect, queryOf, select } from '../resources.ts';
import type { Session } from '../session.ts';
import { FILE_FLAGS, PRINT_FLAGS, type Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';

function approve(session: Session): Task<undefined> {
  return decide(session, {
    type: 'Approved',
    reason: 'KubectlApprove',
    message: 'This CSR was approved by kubectl certificate approve.',
  });
}

function deny(session: Session): Task<undefined> {
  return decide(session, {
    type: 'Denied',
    reason: 'KubectlDeny',
    message: 'This CSR was denied by kubectl certificate deny.',
  });
}

function* decide(session: Session, decision: { type: string; reason: string; message: string }): Task<undefined> {
  const { flags } = session;
  const files = flags.list('filename');
  if (flags.args.length === 0 && files.length === 0)
    throw new KubectlError('one or more CSRs must be specified as <name> or -f <filename>');
  const print = yield* resultPrinter(session);
  const args = flags.args.map((name) =>
    name.includes('/') ? name : `certificatesigningrequests.certificates.k8s.io/${name}`,
  );
  const { infos, errors } = yield* select(session, { ...queryOf(session, args), latest: true });
  const failures = [...errors];
  const word = decision.type.toLowerCase();
  for (const info of infos) {
    yield* collect(failures, function* () {
      const conditions = objects(info.object, 'status', 'conditions');
      const opposite = decision.type === 'Approved' ? 'Denied' : 'Approved';
      if (conditions.some((condition) => text(condition, 'type') === opposite))
        throw new KubectlError(`certificate signing request "${info.name}" is already ${opposite}`);
      const already = conditions.some((condition) => text(condition, 'type') === decision.type);
      if (already && !flags.is('force')) {
        print(info.object, word, info.resource);
        return;
      }
      const now = formatTime(session.connection.now());
      const condition: JsonObject = { ...decision, status: 'True', lastUpdateTime: now, lastTransitionTime: null };
      const others = conditions.filter((each) => text(each, 'type') !== decision.type);
      const body = { ...info.object, status: { ...record(info.object, 'status'), conditions: [...others, condition] } };
      const path = pathOf(info.resource, '', info.name, 'approval');
      print(yield* session.object({ method: 'PUT', path, body }), word, info.resource);
    });
  }
  throwAll(failures);
  if (infos.length === 0 && failures.length === 0) session.err('No resources found\n');
  return undefined;
}

const certificateApproveCommand: Subcommand = {
  name: 'approve',
  short: 'Approve a certificate signing request',
  usage: 'kubectl certificate approve (-f FILENAME | NAME) [options]',
  examples: [['Let the signer issue the certificate for the request ana', 'kubectl certificate approve ana']],
  flags: [...PRINT_FLAGS, ...FILE_FLAGS, 'force=false'],
  completes: { namesOf: 'certificatesigningrequests' },
  run: approve,
};

const certificateDenyCommand: Subcommand = {
  name: 'deny',
  short: 'Deny a certificate signing request',
  usage: 'kubectl certificate deny (-f FILENAME | NAME) [options]',
  examples: [['Refuse the request ana, so that it gets no certificate', 'kubectl certificate deny ana']],
  flags: [...PRINT_FLAGS, ...FILE_FLAGS, 'force=false'],
  completes: { namesOf: 'certificatesigningrequests' },
  run: deny,
};

export const certificateCommand: Subcommand = {
  name: 'certificate',
  short: 'Modify certificate resources',
  usage: 'kubectl certificate SUBCOMMAND [options]',
  examples: [],
  subcommands: [certificateApproveCommand, certificateDenyCommand],
};
