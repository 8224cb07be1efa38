import type { ClusterView, CommandView } from '../../view/cluster.ts';
import { screenText } from '../export/screen-text.ts';

/**
 * Returns true if a command's output may contain a Docker error. Excludes help screens and commands like `cat`, which
 * only quote errors.
 */
export function mayPrintErrors({ line, code }: Pick<CommandView, 'line' | 'code'>): boolean {
	if (/--help\b|^\s*(cat|echo|printf|grep|history|man|less|nano|vim?)\b[^;|&]*$/.test(line)) return false;
	return code !== 0 || /\b(docker|journalctl|sh|bash)\b/.test(line);
}

/** Returns a command's output as plain text, restoring the task errors that `docker service ps` truncated. */
export function withUntruncatedErrors(printed: string, cluster: ClusterView): string {
	const errors = [...(cluster.bestStore()?.tasks.values() ?? [])].map(({ err }) => err);
	// Remove this generic message, because the progress bar prints it for every kind of task failure.
	const text = screenText(printed).replaceAll('verify: Detected task failure', '');
	return text.replace(
		/(?<= )"(.{20,30})…"/g,
		(short, start: string) => errors.findLast((error) => error.startsWith(start)) ?? short
	);
}
