import type { Connection } from '../../../sim/net/connection.ts';
import { park, WaitQueue, type Process } from '../../../sim/process.ts';
import { acceptTls, type Certificate } from '../../../formats/tls/tls.ts';

/** The first byte of a TLS handshake. */
const HANDSHAKE = '\x16';

/** A client's connection to a proxy. It buffers input, so that the proxy can peek at data without consuming it. */
export class Client implements Connection {
	readonly local: string;
	readonly remote: string;
	/** The TLS session's details, or undefined if no handshake has completed. */
	tls: { serverName: string; protocol: string } | undefined;
	private peeked = '';

	constructor(private readonly connection: Connection) {
		this.local = connection.local;
		this.remote = connection.remote;
	}

	*read(): Process<string | undefined> {
		return this.takePeeked() || (yield* this.connection.read());
	}

	poll(): string | undefined {
		return this.takePeeked() || this.connection.poll();
	}

	write(text: string): Process<void> {
		return this.connection.write(text);
	}

	close(): void {
		this.connection.close();
	}

	/** Waits for the client's first bytes. If they start a TLS handshake, completes the handshake. */
	*acceptTls(
		protocols: readonly string[],
		certificateOf: (serverName: string, protocol: string) => Certificate
	): Process<void> {
		this.peeked = (yield* this.connection.read()) ?? '';
		if (!this.peeked.startsWith(HANDSHAKE)) return;
		let serverName = '';
		const protocol = yield* acceptTls(this, protocols, (name, agreed) => certificateOf((serverName = name), agreed));
		if (protocol !== undefined) this.tls = { serverName, protocol };
	}

	/** Waits until the client disconnects. Never returns if the client sends more data first. */
	*waitForDisconnect(): Process<void> {
		if (this.peeked === '') this.peeked = (yield* this.connection.read()) ?? '';
		while (this.peeked !== '') yield* park(new WaitQueue());
	}

	/** Returns the request's HTTP version for the access log. */
	versionOf(request: { version: string }): string {
		return this.tls?.protocol === 'h2' ? 'HTTP/2.0' : request.version;
	}

	private takePeeked(): string {
		const text = this.peeked;
		this.peeked = '';
		return text;
	}
}
