/** The website of the first screen. It is opened only when a medium asks for it, shares nothing with the sandbox or a lesson, and is never saved. */
import type { Website } from './website.ts';

export class WelcomeWebsite {
  readonly #openWebsite: () => Promise<Website>;
  readonly #onOpened: () => void;
  #opened: Website | undefined;
  #opening: Promise<Website> | undefined;

  constructor(openWebsite: () => Promise<Website>, onOpened: () => void) {
    this.#openWebsite = openWebsite;
    this.#onOpened = onOpened;
  }

  get opened(): Website | undefined {
    return this.#opened;
  }

  open(): Promise<Website> {
    this.#opening ??= this.#openWebsite().then((website) => {
      this.#opened = website;
      this.#onOpened();
      return website;
    });
    return this.#opening;
  }
}
