/** `helm create`: writes the starter chart. */

import { resolvePath } from '../../../../sim/k8s/kubectl/paths.ts';
import { goQuote } from '../../../../sim/lib/go-quote.ts';
import { baseName } from '../../../../sim/lib/paths.ts';
import { perform } from '../../gateway/perform.ts';
import { HelmError } from './errors.ts';
import type { HelmRun } from './run.ts';
import { starterChart } from './starter-chart.ts';

export async function create(run: HelmRun): Promise<void> {
  const [path = ''] = run.flags.args;
  run.out(`Creating ${path}\n`);
  const name = baseName(path);
  if (!/^[a-zA-Z0-9._-]+$/.test(name) || name.length > 250)
    throw new HelmError(`chart name must match the regular expression ${goQuote('^[a-zA-Z0-9._-]+$')}`);
  for (const [file, content] of starterChart(name))
    await perform(run.context.fs.writeFile(resolvePath(run.context, `${path}/${file}`), content));
}
