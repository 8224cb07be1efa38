/** What the explanation line says about a failure while its cause is still for the learner to find. */
export const symptoms = {
	request: (address: string, sender: string | undefined): string =>
		`${sender ? `The request from ${sender}` : 'Your request'} to ${address} failed`,
	visits: (site: string): string => `Visitors are getting errors at ${/^\d+$/.test(site) ? `port ${site}` : site}`,
	waiting: (task: string): string => `${task} is waiting for a node`,
	failed: (task: string): string => `${task} has failed`
};

export type SymptomTexts = typeof symptoms;
