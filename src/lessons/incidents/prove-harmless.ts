/** The part of `verify --causes` that tries the harmless form of a cause. */
import type { Files } from '../../platform/files.ts';
import { InputError } from '../../platform/input-error.ts';
import { setUp } from '../start/set-up.ts';
import { runIn } from '../start/unseen.ts';
import { asWarning, type CheckResult, result } from '../verify/proving.ts';
import { acquittedIn } from './draft.ts';
import { hasHarmlessForm } from './drawing/harmless-form.ts';
import type { Cause, Draft } from './incident.ts';
import { taskOfDraft } from './task.ts';
import { symptomIn } from './visit.ts';

/** @param isStrict  else a failure is only a warning, because a draft that it spoils is drawn again */
export async function proveHarmlessForms(draft: Draft, isStrict: boolean, files?: Files): Promise<CheckResult[]> {
  const checks: CheckResult[] = [];
  for (const cause of draft.causes.filter(hasHarmlessForm)) {
    const harm = await harmOf(acquittedIn(draft, cause), cause, files);
    const detail = `as a harmless change, ${harm}; set harmless to a script, or to false`;
    const check = result('its harmless form does no harm', !harm, detail);
    checks.push(isStrict ? check : asWarning(check));
  }
  return checks;
}

async function harmOf(draft: Draft, { look, shows, develops }: Cause, files?: Files): Promise<string | undefined> {
  try {
    const { world } = await setUp(taskOfDraft(draft, files), files);
    const symptom = await symptomIn(world, draft);
    if (symptom) return `it has the symptom ${symptom.kind}`;
    // The look of an outage that develops may show a weakness that the healthy system has too.
    if (develops) return undefined;
    const { stdout, stderr } = await runIn(world, look);
    return (stdout + stderr).includes(shows) ? `its look prints ${JSON.stringify(shows)}` : undefined;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return error.message;
  }
}
