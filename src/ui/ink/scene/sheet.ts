/** The least room in which a close-up or a statechart is drawn whole. */
export const sceneSize = { width: 66, height: 6 };
