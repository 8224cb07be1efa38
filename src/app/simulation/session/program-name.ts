const GROUPS =
	/^(?:builder|buildx|config|container|context|image|manifest|network|node|plugin|secret|service|stack|swarm|system|trust|volume)$/;

/** Returns a command's short name, such as `docker exec` for `docker exec -it web sh`. */
export function programName(line: string): string {
	const words = line
		.trim()
		.replace(/^sudo\s+/, '')
		.split(/\s+/);
	if (words[0] !== 'docker' || !/^[a-z]/.test(words[1] ?? '')) return words[0] ?? '';
	return words.slice(0, GROUPS.test(words[1]!) ? 3 : 2).join(' ');
}
