/**
 * Images are exact states of clusters, kept so that they need not be computed again. An image follows from its recipe, a text that says what to
 * compute (`src/lessons/start/recipe.ts`), and from the code of this build.
 */

export interface Images {
  /** @returns the image's text; undefined if there is none or it is damaged. Never rejects */
  read(recipe: string): Promise<string | undefined>;
  /** Has another process make the image for later ones; this process never waits for it. Never rejects. */
  readonly order?: (recipe: string) => Promise<void>;
}
