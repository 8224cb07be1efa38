/** The risks that are the same in every entry, so that the page states them above the example's repair. */
type Caution = 'tasks' | 'update' | 'deploy';

export function cautionsFor(command: string): Caution[] {
	if (command.includes('docker service update ')) return ['tasks', 'update'];
	return command.includes('docker stack deploy ') ? ['tasks', 'deploy'] : [];
}
