/** Error messages for invalid hints in a blog post, by kind of problem. */
export const postHints = {
	unknown: (hint: string): string =>
		`Swarmlab doesn't know the hint "${hint}". You can use skip, run, fails, on MACHINE, file NAME, machines NAME=ADDRESS, setup and setup: COMMANDS. Separate hints with a semicolon.`,
	value: (hint: string): string =>
		`Swarmlab can't read the hint "${hint}". Write it like "on worker1 worker2", "file compose.yaml", "machines node1=10.1.0.1 node2" or "setup: mkdir app", with up to 20 different machines. Nothing follows skip, run or fails.`,
	'no-block': (hint: string): string =>
		`The hint "${hint}" has no block to apply to. Move it above a block of commands or a file.`,
	'too-many': (hint: string): string =>
		`Swarmlab only simulates 20 of this post's machines. Choose them with the hint "${hint}".`
};
