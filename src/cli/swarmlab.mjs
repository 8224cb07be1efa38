#!/usr/bin/env node
// The `swarmlab` command. The package comes with plain JavaScript. In a clone, the sources are compiled after each edit.
// Node.js 12 has to be able to read this file, to say that it's too old: no `?.`, `??` or top-level `await`.
async function run() {
	const { existsSync } = await import('node:fs');
	const { enableCompileCache } = await import('node:module');
	const isInProject = existsSync(new URL('main.ts', import.meta.url));
	// Newer versions of Node can keep what they've compiled, for the next time.
	if (enableCompileCache) enableCompileCache();
	// After `swarmlab exec | head`, nobody wants the rest.
	process.stdout.on('error', (error) => {
		if (error.code !== 'EPIPE') throw error;
	});
	const clone = isInProject && (await import('../clone/compile.mjs'));
	const { main } = await import(clone ? (await clone.compile('src/cli/main.ts')).href : '../../lib/main.js');
	process.exitCode = await main(process.argv.slice(2));
}

// Until the command has come to its end.
process.exitCode = 1;
const [major, minor] = process.versions.node.split('.').map(Number);
if (major > 20 || (major === 20 && minor >= 19)) void run();
else
	console.error(
		`Swarmlab needs Node.js 20.19 or newer, but this is ${process.versions.node}. You can get it from https://nodejs.org.`
	);
