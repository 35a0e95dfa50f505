/** A talk that is chosen from the list while the tutor runs. Unlike the talk of `learn --present`, it ends when the speaker leaves it. */
import { startTalk } from '../main-loop.ts';
import type { TalkPlan, TutorOptions } from '../options.ts';
import type { Tutor } from '../tutor.ts';

export class ChosenTalk {
  readonly #tutor: Tutor;
  #options: TutorOptions | undefined;

  constructor(tutor: Tutor) {
    this.#tutor = tutor;
  }

  /** The tutor's options while the talk is given. Its lessons neither read nor write the learner's progress. */
  get options(): TutorOptions | undefined {
    return this.#options;
  }

  get isGiven(): boolean {
    return this.#options !== undefined;
  }

  async start(id: string, minutes: number | undefined): Promise<void> {
    const tutor = this.#tutor;
    if (tutor.model().isLoading) return;
    const plan = tutor.options.planTalk?.(id, minutes);
    if (!plan) return;
    // The plain tutor reads only whole lines, and a speaker leads a talk with single keys.
    if (tutor.view.echo) tutor.say(tutor.text().present.needsScreen);
    // A talk of `learn --present` takes every lesson that is opened.
    if (tutor.view.echo || tutor.options.talk) return tutor.begin(plan.lessonId);
    await tutor.load(this.#setUp(plan));
    if (!this.#options) return;
    const { message } = this.#options;
    await tutor.workspaces.loadLesson(plan.lessonId);
    if (!tutor.run) this.end();
    else if (message !== '') tutor.say(message);
  }

  end(): void {
    this.#tutor.talk?.getSnapshot().context.presenter.close();
    this.#options = undefined;
    this.#tutor.send({ type: 'talk.ended' });
  }

  async #setUp(plan: TalkPlan): Promise<void> {
    const tutor = this.#tutor;
    if ((await plan.replacesAnother()) && !tutor.confirms('choose', tutor.text().present.replaceAgain)) return;
    const own = await plan.setUp();
    this.#options = { ...tutor.options, ...own };
    tutor.send({ type: 'talk.requested', cover: 'black' });
    await startTalk(tutor, own.talk);
  }
}
