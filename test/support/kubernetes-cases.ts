/** Cases from Kubernetes' own tests. They are not ours, so they are kept outside the repository, in the folder that `K8SD_ORACLES` names. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const folder = process.env['K8SD_ORACLES'] ?? '';

export const hasKubernetesCases = folder !== '';

const SKIPPED_NOTE = `
Skipped: the cases from Kubernetes' own tests, because K8SD_ORACLES names no folder with them. This is not a failure.
They come from kubernetes/kubernetes v1.36.2, and are not part of this repository:
  the scheduler's plugins and preemption   pkg/scheduler/framework/plugins/*/*_test.go
  kube-proxy's iptables rules              pkg/proxy/iptables/proxier_test.go
  the rows of kubectl get                  pkg/printers/internalversion/printers_test.go
See "Cases from Kubernetes' own tests" in test/README.md.
`;

/** A worker creates this file to tell the main process that cases were missing. Each run of the tests has its own temporary folder. */
const skippedMark = () => join(tmpdir(), 'kubernetes-cases-skipped');

/** @param name  such as `proxy/iptables`. @returns no cases if no folder is named */
export function kubernetesCases<Case>(name: string): readonly Case[] {
  if (hasKubernetesCases) return JSON.parse(readFileSync(join(folder, `${name}.json`), 'utf8')).cases;
  writeFileSync(skippedMark(), '');
  return [];
}

/** Call it at the end of a run. `.ci/run` starts several runs, so it asks for the note in a file and prints it after the last stage. */
export function reportSkippedCases(): void {
  if (!existsSync(skippedMark())) return;
  const file = process.env['K8SD_SKIPPED_NOTE'];
  if (file) writeFileSync(file, SKIPPED_NOTE);
  else console.warn(SKIPPED_NOTE);
}
