import type { Connection } from '../../../sim/net/connection.ts';
import { park, WaitQueue, type Process } from '../../../sim/process.ts';
import { acceptTls, type Certificate } from '../../../formats/tls/tls.ts';

/** The first byte of a TLS handshake. */
const HANDSHAKE = '\x16';

/** Somebody who has connected to a proxy. The proxy can look at what comes next without taking it. */
export class Client implements Connection {
	readonly local: string;
	readonly remote: string;
	/** Once the handshake is done. */
	tls: { serverName: string; protocol: string } | undefined;
	private ahead = '';

	constructor(private readonly connection: Connection) {
		this.local = connection.local;
		this.remote = connection.remote;
	}

	*read(): Process<string | undefined> {
		return this.takeAhead() || (yield* this.connection.read());
	}

	poll(): string | undefined {
		return this.takeAhead() || this.connection.poll();
	}

	write(text: string): Process<void> {
		return this.connection.write(text);
	}

	close(): void {
		this.connection.close();
	}

	/** Waits for the client's first words, and answers if they begin a handshake. */
	*acceptTls(
		protocols: readonly string[],
		certificateOf: (serverName: string, protocol: string) => Certificate
	): Process<void> {
		this.ahead = (yield* this.connection.read()) ?? '';
		if (!this.ahead.startsWith(HANDSHAKE)) return;
		let serverName = '';
		const protocol = yield* acceptTls(this, protocols, (name, agreed) => certificateOf((serverName = name), agreed));
		if (protocol !== undefined) this.tls = { serverName, protocol };
	}

	/** Returns when the client hangs up, or never if it sends more first. */
	*untilGone(): Process<void> {
		if (this.ahead === '') this.ahead = (yield* this.connection.read()) ?? '';
		while (this.ahead !== '') yield* park(new WaitQueue());
	}

	/** The version of HTTP as logs show it. */
	versionOf(request: { version: string }): string {
		return this.tls?.protocol === 'h2' ? 'HTTP/2.0' : request.version;
	}

	private takeAhead(): string {
		const text = this.ahead;
		this.ahead = '';
		return text;
	}
}
