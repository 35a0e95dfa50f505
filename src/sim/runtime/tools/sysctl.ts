/** `sysctl`: kernel parameters. There is no real kernel, so new values are accepted without effect. */
import type { ContainerRun } from '../container-run.ts';
import { write } from '../shell/streams.ts';
import { containerOf } from './container-image.ts';
import { fail, readOptions } from './options.ts';
import { sysctlValue, USUAL_SYSCTLS } from './sysctl-values.ts';

export const sysctl = (run: ContainerRun, args: readonly string[]): number => {
  const options = readOptions(run, 'sysctl', args, { letters: 'neqwap:', long: {} });
  if (typeof options === 'number') return options;
  const show = (name: string, value: string) => write(run, options.has('n') ? `${value}\n` : `${name} = ${value}\n`);
  if (options.has('a')) for (const name of Object.keys(USUAL_SYSCTLS)) show(name, sysctlValue(run, name) ?? '');
  for (const word of options.rest) {
    const [given = '', ...values] = word.split('=');
    const name = given.replaceAll('/', '.');
    const isKnown = Object.hasOwn(USUAL_SYSCTLS, name) || /^(fs|kernel|net|vm)\.\w/.test(name);
    if (!isKnown) return options.has('e') ? 0 : fail(run, `sysctl: error: '${name}' is an unknown key`);
    if (values.length === 0) show(name, sysctlValue(run, name) ?? '0');
    else if (containerOf(run)?.config.security?.privileged !== true)
      return fail(run, `sysctl: error setting key '${name}': Read-only file system`);
    else if ((run.me.config?.user?.uid ?? 0) !== 0)
      return fail(run, `sysctl: error setting key '${name}': Permission denied`);
    else if (!options.has('q')) show(name, values.join('='));
  }
  return 0;
};
