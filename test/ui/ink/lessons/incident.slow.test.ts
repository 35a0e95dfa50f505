/** An incident in the terminal, from its ticket to its post-mortem. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createNews } from '../../../../src/ui/plain/plain-news.ts';
import { spoken } from '../../../../src/ui/plain/plain-screen.ts';
import { textInSight } from '../../../../src/ui/tutor/app/views/text-in-sight.ts';
import { filesWith, fixedCatalogue } from '../../../lessons/incidents/fixed-catalogue.ts';
import { VARIATION } from '../../../support/sweep.ts';
import { checkGoals } from '../../tutor/modes/lesson/watchers/check-goals.ts';
import { type OpenTutor, openTutor } from '../open-tutor.ts';

async function openWith(cause: string, home: string, language: 'en' | 'es' = 'en') {
  const app = await openTutor(20, language, {}, { XDG_STATE_HOME: home }, filesWith(fixedCatalogue('tickets', cause)));
  onTestFinished(app.close);
  app.resize(100, 40);
  app.press('i');
  await app.settled();
  return app;
}

/** Lets simulated time pass without a command, and checks the goals. */
async function waitUntil({ tutor }: OpenTutor, isDone: () => boolean): Promise<void> {
  for (const end = Date.now() + 120_000; !isDone(); tutor.refresh()) {
    if (Date.now() > end) throw new Error(`waited in vain: ${JSON.stringify(tutor.state.lesson?.goals)}`);
    tutor.cluster.pass(50, 50);
    await checkGoals(tutor.run);
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

/** Collects the night's percentages on the screen, and the lines about it that a screen reader gets. */
function watchNight(app: OpenTutor) {
  const news = createNews();
  const shown: number[] = [];
  const said: string[] = [];
  const timer = setInterval(() => {
    // As the main loop does, also while a check is under way.
    void checkGoals(app.tutor.run);
    app.tutor.refresh();
    const [, percent] = /the night in a copy… (\d+) %/.exec(app.screen()) ?? [];
    if (percent) shown.push(Number(percent));
    said.push(...news.take(app.tutor.model(), false).filter((line) => /night.* %$/.test(line)));
  }, 100);
  onTestFinished(() => clearInterval(timer));
  return { said, shown };
}

const newHome = () => mkdtempSync(join(tmpdir(), 'k8sd-incident-'));

test('a shared incident says when it comes from another catalogue', VARIATION, async () => {
  const app = await openWith('ingress-exact', newHome(), 'es');
  await app.sees('corregido un aviso del linter');
  const { id, catalogueMark } = app.tutor.state.lesson!;
  app.tutor.begin(id, catalogueMark);
  await app.settled();
  expect(app.screen()).not.toContain('Puede que este no sea');
  app.tutor.begin(id, 'other');
  await app.sees('Puede que este no sea el incidente que te enviaron');
});

test('an incident continues after quitting, whatever the catalogue has become, and ends with its post-mortem', async () => {
  const home = newHome();
  const first = await openWith('ingress-exact', home);
  await first.sees('The home page is fine, but the list of bookings');
  await first.sees("a linter's warning fixed");
  expect(first.screen()).not.toContain('Exact');
  await first.run('rewind 10m');
  await first.sees('rewind is off in an incident');
  await first.run('kubectl delete pod ledger-0');
  await first.run('kubectl get ingress -o yaml; sleep 20');
  first.tutor.options.lessons.keep();
  first.close();

  const second = await openWith('cordoned', home);
  expect(second.tutor.run).toMatchObject({ id: first.tutor.run?.id, arrival: 'back' });
  await second.run('kubectl get ingress tickets -o yaml | sed s/Exact/Prefix/ | kubectl replace -f -');
  second.close();
  // The learner is still on the page of the ticket.
  await waitUntil(second, () => /the night in a copy… \d+ %/.test(second.screen()));
  await waitUntil(second, () => second.tutor.state.lesson?.result !== undefined);
  while (!second.tutor.state.lesson?.isFinished) second.tutor.give('nextStep');
  await second.sees('Incident closed');
  expect(second.tutor.cluster.scene('en').notes).toMatchObject([{ moment: 'mended', text: 'pathType Exact → Prefix' }]);
  const { text } = second.tutor.state.lesson;
  expect(text).toMatch(/\n✗+■+\n *↑[ ↑]*✓\n/);
  expect(spoken(text).join('\n')).toMatch(
    /Requests: failed until \d+:\d\d, served until \d+:\d\d\. Your changes: at .*\nService was back after \d+:\d\d\. Requests: \d+ failed\.\nIt holds/,
  );
  expect(text).toMatch(/had the type `Exact`.*\n\*\*Fix:\*\* .*pathType Exact → Prefix\. In the log at \d\d:\d\d\./);
  expect(second.screen()).toMatch(/✓ (tickets: )?pathType Exact → Prefix/);
  expect(textInSight(second.app.model(), () => [])).toMatch(
    /^npx \S+ incident --seed \d+ --catalogue [\da-f]{4} # \d+:\d\d, 4 commands, no help$/,
  );
  expect(second.tutor.model().following?.id).toMatch(/^incident-\d+-1$/);
  expect([first.bug(), second.bug()]).toEqual([undefined, undefined]);
});

test(
  'service counts as back since before the incident was left and continued, and the night shows its progress',
  VARIATION,
  async () => {
    const home = newHome();
    const first = await openWith('ingress-exact', home);
    first.close();
    await first.run('');
    await first.run('kubectl get ingress tickets -o yaml | sed s/Exact/Prefix/ | kubectl replace -f -; sleep 5');
    await waitUntil(first, () => /^Trying/.test(first.tutor.state.lesson?.goals[1]?.detail ?? ''));
    await waitUntil(first, () => first.tutor.state.lesson?.goals[0]?.state !== 'open');
    await first.run('sleep 70');
    first.tutor.options.lessons.keep();

    const second = await openWith('ingress-exact', home);
    second.close();
    second.resize(80, 24);
    const { said, shown } = watchNight(second);
    await waitUntil(second, () => second.tutor.state.lesson?.result !== undefined);
    expect(shown).toEqual(shown.toSorted((a, b) => a - b));
    expect(new Set(shown).size).toBeGreaterThan(5);
    expect([3, 4]).toContain(said.length);
    while (!second.tutor.state.lesson?.isFinished) second.tutor.give('nextStep');
    expect(second.tutor.state.lesson.text).toMatch(/was back\*\* after 0:\d\d/);
  },
);

test(
  'a fix that does not hold shows both results in full at 80×24, and the hint and the post-mortem tell of that night',
  VARIATION,
  async () => {
    const app = await openWith('store-selector', newHome(), 'es');
    const prose = () => app.screen().replace(/[\s▌]+/g, ' ');
    // The clock stands, so that it takes no time from the night.
    app.close();
    app.resize(80, 24);
    await app.run('');
    await waitUntil(app, () => Boolean(app.tutor.state.lesson?.goals[0]?.detail));
    await app.run('pista');
    await app.sees('La petición llega hasta seats');
    await app.run('kubectl label pod ledger-0 role=primary');
    await waitUntil(app, () => /\d\d:\d\d/.test(app.tutor.state.lesson?.goals[1]?.detail ?? ''));
    await app.run('kubectl describe pod ledger-0');
    expect(prose()).toMatch(
      /✓ Objetivo: Que vuelva el servicio.* ○ Objetivo: Que el arreglo aguante hasta mañana.*líneas más/,
    );
    const finding = app.tutor.state.lesson?.goals[1]?.detail ?? '';
    expect(prose()).toContain(finding.slice(1, -1));
    await app.run('pista');
    await expect.poll(prose).toContain(`El servicio ha vuelto. Pero no aguanta. ${finding}`);

    await app.run('kubectl set selector service ledger app=ledger');
    await waitUntil(app, () => app.tutor.state.lesson?.result !== undefined);
    await app.run('');
    expect(prose()).toContain(`Aguanta hasta la mañana siguiente. Un intento anterior no aguantó. ${finding}`);
    await app.run('');
    await app.run('más');
    expect(app.screen()).toMatch(/registro de cambios|camino más corto/);
    expect(app.bug()).toBeUndefined();
  },
);

test('an incident whose saved draft is damaged is set aside, and the sandbox gets its cluster', VARIATION, async () => {
  const home = newHome();
  const first = await openWith('ingress-exact', home, 'es');
  await first.sees('La portada va bien');
  await first.run('kubectl create configmap mine');
  first.tutor.options.lessons.keep();
  first.close();
  const path = join(home, 'k8s-descompuesto/lessons', `${first.tutor.run?.id}.json`);
  writeFileSync(path, readFileSync(path, 'utf8').replace('\\"causes\\":[', '\\"causes\\":7,\\"x\\":['));
  const second = await openWith('ingress-exact', home, 'es');
  const id = first.tutor.run?.id;
  expect(second.tutor.run?.arrivalNotes?.keptAside).toMatchObject({
    place: 'lesson.run.incident.incident.causes',
    file: `${id}.json.damaged-1`,
    moment: id,
  });
  expect(second.bug()).toBeUndefined();
});

test('the scene does not call a request well if its page lacks the old data', VARIATION, async () => {
  const app = await openTutor(
    1,
    'en',
    { lessonId: 'incident-1-1' },
    {},
    filesWith(fixedCatalogue('shop', 'empty-dir')),
  );
  onTestFinished(app.close);
  app.resize(120, 36);
  await app.sees('lacks the old entries');
  await app.run('');
  await app.sees('wrong page');
  expect(app.screen()).not.toContain('200 OK');
});
