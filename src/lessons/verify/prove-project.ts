/** Proves a project: each stage's solution passes all trials so far, and the files with which a learner arrives fail the new one. */
import type { Files } from '../../platform/files.ts';
import type { Lesson } from '../format/lesson/lesson.ts';
import type { Project, ProjectFiles, Stage, StageResult } from '../format/lesson/project.ts';
import { filesOf, filesOfTexts, textsOf, writeFiles } from '../projects/files.ts';
import { fileRuleOf, ownFiles } from '../projects/own-files.ts';
import { tryStages } from '../projects/try-stages.ts';
import { enter } from '../start/prepare.ts';
import { setUp } from '../start/set-up.ts';
import { runIn } from '../start/unseen.ts';
import { type CheckResult, crashCheck, failedStart, result } from './proving.ts';

export interface ProjectProof {
  readonly lesson: Lesson;
  readonly project: Project;
  /** For the drawn values. */
  readonly seed: number;
  /** Otherwise each solution meets only its own trial, which costs a small part of the whole proof. */
  readonly isWhole: boolean;
  readonly platformFiles?: Files | undefined;
}

export async function proveProject(proof: ProjectProof): Promise<CheckResult[]> {
  const results: CheckResult[] = [];
  try {
    for (const [index, stage] of proof.project.stages.entries())
      for (const check of await proveStage(proof, stage, index))
        results.push({ ...check, name: `stage ${stage.id}: ${check.name}` });
  } catch (problem) {
    results.push(failedStart(problem));
  }
  return results;
}

async function proveStage(proof: ProjectProof, stage: Stage, index: number): Promise<CheckResult[]> {
  const earlier = proof.project.stages.slice(0, index);
  const [own, all] = [[stage.id], [stage, ...earlier].map(({ id }) => id)];
  const passes = async (name: string, files: ProjectFiles, stages: readonly string[]) => {
    const failed = await firstFailure(proof, files, stages);
    return result(name, !failed, `trial ${failed?.id}: ${failed?.detail.en.replaceAll('\n', ' ')}`);
  };
  const fails = async (name: string, files: ProjectFiles, stages: readonly string[]) => {
    const failed = await firstFailure(proof, files, stages);
    return [result(name, failed !== undefined, 'it passes'), ...crashCheck(failed?.world?.crashes ?? [])];
  };
  if (!proof.isWhole) return [await passes('its solution passes', stage.solution, own)];
  const results = [
    await passes('its solution passes all trials so far', stage.solution, all),
    ...(await fails('the files from before fail', { ...stage.starters, ...earlier.at(-1)?.solution }, own)),
  ];
  for (const kind of ['right', 'wrong'] as const)
    for (const [number, script] of stage[kind].entries()) {
      const name = `${kind} answer ${number + 1}`;
      const files = await edited(proof, stage.solution, script);
      if (typeof files === 'string') results.push(result(`${name} edits the solution`, false, files));
      else if (kind === 'right') results.push(await passes(`${name} passes`, files, own));
      else results.push(...(await fails(`${name} fails`, files, all)));
    }
  return results;
}

async function firstFailure(
  { lesson, project, seed, platformFiles }: ProjectProof,
  files: ProjectFiles,
  stages: readonly string[],
): Promise<StageResult | undefined> {
  const own = textsOf(ownFiles(fileRuleOf(project), filesOfTexts(files)));
  for await (const news of tryStages(lesson, own, { stages, seed, platformFiles }))
    if (news.kind === 'result' && !news.result.ok) return news.result;
  return undefined;
}

/** @returns the files after the script, or what is wrong with it */
async function edited(
  { lesson, platformFiles }: ProjectProof,
  files: ProjectFiles,
  script: string,
): Promise<ProjectFiles | string> {
  const { world } = await setUp({ id: lesson.id, world: lesson.world, isWorldShared: true }, platformFiles);
  writeFiles(enter(world).gateway, files);
  const before = JSON.stringify(filesOf(world));
  const { exitCode, stderr } = await runIn(world, `set -e\n${script}`);
  if (exitCode !== 0) return `${stderr.trim()} (exit ${exitCode})`;
  return JSON.stringify(filesOf(world)) === before ? 'it changes no file' : filesOf(world);
}
