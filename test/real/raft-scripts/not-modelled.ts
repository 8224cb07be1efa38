/** Thrown if a script needs a feature that our Raft doesn't have. */
export class NotModelled extends Error {
	override name = 'NotModelled';
}
