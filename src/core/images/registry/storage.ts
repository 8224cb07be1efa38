import type { Files } from '../../sim/fs/files.ts';

/**
 * Stores manifests and blobs in the same directory layout as the real registry. Source: distribution
 * registry/storage/paths.go.
 */
export class Storage {
	private readonly root: string;

	constructor(
		private readonly files: Files,
		directory: string
	) {
		this.root = `${directory.replace(/\/$/, '')}/docker/registry/v2`;
	}

	/** Returns the sorted names of all repositories that have manifests or layers. */
	repositories(below = ''): string[] {
		const names = this.list(`repositories/${below}`);
		const inner = names
			.filter((name) => !name.startsWith('_'))
			.flatMap((name) => this.repositories(`${below}${name}/`));
		const isOne = names.includes('_manifests') || names.includes('_layers');
		return [...(isOne ? [below.slice(0, -1)] : []), ...inner].sort();
	}

	/** Returns a repository's tags, or undefined if no tag was ever pushed to it. */
	tags(name: string): string[] | undefined {
		const path = `repositories/${name}/_manifests/tags`;
		return this.files.exists(`${this.root}/${path}`) ? this.list(path) : undefined;
	}

	digestOf(name: string, tag: string): string | undefined {
		return this.read(`repositories/${name}/_manifests/tags/${tag}/current/link`);
	}

	manifest(name: string, digest: string): string | undefined {
		return this.read(revisionPath(name, digest)) && this.read(dataPath(digest));
	}

	putManifest(name: string, digest: string, text: string, tag: string | undefined): void {
		this.write(dataPath(digest), text);
		this.write(revisionPath(name, digest), digest);
		if (tag !== undefined) this.write(`repositories/${name}/_manifests/tags/${tag}/current/link`, digest);
	}

	/** Removes a manifest and its tags. As in the real registry, the blob data stays on disk. */
	removeManifest(name: string, digest: string): void {
		this.files.unlink(`${this.root}/${revisionPath(name, digest)}`);
		for (const tag of this.tags(name) ?? []) if (this.digestOf(name, tag) === digest) this.removeTag(name, tag);
	}

	removeTag(name: string, tag: string): void {
		this.files.removeTree(`${this.root}/repositories/${name}/_manifests/tags/${tag}`);
	}

	/** Returns a blob's content if it's linked to the repository. The blob data itself is shared by all repositories. */
	blob(name: string, digest: string): string | undefined {
		return this.read(layerPath(name, digest)) && this.read(dataPath(digest));
	}

	putBlob(name: string, digest: string, content: string): void {
		this.write(dataPath(digest), content);
		this.write(layerPath(name, digest), digest);
	}

	upload(name: string, id: string): string | undefined {
		return this.read(`repositories/${name}/_uploads/${id}/data`);
	}

	putUpload(name: string, id: string, content: string): void {
		this.write(`repositories/${name}/_uploads/${id}/data`, content);
	}

	removeUpload(name: string, id: string): void {
		this.files.removeTree(`${this.root}/repositories/${name}/_uploads/${id}`);
	}

	private list(path: string): string[] {
		const full = `${this.root}/${path}`;
		return this.files.isDirectory(full) ? this.files.list(full) : [];
	}

	private read(path: string): string | undefined {
		const full = `${this.root}/${path}`;
		return this.files.exists(full) ? this.files.read(full) : undefined;
	}

	private write(path: string, content: string): void {
		const full = `${this.root}/${path}`;
		this.files.mkdir(full.slice(0, full.lastIndexOf('/')), { parents: true });
		this.files.write(full, content);
	}
}

const hexOf = (digest: string): string => digest.slice('sha256:'.length);
const dataPath = (digest: string): string => `blobs/sha256/${hexOf(digest).slice(0, 2)}/${hexOf(digest)}/data`;
const layerPath = (name: string, digest: string): string => `repositories/${name}/_layers/sha256/${hexOf(digest)}/link`;
const revisionPath = (name: string, digest: string): string =>
	`repositories/${name}/_manifests/revisions/sha256/${hexOf(digest)}/link`;
