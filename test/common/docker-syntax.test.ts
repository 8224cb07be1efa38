import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { dockerSyntaxSource } from './docker-syntax-source.ts';

it("has the client's commands and flags (`npm run fix` updates them)", () => {
	expect(readFileSync('src/core/redaction/docker-syntax.json', 'utf8')).toBe(dockerSyntaxSource());
});
