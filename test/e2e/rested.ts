import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { vi } from 'vitest';

/** Waits until the beat on the big screen has ended and is saved. A key that comes with a command's output may only hurry that beat. */
export async function rested(home: string): Promise<void> {
  const read = (name: string) => {
    const path = join(home, 'k8s-descompuesto', name);
    return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : undefined;
  };
  await vi.waitUntil(() => read('talk.json')?.progress.beat === read('presentation.json').beat, { timeout: 120_000 });
}
