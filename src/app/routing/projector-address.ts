/** The fragment of the projector's window. Its place in the plan follows after a slash. */
export const PROJECTOR_HASH = '#/class/projector';

export const isProjectorHash = (hash: string): boolean => `${hash}/`.startsWith(`${PROJECTOR_HASH}/`);

/** True in the projector's window, whichever route it's showing. It never changes while the page is open. */
export const isProjector = typeof location !== 'undefined' && isProjectorHash(location.hash);
