/** Texts for opening a lesson from another site. */
export interface RemoteLessonTexts {
	ask: (host: string) => string;
	/** Explanation below the confirmation question. */
	about: (address: string) => string;
	open: string;
	cancel: string;
	/**
	 * Asks whether to follow a redirect. It can't name the target, because browsers only reveal that after contacting it.
	 */
	askOnward: (host: string) => string;
	aboutOnward: (host: string) => string;
	follow: string;
	/** Explanation shown after a redirect, when the user has to confirm the new site. */
	answered: (host: string, address: string) => string;
	/** Attribution shown at the start of the lesson. */
	source: (link: string) => string;
	failed: string;
	unreachable: (host: string) => string;
	missing: (host: string, status: number) => string;
	tooLarge: string;
	broken: (problem: string) => string;
}

const host = (address: string): string => new URL(address).host;

export const elsewhere: RemoteLessonTexts = {
	ask: (host) => `Open a lesson from ${host}?`,
	about: (address) =>
		`This lesson isn't part of this site. To show it, your browser has to load ${address}, so ${host(address)} will see your IP address. The lesson can't run scripts. It can only load its own pictures and files, from the same site.`,
	open: 'Load the lesson',
	cancel: 'Cancel',
	askOnward: (host) => `${host} sends you to another site. Continue?`,
	aboutOnward: (host) =>
		`The lesson isn't on ${host} itself. Your browser only says where it is once it has contacted that site, which will see your IP address.`,
	follow: 'Continue',
	answered: (host, address) => `${host} has sent you to ${address}. The lesson comes from there.`,
	source: (link) => `<p>This lesson comes from ${link}.</p>`,
	failed: "The lesson couldn't be opened.",
	unreachable: (host) =>
		`There's no connection to ${host}, or it doesn't allow other sites to load its files (CORS). If it's your server, send the header “Access-Control-Allow-Origin: *”.`,
	missing: (host, status) => `${host} doesn't have this file (status ${status}). Check the address.`,
	tooLarge: "The file is larger than 2 MB, which is Swarmlab's limit for a lesson.",
	broken: (problem) => `The file isn't a lesson that this version of Swarmlab can read. ${problem}`
};
