// npm runs this before it packs the project, also when somebody installs it from its repository. It runs it after `npm ci` as
// well, but a clone of the project needs no built files.
if (process.env.npm_package_resolved) {
	const { register } = await import('tsx/esm/api');
	register();
	await import('./build.ts');
}
