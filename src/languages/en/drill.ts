import { ENGLISH } from '../../core/drill/english/texts.ts';

/** The drill's English texts. They're defined in `core`, because `swarmlab drill` prints them on the simulated machines. */
export const drill = ENGLISH;
