/**
 * Images are exact states of clusters, kept so that they need not be computed again. An image follows from its recipe, a text that says what to
 * compute (`src/lessons/start/recipe.ts`), and from the code of this build. No promise here rejects.
 */

export interface Images {
  /** @returns the image's text; undefined if there is none or it is damaged */
  read(recipe: string): Promise<string | undefined>;
  /** Has another process make the image for later ones; this process never waits for it. */
  readonly order?: (recipe: string) => Promise<void>;
  /** Has another thread make these images, one after the other, instead of those that it has not begun yet. */
  readonly prepare?: (recipes: readonly string[]) => Promise<void>;
}
