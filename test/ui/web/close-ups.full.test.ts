/** The close-ups in a real browser. */
import { expect } from 'vitest';
import { inBrowser, phone, serveWeb, sharedBrowser } from './browser.ts';

const visit = sharedBrowser();

for (const [device, options] of [
  ['a laptop', { viewport: { width: 1440, height: 900 } }],
  ['a phone', phone],
] as const) {
  inBrowser(`on ${device}, each close-up fits its pane, follows the cluster, and leads to the next`, async () => {
    const learner = await visit(`${await serveWeb()}#view=sandbox`, options);
    const closeUp = learner.page.locator('.close-up');
    const shows = async (headline: RegExp) => {
      await closeUp.locator('.cu-headline', { hasText: headline }).waitFor();
      expect(
        await learner.page.evaluate(
          `(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)(document.querySelector('.close-up'))`,
        ),
      ).toBeLessThanOrEqual(4);
    };
    const enters = async (line: string) => {
      await learner.page.locator('.prompt textarea').focus();
      await learner.enters(line);
    };
    await learner.isInLesson();
    await enters('kubectl create deployment web --image=nginx --replicas=2; kubectl expose deployment web --port=80');
    await learner.sees('service/web exposed');
    await enters('xray deployment/web');
    await shows(/web wants 2 pods and has 2: nothing to do/);
    await closeUp.locator('button.cu-pod:visible').first().click();
    await shows(/has passed every station/);
    await enters('xray service/web');
    await shows(/over 2 endpoints/);
    await enters('kubectl run caller --image=busybox --restart=Never -- wget -qO- web');
    await closeUp.locator('.cu-lit', { hasText: 'HTTP 200' }).waitFor();
    await enters('xray node/node-1');
    // A node's close-up is not its first tab.
    await closeUp.waitFor({ state: 'detached' });
    await learner.page.getByText('close-up', { exact: true }).click();
    await shows(/there and back/);
    await closeUp.locator('.cu-net [data-place="target"]').waitFor();
    await enters('xray cp-1/kube-scheduler');
    await shows(/is bound to|No pod waits/);
    await enters('xray cp-1/etcd');
    await shows(/leads/);
  });
}
