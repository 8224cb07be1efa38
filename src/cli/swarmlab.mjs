#!/usr/bin/env node
// Entry point of the `swarmlab` command. Runs the package's bundle or, in a clone, compiles the sources on demand.
// Node.js 12 must be able to parse this file to print the version error, so don't use `?.`, `??` or top-level `await`.
async function run() {
	const { existsSync } = await import('node:fs');
	const { enableCompileCache } = await import('node:module');
	const isInProject = existsSync(new URL('main.ts', import.meta.url));
	// Speed up later runs with Node's compile cache.
	enableCompileCache();
	// Ignore a closed pipe, as in `swarmlab exec | head`.
	process.stdout.on('error', (error) => {
		if (error.code !== 'EPIPE') throw error;
	});
	const clone = isInProject && (await import('../clone/compile.mjs'));
	const { main } = await import(clone ? (await clone.compile('src/cli/main.ts')).href : '../../lib/main.js');
	process.exitCode = await main(process.argv.slice(2));
}

// Report failure if the process exits before the command finishes.
process.exitCode = 1;
if (parseInt(process.versions.node) >= 26) void run();
else
	console.error(
		`Swarmlab needs Node.js 26 or newer, but this is ${process.versions.node}. You can get it from https://nodejs.org.`
	);
