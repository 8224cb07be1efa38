/** Texts for the tour on the start page. Its visitors may never have heard of Swarm. */
export const demo = {
	title: 'A quick tour of a swarm',
	pull: 'Pull the plug',
	pullAgain: 'Pull its plug',
	next: 'Next',
	again: 'Replay',
	firstLesson: 'First lesson',
	chapters: { healing: 'A machine fails', request: 'A request', election: 'The leader fails' },
	captions: {
		start: 'Four machines, called a swarm, are running eight copies of a website. What if one loses power?',
		workerOff: (worker: string): string => `${worker} is off, so two of the eight copies have stopped.`,
		healing: 'The swarm notices, and starts two new copies on the other machines.',
		request: 'The website is still up. Any running machine can pass a request to a copy.',
		leader: (leader: string): string =>
			`Three of the machines manage the swarm, and ${leader} leads them. What if it fails too?`,
		leaderOff: (leader: string): string => `${leader} is off. The other two managers stop hearing from it.`,
		election: (leader: string): string => `They hold a vote, and ${leader} becomes the new leader.`,
		end: 'Eight copies are running again, and nobody had to fix anything. Try it yourself in the first lesson.'
	}
};

export type DemoTexts = typeof demo;
