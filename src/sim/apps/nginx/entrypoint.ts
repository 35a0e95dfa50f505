/** What the entrypoints of the images do to the configuration before they start nginx. */

import type { Io } from '../../kernel/io.ts';
import { containerFiles } from '../shared/container-files.ts';
import { type NginxMemory, runOf } from './memory.ts';

/** Bitnami's entrypoint restores the default configuration if a volume hides it. */
export function restoreConfiguration(me: NginxMemory, io: Io): void {
  const files = containerFiles(runOf(me, io));
  const defaults = `${me.home}.default`;
  if (files.read(`${me.home}/nginx.conf`) !== undefined) return;
  for (const name of files.names(defaults)) files.write(`${me.home}/${name}`, files.read(`${defaults}/${name}`) ?? '');
}

/** The official one puts the container's variables into templates. @source github.com/nginx/docker-nginx entrypoint/20-envsubst-on-templates.sh */
export function renderTemplates(me: NginxMemory, io: Io): void {
  const { env } = me;
  const files = containerFiles(runOf(me, io));
  const from = env['NGINX_ENVSUBST_TEMPLATE_DIR'] ?? '/etc/nginx/templates';
  const suffix = env['NGINX_ENVSUBST_TEMPLATE_SUFFIX'] ?? '.template';
  const into = env['NGINX_ENVSUBST_OUTPUT_DIR'] ?? '/etc/nginx/conf.d';
  const log = (text: string) => io.log(`20-envsubst-on-templates.sh: ${text}`);
  for (const name of files.names(from).filter((each) => each.endsWith(suffix))) {
    const path = `${into}/${name.slice(0, -suffix.length)}`;
    const text = (files.read(`${from}/${name}`) ?? '').replace(
      /\$(?:\{(\w+)\}|(\w+))/g,
      (all, braced?: string, plain = '') => (Object.hasOwn(env, braced ?? plain) ? (env[braced ?? plain] ?? '') : all),
    );
    const problem = files.write(path, text);
    log(
      problem === undefined
        ? `Running envsubst on ${from}/${name} to ${path}`
        : `ERROR: ${from} exists, but ${into} is not writable`,
    );
  }
}
