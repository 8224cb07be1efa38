/** Engine responses, keyed like 'GET /images/x/history' (no version or query). A list gives one response per request. */
export type Answers = Readonly<Record<string, Answer | readonly Answer[]>>;

export interface Answer {
	status?: number;
	/** A JSON body. Use `lines` for a stream of JSON lines. Times are Unix seconds, and '@-3600' means an hour ago. */
	body?: unknown;
	lines?: readonly unknown[];
	/** A raw body, sent unchanged. */
	text?: string;
	headers?: Readonly<Record<string, string>>;
}

/** Commands to run with the real client, and the responses that the engine gives. */
export interface Case {
	/** The behaviour that the case covers, used as the test title. */
	about: string;
	/** Command lines, run in order in the same home directory. Arguments are split at spaces unless they're quoted. */
	commands: readonly string[];
	answers?: Answers;
	stdin?: string;
	/** Files in the home directory before the first command. */
	files?: Readonly<Record<string, string>>;
	env?: Readonly<Record<string, string>>;
}

export interface RecordedRun {
	command: string;
	nowMs: number;
	stdout: string;
	stderr: string;
	exit: number;
	/** Requests in the form 'POST /images/x/push?tag=1 {body}', with the decoded X-Registry-Auth header. */
	requests: string[];
	/** Files in the home directory that the command changed. Deleted files are null. */
	files: Record<string, string | null>;
}

/** Expands relative times in a response: '@-60' becomes a minute ago in Unix seconds, and '@-60Z' the same in RFC 3339. */
export function withTimes(value: unknown, nowMs: number): unknown {
	return JSON.parse(
		JSON.stringify(value).replace(/"@(-?\d+)(Z?)"/g, (_, seconds: string, asText: string) => {
			const at = Math.trunc(nowMs / 1000) + Number(seconds);
			return asText ? JSON.stringify(new Date(at * 1000).toISOString().replace('.000Z', 'Z')) : String(at);
		})
	) as unknown;
}

/** Decodes an X-Registry-Auth or X-Registry-Config header. */
export function decodedAuth(header: string | undefined): string {
	if (header === undefined || header === '') return '';
	return Buffer.from(header, 'base64url').toString('utf8').trim();
}
