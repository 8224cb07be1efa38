/** The statistics of one ping run. Times are in milliseconds. */
export interface PingStatistics {
	sent: number;
	received: number;
	errors: number;
	times: number[];
	startedAt: number;
	lastSentAt: number;
}

/** The output format of one ping implementation: iputils, BusyBox or inetutils. */
export interface PingDialect {
	/** Sequence number of the first packet. */
	firstSequence: 0 | 1;
	/** True if the -M option is supported, which only iputils has. */
	canForbidFragments?: true;
	/** Returns the error message and exit code for a name that can't be resolved. */
	unknown(name: string, why: string): { message: string; code: number };
	/** The error message and exit code when there is no route to the address. */
	noNetwork: [message: string, code: number];
	header(name: string, address: string, size: number): string;
	reply(packet: {
		/** The responding host's name, or '' if the user pinged an IP address. */
		name: string;
		address: string;
		size: number;
		sequence: number;
		ms: number;
		ttl: number;
	}): string;
	/** Returns the "Destination Host Unreachable" line, or '' if this implementation doesn't print it. */
	unreachable(own: { name: string; address: string }, sequence: number, size: number): string;
	summary(name: string, statistics: PingStatistics): string;
}

function percentLost({ sent, received }: PingStatistics): number {
	return sent === 0 ? 0 : Math.trunc(((sent - received) * 100) / sent);
}

function mean(times: readonly number[]): number {
	return times.reduce((sum, time) => sum + time, 0) / times.length;
}

function deviation(times: readonly number[]): number {
	const middle = mean(times);
	return Math.sqrt(Math.max(0, times.reduce((sum, time) => sum + time * time, 0) / times.length - middle * middle));
}

function fixed(...values: number[]): string {
	return values.map((ms) => ms.toFixed(3)).join('/');
}

/** The format of iputils 20221126, which Debian machines use. */
const iputils: PingDialect = {
	firstSequence: 1,
	canForbidFragments: true,
	unknown: (name, why) => ({ message: `${name}: ${why}`, code: 2 }),
	noNetwork: ['connect: Network is unreachable', 2],
	header: (name, address, size) => `PING ${name} (${address}) ${size}(${size + 28}) bytes of data.\n`,
	reply({ name, address, size, sequence, ms, ttl }) {
		const from = name === '' ? address : `${name} (${address})`;
		// Times from 1 to 100 ms are shown with three significant digits.
		const time = ms >= 100 ? ms.toFixed(0) : ms >= 10 ? ms.toFixed(1) : ms >= 1 ? ms.toFixed(2) : ms.toFixed(3);
		return `${size + 8} bytes from ${from}: icmp_seq=${sequence} ttl=${ttl} time=${time} ms\n`;
	},
	unreachable: ({ address }, sequence) => `From ${address} icmp_seq=${sequence} Destination Host Unreachable\n`,
	summary(name, statistics) {
		const { sent, received, errors, times, startedAt, lastSentAt } = statistics;
		const exact = sent === 0 ? 0 : ((sent - received) * 100) / sent;
		const lost = Number.isInteger(exact) ? exact : Number(exact.toPrecision(6));
		const more = errors > 0 ? `+${errors} errors, ` : '';
		const text = `\n--- ${name} ping statistics ---\n${sent} packets transmitted, ${received} received, ${more}${lost}% packet loss, time ${lastSentAt - startedAt}ms\n`;
		if (times.length === 0) return `${text}\n`;
		return `${text}rtt min/avg/max/mdev = ${fixed(Math.min(...times), mean(times), Math.max(...times), deviation(times))} ms\n`;
	}
};

/** The format of BusyBox 1.36, which the alpine and busybox images use. */
const busybox: PingDialect = {
	firstSequence: 0,
	unknown: (name) => ({ message: `bad address '${name}'`, code: 1 }),
	noNetwork: ['sendto: Network unreachable', 1],
	header: (name, address, size) => `PING ${name} (${name === '0.0.0.0' ? name : address}): ${size} data bytes\n`,
	reply: ({ address, size, sequence, ms, ttl }) =>
		`${size + 8} bytes from ${address}: seq=${sequence} ttl=${ttl} time=${ms.toFixed(3)} ms\n`,
	unreachable: () => '',
	summary(name, statistics) {
		const { sent, received, times } = statistics;
		const text = `\n--- ${name} ping statistics ---\n${sent} packets transmitted, ${received} packets received, ${percentLost(statistics)}% packet loss\n`;
		return times.length === 0
			? text
			: `${text}round-trip min/avg/max = ${fixed(Math.min(...times), mean(times), Math.max(...times))} ms\n`;
	}
};

/**
 * The format of GNU inetutils 1.9, used by Debian jessie images. Its ICMP errors are 28 bytes larger than replies,
 * because they include the original IP and ICMP headers. Source: moby issue 25497.
 */
const inetutils: PingDialect = {
	firstSequence: 0,
	unknown: () => ({ message: 'unknown host', code: 1 }),
	noNetwork: ['sending packet: Network is unreachable', 1],
	header: (name, address, size) => `PING ${name} (${address}): ${size} data bytes\n`,
	reply: ({ address, size, sequence, ms, ttl }) =>
		`${size + 8} bytes from ${address}: icmp_seq=${sequence} ttl=${ttl} time=${ms.toFixed(3)} ms\n`,
	unreachable: ({ name, address }, _sequence, size) =>
		`${size + 36} bytes from ${name} (${address}): Destination Host Unreachable\n`,
	summary(name, statistics) {
		const { sent, received, times } = statistics;
		const text = `--- ${name} ping statistics ---\n${sent} packets transmitted, ${received} packets received, ${percentLost(statistics)}% packet loss\n`;
		return times.length === 0
			? text
			: `${text}round-trip min/avg/max/stddev = ${fixed(Math.min(...times), mean(times), Math.max(...times), deviation(times))} ms\n`;
	}
};

export const PING_DIALECTS = { iputils, busybox, inetutils } as const;
