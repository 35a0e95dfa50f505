/** Which version of busybox a container has. */
import { readText } from '../files.ts';
import type { ShellRun } from '../task.ts';

const NEWEST = '1.37.0';

/** Each version of busybox with the first release of Alpine 3 that has it, newest first. @source alpinelinux/aports main/busybox/APKBUILD */
const OF_ALPINE: readonly (readonly [release: number, busybox: string])[] = [
  [21, NEWEST], [18, '1.36.1'], [16, '1.35.0'], [15, '1.34.1'], [14, '1.33.1'], [13, '1.32.1'], [11, '1.31.1'], [10, '1.30.1'], [9, '1.29.3'], [8, '1.28.4'],
  [7, '1.27.2'], [6, '1.26.2'], [5, '1.25.1'], [0, '1.24.2'],
]; // biome-ignore format: a table

/** These tags name the variants of radial/busyboxplus, which is from 2014. */
const BUSYBOX_PLUS = ['base', 'curl', 'git'];

/** The tag of an image tells it only if the image is not built on a distribution: nginx:1.27-alpine does not have busybox 1.27. */
export function busyboxVersion(run: ShellRun): string {
  const alpine = alpineRelease(run);
  if (alpine !== undefined) return OF_ALPINE.find(([release]) => release <= alpine)?.[1] ?? NEWEST;
  const tag = run.me.config?.tag ?? '';
  return BUSYBOX_PLUS.includes(tag) ? '1.22.1' : (/^1\.\d+(\.\d+)?/.exec(tag)?.[0] ?? NEWEST);
}

/** 37 for 1.37.0 */
export function busyboxRelease(run: ShellRun): number {
  return Number(busyboxVersion(run).split('.')[1]);
}

/** 23 for Alpine 3.23; undefined on another system. */
export function alpineRelease(run: ShellRun): number | undefined {
  const minor = /^3\.(\d+)/.exec(readText(run, '/etc/alpine-release') ?? '')?.[1];
  return minor === undefined ? undefined : Number(minor);
}
