/** Every kind of screen has no violation in axe, in light and dark, and on a phone no small target and nothing wider than the window. */
import axe from 'axe-core';
import { expect } from 'vitest';
import { inBrowser, phone, serveWeb, sharedBrowser, type Visitor } from './browser.ts';

const visit = sharedBrowser();

/** Without `resultTypes`, axe also describes every element that passes. */
const violations = `axe.run({ preload: false, resultTypes: ['violations'] }).then(({ violations }) => violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => id + ' ' + html)))`;
/** Links within a sentence are exempt, as in WCAG. A control of a picture also answers within its `::after`, and is scaled with the picture. */
const smallTargets = `[...document.querySelectorAll('a:not(.prose a), button:not(.for-readers), input, textarea, summary, [role=button]:not(.prose *), [role=switch]')]
  .filter((target) => { 
    const { width, height } = target.getBoundingClientRect();
    const reach = (side) => (parseFloat(getComputedStyle(target, '::after')[side]) || 0) * width / (parseFloat(getComputedStyle(target).width) || width);
    return width > 0 && !target.closest('[inert]') && Math.min(Math.max(width, reach('width')), Math.max(height, reach('height'))) < 43.9;
  })
  .map(({ outerHTML }) => outerHTML)`;

const devices = [
  ['a laptop', { viewport: { width: 1440, height: 900 }, colorScheme: 'light', hasTouch: true }],
  ['a phone', { ...phone, colorScheme: 'dark' }],
] as const;

for (const [device, options] of devices)
  inBrowser(
    `all screens are accessible on ${device}`,
    async () => {
      const address = await serveWeb();
      const learner = await visit(address, options);
      const { page, taps, chooses } = learner;
      const check = async (text: Parameters<Visitor['sees']>[0]) => {
        await learner.sees(text);
        if (!(await page.evaluate(`'axe' in globalThis`))) await page.evaluate(axe.source);
        expect.soft(await page.evaluate(violations), String(text)).toEqual([]);
        expect
          .soft(await page.evaluate('document.documentElement.scrollWidth'), String(text))
          .toBe(options.viewport?.width);
        if (device === 'a phone') expect.soft(await page.evaluate(smallTargets), String(text)).toEqual([]);
      };
      await page.locator('.flight:not(.recorded)').first().waitFor({ state: 'attached' });
      await check(/\d+ ✓/);
      await taps('Course');
      await check('Electives');
      await page.locator('.list summary').first().tap();
      await check('Your first pod');
      await taps('‹ Home');
      await taps('Present Talks');
      await check('The short talk');
      await taps('‹ Home');
      await taps('Exercises, incidents');
      await check('Hardening drills');
      await taps('Skills What');
      await page.locator('.skill-areas').waitFor();
      if (device === 'a phone') await page.locator('.skill-area > summary').first().tap();
      await page.locator('.skill summary').first().tap();
      await check('What to do next');
      await page.goBack();
      await taps('CKA exam');
      await check('Workloads & Scheduling');
      await taps('Practice exam Against');
      await check('Practice for CKA');
      await taps('Begin');
      await check('Cluster 1 · context');
      await taps('Flag');
      await taps('Task 2');
      await check('Task 2 of 16');
      await taps('End exam');
      // A second tap at once and close by is half of a double tap, which confirms nothing.
      await page.waitForTimeout(1_000);
      await taps('Yes, end it');
      await check('pass mark 66 %');
      await page.locator('.graded button').first().tap();
      await check('One solution');
      await page.goto(`${address}en/learn/first-look.html`);
      await taps('Run: kubectl');
      await taps('Next step');
      // The next step has "Back" where this one has "Hint".
      await page.locator('.question').waitFor();
      await taps('Hint');
      await taps('nobody asked');
      await check('Right: nobody asked');
      await taps('Menu');
      await page.locator('dialog summary').tap();
      await check('Export progress');
      await page.getByRole('button', { name: 'Close', exact: true }).tap();
      const dialogs = {
        Map: /Deployment.*nginx:1\.27/s,
        'X-ray': 'X-ray: ',
        Timeline: 'The cluster now',
        Trace: 'who tells whom',
        Help: 'Full help',
        Search: 'Find anything',
      };
      for (const [item, text] of Object.entries(dialogs)) {
        await chooses(item);
        await check(text);
        // The views of the cluster are tabs, not dialogs.
        if (item === 'Help' || item === 'Search') await page.getByRole('button', { name: 'Close', exact: true }).tap();
      }
      await chooses('Pause');
      await taps('Clock');
      await check('One event');
      await taps('Resume');
      await chooses('Present this lesson');
      await check(/Nobody home[\s\S]*Next beat/);
      const pages = {
        '#view=notes': 'Notes: Nobody home',
        'docs/': 'In this browser',
        'docs/web.html': 'as a web page',
        'docs/components.html': 'preCandidate',
        'no/such/page': 'No page at this address',
        '#view=sandbox': 'Break something',
        ...Object.fromEntries(
          ['api-server', 'controllers', 'etcd', 'kube-proxy', 'kubelet', 'pod-network', 'scheduler'].map((opener) => [
            `en/learn/${opener}.html`,
            'step 1 of',
          ]),
        ),
        '?embed#lesson=first-pod': 'Run: ',
        '?screen-reader': 'Kubernetes, taken apart',
      };
      for (const [path, text] of Object.entries(pages)) {
        await page.goto(address + path);
        if (path.startsWith('en/learn/')) await learner.isInLesson();
        await check(text);
      }
    },
    400_000,
  );

inBrowser('nothing travels for a visitor who prefers reduced motion', async () => {
  const { page } = await visit(await serveWeb());
  await page.waitForFunction(
    () => (globalThis as { document?: { getAnimations(): [] } }).document?.getAnimations().length,
  );
  await page.emulateMedia({ reducedMotion: 'reduce' });
  expect(await page.evaluate('document.getAnimations().length')).toBe(0);
});
