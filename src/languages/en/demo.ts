/** Captions for the demo swarm on the start page. */
export const demo = {
	title: 'Watch a swarm heal',
	again: 'Replay',
	healthy: "Three machines are running six replicas of a web server. Let's cut the power to wrk2.",
	unnoticed: "wrk2 is off, and two replicas are gone. The manager hasn't noticed yet.",
	replacing: 'The manager has given up on wrk2, and is replacing its replicas on the other machines.',
	healed: 'All six replicas are running again, and nobody had to type a command.'
};

export type DemoTexts = typeof demo;
