/** A script starts only if the program in its `#!` line exists. With Windows line ends, the `\r` is a part of that name. */
import { beforeAll, expect, test } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { bootedWorld } from '../../../src/shell/boot/booted-world.ts';
import { NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';

let shell: ReturnType<typeof enter>['shell'];

beforeAll(async () => {
  ({ shell } = enter(await bootedWorld(NAMED_CLUSTERS.small, 1)));
});

let count = 0;

/** Runs the command in a busybox pod that has the script at /s/run. @returns the exit code, the runtime's message and the log */
async function inPod(firstLine: string, command: readonly string[]): Promise<string> {
  const name = `p${count++}`;
  const spec = {
    containers: [{ name, image: 'busybox:1.36', command, volumeMounts: [{ name, mountPath: '/s' }] }],
    volumes: [{ name, configMap: { name, defaultMode: 0o755 } }],
  };
  const { stdout, stderr } = await shell.runScript(`printf '${firstLine}\\necho hi\\n' > run
    { kubectl create configmap ${name} --from-file=run
      kubectl run ${name} --image=busybox:1.36 --restart=Never --overrides='${JSON.stringify({ spec })}'; sleep 30; } > /dev/null
    kubectl get pod ${name} -o jsonpath='{..terminated.exitCode} {..terminated.message}'; kubectl logs ${name} | cat -v`);
  return stdout + stderr;
}

test.each([
  ['#!/bin/sh', /^0 hi/, /^0 hi/],
  ['#! /usr/bin/env sh ', /^0 hi/, /^0 hi/],
  ['#!/bin/sh\\r', /^128 .*exec \/s\/run: no such file or directory/, /^127 sh: \/s\/run: not found/],
  ['#!/bin/bash', /^128 .*exec \/s\/run: no such file or directory/, /^127 sh: \/s\/run: not found/],
  ['#!/usr/bin/env sh\\r', /^127 env: can't execute 'sh\^M'/, /^127 env: can't execute 'sh\^M'/],
  ['#!/bin/sh -e\\r', /^2 .*illegal option -/, /^2 .*illegal option -/],
])('%s as the command of a pod, and in its shell', async (firstLine, asCommand, inShell) => {
  expect(await inPod(firstLine, ['/s/run'])).toMatch(asCommand);
  expect(await inPod(firstLine, ['sh', '-c', '/s/run'])).toMatch(inShell);
});

test('bash says that a required file is missing', async () => {
  expect(await shell.runScript("printf '#!/bin/sh\\r\\necho hi\\r\\n' > a; chmod +x a; ./a")).toMatchObject({
    exitCode: 127,
    stderr: expect.stringContaining('./a: cannot execute: required file not found'),
  });
});
