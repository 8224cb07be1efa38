/** A package's entry in a repository index. */
export interface Package {
	name: string;
	version: string;
	architecture: string;
	/** Download size in bytes. */
	size: number;
	installedKb: number;
	isSecurityFix: boolean;
	/** The repository URL, suite and component. Only set for third-party packages. */
	origin?: string;
	needs: readonly string[];
	recommends: readonly string[];
}

/**
 * Parses a table with one package per line: `name|version|architecture|bytes|installed kB|security
 * fix|dependencies|recommendations`.
 */
export function packageTable(text: string): ReadonlyMap<string, Package> {
	const rows = text.trim().split('\n');
	return new Map(
		rows.map((row) => {
			const [name = '', version = '', architecture = '', size, installedKb, security, needs, recommends] =
				row.split('|');
			const entry: Package = {
				name,
				version,
				architecture,
				size: Number(size),
				installedKb: Number(installedKb),
				isSecurityFix: security === '1',
				needs: words(needs),
				recommends: words(recommends)
			};
			return [name, entry];
		})
	);
}

function words(text: string | undefined): string[] {
	return (text ?? '').split(' ').filter(Boolean);
}

/** Returns the named packages and their dependencies in installation order, skipping installed packages. */
export function withDependencies(
	table: ReadonlyMap<string, Package>,
	names: readonly string[],
	isInstalled: (name: string) => boolean,
	withRecommended: boolean
): Package[] {
	const found = new Set<Package>();
	const seen = new Set<string>();
	const add = (name: string): void => {
		const entry = table.get(name);
		if (!entry || seen.has(name) || isInstalled(name)) return;
		seen.add(name);
		entry.needs.forEach(add);
		found.add(entry);
		if (withRecommended) entry.recommends.forEach(add);
	};
	names.forEach(add);
	return [...found];
}
