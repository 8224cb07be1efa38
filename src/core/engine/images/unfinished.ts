import type { ContainerConfig } from '../../api/wire/container.ts';
import { builder } from '../build/lazy.ts';
import { lazyProgram } from '../runtime/lazy-program.ts';
import type { Userland } from './layer.ts';

/** The command that replaces programs that a simulated build couldn't produce. */
export const STAND_IN_COMMAND = 'swarmlab-stand-in';

/** Language tools that we don't simulate: interpreters, compilers, package managers and application servers. */
export const LANGUAGE_TOOLS: readonly string[] = [
	'node npm npx yarn pnpm corepack bun deno nodemon pm2 pm2-runtime tsc',
	'python python3 pip pip3 pipenv poetry uv gunicorn uvicorn flask celery django-admin',
	'go cargo rustc make cmake gcc g++ cc java javac mvn gradle dotnet',
	'php composer pecl docker-php-ext-configure docker-php-ext-enable docker-php-ext-install a2enmod',
	'ruby gem bundle rails rake perl cpanm'
].flatMap((line) => line.split(' '));

/**
 * Adds a stand-in HTTP server to an image whose build skipped a command such as `npm install`. It replaces the missing
 * programs, and also interpreters, since their scripts may be missing.
 */
export function withStandIns(userland: Userland, { ExposedPorts }: ContainerConfig): Userland {
	if (!userland.missing) return userland;
	const exposed = Object.keys(ExposedPorts ?? {})
		.filter((port) => port.endsWith('/tcp'))
		.map((port) => parseInt(port, 10));
	const program = lazyProgram({ name: 'stand-in', handles: ['SIGTERM', 'SIGINT', 'SIGQUIT'] }, builder, (code, sys) =>
		code.runStandIn(sys, exposed)
	);
	const names = [STAND_IN_COMMAND, ...LANGUAGE_TOOLS, ...userland.missing];
	const programs = { ...userland.programs, ...Object.fromEntries(names.map((name) => [name, program])) };
	return { ...userland, programs, anyProgram: program, anyTool: program };
}
