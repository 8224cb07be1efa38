/** What the projector of a live class asks the room to open (see `ClassStatus.activity`). */
export const room = $state<{ activity: string | undefined }>({ activity: undefined });
