/**
 * Commands that Docker 1.12 still parsed with mflag instead of cobra. Source: docker/docker v1.12.0-rc1 and v1.12.3,
 * api/client/commands.go.
 */
export const MFLAG_COMMANDS: readonly string[] = ['exec', 'info', 'inspect', 'update'];
