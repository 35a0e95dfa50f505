/** What everyday exercises expect of the programs in containers: CGI, daemons, nslookup's options, and honest stand-ins. */
import { beforeAll, describe, expect, it } from 'vitest';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.ts';
import type { World } from '../../../src/sim/cluster/world.ts';
import { openLaptop, say } from '../../shell/laptop/transcript.ts';

let world: World;
const run = (line: string, on = world.fork()) => say(createShell(createGateway(on)), line);
const inPod = (script: string) => `kubectl exec p -- sh -c '${script}'`;
const SERVE = inPod('mkdir -p /w; echo page > /w/index.html; httpd -p 81 -h /w');

beforeAll(async () => {
  world = openLaptop({ cluster: 'workers: 1', seed: 1, bootSeconds: 40 }).world;
  await run(
    `kubectl run p --image=busybox:1.37 --env=GREETING=hi -- sh -c 'trap exit TERM; sleep 9999 & wait'
    kubectl run c --image=curlimages/curl -- sleep 9999
    kubectl run admin --image=adminer --port=8080 --expose
    kubectl create service clusterip silent --tcp=80
    kubectl wait --for=condition=Ready pod --all --timeout=120s; sleep 10`,
    world,
  );
}, 60_000);

describe("a CGI script of busybox's httpd", () => {
  it('gets the exported variables of the server, and those of the request', async () => {
    const script = '#!/bin/sh\\necho; echo "[$GREETING $OWN $HIDDEN $QUERY_STRING $CONTENT_TYPE]"\\n';
    const install = `printf '${script}' | kubectl exec -i p -- sh -c 'mkdir -p /w/cgi-bin; cat > /w/cgi-bin/e; chmod +x /w/cgi-bin/e'`;
    const ask = 'wget -qO- --header "Content-Type: a/b" "localhost:81/cgi-bin/e?q"';
    expect(await run(`${install}; ${inPod(`HIDDEN=x; OWN=y httpd -p 81 -h /w; ${ask}`)}`)).toBe('[hi y  q a/b]');
  });
});

describe('what an exec starts in the background', () => {
  it('outlives it, while the exec returns its own output and status', async () => {
    const loop = inPod('while sleep 1; do echo lost; echo x >> /tmp/n; done & echo started; exit 3');
    expect(await run(`${SERVE}; ${loop}; sleep 5; ${inPod('wget -qO- localhost:81; head -4 /tmp/n | wc -l')}`)).toBe(
      'started\ncommand terminated with exit code 3\npage\n4',
    );
  });

  it('is listed, and killed one by one', async () => {
    const list = inPod('ps | grep -o "sleep 7[0-9]"');
    expect(
      await run(`${inPod('sleep 71 & sleep 72 &')}; ${list}; kubectl exec p -- pkill -9 -f 'sleep 71'; ${list}`),
    ).toBe('sleep 71\nsleep 72\nsleep 72');
  });

  it('ends by itself, or with its container', async () => {
    const execs = (on: World) => [...on.kernel.state.processes.keys()].filter((id) => id.includes('/exec-')).length;
    const copy = world.fork();
    await run(`${SERVE}; ${inPod('sleep 3 &')}`, copy);
    expect(execs(copy)).toBe(2);
    await run('sleep 4', copy);
    expect(execs(copy)).toBe(1);
    await run(`${inPod('kill 1')}; sleep 3`, copy);
    expect(execs(copy)).toBe(0);
  });
});

describe("busybox's nslookup", () => {
  const nslookup = (args: string) => `kubectl exec c -- nslookup ${args}`;

  it('resolves a name with -timeout and -retry', async () => {
    expect(await run(nslookup('-timeout=3 -retry=1 kubernetes.default.svc.cluster.local'))).toMatch(
      /Address: 10\.96\.0\.1$/m,
    );
  });

  it.each([
    ['-timeout=3', 3],
    ['-timeout=8 -retry=4', 8],
    ['-retry=1', 5],
  ])('with %s waits %i s for a silent server', async (options, seconds) => {
    const copy = world.fork();
    const server = '$(kubectl get service silent -o jsonpath={.spec.clusterIP})';
    expect(await run(nslookup(`${options} web ${server}`), copy)).toContain('no servers could be reached');
    expect(Math.floor((copy.now - world.now) / 1_000_000)).toBe(seconds);
  });

  it('refuses a timeout that is no number', async () => {
    expect(await run(nslookup('-timeout=soon web'))).toContain("nslookup: invalid number 'soon'");
  });
});

describe('a stand-in', () => {
  it('says that it is one in its title, its text and a header', async () => {
    const page = await run('kubectl exec c -- curl -si admin:8080');
    expect(page).toMatch(/<title>.*Adminer \(a stand-in, not simulated\)<\/title>/);
    expect(page).toContain('<p>not simulated: this is a stand-in.');
    expect(page).toContain('X-Stand-In: not simulated: docker.io/library/adminer');
  });
});
