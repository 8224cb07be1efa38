import type { ContainerProgram } from '../../engine/runtime/program.ts';

/**
 * Creates stub programs that print "swarmlab does not simulate …" and fail.
 * @param names space-separated program names, such as 'pg_dump pg_restore'
 */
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
