// Tests exceptions.txt, the list of real engines' deviations from Docker's API description, against recorded responses.
// REWRITE=1 regenerates the list, but keeps the API versions that each exception applies to.
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { EXCEPTIONS_FILE, readExceptions, strictJudge, type Exception } from './judges.ts';
import { shapeOf } from './shape.ts';
import { recordingsIn, linesOf } from '../replay/recording-files.ts';

interface Exchange {
	method: string;
	path: string;
	status: number;
	responseHeaders: Record<string, string>;
	responseBody?: string;
}

/** Maps each recorded API version to the version of Docker's API description that its responses are validated against. */
const DESCRIPTIONS = { '1.40': '1.40', '1.41': '1.50' } as const;

const HEAD = `# Responses of real engines that Docker's API description doesn't allow. The columns are the API versions in which we allow
# the same, the rule that's broken, and the first recording that shows it.
# REWRITE=1 npx vitest run test/real/api-description regenerates this file from the recordings of Docker 20.10 (API 1.41),
# which are compared with the descriptions of both 1.40 and 1.50. Two things have to be added manually: version 1.50, if
# Docker 28.2 behaves like 20.10, and responses that are only known from the lab or from Docker's source.
`;

test('exceptions.txt lists exactly where real engines deviate from the API description', () => {
	const found = new Map<string, Exception>();
	const before = readExceptions();
	const byHand = new Map(before.map(({ rule, versions }) => [rule, versions]));
	const seen = new Set<string>();
	let exchanges = 0;
	let held = 0;
	for (const { name, seq, exchange } of recordedExchanges()) {
		const { method, path, status, responseBody: text = '' } = exchange;
		exchanges++;
		const body = bodyOf(exchange, text);
		if (body === undefined && text !== '') continue;
		const key = `${method} ${path} ${status} ${shapeOf(body)}`;
		if (seen.has(key)) continue;
		seen.add(key);
		for (const [version, description] of Object.entries(DESCRIPTIONS)) {
			const answer = { method, path: path.replace(/^\/v[\d.]+/, ''), status, body };
			const { isDescribed, violations } = strictJudge(description).judge(answer);
			if (isDescribed) held++;
			for (const { rule } of violations) {
				const known = found.get(rule);
				const versions = new Set([...(known?.versions ?? []), version]);
				if (byHand.get(rule)?.includes('1.50')) versions.add('1.50');
				found.set(rule, { rule, versions: [...versions].sort(), recording: known?.recording ?? `${name} ${seq}` });
			}
		}
	}
	console.log(
		`${exchanges} recorded exchanges, ${seen.size} of different shape, held ${held} times; ${found.size} exceptions`
	);
	for (const row of before) if (/^(lab|moby|docker\/cli) /.test(row.recording)) found.set(row.rule, row);
	const text =
		HEAD +
		[...found.values()]
			.sort((a, b) => (a.rule < b.rule ? -1 : 1))
			.map(({ versions, rule, recording }) => `${versions.join(' ')}\t${rule}\t${recording}\n`)
			.join('');
	if (process.env['REWRITE']) writeFileSync(EXCEPTIONS_FILE, text);
	expect(held).toBeGreaterThan(1000);
	expect(readFileSync(EXCEPTIONS_FILE, 'utf8')).toBe(text);
});

/** Parses a response body. Returns undefined if it's empty or the recorder truncated it. */
function bodyOf({ responseHeaders }: Exchange, text: string): unknown {
	if (text === '') return undefined;
	if (!(responseHeaders['Content-Type'] ?? '').includes('json')) return text;
	try {
		return JSON.parse(text) as unknown;
	} catch {
		return undefined;
	}
}

function* recordedExchanges(): Generator<{ name: string; seq: number; exchange: Exchange }> {
	const texts = new Set<string>();
	for (const name of recordingsIn()) {
		for (const line of linesOf(name)) {
			if (!line.includes('"http":[{')) continue;
			const { seq, http } = JSON.parse(line) as { seq: number; http: Exchange[] };
			for (const exchange of http) {
				const { method, path, status, responseBody } = exchange;
				// The recorder omits a response that repeats an earlier one from the same command.
				if (responseBody === undefined) continue;
				const text = `${method} ${path} ${status} ${responseBody}`;
				if (texts.has(text)) continue;
				texts.add(text);
				yield { name: `${name}.jsonl`, seq, exchange };
			}
		}
	}
}
