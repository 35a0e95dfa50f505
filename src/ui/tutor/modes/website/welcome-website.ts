/** The website of the first screen. It is opened only when a medium asks for it, shares nothing with the sandbox or a lesson, and is never saved. */
import type { Demo } from './website.ts';

export class WelcomeDemo {
  readonly #openDemo: () => Promise<Demo>;
  readonly #onOpened: () => void;
  #opened: Demo | undefined;
  #opening: Promise<Demo> | undefined;

  constructor(openDemo: () => Promise<Demo>, onOpened: () => void) {
    this.#openDemo = openDemo;
    this.#onOpened = onOpened;
  }

  get opened(): Demo | undefined {
    return this.#opened;
  }

  open(): Promise<Demo> {
    this.#opening ??= this.#openDemo().then((website) => {
      this.#opened = website;
      this.#onOpened();
      return website;
    });
    return this.#opening;
  }
}
