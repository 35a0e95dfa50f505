/** Compares the variables and files that a program has read with what it would read now. */

import { keyOf } from '../../../../sim/diagnosis/refs.ts';
import type { KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';
import { configFromKubeconfig } from '../../../../sim/k8s/client/api-client.ts';
import { wallMs } from '../../../../sim/kernel/kernel.ts';
import { outOfDate, parseCertificates } from '../../../../sim/lib/certificates/certificate.ts';
import { changedLines } from '../../changes/changed-lines.ts';
import { inputAt } from '../../changes/past-inputs.ts';
import { type Finding, finding, type Investigation, remark } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { clientOf } from '../../readers/clients.ts';
import { variablesOf } from '../../readers/variables.ts';
import { type ChangedFile, changedFilesOf, changesOfObject } from './changed-files.ts';
import { type Belief, type Holder, holdersInPod } from './holders.ts';

export function whyOldSettings(context: Investigation, pod: Pod): Finding | undefined {
  return holdersInPod(context, pod)
    .filter(({ subject }) => subject.type === 'object')
    .flatMap((holder) => oldSettingsOf(context, holder))
    .find(({ isCertain }) => isCertain)?.found;
}

export function oldSettingsOf(context: Investigation, holder: Holder): readonly Belief[] {
  const files = changedFilesOf(context, holder).map((file) =>
    file.isSubPath && file.source
      ? oldValues(context, holder, file.source, file.input)
      : oldFile(context, holder, file),
  );
  return [...files, ...oldVariables(context, holder)];
}

function oldVariables(context: Investigation, holder: Holder): readonly Belief[] {
  const { place } = holder;
  const { env, startedAt } = holder.process;
  if (place === undefined) return [];
  return variablesOf(context, place.pod, place.container).flatMap(({ name, value, from }) => {
    if (from === undefined || env[name] === value) return [];
    const input = changesOfObject(context, from.object, startedAt).findLast((each) => inputAt(context, each));
    return input === undefined ? [] : oldValues(context, holder, from.object, input);
  });
}

function oldValues(context: Investigation, holder: Holder, object: KubeObject, input: number): Belief {
  const source = refTo(context, object);
  const found = finding({ kind: 'oldSettings', subject: holder.subject, source }, inputAt(context, input));
  return { holder, found, isCertain: true, missed: keyOf(source) };
}

function oldFile(context: Investigation, holder: Holder, file: ChangedFile): Belief {
  const { path, before, now = '', input, isReadOnce } = file;
  const source = file.source && refTo(context, file.source);
  const detail = oldConnection(context, holder, file);
  // On a machine, a new comment or a renewed certificate needs no restart.
  const differs = before !== undefined && (source !== undefined || changedLines(before, now) !== undefined);
  return {
    holder,
    found: finding({ kind: 'oldFile', subject: holder.subject, path, source }, detail, inputAt(context, input)),
    isCertain: detail !== undefined || (isReadOnce && differs),
    missed: source === undefined ? path : keyOf(source),
  };
}

/** If the file is a kubeconfig: how the program's client differs from it. */
function oldConnection({ state }: Investigation, { process }: Holder, { path, now }: ChangedFile): Finding | undefined {
  const used = clientOf(process)?.config;
  const read = used && configFromKubeconfig(now, path, '');
  if (used === undefined || read?.ok !== true) return undefined;
  const { server, tls } = read.config;
  if (used.server !== server) return remark({ kind: 'oldAddress', used: used.server, written: server });
  const nowMs = wallMs(state, process.host);
  const [own] = parseCertificates(used.tls.certificate ?? '');
  const [stored] = parseCertificates(tls.certificate ?? '');
  const isRenewed = own !== undefined && stored !== undefined && own.notAfter < nowMs && !outOfDate(stored, nowMs);
  return isRenewed ? remark({ kind: 'usesExpired' }) : undefined;
}
