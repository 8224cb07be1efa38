import type { ContainerConfig } from '../../api/wire/container.ts';
import { builder } from '../build/late.ts';
import { lateProgram } from '../runtime/late-program.ts';
import type { Userland } from './layer.ts';

/** The name of the stand-in in an unfinished image. */
export const STAND_IN_COMMAND = 'swarmlab-stand-in';

/** Interpreters, compilers, their package managers, and the servers that people install with them. */
export const LANGUAGE_TOOLS: readonly string[] = [
	'node npm npx yarn pnpm corepack bun deno nodemon pm2 pm2-runtime tsc',
	'python python3 pip pip3 pipenv poetry uv gunicorn uvicorn flask celery django-admin',
	'go cargo rustc make cmake gcc g++ cc java javac mvn gradle dotnet',
	'php composer pecl docker-php-ext-configure docker-php-ext-enable docker-php-ext-install a2enmod',
	'ruby gem bundle rails rake perl cpanm'
].flatMap((line) => line.split(' '));

/**
 * An image is unfinished if its build had to leave something out, such as `npm install`. Its other programs work as before.
 * A stand-in takes the place of those that are missing, and of interpreters, whose scripts may be missing.
 */
export function withStandIns(userland: Userland, { ExposedPorts }: ContainerConfig): Userland {
	if (!userland.missing) return userland;
	const exposed = Object.keys(ExposedPorts ?? {})
		.filter((port) => port.endsWith('/tcp'))
		.map((port) => parseInt(port, 10));
	const program = lateProgram({ name: 'stand-in', handles: ['SIGTERM', 'SIGINT', 'SIGQUIT'] }, builder, (code, world) =>
		code.runStandIn(world, exposed)
	);
	const names = [STAND_IN_COMMAND, ...LANGUAGE_TOOLS, ...userland.missing];
	const programs = { ...userland.programs, ...Object.fromEntries(names.map((name) => [name, program])) };
	return { ...userland, programs, anyProgram: program, anyTool: program };
}
