/** Whatever runs when a cluster is saved continues, or is named when the session is opened. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { openSession } from '../../../src/shell/laptop/sessions/open-session.ts';
import { sessionWithJobs } from '../../../src/shell/laptop/sessions/save-session.ts';
import { sessionFromJson } from '../../../src/shell/laptop/sessions/session-text.ts';
import { createWorld, NAMED_CLUSTERS, type Session, type World } from '../../../src/sim/cluster/world.ts';

const daemons = (ending: string) => readFileSync(`test/released/version-1.1.0/daemons.${ending}`, 'utf8');
const run = async (world: World, script: string) => (await enter(world).shell.runScript(script)).stdout;

const base = createWorld(NAMED_CLUSTERS.single, 4);
base.advance(49_000_000);
await run(base, daemons('sh'));

/** Opens it as another version does. */
function reopen(session: Session) {
  const read = sessionFromJson(JSON.stringify(session));
  if (!read.ok) throw new Error(read.place);
  return openSession(read.session, { maxRows: 0 });
}

async function type(world: World, ...lines: string[]) {
  const { shell } = enter(world);
  for (const line of lines) await shell.run(line, () => {}, new AbortController().signal);
  return shell;
}

test('daemons of exec, crictl, hooks and ephemeral containers continue, also through a second update', async () => {
  const first = await reopen(base.save());
  const { world, lost } = await reopen(first.world.save());
  expect([first.lost, lost]).toEqual([[], []]);
  expect(await run(world, daemons('check.sh'))).toBe(daemons('expected'));
  expect(world.crashes).toEqual([]);
});

test('new commands get other numbers than the daemons, also after a restart of containerd', async () => {
  const world = base.fork();
  const script = 'for i in $(seq 10); do kubectl exec box -c box -- echo -n x; done';
  expect(await run(world, `ssh cp-1 systemctl restart containerd; sleep 10; ${script}`)).toBe('x'.repeat(10));
  expect(await run((await reopen(base.save())).world, script)).toBe('x'.repeat(10));
});

test('a daemon outlives the shell with a terminal in which the learner was', async () => {
  const world = base.fork();
  await type(world, 'kubectl exec -it hook -- sh', 'httpd -p 82 -h /tmp');
  const opened = await reopen(sessionWithJobs(world));
  expect(opened.lost).toEqual([]);
  const script = `sleep 1; kubectl exec hook -- wget -qO- localhost:82; kubectl exec hook -- ps | grep -c ' sh$'`;
  expect(await run(opened.world, script)).toBe('hook\n0\n');
});

test('a daemon whose memory cannot be read is named, and does not run again', async () => {
  const session: Session = JSON.parse(
    JSON.stringify(base.save()).replace(/(hook\/exec-\d+":\{"program":"busybox","version":)1/, '$199'),
  );
  const { world, lost } = await reopen(session);
  expect(lost).toEqual(['default/hook/hook (httpd -f -p 81 -h /tmp)']);
  expect(await run(world, 'kubectl exec hook -- ps | grep -c httpd')).toBe('0\n');
});

test('a service continues, and one whose file is gone is named', async () => {
  const world = base.fork();
  await run(
    world,
    `ssh cp-1 'cd /etc/systemd/system; printf "[Service]\\nExecStart=/usr/bin/busybox sleep 1d\\n" | tee kept.service > gone.service
     systemctl daemon-reload; systemctl start kept gone; sleep 2; rm gone.service'`,
  );
  const opened = await reopen(world.save());
  expect(opened.lost).toEqual(['cp-1 (gone.service)']);
  expect(await run(opened.world, 'ssh cp-1 systemctl is-active kept')).toBe('active\n');
});

test('jobs on the laptop and on nodes are named once, until they end', async () => {
  const world = base.fork();
  const jobs = [
    'tail -f /etc/hosts > /dev/null & disown',
    'kubectl port-forward hook 8080:81 &',
    `ssh cp-1 'nohup timeout 30 tail -f /etc/hosts > /dev/null 2>&1 &'`,
  ];
  const shell = await type(world, ...jobs, 'sleep 1 &', 'sleep 3');
  const session = sessionWithJobs(world);
  await shell.run('kill %kubectl; pkill tail; sleep 40', () => {}, new AbortController().signal);
  expect(sessionWithJobs(world).jobs).toBeUndefined();
  expect((await reopen(session)).lost.toSorted()).toEqual([
    'cp-1 (nohup timeout 30 tail -f /etc/hosts)',
    'kubectl port-forward hook 8080:81',
    'tail -f /etc/hosts',
  ]);
});

test('a script reports the jobs that end with it', async () => {
  const left: string[] = [];
  await enter(base.fork()).shell.runScript('(sleep 100 &); sleep 1 & sleep 200 & sleep 2', {
    onJobsLeft: (jobs) => left.push(...jobs),
  });
  expect(left).toEqual(['sleep 100', 'sleep 200']);
});

test('a container keeps the files of a /run that was no link to /var/run when it was saved', async () => {
  const world = base.fork();
  await run(world, `kubectl run deb --image=debian:12 -- sh -c 'echo kept > /run/note; sleep 1d'; sleep 20`);
  const saved = JSON.stringify(world.save());
  const older = saved.replaceAll('/var/run/note', '/run/note');
  expect(older).not.toBe(saved);
  expect(await run((await reopen(JSON.parse(older))).world, 'kubectl exec deb -- cat /run/note')).toBe('kept\n');
});
