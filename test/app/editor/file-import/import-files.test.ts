import { describe, expect, it } from 'vitest';
import { stackCommand } from '../../../../src/app/editor/file-import/stack-command.ts';
import { NotTextError, decodeText } from '../../../../src/common/decode-text.ts';
import { textsIn } from '../../../../src/languages/all.ts';

const STACK = 'services:\n  web:\n    image: nginx\n';
const UTF16 = (text: string, isBig: boolean): Uint8Array => {
	const bytes = Buffer.from(`\ufeff${text}`, 'utf16le');
	return isBig ? bytes.swap16() : bytes;
};

describe('the text of a file', () => {
	const text = '# café\nservices:\n';

	it.each([
		['UTF-8', Buffer.from(text)],
		['UTF-8 with a mark, from Windows', Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`)],
		['UTF-16, little end first', UTF16(text, false)],
		['UTF-16, big end first', UTF16(text, true)],
		['Windows-1252', Buffer.from(text.replaceAll('\n', '\r\n'), 'latin1')]
	])('is the same in %s', (_, bytes) => {
		expect(decodeText(bytes, textsIn('en').page.givenFiles.encodings)).toBe(text);
	});

	it.each(['en', 'zh-CN'] as const)('can be in an old Chinese or Western encoding, on a page in %s', (language) => {
		const { encodings } = textsIn(language).page.givenFiles;
		expect(decodeText(Uint8Array.of(0x23, 0xbc, 0xaf, 0xc8, 0xba, 0x0d, 0x0a), encodings)).toBe('#集群\n');
		for (const western of ['# Grüße\n', '# réseau\n', '# configuração\n'])
			expect(decodeText(Buffer.from(western, 'latin1'), encodings)).toBe(western);
	});

	it('is absent for images', () => {
		expect(() =>
			decodeText(
				Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a, 0, 0, 0, 13),
				textsIn('en').page.givenFiles.encodings
			)
		).toThrow(NotTextError);
	});
});

describe('the command for stack files', () => {
	const commandFor = (...names: string[]): string | undefined =>
		stackCommand(names.map((name) => ({ name, text: STACK })));

	it('names the stack after its file, unless the file has a generic name', () => {
		expect(commandFor('voting.yml')).toBe('docker stack deploy -c voting.yml voting');
		for (const name of ['docker-compose.yml', 'compose.yaml', 'stack.yml', 'docker-stack.prod.yml'])
			expect(commandFor(name), name).toBe(`docker stack deploy -c ${name} app`);
	});

	it('accepts any file name', () => {
		expect(commandFor("it's $HOME.yml")).toBe(`docker stack deploy -c 'it'\\''s $HOME.yml' it-s-HOME`);
		expect(commandFor('-rf.yml')).toBe('docker stack deploy -c ./-rf.yml rf');
		expect(commandFor('投票.yml')).toBe("docker stack deploy -c '投票.yml' app");
	});

	it('passes several files in order, and omits files without services', () => {
		const files = [
			{ name: 'docker-compose.override.yml', text: STACK },
			{ name: 'docker-compose.yml', text: `version: "3.8"\n${STACK}` },
			{ name: 'settings.yml', text: 'debug: true\n' },
			{ name: 'services.txt', text: STACK }
		];
		expect(stackCommand(files)).toBe('docker stack deploy -c docker-compose.yml -c docker-compose.override.yml app');
		expect(stackCommand(files.slice(2))).toBeUndefined();
	});
});
