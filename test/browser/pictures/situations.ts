/** A situation that should be understandable from its diagram alone. */
export interface Situation {
	/** Where to take the screenshot: `lesson/step`, or `incident/cause` for the debrief shown after giving up. */
	at: string;
	/** True to take the picture without playing the step's solution. */
	isUnsolved?: true;
	/** The explanation expected from a viewer who only sees the diagram. */
	answer: string;
}

export const SITUATIONS: readonly Situation[] = [
	{ at: 'first-swarm/lose', answer: 'wrk2 has lost power, so its tasks were replaced on the other nodes.' },
	{ at: 'ship-stack/compose', answer: 'Two plain containers are running on mgr1 alone, outside any service.' },
	{ at: 'ship-stack/crash', answer: 'The only task died, and visitors failed until its replacement was listening.' },
	{ at: 'ship-images/build', answer: 'Only mgr1 has the image, so the workers reject their tasks.' },
	{ at: 'ship-images/offer', answer: 'The tag now means a newer image than the one that the tasks are running.' },
	{ at: 'ship-database/deploy', answer: "The blog fails because its database's name doesn't resolve." },
	{ at: 'ship-secrets/rotate', answer: 'The blog has a new secret, and the database refuses its login.' },
	{ at: 'ship-data/move', answer: 'The database has moved to an empty volume, and its data has stayed behind.' },
	{ at: 'ship-resources/limit', answer: 'A task is restarted again and again, because it runs out of memory.' },
	{
		at: 'ship-updates/release',
		answer: 'Visitors failed in an update: new tasks got requests before they were listening.'
	},
	{ at: 'ship-updates/single', answer: 'The only task was stopped before the new one was ready, so visitors failed.' },
	{ at: 'ship-updates/rollback', answer: 'The new version failed its health check, and was rolled back.' },
	{
		at: 'ship-proxy/network',
		isUnsolved: true,
		answer: "Traefik can't reach the site, because they have no network in common."
	},
	{ at: 'ship-proxy/address', answer: 'Requests go through Traefik on the manager to a task on a worker.' },
	{
		at: 'access-mesh/haproxy',
		answer: 'HAProxy passes requests to the nodes, and the routing mesh passes them to a task.'
	},
	{ at: 'access-updates/fail', answer: "The update is paused, because docker2 couldn't pull the new image." },
	{ at: 'deep-dive-managers/split', answer: 'The managers are split two against two, so neither side has a quorum.' },
	{ at: 'incident-right-password/newline', answer: 'The site fails because the API behind it refuses its login.' },
	{
		at: 'incident-complaints-at-every-release/cut-off',
		answer: 'In updates, old tasks are stopped while they still have requests.'
	},
	{ at: 'incident-old-prices/one-per-node', answer: 'The update is stuck, because no node may take another replica.' }
];
