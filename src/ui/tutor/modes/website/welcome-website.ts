/** The website of the first screen. It is opened only when a medium asks for it, shares nothing with the sandbox or a lesson, and is never saved. */
import type { Website } from './website.ts';

export class WelcomeWebsite {
  readonly #openWelcomeWebsite: () => Promise<Website>;
  readonly #onOpened: () => void;
  #opened: Website | undefined;
  #opening: Promise<Website> | undefined;

  constructor(openWelcomeWebsite: () => Promise<Website>, onOpened: () => void) {
    this.#openWelcomeWebsite = openWelcomeWebsite;
    this.#onOpened = onOpened;
  }

  get opened(): Website | undefined {
    return this.#opened;
  }

  open(): Promise<Website> {
    this.#opening ??= this.#openWelcomeWebsite().then((website) => {
      this.#opened = website;
      this.#onOpened();
      return website;
    });
    return this.#opening;
  }
}
