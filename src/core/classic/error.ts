/** An error reported to the user, with the same message as in the real Swarm. */
export class SwarmError extends Error {
	override name = 'SwarmError';
	constructor(
		message: string,
		/** HTTP status code of the API response. */
		readonly status = 500
	) {
		super(message);
	}
}

/** A Go runtime panic that crashes the real `swarm` program. */
export class GoPanic extends SwarmError {
	override name = 'GoPanic';
}
