/** A script needs something that our Raft doesn't have. The message says what. */
export class NotModelled extends Error {
	override name = 'NotModelled';
}
