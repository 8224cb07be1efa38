/** Texts for the tour on the start page. Its visitors may never have heard of Swarm. */
export const demo = {
	title: 'A quick tour of a swarm',
	pull: 'Pull the plug',
	pullAgain: 'Pull its plug',
	next: 'Next',
	again: 'Replay',
	chapters: { healing: 'A machine fails', request: 'Requests', election: 'The leader fails' },
	toy: {
		invite: 'Press any machine to try it yourself',
		starting: 'Starting a live swarm…',
		back: 'Back to the tour',
		switches: 'Power',
		well: 'This swarm is live, and visitors are arriving. Press any machine to pull its plug.',
		unnoticed: (machine: string): string => `${machine} is off. The swarm waits a little, in case it comes back.`,
		replacing: 'Some copies are missing, so the swarm is starting new ones.',
		recovered: (machine: string): string =>
			`Eight copies are running. Press ${machine} to plug it back in, or pull another plug.`,
		electing: "The managers don't have a leader, so they're going to vote.",
		noMajority: "Most of the managers are off, so the swarm can't replace anything. Plug one back in.",
		stopped: 'The simulation has stopped because of a problem in Swarmlab. Go back to the tour, and try again.'
	},
	captions: {
		start: 'Four machines, called a swarm, are running eight copies of a website. What if one loses power?',
		workerOff: (worker: string): string => `${worker} is off, so two of the eight copies have stopped.`,
		healing: 'The swarm notices, and starts two new copies on the other machines.',
		request: 'Any running machine can pass a request to a copy.',
		answered: 'The website is still up.',
		leader: (leader: string): string =>
			`Three of the machines manage the swarm, and ${leader} leads them. What if it fails too?`,
		leaderOff: (leader: string): string => `${leader} is off. The other two managers stop hearing from it.`,
		vote: (candidate: string): string => `${candidate} has waited long enough, and asks for votes.`,
		election: (leader: string): string => `${leader} gets two of the three votes, so it's the new leader.`,
		healingAgain: (leader: string): string => `${leader} replaces the two lost copies.`,
		end: 'Eight copies are running again, and nobody had to fix anything. Try it yourself in the first lesson.'
	}
};

export type DemoTexts = typeof demo;
