import type { ContainerProgram } from '../../engine/runtime/program.ts';

/** Programs that the real image has and we don't: they say so, and fail. @param names 'pg_dump pg_restore' */
export function unsimulated(names: string): Record<string, ContainerProgram> {
	return Object.fromEntries(
		names
			.split(' ')
			.filter((name) => name !== '')
			.map((name) => {
				const program: ContainerProgram = {
					name,
					handles: [],
					*main({ stderr }) {
						yield* stderr.write(`swarmlab does not simulate ${name}\n`);
						return 1;
					}
				};
				return [name, program];
			})
	);
}
