import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { unescape } from 'node:querystring';
import { isPicture } from '../../../core/lesson/parse/links.ts';
import { readInput } from '../../read-input.ts';
import type { UrlResolver } from './inline.ts';
import type { Warn } from './pieces.ts';

/** Resolves a blog post's links to absolute URLs, and finds its pictures and stack files on disk. */
export class PostUrls implements UrlResolver {
	/** Maps each picture's source path to its file name in the lesson's folder. */
	readonly pictures = new Map<string, string>();

	/** @param source the post's URL, or '' if unknown */
	constructor(
		private readonly post: string,
		private readonly source: string,
		private readonly warn: Warn
	) {}

	link(address: string, line: number): string | undefined {
		const url = this.complete(address);
		if (!url) this.warn(line, `the link to ${unescape(address)} wouldn't work in a lesson, so only its text is kept.`);
		return url;
	}

	picture(address: string, line: number): string | undefined {
		const path = this.find(unescape(address.replace(/[?#].*/, '')));
		let name = basename(path ?? '').replace(/[^\w.-]+|\.(?=.*\.)|^-/g, '_');
		if (path && isPicture(name)) {
			while ([...this.pictures].some(([other, taken]) => other !== path && taken === name)) name = `_${name}`;
			this.pictures.set(path, name);
			return name;
		}
		const url = this.complete(address);
		const instead = url ? 'links to it' : 'only has its description';
		this.warn(
			line,
			`the picture ${unescape(address).slice(0, 200)} isn't among the post's files, so the lesson ${instead}.`
		);
		return url;
	}

	stackFile(name: string): string | undefined {
		const path = /^\w.*\.ya?ml$/.test(name) && !name.includes('..') ? this.find(name) : undefined;
		return path && readInput(path).trimEnd();
	}

	private complete(address: string): string | undefined {
		const base = this.source || (address.startsWith('//') ? `https:${address}` : undefined);
		const url = URL.canParse(address, base) ? new URL(address, base).href : '';
		return /^https?:/.test(url) ? url.replace(/[()*]/g, (one) => `%${one.charCodeAt(0).toString(16)}`) : undefined;
	}

	/**
	 * Looks for a file next to the post, and in a folder named after the post. For absolute paths, also tries each parent
	 * folder and its `static` and `public` folders.
	 */
	private find(name: string): string | undefined {
		const post = resolve(this.post);
		const folders = [dirname(post), post.replace(/\.\w+$/, '')];
		for (let up = dirname(post); name.startsWith('/') && up !== dirname(up); up = dirname(up))
			folders.push(up, join(up, 'static'), join(up, 'public'));
		return folders
			.map((folder) => join(folder, name.replaceAll('\\', '/')))
			.find((path) => existsSync(path) && statSync(path).isFile());
	}
}
