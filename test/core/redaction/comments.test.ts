import { expect, it } from 'vitest';
import { Excerpt } from '../../../src/core/redaction/setup/excerpt.ts';
import { scanFile } from '../../../src/core/redaction/setup/file-values.ts';
import { Knowledge, Scan } from '../../../src/core/redaction/setup/scan.ts';

function scanned(path: string, text: string): Scan {
	const scan = new Scan(new Knowledge());
	scanFile(path, Excerpt.of(text), scan);
	return scan;
}

const FILES: Record<string, (comment: string) => string> = {
	'own-line.yaml': (comment) => `services:\n  web:\n    # ${comment}\n    image: nginx\n`,
	'after-value.yaml': (comment) => `services:\r\n  web:\r\n    image: "nginx" # ${comment}\r\n`,
	'own-line.env': (comment) => `#${comment}\nTZ=UTC\n`,
	'after-value.env': (comment) => `TZ="UTC" # ${comment}\n`,
	'app.ini': (comment) => `[db]\n; ${comment}\n`,
	Dockerfile: (comment) => `FROM nginx\nRUN true \\\n  # ${comment}\n  && true\n`,
	'up.sh': (comment) => `#!/bin/sh\nif true; then # ${comment}\n  ls\nfi\n`,
	'nested.sh': (comment) => `cat > .env <<'EOF'\n# ${comment}\nTZ=UTC\nEOF\n`
};

it.each([
	['DATABASE_URL: postgres://desk:OldPass55@db:5432/items', 'OldPass55'],
	['- DB_PASSWORD=sunshine', 'sunshine'],
	['GREETING="two words"', 'two words'],
	['Until May: redis://:sunshine@db', 'sunshine'],
	['The old password was sunshine', 'sunshine'],
	['command: redis-server --requirepass sunshine', 'sunshine'],
	['Log in as admin (Xk82mQ7vLp).', 'Xk82mQ7vLp'],
	['旧密码是sunshine，不要用', 'sunshine']
])('finds the value in the comment %s', (comment, value) => {
	for (const [path, textWith] of Object.entries(FILES)) {
		const text = textWith(comment);
		const { found } = scanned(path, text);
		const written = found.map(({ excerpt: { places } }) => text.slice(places[0]![0], places.at(-1)![1]));
		expect(written, path).toEqual([value]);
	}
});

it.each([
	'image: nginx:1.25-alpine',
	"Note: don't run it twice. See http://localhost:3000 or README.md",
	'replicas: 3'
])('finds no value in the comment %s, and lists it as unchecked', (comment) => {
	for (const [path, textWith] of Object.entries(FILES))
		expect(scanned(path, textWith(comment)), path).toMatchObject({ found: [], comments: [{ isChecked: false }] });
});

it.each([
	['a.yaml', 'services:\n  a:\n    hostname: "a # b"\n    user: |\n      # c\n'],
	['a.sh', '#!/usr/bin/env bash\necho "a # b" $# ${#a} a#b\ncat <<EOF\n# c\nEOF\n'],
	['Dockerfile', '# syntax=docker/dockerfile:1\nFROM nginx\n']
])('takes no other # in %s for a comment', (path, text) => {
	expect(scanned(path, text).comments).toEqual([]);
});
