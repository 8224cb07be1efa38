/** Formats an unexpected error for the user. */
export function formatInternalError(error: unknown): string {
	if (process.env['SWARMLAB_DEBUG'] && error instanceof Error && error.stack) return error.stack;
	const [what] = String(error).split('\n');
	// System errors, such as a full disk, aren't bugs and need no explanation.
	if (error instanceof Error && 'syscall' in error) return error.message;
	return `stopped by a bug in Swarmlab (${what!.slice(0, 200)}). For a report, run it again with SWARMLAB_DEBUG=1.`;
}
